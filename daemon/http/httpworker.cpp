// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/httpworker.h"

#include <QDateTime>
#include <QLocale>

#include <pthread.h>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <ctime>
#include <utility>

namespace nesoi
{

namespace
{

constexpr int eventsPerTurn = 128;
constexpr auto checkInterval = std::chrono::milliseconds(500);
constexpr auto maxSleep = std::chrono::milliseconds(3'600'000); ///< Fits into an int. Then the handler is asked again.
constexpr auto maxHandshakes = std::chrono::milliseconds(2); ///< Maximum time for handshakes before other clients come.
constexpr auto longLent = std::chrono::milliseconds(5); ///< A healthy disk never blocks a thread for this long.
constexpr auto bulkSlice = std::chrono::milliseconds(1);
constexpr auto maxBulkPause = std::chrono::milliseconds(20); ///< Between two slices, if small requests never cease.
constexpr auto roomCheckInterval = std::chrono::milliseconds(20); ///< Other workers make room without telling this one.

void passToConnection(const epoll_event &event)
{
    if (auto *connection = static_cast<HttpConnection *>(event.data.ptr); !connection->isClosed())
        connection->onEvents(event.events);
}

} // namespace

HttpWorker::HttpWorker(HttpBudget &budget, HandlerFactory makeHandler)
    : m_budget(budget)
    , m_makeHandler(std::move(makeHandler))
    , m_epoll(epoll_create1(EPOLL_CLOEXEC))
    , m_handshakes(epoll_create1(EPOLL_CLOEXEC))
    , m_batched(epoll_create1(EPOLL_CLOEXEC))
    , m_wakeUp(eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK))
    , m_readBuffer(std::make_unique<char[]>(readBufferSize))
{
    // Edge-triggered, so that each write is reported once, and the counter need not be read.
    epoll_event event{.events = EPOLLIN | EPOLLET, .data = {.ptr = nullptr}};
    epoll_ctl(m_epoll, EPOLL_CTL_ADD, m_wakeUp, &event);
    event = {.events = EPOLLIN, .data = {.ptr = &m_handshakes}};
    epoll_ctl(m_epoll, EPOLL_CTL_ADD, m_handshakes, &event);
    event.data.ptr = &m_batched;
    epoll_ctl(m_epoll, EPOLL_CTL_ADD, m_batched, &event);
    m_budget.workers.fetch_add(1, std::memory_order_relaxed);
}

HttpWorker::~HttpWorker()
{
    if (m_thread.joinable()) {
        m_mailbox->post([this] { m_stopping = true; });
        m_thread.join();
    }
    ::close(m_wakeUp);
    ::close(m_batched);
    ::close(m_handshakes);
    ::close(m_epoll);
    m_budget.workers.fetch_sub(1, std::memory_order_relaxed);
}

void HttpWorker::start(int number)
{
    m_thread = std::thread([this] { run(); });
    pthread_setname_np(m_thread.native_handle(), ("http-" + std::to_string(number)).c_str());
    m_ready.wait();
}

void HttpWorker::adopt(int descriptor, Place place)
{
    m_open.fetch_add(1, std::memory_order_relaxed);
    m_mailbox->post([this, descriptor, place] {
        m_metrics.accepted.add();
        const quint64 id = ++m_lastId;
        auto &connection = m_connections[id];
        connection = std::make_unique<HttpConnection>(*this, descriptor, id, place);
        if (place == Place::Refused)
            connection->turnAway();
    });
}

void HttpWorker::noteTurnedAway()
{
    m_mailbox->post([this] {
        m_metrics.accepted.add();
        m_metrics.count(Refusal::TooManyConnections);
    });
}

bool HttpWorker::hangs() const
{
    const auto since = m_lentSince.load(std::memory_order_relaxed);
    return since != HttpConnection::Clock::time_point{} && HttpConnection::Clock::now() - since > longLent;
}

void HttpWorker::wake()
{
    if (m_wakePending.exchange(true))
        return;
    const quint64 one = 1;
    if (write(m_wakeUp, &one, sizeof one) < 0) { } // Cannot fail, because the counter never gets near its maximum.
}

void HttpWorker::afterReading(std::function<void()> done)
{
    m_readingWaits.push_back({std::ssize(m_connections) + 3, std::move(done)}); // With m_wakeUp and two epolls.
}

bool HttpWorker::checkLoop()
{
    const bool isRunning = !m_checkPending.exchange(true) || hangs();
    wake();
    return isRunning;
}

void HttpWorker::drain()
{
    m_mailbox->post([this] {
        if (!std::exchange(m_draining, true))
            m_handler->drain(); // This comes before reading the received requests, so that new streams end at once.
    });
}

void HttpWorker::answer(quint64 token, Response &&response)
{
    if (const auto connection = m_connections.find(token); connection != m_connections.end())
        connection->second->answerLater(std::move(response));
}

void HttpWorker::review(quint64 token, Response &response)
{
    if (const auto connection = m_connections.find(token); connection != m_connections.end())
        connection->second->review(response);
}

bool HttpWorker::stream(quint64 token, const QByteArray &bytes)
{
    const auto connection = m_connections.find(token);
    return connection == m_connections.end() || connection->second->stream(bytes);
}

void HttpWorker::endStream(quint64 token)
{
    if (const auto connection = m_connections.find(token); connection != m_connections.end())
        connection->second->endStream();
}

void HttpWorker::resume(quint64 token)
{
    if (const auto connection = m_connections.find(token); connection != m_connections.end())
        connection->second->resumeIfPostponed();
}

void HttpWorker::resumeSource(quint64 token)
{
    if (const auto connection = m_connections.find(token); connection != m_connections.end())
        connection->second->resumeSource();
}

void HttpWorker::run()
{
    m_handler = m_makeHandler(*this);
    m_server = std::make_unique<HttpServer>(m_handler->rules());
    m_ready.count_down();
    std::array<epoll_event, eventsPerTurn> events{};
    while (!m_stopping) {
        const int count = epoll_wait(m_epoll, events.data(), eventsPerTurn, timeoutMs());
        bool isBusy = count == eventsPerTurn;
        const bool endsWaits = mayEndReadingWaits();
        bool isBatchDue = endsWaits || (m_nextBatch && HttpConnection::Clock::now() >= *m_nextBatch);
        bool woken = false;
        bool hasHandshakes = !m_handshakeQueue.isEmpty();
        beginSlice(); // If there is little to do, lists need not be queued.
        for (int i = 0; i < count; ++i) {
            const epoll_event &event = events[static_cast<size_t>(i)];
            if (event.data.ptr == &m_handshakes)
                hasHandshakes = true;
            else if (event.data.ptr == &m_batched)
                isBatchDue = true;
            else if (!event.data.ptr)
                woken = true;
            else
                passToConnection(event);
        }
        if (isBatchDue && readBatch())
            isBusy = true;
        m_sliceEnd = {};
        const bool hasHandshakesLeft = hasHandshakes && continueHandshakes();
        if (count >= 0 && !hasHandshakesLeft && endsWaits && mayEndReadingWaits())
            endReadingWaits(!isBusy);
        if (woken)
            takeMessages();
        if (!isBusy || HttpConnection::Clock::now() >= m_nextSlice)
            doBulkWork();
        reportDisconnects();
        m_closedConnections.clear();
    }
    for (HttpConnection *connection : connections())
        connection->close();
    reportDisconnects();
    m_closedConnections.clear();
    m_mailbox->close();
    m_server.reset();
    m_handler.reset();
}

/// Continues handshakes for a limited time, because each takes as long as a hundred requests. The event loop calls this
/// again for the others. Those that have begun come before new ones. Returns whether there may be others.
bool HttpWorker::continueHandshakes()
{
    const auto end = HttpConnection::Clock::now() + maxHandshakes;
    epoll_event event{};
    while (HttpConnection::Clock::now() < end && epoll_wait(m_handshakes, &event, 1, 0) == 1)
        passToConnection(event);
    while (!m_handshakeQueue.isEmpty()) { // At least one, so that no client can keep all new ones out.
        m_connections.at(m_handshakeQueue.takeNext(HttpConnection::Clock::now()))->beginHandshake();
        if (HttpConnection::Clock::now() >= end)
            break;
    }
    return HttpConnection::Clock::now() >= end;
}

/// Serves the connections that send keep-alives. While these are frequent, the next ones wait for the next batch.
/// Returns whether more may be ready.
bool HttpWorker::readBatch()
{
    std::array<epoll_event, eventsPerTurn> events{};
    const int count = std::max(epoll_wait(m_batched, events.data(), eventsPerTurn, 0), 0);
    std::for_each_n(events.begin(), count, passToConnection);
    const auto now = HttpConnection::Clock::now();
    const bool areFrequent = count > 1 || (count == 1 && now - m_lastBatch < batchInterval);
    if (areFrequent != m_nextBatch.has_value()) {
        epoll_event event{.events = areFrequent ? 0 : quint32(EPOLLIN), .data = {.ptr = &m_batched}};
        epoll_ctl(m_epoll, EPOLL_CTL_MOD, m_batched, &event);
    }
    m_lastBatch = now;
    m_nextBatch = areFrequent ? std::optional(count == eventsPerTurn ? now : now + batchInterval) : std::nullopt;
    return count == eventsPerTurn;
}

int HttpWorker::timeoutMs() const
{
    const auto hasWork = [](const std::deque<quint64> &queue) { return !queue.empty(); };
    if (!m_handshakeQueue.isEmpty() || std::any_of(m_queues.begin(), m_queues.begin() + Room, hasWork))
        return 0;
    auto next = m_handler->nextDeadline();
    const auto wakeBy = [&](HttpConnection::Clock::time_point time) { next = std::min(next.value_or(time), time); };
    if (!m_connections.empty())
        wakeBy(m_nextCheck);
    if (hasWork(m_queues[Room]))
        wakeBy(m_nextRoomCheck);
    if (!m_readingWaits.empty())
        wakeBy(m_handshakeQueue.retriesEnd());
    if (m_nextBatch)
        wakeBy(*m_nextBatch);
    if (!next)
        return -1;
    const auto wait = std::chrono::ceil<std::chrono::milliseconds>(*next - HttpConnection::Clock::now()).count();
    return static_cast<int>(std::clamp<qint64>(wait, 0, maxSleep.count()));
}

bool HttpWorker::mayEndReadingWaits() const
{
    return !m_readingWaits.empty() && HttpConnection::Clock::now() >= m_handshakeQueue.retriesEnd();
}

void HttpWorker::endReadingWaits(bool hasReadAll)
{
    for (ReadingWait &wait : m_readingWaits) {
        wait.eventsLeft = hasReadAll ? 0 : wait.eventsLeft - eventsPerTurn;
        if (wait.eventsLeft <= 0)
            wait.done();
    }
    std::erase_if(m_readingWaits, [](const ReadingWait &wait) { return wait.eventsLeft <= 0; });
}

/// Gives each kind of bulk work a slice of its own, so that none can starve another.
void HttpWorker::doBulkWork()
{
    const auto now = HttpConnection::Clock::now();
    if (now >= m_nextCheck)
        checkDeadlines(now);
    if (const auto next = m_handler->nextDeadline(); next && now >= *next) {
        beginSlice();
        m_handler->deadlineReached(now);
    }
    beginSlice();
    while (serveNextQueue() && hasTime()) { }
    m_nextSlice = HttpConnection::Clock::now() + maxBulkPause;
    m_sliceEnd = {};
}

void HttpWorker::beginSlice()
{
    m_sliceEnd = HttpConnection::Clock::now() + bulkSlice;
}

/// Gives the first connection of the next queue its turn. Returns false if none waits.
bool HttpWorker::serveNextQueue()
{
    for (size_t i = 0; i < QueueCount; ++i) {
        m_lastQueue = (m_lastQueue + 1) % QueueCount;
        std::deque<quint64> &queue = m_queues[m_lastQueue];
        if (queue.empty() || (m_lastQueue == Room && HttpConnection::Clock::now() < m_nextRoomCheck))
            continue;
        const auto found = m_connections.find(queue.front());
        queue.pop_front();
        if (found == m_connections.end())
            return true;
        if (m_lastQueue == ListRequests || m_lastQueue == Room)
            found->second->handleQueued();
        else
            found->second->sendQueued();
        return true;
    }
    return false;
}

/// Reports disconnected clients to the handler. Called only when no function of the handler is running.
void HttpWorker::reportDisconnects()
{
    // The handler may send to other clients now, and find that they have disconnected, too.
    while (!m_disconnected.empty()) {
        for (const quint64 token : std::exchange(m_disconnected, {}))
            m_handler->clientDisconnected(token);
    }
}

void HttpWorker::takeMessages()
{
    m_wakePending.store(false);
    m_checkPending.store(false);
    m_mailbox->runTasks();
    if (m_draining) {
        for (HttpConnection *connection : connections())
            connection->drain();
    }
    resumePostponed();
    m_handler->woken();
}

void HttpWorker::resumePostponed()
{
    if (!m_hasPostponed || m_handler->isStarting())
        return;
    m_hasPostponed = false;
    for (HttpConnection *connection : connections()) {
        if (!connection->isPrepared())
            connection->resumeIfPostponed();
    }
}

void HttpWorker::checkDeadlines(HttpConnection::Clock::time_point now)
{
    resumePostponed();
    beginSlice();
    while (!m_checks.empty() && m_checks.begin()->first <= now) {
        if (!hasTime())
            return;
        m_connections.at(m_checks.begin()->second)->checkIsDue(now);
    }
    m_nextCheck = now + checkInterval;
}

std::vector<HttpConnection *> HttpWorker::connections() const
{
    std::vector<HttpConnection *> connections;
    connections.reserve(m_connections.size());
    for (const auto &[id, connection] : m_connections)
        connections.push_back(connection.get());
    return connections;
}

/// Returns whether there is one client, and other workers for new ones.
bool HttpWorker::servesOnlyOne() const
{
    return m_open.load(std::memory_order_relaxed) == 1 && m_budget.workers.load(std::memory_order_relaxed) > 1;
}

/// Returns whether a request for a list may be handled without waiting in the queue.
bool HttpWorker::hasTimeForList(HttpConnection::Clock::time_point now) const
{
    return now < m_sliceEnd && m_queues[ListRequests].empty();
}

/// Queues a request whose response did not fit into the budget. One that was repeated keeps its place.
void HttpWorker::waitForRoom(quint64 id, bool isRepeated)
{
    std::deque<quint64> &queue = m_queues[Room];
    if (isRepeated || queue.empty())
        m_nextRoomCheck = HttpConnection::Clock::now() + roomCheckInterval;
    queue.insert(isRepeated ? queue.begin() : queue.end(), id);
}

int HttpWorker::epollOf(const HttpConnection &connection) const
{
    return connection.isHandshaking() ? m_handshakes : connection.isBatched() ? m_batched : m_epoll;
}

void HttpWorker::watch(HttpConnection &connection, quint32 events, bool first) const
{
    epoll_event event{.events = events, .data = {.ptr = &connection}};
    epoll_ctl(epollOf(connection), first ? EPOLL_CTL_ADD : EPOLL_CTL_MOD, connection.descriptor(), &event);
}

/// Closing the descriptor is not enough: epoll reports the socket as long as a starting child process has a copy.
void HttpWorker::unwatch(const HttpConnection &connection) const
{
    epoll_ctl(epollOf(connection), EPOLL_CTL_DEL, connection.descriptor(), nullptr);
}

void HttpWorker::handshakeEnded(HttpConnection &connection, quint32 events) const
{
    epoll_ctl(m_handshakes, EPOLL_CTL_DEL, connection.descriptor(), nullptr);
    watch(connection, events, true);
}

void HttpWorker::forget(HttpConnection &connection)
{
    m_open.fetch_sub(1, std::memory_order_relaxed);
    const auto found = m_connections.find(connection.id());
    m_closedConnections.push_back(std::move(found->second));
    m_connections.erase(found);
}

QByteArrayView HttpWorker::date()
{
    const qint64 now = std::time(nullptr);
    if (now != m_dateSecond) {
        m_dateSecond = now;
        m_date = QLocale::c().toString(QDateTime::currentDateTimeUtc(), u"ddd, dd MMM yyyy hh:mm:ss 'GMT'").toLatin1();
    }
    return m_date;
}

} // namespace nesoi
