// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/requesthandler.h"
#include "live/eventbuffer.h"
#include "rest/streams/eventfilter.h"

#include <QByteArray>
#include <QByteArrayView>

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <unordered_map>
#include <utility>
#include <vector>

namespace nesoi
{

struct LiveState;

/// The event streams (GET /events) of a worker's clients. Clients with the same filter form a group, and its data is
/// created only once. A client that reads too slowly leaves its group, and receives the events of the buffer at its own
/// speed until it has caught up. If the buffer no longer contains what it needs, it receives `reset`. So at most one
/// chunk per client is in memory.
///
/// The work is done in rounds, and only while Callbacks::hasTime(). A round takes some events and plans what to send.
///
/// Invariants:
///  1. Between two rounds, a client in a group has received everything that it wants up to m_position. Any other client
///     has received everything up to its own position.
///  2. Nothing is sent to a blocked client.
///
/// Threads: the worker's.
class EventStreams
{
public:
    using Clock = RequestHandler::Clock;
    static constexpr auto keepAliveInterval = std::chrono::seconds(15);
    static constexpr size_t maxChunk = 128; ///< Events.

    /// The functions of HttpWorker with these names.
    struct Callbacks {
        std::function<bool(quint64 token, const QByteArray &bytes)> stream;
        std::function<void(quint64 token)> endStream;
        std::function<bool()> hasTime = [] { return true; };
        /// Authenticator::isCurrent(). A stream ends before it would get anything with an outdated token.
        std::function<bool(const TokenPointer &)> isCurrent = [](const TokenPointer &) { return true; };
    };

    EventStreams(const EventBuffer &events, LiveState &state, Callbacks callbacks);

    /// The request of a client.
    struct Subscription {
        EventFilter filter;
        QByteArray baseUrl; ///< The beginning of the client's URIs: baseUrl().
        QByteArray lastEventId{}; ///< The last event that it has received; empty: it starts with the next one.
    };
    /// Begins a stream and returns the beginning of its response.
    [[nodiscard]] Response begin(quint64 token, Subscription &&subscription, Clock::time_point now);
    /// Returns the response to HEAD: that of begin(), without a stream.
    [[nodiscard]] static Response head();
    void clientDisconnected(quint64 token);

    void eventsAdded(Clock::time_point now); ///< Call this after events were added to the buffer.
    void writable(quint64 token, Clock::time_point now);
    [[nodiscard]] std::optional<Clock::time_point> nextDeadline() const;
    void deadlineReached(Clock::time_point now);
    /// Ends the streams of clients whose tokens are not current any more.
    void endOutdated(const std::function<bool(const TokenPointer &)> &isCurrent);
    void endAll();
    void drain(); ///< Ends all streams. New ones end after their first block.

private:
    struct SubscriberGroup {
        std::set<quint64> tokens; ///< Tokens of the clients that are up to date.
        QByteArray chunk{}; ///< While a round is planned: the data to send,
        quint64 events = 0; ///< the number of events in it,
        quint64 last = 0; ///< and the number of the last one.
        int streams = 0; ///< Includes clients that are behind.
    };
    using SubscriberGroups = std::map<std::pair<EventFilter, QByteArray>, SubscriberGroup>; ///< By filter and base URL.

    struct Stream {
        SubscriberGroups::iterator group;
        quint64 position = 0; ///< Number of its last event while it is not in its group.
        bool isBlocked = false;
        Clock::time_point lastSent;
    };
    /// A step of a round.
    struct Delivery {
        quint64 token = 0;
        QByteArray bytes{}; ///< For a client in its group. Null: the client is behind, and gets its next chunk.
    };
    /// The text of one event by base URL.
    using Texts = std::map<QByteArray, QByteArray>;

    [[nodiscard]] SubscriberGroups::iterator join(EventFilter &&filter, const QByteArray &baseUrl);
    void publishState();
    [[nodiscard]] bool finishRound(Clock::time_point now);
    void planEvents();
    void addToChunks(const LiveEvent &event);
    void leaveGroups(bool onlyWithRefreshes);
    void send(quint64 token, const QByteArray &bytes, Clock::time_point now);
    void sendNext(quint64 token, Clock::time_point now);
    [[nodiscard]] QByteArray nextFor(Stream &stream);
    void planKeepAlives(Clock::time_point now);
    void endStreams(const std::function<bool(const Stream &)> &isChosen);

    const EventBuffer &m_events;
    LiveState &m_state;
    const Callbacks m_callbacks;
    std::unordered_map<quint64, Stream> m_streams; ///< By token.
    SubscriberGroups m_groups;
    /// Groups by the paths of their filters.
    std::unordered_map<QByteArray, std::set<SubscriberGroups::value_type *>> m_byPath;
    std::set<SubscriberGroups::value_type *> m_addressed; ///< While a round is planned: groups with data to send.
    std::set<quint64> m_behind; ///< Clients that are neither in their groups nor blocked.
    std::deque<Delivery> m_round; ///< What is left of it.
    quint64 m_position = 0; ///< Number of the last event that was processed, while there are streams.
    Clock::time_point m_nextKeepAlive{}; ///< No stream needs a keep-alive earlier.
    bool m_hasEvents = false; ///< There may be events after m_position.
    int m_groupsWithRefreshes = 0;
    bool m_isDraining = false;
};

// The blocks that GET /events sends (text/event-stream,
// https://html.spec.whatwg.org/multipage/server-sent-events.html).
//
// Every block has an id, an event and data. Some clients ignore an id without data, or pass it on as an empty message.

/// Returns "RUN-NUMBER".
[[nodiscard]] QByteArray eventId(const EventBuffer &events, quint64 number);
/// Returns the number in an id of this run of the node, or nothing if the id is of another run.
[[nodiscard]] std::optional<quint64> eventNumber(const EventBuffer &events, QByteArrayView id);

/// Returns the text of an event. baseUrl: the beginning of `uri`, see baseUrl().
[[nodiscard]] QByteArray eventText(const QByteArray &id, const LiveEvent &event, const QByteArray &baseUrl);
[[nodiscard]] QByteArray resetText(const QByteArray &id);
/// Tells a client that it has seen everything up to this id. This begins each stream and ends each long silence, so
/// that a client without events of its own resumes from there.
[[nodiscard]] QByteArray positionText(const QByteArray &id);

} // namespace nesoi
