// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <algorithm>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace nesoi
{

/// Returns whether a text can be the name of a resource or a label.
[[nodiscard]] bool isName(std::string_view text);

/// Returns the keys of the member `for` whose patches an instance gets, in the order in which they apply: its labels,
/// and then its host, unless that is empty or one of the labels.
template <typename Labels>
[[nodiscard]] std::vector<std::string> patchNames(const Labels &labels, std::string_view host)
{
    std::vector<std::string> names;
    names.reserve(static_cast<std::size_t>(std::size(labels)) + 1);
    for (const auto &label : labels)
        names.emplace_back(label.begin(), label.end());
    if (!host.empty() && std::ranges::find(names, host) == names.end())
        names.emplace_back(host);
    return names;
}

/// Returns whether the path of an access rule covers another path. isPrefix: a "*" followed it.
[[nodiscard]] bool ruleCovers(std::string_view rule, bool isPrefix, std::string_view path);

/// Returns the rank of an access rule. Of all rules that cover a path, the one with the highest rank decides: the
/// longest one, and at the same length the one without "*".
[[nodiscard]] std::size_t ruleRank(std::string_view rule, bool isPrefix);

/// names: those of all values of the enum, in their order.
template <typename Enum>
[[nodiscard]] constexpr std::optional<Enum> parseEnumName(std::span<const std::string_view> names,
                                                          std::string_view name)
{
    const auto found = std::ranges::find(names, name);
    return found == names.end() ? std::nullopt : std::optional(static_cast<Enum>(found - names.begin()));
}

inline constexpr std::size_t maxListedNames = 10;
/// Returns a list such as "web1, web2 and 3 more".
std::string listOf(const std::vector<std::string> &names, std::size_t maxNamed = maxListedNames);

} // namespace nesoi
