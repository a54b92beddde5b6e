// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "status/instanceindex.h"

#include "instances/oldclients.h"
#include "resource/canonicaljson.h"
#include "store/absence.h"

#include <algorithm>
#include <iterator>

namespace nesoi
{

namespace
{

InstancePresence presenceOf(const Instance &instance, const ReportedVersions &versions)
{
    if (versions.isOnlyWaiting() || (!instance.isAlive() && !instance.report))
        return InstancePresence::Other;
    if (instance.isAlive())
        return InstancePresence::Live;
    return instance.state == InstanceState::Crashed ? InstancePresence::Crashed : InstancePresence::Absent;
}

/// Returns how much of a host's memory comes from the budget. An ordinary host needs none, so it is never left out.
qint64 chargeForHost(const IndexedHost &host)
{
    constexpr qint64 freeBytes = 256;
    const IndexedHost::Traits traits = host.traits();
    const qint64 forEachGroup = traits.startTimeout == 0 ? 20 : 68;
    const qint64 bytes = 32 + std::ssize(host.path()) + std::ssize(traits.patchNames);
    return std::max<qint64>(bytes + forEachGroup * std::ssize(host.groups()) - freeBytes, 0);
}

/// Returns the first host in a set whose path is not less than this one.
template <typename Hosts>
auto firstHostFrom(const Hosts &hosts, std::string_view path)
{
    return hosts.partitionPoint([path](const auto &host) { return host->path() < path; });
}

/// names: IndexedHost::Traits::patchNames.
bool hasAnyPatchOf(std::string_view names, const PatchNames &patches)
{
    for (size_t at = 0; (at = names.rfind('\n')) != std::string_view::npos; names = names.substr(0, at)) {
        if (patches.contains(std::string(names.substr(at + 1))))
            return true;
    }
    return false;
}

} // namespace

QByteArray HostGroup::first() const
{
    return QByteArrayView((*m_hosts.begin())->path()).toByteArray();
}

bool HostGroup::hasHostIn(const QByteArray &service) const
{
    const QByteArray prefix = service + '/';
    const auto host = firstHostFrom(m_hosts, asStd(prefix));
    return host != m_hosts.end() && (*host)->path().starts_with(asStd(prefix));
}

bool HostGroup::hasHostThat(const std::function<bool(const ResourcePath &)> &matches) const
{
    for (const IndexedHost *host : m_hosts) {
        if (matches(ResourcePath::restore(ResourceKind::Host, QByteArrayView(host->path()).toByteArray())))
            return true;
    }
    return false;
}

InstanceIndex::InstanceIndex(const Store &store, StatusBudget &budget)
    : m_store(store)
    , m_budget(budget)
{
}

QSet<ResourcePath> InstanceIndex::put(const ResourcePath &host, const std::optional<Instance> &instance,
                                      const ReportedVersions::Map &reported)
{
    const ResourcePath service = host.collection();
    // The host leaves its groups last, so that those in which it stays need not fit into the budget again.
    const bool counts = instance && instance->state != InstanceState::Stopped;
    const std::vector<HostGroup *> entered = counts ? enterGroups(*instance, reported) : std::vector<HostGroup *>();
    std::vector<HostGroup *> left;
    if (const IndexedHost *before = findHost(host)) {
        left.assign(before->groups().begin(), before->groups().end());
        removeHost(*before, service);
    }
    QSet<ResourcePath> concerned;
    for (const HostGroup *group : left)
        concerned.insert(group->m_application->path);
    if (!entered.empty() && addHost(*instance, entered)) {
        for (const HostGroup *group : entered)
            concerned.insert(group->m_application->path);
    } else {
        left.insert(left.end(), entered.begin(), entered.end());
    }
    for (HostGroup *group : left)
        leaveGroup(*group, service);
    return concerned;
}

/// Returns the groups to which an instance belongs, without those that do not fit into the budget.
std::vector<HostGroup *> InstanceIndex::enterGroups(const Instance &instance, const ReportedVersions::Map &reported)
{
    const ResourcePath service = instance.path.collection();
    const IndexedHost *before = findHost(instance.path);
    // The Store forgets the rules of a revoked token, so only the index knows what the host could read.
    const auto hasCountedUntilRefusal = [&](const ResourcePath &application) {
        const auto applicationOf = [](const HostGroup *group) { return group->m_application->path; };
        return before && instance.host && std::ranges::binary_search(before->groups(), application, {}, applicationOf)
            && findTokenRefusal(m_store, *instance.host);
    };
    std::vector<HostGroup *> groups;
    for (const auto &[application, versions] : reported) {
        const bool mayRead = instance.mayRead(m_store, application);
        if (!mayRead && !hasCountedUntilRefusal(application))
            continue;
        const auto presence
            = mayRead || instance.tokenRefusal ? presenceOf(instance, versions) : InstancePresence::Other;
        if (HostGroup *group = enterGroup(application, service, presence,
                                          presence == InstancePresence::Other ? ReportedVersions() : versions))
            groups.push_back(group);
    }
    return groups;
}

/// Counts an instance for its service, and returns its group, or null if the budget has no room.
HostGroup *InstanceIndex::enterGroup(const ResourcePath &application, const ResourcePath &service,
                                     InstancePresence presence, const ReportedVersions &versions)
{
    const StatusBudget::Owner owner = StatusBudget::ownerOf(service);
    const IndexedApplication &known = find(application);
    const auto provide = [&](StatusBudget::Share &share, bool exists, qint64 bytes) {
        if (!exists)
            share = m_budget.share(owner, bytes);
        return exists || share;
    };
    StatusBudget::Share ofApplication;
    StatusBudget::Share ofService;
    StatusBudget::Share ofGroup;
    if (!provide(ofApplication, known.path == application, 800 + 2 * application.text().size())
        || !provide(ofService, known.services.contains(service.text()), 250 + 2 * service.text().size())
        || !provide(ofGroup, known.groups.at(size_t(presence)).contains(versions), 350))
        return nullptr;

    if (ofApplication)
        m_applications.emplace(application.text(), IndexedApplication{application, std::move(ofApplication)});
    IndexedApplication &indexed = m_applications.at(application.text());
    IndexedApplication::Service &use = indexed.services[service.text()];
    if (ofService)
        use.share = std::move(ofService);
    ++use.instances;
    auto &[key, group] = *indexed.groups.at(size_t(presence)).try_emplace(versions).first;
    if (ofGroup) {
        group.m_application = &indexed;
        group.m_versions = &key;
        group.m_presence = presence;
        group.m_share = std::move(ofGroup);
    }
    ++group.m_entrants;
    return &group;
}

/// Undoes enterGroup(), and removes what has no instances any more.
void InstanceIndex::leaveGroup(HostGroup &group, const ResourcePath &service)
{
    IndexedApplication &application = *group.m_application;
    if (--group.m_entrants == 0) {
        Groups &groups = application.groups.at(size_t(group.m_presence));
        groups.erase(groups.find(*group.m_versions));
    }
    if (const auto use = application.services.find(service.text()); --use->second.instances == 0)
        application.services.erase(use);
    if (application.services.empty())
        m_applications.erase(m_applications.find(application.path.text()));
}

/// Returns false if the budget has no room.
bool InstanceIndex::addHost(const Instance &instance, std::span<HostGroup *const> groups)
{
    const auto runs = std::ranges::find_if(groups, [](const HostGroup *group) {
        const ReportedVersions &versions = *group->m_versions;
        return group->m_presence == InstancePresence::Live
            && (versions.used != 0 || versions.refused != 0 || versions.lateState);
    });
    std::string names;
    if (runs != groups.end()) {
        for (const std::string &name : patchNamesOfOldInstance(*instance.host, (*runs)->m_application->path))
            names += '\n' + name;
    }
    const qint64 startTimeout = instance.startTimeout();
    const IndexedHost::Traits traits{startTimeout > Rollout::defaultTimeout ? startTimeout : 0, names,
                                     !names.empty() && patchesOnlyJson(*instance.host)};
    std::unique_ptr<IndexedHost> host = IndexedHost::create(instance.path, groups, traits);
    if (!m_budget.take(StatusBudget::ownerOf(instance.path.collection()), chargeForHost(*host)))
        return false;
    for (HostGroup *group : groups) {
        group->m_hosts.insert(host.get());
        count(host->traits(), *group, +1);
    }
    m_hosts.insert(std::move(host));
    return true;
}

void InstanceIndex::removeHost(const IndexedHost &host, const ResourcePath &service)
{
    for (HostGroup *group : host.groups()) {
        group->m_hosts.erase(&host);
        count(host.traits(), *group, -1);
    }
    m_budget.giveBack(StatusBudget::ownerOf(service), chargeForHost(host));
    m_hosts.erase(firstHostFrom(m_hosts, host.path()));
}

void InstanceIndex::count(const IndexedHost::Traits &traits, HostGroup &group, qint64 change)
{
    IndexedApplication &application = *group.m_application;
    if (traits.startTimeout != 0) {
        application.startTimeouts[traits.startTimeout] += change;
        if (application.startTimeouts[traits.startTimeout] == 0)
            application.startTimeouts.erase(traits.startTimeout);
    }
    if (!traits.patchNames.empty() && group.m_presence == InstancePresence::Live)
        application.oldInstances += change;
}

const IndexedApplication &InstanceIndex::find(const ResourcePath &application) const
{
    static const IndexedApplication none{ResourcePath::applications()};
    const auto found = m_applications.find(application.text());
    return found == m_applications.end() ? none : found->second;
}

const IndexedHost *InstanceIndex::findHost(const ResourcePath &host) const
{
    const auto found = firstHostFrom(m_hosts, asStd(host.text()));
    return found != m_hosts.end() && (*found)->path() == asStd(host.text()) ? found->get() : nullptr;
}

QByteArrayList InstanceIndex::servicesOf(const ResourcePath &application, const QSet<QByteArray> &among) const
{
    const auto &used = find(application).services;
    QByteArrayList services;
    if (std::ssize(used) >= among.size()) {
        std::ranges::copy_if(among, std::back_inserter(services),
                             [&used](const QByteArray &service) { return used.contains(service); });
        return services;
    }
    for (const auto &[service, use] : used) {
        if (among.contains(service))
            services.append(service);
    }
    return services;
}

const InstanceIndex::Groups &InstanceIndex::groupsOf(const ResourcePath &application) const
{
    return find(application).groups.at(size_t(InstancePresence::Live));
}

InstanceIndex::Absent InstanceIndex::absentOf(const Record &application) const
{
    Absent absent;
    const qint64 stored = application.time.toMicroseconds();
    const ResourcePath path = application.path();
    for (const InstancePresence presence : {InstancePresence::Absent, InstancePresence::Crashed}) {
        for (const auto &[versions, hosts] : find(path).groups.at(size_t(presence))) {
            const std::optional<TurnState> turn = versions.turnFor(application);
            const bool refuses = versions.refuses(application);
            if (presence == InstancePresence::Crashed && !turn && !refuses && versions.used != stored)
                continue;
            absent.total += hosts.size();
            if (turn == TurnState::Held && versions.used < stored) {
                absent.held += hosts.size();
                absent.heldWith = versions.used;
                absent.groupsWithout.push_back(&hosts);
            } else if (refuses && !versions.isUnwritable) {
                absent.refusing += hosts.size();
                absent.groupsWithout.push_back(&hosts);
            }
        }
    }
    return absent;
}

std::vector<ResourcePath> InstanceIndex::applicationsOf(const ResourcePath &host) const
{
    const IndexedHost *indexed = findHost(host);
    if (!indexed)
        return {};
    std::vector<ResourcePath> applications;
    for (const HostGroup *group : indexed->groups()) {
        if (group->m_presence == InstancePresence::Live)
            applications.push_back(group->m_application->path);
    }
    return applications;
}

qint64 InstanceIndex::startTimeoutOf(const ResourcePath &application) const
{
    const auto &timeouts = find(application).startTimeouts;
    return timeouts.empty() ? Rollout::defaultTimeout : timeouts.rbegin()->first;
}

InstanceIndex::Ignoring InstanceIndex::hostsIgnoring(const ResourcePath &application,
                                                     const FilePatchNames &patches) const
{
    qint64 hosts = 0;
    std::string_view first;
    for (const auto &[versions, group] : groupsOf(application)) {
        for (const IndexedHost *host : group.m_hosts) {
            const IndexedHost::Traits traits = host->traits();
            if (hasAnyPatchOf(traits.patchNames, traits.patchesOnlyJson ? patches.all : patches.dependingOnSpelling))
                first = ++hosts == 1 ? host->path() : std::min(first, host->path());
        }
    }
    return {hosts, QByteArrayView(first).toByteArray()};
}

} // namespace nesoi
