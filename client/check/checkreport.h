// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "apply/finding.h"
#include "common/values/secretreferences.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>

namespace nesoi::client
{

/// The result of `nesoi check`. Several environments may share a file, so it has each finding only once.
struct CheckReport {
    enum class Severity : std::uint8_t {
        Doubt, ///< A warning that --strict accepts
        Warning,
        Invalid,
        Unusable, ///< A file cannot be read, or has a wrong name.
    };

    std::map<Finding, Severity> findings;
    std::set<std::string> files; ///< All that were read
    // What only a node could check:
    SecretNames secrets;
    std::set<std::string> filesOfUnknownFormat; ///< Such as db.conf
    bool lacksSchema = false; ///< An application has none among the files.

    /// Prints the findings as compilers do, or as JSON, and logs what was not checked. Returns the exit code.
    [[nodiscard]] int print(bool isStrict, bool printsJson) const;
};

} // namespace nesoi::client
