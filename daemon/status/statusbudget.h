// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/status/statustype.h"
#include "store/storagelimits.h"

#include <array>
#include <functional>
#include <memory>

namespace nesoi
{

/// Limits the memory that the status takes after a write has been accepted. What does not fit is left out, and the
/// status says that it is incomplete (docs/reference/status.md#memory).
///
/// The budget is a fifth of the node's memory, or a 32nd while MemoryUse::isFull(). An Owner gets at most half of what
/// the others leave, so one service cannot crowd out the rest. Another 32nd is split evenly and always granted.
///
/// Threads: one.
class StatusBudget
{
public:
    /// For what memory is taken: a type of entries, or a path such as that of a service. Paths share these numbers.
    enum class Owner : quint8 {};
    [[nodiscard]] static Owner ownerOf(StatusType type) { return Owner(type); }
    [[nodiscard]] static Owner ownerOf(const ResourcePath &path);

    struct GiveBack {
        quint32 bytes;
        Owner owner;

        void operator()(StatusBudget *budget) const { budget->giveBack(owner, bytes); }
    };
    /// Gives its bytes back when it is destroyed.
    using Share = std::unique_ptr<StatusBudget, GiveBack>;

    explicit StatusBudget(std::function<MemoryUse()> measure);
    Q_DISABLE_COPY_MOVE(StatusBudget)

    /// Returns null if the bytes are refused.
    [[nodiscard]] Share share(Owner owner, qint64 bytes);
    /// The same for things that are too small to keep a Share. Returns false if the bytes are refused.
    [[nodiscard]] bool take(Owner owner, qint64 bytes);
    void giveBack(Owner owner, qint64 bytes);

    [[nodiscard]] quint64 refusals() const { return m_refusals; } ///< Since the start.

private:
    static constexpr size_t ownerCount = 256;

    const std::function<MemoryUse()> m_measure;
    std::array<qint64, ownerCount> m_usedBy{};
    qint64 m_used = 0;
    quint64 m_refusals = 0;
};

} // namespace nesoi
