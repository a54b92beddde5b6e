// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "config/format.h"
#include "configuration.h"
#include "document.h"
#include "nodes.h"

#include <optional>
#include <string>
#include <vector>

namespace nesoi
{

enum ExitCode {
    Success = 0,
    Failure = 1, ///< The node refused the request, the resource does not exist, or the output cannot be written.
    WrongUsage = 2,
    NoNode = 3, ///< No node has responded.
};

inline constexpr std::size_t maxBodyBytes = 256U << 20U; ///< Upper limit for files and responses
inline constexpr std::chrono::seconds commandTimeout{60}; ///< For one request to one node

/// The commands that send a request and print the response. Each function returns the exit code.
class Commands
{
public:
    /// printsJson: prints responses as they are, and not for people.
    Commands(Nodes nodes, bool printsJson);

    int get(const std::string &path);
    /// Prints the configuration of an application for one instance.
    int getConfiguration(const std::string &path, const Instance &instance);
    /// format: that of a configuration file. If there is none, the name of the file or else the node decides.
    int put(const std::string &path, const std::string &file, std::optional<ConfigFormat> format);
    int remove(const std::string &path);
    int showMembers();
    int exportResources(const std::vector<std::string> &paths);
    int importResources(const std::string &file, bool isDryRun);

private:
    std::optional<std::string> request(const std::string &method, const std::string &path, std::string body = {});
    int printHosts(const std::string &path, const ConfigValue &hosts);
    /// Returns the exit code after a request that has failed.
    [[nodiscard]] int failure() const { return m_status == 0 ? NoNode : Failure; }

    EventLoop m_loop;
    Nodes m_nodes;
    bool m_printsJson;
    long m_status = 0; ///< Of the last response; 0: there was none
};

} // namespace nesoi
