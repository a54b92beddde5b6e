// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/warnings/filewarnings.h"

#include <algorithm>
#include <array>

namespace nesoi
{

namespace
{

/// In the order of FileWarning::Kind.
constexpr auto fileRuleNames
    = std::to_array<std::string_view>({"yaml-versions", "tag-without-value", "empty-document", "profiles", "dotted-key",
                                       "cut-comment", "kept-comment", "backticks", "repeated-key", "repeated-section",
                                       "continued-line", "no-break-space", "not-latin1", "byte-order-mark"});
static_assert(fileRuleNames.size() == std::size_t(FileWarning::Kind::ByteOrderMark) + 1);

} // namespace

ApiWarnings toApiWarnings(std::span<const FileWarning> warnings)
{
    ApiWarnings result;
    for (const FileWarning &warning : warnings)
        result.push_back(ApiWarning::of("file", warning.message())
                             .with("rule", fileRuleNames.at(std::size_t(warning.kind)))
                             .with("line", jsonNumber(warning.line)));
    return result;
}

ApiWarnings withoutKnownWarnings(ApiWarnings received, const ApiWarnings &known)
{
    const ApiWarnings asSent = WarningHeaders::of(known).parse();
    std::erase_if(received, [&](const ApiWarning &warning) {
        const auto isSame = [&warning](const ApiWarning &other) {
            const auto agrees
                = [&](const char *name) { return warning.fields.at(name).text == other.fields.at(name).text; };
            if (warning.is("file") || warning.is("refused-base"))
                return agrees("kind") && agrees("rule") && agrees("line") && agrees("file");
            return warning.text == other.text; // Compat(0.4.0): Also for a file, because these nodes send no fields.
        };
        return std::ranges::any_of(known, isSame) || std::ranges::any_of(asSent, isSame);
    });
    return received;
}

} // namespace nesoi
