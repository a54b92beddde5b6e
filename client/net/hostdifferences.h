// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"
#include "net/watchposition.h"

#include <map>
#include <string>

namespace nesoi::client
{

/// Builds the list of a service's hosts from the differences that nodes send (?since).
///
/// A state names the same hosts on each node. So the list is always one that the last node has had, also if that node
/// is behind. A host keeps the `updated_at` with which it has arrived.
class HostDifferences
{
public:
    /// Returns whether nodes have differences for this path.
    [[nodiscard]] static bool existFor(const std::string &path);
    /// Compat(0.2.0): These nodes send the plain list instead. All nodes do if the token may not read each host.
    [[nodiscard]] static bool isDifference(const ConfigValue &body);

    /// Returns the path with which to ask for the next difference.
    [[nodiscard]] std::string nextPath(const std::string &path) const;
    /// Returns false, and forgets all hosts, if the difference is invalid or belongs to another state.
    [[nodiscard]] bool apply(const ConfigValue &difference);

    [[nodiscard]] std::string printList() const; ///< As a node prints the plain list.
    [[nodiscard]] MemberVersions versions() const;

private:
    struct Host {
        std::string text; ///< As a member of the list
        std::string version;
    };

    std::string m_state = "0";
    std::map<std::string, Host> m_hosts;
    MemberVersions m_latest; ///< The node's latest version in the service, if there is one
};

} // namespace nesoi::client
