// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rules/ledger/entry.h"

#include <algorithm>
#include <cassert>
#include <vector>

namespace nesoi::client
{

namespace
{

template <typename State, typename Event>
struct Row {
    Event event;
    std::vector<State> from;
    State to;
};

template <typename State, typename Event>
State lookUp(const std::vector<Row<State, Event>> &rows, State state, Event event)
{
    const auto row = std::ranges::find_if(
        rows, [=](const auto &one) { return one.event == event && std::ranges::count(one.from, state) > 0; });
    assert(row != rows.end());
    return row != rows.end() ? row->to : state;
}

} // namespace

VersionState stateAfter(VersionState state, VersionEvent event)
{
    using enum VersionState;
    using enum VersionEvent;
    static const std::vector<Row<VersionState, VersionEvent>> rows{
        {PassesVerification, {Unverified, Invalid}, Ready},
        {FailsVerification, {Unverified, Invalid}, Invalid},
        {IsLoaded, {Ready, Healthy}, Loaded},
        {PassesCheck, {Loaded, Restored}, Healthy},
        {FailsCheck, {Healthy}, Loaded},
        {PassesTurn, {Healthy}, Ready},
        {PassesProbation, {Loaded, Healthy}, Proven},
        {Fails, {Unverified, Ready, Loaded, Healthy, Restored}, Comparing},
        {FailsFinally, {Unverified, Ready, Loaded, Healthy, Restored}, Refused},
        {EarlierWorks, {Comparing, ComparingAgain}, Refused},
        {EarlierFails, {Comparing, Refused, ComparingAgain}, Restored},
        {KeepsFailing, {Restored}, ComparingAgain},
        {IsRetried, {Comparing, Restored, ComparingAgain}, Ready},
        {StartsOver, {Unverified, Ready, Loaded, Healthy, Comparing, Refused, Restored, ComparingAgain}, Unverified},
        {IsSetAside, {Comparing, Refused}, OldRefusal},
    };
    return event == IsReplaced ? Replaced : lookUp(rows, state, event);
}

Turn turnAfter(Turn turn, TurnEvent event)
{
    using enum Turn;
    using enum TurnEvent;
    static const std::vector<Row<Turn, TurnEvent>> rows{
        {IsQueued, {None, Running}, Waiting},
        {Begins, {Waiting}, Running},
        {Passes, {Running}, None},
        {IsOvertaken, {Waiting, Running}, Overtaken},
    };
    return lookUp(rows, turn, event);
}

bool isEstablished(VersionState state)
{
    return state == VersionState::Loaded || state == VersionState::Healthy || state == VersionState::Proven;
}

bool isUsable(VersionState state)
{
    return isEstablished(state) || state == VersionState::Ready || state == VersionState::Restored;
}

bool hasFailed(VersionState state)
{
    using enum VersionState;
    return state == Comparing || state == Refused || state == Restored || state == ComparingAgain
        || state == OldRefusal;
}

bool LedgerEntry::hasFailedInUse() const
{
    return failure.cause == HostCause::Exit || failure.cause == HostCause::Check;
}

bool LedgerEntry::hasFailedReload(VersionState state) const
{
    return m_state == state && failure.cause == HostCause::Reload;
}

bool LedgerEntry::isRestoredAfter(const HostCause &cause) const
{
    return m_state == VersionState::Restored && cause != HostCause::Exit
        && (cause == HostCause::Reload) == (failure.cause == HostCause::Reload);
}

bool LedgerEntry::awaitsCheck() const
{
    return !isCandidate() && failure.cause != HostCause::Reload
        && (m_state == VersionState::Comparing || m_state == VersionState::ComparingAgain);
}

} // namespace nesoi::client
