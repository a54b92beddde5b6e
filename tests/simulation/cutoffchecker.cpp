// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "cutoffchecker.h"

#include "simulatednode.h"

#include <QtEndian>

#include <algorithm>
#include <utility>

namespace nesoi::simulation
{

namespace
{

constexpr VirtualTime cutOffTolerance = ExpiryChecker::accuracy + 200 * millisecond;
constexpr VirtualTime cutDetectionTime = 10 * second; // 20 intervals.
constexpr VirtualTime timeBeforeReaping = 9 * second; // Nearly 20 intervals.
constexpr qsizetype senderOffset = 8; // In a datagram.

/// Returns a number that changes when a node starts or stops.
quint64 livesOf(const CutOffChecker::Nodes &nodes)
{
    quint64 lives = 0;
    for (const SimulatedNode *node : nodes)
        lives = lives * 1021 + node->life() * 16 + static_cast<quint64>(node->number());
    return lives;
}

std::map<QByteArray, RecordVersion> hostsOfAllOthers(const SimulatedNode &node, const CutOffChecker::Nodes &nodes)
{
    std::map<QByteArray, RecordVersion> hosts;
    for (const auto &service : node.store().services({}).services) {
        for (const RecordPointer &host :
             node.store().members(*ResourcePath::services().member(service.name), {}).records) {
            std::optional<RecordVersion> oldest;
            for (const SimulatedNode *other : nodes) {
                const RecordPointer theirs = other->store().find(host->path());
                const RecordVersion version = theirs ? theirs->version() : RecordVersion();
                if (other != &node)
                    oldest = std::min(oldest.value_or(version), version);
            }
            hosts[host->path().text()] = oldest.value_or(RecordVersion());
        }
    }
    return hosts;
}

NodeIds liveMembersOf(const SimulatedNode &node)
{
    NodeIds live;
    for (const Member &member : node.gossip().members(node.monotonicNow())) {
        if (member.isLive())
            live.insert(member.id);
    }
    return live;
}

} // namespace

CutOffChecker::CutOffChecker(const Timeline &timeline, WriteChecker &writeChecker)
    : m_timeline(timeline)
    , m_writeChecker(writeChecker)
{
}

CutOffChecker::State &CutOffChecker::stateOf(const SimulatedNode &node)
{
    State &state = m_states[node.number()];
    const VirtualTime now = m_timeline.now();
    if (state.life != node.life() || state.id != node.id())
        state = {.life = node.life(), .id = node.id(), .aloneAt = now, .heldAt = now};
    return state;
}

void CutOffChecker::received(const SimulatedNode &node, const QByteArray &datagram)
{
    if (!m_running)
        return;
    State &state = stateOf(node);
    // A node starts cut off, and this datagram may end that before its first tick.
    if (!state.hasTicked && node.level() != oldLevel && !node.claimsMajority())
        state.cutAt = state.cutAt.value_or(m_timeline.now());
    state.heardAt[qFromBigEndian<quint64>(datagram.constData() + senderOffset)] = m_timeline.now();
}

void CutOffChecker::ticked(const SimulatedNode &node)
{
    if (node.level() == oldLevel || !m_running)
        return;
    const VirtualTime now = m_timeline.now();
    State &state = stateOf(node);
    const ExpiryHorizon horizon = node.gossip().expiryHorizon();
    const bool claimsMajority = node.claimsMajority();
    state.hasTicked = true;
    if (node.mayBeMajority({node.id()}))
        state.aloneAt = now;
    if (horizon.isHeld)
        state.heldAt = now;
    if (!claimsMajority) {
        state.cutAt = state.cutAt.value_or(now);
        state.lastCutOff = now;
        state.minority = liveMembersOf(node);
        if (now >= state.latest.at + second)
            state.missed
                = std::exchange(state.latest, {now, hostsOfAllOthers(node, m_running()), livesOf(m_running())});
    }
    if (claimsMajority && !state.minority.empty() && node.mayBeMajority(state.minority))
        state.minority.clear();
    const VirtualTime maxHold = node.world().gossip.holdMs * millisecond + cutOffTolerance;
    const bool waitsAfterLeap = horizon.untilUs == ExpiryHorizon::never && node.timeLeaptAt() >= now - maxHold;
    if (waitsAfterLeap)
        state.waitedAfterLeapAt = now;
    if (horizon.isHeld && now - state.cutAt.value_or(0) > maxHold)
        m_writeChecker.violated(node.name() + " holds back expiries for too long");
    if (!horizon.isHeld && !waitsAfterLeap && horizon.untilUs < node.toSteady(now - cutDetectionTime - cutOffTolerance))
        m_writeChecker.violated(node.name() + " is not cut off, and waits for a majority for too long");
    if (state.minority.empty() || (state.cutAt && !mustHold(node, state)))
        state.missed = state.latest = {}; // Perhaps no member has come back, or the time is over.
    // A node that comes and goes again may be the one with which this node has a majority and compares.
    for (State::Others *others : {&state.latest, &state.missed}) {
        if (!others->hosts.empty() && others->lives != livesOf(m_running()))
            others->hosts.clear();
    }
    if (claimsMajority && !horizon.isHeld)
        state.cutAt.reset();
}

bool CutOffChecker::mustHold(const SimulatedNode &node, const State &state) const
{
    return state.cutAt && m_timeline.now() - *state.cutAt < node.world().gossip.holdMs * millisecond - cutOffTolerance;
}

void CutOffChecker::died(const SimulatedNode &node, const Record &host, std::optional<VirtualTime> due)
{
    const VirtualTime now = m_timeline.now();
    const State &state = stateOf(node);
    // A record that has just arrived, or that waited for the disk or after a leap of the time, may have expired before
    // the cut.
    if (node.level() == oldLevel || !m_running || now - node.live().heardAt(host.path()) < cutOffTolerance
        || now - node.healthySince() < Liveness::recoveryUs + cutOffTolerance
        || state.waitedAfterLeapAt > now - cutOffTolerance)
        return;
    if (!state.cutAt && due)
        checkConfirmed(node, host, *due);
    if (state.cutAt && now - *state.cutAt < cutOffTolerance)
        return;
    if (!node.claimsMajority() && mustHold(node, state))
        violated(node, host, "while it is cut off");
    const auto missed = state.missed.hosts.find(host.path().text());
    if (missed != state.missed.hosts.end() && missed->second > host.version()
        && state.missed.lives == livesOf(m_running())
        && hostsOfAllOthers(node, m_running())[missed->first] > host.version()) // Else it was deleted since.
        violated(node, host, "after a cut, before it has the later version of all others");
}

void CutOffChecker::checkConfirmed(const SimulatedNode &node, const Record &host, VirtualTime due)
{
    const State &state = stateOf(node);
    const VirtualTime since = due - cutOffTolerance;
    if (since < std::max({state.aloneAt, state.heldAt, m_timeline.now() - cutDetectionTime}))
        return;
    NodeIds heard{node.id()};
    for (const auto &[sender, at] : state.heardAt) {
        if (at >= since)
            heard.insert({sender});
    }
    if (!node.mayBeMajority(heard))
        violated(node, host, "without having heard from a majority");
}

void CutOffChecker::reaped(const SimulatedNode &node, const Record &host)
{
    const State &state = stateOf(node);
    const QByteArray what = node.name() + " deletes " + WriteChecker::toText(host);
    if (!node.claimsMajority())
        m_writeChecker.violated(what + " while it is cut off");
    else if (!state.minority.empty() && !node.mayBeMajority(state.minority)
             && m_timeline.now() - state.lastCutOff < timeBeforeReaping)
        m_writeChecker.violated(what + " right after a cut");
}

void CutOffChecker::violated(const SimulatedNode &node, const Record &host, const char *why)
{
    m_writeChecker.violated(node.name() + " considers " + WriteChecker::toText(host) + " dead " + why);
}

} // namespace nesoi::simulation
