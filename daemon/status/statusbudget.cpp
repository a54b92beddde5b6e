// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "status/statusbudget.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace nesoi
{

StatusBudget::Owner StatusBudget::ownerOf(const ResourcePath &path)
{
    static_assert(statusTypeCount < ownerCount / 2);
    return Owner(statusTypeCount + qHash(path) % (ownerCount - statusTypeCount));
}

StatusBudget::StatusBudget(std::function<MemoryUse()> measure)
    : m_measure(std::move(measure))
{
}

StatusBudget::Share StatusBudget::share(Owner owner, qint64 bytes)
{
    const auto size = quint32(std::min<qint64>(bytes, std::numeric_limits<quint32>::max()));
    return take(owner, size) ? Share(this, {size, owner}) : Share();
}

bool StatusBudget::take(Owner owner, qint64 bytes)
{
    if (bytes == 0)
        return true;
    const MemoryUse memory = m_measure();
    const qint64 least = memory.limit / 32;
    const qint64 budget = memory.isFull() ? least : memory.limit / 5;
    qint64 &own = m_usedBy.at(size_t(owner));
    const qint64 left = budget - m_used - bytes;
    if (own + bytes > std::max(left, least / qint64(ownerCount))) {
        ++m_refusals;
        return false;
    }
    own += bytes;
    m_used += bytes;
    return true;
}

void StatusBudget::giveBack(Owner owner, qint64 bytes)
{
    m_usedBy.at(size_t(owner)) -= bytes;
    m_used -= bytes;
}

} // namespace nesoi
