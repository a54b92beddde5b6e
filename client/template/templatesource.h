// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/configuration.h"
#include "base/exitcode.h"
#include "base/offer.h"
#include "net/nodes.h"
#include "net/offline.h"
#include "net/orderedwatch.h"
#include "template/templaterenderer.h"

#include <functional>
#include <map>
#include <optional>
#include <string>

namespace nesoi
{

/// Follows an application or the live hosts of a service for templates. After a failure, it keeps the last value.
class TemplateSource
{
public:
    /// path: "/app/NAME" or "/srv/NAME". changed: called for a new value or version, and for a problem without a value.
    TemplateSource(EventLoop &loop, Nodes &nodes, std::string path, const Instance &instance,
                   std::function<void()> changed);

    /// cache: keeps the position for the next start; optional. continues: accepts nothing older than that position.
    void start(std::optional<CacheEntry> cache, bool continues);

    /// Returns the configuration, or the hosts of a HostReader.
    [[nodiscard]] const std::optional<ConfigValue> &value() const { return m_value; }
    /// Returns the `updated_at` of an application.
    [[nodiscard]] const std::string &version() const { return m_version; }
    /// Returns Success, or how the last request has failed. The reason is logged.
    [[nodiscard]] ExitCode failure() const { return m_failure; }

private:
    void startWatch(const std::string &position);
    void receive(const HttpResponse &response);
    void receiveApplication(const std::string &body);
    void receiveHosts(const std::string &body);
    void checkRights();
    void processRights(const HttpResponse &response, const ConfigValue &hosts);
    void accept(ConfigValue value);
    void fail(ExitCode failure, const std::string &reason);

    EventLoop &m_loop;
    Nodes &m_nodes;
    std::string m_path;
    const Instance &m_instance;
    std::function<void()> m_changed;
    std::optional<OrderedWatch> m_watch;
    NodeRequest m_rightsRequest;
    Timer m_checkAgain;
    std::optional<CacheEntry> m_cache;
    HostReader m_hostReader;
    ConfigValue m_receivedHosts; ///< They become the value after checkRights().
    std::optional<ConfigValue> m_value;
    std::string m_version;
    ExitCode m_failure = Success;
    std::string m_reason; ///< The last one that was logged
    bool m_lackedRights = false; ///< m_receivedHosts may be only a part of the hosts.
};

/// The sources of several templates. Each is followed once.
class TemplateSources
{
public:
    TemplateSources(EventLoop &loop, Nodes &nodes, const Instance &instance, std::function<void()> changed);

    /// Follows what this template uses. output: the file that it is rendered to; may be empty.
    void follow(const Template &source, const std::string &output);

    [[nodiscard]] bool hasValuesFor(const Template &source) const;
    /// Returns Success, or why a value of this template is missing.
    [[nodiscard]] ExitCode failureOf(const Template &source) const;
    /// Returns the versions of the applications of this template by their paths.
    [[nodiscard]] Versions versionsFor(const Template &source) const;
    /// Needs hasValuesFor(). Logs the hosts that are left out.
    Result<std::string, Error> render(const Template &source);

private:
    EventLoop &m_loop;
    Nodes &m_nodes;
    const Instance &m_instance;
    std::function<void()> m_changed;
    std::map<std::string, TemplateSource> m_sources; ///< By their paths
    std::map<std::string, std::string> m_warnings; ///< The last one for each list of hosts
};

} // namespace nesoi
