// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/member.h"
#include "status/statusbudget.h"
#include "store/store.h"

#include <array>
#include <functional>
#include <vector>

namespace nesoi
{

/// The kinds of the live records from which entries follow, in the order in which a node reads them after its start.
inline constexpr std::array kindsForStatus{ResourceKind::Health,      ResourceKind::Rollout, ResourceKind::Proposal,
                                           ResourceKind::Application, ResourceKind::Host,    ResourceKind::Token};

/// Brings back what the StatusBudget has refused, without remembering what that was. It offers all records again and
/// again, until a whole pass has needed no refusal. This takes at most a tenth of the thread's time.
///
/// Threads: one.
class SecondPass
{
public:
    using Offer = std::function<void(std::vector<RecordPointer> &&)>;

    SecondPass(const Store &store, const StatusBudget &budget);

    /// Returns whether the status may lack something that was refused.
    [[nodiscard]] bool isNeeded() const { return m_budget.refusals() != m_repairedRefusals; }
    /// Offers the next records and tombstones, if they are due.
    void proceed(const Offer &offer);

private:
    [[nodiscard]] std::vector<RecordPointer> recordsOfSlice() const;

    static constexpr size_t sliceCount = 16;

    const Store &m_store;
    const StatusBudget &m_budget;
    size_t m_slice = 0; ///< The next one. A record belongs to a slice by the hash of its path.
    quint64 m_refusalsAtStart = 0; ///< Of this pass.
    quint64 m_repairedRefusals = 0; ///< Those before the last finished pass.
    MonotonicMs m_nextSlice = 0;
};

} // namespace nesoi
