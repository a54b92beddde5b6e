// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/configfile.h"
#include "common/values/secretreferences.h"

#include <optional>
#include <string>
#include <vector>

// What each instance of an application gets after its patches.

namespace nesoi
{

using InstancePatches = std::vector<ConfigValue>;

/// Returns the patchesOf() an application that have these patchNames().
[[nodiscard]] InstancePatches findPatches(const ConfigValue &document, const std::vector<std::string> &names);

/// The configuration of an application. A forged checksum lets file and values differ independently.
struct InstanceConfig {
    ConfigFile file{};
    ConfigValue values{};
    SecretPins pins{};
    SecretNames marks{};

    [[nodiscard]] static InstanceConfig of(const ConfigValue &document); ///< Without the patches.
    [[nodiscard]] static InstanceConfig ofFile(const ConfigFile &file); ///< Without pins.

    /// Makes this what an instance with these patches gets. JSON is printed again if they change a value, and other
    /// files are edited. The paths of a folder are checked, even without a patch. Only the pins and marks remain that
    /// the values refer to. If a patch cannot be written, this returns sentences that quote no value, and no program
    /// may get the result.
    [[nodiscard]] std::optional<std::string> applyPatches(const InstancePatches &patches);
    bool operator==(const InstanceConfig &other) const;
};

} // namespace nesoi
