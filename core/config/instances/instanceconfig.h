// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "config/formats/configfile.h"
#include "config/values/secretreferences.h"

#include <map>
#include <string>
#include <vector>

// Which hosts are instances of an application, and what each of them gets. A change affects all instances that are
// alive and in service, even if their patches hide it.

namespace nesoi
{

/// Returns whether a key and a version in a host's attribute are as `nesoi run` writes them. Others are the user's.
[[nodiscard]] bool isVersionOfApplication(const std::string &path, const std::string &version);

/// Returns the paths and the `updated_at` of the applications of which a host is an instance.
[[nodiscard]] std::map<std::string, std::string> usedApplications(const ConfigValue &host);
/// Returns whether a host in a list of live hosts has expired, and is there only because of a floor.
[[nodiscard]] bool isHeldHost(const ConfigValue &host);

using InstancePatches = std::vector<const ConfigValue *>;

/// Returns the patches of an application that have these patchNames(). A `for` that is no object has none.
[[nodiscard]] InstancePatches findPatches(const ConfigValue &document, const std::vector<std::string> &names);

/// The configuration of an application. A forged checksum lets file and values differ independently.
struct InstanceConfig {
    ConfigFile file{};
    ConfigValue values{};
    SecretPins pins{};
    SecretNames marks{};

    /// Makes this what an instance with these patches gets. They apply only to JSON, and the file keeps its layout
    /// unless they change a value. Only the pins and marks remain that the values refer to.
    void applyPatches(const InstancePatches &patches);
    bool operator==(const InstanceConfig &other) const;
};

} // namespace nesoi
