// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"

#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace nesoi::client
{

/// A list of hosts that a template names, such as "srv/shop:http?ip".
struct HostSelection {
    std::string service;
    std::string endpoint{}; ///< The hosts must have it; may be empty
    std::string label{}; ///< The hosts must have it; may be empty
    std::string preferredLabel{}; ///< If live hosts pass the other filters and have it, only they count; may be empty
    bool needsIp = false;
    bool needsMaster = false;

    /// text: what follows "srv/". ownLabel: what a bare `prefer` stands for; may be empty.
    static Result<HostSelection, Error> parse(std::string_view text, std::string_view ownLabel);

    /// Returns whether a host of a HostReader passes all filters except `prefer`.
    [[nodiscard]] bool accepts(const ConfigValue &host) const;
};

/// Turns the responses for one service into the hosts that templates see.
///
/// Whatever a host has registered, each text in the result is one word without quotes, brackets or control characters.
/// Heartbeats do not change the result.
class HostReader
{
public:
    /// Returns an array in the order of the names, or nothing if the body is no list of hosts.
    std::optional<ConfigValue> read(std::string_view body);

private:
    void chooseMaster(const ConfigValue &hosts);

    std::set<std::string> m_claimants; ///< The hosts with `"master": true` in the last response
    std::string m_master;
};

struct SelectedHosts {
    ConfigValue hosts{ConfigValue::Type::Array}; ///< Each one also has the members of the selected endpoint.
    std::string warning{}; ///< Names hosts that are left out because of their endpoint; usually empty
};

/// hosts: from HostReader.
SelectedHosts selectHosts(const ConfigValue &hosts, const HostSelection &selection);

/// Compares two lists of hosts, or of services with such lists. Returns true if more than half of the entries of a list
/// have left or moved, or if an empty list has got some. A list that is empty now does not count.
bool areMostGone(const ConfigValue &before, const ConfigValue &after);
/// Compares the same kinds of lists. Returns true if one of them has lost its last entry.
bool hasBecomeEmpty(const ConfigValue &before, const ConfigValue &after);

} // namespace nesoi::client
