// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/workingmemory.h"

#include <algorithm>

namespace nesoi
{

std::optional<Problem> WorkingMemory::runWith(qint64 bytes, const std::function<void()> &work)
{
    MemoryReservation reservation(*this);
    auto problem = reservation.waitFor(bytes);
    if (!problem)
        work();
    return problem;
}

bool WorkingMemory::take(qint64 bytes)
{
    const qint64 room = m_measure().roomForRequests();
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
    if (m_turn)
        m_memory.m_lent -= m_borrowed;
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
                       .detail = "The node has too little free memory for this request: try again in a second, ask "
                                 "for less at once, or give every node more memory.",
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
    m_turn = std::unique_lock(m_memory.m_turn);
    m_borrowed = std::clamp<qint64>(m_memory.m_measure().ofData.parsing - m_memory.m_lent, 0, bytes);
    m_memory.m_lent += m_borrowed;
    return growTo(bytes - m_borrowed);
}

} // namespace nesoi
