// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/problems/apiproblem.h"

#include "common/api/problems/oldsentences.h"
#include "common/files/formats/format.h"

namespace nesoi
{

ApiProblem ApiProblem::parse(std::string_view body)
{
    const ConfigValue json = parseResponse(body);
    const std::string urn = stringMember(json, "type");
    ApiProblem problem{.status = static_cast<int>(countMember(json, "status")),
                       .type = urn.starts_with(problemTypePrefix) ? urn.substr(problemTypePrefix.size()) : "",
                       .subtype = stringMember(json, "subtype"),
                       .detail = stringMember(json, "detail"),
                       .facts = {.field = stringMember(json, "field"),
                                 .parameter = stringMember(json, "parameter"),
                                 .expected = stringMember(json, "expected"),
                                 .secret = stringMember(json, "secret"),
                                 .hint = stringMember(json, "hint")}};
    if (json.at("pointer").type == ConfigValue::Type::String)
        problem.pointer = json.at("pointer").text;
    for (const ConfigValue &error : json.at("errors").children)
        problem.errors.push_back({error.at("pointer").text, error.at("for").text, error.at("detail").text});
    if (problem.subtype.empty())
        problem.subtype = subtypeInOldSentence(problem);
    if (problem.facts == ProblemFacts())
        problem.facts = factsInOldSentence(problem);
    return problem;
}

} // namespace nesoi
