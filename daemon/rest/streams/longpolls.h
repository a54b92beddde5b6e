// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "hooks/hookservice.h"
#include "http/requesthandler.h"
#include "live/eventbuffer.h"
#include "rest/read.h"
#include "rest/streams/rolloutwaits.h"

#include <functional>
#include <memory>
#include <set>
#include <unordered_map>
#include <utility>

namespace nesoi
{

struct LiveState;

/// Returns the web-hooks whose delivery states a read needs.
[[nodiscard]] HookSelection hooksOf(const Read &read);

/// The long polls of a worker's clients: reads that wait for a change (Prefer: wait), or for a version that this node
/// has not received yet (Read::seen). A read is evaluated again after each change that may concern it. It is answered
/// if the response is new for its client, or when its time is over.
///
/// Only the leader knows the delivery states of web-hooks, and it does not announce changes. So it is asked again once
/// a second, or less often if there are very many.
///
/// Invariant: a read is evaluated after the position in the buffer was stored, so it misses no change.
///
/// Threads: the worker's.
class LongPolls
{
public:
    using Clock = RequestHandler::Clock;

    /// Functions of the RestApi.
    struct Callbacks {
        /// Returns the current response, which may be notSeenYet(). Returns nothing if delivery states are needed first
        /// (requestStates()).
        std::function<std::optional<Response>(const Read &)> evaluate;
        /// Returns the response with these states.
        std::function<Response(const Read &, const ShownHookStates &)> evaluateWith;
        /// Requests the delivery states of web-hooks. Their receiver calls receiveStates().
        std::function<void(const HookSelection &)> requestStates;
        std::function<void(quint64 token, Response &&)> answer;
        /// ServiceIndex::hasSeveralMasters().
        std::function<bool(const ResourcePath &service)> hasSeveralMasters = [](const ResourcePath &) { return true; };
        RolloutWaits::HostsBetween hostsBetween{};
    };

    /// How long a read waits for Read::seen.
    static constexpr std::chrono::seconds maxUnseen{1};
    /// The response while the node does not have that version.
    [[nodiscard]] static Response notSeenYet();

    LongPolls(const EventBuffer &events, LiveState &state, Callbacks callbacks);

    /// Answers a read that may wait, immediately if possible, otherwise later.
    [[nodiscard]] std::optional<Response> begin(quint64 token, Read &&read, Clock::time_point now);
    void clientDisconnected(quint64 token);

    /// Call this after events were added to the buffer.
    void eventsAdded(Clock::time_point now);
    /// Processes the states that Callbacks::requestStates() has requested.
    void receiveStates(const HookSelection &hooks, const ShownHookStates &states, Clock::time_point now);
    [[nodiscard]] std::optional<Clock::time_point> nextDeadline() const;
    void deadlineReached(Clock::time_point now);
    void endWait(quint64 token, Clock::time_point now); ///< Answers a waiting read now.
    void endAllWaits(Clock::time_point now);
    /// Refuses the reads of clients whose tokens are not current any more.
    void endOutdated(const std::function<bool(const TokenPointer &)> &isCurrent);
    /// Answers all reads as if their time were over, and new ones immediately. A 304 is correct and makes the client
    /// ask again, if possible at another node.
    void drain();

private:
    struct Waiting {
        Read read;
        Clock::time_point deadline; ///< Earlier than `end` while the node lacks Read::seen.
        Clock::time_point end; ///< The end of the time that the client prefers.
        /// The response when the time is over. Only for reads that need delivery states.
        std::unique_ptr<Response> unchanged{};
    };
    using All = std::unordered_map<quint64, Waiting>;

    const Waiting &add(quint64 token, Waiting &&waiting);
    void remove(All::iterator place);
    void setDeadline(All::iterator place, Clock::time_point deadline);
    void concerns(const LiveEvent &event, std::set<quint64> &tokens) const;
    void recheck(quint64 token, Clock::time_point now);
    void answerOrWait(All::iterator place, Response &&response, Clock::time_point now);
    void timeIsUp(quint64 token, Clock::time_point now);
    void askAboutAll(Clock::time_point now);
    void requestStates(const HookSelection &hooks);

    const EventBuffer &m_events;
    LiveState &m_state;
    const Callbacks m_callbacks;
    RolloutWaits m_rolloutWaits{m_callbacks.hostsBetween};
    All m_waiting; ///< By token.
    std::set<std::pair<QByteArray, quint64>> m_byPath; ///< Reads by the text of their path and their view.
    /// The same for the blocking queries of Consul's API. They are apart, so that a refresh need not look at them.
    std::set<std::pair<QByteArray, quint64>> m_byScope;
    std::set<std::pair<Clock::time_point, quint64>> m_deadlines;
    quint64 m_position = 0; ///< Number of the last event that was processed, while there are reads.
    bool m_isDraining = false;

    /// Reads that need delivery states, by the hooks that they need.
    std::set<std::pair<HookSelection, quint64>> m_onHooks;
    std::set<HookSelection> m_asked; ///< Requests in flight.
    Clock::time_point m_nextAsking{}; ///< When to request states again, while reads need them.

    /// The last evaluation. Often many clients wait for the same response.
    struct Evaluation {
        Read read;
        Response response;
    };
    std::optional<Evaluation> m_lastEvaluation; ///< During eventsAdded() and receiveStates() only.
};

} // namespace nesoi
