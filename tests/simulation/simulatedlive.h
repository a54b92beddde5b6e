// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "live/changefeed.h"
#include "live/eventbuffer.h"
#include "live/liveness.h"
#include "live/serviceindex.h"
#include "random.h"
#include "rest/handlers/collectionhandler.h"
#include "rest/nodecontext.h"
#include "rest/streams/eventstreams.h"
#include "rest/streams/longpolls.h"
#include "timeline.h"

#include <functional>
#include <map>
#include <optional>
#include <vector>

namespace nesoi::simulation
{

class SimulatedNode;
struct World;

/// The live functions of a node: nesoid's own Liveness, EventBuffer, LongPolls and EventStreams, with small
/// replacements for the HTTP worker and the thread that call them. It exists while the node is up.
class SimulatedLive
{
public:
    /// hooks: called before the clients are informed. notedTime: Roster::expiredUntil().
    SimulatedLive(World &world, SimulatedNode &node, Random random, CommitListener &hooks, qint64 notedTime);

    void start();
    void committed(const Commit &commit);
    void drain(); ///< The node shuts down cleanly.

    [[nodiscard]] const Liveness &liveness() const { return m_liveness; }
    /// Returns since when this run of the node has had the current record of a host.
    [[nodiscard]] VirtualTime heardAt(const ResourcePath &host) const;

    // ---- Clients

    /// Returns the current response to a read.
    [[nodiscard]] Response evaluate(const Read &read) const;
    struct Waiting {
        quint64 token;
        std::optional<Response> response; ///< If there is nothing to wait for.
    };
    /// Begins a long poll. answered: called later, if it waits and the client does not disconnect.
    [[nodiscard]] Waiting wait(Read &&read, std::function<void(Response &&)> answered);

    struct Stream {
        std::function<bool(const QByteArray &bytes)> sent; ///< Returns whether all is taken.
        std::function<void()> ended;
    };
    struct Opened {
        quint64 token;
        Response response;
    };
    [[nodiscard]] Opened open(EventStreams::Subscription &&subscription, Stream &&stream);
    void writable(quint64 token);
    void clientDisconnected(quint64 token);

    /// A change that became visible here, as reported by Liveness. Streams must send these in the order of their
    /// numbers, which begin with 1.
    struct Visible {
        LiveEvent::Kind kind;
        bool isRefresh;
        RecordPointer record;
        VirtualTime at;
    };
    [[nodiscard]] const std::vector<Visible> &visible() const { return m_visible.all; }
    [[nodiscard]] const QByteArray &run() const { return m_events.run(); }

private:
    using Clock = RequestHandler::Clock;

    /// Records what the ChangeFeed reports.
    struct Tap final : CommitListener {
        explicit Tap(SimulatedLive &owner)
            : live(owner)
        {
        }
        void committed(const Commit &commit) override;

        SimulatedLive &live;
        std::vector<Visible> all{};
    };

    [[nodiscard]] Liveness::Clocks clocks() const;
    [[nodiscard]] ExpiryHorizon horizon() const;
    [[nodiscard]] Liveness::Reaper reaper();
    [[nodiscard]] LongPolls::Callbacks longPollCallbacks();
    [[nodiscard]] EventStreams::Callbacks streamCallbacks();

    void processExpirations();
    void lookAfter(VirtualTime delay);
    void wake();
    void turn();
    void planNextTurn();
    void turnAt(VirtualTime time);
    [[nodiscard]] Clock::time_point now() const;

    World &m_world;
    SimulatedNode &m_node;
    Random m_random;
    Liveness m_liveness;
    ServiceIndex m_services;
    EventBuffer m_events;
    Tap m_visible{*this};
    ChangeFeed m_feed;
    std::map<QByteArray, VirtualTime> m_heardAt; ///< By the text of the path, without the records at the start.
    mutable RepresentationCache m_representations;
    LiveState m_state;
    LongPolls m_reads;
    EventStreams m_streams;
    std::map<quint64, std::function<void(Response &&)>> m_waiting; ///< By token.
    std::map<quint64, Stream> m_open; ///< By token.
    quint64 m_lastToken = 0;
    bool m_isFromOthers = false; ///< The current commit came from another node.
    std::optional<VirtualTime> m_nextLook;
    std::optional<VirtualTime> m_nextTurn;
};

} // namespace nesoi::simulation
