// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/clusterlogger.h"

#include "clocks.h"
#include "gossip/hostaddress.h"
#include "logging.h"

#include <QByteArrayList>

#include <algorithm>
#include <cmath>
#include <utility>

namespace nesoi
{

namespace
{

constexpr MonotonicMs refusedPause = 60'000;
constexpr MonotonicMs firstDataWarning = 10'000;
constexpr MonotonicMs dataWarningPause = 60'000;

QByteArray nameOf(const Member &member)
{
    return member.address.toText() + " (" + member.id.toHex() + ')';
}

/// Returns the advice for a node that has not found its cluster.
QByteArray adviceOnSeeds(const GossipNode &gossip)
{
    constexpr qsizetype maxNamed = 5;
    QByteArrayList silent;
    for (const NetworkAddress &seed : gossip.silentSeeds()) {
        if (const QByteArray text = seed.toText(); silent.size() < maxNamed && !silent.contains(text))
            silent.append(text);
    }
    const QByteArray advice
        = "Check --seed, that the seeds are running, and that the firewall allows UDP and TCP between the nodes.";
    return silent.isEmpty() ? advice : QByteArray("No seed responds at " + silent.join(", ") + ". " + advice);
}

constexpr size_t maxSenders = 20; ///< Per minute, because sender addresses can be forged.

const char *reasonOf(EnvelopeError error)
{
    switch (error) {
    case EnvelopeError::Malformed:
        return "it is damaged, or not from a nesoid of this release";
    case EnvelopeError::NotEncrypted:
        return "it is not encrypted: that node runs without --cluster-key-file";
    case EnvelopeError::Encrypted:
        return "it is encrypted, but this node runs without --cluster-key-file";
    case EnvelopeError::Undecipherable:
        return "it is encrypted with another cluster key, or was altered on the way";
    }
    Q_UNREACHABLE();
}

QByteArray adviceOnCut(const ClusterView &view, const GossipNode &gossip)
{
    if (view.voters.isDeclared())
        return "Check the network and the voters. If most voters are lost for good, make sure that they stay off, "
               "and run nesoi voters set --force.";
    if (std::ranges::count(view.members, MemberState::Dead, &Member::state) == 0)
        return adviceOnSeeds(gossip);
    return "Check the network and the other nodes. Remove nodes that will not return with nesoi members --remove ID.";
}

} // namespace

void ClusterLogger::note(const ClusterView &view, const GossipNode &gossip, MonotonicMs now)
{
    for (const Member &member : view.members) {
        if (member.id == view.self)
            continue;
        noteState(member);
        noteClock(member);
    }
    const auto isGone
        = [&view](NodeId id) { return std::ranges::find(view.members, id, &Member::id) == view.members.end(); };
    std::erase_if(m_states, [&isGone](const auto &known) { return isGone(known.first); });
    std::erase_if(m_wrongClocks, isGone);
    noteData(view, gossip, now);
    noteBehind(view);
    noteTimeJump(view);
    noteLeader(view);
    noteMajority(view, gossip);
    noteRefused(view.gossip, now);
}

void ClusterLogger::noteData(const ClusterView &view, const GossipNode &gossip, MonotonicMs now)
{
    if (view.hasData) {
        if (!std::exchange(m_warnsOfDataAt, std::nullopt))
            return;
        if (view.gossip.comparisons > 0)
            qCInfo(lcGossip, "This node has copied the cluster's data.");
        else
            qCInfo(lcGossip, "This node has found no other node with data, so it bootstraps a new cluster.");
    } else if (!m_warnsOfDataAt) {
        m_warnsOfDataAt = now + firstDataWarning;
    } else if (now >= *m_warnsOfDataAt
               && std::ranges::count(view.members, 0, &Member::partsToCompare) == std::ssize(view.members)) {
        m_warnsOfDataAt = now + dataWarningPause;
        qCWarning(lcGossip,
                  "This node lacks the cluster's data and refuses requests. %s Only if this is the first node of a new "
                  "cluster, start it once with --begin-alone if-empty. If all complete copies of the data are lost, "
                  "use --begin-alone always.",
                  adviceOnSeeds(gossip).constData());
    }
}

/// Suspicions are logged only at debug level, because they happen on every busy machine now and then.
void ClusterLogger::noteState(const Member &member)
{
    if (member.address.port == 0)
        return; // The node has never been in direct contact with it.
    if (member.heartbeat == 0 && member.state != MemberState::Alive && !m_states.contains(member.id))
        return; // It is from the data file, and this process has not heard of it yet.
    const auto [known, isNew] = m_states.try_emplace(member.id, member.state);
    const MemberState before = std::exchange(known->second, member.state);
    if (!isNew && before == member.state)
        return;
    switch (member.state) {
    case MemberState::Alive:
        if (isNew)
            qCInfo(lcGossip, "Node %s is alive.", nameOf(member).constData());
        else if (before == MemberState::Suspect)
            qCDebug(lcGossip, "Node %s is no longer suspected.", nameOf(member).constData());
        else
            qCInfo(lcGossip, "Node %s is back.", nameOf(member).constData());
        break;
    case MemberState::Suspect:
        qCDebug(lcGossip, "Node %s has been silent for longer than usual.", nameOf(member).constData());
        break;
    case MemberState::Dead:
        qCWarning(lcGossip, "Node %s is considered dead.%s", nameOf(member).constData(),
                  member.isDeaf
                      ? " Its datagrams have arrived, but it receives none from this node: check the firewalls "
                        "and routes in that direction."
                      : "");
        break;
    case MemberState::Left:
        qCInfo(lcGossip, "Node %s has left.", nameOf(member).constData());
        break;
    }
}

void ClusterLogger::noteClock(const Member &member)
{
    if (!member.clockOffsetMs)
        return;
    const double offset = *member.clockOffsetMs;
    if (std::abs(offset) > wrongClockMs && m_wrongClocks.insert(member.id).second)
        qCWarning(lcGossip,
                  "The clock of node %s is %.1f s %s this node's. The newest write wins, so synchronize both with NTP.",
                  nameOf(member).constData(), std::abs(offset) / 1000, offset > 0 ? "ahead of" : "behind");
    else if (std::abs(offset) < wrongClockMs / 2 && m_wrongClocks.erase(member.id) > 0)
        qCInfo(lcGossip, "The clock of node %s is correct again.", nameOf(member).constData());
}

/// At most once a minute, because any host can send datagrams.
void ClusterLogger::noteRefused(const GossipNode::Statistics &gossip, MonotonicMs now)
{
    if (now < m_logsRefusedAt)
        return;
    const auto warn = [](quint64 before, quint64 count, const char *why) {
        if (count > before)
            qCWarning(lcGossip, "Refused %llu datagrams: %s.", qulonglong(count - before), why);
        return count > before;
    };
    const bool hasSkipped = gossip.skippedRecords > m_refused.skippedRecords;
    if (hasSkipped)
        qCWarning(lcGossip, "Skipped %llu records from other nodes that this release cannot store. Upgrade this node.",
                  qulonglong(gossip.skippedRecords - m_refused.skippedRecords));
    const bool isNew[] = {
        hasSkipped,
        warn(m_refused.refusedCluster, gossip.refusedCluster, "their senders have another --cluster"),
        warn(m_refused.refusedVersion, gossip.refusedVersion, "their senders run another release of nesoid"),
        warn(m_refused.refusedMalformed, gossip.refusedMalformed, "they are damaged, or not from a nesoid"),
    };
    if (std::ranges::find(isNew, true) == std::end(isNew))
        return;
    m_refused = gossip;
    m_logsRefusedAt = now + refusedPause;
}

void ClusterLogger::noteBehind(const ClusterView &view)
{
    if (view.isBehind && !m_isBehind)
        qCWarning(lcGossip,
                  "This node cannot fetch changes from the other nodes, so it is stale and does not lead. "
                  "Check that the network carries TCP and large packets between the nodes.");
    else if (!view.isBehind && m_isBehind)
        qCInfo(lcGossip, "This node no longer counts as behind the other nodes.");
    m_isBehind = view.isBehind;
}

void ClusterLogger::noteTimeJump(const ClusterView &view)
{
    if (std::exchange(m_timeJumpedAt, view.timeJumpedAt) != view.timeJumpedAt && view.timeJumpedAt)
        qCInfo(lcGossip,
               "The cluster's time has jumped, because this machine was paused or a clock was wrong. This node is "
               "not ready and expires no hosts until it has caught up.");
}

void ClusterLogger::noteLeader(const ClusterView &view)
{
    if (view.leader == m_leader || view.leader.value == 0) // The members do not agree at the moment.
        return;
    m_leader = view.leader;
    if (m_leader == view.self)
        qCInfo(lcGossip, "This node is now the leader.");
    else if (const auto leader = std::ranges::find(view.members, m_leader, &Member::id); leader != view.members.end())
        qCInfo(lcGossip, "%s is now the leader.", nameOf(*leader).constData());
}

void ClusterLogger::noteMajority(const ClusterView &view, const GossipNode &gossip)
{
    const bool isCutOff = view.isCutOff && (view.isReady || m_isCutOff); // Each node is cut off when it starts.
    if (isCutOff && !m_isCutOff) {
        const auto live = std::ranges::count_if(view.members, [&view](const Member &member) {
            return member.isLive() && (!view.voters.isDeclared() || view.voters.contains(member.id));
        });
        const QByteArray advice = adviceOnCut(view, gossip);
        qCWarning(lcGossip, "This node is cut off: it sees %d of the %d nodes that make a majority.%s %s", int(live),
                  view.majority,
                  view.horizon.isHeld ? " No host expires on this node until --cut-off-hold has passed." : "",
                  advice.constData());
    } else if (isCutOff && m_isHeld && !view.horizon.isHeld) {
        qCWarning(lcGossip, "This node is still cut off, and --cut-off-hold has passed: hosts expire again.");
    } else if (!isCutOff && m_isCutOff) {
        qCInfo(lcGossip, "This node is no longer cut off.");
    }
    m_isCutOff = isCutOff;
    m_isHeld = view.horizon.isHeld;
}

void UnreadableLogger::note(const NetworkAddress &from, EnvelopeError error)
{
    m_count.fetch_add(1, std::memory_order_relaxed);
    const MonotonicMs now = monotonicMilliseconds();
    const std::lock_guard lock(m_mutex);
    if (now >= m_minuteBegan + refusedPause) {
        m_logged.clear();
        m_minuteBegan = now;
    }
    if (m_logged.size() < maxSenders && m_logged.insert({from.ip, 0}).second)
        qCWarning(lcGossip,
                  "Refused a message from %ls: %s. Further messages from this address are not logged for a minute.",
                  qUtf16Printable(toHostAddress(from).toString()), reasonOf(error));
}

} // namespace nesoi
