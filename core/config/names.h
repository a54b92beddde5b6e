// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace nesoi
{

/// Returns whether a text can be the name of a resource or a label.
[[nodiscard]] bool isName(std::string_view text);

/// Returns the keys of the member `for` whose patches an instance gets, in the order in which they apply: its labels,
/// and then its host, unless that is empty or one of the labels.
[[nodiscard]] std::vector<std::string> patchNames(std::vector<std::string> labels, std::string_view host);

/// Returns whether the path of an access rule covers another path. isPrefix: a "*" followed it.
[[nodiscard]] bool ruleCovers(std::string_view rule, bool isPrefix, std::string_view path);

/// Returns the rank of an access rule. Of all rules that cover a path, the one with the highest rank decides: the
/// longest one, and at the same length the one without "*".
[[nodiscard]] std::size_t ruleRank(std::string_view rule, bool isPrefix);

} // namespace nesoi
