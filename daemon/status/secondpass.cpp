// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "status/secondpass.h"

#include "clocks.h"

#include <algorithm>
#include <iterator>

namespace nesoi
{

SecondPass::SecondPass(const Store &store, const StatusBudget &budget)
    : m_store(store)
    , m_budget(budget)
{
}

void SecondPass::proceed(const Offer &offer)
{
    const MonotonicMs start = monotonicMilliseconds();
    if (!isNeeded() || start < m_nextSlice)
        return;
    if (m_slice == 0)
        m_refusalsAtStart = m_budget.refusals();
    offer(recordsOfSlice());
    m_slice = (m_slice + 1) % sliceCount;
    if (m_slice == 0)
        m_repairedRefusals = m_refusalsAtStart;
    m_nextSlice = start + 10 * (monotonicMilliseconds() - start);
}

/// No list outlasts its slice, because it would keep the hosts that heartbeats have replaced.
std::vector<RecordPointer> SecondPass::recordsOfSlice() const
{
    std::vector<RecordPointer> records;
    const auto addFrom = [&](const std::vector<RecordPointer> &all) {
        std::ranges::copy_if(all, std::back_inserter(records), [this](const RecordPointer &record) {
            return ::qHash(record->pathText()) % sliceCount == m_slice;
        });
    };
    for (const ResourceKind kind : kindsForStatus)
        addFrom(m_store.liveRecords(kind));
    addFrom(m_store.tombstones());
    return records;
}

} // namespace nesoi
