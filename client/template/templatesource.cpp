// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "template/templatesource.h"
#include "base/apipath.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "common/text/names.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

namespace nesoi::client
{

namespace
{

constexpr const char *servicesPath = "/srv";
constexpr std::size_t maxListedServices = 500; ///< Each needs a connection, and a process usually has 1024 files.

/// Returns the path to follow for a selection. If the template needs only the preferred hosts of the service, the node
/// chooses them, so changes in other sites cost nothing here.
/// Compat(0.3.0): These nodes send all hosts, and selectHosts() chooses.
std::string narrowestPath(const Template &source, const HostSelection &selection)
{
    const auto needsOthers = [&](const auto &entry) {
        const HostSelection &other = entry.second;
        return other.service == selection.service
            && (other.needsMaster || other.preferredLabel != selection.preferredLabel);
    };
    const bool needsAll = selection.preferredLabel.empty() || std::ranges::any_of(source.selections, needsOthers);
    return "/srv/" + selection.service + (needsAll ? "" : "?prefer=" + selection.preferredLabel);
}

} // namespace

ExitCode failureOfSource(const HttpResponse &response)
{
    return response.status == 0 || isUnavailable(response) ? NoNode : Failure;
}

TemplateSource::TemplateSource(EventLoop &loop, Nodes &nodes, std::string path, std::function<void()> changed)
    : m_loop(loop)
    , m_nodes(nodes)
    , m_path(std::move(path))
    , m_changed(std::move(changed))
    , m_rightsRequest(loop, nodes)
    , m_checkAgain(loop, [this] { checkRights(); })
{
}

void TemplateSource::start(std::optional<CacheEntry> cache, bool continues)
{
    m_cache = std::move(cache);
    startWatch(m_cache && continues ? m_cache->read().value_or("") : "");
}

void TemplateSource::startWatch(const std::string &position)
{
    m_watch.emplace(
        m_loop, m_nodes, withParameter(m_path, m_path == servicesPath ? "hosts=false" : "alive=true"),
        [this](const HttpResponse &response) { receive(response); },
        [this] { fail(Failure, "The nodes that respond have an older version."); });
    m_watch->setMaxResponse(maxBodyBytes);
    m_watch->start(position);
}

void TemplateSource::receive(const HttpResponse &response)
{
    if (response.status == 200 && m_path == servicesPath)
        receiveServices(response.body);
    else if (response.status == 200)
        receiveHosts(response.body);
    else
        fail(failureOfSource(response), problemOf(response));
}

void TemplateSource::receiveHosts(const std::string &body)
{
    std::optional<ConfigValue> hosts = m_hostReader.read(body);
    if (!hosts) {
        fail(Failure, "The response is not a list of hosts. Check --node.");
        return;
    }
    m_receivedHosts = *std::move(hosts);
    if (!m_watch->hasAllHosts()) {
        checkRights();
        return;
    }
    m_rightsRequest.cancel();
    m_checkAgain.stop();
    m_lackedRights = false;
    accept(m_receivedHosts);
}

void TemplateSource::receiveServices(const std::string &body)
{
    const ConfigValue services = parseResponse(body);
    std::vector<std::string> names;
    for (const ConfigValue &service : services.children) {
        // Compat(0.2.0): These nodes also send the hosts.
        const bool isBare = service.type == ConfigValue::Type::Object && service.children.empty();
        if (isName(service.key) && (isBare || service.find("hosts") != nullptr))
            names.push_back(service.key);
    }
    std::ranges::sort(names);
    if (services.type == ConfigValue::Type::Object && names.size() == services.children.size())
        accept(jsonArray(names));
    else
        fail(Failure, "The response is not a list of services. Check --node.");
}

/// Asks for a host that need not exist. A node silently leaves out the hosts that a token may not read.
void TemplateSource::checkRights()
{
    if (m_rightsRequest.isInFlight())
        return;
    if (m_value && printCompact(*m_value) == printCompact(m_receivedHosts)) { // As after a heartbeat
        m_reason.clear();
        return;
    }
    HttpRequest request;
    request.url = "/srv/" + nameInPath(m_path) + permissionProbe;
    m_rightsRequest.send(std::move(request), [this, hosts = m_receivedHosts](const HttpResponse &response) {
        processRights(response, hosts);
    });
}

/// hosts: what had arrived before the request.
void TemplateSource::processRights(const HttpResponse &response, const ConfigValue &hosts)
{
    if (response.status != 404 && response.status != 200) {
        const bool isForbidden = response.status == 403;
        m_lackedRights |= isForbidden;
        m_checkAgain.start(std::chrono::seconds(2));
        fail(failureOfSource(response),
             isForbidden ? "The token needs read permission on all of its hosts. Add it with `nesoi token set`."
                         : problemOf(response));
    } else if (std::exchange(m_lackedRights, false)) { // Reads the hosts again, with the new rights.
        m_checkAgain.stop();
        startWatch(m_watch->position());
    } else {
        m_checkAgain.start({}); // Other hosts may have arrived meanwhile.
        accept(hosts);
    }
}

void TemplateSource::accept(ConfigValue value)
{
    if (m_cache) // Without a cache, only this process knows it.
        std::ignore = m_cache->write(m_watch->position());
    m_value = std::move(value);
    m_failure = Success;
    m_reason.clear();
    m_changed();
}

void TemplateSource::fail(ExitCode failure, const std::string &reason)
{
    m_failure = failure;
    if (reason != std::exchange(m_reason, reason))
        log((m_value ? "Templates keep the last state of " : "A template needs ") + m_path + ": " + reason);
    if (!m_value)
        m_changed();
}

TemplateSources::TemplateSources(EventLoop &loop, Nodes &nodes, std::function<void()> changed)
    : m_loop(loop)
    , m_nodes(nodes)
    , m_changed(std::move(changed))
{
}

void TemplateSources::follow(const Template &source, const std::string &output)
{
    m_templates.emplace_back(&source, output);
    updateSources();
}

ExitCode TemplateSources::await(const Template &source)
{
    follow(source, {});
    while (!hasValuesFor(source)) {
        if (const ExitCode failure = failureOf(source); failure != Success)
            return failure;
        m_loop.processEvents();
    }
    return Success;
}

/// Follows exactly the paths that the templates need.
void TemplateSources::updateSources()
{
    const auto pathsChanged = [this] {
        updateSources();
        m_changed();
    };
    std::set<std::string> needed;
    for (const auto &[source, output] : m_templates) {
        std::error_code error;
        const std::string file = std::filesystem::absolute(output, error);
        for (const auto &[name, list] : source->serviceLists) {
            const std::string problem = "A template can list the hosts of at most " + std::to_string(maxListedServices)
                + " services, so it is not rendered. Select fewer, as in srv/web-*.";
            if (!hasTooMany(list))
                m_warnings.erase(name);
            else if (problem != std::exchange(m_warnings[name], problem))
                log(std::string(name).append(": ").append(problem));
        }
        for (const std::string &path : pathsOf(*source)) {
            needed.insert(path);
            const bool isList = path == servicesPath;
            const bool affectsPaths = isList || hasParameter(path, "prefer");
            const auto [entry, isNew]
                = m_sources.try_emplace(path, m_loop, m_nodes, path, affectsPaths ? pathsChanged : m_changed);
            if (!isNew)
                continue;
            // Without the last file, an older state is better than none.
            const bool isCached = !output.empty() && !isList;
            entry->second.start(isCached ? std::optional(CacheEntry("template", {path, "to " + file})) : std::nullopt,
                                isCached && readLastFile(output));
        }
    }
    std::erase_if(m_sources, [&needed](const auto &entry) { return !needed.contains(entry.first); });
}

std::vector<std::string> TemplateSources::servicesIn(const ServiceList &list) const
{
    std::vector<std::string> names;
    const auto all = m_sources.find(servicesPath);
    if (all == m_sources.end() || !all->second.value())
        return names;
    for (const ConfigValue &name : all->second.value()->children) {
        if (name.text.starts_with(list.prefix))
            names.push_back(name.text);
    }
    return names;
}

std::set<std::string> TemplateSources::pathsOf(const Template &source) const
{
    std::set<std::string> paths;
    for (const auto &[name, selection] : source.selections)
        paths.insert({narrowestPath(source, selection), pathWithHosts(source, selection)});
    for (const auto &[name, list] : source.serviceLists) {
        paths.insert(servicesPath);
        if (list.selections.empty() || hasTooMany(list))
            continue;
        for (const std::string &service : servicesIn(list))
            paths.insert("/srv/" + service);
    }
    return paths;
}

/// Returns narrowestPath(), or the whole service while the other filters reject all hosts that the node has chosen.
std::string TemplateSources::pathWithHosts(const Template &source, const HostSelection &selection) const
{
    std::string path = narrowestPath(source, selection);
    const auto found = m_sources.find(path);
    if (found == m_sources.end())
        return path;
    const std::optional<ConfigValue> &hosts = found->second.value();
    const auto isAccepted = [&](const ConfigValue &host) { return selection.accepts(host); };
    const bool rejectsAll = hosts && !hosts->children.empty() && std::ranges::none_of(hosts->children, isAccepted);
    return rejectsAll ? "/srv/" + selection.service : path;
}

bool TemplateSources::hasTooMany(const ServiceList &list) const
{
    return !list.selections.empty() && servicesIn(list).size() > maxListedServices;
}

bool TemplateSources::hasValuesFor(const Template &source) const
{
    return failureOf(source) == Success && std::ranges::all_of(pathsOf(source), [this](const std::string &path) {
               const TemplateSource &one = m_sources.at(path);
               return one.value() || one.isForbidden();
           });
}

ExitCode TemplateSources::failureOf(const Template &source) const
{
    if (std::ranges::any_of(source.serviceLists, [this](const auto &entry) { return hasTooMany(entry.second); }))
        return Failure;
    for (const std::string &path : pathsOf(source)) {
        const TemplateSource &one = m_sources.at(path);
        const auto namesIt = [&path](const auto &entry) { return nameInPath(path) == entry.second.service; };
        // A list leaves out a forbidden service. Otherwise any new service could stop the updates of all others.
        const bool isLeftOut = one.isForbidden() && std::ranges::none_of(source.selections, namesIt);
        if (!one.value() && one.failure() != Success && !isLeftOut)
            return one.failure();
    }
    return Success;
}

TemplateValues TemplateSources::hostsFor(const Template &source)
{
    TemplateValues values;
    for (const auto &[name, selection] : source.selections)
        values[name] = select(name, pathWithHosts(source, selection), selection, true);
    for (const auto &[listName, list] : source.serviceLists) {
        ConfigValue &services = values[listName] = {ConfigValue::Type::Array};
        for (const std::string &name : servicesIn(list)) {
            if (!list.selections.empty() && m_sources.at("/srv/" + name).isForbidden())
                continue;
            ConfigValue &service = services.children.emplace_back(ConfigValue{ConfigValue::Type::Object});
            service.set("name", ConfigValue::string(name));
            service.set("service", ConfigValue::string(name));
            for (auto [key, selection] : list.selections) {
                selection.service = name;
                service.set(key,
                            select(std::string(key).append(" of ").append(name), "/srv/" + name, selection, false));
            }
        }
    }
    return values;
}

/// Returns the selected hosts, and logs those that are left out. name: of the selection, for the log.
ConfigValue TemplateSources::select(const std::string &name, const std::string &path, const HostSelection &selection,
                                    bool warnsIfEmpty)
{
    const ConfigValue &hosts = *m_sources.at(path).value();
    SelectedHosts selected = selectHosts(hosts, selection);
    if (warnsIfEmpty && hosts.children.empty())
        selected.warning = "The list is empty: no host is in service.";
    else if (warnsIfEmpty && selected.hosts.children.empty() && selected.warning.empty())
        selected.warning = "The list is empty: no host that is in service matches the filter.";
    if (selected.warning.empty())
        m_warnings.erase(name);
    else if (selected.warning != std::exchange(m_warnings[name], selected.warning))
        log(name + ": " + selected.warning);
    return std::move(selected.hosts);
}

} // namespace nesoi::client
