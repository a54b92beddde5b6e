// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/response.h"
#include "live/serviceindex.h"
#include "rest/read.h"
#include "store/store.h"

#include <QByteArray>
#include <QCache>

#include <functional>
#include <mutex>
#include <optional>

namespace nesoi
{

/// A list that no cache keeps is made at once up to about this size.
inline constexpr qsizetype maxUncachedListBytes = 512 * 1024;

/// Caches the last responses for collections, so that the text of a service with 1,000 hosts is created once per change
/// and not once per request. An entry names the version that it shows, so nothing needs to be invalidated.
///
/// In a large service, heartbeats change the text all the time. So a client that follows it gets a text that lacks the
/// latest heartbeats, but no other change. Its age is at most 0.2 s for each MB, which bounds the time for printing.
///
/// Threads: any.
class RepresentationCache
{
public:
    struct Printed {
        QByteArray version; ///< Differs if the text does. After mere refreshes of hosts, its firstPart() is the same.
        Response response;
    };

    /// now: returns a time in microseconds. maxBytes: of all responses together. The least recently used ones are
    /// removed first. A larger response is not stored.
    explicit RepresentationCache(std::function<qint64()> now, qsizetype maxBytes = usualMaxBytes);

    static constexpr qsizetype usualMaxBytes = 16 * 1024 * 1024;
    /// Returns the size up to which a list should be made at once. So it can be cached, and clients can share it.
    [[nodiscard]] qsizetype maxWholeBytes() const { return m_maxWholeBytes; }

    /// Returns the response to a read, and calls print only if needed. key: names the text. entityTag, version: the
    /// current ones.
    [[nodiscard]] Response answer(const Read &read, const QByteArray &key, const QByteArray &entityTag,
                                  const QByteArray &version, const std::function<Printed()> &print);

private:
    struct Entry {
        Printed printed;
        qint64 printedAt = 0;
    };

    [[nodiscard]] std::optional<Response> find(const QByteArray &key, const QByteArray &version, const Read &read);

    const std::function<qint64()> m_now;
    const qsizetype m_maxWholeBytes;
    std::mutex m_mutex;
    QCache<QByteArray, Entry> m_entries;
};

/// Returns the response to GET of a collection: the applications, the services, the hosts of a service, the tokens.
/// (Web-hooks: getHooks().)
[[nodiscard]] Response getCollection(const Store &store, const ServiceIndex &services, RepresentationCache &cache,
                                     const Read &read);

/// Returns the text that clients see of a member.
using ShowMember = std::function<QByteArray(const Record &)>;

/// The text around an object of members.
struct MembersFrame {
    QByteArray before{};
    QByteArray after{};
};

/// Returns the response {"NAME": {the resource}, …} with the names of ResourcePath::keyOf(). A tombstone becomes null.
/// Beyond about maxWholeBytes, it is made while it is sent. show: null for Record::shownBody().
[[nodiscard]] Response membersResponse(const ResourcePath &collection, const RecordQueue &members, QByteArray entityTag,
                                       qsizetype maxWholeBytes = maxUncachedListBytes, const ShowMember &show = {},
                                       const MembersFrame &frame = {});

/// Returns the response to a read of these members, with the link to the next page. Prints nothing for a 304.
[[nodiscard]] Response pageResponse(const Read &read, const Members &page, const ShowMember &show = {});

/// Adds the Link to the next page (rel="next"). lastName: of this page's members, as in membersResponse().
void addNextLink(Response &response, const Read &read, QByteArrayView lastName);

} // namespace nesoi
