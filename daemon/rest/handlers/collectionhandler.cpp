// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/collectionhandler.h"

#include "resource/canonicaljson.h"
#include "rest/handlers/readhandler.h"
#include "rest/handlers/servicehandler.h"

#include <algorithm>
#include <limits>
#include <tuple>
#include <utility>

namespace nesoi
{

namespace
{

using Kind = ResourcePath::Kind;

/// The heartbeats in a cached text may be one microsecond old for this many of its bytes.
constexpr qint64 bytesPerMicrosecond = 5;
constexpr qsizetype entryOverhead = 512; ///< Bytes of a cached response besides its body.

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
    MembersSource(ResourcePath collection, RecordQueue members, ShowMember show, MembersFrame frame)
        : m_collection(std::move(collection))
        , m_members(std::move(members))
        , m_show(std::move(show))
        , m_frame(std::move(frame))
    {
    }

    State read(QByteArray &part) override { return print(part, partSize); }

    State print(QByteArray &out, qsizetype enough)
    {
        out.append(std::exchange(m_frame.before, {}));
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
            if (record->isTombstone())
                out.append("null");
            else if (m_show)
                appendIndented(out, m_show(*record));
            else
                appendIndented(out, record->traits().show ? record->shownBody() : record->body());
        }
        if (m_collection.kind() == Kind::Services)
            m_services.finish(out);
        else
            out.append(m_isFirst ? "{}\n" : "\n}\n");
        out.append(m_frame.after);
        return State::Complete;
    }

private:
    const ResourcePath m_collection;
    RecordQueue m_members;
    const ShowMember m_show;
    MembersFrame m_frame;
    bool m_isFirst = true;
    ServicesPrinter m_services;
};

/// Returns the hosts of the selected services that the client may read, and whether there are more such services.
std::pair<RecordQueue, bool> hostsOfServicesFor(const Store &store, const Read &read)
{
    if (read.mayReadAll())
        return store.hostsOfServices(read.selection);
    const auto &[prefix, after, limit] = read.selection;
    RecordQueue readable;
    qsizetype count = 0;
    ResourcePath service = read.path;
    for (RecordQueue rest = store.hostsOfServices({.prefix = prefix, .after = after}).first; !rest.isEmpty();) {
        const RecordPointer host = rest.takeFirst();
        if (!mayRead(read.access, host->pathText()))
            continue;
        const ResourcePath previous = std::exchange(service, host->path().collection());
        if (service != previous && count++ == limit)
            return {readable, true};
        readable.append(host);
    }
    return {readable, false};
}

Response partOfServices(const Store &store, const Read &read)
{
    const auto [hosts, more] = hostsOfServicesFor(store, read);
    const QByteArray tag = servicesTag(hosts, more);
    auto answer = answerConditions(read.conditions, tag);
    Response response = answer ? *std::move(answer) : membersResponse(read.path, hosts, tag);
    if (more)
        addNextLink(response, read, hosts.last()->path().collection().name());
    return response;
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
    if (!read.preferredLabel.isEmpty())
        query += "&prefer=" + read.preferredLabel;
    if (read.onlyNames)
        query += "&hosts=false";
    return query;
}

Response wholeCollection(const Store &store, RepresentationCache &cache, const Read &read)
{
    const ResourcePath &path = read.path;
    const QByteArray tag = path.kind() == Kind::Services ? store.servicesTag() : store.membersTag(path);
    return cache.answer(read, path.text(), tag, tag, [&] {
        const auto [members, membersTag] = store.allMembers(path);
        return RepresentationCache::Printed{membersTag,
                                            membersResponse(path, members, membersTag, cache.maxWholeBytes())};
    });
}

} // namespace

RepresentationCache::RepresentationCache(std::function<qint64()> now, qsizetype maxBytes)
    : m_now(std::move(now))
    , m_maxWholeBytes(maxBytes / 4)
    , m_entries(maxBytes)
{
}

Response RepresentationCache::answer(const Read &read, const QByteArray &key, const QByteArray &entityTag,
                                     const QByteArray &version, const std::function<Printed()> &print)
{
    if (auto refusal = answerConditions(read.conditions, entityTag))
        return *std::move(refusal);
    std::optional<Response> response = find(key, version, read);
    if (!response) {
        const qint64 now = m_now();
        Printed printed = print();
        printed.response.body.squeeze();
        response = printed.response;
        if (!response->source) {
            const std::lock_guard lock(m_mutex);
            // QCache owns it and deletes entries that are too large.
            m_entries.insert(key, new Entry{std::move(printed), now},
                             key.size() + response->body.size() + entryOverhead);
        }
    }
    // The text may be older or newer than that tag.
    auto refusal = answerConditions(read.conditions, response->entityTag);
    return refusal ? *std::move(refusal) : *std::move(response);
}

std::optional<Response> RepresentationCache::find(const QByteArray &key, const QByteArray &version, const Read &read)
{
    const std::lock_guard lock(m_mutex);
    const Entry *entry = m_entries.object(key);
    if (!entry)
        return std::nullopt;
    const auto &[printedVersion, response] = entry->printed;
    const bool isUsable = printedVersion == version || (read.arrivedAtUs && entry->printedAt > *read.arrivedAtUs)
        || (read.isFollower() && firstPart(printedVersion) == firstPart(version)
            && m_now() - entry->printedAt < response.body.size() / bytesPerMicrosecond);
    return isUsable ? std::optional(response) : std::nullopt;
}

Response membersResponse(const ResourcePath &collection, const RecordQueue &members, QByteArray entityTag,
                         qsizetype maxWholeBytes, const ShowMember &show, const MembersFrame &frame)
{
    Response response{.entityTag = std::move(entityTag)};
    qsizetype size = 0;
    for (RecordQueue rest = members; !rest.isEmpty() && size <= maxWholeBytes;) {
        const RecordPointer record = rest.takeFirst();
        size += record->pathText().size() + (collection.kind() == Kind::Services ? 8 : record->body().size() * 5 / 4);
    }
    MembersSource source(collection, members, show, frame);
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

Response pageResponse(const Read &read, const Members &page, const ShowMember &show)
{
    auto answer = answerConditions(read.conditions, page.entityTag);
    Response response = answer
        ? *std::move(answer)
        : membersResponse(read.path, RecordQueue(page.records), page.entityTag, maxUncachedListBytes, show);
    if (page.more)
        addNextLink(response, read, read.path.keyOf(page.records.back()->pathText()));
    return response;
}

Response getCollection(const Store &store, const ServiceIndex &services, RepresentationCache &cache, const Read &read)
{
    std::optional<Response> response = getServiceView(store, services, cache, read);
    if (!response && read.isWhole())
        response = wholeCollection(store, cache, read);
    else if (!response && read.path.kind() == Kind::Services)
        response = partOfServices(store, read);
    else if (!response)
        response = pageResponse(read, read.members(store));
    if (read.path.kind() == Kind::Service)
        addSubscriptionsLink(*response, read.path, read.baseUrl);
    return *std::move(response);
}

} // namespace nesoi
