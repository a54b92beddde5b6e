// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/problem.h"
#include "store/storagelimits.h"

#include <atomic>
#include <functional>
#include <mutex>
#include <optional>

namespace nesoi
{

/// The memory that the stored data leaves for requests. A request whose need grows with the data or with its body takes
/// a MemoryReservation first, so that many of them together cannot exhaust the node (docs/internals/memory.md).
///
/// Threads: any.
class WorkingMemory : public MemoryGrant
{
public:
    /// Call it before the first reservation. Without it, the memory has no limit.
    /// discountFreed: keeps freed memory out of the next measurements; called before large work, and before a refusal.
    void limitBy(std::function<MemoryUse()> measure, std::function<void()> discountFreed);
    [[nodiscard]] qint64 limit() const { return m_measure().limit; } ///< Of the whole node, for the sizes of caches

    /// Returns whether the node should take on nothing that it can avoid, such as more connections.
    [[nodiscard]] bool isExhausted() const { return m_measure().isExhausted(); }

    /// Uses MemoryReservation::waitFor(), unless the node is close to its limit.
    [[nodiscard]] std::optional<Problem> runWith(qint64 bytes, const std::function<void()> &work) override;

private:
    friend class MemoryReservation;

    [[nodiscard]] bool take(qint64 bytes);

    std::function<MemoryUse()> m_measure = [] { return MemoryUse(); };
    std::function<void()> m_discountFreed = [] {};
    std::atomic<qint64> m_reserved = 0;
    std::recursive_mutex m_turn; ///< For the memory that is set aside for parsing a stored resource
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

    /// Like growTo(), for work that ends on this thread without waiting for others. If the memory is short, such calls
    /// take turns. MemoryCost::parsing of a stored resource is never refused. Call it once.
    [[nodiscard]] std::optional<Problem> waitFor(qint64 bytes);

    /// While this is true, waitFor() refuses instead of waiting for its turn. The thread that writes sets it.
    static inline thread_local bool mustNotWait = false;

    static constexpr qint64 freeBytes = 256 * 1024;

private:
    WorkingMemory &m_memory;
    qint64 m_bytes = 0; ///< Beyond freeBytes
    std::unique_lock<std::recursive_mutex> m_turn;
};

} // namespace nesoi
