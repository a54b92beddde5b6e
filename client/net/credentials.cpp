// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/credentials.h"

#include "base/output.h"
#include "common/api/signin/loginflow.h"
#include "common/text/encoding.h"
#include "common/text/names.h"
#include "publicfile.h"

#include <algorithm>
#include <filesystem>
#include <set>

namespace nesoi::client
{

namespace
{

/// Removes blanks, no-break spaces and the byte order marks of joined files from both ends.
std::string_view trimInvisible(std::string_view line)
{
    for (std::size_t size = 0; std::exchange(size, line.size()) != line.size();) {
        for (const std::string_view invisible : {" ", "\t", "\xC2\xA0", "\xEF\xBB\xBF"}) {
            if (line.starts_with(invisible))
                line.remove_prefix(invisible.size());
            if (line.ends_with(invisible))
                line.remove_suffix(invisible.size());
        }
    }
    return line;
}

} // namespace

std::optional<Error> CredentialFile::open(std::string path)
{
    m_path = std::move(path);
    return read();
}

void CredentialFile::assign(std::string origin, std::string_view bytes)
{
    m_path = std::move(origin);
    m_isAssigned = true;
    parse(bytes);
}

void CredentialFile::refresh()
{
    if (std::error_code error; !m_isAssigned && std::filesystem::is_regular_file(m_path, error))
        read();
}

std::optional<Error> CredentialFile::read()
{
    const Result<std::string, Error> bytes = readFile(m_path, 16U << 20U);
    if (!bytes)
        return bytes.error();
    if (bytes->empty())
        return Error{m_path + " is empty."};
    parse(*bytes);
    return std::nullopt;
}

void CredentialFile::parse(std::string_view bytes)
{
    const std::string content = normalizeUnicode(bytes);
    m_lines.clear();
    for (std::size_t begin = 0; begin < content.size();) {
        const std::size_t end = std::min(content.find_first_of("\r\n", begin), content.size());
        const std::string_view line = trimInvisible(std::string_view(content).substr(begin, end - begin));
        m_lines.emplace_back(line.starts_with('#') ? "" : line);
        begin = end + (content.compare(end, 2, "\r\n") == 0 ? 2 : 1);
    }
}

std::string CredentialFile::text() const
{
    std::string joined;
    for (const std::string &line : m_lines) {
        if (!line.empty())
            joined += line + '\n';
    }
    return joined;
}

std::string CredentialFile::token() const
{
    const std::string all = text();
    return all.substr(0, std::min(all.find_first_of(" \t\n"), maxTokenBytes));
}

std::optional<std::string> CredentialFile::currentToken()
{
    refresh();
    if (isOpen() && !m_isAssigned)
        warnOfPublicToken(m_path);
    return isOpen() ? std::optional(token()) : std::nullopt;
}

std::string CredentialFile::tokenHint() const
{
    if (!isOpen())
        return "With nesoi, use --token-file, NESOI_TOKEN or --context.";
    const auto line = std::ranges::find_if(m_lines, [](const std::string &candidate) { return !candidate.empty(); });
    if (line == m_lines.end())
        return m_path + " has no token: add a line with one.";
    const std::string place
        = m_isAssigned ? m_path : "line " + std::to_string(line - m_lines.begin() + 1) + " of " + m_path;
    if (line->starts_with('{'))
        return m_path + " holds JSON, and not a token. For a context file, use --context-file.";
    if (isJwt(*line) || (line->starts_with("nesoi_") && isName(token())))
        return "The token is from " + place + '.';
    return "Correct " + place
        + ": it must contain only the token, which begins with nesoi_ or is a JWT of at most 16 KiB.";
}

void warnOfPublicToken(const std::string &path)
{
    static std::set<std::filesystem::path> warned;
    if (isNamelessFile(path) || !isPublicFile(path))
        return;
    std::error_code error;
    const bool isNew = warned.insert(std::filesystem::absolute(path, error)).second;
    if (isNew)
        log("Warning: all users can read the token in " + path + ". Use chmod o=, or mount it with the mode 0440.");
}

std::string permissionOn(const ConfigValue &rules, std::string_view path)
{
    std::size_t best = 0;
    std::string permission = "none";
    for (const ConfigValue &rule : rules.children) {
        const bool isPrefix = rule.key.ends_with('*');
        const std::string start = rule.key.substr(0, rule.key.size() - (isPrefix ? 1 : 0));
        const std::size_t rank = ruleRank(start, isPrefix);
        if (rank > best && ruleCovers(start, isPrefix, path)) {
            best = rank;
            permission = rule.text;
        }
    }
    return permission;
}

} // namespace nesoi::client
