// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/workingmemory.h"

#include <algorithm>

namespace nesoi
{

void WorkingMemory::limitBy(std::function<MemoryUse()> measure, std::function<void()> discountFreed)
{
    m_measure = std::move(measure);
    m_discountFreed = std::move(discountFreed);
}

std::optional<Problem> WorkingMemory::runWith(qint64 bytes, const std::function<void()> &work)
{
    MemoryReservation reservation(*this);
    // The room for parsing may be gone. Then the rest is needed for the reads that cannot be refused.
    const MemoryUse use = m_measure();
    const bool hasRoom = use.used + bytes + use.ofData.parsing <= use.limit;
    auto problem = hasRoom ? reservation.waitFor(bytes) : reservation.growTo(bytes);
    if (!problem)
        work();
    return problem;
}

bool WorkingMemory::take(qint64 bytes)
{
    MemoryUse use = m_measure();
    // The allocator must know of large work beforehand. Otherwise an idle thread keeps all that the work frees.
    if (m_reserved + bytes > std::min(use.roomForRequests(), use.limit / 16)) {
        m_discountFreed();
        use = m_measure();
    }
    const qint64 room = use.roomForRequests();
    qint64 reserved = m_reserved;
    while (bytes <= room - reserved) {
        if (m_reserved.compare_exchange_weak(reserved, reserved + bytes))
            return true;
    }
    return false;
}

MemoryReservation::MemoryReservation(WorkingMemory &memory)
    : m_memory(memory)
{
}

MemoryReservation::~MemoryReservation()
{
    if (m_bytes > 0)
        m_memory.m_reserved -= m_bytes;
}

std::optional<Problem> MemoryReservation::growTo(qint64 bytes)
{
    const qint64 missing = bytes - freeBytes - m_bytes;
    if (missing <= 0)
        return std::nullopt;
    const qint64 step = std::max(missing, freeBytes);
    if (!m_memory.take(step))
        return Problem{.status = 503,
                       .type = "overloaded",
                       .detail = "The node has too little free memory for this request, which needs "
                           + QByteArray::number((bytes >> 20) + 1)
                           + " MiB or more. If the node is busy, try again. Otherwise ask for less at once, use files "
                             "with fewer values, or give every node more memory.",
                       .subtype = "memory"};
    m_bytes += step;
    return std::nullopt;
}

std::optional<Problem> MemoryReservation::waitFor(qint64 bytes)
{
    if (bytes <= freeBytes)
        return std::nullopt;
    // A large share would make the next request fail, although that only has to wait for this one.
    if (bytes <= m_memory.m_measure().roomForRequests() / 8 && !growTo(bytes))
        return std::nullopt;
    m_turn = mustNotWait ? std::unique_lock(m_memory.m_turn, std::try_to_lock) : std::unique_lock(m_memory.m_turn);
    if (!m_turn)
        return growTo(bytes);
    return growTo(bytes - m_memory.m_measure().ofData.parsing);
}

} // namespace nesoi
