// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "status/instanceindex.h"

#include "instances/oldclients.h"
#include "resource/token.h"
#include "store/absence.h"

#include <algorithm>

namespace nesoi
{

namespace
{

using GroupsByApplication = QHash<ResourcePath, InstanceIndex::Groups>;

const InstanceIndex::Groups &groupsIn(const GroupsByApplication &all, const ResourcePath &application)
{
    static const InstanceIndex::Groups none;
    const auto found = all.find(application);
    return found == all.end() ? none : *found;
}

void leaveGroup(GroupsByApplication &all, const ResourcePath &application, const ReportedVersions &versions,
                const QByteArray &host)
{
    if (!all.contains(application))
        return;
    InstanceIndex::Groups &groups = all[application];
    groups[versions].erase(host);
    if (groups[versions].empty())
        groups.erase(versions);
    if (groups.empty())
        all.remove(application);
}

} // namespace

QSet<ResourcePath> InstanceIndex::put(const Store &store, const ResourcePath &host,
                                      const std::optional<Instance> &instance, const ReportedVersions::Map &reported)
{
    QSet<ResourcePath> concerned;
    const QByteArray service = host.collection().text();
    const qint64 lastTimeout = m_slowHosts.take(host.text());
    for (const auto &[application, versions] : m_hosts.take(host.text())) {
        if (lastTimeout != 0) {
            m_startTimeouts[application].extract(lastTimeout);
            if (m_startTimeouts[application].empty())
                m_startTimeouts.remove(application);
        }
        auto &services = m_services[application];
        if (--services[service] == 0)
            services.remove(service);
        if (services.isEmpty())
            m_services.remove(application);
        for (GroupsByApplication *all : {&m_applications, &m_absent, &m_crashed})
            leaveGroup(*all, application, versions, host.text());
        if (const auto old = m_oldInstances.find(application);
            old != m_oldInstances.end() && old->remove(host.text()) > 0 && old->isEmpty())
            m_oldInstances.erase(old);
        concerned.insert(application);
    }
    const std::shared_ptr<const Token> lastToken = m_forbidden.take(host.text());
    if (!instance || instance->state == InstanceState::Stopped)
        return concerned;
    const qint64 startTimeout = instance->startTimeout();
    for (const auto &[application, versions] : reported) {
        concerned.insert(application);
        if (!instance->mayRead(store, application)) {
            const bool isRefused = instance->host && findTokenRefusal(store, *instance->host);
            const auto token = isRefused ? lastToken : store.accountOf(instance->attributes().client()).token;
            if (token)
                m_forbidden[host.text()] = token;
            if (!instance->tokenRefusal || (token && !mayReadAsWriterOf(*token, host.text(), application.text())))
                continue;
        }
        ++m_services[application][service];
        m_hosts[host.text()].emplace_back(application, versions);
        if (startTimeout > Rollout::defaultTimeout) {
            m_slowHosts[host.text()] = startTimeout;
            m_startTimeouts[application].insert(startTimeout);
        }
        if (instance->report && !instance->isAlive() && !versions.isOnlyWaiting())
            (instance->state == InstanceState::Crashed ? m_crashed : m_absent)[application][versions].insert(
                host.text());
        if (!instance->isAlive() || versions.isOnlyWaiting())
            continue;
        m_applications[application][versions].insert(host.text());
        if (auto names = patchNamesOfOldInstance(*instance->host, application); !names.empty())
            m_oldInstances[application][host.text()] = {std::move(names), patchesOnlyJson(*instance->host)};
    }
    return concerned;
}

QByteArrayList InstanceIndex::servicesOf(const ResourcePath &application, const QSet<QByteArray> &among) const
{
    const auto used = m_services.value(application);
    QByteArrayList services = used.size() < among.size() ? used.keys() : among.values();
    services.removeIf([&](const QByteArray &service) { return !used.contains(service) || !among.contains(service); });
    return services;
}

const InstanceIndex::Groups &InstanceIndex::groupsOf(const ResourcePath &application) const
{
    return groupsIn(m_applications, application);
}

InstanceIndex::Absent InstanceIndex::absentOf(const Record &application) const
{
    Absent absent;
    const qint64 stored = application.time.toMicroseconds();
    for (const GroupsByApplication *all : {&m_absent, &m_crashed}) {
        for (const auto &[versions, hosts] : groupsIn(*all, application.path())) {
            const std::optional<TurnState> turn = versions.turnFor(application);
            const bool refuses = versions.refuses(application);
            if (all == &m_crashed && !turn && !refuses && versions.used != stored)
                continue;
            absent.total += std::ssize(hosts);
            if (turn == TurnState::Held && versions.used < stored) {
                absent.held += std::ssize(hosts);
                absent.heldWith = versions.used;
                absent.hostsWithout.insert(absent.hostsWithout.end(), hosts.begin(), hosts.end());
            } else if (refuses && !versions.isUnwritable) {
                absent.refusing += std::ssize(hosts);
                absent.hostsWithout.insert(absent.hostsWithout.end(), hosts.begin(), hosts.end());
            }
        }
    }
    return absent;
}

std::vector<ResourcePath> InstanceIndex::applicationsOf(const ResourcePath &host) const
{
    std::vector<ResourcePath> applications;
    for (const auto &[application, versions] : m_hosts.value(host.text())) {
        const Groups &groups = groupsOf(application);
        if (groups.contains(versions) && groups.at(versions).contains(host.text()))
            applications.push_back(application);
    }
    return applications;
}

qint64 InstanceIndex::startTimeoutOf(const ResourcePath &application) const
{
    const auto found = m_startTimeouts.find(application);
    return found == m_startTimeouts.end() ? Rollout::defaultTimeout : *found->rbegin();
}

QByteArrayList InstanceIndex::hostsIgnoring(const ResourcePath &application, const FilePatchNames &patches) const
{
    QByteArrayList hosts;
    const auto old = m_oldInstances.value(application);
    for (auto host = old.begin(); host != old.end(); ++host) {
        const PatchNames &ignored = host->patchesOnlyJson ? patches.all : patches.dependingOnSpelling;
        if (std::ranges::any_of(host->patches, [&ignored](const std::string &name) { return ignored.contains(name); }))
            hosts.append(host.key());
    }
    return hosts;
}

} // namespace nesoi
