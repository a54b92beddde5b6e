// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/clockfilter.h"
#include "gossip/digest.h"
#include "gossip/level.h"
#include "gossip/member.h"
#include "gossip/message.h"
#include "gossip/phidetector.h"
#include "gossip/roster.h"

#include <memory>
#include <set>
#include <span>
#include <utility>
#include <vector>

namespace nesoi
{

/// Another member, as this node knows it.
struct KnownMember {
    NodeId id;
    quint64 generation = 0;
    quint64 heartbeat = 0;
    MemberState state = MemberState::Alive;
    bool isReportedDead = false; ///< Another member with equally recent heartbeats considers it dead.
    int probes = 0; ///< Unanswered probes since it became suspect.
    MonotonicMs lastProbe = 0;
    MonotonicMs since = 0; ///< When it entered this state.
    MonotonicMs keptMs = 0; ///< How much of the time since then does not count towards forgetting it.
    MonotonicMs nextCheck = 0; ///< advance() skips it until this time.
    MemberDetails details{}; ///< Revision 0: none known of this generation.
    NetworkAddress address{}; ///< Port 0: unknown.
    bool hasSourceAddress = false; ///< The address is the one that its datagrams come from.
    PhiDetector detector;
    ClockFilter clock{};
    /// When its clock was last measured, and its heartbeat at that time.
    struct Measurement {
        MonotonicMs at = 0;
        quint64 heartbeat = 0;
        quint64 startedAtMs = 0; ///< Of the process that has responded
    };
    std::optional<Measurement> measured{};
    /// When a measurement last showed that it had made more rounds than this node had time for.
    std::optional<MonotonicMs> outranAt{};
    std::optional<quint64> comparedHeartbeat{}; ///< Its heartbeat when its last finished comparison began.
    std::optional<MonotonicMs> comparedAt{}; ///< The approximate time of that.
    MonotonicMs holdsUntil = -1; ///< It has everything that this node had at this time.
    MonotonicMs holdsFormat2Until = -1; ///< Compat(0.1.0): The same for all that format 2 carries.
    int level = 0; ///< From its latest details, also if these were of an earlier generation.
    bool isLevelKnown = false;
    MonotonicMs heardAt = -1; ///< When its last datagram arrived.
    MonotonicMs respondedAt = -1; ///< When it last showed that it receives this node's datagrams.
    bool isDeaf = false; ///< It has last shown that it does not hear this node, not even through other members.
    MonotonicMs inContactAt = -1; ///< When the last datagram arrived that it sent while it heard this node.
    MonotonicMs fetchedUntil = -1; ///< This node has all hosts that the member had at this time.
    bool hasBeenCompared = false; ///< This node has compared all kinds of records with it.
    int majority = 0; ///< The majority by its last digest, if that was one datagram; 0: not known.
    MonotonicMs knownSince = 0; ///< When this process first heard of it.
    MonotonicMs liveSince = 0; ///< When it last joined or came back.
    bool wasSeenDying = false; ///< This process has found it dead.
    DataState data = DataState::Complete; ///< From its details. Also Complete while they are not known.
    bool proposesCluster = false; ///< It has sent a fingerprint. Only relevant if it lacks the data.
    /// The data file does not list it as a member beside this node, so this node may have taken its place.
    bool mayBePredecessor = true;
    /// The last datagram of the first process with its data file.
    struct FirstRun {
        NetworkAddress address{};
        MonotonicMs heardAt = -1;
        quint64 startedAtMs = 0;
    } firstRun{};
    enum class VotersState : quint8 {
        Unknown, ///< It has sent no VotersNote.
        Unconfirmed,
        Confirmed, ///< It has had the lists of this node on disk.
    } voters = VotersState::Unknown;
    MonotonicMs nextVotersNote = 0; ///< It is not asked for a note earlier.

    [[nodiscard]] bool isLive() const { return state == MemberState::Alive || state == MemberState::Suspect; }
    /// Only a member that is ready can lead. The wire format has no other sign of readiness.
    [[nodiscard]] bool canLead() const { return details.revision != 0 && details.priority > minPriority; }
    [[nodiscard]] bool canBeReached() const { return address.port != 0; }
    /// Returns for how long it has been on its way to being forgotten.
    [[nodiscard]] MonotonicMs downMs(MonotonicMs now) const { return isLive() ? 0 : qMax(now - since - keptMs, 0); }
};

/// The other members and their states.
///
///     Alive ── phi ≥ 1.5 ▶ Suspect ── phi ≥ threshold, probes unanswered, two intervals ──▶ Dead ── forgetAfter ──▶ ∅
///       ▲──── heartbeat ──────┘                                                              │
///       └──── heartbeat ─────────────────────────────────────────────────────────────────────┘
///     Alive ── a peer with equally recent heartbeats considers it dead ──▶ Suspect ── three unanswered probes ──▶ Dead
///     Alive ── a peer with equally recent heartbeats asks for a newer one ──▶ Suspect
///     any ── details say so ──▶ Left (final for its generation) ── forgetAfter ──▶ ∅
///
/// A higher generation means that the node has restarted, so its state is reset. An unknown node that a peer reports as
/// dead is not added; otherwise gossip would bring back members that were forgotten. addDead() adds one
/// together with the time of its death.
///
/// advance() only visits members for which something is due.
class Membership
{
public:
    struct Settings {
        int intervalMs = 500;
        double phiThreshold = 8;
        qint64 forgetAfterMs = 24 * 3600 * 1000;
        size_t maxMembers = 10'000;
    };

    explicit Membership(const Settings &settings);

    /// Records a heartbeat of a member, received directly or through other members. down: the sender considers the
    /// member dead. Returns the member, or null if it is not added.
    KnownMember *reportHeartbeat(NodeId id, quint64 generation, quint64 heartbeat, bool down, MonotonicMs now);
    /// Adds a member as dead. Returns it, or null if it is known or should be forgotten by now. A known member
    /// without an address gets that of the entry.
    KnownMember *addDead(const RosterEntry &entry, MonotonicMs now);
    /// Begins to probe a member, because another one misses its heartbeats, too.
    void suspect(KnownMember &member, MonotonicMs now);
    /// Stores a member's details if they are newer than the known ones. Returns whether they were.
    bool updateDetails(const MemberDetails &details, MonotonicMs now);
    /// Records the address that a member's datagrams come from. The member is contacted there, at the port that its
    /// details name, unless its address was set by --advertise.
    void updateAddress(KnownMember &member, const NetworkAddress &source);

    /// Updates the states of all members: finds suspects and deaths, and forgets dead members.
    void advance(MonotonicMs now);
    /// Returns the members to probe now and counts the probes.
    [[nodiscard]] std::vector<KnownMember *> takeDueProbes(MonotonicMs now, size_t max);
    /// Returns the members that advance() has found dead since the last call.
    [[nodiscard]] std::vector<NodeId> takeDied();
    /// Discounts a pause of this process: members could not be heard during that time.
    void discountPause(MonotonicMs silence);

    [[nodiscard]] KnownMember *find(NodeId id);
    [[nodiscard]] const KnownMember *find(NodeId id) const;
    /// Returns all members, ordered by id.
    [[nodiscard]] std::span<const std::unique_ptr<KnownMember>> all() const { return m_members; }
    /// Returns the members in a range of ids, ordered by id.
    [[nodiscard]] std::span<const std::unique_ptr<KnownMember>> within(const IdRange &range) const;
    /// Returns the ids of live members with a known address, in ascending order.
    [[nodiscard]] const std::vector<NodeId> &peers() const { return m_peers; }
    /// Returns the ids of dead members with a known address, in ascending order.
    [[nodiscard]] const std::vector<NodeId> &lost() const { return m_lost; }
    [[nodiscard]] const std::set<NodeId> &suspects() const { return m_suspects; }
    [[nodiscard]] MonotonicMs probeInterval() const; ///< For each suspect.
    /// Returns a number that changes when a member's details change, or when a member dies, leaves or comes back.
    [[nodiscard]] quint64 revision() const { return m_revision; }
    /// Returns how many ids were ignored because there are too many members.
    [[nodiscard]] quint64 refused() const { return m_refused; }

private:
    KnownMember &add(NodeId id, MonotonicMs now);
    void forget(KnownMember &member);
    void setState(KnownMember &member, MemberState state, MonotonicMs now);
    void resetForGeneration(KnownMember &member, quint64 generation, MonotonicMs now);
    void suspectOnReport(KnownMember &member, quint64 heartbeat, MonotonicMs now);
    void updateState(KnownMember &member, MonotonicMs now);
    [[nodiscard]] bool isConfirmedDead(const KnownMember &member, MonotonicMs now) const;
    void schedule(KnownMember &member, MonotonicMs at);
    void updateLists(const KnownMember &member);

    Settings m_settings;
    PhiSettings m_phiSettings;
    double m_suspectDeviations;
    double m_deadDeviations;
    std::vector<NodeId> m_ids; ///< Ids of m_members. They are stored separately, which makes searching faster.
    std::vector<std::unique_ptr<KnownMember>> m_members; ///< By id.
    std::set<std::pair<MonotonicMs, NodeId>> m_due; ///< Members by KnownMember::nextCheck.
    std::set<NodeId> m_suspects;
    std::vector<NodeId> m_peers;
    std::vector<NodeId> m_lost;
    std::vector<NodeId> m_died;
    quint64 m_revision = 0;
    quint64 m_refused = 0;
};

} // namespace nesoi
