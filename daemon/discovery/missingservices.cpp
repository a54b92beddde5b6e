// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "discovery/missingservices.h"

#include "resource/policy.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

bool isHostAfter(const Recovery &recovery, const Record &record)
{
    // The restore itself dates a tombstone one tick after its own time at the latest.
    return record.pathKind() == ResourceKind::Host && record.time.ticks > recovery.restoredAt.ticks + 1;
}

MissingServices::MissingServices(const Store &store, std::function<qint64()> now)
    : m_store(store)
    , m_now(std::move(now))
{
}

bool MissingServices::isWithheld(QByteArrayView name, Qt::CaseSensitivity sensitivity)
{
    constexpr qint64 withheldForUs = qint64(3600) * 1'000'000; // As long as the status lists the service.
    const auto recovery = Recovery::find(m_store);
    if (!recovery || !recovery->hasEnded || recovery->time.toMicroseconds() + withheldForUs < m_now())
        return false;
    const std::lock_guard lock(m_mutex);
    if (recovery->time != m_recovery.time)
        load(*recovery);
    return std::any_of(m_missing.cbegin(), m_missing.cend(), [&](const ResourcePath &service) {
        const PolicyPointer policy
            = service.name().compare(name, sensitivity) == 0 ? m_store.policyOf(service) : nullptr;
        return policy && policy->floor > 0;
    });
}

void MissingServices::committed(const Commit &commit)
{
    const std::lock_guard lock(m_mutex);
    if (m_missing.isEmpty())
        return;
    for (const Change &change : commit.changes) {
        if (isHostAfter(m_recovery, *change.after))
            m_missing.remove(change.after->path().collection());
    }
}

void MissingServices::load(const Recovery &recovery)
{
    m_recovery = recovery;
    m_missing.clear();
    if (const RecordPointer awaited = m_store.find(AwaitedHosts::path())) {
        for (const auto &[service, count] : AwaitedHosts::parse(*awaited).counts)
            m_missing.insert(service);
    }
    for (const RecordPointer &host : m_store.liveRecords(ResourceKind::Host))
        m_missing.remove(host->path().collection());
    for (const RecordPointer &tombstone : m_store.tombstones()) {
        if (isHostAfter(recovery, *tombstone))
            m_missing.remove(tombstone->path().collection());
    }
}

} // namespace nesoi
