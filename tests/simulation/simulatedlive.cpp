// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "simulatedlive.h"

#include "rest/handlers/readhandler.h"
#include "simulatednode.h"
#include "store/keepalive.h"

#include <algorithm>
#include <utility>

namespace nesoi::simulation
{

namespace
{

constexpr VirtualTime mutantDelay = 3 * second; // Delay of late actions.
constexpr double chanceOfTime = 0.9; // That the worker's slice lasts for another step.

/// Returns the event that clients see, or nothing if the change is not visible.
std::optional<LiveEvent::Kind> kindOf(const Change &change)
{
    if (change.kind == Change::Kind::Stale || change.kind == Change::Kind::Completed)
        return std::nullopt;
    if (change.after->isTombstone())
        return change.before && !change.before->isTombstone() ? std::optional(LiveEvent::Kind::Deleted) : std::nullopt;
    return change.before && !change.before->isTombstone() ? LiveEvent::Kind::Replaced : LiveEvent::Kind::Created;
}

} // namespace

SimulatedLive::SimulatedLive(World &world, SimulatedNode &node, Random random, CommitListener &hooks, qint64 notedTime)
    : m_world(world)
    , m_node(node)
    , m_random(random)
    , m_liveness(node.store(), clocks(), reaper(), notedTime)
    , m_services(node.store(), m_liveness)
    , m_events(QByteArray::number(m_random.next(), 36), static_cast<size_t>(world.bufferedEvents))
    , m_feed(m_liveness, {&m_services, &hooks, &m_visible, &m_events})
    , m_representations([this] { return m_node.steadyMicroseconds(); })
    , m_reads(m_events, m_state, longPollCallbacks())
    , m_streams(m_events, m_state, streamCallbacks())
{
    m_events.addReader(m_state.hasReads, [this] { wake(); });
    m_events.addReader(m_state.hasStreams, [this] { wake(); });
    for (const std::atomic<bool> *wants : {&m_state.readsWantRefreshes, &m_state.streamsWantRefreshes})
        m_events.addReader(
            *wants, [this] { wake(); }, EventBuffer::Refreshes::Included);
}

void SimulatedLive::start()
{
    m_liveness.start([this] { lookAfter(0); });
    lookAfter(0);
}

void SimulatedLive::committed(const Commit &commit)
{
    m_isFromOthers = std::ranges::none_of(
        commit.changes, [this](const Change &change) { return change.after->author == m_node.author(); });
    for (const Change &change : commit.changes) {
        if (isMarkedExpired(*change.after)) // Listeners may not get it, but it is news of the host.
            m_heardAt[change.after->path().text()] = m_world.timeline.now();
    }
    m_feed.committed(commit);
    m_isFromOthers = false;
}

void SimulatedLive::drain()
{
    m_reads.drain();
    m_streams.drain();
}

void SimulatedLive::Tap::committed(const Commit &commit)
{
    const VirtualTime now = live.m_world.timeline.now();
    live.m_world.deaths.keepAlives().committed(live.m_node, commit);
    for (const Change &change : commit.changes) {
        if (!change.after->traits().isKnown)
            live.m_world.writeChecker.violated(live.m_node.name() + " announces " + change.after->path().text());
        auto kind = kindOf(change);
        if (kind && std::ranges::find(commit.revived, change.after) != commit.revived.end())
            kind = LiveEvent::Kind::Revived;
        if (kind)
            all.push_back({*kind, *kind == LiveEvent::Kind::Replaced && isRefresh(change), change.after, now});
        if (kind && change.before != change.after)
            live.m_heardAt[change.after->path().text()] = now;
    }
    for (const RecordPointer &host : commit.expired) {
        all.push_back({LiveEvent::Kind::Expired, false, host, now});
        live.m_world.deaths.died(live.m_node, *host);
    }
}

VirtualTime SimulatedLive::heardAt(const ResourcePath &host) const
{
    const auto heard = m_heardAt.find(host.text());
    return heard == m_heardAt.end() ? m_node.startedAt() : heard->second;
}

// ---- Expiry

Liveness::Clocks SimulatedLive::clocks() const
{
    return {.cluster = [this] { return m_node.clusterMicroseconds(); },
            .steady = [this] { return m_node.steadyMicroseconds(); },
            .upSince = [this] { return m_node.toSteady(m_node.upSince()); },
            .horizon = [this] { return horizon(); },
            .advanceHorizon = [this] { m_node.advanceHorizon(); }};
}

ExpiryHorizon SimulatedLive::horizon() const
{
    ExpiryHorizon horizon = m_node.gossip().expiryHorizon();
    const Mutant mutant = m_world.mutant;
    if (mutant == (m_node.gossip().isCutOff() ? Mutant::ReapCutOff : Mutant::ReapAtHealing))
        horizon.reapUntilUs = ExpiryHorizon().reapUntilUs;
    const bool isIgnored = (mutant == Mutant::ExpireCutOff && m_node.gossip().isCutOff())
        || (mutant == Mutant::ExpireAfterJump && horizon.untilUs == ExpiryHorizon::never)
        || (mutant == Mutant::ExpireUnconfirmed && !horizon.isHeld)
        || (mutant == Mutant::ExpireAtHealing && horizon.isHeld && !m_node.gossip().isCutOff());
    return isIgnored ? ExpiryHorizon{.reapUntilUs = horizon.reapUntilUs} : horizon;
}

Liveness::Reaper SimulatedLive::reaper()
{
    return {.isLeader = [this] { return m_world.mutant == Mutant::AllReap || m_node.gossip().leader() == m_node.id(); },
            .isHealthy = [this] { return m_node.isHealthy(); },
            .write =
                [this](WriteRequest &&request) {
                    if (const RecordPointer host = m_node.store().find(request.document.path))
                        m_world.deaths.reaped(m_node, *host);
                    m_node.submit(std::move(request));
                },
            .noteTime = [] {}, // SimulatedNode notes the time every second.
            .store = [this](std::vector<RecordPointer> &&hosts) { m_node.storeDeaths(std::move(hosts)); }};
}

void SimulatedLive::processExpirations()
{
    if (const auto next = m_feed.processExpirations())
        lookAfter(next->count());
}

void SimulatedLive::lookAfter(VirtualTime delay)
{
    const bool isLate = m_world.mutant == Mutant::LateExpiry;
    const VirtualTime at = m_world.timeline.now() + delay + (isLate ? mutantDelay : m_random.between(10, 1000));
    if (m_nextLook && *m_nextLook <= at)
        return;
    m_nextLook = at;
    m_world.timeline.after(at - m_world.timeline.now(), m_node.whileAlive([this, at] {
        if (m_nextLook != at)
            return;
        m_nextLook.reset();
        processExpirations();
    }));
}

// ---- The worker

LongPolls::Callbacks SimulatedLive::longPollCallbacks()
{
    return {.evaluate = [this](const Read &read) { return std::optional(evaluate(read)); },
            .evaluateWith = [this](const Read &read, const ShownHookStates &) { return evaluate(read); },
            .requestStates = [](const HookSelection &) {},
            .answer =
                [this](quint64 token, Response &&response) {
                    if (const auto waiting = m_waiting.extract(token); !waiting.empty())
                        waiting.mapped()(std::move(response));
                },
            .hasTime = [this] { return m_random.chance(chanceOfTime); }};
}

EventStreams::Callbacks SimulatedLive::streamCallbacks()
{
    return {.stream =
                [this](quint64 token, const QByteArray &bytes) {
                    const auto open = m_open.find(token);
                    return open != m_open.end() && open->second.sent(bytes);
                },
            .endStream =
                [this](quint64 token) {
                    if (const auto open = m_open.extract(token); !open.empty())
                        open.mapped().ended();
                },
            .hasTime = [this] { return m_random.chance(chanceOfTime); }};
}

Response SimulatedLive::evaluate(const Read &read) const
{
    return read.path.isRecord() ? getRecord(m_node.store(), read)
                                : getCollection(m_node.store(), m_services, m_representations, read);
}

SimulatedLive::Waiting SimulatedLive::wait(Read &&read, std::function<void(Response &&)> answered)
{
    const quint64 token = ++m_lastToken;
    auto response = m_reads.begin(token, std::move(read), now());
    if (!response)
        m_waiting.emplace(token, std::move(answered));
    planNextTurn();
    return {token, std::move(response)};
}

SimulatedLive::Opened SimulatedLive::open(EventStreams::Subscription &&subscription, Stream &&stream)
{
    const quint64 token = ++m_lastToken;
    m_open.emplace(token, std::move(stream));
    if (m_world.mutant == Mutant::SkipOnResume) {
        if (const auto number = eventNumber(m_events, subscription.lastEventId); number && *number < m_events.last())
            subscription.lastEventId = eventId(m_events, *number + 1);
    }
    Response response = m_streams.begin(token, std::move(subscription), now());
    if (!response.isStream)
        m_open.erase(token);
    planNextTurn();
    return {token, std::move(response)};
}

void SimulatedLive::writable(quint64 token)
{
    if (m_open.contains(token))
        m_streams.writable(token, now());
    planNextTurn();
}

void SimulatedLive::clientDisconnected(quint64 token)
{
    m_waiting.erase(token);
    m_open.erase(token);
    m_reads.clientDisconnected(token);
    m_streams.clientDisconnected(token);
}

void SimulatedLive::wake()
{
    if (m_world.mutant == Mutant::SleepThroughGossip && m_isFromOthers)
        return;
    const bool isBusy = m_random.chance(0.01);
    turnAt(m_world.timeline.now() + (isBusy ? m_random.between(10, 300) * millisecond : m_random.between(20, 500)));
}

/// RestApi::woken() and deadlineReached().
void SimulatedLive::turn()
{
    m_reads.eventsAdded(now());
    m_streams.eventsAdded(now());
    if (const auto next = m_reads.nextDeadline(); next && *next <= now() && m_world.mutant != Mutant::Overstay)
        m_reads.deadlineReached(now());
    if (const auto next = m_streams.nextDeadline(); next && *next <= now())
        m_streams.deadlineReached(now());
    planNextTurn();
}

void SimulatedLive::planNextTurn()
{
    std::optional<Clock::time_point> next = m_world.mutant == Mutant::Overstay ? std::nullopt : m_reads.nextDeadline();
    if (const auto ofStreams = m_streams.nextDeadline())
        next = next ? std::min(*next, *ofStreams) : *ofStreams;
    if (!next)
        return;
    const auto time = std::chrono::duration_cast<std::chrono::microseconds>(next->time_since_epoch()).count();
    turnAt(std::max<VirtualTime>(time, m_world.timeline.now()) + m_random.between(0, millisecond));
}

void SimulatedLive::turnAt(VirtualTime time)
{
    if (m_nextTurn && *m_nextTurn <= time)
        return;
    m_nextTurn = time;
    m_world.timeline.after(time - m_world.timeline.now(), m_node.whileAlive([this, time] {
        if (m_nextTurn != time)
            return;
        m_nextTurn.reset();
        turn();
    }));
}

SimulatedLive::Clock::time_point SimulatedLive::now() const
{
    return Clock::time_point(std::chrono::microseconds(m_world.timeline.now()));
}

} // namespace nesoi::simulation
