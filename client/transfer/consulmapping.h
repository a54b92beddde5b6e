// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"
#include "transfer/consulexport.h"

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

// Turns Consul's keys into applications whose keys below /v1/kv have the same bytes (docs/reference/consul.md).

namespace nesoi::client
{

/// The keys that go to one application.
struct MappedApplication {
    using Values = std::map<std::string, std::string>;

    std::string name;
    std::optional<std::string> file{}; ///< The value of the key app/NAME
    std::string prefix{}; ///< What the other keys begin with in Consul, such as "config/shop,dev" or "traefik"
    Values values{}; ///< Their values by the rest of the key, which is empty or begins with a slash
    ConfigValue members{}; ///< An object with `config`, and perhaps `config_file`

    /// Returns what `prefix` is called in Nesoi.
    [[nodiscard]] std::string newPrefix() const;
    /// Returns the names in Consul of all keys.
    [[nodiscard]] std::vector<std::string> keys() const;
    /// Returns whether the application with this document has all keys, with the same values.
    [[nodiscard]] bool isContainedIn(const ConfigValue &document) const;
    /// Returns what an application would lose if it got `members`, as phrases such as "the key config/shop/port".
    [[nodiscard]] std::vector<std::string> lossesOf(const ConfigValue &document) const;
};

/// Keys that cannot be imported, by a text that says why and what to do.
using RefusedKeys = std::map<std::string, std::vector<std::string>>;

/// Each key of an export is in exactly one of these members.
struct ConsulMapping {
    std::vector<MappedApplication> applications; ///< Sorted by name
    RefusedKeys refused;
    std::size_t folders = 0; ///< Keys such as "a/" that have no value, and only stand for the keys below them
};

/// keys: sorted by name, each name once.
[[nodiscard]] ConsulMapping mapConsulKeys(std::vector<ConsulKey> keys);

} // namespace nesoi::client
