// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/problems/oldsentences.h"

namespace nesoi
{

namespace
{

bool hasPhrase(std::string_view sentence, std::string_view phrase)
{
    return sentence.contains(phrase);
}

/// Returns what follows a phrase, up to one of the characters in `ends`.
std::string textAfterPhrase(std::string_view sentence, std::string_view phrase, std::string_view ends = {})
{
    if (!hasPhrase(sentence, phrase))
        return {};
    sentence.remove_prefix(sentence.find(phrase) + phrase.size());
    return std::string(sentence.substr(0, sentence.find_first_of(ends)));
}

} // namespace

std::string subtypeInOldSentence(const ApiProblem &problem)
{
    if (problem.is("bad-query") && problem.detail.starts_with("This request has only the parameters"))
        return "unknown-parameter";
    // Compat(0.2.0): These nodes send no subtype at all.
    if (problem.detail.starts_with("Nothing is here"))
        return "unknown-path";
    if (problem.is("not-found") && hasPhrase(problem.detail, "has no rollout"))
        return "no-rollout";
    return problem.is("bad-file") && hasPhrase(problem.detail, "Latin-1 lacks") ? "unencodable" : "";
}

ProblemFacts factsInOldSentence(const ApiProblem &problem)
{
    const std::string &detail = problem.detail;
    if (problem.is("missing-member") || problem.is("wrong-type") || problem.is("bad-number"))
        return {.field = textAfterPhrase(detail, "`", "`")};
    if (const std::size_t hint = detail.find("Or name another format:"); hint != std::string::npos)
        return {.hint = detail.substr(hint)};
    if (problem.is("bad-query") && detail.starts_with('?') && hasPhrase(detail, " must be ")) {
        const std::string rest = textAfterPhrase(detail, " must be ");
        return {.parameter = textAfterPhrase(detail, "?", " "),
                .expected = rest.substr(0, rest.rfind('.', rest.find(" In a URL")))};
    }
    if (problem.is("no-secret") || problem.is("secret-destroyed") || problem.is("no-secrets-key")
        || problem.is("secret-unreadable") || problem.is("forbidden"))
        return {.secret = textAfterPhrase(detail, hasPhrase(detail, "/secrets/") ? "/secrets/" : "he secret ", " /:")};
    return {};
}

std::string exitCodeInOldSentence(std::string_view detail)
{
    return textAfterPhrase(detail, "exit code ", " .");
}

std::string subcauseInOldSentence(std::string_view detail)
{
    if (hasPhrase(detail, "again and again"))
        return "restarts";
    return hasPhrase(detail, "has ended") ? "ended" : "";
}

} // namespace nesoi
