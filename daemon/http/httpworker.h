// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/handshakequeue.h"
#include "http/httpbudget.h"
#include "http/httpconnection.h"
#include "http/httpmetrics.h"
#include "http/requesthandler.h"

#include <QByteArray>

#include <array>
#include <atomic>
#include <deque>
#include <functional>
#include <latch>
#include <memory>
#include <optional>
#include <set>
#include <thread>
#include <unordered_map>
#include <utility>
#include <vector>

namespace nesoi
{

/// A thread that serves connections. It waits for them with epoll, because Qt's event loop polls every descriptor in
/// each iteration, which is slow with 10,000 connections. HttpConnection reads the requests, QHttpServer routes them,
/// and the RequestHandler answers them.
///
/// Each turn of its loop serves the small requests that have arrived. Bulk work then gets a short slice of time: the
/// handler's deadlines, and the queues of lists and large responses. While more requests are ready than one turn takes,
/// such a slice comes only now and then. Frequent keep-alives of hosts are read in batches, which saves wake-ups.
///
/// A worker with a single client also writes that client's data to disk (Request::isAlone). This saves waking two other
/// threads. If the disk hangs, no other client has to wait: new clients are given to other workers.
///
/// Threads: adopt(), noteTurnedAway(), hangs(), wake(), checkLoop(), drain(), metrics() and mailbox() can be called
/// from any thread, the rest only on the worker's own.
class HttpWorker
{
public:
    using HandlerFactory = std::function<std::unique_ptr<RequestHandler>(HttpWorker &)>;

    HttpWorker(HttpBudget &budget, HandlerFactory makeHandler);
    ~HttpWorker(); ///< Closes all connections and ends the thread.
    Q_DISABLE_COPY_MOVE(HttpWorker)

    /// Starts the thread and waits until it is ready. So it cannot fail later because of a lack of descriptors. number:
    /// for the name of the thread.
    void start(int number);

    /// Takes over a connected, non-blocking descriptor whose place is already taken in the budget. With Place::Refused,
    /// the client receives a 503, and the connection is closed.
    void adopt(int descriptor, Place place);
    /// Counts a client that was disconnected without a response.
    void noteTurnedAway();
    /// Returns whether a client's write blocks the thread. Then it should get no new clients.
    [[nodiscard]] bool hangs() const;
    /// Makes the worker call the handler's woken() soon.
    void wake();
    /// Calls a function as soon as the worker has read the requests that have arrived by now. After an overload
    /// with handshakes, it also waits for the clients that have to try again.
    void afterReading(std::function<void()> done);
    /// Returns whether the event loop has run since the last call, and wakes it for the next one. A thread that waits
    /// for the disk (hangs()) counts as running: a restart does not make a disk faster.
    [[nodiscard]] bool checkLoop();
    /// Finishes the requests in flight and closes all connections. isIdle() returns whether that is done.
    void drain();
    [[nodiscard]] bool isIdle() const { return m_open.load(std::memory_order_relaxed) == 0; }
    [[nodiscard]] const HttpMetrics &metrics() const { return m_metrics; }
    [[nodiscard]] const std::shared_ptr<Mailbox> &mailbox() const { return m_mailbox; }

    /// Sends the response to a request that handle() has not answered. Does nothing if its client has disconnected. The
    /// response may begin a stream.
    void answer(quint64 token, Response &&response);
    void review(quint64 token, Response &response); ///< Calls Handling::review now, instead of in answer().
    [[nodiscard]] bool isConnected(quint64 token) const { return m_connections.contains(token); }
    /// Sends more of a stream (Response::isStream) as one chunk. Returns whether the kernel accepted all of it. If not,
    /// the rest is buffered, and nothing more must be sent before RequestHandler::writable(). Returns true if the
    /// client has disconnected. A connection is closed if its client reads nothing for HttpLimits::requestTimeoutMs, or
    /// if its buffered data exceeds HttpLimits::maxOutputBuffered. RequestHandler::clientDisconnected() reports that.
    bool stream(quint64 token, const QByteArray &bytes);
    /// Ends a stream after all its data, including buffered data. Its connection can then serve the next request.
    void endStream(quint64 token);
    void resume(quint64 token); ///< Ends the wait of RequestHandler::prepare().
    void resumeSource(quint64 token); ///< Reply::resume()
    /// Returns whether the slice for bulk work lasts.
    [[nodiscard]] bool hasTime() const { return HttpConnection::Clock::now() < m_sliceEnd; }

private:
    friend class HttpConnection;
    static constexpr size_t readBufferSize = 64 * 1024;
    static constexpr std::chrono::milliseconds batchInterval{20};

    /// The queues of connections with bulk work. They take turns, and so do the connections in each.
    enum Queue : quint8 {
        ListRequests,
        ResourceOutput, ///< The next step of a large response.
        ListOutput,
        Room, ///< Requests whose responses did not fit into the budget.
        QueueCount
    };
    /// A call of afterReading().
    struct ReadingWait {
        qint64 eventsLeft = 0; ///< epoll reports ready sockets in turn. So after this many events, each had its turn.
        std::function<void()> done;
    };

    void run();
    [[nodiscard]] int timeoutMs() const; ///< Time until the next deadline; −1: none.
    [[nodiscard]] bool continueHandshakes();
    [[nodiscard]] bool readBatch();
    [[nodiscard]] bool mayEndReadingWaits() const;
    void endReadingWaits(bool hasReadAll);
    void doBulkWork();
    void beginSlice();
    [[nodiscard]] bool serveNextQueue();
    void resumePostponed();
    void takeMessages();
    void checkDeadlines(HttpConnection::Clock::time_point now);
    void reportDisconnects();
    /// Returns a copy, because the caller may close some of them.
    [[nodiscard]] std::vector<HttpConnection *> connections() const;

    // For HttpConnection
    [[nodiscard]] bool servesOnlyOne() const;
    [[nodiscard]] bool hasTimeForList(HttpConnection::Clock::time_point now) const;
    void waitForRoom(quint64 id, bool isRepeated);
    [[nodiscard]] int epollOf(const HttpConnection &connection) const;
    void watch(HttpConnection &connection, quint32 events, bool first) const;
    void unwatch(const HttpConnection &connection) const;
    void handshakeEnded(HttpConnection &connection, quint32 events) const;
    void forget(HttpConnection &connection);
    [[nodiscard]] QByteArrayView date();

    HttpBudget &m_budget;
    HandlerFactory m_makeHandler;
    HttpMetrics m_metrics;
    const std::shared_ptr<Mailbox> m_mailbox = std::make_shared<Mailbox>(*this);
    std::atomic<int> m_open{0};
    /// Since when the thread has been writing a client's data; the epoch if it is not.
    std::atomic<HttpConnection::Clock::time_point> m_lentSince{};

    int m_epoll = -1;
    int m_handshakes = -1; ///< Another epoll, for connections that are not encrypted yet. m_epoll contains it.
    int m_batched = -1; ///< The same for HttpConnection::isBatched().
    int m_wakeUp = -1; ///< An eventfd.
    std::thread m_thread;
    std::latch m_ready{1};

    std::atomic<bool> m_wakePending{false};
    std::atomic<bool> m_checkPending{false}; ///< The event loop has not run since checkLoop().

    // On the worker's thread only
    std::unique_ptr<HttpServer> m_server;
    std::unique_ptr<RequestHandler> m_handler;
    std::unordered_map<quint64, std::unique_ptr<HttpConnection>> m_connections;
    /// Freed when nothing on the stack uses them.
    std::vector<std::unique_ptr<HttpConnection>> m_closedConnections;
    std::vector<quint64> m_disconnected; ///< Tokens that were not yet passed to RequestHandler::clientDisconnected().
    std::array<std::deque<quint64>, QueueCount> m_queues; ///< Ids; their connections may have been closed.
    size_t m_lastQueue = 0;
    HandshakeQueue m_handshakeQueue; ///< Has only open connections.
    HttpConnection::Clock::time_point m_sliceEnd{};
    HttpConnection::Clock::time_point m_nextSlice{}; ///< Bulk work waits for small requests no longer than this.
    HttpConnection::Clock::time_point m_nextRoomCheck{};
    HttpConnection::Clock::time_point m_lastBatch{};
    std::optional<HttpConnection::Clock::time_point> m_nextBatch; ///< Until then, m_epoll does not report m_batched.
    std::vector<ReadingWait> m_readingWaits;
    /// When to look at the deadline of which connection. The deadline may have become later meanwhile.
    std::set<std::pair<HttpConnection::Clock::time_point, quint64>> m_checks;
    quint64 m_lastId = 0;
    bool m_hasPostponed = false; ///< A connection may have a postponed request.
    bool m_draining = false;
    bool m_stopping = false;
    std::unique_ptr<char[]> m_readBuffer;
    HttpConnection::Clock::time_point m_nextCheck{};
    qint64 m_dateSecond = 0;
    QByteArray m_date;
};

} // namespace nesoi
