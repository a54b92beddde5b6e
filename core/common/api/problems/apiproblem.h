// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <algorithm>
#include <array>
#include <cstdlib>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace nesoi
{

inline constexpr std::string_view problemTypePrefix = "urn:nesoi:problem:";

/// A type or a subtype of problems that a program treats in its own way. docs/openapi.json lists all that nodes send.
struct ProblemName {
    static constexpr auto all = std::to_array<std::string_view>(
        {"bad-endpoint",      "bad-file",         "bad-json",           "bad-number",    "bad-query",
         "bad-rules",         "bad-schema",       "bad-secret",         "bad-syntax",    "bad-time",
         "duplicate-key",     "file-mismatch",    "for-needs-json",     "forbidden",     "https-required",
         "incomplete",        "issuer-keys",      "missing-member",     "name-mismatch", "needs-rollout",
         "no-change",         "no-data",          "no-instances",       "no-label",      "no-rollout",
         "no-secret",         "no-secrets-key",   "not-an-object",      "not-found",     "not-stored-here",
         "old-member",        "proposal-ended",   "proposal-waiting",   "protected",     "rollout-running",
         "schema-violation",  "secret-destroyed", "secret-unreadable",  "starting",      "stopping",
         "token-changed",     "too-deep",         "too-few-copies",     "unencodable",   "unknown-member",
         "unknown-parameter", "unknown-path",     "untested-forbidden", "wrong-type"});

    /// Does not compile unless the name is in the table.
    consteval ProblemName(const char *name)
        : text(name)
    {
        if (std::ranges::find(all, text) == all.end())
            std::abort();
    }

    std::string_view text;
};

/// What programs need of the sentence of a problem. Each one is empty if it does not apply.
struct ProblemFacts {
    std::string field{}; ///< The field of the body that is missing or wrong, if it is one that Nesoi knows.
    std::string parameter{}; ///< The parameter of the query whose value is wrong.
    std::string expected{}; ///< What that parameter must be, such as "true or false".
    std::string secret{}; ///< The name of the secret that cannot be read.
    std::string hint{}; ///< The end of the sentence, if it helps only those who write HTTP requests themselves.

    bool operator==(const ProblemFacts &) const = default;
};

/// Why a node has refused a request, as client and console read it. Problem::toJson() writes it.
struct ApiProblem {
    /// A place that violates a schema.
    struct Finding {
        std::string pointer;
        std::string patch; ///< The key in `for` that causes it; may be empty.
        std::string detail;
    };

    int status = 0;
    std::string type{}; ///< Without its prefix. Empty if the response is not from a node.
    std::string subtype{};
    std::string detail{};
    std::optional<std::string> pointer{};
    std::vector<Finding> errors{};
    ProblemFacts facts{};

    /// Accepts any text. The result has all fields even if the node is too old to send them.
    [[nodiscard]] static ApiProblem parse(std::string_view body);

    [[nodiscard]] bool is(ProblemName name) const { return type == name.text || subtype == name.text; }
};

} // namespace nesoi
