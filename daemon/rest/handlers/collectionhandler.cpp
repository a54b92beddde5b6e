// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/collectionhandler.h"

#include "resource/canonicaljson.h"
#include "rest/handlers/readhandler.h"

#include <algorithm>
#include <limits>
#include <tuple>
#include <utility>

namespace nesoi
{

namespace
{

using Kind = ResourcePath::Kind;

/// A response up to about this size is made at once. So it can be cached, and clients can share it.
constexpr qsizetype maxWholeBytes = 4 * 1024 * 1024;

/// Prints {"NAME": {"hosts": ["HOST", …]}, …} host by host.
/// Compat(0.2.0): Released consoles and the present one need this indentation, and "{}\n" if there is no service.
class ServicesPrinter
{
public:
    void add(QByteArray &out, QByteArrayView service, QByteArrayView host)
    {
        if (service == m_service) {
            out.append(',');
        } else {
            out.append(m_service.isEmpty() ? "{" : "\n    ]\n  },");
            out.append("\n  \"").append(service).append("\": {\n    \"hosts\": [");
            m_service = service.toByteArray();
        }
        out.append("\n      \"").append(host).append('"');
    }
    void finish(QByteArray &out) const { out.append(m_service.isEmpty() ? "{}\n" : "\n    ]\n  }\n}\n"); }

private:
    QByteArray m_service; ///< Of the last host.
};

/// Prints {"NAME": {the resource}, …}. For Services, the records are their hosts.
/// Compat(0.2.0): Released consoles and the present one need two spaces before the first and the last line of a member,
/// more before those between them, and "{}\n" if there is no member.
class MembersSource : public BodySource
{
public:
    MembersSource(ResourcePath collection, RecordQueue members, ShowMember show)
        : m_collection(std::move(collection))
        , m_members(std::move(members))
        , m_show(std::move(show))
    {
    }

    State read(QByteArray &part) override { return print(part, partSize); }

    State print(QByteArray &out, qsizetype enough)
    {
        while (!m_members.isEmpty()) {
            if (out.size() >= enough)
                return State::More;
            const RecordPointer record = m_members.takeFirst();
            if (m_collection.kind() == Kind::Services) {
                m_services.add(out, record->path().collection().name(), record->name());
                continue;
            }
            out.append(std::exchange(m_isFirst, false) ? '{' : ',').append("\n  \"");
            out.append(m_collection.keyOf(record->pathText())).append("\": ");
            if (m_show)
                appendIndented(out, m_show(*record));
            else
                appendIndented(out, record->traits().show ? record->shownBody() : record->body());
        }
        if (m_collection.kind() == Kind::Services)
            m_services.finish(out);
        else
            out.append(m_isFirst ? "{}\n" : "\n}\n");
        return State::Complete;
    }

private:
    const ResourcePath m_collection;
    RecordQueue m_members;
    const ShowMember m_show;
    bool m_isFirst = true;
    ServicesPrinter m_services;
};

/// The response for a collection, and where the next page begins.
struct Representation {
    Response response;
    QByteArray lastName{}; ///< The last name of a page if another one follows; otherwise empty.
};

/// Returns the response for some services.
Response servicesResponse(const Services &found)
{
    Response response{.entityTag = found.entityTag};
    ServicesPrinter printer;
    for (const ServiceSummary &service : found.services) {
        for (const QByteArray &host : service.hosts)
            printer.add(response.body, service.name, host);
    }
    printer.finish(response.body);
    return response;
}

Representation represent(const ResourcePath &collection, const std::vector<RecordPointer> &records,
                         QByteArray entityTag, bool more)
{
    return {membersResponse(collection, RecordQueue(records), std::move(entityTag)),
            more ? collection.keyOf(records.back()->pathText()).toByteArray() : QByteArray()};
}

/// Returns the selected services with the hosts that the client may read.
Services servicesFor(const Store &store, const Read &read)
{
    if (read.mayReadAll())
        return store.services(read.selection);
    const auto &[prefix, after, limit] = read.selection;
    Services found = store.services({.prefix = prefix, .after = after});
    for (ServiceSummary &service : found.services) {
        const ResourcePath path = *read.path.member(service.name);
        std::erase_if(service.hosts,
                      [&](const QByteArray &host) { return !mayRead(read.access, path.member(host)->text()); });
    }
    std::erase_if(found.services, [](const ServiceSummary &service) { return service.hosts.empty(); });
    found.more = cutPage(found.services, limit);
    found.entityTag = servicesTag(found.services, found.more);
    return found;
}

Representation representAll(const Store &store, const Read &read)
{
    if (read.path.kind() == Kind::Services) {
        const Services found = servicesFor(store, read);
        return {servicesResponse(found), found.more ? found.services.back().name : QByteArray()};
    }
    const Members found = read.members(store);
    return represent(read.path, found.records, found.entityTag, found.more);
}

/// Returns some hosts of a service: the live ones, the master, or both. The tag depends only on these hosts.
Representation representHosts(const Store &store, const Liveness &liveness, const Read &read)
{
    const Selection all
        = read.onlyMaster ? Selection() : Selection{.prefix = read.selection.prefix, .after = read.selection.after};
    std::vector<RecordPointer> hosts = liveness.select(
        store.members(read.path, all).records, {.onlyInService = read.onlyAlive, .onlyMaster = read.onlyMaster});
    // This comes last: if the client may not read the master, no other host is the master instead.
    std::erase_if(hosts, [&](const RecordPointer &host) { return !mayRead(read.access, host->pathText()); });
    const bool more = cutPage(hosts, read.onlyMaster ? -1 : read.selection.limit);
    return represent(read.path, hosts, selectionTag(read.path, hosts, more), more);
}

/// Returns the query of the next page.
QByteArray nextQuery(const Read &read, QByteArrayView lastName)
{
    const Selection &selection = read.selection;
    QByteArray query = "?limit=" + QByteArray::number(selection.limit) + "&after=" + lastName.toByteArray();
    if (!selection.prefix.isEmpty())
        query += "&prefix=" + selection.prefix.toPercentEncoding();
    if (read.onlyAlive)
        query += "&alive=true";
    return query;
}

Response wholeCollection(const Store &store, RepresentationCache &cache, const Read &read)
{
    const ResourcePath &path = read.path;
    QByteArray tag = path.kind() == Kind::Services ? store.servicesTag() : store.membersTag(path);
    if (auto answer = answerConditions(read.conditions, tag))
        return *std::move(answer);
    if (QByteArray body = cache.find(path.text(), tag); !body.isNull())
        return {.body = std::move(body), .entityTag = std::move(tag)};
    // The text may be newer than the previous tag, so it has its own.
    auto [members, membersTag] = store.allMembers(path);
    Response fresh = membersResponse(path, members, std::move(membersTag));
    if (!fresh.source)
        cache.insert(path.text(), fresh.entityTag, fresh.body);
    return fresh;
}

Response partOfCollection(const Store &store, const Liveness &liveness, const Read &read)
{
    const bool isOfHosts = read.path.kind() == Kind::Service && (read.onlyMaster || read.onlyAlive);
    Representation page = isOfHosts ? representHosts(store, liveness, read) : representAll(store, read);
    Response response = std::move(page.response);
    if (auto answer = answerConditions(read.conditions, response.entityTag))
        response = *std::move(answer);
    if (!page.lastName.isEmpty())
        addNextLink(response, read, page.lastName);
    return response;
}

} // namespace

RepresentationCache::RepresentationCache(qsizetype maxBytes)
    : m_entries(maxBytes)
{
}

QByteArray RepresentationCache::find(const QByteArray &key, const QByteArray &entityTag)
{
    const std::lock_guard lock(m_mutex);
    const Entry *entry = m_entries.object(key);
    return entry && entry->entityTag == entityTag ? entry->body : QByteArray();
}

void RepresentationCache::insert(const QByteArray &key, const QByteArray &entityTag, const QByteArray &body)
{
    const std::lock_guard lock(m_mutex);
    // QCache owns it and deletes entries that are too large.
    m_entries.insert(key, new Entry{entityTag, body}, body.size());
}

Response membersResponse(const ResourcePath &collection, const RecordQueue &members, QByteArray entityTag,
                         const ShowMember &show)
{
    Response response{.entityTag = std::move(entityTag)};
    qsizetype size = 0;
    for (RecordQueue rest = members; !rest.isEmpty() && size <= maxWholeBytes;) {
        const RecordPointer record = rest.takeFirst();
        size += record->pathText().size() + (collection.kind() == Kind::Services ? 0 : record->body().size() * 5 / 4);
    }
    MembersSource source(collection, members, show);
    if (size > maxWholeBytes) {
        response.source = [source] { return std::make_unique<MembersSource>(source); };
    } else {
        response.body.reserve(size);
        std::ignore = source.print(response.body, std::numeric_limits<qsizetype>::max());
    }
    return response;
}

void addNextLink(Response &response, const Read &read, QByteArrayView lastName)
{
    response.addField("Link", '<' + read.baseUrl + read.path.text() + nextQuery(read, lastName) + ">; rel=\"next\"");
}

Response getCollection(const Store &store, const Liveness &liveness, RepresentationCache &cache, const Read &read)
{
    const Selection &selection = read.selection;
    const bool isService = read.path.kind() == Kind::Service;
    const bool isWhole = selection.prefix.isEmpty() && selection.after.isEmpty() && selection.limit < 0
        && !(isService && (read.onlyMaster || read.onlyAlive)) && read.mayReadAll();
    Response response = isWhole ? wholeCollection(store, cache, read) : partOfCollection(store, liveness, read);
    if (isService)
        addSubscriptionsLink(response, read.path, read.baseUrl);
    return response;
}

} // namespace nesoi
