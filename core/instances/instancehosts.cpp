// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "instances/instancehosts.h"

#include "resource/canonicaljson.h"

#include <algorithm>
#include <span>
#include <string_view>
#include <utility>

namespace nesoi
{

namespace
{

using HostRank = std::pair<std::string_view, std::string_view>; ///< The path of its service, and its name.

HostRank rankOfHostPath(std::string_view host)
{
    const size_t slash = host.rfind('/');
    return {host.substr(0, slash), host.substr(slash + 1)};
}

/// record: a host or its health report.
std::string_view hostPathOfRecord(const Record &record)
{
    const std::string_view path = asStd(record.pathText());
    return record.pathKind() == ResourceKind::Host ? path : path.substr(0, path.rfind('/'));
}

HostRank rankOfHostRecord(const RecordPointer &record)
{
    return rankOfHostPath(hostPathOfRecord(*record));
}

/// A queue frees whole chunks. With small ones, it does not keep the hosts that heartbeats have replaced for long.
RecordQueue queueInChunks(std::span<const RecordPointer> records)
{
    constexpr size_t chunkSize = 256;
    RecordQueue queue;
    while (!records.empty()) {
        const auto chunk = records.first(std::min(chunkSize, records.size()));
        queue.append(RecordQueue::Chunk(chunk.begin(), chunk.end()));
        records = records.subspan(chunk.size());
    }
    return queue;
}

} // namespace

InstanceHosts::InstanceHosts(const Store &store, const ResourcePath &subject, Filter filter,
                             const std::optional<ResourcePath> &after)
    : m_filter(std::move(filter))
{
    const bool isApplication = subject.kind() == ResourceKind::Application;
    if (subject.kind() == ResourceKind::Host) {
        if (const RecordPointer host = store.find(subject))
            m_hosts.append(RecordQueue::Chunk{host});
    } else if (!isApplication) {
        m_hosts = store.allMembers(subject).first;
    } else if (!after) {
        m_hosts = queueInChunks(store.recordsMentioning(subject, ResourceKind::Host));
    } else { // The index would collect all hosts of the application again for each page.
        m_hosts = store.allMembers(ResourcePath::services()).first;
        m_mention = '"' + subject.text() + "\": ";
    }
    if (subject.kind() != ResourceKind::Host) {
        m_reports = isApplication ? store.recordsMentioning(subject, ResourceKind::Health)
                                  : store.liveRecords(ResourceKind::Health, subject.text() + '/');
    } else if (const RecordPointer report = store.find(subject.part(ResourceKind::Health))) {
        m_reports.push_back(report);
    }

    const HostRank start = after ? rankOfHostPath(asStd(after->text())) : HostRank();
    while (!m_hosts.isEmpty() && rankOfHostRecord(m_hosts.first()) <= start)
        m_hosts.takeFirst();
    std::erase_if(m_reports, [&](const RecordPointer &report) {
        return rankOfHostRecord(report) <= start || (m_filter && !m_filter(*report));
    });
    std::ranges::make_heap(m_reports, std::greater(), rankOfHostRecord);
}

std::optional<ResourcePath> InstanceHosts::takeNext()
{
    while (!m_hosts.isEmpty() && !isWanted(*m_hosts.first()))
        m_hosts.takeFirst();
    if (m_hosts.isEmpty() && m_reports.empty())
        return std::nullopt;
    const bool isHostNext = m_reports.empty()
        || (!m_hosts.isEmpty() && rankOfHostRecord(m_hosts.first()) <= rankOfHostRecord(m_reports.front()));
    const RecordPointer record = isHostNext ? m_hosts.takeFirst() : m_reports.front();
    if (!m_reports.empty() && hostPathOfRecord(*m_reports.front()) == hostPathOfRecord(*record)) {
        std::ranges::pop_heap(m_reports, std::greater(), rankOfHostRecord);
        m_reports.pop_back();
    }
    return ResourcePath::restore(ResourceKind::Host, toByteArray(hostPathOfRecord(*record)));
}

bool InstanceHosts::isWanted(const Record &host) const
{
    return (m_mention.isEmpty() || asStd(host.body()).contains(asStd(m_mention))) && (!m_filter || m_filter(host));
}

} // namespace nesoi
