// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/workingmemory.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

WorkingMemory::WorkingMemory(std::function<MemoryUse()> measure)
    : m_measure(std::move(measure))
{
}

bool WorkingMemory::take(qint64 bytes)
{
    const MemoryUse use = m_measure();
    // The allocator keeps what earlier requests have freed, so some memory is available however much seems to be used.
    const qint64 room = std::max(use.limit - use.limit / 20 - use.used, use.limit / 64);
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
                       .detail = "The node has too little free memory for this request: try again in a second, ask "
                                 "for less at once, or give every node more memory.",
                       .subtype = "memory"};
    m_bytes += step;
    return std::nullopt;
}

} // namespace nesoi
