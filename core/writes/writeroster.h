// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/member.h"
#include "gossip/voters.h"
#include "resource/problem.h"
#include "result.h"
#include "store/writerequest.h"

#include <QByteArrayView>

#include <optional>
#include <span>
#include <vector>

namespace nesoi
{

/// How many disks must have a write before its client gets a response.
struct Copies {
    static constexpr int max = 10'000;

    int count = 1; ///< 0: a majority of the members.

    /// Accepts a number from 1 to max, and "majority".
    [[nodiscard]] static std::optional<Copies> parse(QByteArrayView text);
    bool operator==(const Copies &) const = default;
};

/// What Copies means in the present cluster.
struct RequiredCopies {
    int disks = 0; ///< WriteRequest::copies.
    bool needsVoters = false; ///< WriteRequest::needsVoters.

    void addTo(WriteRequest &request) const;
};

/// One process of a member. After a restart it is another one, which remembers nothing that is not on its disk.
struct WritePeer {
    NodeId id;
    quint64 startedAtMs = 0;
    NetworkAddress address{};

    auto operator<=>(const WritePeer &) const = default;
};

/// The members that take part in a client's write.
struct WriteRoster {
    WritePeer self{};
    std::vector<WritePeer> peers{}; ///< The live members that understand calls. The suspect ones come last.
    size_t suspects = 0;
    std::vector<WritePeer> relays{}; ///< The peers that understand detours.
    int oldMembers = 0; ///< Compat(0.1.0): Live members that do not understand calls.
    int majority = 1;
    Voters voters{};
    /// Set if this node checks conditions without asking: it leads, or there will be no leader that it can ask.
    std::optional<DecidedBy> decidesHere{};
    std::optional<WritePeer> leader{}; ///< One of the peers.

    /// What GossipNode knows.
    struct Cluster {
        std::span<const Member> members;
        NodeId self;
        NodeId leader;
        int majority = 1;
        bool isCutOff = false;
        bool isReady = false;
        Voters voters{};
    };
    [[nodiscard]] static WriteRoster of(const Cluster &cluster);

    /// Returns the number of disks, or a 503 Problem if too few members are there to confirm it.
    [[nodiscard]] Result<RequiredCopies, Problem> require(Copies copies) const;
    /// Returns whether this node and some others include a majority of the declared voters, if there are any.
    [[nodiscard]] bool hasVotersWith(std::span<const WritePeer> others) const;
};

/// Returns a subject such as "Only 1 of 2 disks". If their number suffices, they were not those of the voters.
[[nodiscard]] QByteArray describeTooFewDisks(int confirmed, int required);
/// Returns the 500 Problem of a write that may be stored, but not on enough disks.
[[nodiscard]] Problem tooFewCopies(int confirmed, int required);
/// Returns the 500 Problem of a write with copies whose timestamp is from before a jump of the time.
[[nodiscard]] Problem misdatedWrite();
/// Returns the 500 Problem of a write that other members may have, although the disk of this node has refused it.
[[nodiscard]] Problem notStoredHere(const Problem &reason);

} // namespace nesoi
