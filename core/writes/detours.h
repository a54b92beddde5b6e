// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/gossipnode.h"
#include "writes/writecodec.h"
#include "writes/writeenvironment.h"

#include <functional>
#include <map>
#include <optional>
#include <vector>

namespace nesoi
{

/// A message that is sent over TCP.
struct OutgoingWriteRequest {
    NetworkAddress to;
    QByteArray bytes;
    std::function<void(QByteArrayView response)> ended; ///< To be called once. The response is empty if there is none.
};

struct OutgoingWrites {
    std::vector<OutgoingDatagram> datagrams;
    std::vector<OutgoingWriteRequest> requests;
};

/// Where to send calls or answers, so that they reach a member.
struct Way {
    NetworkAddress next;
    NodeRoute route{}; ///< Empty if `next` is that member.

    /// Returns what comes before the head of a WriteMessage.
    [[nodiscard]] QByteArray head(quint64 cluster) const;
    auto operator<=>(const Way &) const = default;
};

/// Finds ways around broken links, and passes on the messages of other members (docs/internals/replication.md#detours).
///
/// Invariants:
///  1. It sends nothing unless a call waits or takes a detour. One search has at most 21 routes, in any cluster.
///  2. It passes messages on unchanged, and only to members. So no verdict depends on the way of a call.
class Detours
{
public:
    using Respond = std::function<void(const std::optional<QByteArray> &response)>;

    explicit Detours(const WriteEnvironment &environment);

    /// Looks for ways to a member that does not answer. Repeat it as long as a call waits.
    void seek(NodeId member);
    /// Returns the detour that was found last.
    [[nodiscard]] std::optional<Way> anyTo(NodeId member) const;
    /// The same, but only if the direct link did not work then. Now and then, this checks whether it works again.
    [[nodiscard]] std::optional<Way> neededTo(NodeId member);

    /// Returns whether a message has content for this node.
    [[nodiscard]] bool endsHere(const DetourMessage &message) const;
    /// Handles any other datagram.
    void receive(DetourMessage &&message);
    /// Passes on any other request. respond: called once.
    void passOn(const DetourMessage &message, Respond respond);

    /// Adds what is to be sent now.
    void take(OutgoingWrites &outgoing);

private:
    /// What the searches for one member have found.
    struct Findings {
        quint64 search = 0; ///< The number of the last one.
        MonotonicMs soughtAt = 0;
        quint64 directSearch = 0; ///< The last one that has found the direct link.
        quint64 detourSearch = 0; ///< The last one that has found a detour.
        NodeRoute detour{};

        [[nodiscard]] bool needsDetour() const { return detourSearch > directSearch; }
        [[nodiscard]] size_t relaysToTry() const;
    };

    void spread(const DetourMessage &seek);
    void noteFound(const DetourMessage &found);
    void send(NodeId to, const DetourMessage &message);
    void sendAlongRoute(const DetourMessage &message);
    [[nodiscard]] const WritePeer *findRelay(NodeId id) const;
    [[nodiscard]] const WritePeer *nextOn(const NodeRoute &route) const;

    const WriteEnvironment &m_environment;
    quint64 m_lastSearch = 0;
    std::map<NodeId, Findings> m_findings;
    qint64 m_passedBytes = 0; ///< Of the requests of other members that are in flight.
    OutgoingWrites m_outgoing;
};

} // namespace nesoi
