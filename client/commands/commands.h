// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/configuration.h"
#include "base/document.h"
#include "base/exitcode.h"
#include "config/format.h"
#include "net/nodes.h"
#include "transfer/consulimport.h"

#include <chrono>
#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace nesoi
{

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
    int disableHost(const std::string &path);
    int enableHost(const std::string &path);
    int showMembers();
    int exportResources(const std::vector<std::string> &paths);
    int importResources(const std::string &path, const ImportOptions &options);

private:
    std::optional<std::string> read(const std::string &path);
    std::optional<std::string> write(const std::string &method, const std::string &path, std::string body = {});
    std::optional<std::string> send(HttpRequest request);
    int printResponse(const std::string &path, std::size_t maxHeld, bool indents);
    std::optional<int> forEachMember(const std::string &path, std::function<void(const ConfigValue &)> function);
    int printCollection(const std::string &path);
    std::optional<int> markDisabledHosts(const std::string &path, std::vector<std::vector<std::string>> &rows);
    int printHosts(const std::string &path);
    /// Returns the exit code after a request that has failed.
    [[nodiscard]] int failure() const { return m_status == 0 ? NoNode : Failure; }

    EventLoop m_loop;
    Nodes m_nodes;
    bool m_printsJson;
    long m_status = 0; ///< Of the last response; 0: there was none
    bool m_isRepeated = false; ///< HttpResponse::isRepeated of the last response
    bool m_lacksCopies = false; ///< A write has succeeded, but its response does not confirm --copies.
};

} // namespace nesoi
