// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/response.h"
#include "live/liveness.h"
#include "rest/read.h"
#include "store/store.h"

#include <QByteArray>
#include <QCache>

#include <functional>
#include <mutex>

namespace nesoi
{

/// Caches the last responses for whole collections, so that the text of a service with 1,000 hosts is created once per
/// change and not once per request. An entry is valid while the entity tag of its collection stays the same, so nothing
/// needs to be invalidated. Threads: any.
class RepresentationCache
{
public:
    /// maxBytes: of all responses together. The least recently used ones are removed first. A larger response is not
    /// stored.
    explicit RepresentationCache(qsizetype maxBytes = 16 * 1024 * 1024);

    /// Returns null if there is no response with this tag.
    [[nodiscard]] QByteArray find(const QByteArray &key, const QByteArray &entityTag);
    void insert(const QByteArray &key, const QByteArray &entityTag, const QByteArray &body);

private:
    struct Entry {
        QByteArray entityTag;
        QByteArray body;
    };
    std::mutex m_mutex;
    QCache<QByteArray, Entry> m_entries;
};

/// Returns the response to GET of a collection: the applications, the services, the hosts of a service, the tokens.
/// (Web-hooks: getHooks().)
[[nodiscard]] Response getCollection(const Store &store, const Liveness &liveness, RepresentationCache &cache,
                                     const Read &read);

/// Returns the text that clients see of a member.
using ShowMember = std::function<QByteArray(const Record &)>;

/// Returns the response {"NAME": {the resource}, …} with the names of ResourcePath::keyOf(). A large one is made while
/// it is sent. show: null for Record::shownBody().
[[nodiscard]] Response membersResponse(const ResourcePath &collection, const RecordQueue &members, QByteArray entityTag,
                                       const ShowMember &show = {});

/// Adds the Link to the next page (rel="next"). lastName: of this page's members, as in membersResponse().
void addNextLink(Response &response, const Read &read, QByteArrayView lastName);

} // namespace nesoi
