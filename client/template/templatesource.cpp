// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "template/templatesource.h"
#include "base/exitcode.h"
#include "base/output.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

namespace nesoi
{

namespace
{

std::set<std::string> sourcePathsOf(const Template &source)
{
    std::set<std::string> paths;
    for (const auto &[name, selection] : source.selections)
        paths.insert("/srv/" + selection.service);
    return paths;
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
        m_loop, m_nodes, m_path + "?alive=true", [this](const HttpResponse &response) { receive(response); },
        [this] { fail(Failure, "The nodes that respond have an older version."); });
    m_watch->setMaxResponse(maxBodyBytes);
    m_watch->start(position);
}

void TemplateSource::receive(const HttpResponse &response)
{
    if (response.status == 200)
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
    checkRights();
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
    request.url = m_path + "/nesoi-check-of-rights";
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
             isForbidden ? "The token needs read permission on all of its hosts. Add this permission to the token."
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
    std::error_code error;
    const std::string file = std::filesystem::absolute(output, error);
    for (const std::string &path : sourcePathsOf(source)) {
        const auto [entry, isNew] = m_sources.try_emplace(path, m_loop, m_nodes, path, m_changed);
        if (!isNew)
            continue;
        // Without the last file, an older state is better than none.
        entry->second.start(output.empty() ? std::nullopt : std::optional(CacheEntry("template", {path, "to " + file})),
                            !output.empty() && readLastFile(output));
    }
}

bool TemplateSources::hasValuesFor(const Template &source) const
{
    return std::ranges::all_of(sourcePathsOf(source),
                               [this](const std::string &path) { return m_sources.at(path).value().has_value(); });
}

ExitCode TemplateSources::failureOf(const Template &source) const
{
    for (const std::string &path : sourcePathsOf(source)) {
        if (const TemplateSource &one = m_sources.at(path); !one.value() && one.failure() != Success)
            return one.failure();
    }
    return Success;
}

TemplateValues TemplateSources::hostsFor(const Template &source)
{
    TemplateValues values;
    for (const auto &[name, selection] : source.selections) {
        const ConfigValue &hosts = *m_sources.at("/srv/" + selection.service).value();
        SelectedHosts selected = selectHosts(hosts, selection);
        std::string warning = std::move(selected.warning);
        if (hosts.children.empty())
            warning = "The list is empty: no host is in service.";
        else if (selected.hosts.children.empty() && warning.empty())
            warning = "The list is empty: no host that is in service matches the filter.";
        if (warning != std::exchange(m_warnings[name], warning) && !warning.empty())
            log(std::string(name).append(": ").append(warning));
        values[name] = std::move(selected.hosts);
    }
    return values;
}

} // namespace nesoi
