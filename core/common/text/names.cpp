// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/text/names.h"

#include <algorithm>

namespace nesoi
{

bool isName(std::string_view text)
{
    constexpr std::size_t maxSize = 128;
    const auto isAllowed = [](char c) {
        return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || c == '.' || c == '_'
            || c == '-';
    };
    return !text.empty() && text.size() <= maxSize && text != "." && text != ".."
        && std::ranges::all_of(text, isAllowed);
}

bool ruleCovers(std::string_view rule, bool isPrefix, std::string_view path)
{
    if (isPrefix)
        return path.starts_with(rule);
    if (rule == "/")
        return !ruleCovers("/tokens", false, path) && !ruleCovers("/secrets", false, path);
    return path.starts_with(rule) && (path.size() == rule.size() || path[rule.size()] == '/');
}

std::size_t ruleRank(std::string_view rule, bool isPrefix)
{
    return 2 * rule.size() + (isPrefix ? 0 : 1);
}

std::string listOf(const std::vector<std::string> &names, std::size_t maxNamed)
{
    std::string list;
    for (std::size_t index = 0; index < names.size() && index < maxNamed; ++index)
        list.append(index == 0 ? "" : ", ").append(names[index]);
    return names.size() > maxNamed ? list + " and " + std::to_string(names.size() - maxNamed) + " more" : list;
}

} // namespace nesoi
