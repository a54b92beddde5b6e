// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/exitcode.h"
#include "net/nodes.h"
#include "net/offline.h"
#include "net/orderedwatch.h"
#include "template/templaterenderer.h"

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace nesoi::client
{

/// After the path of a service, it names a host that a token may read only if it may read all of them.
inline constexpr const char *permissionProbe = "/nesoi-check-of-rights";

/// Returns the exit code for a response without the value that a template needs.
ExitCode failureOfSource(const HttpResponse &response);

/// Follows the live hosts of a service, or the names of all services, for templates. After a failure, it keeps the last
/// value.
class TemplateSource
{
public:
    /// path: "/srv/NAME", "/srv/NAME?prefer=LABEL" or "/srv". changed: called for a new value, and for a problem
    /// without a value.
    TemplateSource(EventLoop &loop, Nodes &nodes, std::string path, std::function<void()> changed);

    /// cache: keeps the position for the next start; optional. continues: accepts nothing older than that position.
    void start(std::optional<CacheEntry> cache, bool continues);

    /// Returns the hosts of a HostReader, or an array with the sorted names of the services.
    [[nodiscard]] const std::optional<ConfigValue> &value() const { return m_value; }
    /// Returns Success, or how the last request has failed. The reason is logged.
    [[nodiscard]] ExitCode failure() const { return m_failure; }
    /// Returns whether there is no value because the token may read only some of the hosts.
    [[nodiscard]] bool isForbidden() const { return !m_value && m_lackedRights; }

private:
    void startWatch(const std::string &position);
    void receive(const HttpResponse &response);
    void receiveHosts(const std::string &body);
    void receiveServices(const std::string &body);
    void checkRights();
    void processRights(const HttpResponse &response, const ConfigValue &hosts);
    void accept(ConfigValue value);
    void fail(ExitCode failure, const std::string &reason);

    EventLoop &m_loop;
    Nodes &m_nodes;
    std::string m_path;
    std::function<void()> m_changed;
    std::optional<OrderedWatch> m_watch;
    NodeRequest m_rightsRequest;
    Timer m_checkAgain;
    std::optional<CacheEntry> m_cache;
    HostReader m_hostReader;
    ConfigValue m_receivedHosts; ///< They become the value after checkRights().
    std::optional<ConfigValue> m_value;
    ExitCode m_failure = Success;
    std::string m_reason; ///< The last one that was logged
    bool m_lackedRights = false; ///< m_receivedHosts may be only a part of the hosts.
};

/// The services of several templates. Each is followed once.
class TemplateSources
{
public:
    TemplateSources(EventLoop &loop, Nodes &nodes, std::function<void()> changed);

    /// Follows the services of this template. It must outlive this object. output: the file that it is rendered to; may
    /// be empty.
    void follow(const Template &source, const std::string &output);
    /// Follows a template without a file, and handles events until it has its values. Returns failureOf().
    [[nodiscard]] ExitCode await(const Template &source);

    [[nodiscard]] bool hasValuesFor(const Template &source) const;
    /// Returns Success, or why a value of this template is missing.
    [[nodiscard]] ExitCode failureOf(const Template &source) const;
    /// Returns the lists of hosts and services of a template. Needs hasValuesFor(). Logs the hosts that are left out.
    [[nodiscard]] TemplateValues hostsFor(const Template &source);

private:
    void updateSources();
    [[nodiscard]] std::vector<std::string> servicesIn(const ServiceList &list) const;
    [[nodiscard]] bool hasTooMany(const ServiceList &list) const;
    [[nodiscard]] std::set<std::string> pathsOf(const Template &source) const;
    [[nodiscard]] std::string pathWithHosts(const Template &source, const HostSelection &selection) const;
    ConfigValue select(const std::string &name, const std::string &path, const HostSelection &selection,
                       bool warnsIfEmpty);

    EventLoop &m_loop;
    Nodes &m_nodes;
    std::function<void()> m_changed;
    std::vector<std::pair<const Template *, std::string>> m_templates; ///< With their outputs
    std::map<std::string, TemplateSource> m_sources; ///< By their paths
    std::map<std::string, std::string> m_warnings; ///< The last one for each list of hosts
};

} // namespace nesoi::client
