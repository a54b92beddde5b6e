// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/member.h"
#include "hooks/subscription.h"
#include "resource/resourcepath.h"
#include "store/store.h"

#include <limits>
#include <map>
#include <optional>
#include <span>
#include <vector>

namespace nesoi
{

using LeaderTimes = std::map<NodeId, HybridTime>;

/// What a leader recorded about its last notification of a web-hook, for the leaders after it.
///
/// Clocks may be wrong, and during a partition there are several leaders. So times do not decide which of two
/// checkpoints is valid. If one of them takes the other into account, it is valid. Otherwise the web-hook must be
/// notified again.
struct Checkpoint {
    ResourcePath hook; ///< The path of the subscription.
    RecordVersion registration; ///< The version of the hook's record.
    quint64 state = 0; ///< subjectState() at that time. 0 is also the state of a missing subject.
    bool isAccepted = false; ///< The receiver accepted the notification.
    bool isGivenUp = false; ///< Deliveries failed for a day.
    MonotonicMs pendingMs = 0; ///< How long the oldest of the changes had been pending.
    HybridTime time{}; ///< When this was recorded.
    /// The process that recorded it, as in Record::author. (Member ids are not unique: a data file may be copied.)
    NodeId leader{};
    /// The latest checkpoints of other leaders that it takes into account; at most maxOthers.
    LeaderTimes others{};

    static constexpr size_t maxOthers = 16;
    void succeed(const Checkpoint &last); ///< Takes the last checkpoint into account.
    /// Returns whether it is the same or takes the other into account.
    [[nodiscard]] bool includes(const Checkpoint &other) const;

    bool operator==(const Checkpoint &) const = default;
};

/// Convert the times for the data file and for other members.
[[nodiscard]] QByteArray toText(const LeaderTimes &times);
[[nodiscard]] std::optional<LeaderTimes> parseLeaderTimes(QByteArrayView text);

/// The valid checkpoint of each web-hook.
///
/// Each change gets a revision, so only new changes are sent to other members and written to disk.
class Checkpoints
{
public:
    /// Adds a checkpoint. Returns whether it changed anything. If neither this one nor the known one takes the other
    /// into account, they become one checkpoint that is not accepted.
    bool merge(const Checkpoint &checkpoint);
    void remove(const ResourcePath &hook);

    [[nodiscard]] const Checkpoint *find(const ResourcePath &hook) const; ///< Returns null if there is none.
    /// Returns the subscriptions of a web-hook that have a checkpoint.
    [[nodiscard]] std::vector<ResourcePath> subscriptionsOf(const ResourcePath &hook) const
    {
        return subscriptionsIn(m_checkpoints, hook);
    }
    [[nodiscard]] quint64 revision() const { return m_revision; } ///< Returns the revision of the last change.
    /// Returns the checkpoints that changed after this revision, in the order of the changes, at most max.
    [[nodiscard]] std::vector<Checkpoint> since(quint64 revision,
                                                size_t max = std::numeric_limits<size_t>::max()) const;
    /// Returns the revision of the hook's last change; 0: there is none.
    [[nodiscard]] quint64 revisionOf(const ResourcePath &hook) const;

private:
    struct Entry {
        Checkpoint checkpoint;
        quint64 revision;
    };
    std::map<ResourcePath, Entry> m_checkpoints;
    std::map<quint64, ResourcePath> m_byRevision;
    quint64 m_revision = 0;
};

/// Decides when checkpoints are sent to which members and written to the data file. A leader sends them to the two
/// members that would lead next, at most ten times a second. All other nodes send theirs to the leader: there may have
/// been another leader, for example on the other side of a partition. A leader writes checkpoints to disk before it
/// sends the notifications; all others are written at most once a second.
///
/// Threads: the Notifier's. No I/O; time is an argument.
class CheckpointSchedule
{
public:
    static constexpr MonotonicMs interval = 100; ///< How often the caller should call these functions.
    static constexpr MonotonicMs responseTimeout = 2000;

    /// Returns the live members without this node. Those that would lead next come first.
    [[nodiscard]] static std::vector<Member> liveOthers(std::vector<Member> members, NodeId self);

    struct Transfer {
        Member to;
        std::vector<Checkpoint> checkpoints; ///< At most maxTransfer.
        quint64 revision; ///< The member then knows everything up to this revision.
        quint64 number;
    };
    static constexpr size_t maxTransfer = 1000;
    /// Returns the transfers to begin now. Call ended() for each of them. leader: the current leader; 0: unknown.
    [[nodiscard]] std::vector<Transfer> transfers(const Checkpoints &checkpoints, const std::vector<Member> &others,
                                                  NodeId self, NodeId leader);
    void ended(const Transfer &transfer, bool hasSucceeded);
    [[nodiscard]] bool isSending() const; ///< Returns whether a transfer has not ended yet.

    /// Returns all checkpoints that are not on disk, to write them before notifications are sent. Marks them as
    /// written.
    [[nodiscard]] std::vector<Checkpoint> toKeep(const Checkpoints &checkpoints);
    /// The same, but returns nothing if less than a second has passed since the last call.
    [[nodiscard]] std::vector<Checkpoint> toKeepInTime(const Checkpoints &checkpoints, MonotonicMs now);
    void keepFailed() { m_keptRevision = 0; } ///< The disk has refused checkpoints: all must be written again.

private:
    struct Progress {
        /// Those of the member. If it has restarted, it may have lost something. If its data file was copied, another
        /// member has the same id for a while.
        quint64 generation = 0;
        NetworkAddress address{};
        quint64 revision = 0;
        quint64 inFlight = 0; ///< Transfer::number; 0: none.
    };
    [[nodiscard]] std::optional<Transfer> transferTo(const Member &member, const Checkpoints &checkpoints);

    std::map<NodeId, Progress> m_progress;
    quint64 m_lastTransfer = 0;
    quint64 m_keptRevision = 0;
    MonotonicMs m_keptAt = 0;
};

/// Returns a number for the state of a web-hook's subject. For an application it covers the last change; for a service,
/// the last change of each host and which hosts are dead. It differs after each change and each death, but not after a
/// refresh. dead: all dead hosts, including those of other services.
[[nodiscard]] quint64 subjectState(const Store &store, const ResourcePath &subject,
                                   std::span<const RecordPointer> dead);

} // namespace nesoi
