// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/differences.h"
#include "net/nodes.h"

#include <string>
#include <vector>

namespace nesoi
{

/// Compares versions of one resource of any kind. A version is null if the resource does not exist.
class ResourceChanges
{
public:
    /// Reads the schema of an application, because it can mark further secrets.
    ResourceChanges(Nodes &nodes, std::string path, bool showsSecrets);

    /// Returns lines such as "pool.max: 20 → 2000".
    [[nodiscard]] std::vector<std::string> describe(const ConfigValue &before, const ConfigValue &after) const;

private:
    std::string m_path;
    DifferenceOptions m_options;
};

/// Returns the text of a resource without the members that nodes add to it.
ConfigValue withoutAddedMembers(const std::string &path, ConfigValue document);

/// Returns the keys whose values differ, such as "pool.max". Those of an application are relative to `config`.
std::vector<std::string> changedKeys(const std::string &path, const ConfigValue &before, const ConfigValue &after);

} // namespace nesoi
