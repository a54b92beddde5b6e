// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Needs: long

#include "http/httpworker.h"
#include "needs.h"
#include "nodeprocess.h"
#include "rawclient.h"

#include <QDir>
#include <QFile>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <deque>
#include <functional>
#include <future>
#include <map>
#include <mutex>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

#include <netinet/in.h>
#include <openssl/ssl.h>
#include <poll.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

namespace tst_httpworker
{

using namespace nesoi;
using namespace std::chrono_literals;

namespace
{

using Clock = std::chrono::steady_clock;

constexpr qsizetype tooMuch = 24 * 1024 * 1024; ///< More bytes than the kernel buffers for a client that does not read.

/// The calls of the handler, in order. Outlives the handler.
///
/// Threads: any.
class Log
{
public:
    void note(const QByteArray &what, quint64 token = 0)
    {
        const std::lock_guard lock(m_mutex);
        m_entries[what].push_back(token);
        ++m_counts[what];
        m_changed.notify_all();
    }
    /// Waits for the next unread call of this kind and returns its token.
    [[nodiscard]] std::optional<quint64> next(const QByteArray &what)
    {
        std::unique_lock lock(m_mutex);
        std::deque<quint64> &entries = m_entries[what];
        if (!m_changed.wait_for(lock, std::chrono::milliseconds(testPatienceMs), [&] { return !entries.empty(); }))
            return std::nullopt;
        const quint64 token = entries.front();
        entries.pop_front();
        return token;
    }
    [[nodiscard]] int count(const QByteArray &what)
    {
        const std::lock_guard lock(m_mutex);
        return m_counts[what];
    }

private:
    std::mutex m_mutex;
    std::condition_variable m_changed;
    std::map<QByteArray, std::deque<quint64>> m_entries;
    std::map<QByteArray, int> m_counts;
};

/// A handler that does what the target says: "/stream?BEGINNING", "/large" (a stream with a beginning that the kernel
/// does not accept), "/wait" (the test responds later), "/poll" (much later). Any other target is its own response.
/// "/keep" counts as a keep-alive.
class TestHandler : public RequestHandler
{
public:
    explicit TestHandler(Log &log)
        : m_log(log)
    {
    }

    std::optional<Response> handle(const Request &request, Handling &handling) override
    {
        m_log.note("handle", request.token);
        if (m_isInTask)
            m_log.note("handle within a call");
        handling.isLongPoll = request.head.target == "/poll";
        handling.isKeepAlive = request.head.target == "/keep";
        wasKeepAlive = handling.isKeepAlive;
        if (request.head.target == "/wait" || handling.isLongPoll)
            return std::nullopt;
        Response response{.contentType = "text/plain", .body = request.head.target.toByteArray()};
        response.isStream = request.head.target.startsWith("/stream") || request.head.target == "/large";
        if (request.head.target == "/large")
            response.body = QByteArray(tooMuch, 'L');
        else if (response.isStream)
            response.body = response.body.sliced(qMin(response.body.size(), std::ssize("/stream?") - 1));
        return response;
    }
    void woken() override
    {
        for (const auto &task : takeTasks()) {
            m_isInTask = true;
            task();
            m_isInTask = false;
        }
    }
    void clientDisconnected(quint64 token) override
    {
        if (m_isInTask)
            m_log.note("gone within a call");
        m_log.note("gone", token);
    }
    void clientHalfClosed(quint64 token) override
    {
        m_log.note(m_isInTask ? "said all within a call" : "said all", token);
    }
    void writable(quint64 token) override { m_log.note(m_isInTask ? "writable within a call" : "writable", token); }
    [[nodiscard]] std::optional<Clock::time_point> nextDeadline() const override
    {
        m_log.note("nextTime");
        return due;
    }
    void deadlineReached(Clock::time_point now) override
    {
        wasEarly = wasEarly || !due || now < *due || Clock::now() < *due;
        due.reset();
        if (onDeadline)
            onDeadline();
        m_log.note("deadlineReached");
    }
    void drain() override
    {
        m_log.note("drain");
        if (onDrain)
            onDrain();
    }

    void post(std::function<void()> task)
    {
        const std::lock_guard lock(m_mutex);
        m_tasks.push_back(std::move(task));
    }

    std::atomic<bool> wasKeepAlive = false; ///< The latest request was one.

    // On the worker's thread
    std::optional<Clock::time_point> due;
    bool wasEarly = false;
    std::function<void()> onDeadline;
    std::function<void()> onDrain;

private:
    [[nodiscard]] std::vector<std::function<void()>> takeTasks()
    {
        const std::lock_guard lock(m_mutex);
        return std::exchange(m_tasks, {});
    }

    Log &m_log;
    std::mutex m_mutex;
    std::vector<std::function<void()>> m_tasks;
    bool m_isInTask = false;
};

/// A worker with a TestHandler and a port for its clients.
class Stage
{
public:
    explicit Stage(const HttpLimits &limits = {})
        : m_listening(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0))
    {
        budget.limits = limits;
        sockaddr_in address{};
        address.sin_family = AF_INET;
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        std::ignore = bind(m_listening, reinterpret_cast<const sockaddr *>(&address), sizeof address);
        listen(m_listening, 16);
        socklen_t size = sizeof address;
        getsockname(m_listening, reinterpret_cast<sockaddr *>(&address), &size);
        m_port = ntohs(address.sin_port);
        worker = std::make_unique<HttpWorker>(budget, [this](HttpWorker &) {
            auto made = std::make_unique<TestHandler>(log);
            handler = made.get();
            return made;
        });
        worker->start(0);
    }
    ~Stage()
    {
        worker.reset();
        close(m_listening);
    }
    Q_DISABLE_COPY_MOVE(Stage)

    /// firstBytes: they arrive before the worker has the connection.
    [[nodiscard]] RawClient connect(QByteArrayView firstBytes = {})
    {
        RawClient client(m_port);
        client.send(firstBytes);
        accept();
        return client;
    }
    /// The same for tests with thousands of clients: only a descriptor.
    [[nodiscard]] int connectBare()
    {
        const int client = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        sockaddr_in address{};
        address.sin_family = AF_INET;
        address.sin_port = htons(m_port);
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        if (::connect(client, reinterpret_cast<const sockaddr *>(&address), sizeof address) == 0)
            accept();
        return client;
    }

    /// Runs a function on the worker's thread and waits for it.
    void run(const std::function<void()> &task)
    {
        std::promise<void> done;
        handler.load()->post([&] {
            task();
            done.set_value();
        });
        worker->wake();
        done.get_future().wait();
    }
    [[nodiscard]] bool stream(quint64 token, const QByteArray &bytes)
    {
        bool all = false;
        run([&] { all = worker->stream(token, bytes); });
        return all;
    }
    void endStream(quint64 token)
    {
        run([&] { worker->endStream(token); });
    }
    void answer(quint64 token, const QByteArray &body)
    {
        run([&] { worker->answer(token, {.body = body}); });
    }
    [[nodiscard]] quint64 refusals(Refusal refusal) const
    {
        return worker->metrics().refusals[static_cast<size_t>(refusal)].value();
    }
    [[nodiscard]] quint64 openStreams() const
    {
        return worker->metrics().streamsBegun.value() - worker->metrics().streamsEnded.value();
    }

    Log log;
    HttpBudget budget;
    std::unique_ptr<HttpWorker> worker;
    std::atomic<TestHandler *> handler{nullptr};
    int newestSocket = -1; ///< The worker owns it.

private:
    void accept()
    {
        budget.connections.fetch_add(1);
        newestSocket = accept4(m_listening, nullptr, nullptr, SOCK_NONBLOCK | SOCK_CLOEXEC);
        worker->adopt(newestSocket, Place::Client);
    }

    int m_listening;
    quint16 m_port = 0;
};

/// Returns the content of the next chunk; empty for the last one. Returns nothing if none arrives or it is malformed.
std::optional<QByteArray> readChunk(RawClient &client)
{
    const auto size = client.readLine();
    bool isNumber = false;
    const qsizetype count = size ? size->toLongLong(&isNumber, 16) : 0;
    if (!isNumber)
        return std::nullopt;
    auto content = client.readBytes(count);
    return client.readLine() == "" ? content : std::nullopt;
}

/// Begins a stream, reads its head and returns its token.
quint64 beginStream(Stage &stage, RawClient &client)
{
    const auto head = client.request("GET", "/stream");
    return head && head->status == 200 ? stage.log.next("handle").value_or(0) : 0;
}

QByteArray bodyOf(const std::optional<RawResponse> &response)
{
    return response ? response->body : QByteArray();
}

/// Returns clients that have sent a keep-alive. They are more than a worker reads in one turn.
std::deque<RawClient> batchedClients(Stage &stage)
{
    std::deque<RawClient> clients;
    for (int i = 0; i < 300; ++i)
        std::ignore = clients.emplace_back(stage.connect()).request("POST", "/keep");
    return clients;
}

/// Returns whether a keep-alive that follows two others waits for the next batch. A slow machine only adds to the wait.
bool waitsForNextBatch(Stage &stage, std::deque<RawClient> &clients)
{
    Clock::time_point sentAt;
    stage.run([&] {
        clients[0].send(RawClient::requestBytes("POST", "/keep"));
        clients[1].send(RawClient::requestBytes("POST", "/keep"));
        sentAt = Clock::now();
    });
    return clients[0].readResponse() && clients[1].readResponse() && clients[2].request("POST", "/keep")
        && Clock::now() - sentAt >= 20ms;
}

bool enableTls(Stage &stage)
{
    const QTemporaryDir folder;
    return createCertificate(folder.path())
        && !stage.budget.tls.load(folder.filePath(QStringLiteral("cert.pem")),
                                  folder.filePath(QStringLiteral("key.pem")));
}

QByteArray clientHello()
{
    const std::unique_ptr<SSL_CTX, TlsDeleter> context(SSL_CTX_new(TLS_client_method()));
    const TlsSession client(SSL_new(context.get()));
    SSL_set_bio(client.get(), BIO_new(BIO_s_mem()), BIO_new(BIO_s_mem()));
    SSL_connect(client.get());
    std::array<char, 4096> bytes{};
    return {bytes.data(), BIO_read(SSL_get_wbio(client.get()), bytes.data(), int(bytes.size()))};
}

/// Returns clients that have begun a handshake. They are more than a worker serves in twenty turns. Call it on the
/// worker's thread, so that they all arrive at once.
std::deque<RawClient> crowdWithHellos(Stage &stage)
{
    const QByteArray hello = clientHello();
    std::deque<RawClient> clients;
    for (int i = 0; i < 400; ++i)
        clients.push_back(stage.connect(hello));
    return clients;
}

/// Calls a function after each turn of the worker, until it returns false. Call it on the worker's thread.
void afterEachTurn(Stage &stage, std::function<bool()> function)
{
    TestHandler *handler = stage.handler;
    handler->due = Clock::now();
    handler->onDeadline = [handler, function = std::move(function)] {
        if (function())
            handler->due = Clock::now();
    };
}

/// Returns whether an epoll instance of this process reports events for this descriptor.
bool isWatched(int descriptor)
{
    const QFileInfoList files = QDir(QStringLiteral("/proc/self/fdinfo")).entryInfoList(QDir::Files);
    return std::ranges::any_of(files, [descriptor](const QFileInfo &info) {
        QFile file(info.filePath());
        return file.open(QIODevice::ReadOnly)
            && file.readAll().simplified().contains("tfd: " + QByteArray::number(descriptor) + ' ');
    });
}

qint64 residentBytes()
{
    QFile file(QStringLiteral("/proc/self/statm"));
    return file.open(QIODevice::ReadOnly) ? file.readAll().split(' ').value(1).toLongLong() * sysconf(_SC_PAGESIZE) : 0;
}

} // namespace

/// Tests streams, delayed responses, and clients that disconnect meanwhile.
class TestHttpWorker : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    // This is the first test, because it measures memory: other tests leave memory that would be reused.
    void thousandsOfThemCostLittle();

    void partsComeAsChunks();
    void anEmptyPartIsNoEnd();
    void aLaterAnswerMayBeAStream();
    void http10IsEndedByTheConnection();
    void headIsAnsweredWithoutAStream();
    void closesAfterAStreamWhereTheClientAsked();
    void aClosedSocketIsForgottenWhileAChildProcessHasACopy();

    void batchedConnectionsServeAllRequests();
    void afterReadingWaitsForAllBatches();
    void aClientThatHasGivenUpGetsNoHandshake();
    void begunHandshakesComeBeforeNewOnes();
    void handshakesThatHaveWaitedForLongComeLast();
    void afterReadingWaitsForRetriesAfterAnOverload();

    void aRestIsKeptUntilItIsRead();
    void whatIsSentBehindALargeBeginningComesBehindIt();
    void anEndComesBehindARest();
    void slowReadersAreClosed();
    void slowReadersCountIfTheKernelClosesFirst();
    void streamsWithNothingToReadAreNot();
    void restsBeyondTheBudgetAreClosed();

    void aClientThatLeavesItsStreamIsGoneOnce_data();
    void aClientThatLeavesItsStreamIsGoneOnce();
    void aClientThatPipelinedAndLeftIsGone();
    void aClientThatResetsWhileItWaitsIsGoneOnce();
    void aClientThatSaysNoMoreMayWaitForItsAnswer();
    void answeredClientsAreNotReportedAsDisconnected();
    void allAreGoneWhenTheWorkerEnds();

    void whatIsPipelinedBehindAStreamComesAfterIt_data();
    void whatIsPipelinedBehindAStreamComesAfterIt();
    void theHandlerIsNotCalledFromWithinItsOwnCalls();

    void drainsOnce();
    void streamsAreEndedBehindTheirRestWhenDrained();

    void timePassesWhenAskedFor();
    void timeMayBeChangedByAnyCall();
    void anIdleWorkerSleeps();
};

void TestHttpWorker::partsComeAsChunks()
{
    Stage stage;
    RawClient client = stage.connect();
    const auto head = client.request("GET", "/stream?hello");
    QVERIFY(head);
    QCOMPARE(head->status, 200);
    QCOMPARE(head->field("Transfer-Encoding"), "chunked");
    QVERIFY(head->field("Content-Length").isNull());
    QVERIFY(head->field("Connection").isNull());
    QCOMPARE(readChunk(client), "hello");
    const quint64 token = *stage.log.next("handle");
    QTRY_COMPARE(stage.openStreams(), 1U);
    for (const QByteArray &part : {QByteArray("a"), QByteArray("event: x\r\n\r\n"), QByteArray(70'000, 'z')}) {
        QVERIFY(stage.stream(token, part));
        QCOMPARE(readChunk(client), part);
    }
    stage.endStream(token);
    QCOMPARE(readChunk(client), "");
    QCOMPARE(stage.openStreams(), 0U);
    QCOMPARE(bodyOf(client.request("GET", "/next")), "/next");
    QVERIFY(stage.stream(token, "not received"));
    stage.endStream(token);
    QCOMPARE(bodyOf(client.request("GET", "/last")), "/last");
    QCOMPARE(stage.log.count("gone"), 0);
}

void TestHttpWorker::anEmptyPartIsNoEnd()
{
    Stage stage;
    RawClient client = stage.connect();
    const quint64 token = beginStream(stage, client);
    QVERIFY(stage.stream(token, {}));
    QVERIFY(stage.stream(token, "more"));
    QCOMPARE(readChunk(client), "more");
}

void TestHttpWorker::aLaterAnswerMayBeAStream()
{
    Stage stage;
    RawClient client = stage.connect();
    QVERIFY(client.send(RawClient::requestBytes("GET", "/wait")));
    const quint64 token = *stage.log.next("handle");
    stage.run([&] {
        Response response{.body = "first"};
        response.isStream = true;
        stage.worker->answer(token, std::move(response));
        stage.worker->stream(token, "second");
        stage.worker->endStream(token);
    });
    QCOMPARE(client.readResponse()->field("Transfer-Encoding"), "chunked");
    QCOMPARE(readChunk(client), "first");
    QCOMPARE(readChunk(client), "second");
    QCOMPARE(readChunk(client), "");
}

void TestHttpWorker::http10IsEndedByTheConnection()
{
    Stage stage;
    RawClient client = stage.connect();
    QVERIFY(client.send("GET /stream?one, HTTP/1.0\r\nConnection: keep-alive\r\n\r\n"));
    const auto head = client.readResponse();
    QVERIFY(head);
    QVERIFY(head->field("Transfer-Encoding").isNull());
    QVERIFY(head->field("Content-Length").isNull());
    QCOMPARE(head->field("Connection"), "close");
    const quint64 token = *stage.log.next("handle");
    QVERIFY(stage.stream(token, "two"));
    QCOMPARE(client.readBytes(7), "one,two");
    stage.endStream(token);
    QVERIFY(!client.hasInput());
    QCOMPARE(client.waitForEnd(), RawClient::End::Closed);
}

void TestHttpWorker::headIsAnsweredWithoutAStream()
{
    Stage stage;
    {
        RawClient client = stage.connect();
        const auto head = client.request("HEAD", "/stream?hello");
        QVERIFY(head->field("Transfer-Encoding").isNull());
        QCOMPARE(stage.openStreams(), 0U);
        const quint64 token = *stage.log.next("handle");
        QVERIFY(stage.stream(token, "not received"));
        QVERIFY(!client.readBytes(1));
        QVERIFY(!client.isOpen());
    }
    QTRY_VERIFY(stage.worker->isIdle());
    stage.run([] {});
    QCOMPARE(stage.log.count("gone"), 0);
}

void TestHttpWorker::closesAfterAStreamWhereTheClientAsked()
{
    Stage stage;
    RawClient client = stage.connect();
    const auto head = client.request("GET", "/stream?hello", {}, "Connection: close\r\n");
    QCOMPARE(head->field("Transfer-Encoding"), "chunked");
    QCOMPARE(head->field("Connection"), "close");
    stage.endStream(*stage.log.next("handle"));
    QCOMPARE(readChunk(client), "hello");
    QCOMPARE(readChunk(client), "");
    QCOMPARE(client.waitForEnd(), RawClient::End::Closed);
}

void TestHttpWorker::aClosedSocketIsForgottenWhileAChildProcessHasACopy()
{
    Stage stage;
    std::optional<RawClient> client = stage.connect();
    const int copy = dup(stage.newestSocket);
    const auto closeCopy = qScopeGuard([copy] { close(copy); });
    QCOMPARE(bodyOf(client->request("GET", "/first")), "/first");
    QVERIFY(isWatched(stage.newestSocket));
    client.reset();
    QTRY_COMPARE(stage.budget.connections.load(), 0);
    QVERIFY(!isWatched(stage.newestSocket));
}

void TestHttpWorker::batchedConnectionsServeAllRequests()
{
    Stage stage;
    std::deque<RawClient> clients = batchedClients(stage);
    QVERIFY(waitsForNextBatch(stage, clients));
    for (const char *target : {"/keep", "/other", "/keep", "/keep"}) {
        for (RawClient &client : clients)
            QVERIFY(client.send(RawClient::requestBytes("POST", target)));
        for (RawClient &client : clients)
            QCOMPARE(bodyOf(client.readResponse()), target);
    }
    clients = batchedClients(stage);
    QCOMPARE(bodyOf(clients[0].request("PUT", "/long", QByteArray(200'000, 'x'))), "/long");
    QVERIFY(beginStream(stage, clients[1]) != 0);
    clients.clear();
    QTRY_VERIFY(stage.worker->isIdle());
}

void TestHttpWorker::afterReadingWaitsForAllBatches()
{
    Stage stage;
    std::deque<RawClient> clients = batchedClients(stage);
    RawClient other = stage.connect();
    std::atomic<int> handled = 0;
    stage.run([&] {
        for (RawClient &client : clients)
            client.send(RawClient::requestBytes("POST", "/keep"));
        other.send(RawClient::requestBytes("GET", "/other"));
        stage.worker->afterReading([&] { handled = stage.log.count("handle"); });
    });
    QTRY_VERIFY(handled > 0);
    QCOMPARE(handled.load(), 2 * std::ssize(clients) + 1);
    // The keep-alives did wait in batches: the request that was sent after them has overtaken some.
    QVERIFY(stage.handler.load()->wasKeepAlive);
}

void TestHttpWorker::aClientThatHasGivenUpGetsNoHandshake()
{
    NEEDS("openssl");
    Stage stage;
    QVERIFY(enableTls(stage));
    RawClient client = stage.connect();
    stage.run([&] {
        client.send(clientHello());
        client.finishSending();
    });
    QVERIFY(!client.readBytes(1));
    QTRY_VERIFY(stage.worker->isIdle());
    QVERIFY(stage.connect(clientHello()).readBytes(1));
}

void TestHttpWorker::begunHandshakesComeBeforeNewOnes()
{
    NEEDS("openssl");
    Stage stage;
    QVERIFY(enableTls(stage));
    RawClient begun = stage.connect(clientHello());
    QVERIFY(begun.readBytes(1));
    std::deque<RawClient> crowd;
    stage.run([&] {
        crowd = crowdWithHellos(stage);
        afterEachTurn(stage, [&] {
            const auto served = std::ranges::count_if(crowd, &RawClient::hasInput);
            const bool isRefused = stage.refusals(Refusal::Tls) > 0;
            if (isRefused)
                stage.log.note("served before", quint64(served));
            else if (served > 0)
                begun.send("a wrong second message");
            return !isRefused;
        });
    });
    QVERIFY(stage.log.next("served before").value_or(crowd.size()) < crowd.size());
    crowd.clear(); // Most of them are still in the queue.
    QTRY_VERIFY(stage.worker->isIdle());
}

void TestHttpWorker::handshakesThatHaveWaitedForLongComeLast()
{
    const Clock::time_point now = Clock::now();
    HandshakeQueue queue;
    queue.add(1, now - 400ms);
    QCOMPARE(queue.takeNext(now), 1U);
    QVERIFY(queue.retriesEnd() < now);
    for (const quint64 age : {2900U, 600U, 400U, 300U, 10U})
        queue.add(age, now - std::chrono::milliseconds(age));
    queue.remove(300, now - 300ms);
    for (const quint64 age : {400U, 10U, 600U, 2900U})
        QCOMPARE(queue.takeNext(now), age);
    QVERIFY(queue.isEmpty());
    QVERIFY(queue.retriesEnd() > now);
}

void TestHttpWorker::afterReadingWaitsForRetriesAfterAnOverload()
{
    NEEDS("openssl");
    Stage stage;
    QVERIFY(enableTls(stage));
    const Clock::time_point start = Clock::now();
    std::deque<RawClient> crowd;
    stage.run([&] {
        crowd = crowdWithHellos(stage);
        afterEachTurn(stage, [&stage, turn = 0]() mutable {
            if (++turn < 10)
                return true;
            std::this_thread::sleep_for(HandshakeQueue::longWait);
            stage.worker->afterReading([&stage] { stage.log.note("has read"); });
            return false;
        });
    });
    QVERIFY(stage.log.next("has read"));
    QVERIFY(Clock::now() - start >= HandshakeQueue::retryTime);
    for (RawClient &client : crowd)
        QVERIFY(client.readBytes(1));
}

void TestHttpWorker::aRestIsKeptUntilItIsRead()
{
    Stage stage;
    RawClient client = stage.connect();
    const quint64 token = beginStream(stage, client);
    const QByteArray large(tooMuch, 'x');
    QVERIFY(!stage.stream(token, large));
    QVERIFY(stage.budget.outputBuffered > 0);
    QCOMPARE(stage.log.count("writable"), 0);
    QCOMPARE(readChunk(client), large);
    QCOMPARE(stage.log.next("writable"), token);
    QCOMPARE(stage.budget.outputBuffered, 0);
    QVERIFY(stage.stream(token, "more"));
    QCOMPARE(readChunk(client), "more");
    stage.endStream(token);
    QCOMPARE(readChunk(client), "");
    QCOMPARE(stage.log.count("writable"), 1);
    QCOMPARE(stage.log.count("writable within a call"), 0);
}

void TestHttpWorker::whatIsSentBehindALargeBeginningComesBehindIt()
{
    Stage stage;
    RawClient client = stage.connect();
    QVERIFY(client.request("GET", "/large"));
    const quint64 token = *stage.log.next("handle");
    QVERIFY(!stage.stream(token, "more"));
    QCOMPARE(readChunk(client), QByteArray(tooMuch, 'L'));
    QCOMPARE(readChunk(client), "more");
    QCOMPARE(stage.log.next("writable"), token);
}

void TestHttpWorker::anEndComesBehindARest()
{
    Stage stage;
    RawClient client = stage.connect();
    const quint64 token = beginStream(stage, client);
    const QByteArray large(tooMuch, 'x');
    QVERIFY(!stage.stream(token, large));
    stage.endStream(token);
    QVERIFY(client.send(RawClient::requestBytes("GET", "/next")));
    QCOMPARE(readChunk(client), large);
    QCOMPARE(readChunk(client), "");
    QCOMPARE(bodyOf(client.readResponse()), "/next");
    QCOMPARE(stage.log.count("writable"), 0);
    QCOMPARE(stage.log.count("gone"), 0);
}

void TestHttpWorker::slowReadersAreClosed()
{
    Stage stage({.requestTimeoutMs = 200});
    RawClient client = stage.connect();
    const quint64 token = beginStream(stage, client);
    const auto begin = Clock::now();
    QVERIFY(!stage.stream(token, QByteArray(tooMuch, 'x')));
    QCOMPARE(stage.log.next("gone"), token);
    QVERIFY(Clock::now() - begin >= 200ms);
    QCOMPARE(stage.refusals(Refusal::SlowReader), 1U);
    QCOMPARE(stage.budget.outputBuffered, 0);
    QCOMPARE(stage.openStreams(), 0U);
    QVERIFY(client.waitForEnd() != RawClient::End::StillOpen);
    QCOMPARE(stage.log.count("writable"), 0);
}

void TestHttpWorker::slowReadersCountIfTheKernelClosesFirst()
{
    Stage stage({.requestTimeoutMs = 200});
    RawClient client = stage.connect();
    const quint64 token = beginStream(stage, client);
    stage.run([&] {
        // This is the end of a turn, so the worker sees the error before it checks the deadlines of connections.
        stage.handler.load()->due = Clock::now();
        stage.handler.load()->onDeadline = [&stage, token] {
            std::ignore = stage.worker->stream(token, QByteArray(tooMuch, 'x'));
            pollfd connection{.fd = stage.newestSocket, .events = 0, .revents = 0};
            if (poll(&connection, 1, testPatienceMs) == 1)
                stage.log.note("closed by the kernel");
        };
    });
    QVERIFY(stage.log.next("closed by the kernel"));
    QCOMPARE(stage.log.next("gone"), token);
    QCOMPARE(stage.refusals(Refusal::SlowReader), 1U);
}

void TestHttpWorker::streamsWithNothingToReadAreNot()
{
    Stage stage({.requestTimeoutMs = 100, .idleTimeoutMs = 100});
    RawClient streaming = stage.connect(RawClient::requestBytes("GET", "/stream"));
    QVERIFY(streaming.readResponse());
    const quint64 token = *stage.log.next("handle");
    RawClient waiting = stage.connect(RawClient::requestBytes("GET", "/wait"));
    const quint64 open = *stage.log.next("handle");
    for (int i = 0; i < 3; ++i) { // Other clients are closed because they are idle, one after the other.
        RawClient idle = stage.connect();
        QCOMPARE(idle.waitForEnd(), RawClient::End::Closed);
    }
    QVERIFY(stage.stream(token, "still here"));
    QCOMPARE(readChunk(streaming), "still here");
    stage.answer(open, "at last");
    QCOMPARE(bodyOf(waiting.readResponse()), "at last");
    QCOMPARE(stage.log.count("gone"), 0);
}

void TestHttpWorker::restsBeyondTheBudgetAreClosed()
{
    Stage stage({.maxOutputBuffered = 1'000'000});
    RawClient client = stage.connect();
    const quint64 token = beginStream(stage, client);
    QVERIFY(stage.stream(token, QByteArray(tooMuch, 'x'))); // No data is kept.
    QCOMPARE(stage.log.next("gone"), token);
    QCOMPARE(stage.refusals(Refusal::OutputBudget), 1U);
    QCOMPARE(stage.budget.outputBuffered, 0);
    QCOMPARE(stage.log.count("gone within a call"), 0);

    RawClient other = stage.connect(); // A beginning that is too large is refused like any response.
    const auto refused = other.request("GET", "/large");
    QCOMPARE(refused->status, 503);
    QCOMPARE(refused->field("Connection"), "close");
    QCOMPARE(stage.log.next("gone"), stage.log.next("handle"));
    QCOMPARE(stage.log.count("gone"), 2);
}

void TestHttpWorker::aClientThatLeavesItsStreamIsGoneOnce_data()
{
    QTest::addColumn<QByteArray>("how");
    QTest::addColumn<bool>("hasRest");
    for (const bool hasRest : {false, true}) {
        for (const char *how : {"closes", "resets", "says no more"})
            QTest::addRow("%s%s", how, hasRest ? ", with a rest to read" : "") << QByteArray(how) << hasRest;
    }
}

void TestHttpWorker::aClientThatLeavesItsStreamIsGoneOnce()
{
    QFETCH(QByteArray, how);
    QFETCH(bool, hasRest);
    Stage stage;
    std::optional<RawClient> client(stage.connect());
    const quint64 token = beginStream(stage, *client);
    if (hasRest)
        QVERIFY(!stage.stream(token, QByteArray(tooMuch, 'x')));
    if (how == "closes")
        client.reset();
    else if (how == "resets")
        client->reset();
    else
        client->finishSending();
    QCOMPARE(stage.log.next("gone"), token);
    QTRY_VERIFY(stage.worker->isIdle());
    QVERIFY(stage.stream(token, "not received"));
    stage.endStream(token);
    QCOMPARE(stage.log.count("gone"), 1);
    QCOMPARE(stage.openStreams(), 0U);
    QCOMPARE(stage.budget.outputBuffered, 0);
    QCOMPARE(stage.budget.connections, 0);
}

void TestHttpWorker::aClientThatPipelinedAndLeftIsGone()
{
    Stage stage;
    quint64 token = 0;
    {
        RawClient client = stage.connect();
        token = beginStream(stage, client);
        QVERIFY(client.send(RawClient::requestBytes("GET", "/next")));
    }
    QCOMPARE(stage.log.next("gone"), token);
    QCOMPARE(stage.log.count("handle"), 1);
}

void TestHttpWorker::aClientThatResetsWhileItWaitsIsGoneOnce()
{
    Stage stage;
    RawClient client = stage.connect();
    QVERIFY(client.send(RawClient::requestBytes("GET", "/wait")));
    const quint64 token = *stage.log.next("handle");
    client.reset();
    QCOMPARE(stage.log.next("gone"), token);
    stage.answer(token, "not received");
    QTRY_VERIFY(stage.worker->isIdle());
    stage.run([] {});
    QCOMPARE(stage.log.count("gone"), 1);
}

void TestHttpWorker::aClientThatSaysNoMoreMayWaitForItsAnswer()
{
    Stage stage;
    RawClient client = stage.connect();
    QVERIFY(client.send(RawClient::requestBytes("GET", "/wait")));
    client.finishSending();
    const quint64 token = *stage.log.next("handle");
    RawClient other = stage.connect(); // Served after the worker has noticed that the first one was half-closed.
    QCOMPARE(bodyOf(other.request("GET", "/next")), "/next");
    QCOMPARE(*stage.log.next("said all"), token);
    stage.answer(token, "at last");
    QCOMPARE(bodyOf(client.readResponse()), "at last");
    QCOMPARE(client.waitForEnd(), RawClient::End::Closed);
    QCOMPARE(stage.log.count("gone"), 0);
    QCOMPARE(stage.log.count("said all"), 1);
}

void TestHttpWorker::answeredClientsAreNotReportedAsDisconnected()
{
    Stage stage;
    {
        RawClient client = stage.connect();
        QCOMPARE(bodyOf(client.request("GET", "/now")), "/now");
        QVERIFY(stage.log.next("handle"));
        QVERIFY(client.send(RawClient::requestBytes("GET", "/wait")));
        stage.answer(*stage.log.next("handle"), "later");
        QCOMPARE(bodyOf(client.readResponse()), "later");
        const quint64 token = beginStream(stage, client);
        stage.endStream(token);
        QCOMPARE(readChunk(client), "");
    }
    QTRY_VERIFY(stage.worker->isIdle());
    stage.run([] {});
    QCOMPARE(stage.log.count("gone"), 0);
}

void TestHttpWorker::allAreGoneWhenTheWorkerEnds()
{
    Stage stage;
    RawClient streaming = stage.connect();
    QVERIFY(beginStream(stage, streaming) != 0);
    RawClient waiting = stage.connect();
    QVERIFY(waiting.send(RawClient::requestBytes("GET", "/wait")));
    QVERIFY(stage.log.next("handle"));
    RawClient idle = stage.connect();
    QCOMPARE(bodyOf(idle.request("GET", "/now")), "/now");
    stage.worker.reset();
    QCOMPARE(stage.log.count("gone"), 2);
    QCOMPARE(stage.budget.connections, 0);
}

void TestHttpWorker::whatIsPipelinedBehindAStreamComesAfterIt_data()
{
    QTest::addColumn<bool>("atOnce");
    QTest::newRow("in the same packet") << true;
    QTest::newRow("while it streams") << false;
}

void TestHttpWorker::whatIsPipelinedBehindAStreamComesAfterIt()
{
    QFETCH(bool, atOnce);
    Stage stage;
    RawClient client = stage.connect();
    const QByteArray begin = RawClient::requestBytes("GET", "/stream");
    const QByteArray behind = RawClient::requestBytes("GET", "/one") + RawClient::requestBytes("GET", "/two");
    QVERIFY(client.send(atOnce ? begin + behind : begin));
    QVERIFY(client.readResponse());
    if (!atOnce)
        QVERIFY(client.send(behind));
    const quint64 token = *stage.log.next("handle");
    QVERIFY(stage.stream(token, "part"));
    QCOMPARE(readChunk(client), "part");
    QVERIFY(!client.hasInput());
    QCOMPARE(stage.log.count("handle"), 1);
    stage.endStream(token);
    QCOMPARE(readChunk(client), "");
    QCOMPARE(bodyOf(client.readResponse()), "/one");
    QCOMPARE(bodyOf(client.readResponse()), "/two");
    QCOMPARE(bodyOf(client.request("GET", "/three")), "/three");
}

void TestHttpWorker::theHandlerIsNotCalledFromWithinItsOwnCalls()
{
    Stage stage;
    RawClient client = stage.connect();
    const QByteArray wait = RawClient::requestBytes("GET", "/wait");
    const QByteArray stream = RawClient::requestBytes("GET", "/stream");
    QVERIFY(client.send(wait + stream + RawClient::requestBytes("GET", "/next")));
    stage.answer(*stage.log.next("handle"), "later");
    QCOMPARE(bodyOf(client.readResponse()), "later");
    const quint64 token = *stage.log.next("handle");
    QVERIFY(client.readResponse());
    stage.endStream(token);
    QCOMPARE(readChunk(client), "");
    QCOMPARE(bodyOf(client.readResponse()), "/next");

    RawClient left = stage.connect();
    QVERIFY(stage.log.next("handle"));
    const quint64 other = beginStream(stage, left);
    stage.run([&] { // The worker notices it within stream(), because it handles no events meanwhile.
        left.reset();
        stage.worker->stream(other, "not received");
        stage.worker->stream(other, "nor this");
    });
    QCOMPARE(stage.log.next("gone"), other);
    QCOMPARE(stage.log.count("handle within a call"), 0);
    QCOMPARE(stage.log.count("gone within a call"), 0);
}

void TestHttpWorker::drainsOnce()
{
    Stage stage;
    RawClient streaming = stage.connect();
    const quint64 stream = beginStream(stage, streaming);
    RawClient waiting = stage.connect();
    QVERIFY(waiting.send(RawClient::requestBytes("GET", "/wait")));
    const quint64 wait = *stage.log.next("handle");
    stage.run([&] {
        stage.handler.load()->onDrain = [&] {
            stage.worker->answer(wait, {.body = "that is all"});
            stage.worker->endStream(stream);
        };
    });
    stage.worker->drain();
    const auto answer = waiting.readResponse();
    QCOMPARE(bodyOf(answer), "that is all");
    QCOMPARE(answer->field("Connection"), "close");
    QCOMPARE(waiting.waitForEnd(), RawClient::End::Closed);
    QCOMPARE(readChunk(streaming), "");
    QCOMPARE(streaming.waitForEnd(), RawClient::End::Closed);
    QTRY_VERIFY(stage.worker->isIdle());
    stage.worker->drain();
    stage.run([] {});
    QCOMPARE(stage.log.count("drain"), 1);
    QCOMPARE(stage.log.count("gone"), 0);
}

void TestHttpWorker::streamsAreEndedBehindTheirRestWhenDrained()
{
    Stage stage;
    RawClient client = stage.connect();
    const quint64 token = beginStream(stage, client);
    const QByteArray large(tooMuch, 'x');
    QVERIFY(!stage.stream(token, large));
    stage.run([&] { stage.handler.load()->onDrain = [&] { stage.worker->endStream(token); }; });
    stage.worker->drain();
    QVERIFY(stage.log.next("drain"));
    QVERIFY(!stage.worker->isIdle());
    QCOMPARE(readChunk(client), large);
    QCOMPARE(readChunk(client), "");
    QCOMPARE(client.waitForEnd(), RawClient::End::Closed);
}

void TestHttpWorker::timePassesWhenAskedFor()
{
    Stage stage;
    std::optional<RawClient> client;
    // The last one takes longer than the interval between checks of deadlines.
    for (const auto after : {-5ms, 0ms, 1ms, 7ms, 40ms, 700ms}) {
        stage.run([&] { stage.handler.load()->due = Clock::now() + after; });
        QVERIFY(stage.log.next("deadlineReached"));
        if (!client)
            client.emplace(stage.connect()); // The first was without any connection.
    }
    bool isEarly = true;
    stage.run([&] { isEarly = stage.handler.load()->wasEarly; });
    QVERIFY(!isEarly);
    QCOMPARE(stage.log.count("deadlineReached"), 6);
}

void TestHttpWorker::timeMayBeChangedByAnyCall()
{
    Stage stage;
    stage.run([&] { stage.handler.load()->due = Clock::now() + 1h; });
    stage.run([&] { stage.handler.load()->due = Clock::now() + 20ms; });
    QVERIFY(stage.log.next("deadlineReached"));
    stage.run([&] { stage.handler.load()->due = Clock::now() + 20ms; });
    stage.run([&] { stage.handler.load()->due.reset(); });
    stage.run([&] { stage.handler.load()->due = Clock::now() + 24h * 365; });
    QCOMPARE(stage.log.count("deadlineReached") <= 2, true); // The second may have come before it was withdrawn.
}

void TestHttpWorker::anIdleWorkerSleeps()
{
    Stage idle;
    int turns = 0;
    idle.run([&] { turns = idle.log.count("nextTime"); });
    Stage clock;
    for (int i = 0; i < 5; ++i) {
        clock.run([&] { clock.handler.load()->due = Clock::now() + 50ms; });
        QVERIFY(clock.log.next("deadlineReached"));
    }
    QCOMPARE_LE(idle.log.count("nextTime"), turns + 2); // Calls of the current iteration.
}

/// As many as the descriptors allow, up to 2,000 of each. Each connection needs two descriptors, because both ends are
/// in this process.
void TestHttpWorker::thousandsOfThemCostLittle()
{
    rlimit files{};
    getrlimit(RLIMIT_NOFILE, &files);
    files.rlim_cur = files.rlim_max;
    setrlimit(RLIMIT_NOFILE, &files);
    const auto affordable = static_cast<qint64>(std::min<rlim_t>(files.rlim_cur, 50'000)) - 200;
    const int each = static_cast<int>(std::clamp<qint64>(affordable / 4, 0, isSanitized ? 500 : 2000));
    if (each < 200)
        QSKIP("The limit on open files allows too few connections.");

    Stage stage;
    // For its first request, Qt 6.8 loads its TLS plugins. Their 6 MB are no cost of a connection.
    QVERIFY(stage.connect(RawClient::requestBytes("GET", "/first")).readResponse());
    QVERIFY(stage.log.next("handle"));
    std::vector<int> clients;
    const auto ask = [&](const QByteArray &target) {
        const qint64 before = residentBytes();
        std::vector<quint64> tokens;
        for (int i = 0; i < each; ++i) {
            const int client = clients.emplace_back(stage.connectBare());
            const QByteArray request = RawClient::requestBytes("GET", target);
            if (write(client, request.constData(), static_cast<size_t>(request.size())) != request.size())
                break;
            tokens.push_back(stage.log.next("handle").value_or(0));
        }
        const double bytes = double(residentBytes() - before) / each;
        qInfo("%d of %s: %.0f bytes each.", each, target.constData(), bytes);
        return std::pair(tokens, bytes);
    };
    const auto [waiting, bytesOfWaiting] = ask("/poll");
    const auto [streaming, bytesOfStreaming] = ask("/stream");
    QCOMPARE(std::ssize(waiting), each);
    QCOMPARE(std::ssize(streaming), each);
    if (!isSanitized) {
        QVERIFY(bytesOfWaiting < 2048);
        QVERIFY(bytesOfStreaming < 2048);
    }

    const QByteArray event(120, 'e');
    stage.run([&] {
        for (size_t i = 0; i < waiting.size(); ++i) {
            stage.worker->answer(waiting[i], {.body = event});
            stage.worker->stream(streaming[i], event);
        }
    });
    std::array<char, 4096> buffer{};
    for (const int client : clients) {
        QByteArray received;
        while (!received.contains(event)) {
            const ssize_t count = read(client, buffer.data(), buffer.size());
            QVERIFY(count > 0);
            received.append(buffer.data(), count);
        }
    }
    for (const int client : clients) {
        const linger atOnce{.l_onoff = 1, .l_linger = 0};
        setsockopt(client, SOL_SOCKET, SO_LINGER, &atOnce, sizeof atOnce);
        close(client);
    }
    QTRY_VERIFY(stage.worker->isIdle());
    stage.run([] {});
    QCOMPARE(stage.log.count("gone"), each);
}

QTEST_GUILESS_MAIN(TestHttpWorker)

} // namespace tst_httpworker

#include "tst_httpworker.moc"
