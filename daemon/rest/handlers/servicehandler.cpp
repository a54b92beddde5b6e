// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/servicehandler.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace nesoi
{

namespace
{

using HostScope = ServiceIndex::Scope;
using PrintedView = RepresentationCache::Printed;

constexpr char preferredState = 'p'; ///< Precedes the state of a service if the client has only its preferred hosts.
constexpr qsizetype smallSite = 16;
/// After more changes, a client gets the whole list. Unlike a difference, that needs no memory for each host.
constexpr qsizetype maxChangesInDifference = 16'384;

HostScope hostScopeOf(const Read &read)
{
    return read.onlyAlive ? HostScope::InService : HostScope::All;
}

/// Returns a PrintedView::version.
QByteArray versionOfSummary(const ServiceIndex::Summary &summary)
{
    return QByteArray::number(summary.stamp) + '+' + QByteArray::number(summary.refreshes);
}

/// A tag that heartbeats do not change is weak, because they change the text.
Response withWeakTag(Response response)
{
    if (!response.entityTag.isEmpty())
        response.entityTag.prepend("W/");
    return response;
}

/// Returns those of some hosts that the client may read. If it may not read the master, no other host is the master.
Members readableAmong(const Read &read, std::vector<RecordPointer> hosts)
{
    std::erase_if(hosts, [&](const RecordPointer &host) { return !host || !mayRead(read.access, host->pathText()); });
    QByteArray tag = selectionTag(read.path, hosts, false);
    return {.records = std::move(hosts), .entityTag = std::move(tag)};
}

Response electionResponse(const ServiceIndex &services, const Read &read, const ResourcePath &host)
{
    Members hosts = readableAmong(read, services.electionOf(read.path.name(), host.name()));
    hosts.entityTag = firstPart(hosts.entityTag);
    return withWeakTag(pageResponse(read, hosts));
}

Response liveHostsResponse(const ServiceIndex &services, RepresentationCache &cache, const Read &read)
{
    const ServiceIndex::Summary now = services.summaryOf(read.path.name(), HostScope::InService);
    return cache.answer(read, read.path.text() + "?alive", now.entityTag, now.entityTag, [&] {
        const ServiceIndex::HostList list = services.listOf(read.path.name(), HostScope::InService);
        const QByteArray &tag = list.summary.entityTag;
        return PrintedView{tag, membersResponse(read.path, list.hosts, tag, cache.maxWholeBytes())};
    });
}

bool isOnSomePage(const Read &read, const Record &host)
{
    return host.name().startsWith(read.selection.prefix) && mayRead(read.access, host.pathText());
}

Response pageOfHosts(const Read &read, RecordQueue rest)
{
    Members page;
    while (!rest.isEmpty() && !page.more) {
        RecordPointer host = rest.takeFirst();
        if (host->name() > read.selection.after && isOnSomePage(read, *host))
            page.records.push_back(std::move(host));
        page.more = cutPage(page.records, read.selection.limit);
    }
    page.entityTag = selectionTag(read.path, page.records, page.more);
    return pageResponse(read, page);
}

/// Returns the changed hosts, with tombstones for those that the client must remove.
ServiceIndex::HostList differenceOf(const Read &read, const ServiceIndex::HostChanges &changes)
{
    ServiceIndex::HostList difference{.summary = changes.summary, .latest = changes.latest};
    for (const ServiceIndex::Host &host : changes.hosts) {
        if (host.record && (host.isInService || !read.onlyAlive))
            difference.hosts.append(host.record);
        else if (host.standIn)
            difference.hosts.append(host.standIn);
        else
            difference.hosts.append(
                RecordPointer(Record::create(*read.path.member(host.name), {}, {}, Record::Kind::Tombstone, {})));
    }
    return difference;
}

/// quotedSince: "null" if the changes are the whole list. quotedState: by default, it is the tag.
PrintedView printDifference(const RepresentationCache &cache, const Read &read, const QByteArray &quotedSince,
                            const ServiceIndex::HostList &changes, const QByteArray &quotedState = {})
{
    const QByteArray tag = firstPart(changes.summary.entityTag);
    const QByteArray &state = quotedState.isEmpty() ? tag : quotedState;
    QByteArray latest = "null";
    if (changes.latest) {
        latest = R"({"host": ")" + changes.latest->name().toByteArray() + R"(", "time": ")"
            + changes.latest->time.toUpdatedAt() + "\"}";
    }
    const QByteArray head
        = "{\"state\": " + state + ", \"since\": " + quotedSince + ", \"latest\": " + latest + ", \"hosts\": ";
    return {versionOfSummary(changes.summary),
            membersResponse(read.path, changes.hosts, tag, cache.maxWholeBytes(), {}, {head, "}\n"})};
}

/// A state is a hash of the hosts, not a position in a log. So it means the same on each node and after a restart, and
/// a difference is right for each client that has the earlier state.
Response differenceResponse(const ServiceIndex &services, RepresentationCache &cache, Read read,
                            const QByteArray &since)
{
    const QByteArray name = read.path.name().toByteArray();
    const HostScope scope = hostScopeOf(read);
    const QByteArray quotedSince = '"' + since + '"';
    const ServiceIndex::Stamp stamp = services.findState(name, scope, quotedSince);
    const ServiceIndex::Summary now = services.summaryOf(name, scope);
    const QByteArray key = read.path.text() + (read.onlyAlive ? "?alive&" : "?") + QByteArray::number(stamp);
    read.conditions.keepFirstParts(); // The client may have the tag of a plain list.
    return withWeakTag(cache.answer(read, key, firstPart(now.entityTag), versionOfSummary(now), [&] {
        const ServiceIndex::HostChanges changes = services.changesSince(name, stamp, maxChangesInDifference, scope);
        return changes.isWhole ? printDifference(cache, read, "null", services.listOf(name, scope))
                               : printDifference(cache, read, quotedSince, differenceOf(read, changes));
    }));
}

/// Changed hosts without the label count as removed, because they may have had it. Returns nothing if the client needs
/// the whole list.
std::optional<ServiceIndex::HostList> preferredHostsSince(const ServiceIndex &services, const Read &read,
                                                          ServiceIndex::Stamp since,
                                                          const ServiceIndex::HostList &found)
{
    ServiceIndex::HostChanges changes = services.changesSince(read.path.name(), since, maxChangesInDifference);
    if (changes.isWhole || changes.summary.stamp != found.summary.stamp)
        return std::nullopt;
    for (ServiceIndex::Host &host : changes.hosts) {
        if (!host.record || !host.isInService
            || std::ranges::count(preferableLabelsOf(*host.record), QByteArrayView(read.preferredLabel)) == 0)
            host = {.name = host.name};
    }
    changes.summary = found.summary;
    return differenceOf(read, changes);
}

/// Returns nothing if no host that the client could get has the label. All such clients share the usual response.
std::optional<Response> preferredHostsResponse(const ServiceIndex &services, RepresentationCache &cache, Read read)
{
    ServiceIndex::HostList found = services.withLabel(read.path.name(), read.preferredLabel);
    while (!found.hosts.isEmpty() && !isOnSomePage(read, *found.hosts.first()))
        found.hosts.takeFirst();
    if (found.hosts.isEmpty())
        return std::nullopt;
    if (!read.isWhole())
        return pageOfHosts(read, found.hosts);
    read.arrivedAtUs.reset(); // The hosts in a cached text were read before the time that the cache has noted.
    const QByteArray key = read.path.text() + "?prefer=" + read.preferredLabel;
    const QByteArray &tag = found.summary.entityTag;
    if (!read.since)
        return cache.answer(read, key, tag, tag, [&] {
            return PrintedView{tag, membersResponse(read.path, found.hosts, tag, cache.maxWholeBytes())};
        });
    read.conditions.keepFirstParts();
    // Most changes are in other sites. So for a small site, the whole list is cheaper.
    const bool isDifference = found.count > smallSite && read.since->startsWith(preferredState);
    const ServiceIndex::Stamp stamp = isDifference
        ? services.findState(read.path.name(), HostScope::InService, QByteArray('"' + read.since->mid(1) + '"'))
        : 0;
    return withWeakTag(
        cache.answer(read, key + '&' + QByteArray::number(stamp), firstPart(tag), versionOfSummary(found.summary), [&] {
            const auto difference = preferredHostsSince(services, read, stamp, found);
            return printDifference(cache, read, difference ? QByteArray('"' + *read.since + '"') : QByteArray("null"),
                                   difference.value_or(found), firstPart(found.serviceTag).insert(1, preferredState));
        }));
}

bool mayReadSomeHost(const Store &store, const Read &read, const QByteArray &name)
{
    const ResourcePath service = *read.path.member(name);
    if (!read.access || read.access->rules.allowsAllBelow(service.text(), Right::Read))
        return true;
    return read.access->rules.allowsSomeBelow(service.text(), Right::Read)
        && std::ranges::any_of(store.members(service, {}).records,
                               [&](const RecordPointer &host) { return mayRead(read.access, host->pathText()); });
}

/// Prints {"NAME": {}, …}.
class ServiceNamesSource : public BodySource
{
public:
    explicit ServiceNamesSource(std::vector<QByteArray> names)
        : m_names(std::make_shared<const std::vector<QByteArray>>(std::move(names)))
    {
    }

    State read(QByteArray &part) override
    {
        for (const qsizetype end = part.size() + partSize; m_next < m_names->size() && part.size() < end; ++m_next)
            part.append(m_next == 0 ? "{\n  \"" : ",\n  \"").append((*m_names)[m_next]).append("\": {}");
        if (m_next < m_names->size())
            return State::More;
        part.append(m_names->empty() ? "{}\n" : "\n}\n");
        return State::Complete;
    }

private:
    std::shared_ptr<const std::vector<QByteArray>> m_names;
    size_t m_next = 0;
};

Response printServiceNames(const Store &store, const ServiceIndex &services, const Read &read, qsizetype maxWholeBytes)
{
    constexpr qsizetype bytesAroundName = 10;
    std::vector<QByteArray> names = services.servicesSince(0).names;
    std::erase_if(names, [&](const QByteArray &name) {
        return !name.startsWith(read.selection.prefix) || name <= read.selection.after
            || !mayReadSomeHost(store, read, name);
    });
    Response response;
    CollectionHash hash;
    if (cutPage(names, read.selection.limit)) {
        addNextLink(response, read, names.back());
        hash.add("/more");
    }
    qsizetype size = 0;
    for (const QByteArray &name : names) {
        size += name.size() + bytesAroundName;
        hash.add(name);
    }
    response.entityTag = hash.entityTag();
    ServiceNamesSource source(std::move(names));
    if (size > maxWholeBytes)
        response.source = [source] { return std::make_unique<ServiceNamesSource>(source); };
    while (!response.source && source.read(response.body) == BodySource::State::More) { }
    return response;
}

Response serviceNamesResponse(const Store &store, const ServiceIndex &services, RepresentationCache &cache,
                              const Read &read)
{
    if (!read.isWhole()) {
        const Response response = printServiceNames(store, services, read, maxUncachedListBytes);
        return answerConditions(read.conditions, response.entityTag).value_or(response);
    }
    const QByteArray tag = services.namesTag();
    return cache.answer(read, read.path.text() + "?names", tag, tag, [&] {
        const Response response = printServiceNames(store, services, read, cache.maxWholeBytes());
        return PrintedView{response.entityTag, response};
    });
}

} // namespace

std::optional<Response> getServiceView(const Store &store, const ServiceIndex &services, RepresentationCache &cache,
                                       const Read &read)
{
    if (read.onlyNames)
        return serviceNamesResponse(store, services, cache, read);
    if (read.path.kind() != ResourceKind::Service)
        return std::nullopt;
    if (read.electionFor)
        return electionResponse(services, read, *read.electionFor);
    if (read.onlyMaster)
        return pageResponse(read, readableAmong(read, {services.masterOf(read.path.name(), hostScopeOf(read))}));
    if (auto response = read.preferredLabel.isEmpty() ? std::nullopt : preferredHostsResponse(services, cache, read))
        return response;
    // A state covers all hosts. So a client that may read only some of them gets the plain list.
    if (read.since && read.isWhole())
        return differenceResponse(services, cache, read, *read.since);
    if (read.onlyAlive)
        return read.isWhole() ? liveHostsResponse(services, cache, read)
                              : pageOfHosts(read, services.listOf(read.path.name(), HostScope::InService).hosts);
    return std::nullopt;
}

} // namespace nesoi
