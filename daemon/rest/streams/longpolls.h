// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "hooks/hookservice.h"
#include "http/requesthandler.h"
#include "live/eventbuffer.h"
#include "rest/read.h"
#include "rest/streams/rolloutwaits.h"

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <unordered_map>
#include <utility>
#include <vector>

namespace nesoi
{

struct LiveState;

/// Returns the web-hooks whose delivery states a read needs.
[[nodiscard]] HookSelection hooksOf(const Read &read);

/// The long polls of a worker's clients: reads that wait for a change (Prefer: wait), or for a version that this node
/// has not received yet (Read::seen). A read is evaluated again after each change that may concern it. It is answered
/// if the response is new for its client, or when its time is over.
///
/// An event only marks the paths that it concerns, however many reads wait there. These paths then take turns, a read
/// at a time, while Callbacks::hasTime(). So the many followers of one service do not hold up those of another.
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
        /// (requestStates()), or if a query of Consul's API needs another call.
        std::function<std::optional<Response>(const Read &)> evaluate;
        /// Returns the response with these states.
        std::function<Response(const Read &, const ShownHookStates &)> evaluateWith;
        /// Requests the delivery states of web-hooks. Their receiver calls receiveStates().
        std::function<void(const HookSelection &)> requestStates;
        std::function<void(quint64 token, Response &&)> answer;
        /// ServiceIndex::hasSeveralMasters().
        std::function<bool(const ResourcePath &service)> hasSeveralMasters = [](const ResourcePath &) { return true; };
        RolloutWaits::HostsBetween hostsBetween{};
        /// If it returns false, work stops, and nextDeadline() asks to continue.
        std::function<bool()> hasTime = [] { return true; };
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
    /// Call this with StatusService::announcedRevision() if that may have changed.
    void noteStatus(quint64 revision);
    /// Processes the states that Callbacks::requestStates() has requested.
    void receiveStates(const HookSelection &hooks, const ShownHookStates &states, Clock::time_point now);
    [[nodiscard]] std::optional<Clock::time_point> nextDeadline() const;
    void deadlineReached(Clock::time_point now);
    void endWait(quint64 token, Clock::time_point now); ///< Answers a waiting read as soon as there is time.
    void shortenWait(quint64 token, Clock::time_point now); ///< The same, but not before deadlineReached().
    void endAllWaits(Clock::time_point now);
    /// Refuses the reads of clients whose tokens are not current any more.
    void endOutdated(const std::function<bool(const TokenPointer &)> &isCurrent);
    /// Answers all reads as if their time were over, and new ones immediately. A 304 is correct and makes the client
    /// ask again, if possible at another node.
    void drain();

private:
    enum class Topic : quint8 {
        Changes, ///< Of the resource or the members of the collection at a path, without refreshes.
        Roles, ///< Changes of the service at a path that are LiveEvent::concernsRoles.
        Status, ///< Changes of the StatusBoard.
        Refreshes, ///< Of the host at a path, or of the masters of the service.
        Consul, ///< Changes in the scope of a blocking query.
    };
    using Subject = std::pair<Topic, QByteArray>; ///< With the text of a path.

    /// The last evaluation. Often many clients wait for the same response.
    struct Evaluation {
        Read read;
        Response response;
    };

    /// The reads that wait for a Subject. A pass evaluates those that began before it, so none gets a response that is
    /// older than its request.
    struct Readers {
        std::map<quint64, quint64> tokens; ///< By Waiting::number.
        quint64 passed = 0; ///< The number of the last read that this pass has evaluated.
        quint64 passEnd = 0; ///< The number of its last read; 0: there is no pass.
        bool needsAnotherPass = false;
        std::unique_ptr<Evaluation> evaluation; ///< During a pass.
    };
    using ReadersBySubject = std::map<Subject, Readers>;

    struct Waiting {
        Read read;
        Clock::time_point deadline; ///< Earlier than `end` while the node lacks Read::seen.
        Clock::time_point end; ///< The end of the time that the client prefers.
        /// The response when the time is over. Only for reads that need delivery states.
        std::unique_ptr<Response> unchanged{};
        quint64 number = 0; ///< Counts the reads in the order of their beginning.
    };
    using All = std::unordered_map<quint64, Waiting>;

    [[nodiscard]] static std::vector<Subject> subjectsOf(const Read &read);
    const Waiting &add(quint64 token, Waiting &&waiting);
    void remove(All::iterator place);
    void setDeadline(All::iterator place, Clock::time_point deadline);
    void publishState();
    [[nodiscard]] bool hasWork() const { return m_hasEvents || !m_passes.empty() || !m_woken.empty(); }
    void step(Clock::time_point now);
    void takeEvents();
    void concerns(const LiveEvent &event);
    void wake(Topic topic, QByteArrayView path);
    void wake(ReadersBySubject::iterator readers);
    void continuePass(Clock::time_point now);
    void recheck(quint64 token, std::unique_ptr<Evaluation> &last, Clock::time_point now);
    void answerOrWait(All::iterator place, Response &&response, Clock::time_point now);
    void timeIsUp(quint64 token, Clock::time_point now);
    void prepare(const Read &read);
    void askAboutAll(Clock::time_point now);
    void requestStates(const HookSelection &hooks);

    const EventBuffer &m_events;
    LiveState &m_state;
    const Callbacks m_callbacks;
    RolloutWaits m_rolloutWaits{m_callbacks.hostsBetween};
    All m_waiting; ///< By token.
    quint64 m_lastNumber = 0;
    ReadersBySubject m_readers; ///< An entry without reads stays until its pass has ended.
    std::deque<ReadersBySubject::iterator> m_passes; ///< In the order of their turns.
    std::set<quint64> m_woken; ///< Tokens of the reads that m_rolloutWaits has found. They need no pass.
    std::map<TokenPointer, int> m_accesses; ///< How many reads there are with each.
    std::set<std::pair<Clock::time_point, quint64>> m_deadlines;
    quint64 m_position = 0; ///< Number of the last event that was processed, while there are reads.
    bool m_hasEvents = false; ///< There may be later ones.
    quint64 m_statusRevision = 0;
    int m_readsOfRefreshes = 0;
    bool m_isDraining = false;

    /// Reads that need delivery states, by the hooks that they need.
    std::set<std::pair<HookSelection, quint64>> m_onHooks;
    std::set<HookSelection> m_asked; ///< Requests in flight.
    Clock::time_point m_nextAsking{}; ///< When to request states again, while reads need them.
};

} // namespace nesoi
