// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <string>
#include <string_view>
#include <vector>

namespace nesoi
{

/// docs/reference/rest-api.md#warnings lists the kinds and their arguments.
struct WarningKind {
    static constexpr auto all
        = std::to_array<std::string_view>({"ambiguous-files",  "author-revoked",  "counting-services",
                                           "disabled-hosts",   "empty-sites",     "file",
                                           "file-mismatch",    "incomplete-file", "kept-pin",
                                           "last-instances",   "left-out",        "literal-wildcard",
                                           "lost-protection",  "misread-secret",  "missing-secrets",
                                           "new-pins",         "no-cluster-key",  "no-instances",
                                           "no-keys",          "old-clients",     "old-instances",
                                           "old-latecomers",   "old-nodes",       "old-spelling",
                                           "private-key",      "reason-dropped",  "refused-base",
                                           "schema-hidden",    "skipped-rules",   "skipped-services",
                                           "text-reference",   "token-needed",    "too-few-approvers",
                                           "unconfirmed-key",  "unknown-token",   "unmatched-services",
                                           "unproven-reload",  "unsigned-hooks",  "untested-creation",
                                           "untested-patches", "unused-policy",   "wider-token",
                                           "hook-headers",     "prefix-hooks",    "hook-links"});

    /// Does not compile unless the name is in the table.
    consteval WarningKind(const char *text)
        : name(text)
    {
        if (std::ranges::find(all, name) == all.end())
            std::abort();
    }

    std::string_view name;
};

/// Something that the user should know about a request that has succeeded.
struct ApiWarning {
    std::string text{}; ///< English sentences. Programs show them, but never take them apart.
    ConfigValue fields{ConfigValue::Type::Object}; ///< `kind` and its arguments. Empty if the node has sent none.
    bool isAdvisory = false; ///< --strict accepts it. So it is not in Nesoi-Warning, where released clients fail on it.

    [[nodiscard]] static ApiWarning of(WarningKind kind, std::string sentences);
    [[nodiscard]] ApiWarning with(std::string name, ConfigValue argument) const;
    [[nodiscard]] ApiWarning with(std::string name, std::string_view argument) const;
    /// Returns it for a response that is about several resources.
    [[nodiscard]] ApiWarning about(std::string_view path) const;
    /// Returns it for a file in a folder.
    [[nodiscard]] ApiWarning inFile(std::string_view name) const;

    [[nodiscard]] const std::string &kind() const { return fields.at("kind").text; }
    [[nodiscard]] bool is(WarningKind other) const { return kind() == other.name; }
};
using ApiWarnings = std::vector<ApiWarning>;

/// For Nesoi-Warning. The fields may add 60%. By default, nginx passes on 4 KiB of headers.
inline constexpr std::size_t maxWarningHeaderBytes = 2000;

/// The two headers with the warnings of a response, in printable ASCII.
struct WarningHeaders {
    std::string sentences{}; ///< Nesoi-Warning. Its last sentence counts those that do not fit.
    std::string fields{}; ///< Nesoi-Warning-Fields

    [[nodiscard]] static WarningHeaders of(const ApiWarnings &warnings, std::size_t maxBytes = maxWarningHeaderBytes);
    [[nodiscard]] ApiWarnings parse() const; ///< Accepts any texts.
};

/// Returns a JSON array in which each warning has its `text`. WarningHeaders::parse() accepts it as `fields`.
[[nodiscard]] std::string printWarnings(const ApiWarnings &warnings);

} // namespace nesoi
