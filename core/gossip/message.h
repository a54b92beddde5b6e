// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/digest.h"
#include "gossip/member.h"
#include "gossip/networkaddress.h"
#include "gossip/roster.h"
#include "store/keepalive.h"
#include "store/record.h"
#include "store/wireformat.h"

#include <optional>
#include <set>
#include <vector>

namespace nesoi
{

enum class MessageKind : quint8 {
    Syn = 1, ///< Contains what the sender knows and asks for an Ack. Without a range and a fingerprint it is a probe.
    Ack = 2, ///< Contains what the sender of the Syn lacks, and names what the sender of the Ack lacks.
    Ack2 = 3, ///< Contains what the sender of the Ack lacks.
    Push = 4, ///< Contains changes, without a request.
    Voters = 16, ///< A Push of format 3 with a VotersNote.
};

/// The beginning of every datagram.
struct MessageHeader {
    MessageKind kind = MessageKind::Syn;
    NodeId sender;
    quint64 generation = 1; ///< From 1.
    quint64 heartbeat = 0;
    quint64 startedAtMs = 0; ///< GossipIdentity::startedAtMs.
    /// In an Ack and an Ack2: the sender's wall clock in microseconds since 1970. Otherwise: its steady clock, which
    /// the receiver sends back.
    quint64 sentAtUs = 0;
    // In an Ack and an Ack2 only:
    quint64 echoUs = 0; ///< sentAtUs of the datagram that this one responds to.
    quint64 delayUs = 0; ///< Time between receiving that datagram and sending this one.

    /// Compat(0.1.0): Also says which records the fingerprint and the confirmations cover.
    WireFormat format = WireFormat::V2;

    [[nodiscard]] bool isResponse() const { return kind == MessageKind::Ack || kind == MessageKind::Ack2; }
    bool operator==(const MessageHeader &) const = default;
};

constexpr int minPriority = -1000; ///< Such a member never leads.
constexpr int maxPriority = 1000;

/// Details that a member publishes about itself. They seldom change, so they are sent only to nodes that have an older
/// revision.
struct MemberDetails {
    static constexpr qsizetype maxVersionSize = 32;

    NodeId id;
    quint64 generation = 0;
    quint64 revision = 0; ///< Counts changes within the generation, from 1; 0: no details.
    NetworkAddress address{};
    int priority = 0;
    quint64 startedAtMs = 0;
    NodeId vote{}; ///< The member that it votes for; 0: it abstains.
    bool left = false; ///< Final for this generation.
    bool isAdvertised = false; ///< The address was set by --advertise and is used wherever datagrams come from.
    QByteArray version{}; ///< VersionAndLevel::toText(): printable ASCII.

    bool operator==(const MemberDetails &) const = default;
};

/// The fingerprint of all records of the sender of a Syn.
struct StoreState {
    qint64 period = 0; ///< TombstoneGrace.
    quint64 fingerprint = 0; ///< Fingerprint::low.
    bool isUrgent = false; ///< The sender is about to stop: compare at once if the fingerprints differ.

    bool operator==(const StoreState &) const = default;
};

/// One datagram.
struct Message {
    MessageHeader header;
    std::optional<IdRange> range{}; ///< In a Syn: the entries are all members that the sender knows in this range.
    std::optional<StoreState> state{}; ///< In a Syn.
    std::optional<bool> isEqual{}; ///< In an Ack: both nodes have the same records.
    /// In a Push: the sender has everything that the receiver had at this time of the receiver's clock
    /// (CompareResponse::at).
    std::optional<MonotonicMs> holdsUntil{};
    std::vector<DigestEntry> entries{}; ///< By id.
    std::vector<MemberDetails> details{};
    std::vector<RecordPointer> records{};
    std::vector<quint16> parts{}; ///< In a Push: new records that are too large for a datagram are in these parts.
    std::vector<RosterEntry> dead{}; ///< In a Push of format 3: dead members that the receiver does not know.
    std::vector<KeepAlive> keepAlives{}; ///< In a Push of format 3.
    bool isSentToAll = false; ///< With keepAlives: the receiver need not pass them on.
    std::optional<VotersNote> voters{}; ///< If and only if the kind is Voters.
    size_t skippedRecords = 0; ///< Records of a received datagram that this version cannot store.
};

} // namespace nesoi
