// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/review/differencelines.h"
#include "net/nodes.h"

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace nesoi::client
{

/// Compares versions of one resource of any kind. A version is null if the resource does not exist.
class ResourceChanges
{
public:
    /// Which schemas of an application mark its secrets. Earlier versions of the application need the earlier ones.
    enum class Schemas : std::uint8_t { Current, WithHistory };

    /// Reads the schemas. If it cannot, it masks all values. loop: optional; its connections are used for that.
    ResourceChanges(Nodes &nodes, std::string path, bool showsSecrets, Schemas schemas = Schemas::Current,
                    EventLoop *loop = nullptr);

    [[nodiscard]] const std::vector<ConfigValue> &schemas() const { return m_options.schemas; }
    void addSchema(ConfigValue schema) { m_options.schemas.push_back(std::move(schema)); }

    /// Returns lines such as "pool.max: 20 → 2000".
    [[nodiscard]] std::vector<std::string> describe(const ConfigValue &before, const ConfigValue &after) const;
    /// Like describe(), for a change in the history, to which the present instances do not matter.
    [[nodiscard]] std::vector<std::string> describePast(const ConfigValue &before, const ConfigValue &after) const;
    /// Returns the options for a comparison. The first call warns if they mask all values.
    [[nodiscard]] const DifferenceOptions &options() const;
    /// Returns the keys whose values differ, such as "pool.max". Those of an application are relative to `config`.
    /// Those of a folder begin with a path, as in "db.yaml: pool.max".
    [[nodiscard]] std::vector<std::string> changedKeys(const ConfigValue &before, const ConfigValue &after) const;

private:
    Nodes &m_nodes;
    std::string m_path;
    DifferenceOptions m_options;
    mutable std::string m_warning; ///< The first options() logs it.
};

/// Returns the text of a resource without the members that nodes add to it.
ConfigValue withoutAddedMembers(const std::string &path, ConfigValue document);

/// Returns whether a rollout can bring back an earlier version of an application. Logs why not.
bool canBeRolledOut(const ConfigValue &current, const ConfigValue &earlier);

} // namespace nesoi::client
