// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/format.h"

#include <string>
#include <string_view>
#include <vector>

// How other programs read the values of env, INI and YAML (docs/reference/formats.md). The test `Passwords` compares
// these rules with the real programs.

namespace nesoi
{

using ReaderNames = std::vector<std::string_view>;

/// Returns the programs that get another value than `text`, or refuse the file. Other formats have none.
/// spelling: as ValueWriter has written the text. file: the text around it; empty if that may be anything.
[[nodiscard]] ReaderNames findMisreaders(ConfigFormat format, std::string_view text, std::string_view spelling,
                                         std::string_view file = {});

/// Returns sentences that name the readers, and say what to do. subject: such as "the secret db".
[[nodiscard]] std::string describeMisreading(ConfigFormat format, const ReaderNames &readers, std::string_view subject);

/// Returns the beginning of each `$…` that a shell expands in the spelling of a value of env.
[[nodiscard]] std::vector<std::string_view> expansionsIn(std::string_view spelling);

/// Returns the variables that a shell or python-dotenv looks up for the spelling of a value of env.
[[nodiscard]] std::vector<std::string_view> variablesUsedIn(std::string_view spelling);

/// Returns whether shells leave a `$` in double quotes alone if this text follows it.
[[nodiscard]] bool isLiteralAfterDollar(std::string_view rest);

/// Returns whether some reader of YAML 1.1 or 1.2 takes a scalar without quotes for something else than a string.
[[nodiscard]] bool hasTypeInYaml(std::string_view spelling);

/// Returns whether a character beyond ASCII is white space, which Python and JavaScript trim.
[[nodiscard]] bool isUnicodeSpace(char32_t c);
[[nodiscard]] bool hasUnicodeSpaceAtEdge(std::string_view text);

/// Returns the quote around a text that its spelling has without any escape, or NUL.
[[nodiscard]] char quoteAround(std::string_view text, std::string_view spelling);

} // namespace nesoi
