// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/problem.h"
#include "store/storagelimits.h"

#include <atomic>
#include <functional>
#include <optional>

namespace nesoi
{

/// The memory that the stored data leaves for requests. A request whose need grows with the data or with its body takes
/// a MemoryReservation first, so that many of them together cannot exhaust the node.
///
/// Threads: any.
class WorkingMemory
{
public:
    explicit WorkingMemory(std::function<MemoryUse()> measure);

private:
    friend class MemoryReservation;

    [[nodiscard]] bool take(qint64 bytes);

    const std::function<MemoryUse()> m_measure;
    std::atomic<qint64> m_reserved = 0;
};

/// A share of the WorkingMemory, which it returns when it is destroyed. Keep it for as long as the memory is in use. A
/// finished Response::body needs none, because it counts in the HttpBudget.
///
/// Threads: one at a time.
class MemoryReservation
{
public:
    explicit MemoryReservation(WorkingMemory &memory);
    ~MemoryReservation();
    Q_DISABLE_COPY_MOVE(MemoryReservation)

    /// Raises the share to this size, or returns the 503 Problem. It is cheap enough for a call for each row of a list.
    /// A size of up to freeBytes is never refused.
    [[nodiscard]] std::optional<Problem> growTo(qint64 bytes);

    static constexpr qint64 freeBytes = 256 * 1024;

private:
    WorkingMemory &m_memory;
    qint64 m_bytes = 0; ///< Beyond freeBytes
};

} // namespace nesoi
