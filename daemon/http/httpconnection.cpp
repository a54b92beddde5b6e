// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/httpconnection.h"

#include "http/httpworker.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <sys/uio.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <tuple>
#include <utility>

namespace nesoi
{

namespace
{

constexpr qsizetype inputFree = 4096; ///< Bytes of each request that do not count towards the shared budget.
constexpr qsizetype outputFree = 4096; ///< Responses up to this size are sent even if the budget is exhausted.
constexpr qsizetype largeBodyBytes = 64 * 1024; ///< A larger body counts once for all its clients.
/// Maximum time for one client's pipelined requests before other clients come.
constexpr auto maxTurn = std::chrono::milliseconds(5);
constexpr qint64 uploadStep = 256 * 1024; ///< An Upload has the time of a request for each this many bytes.
constexpr int lingerMs = 2000;
constexpr int reservedMs = 2000; ///< The longest wait for a client in the Reserve, unless it is another node.
constexpr qsizetype lingerBytes = 4 * 1024 * 1024;

/// Returns what a BodySource counts in the budget. Besides its part, it may keep replaced resources in memory.
qint64 sourceCharge(const HttpLimits &limits)
{
    return std::min<qint64>(4 * 1024 * 1024, limits.maxOutputBuffered / 4);
}

Refusal refusalOf(const Problem &problem)
{
    switch (problem.status) {
    case 413:
        return Refusal::BodyTooLarge;
    case 415:
    case 501:
        return Refusal::Encoding;
    case 417:
        return Refusal::Expectation;
    case 431:
        return Refusal::HeadTooLarge;
    case 505:
        return Refusal::Version;
    default:
        return Refusal::BadRequest;
    }
}

Problem overloaded(QByteArray detail)
{
    return {503, "overloaded", std::move(detail)};
}

Problem connectionLimit()
{
    return overloaded("This node has reached its connection limit: try another node, or try again in a second.");
}

quint8 methodIndex(QByteArrayView method)
{
    const auto &all = HttpMetrics::methods; // The last one stands for all others.
    return static_cast<quint8>(std::find(all.begin(), all.end() - 1, method) - all.begin());
}

void markIfOutdated(Response &response, const HttpBudget &budget)
{
    if (budget.isCutOff.load(std::memory_order_relaxed))
        response.addField("Nesoi-Cut-Off", QByteArrayLiteral("true"));
    if (budget.isStale.load(std::memory_order_relaxed))
        response.addField("Nesoi-Stale", QByteArrayLiteral("true"));
}

} // namespace

HttpConnection::HttpConnection(HttpWorker &worker, int descriptor, quint64 id, Place place)
    : m_worker(worker)
    , m_id(id)
    , m_place(place)
    , m_channel(descriptor, // These two are known to be plain HTTP, so they need not queue up behind handshakes.
                place == Place::Probe || place == Place::Node ? TlsSession() : worker.m_budget.tls.accept(descriptor))
    , m_client(clientAddress(descriptor))
    , m_needsTls(worker.m_budget.tls.isLoaded())
    , m_watched(EPOLLIN)
    , m_state(m_channel.isEncrypted() ? State::Handshaking : State::Reading)
{
    setDeadline(m_worker.m_budget.limits.idleTimeoutMs);
    m_worker.watch(*this, m_watched, true);
}

HttpConnection::~HttpConnection()
{
    close();
}

void HttpConnection::onEvents(quint32 events)
{
    if (m_state == State::Handshaking) {
        continueHandshake();
        return;
    }
    // The client has disconnected: the connection was reset or closed in both directions. During a stream a half-close
    // counts as well, because the two look the same.
    const bool isReset = (events & (EPOLLHUP | EPOLLERR)) != 0 && m_state != State::Reading;
    const bool hasLeft = (events & EPOLLRDHUP) != 0 && m_state == State::Streaming;
    if (isReset || hasLeft) {
        checkDeadline(Clock::now()); // Counts a slow reader that the kernel has given up first.
        close();
        return;
    }
    if ((events & EPOLLOUT) != 0) {
        onWritable();
        return;
    }
    if ((events & (EPOLLIN | EPOLLHUP | EPOLLERR)) == 0)
        return;
    if (m_state != State::Reading && m_state != State::Lingering) {
        watch(m_watched & ~static_cast<quint32>(EPOLLIN)); // A pipelined request waits in the kernel.
        if (m_state == State::Handling && m_channel.isHalfClosed())
            m_worker.m_handler->clientHalfClosed(m_id);
    } else {
        m_wasReset |= (events & EPOLLERR) != 0;
        readInput();
    }
}

void HttpConnection::continueHandshake()
{
    if (!std::exchange(m_unfinished, true))
        setDeadline(m_worker.m_budget.limits.requestTimeoutMs);
    switch (m_channel.continueHandshake()) {
    case Channel::Handshake::Done:
    case Channel::Handshake::Refused:
        m_unfinished = false;
        m_state = State::Reading;
        m_watched = EPOLLIN;
        m_worker.handshakeEnded(*this, m_watched);
        break;
    case Channel::Handshake::NeedsInput:
        watch(EPOLLIN);
        break;
    case Channel::Handshake::NeedsOutput:
        watch(EPOLLOUT);
        break;
    case Channel::Handshake::Failed:
        m_worker.m_metrics.count(Refusal::Tls);
        close();
        break;
    }
}

void HttpConnection::readInput()
{
    char *buffer = m_worker.m_readBuffer.get();
    const ssize_t received = m_channel.receive({buffer, HttpWorker::readBufferSize});
    if (received < 0) {
        if (errno != EAGAIN && errno != EINTR)
            close();
        return;
    }
    if (received == 0) { // Complete requests before the end were already answered. An incomplete one gets no response.
        close();
        return;
    }
    m_worker.m_metrics.bytesReceived.add(static_cast<quint64>(received));
    if (m_state == State::Lingering) {
        m_lingered += received;
        if (m_lingered > lingerBytes)
            close();
        return;
    }

    const QByteArrayView fresh(buffer, received);
    if (m_input.isEmpty()) {
        m_input.append(fresh.sliced(consume(fresh)));
    } else {
        m_input.append(fresh);
        forgetInput(consume(m_input));
    }
    updateInputState();
}

/// Removes the first bytes of the input and frees their memory soon: a connection must not need more memory because it
/// once sent a large request.
void HttpConnection::forgetInput(qsizetype used)
{
    const qsizetype left = m_input.size() - used;
    if (left == 0)
        m_input = {};
    else if (left < m_input.capacity() / 4)
        m_input = m_input.sliced(used);
    else
        m_input.remove(0, used);
}

/// Handles the complete requests at the beginning of the input and returns the number of bytes that they took. If this
/// takes long, other connections come before the rest.
qsizetype HttpConnection::consume(QByteArrayView input)
{
    const auto end = Clock::now() + maxTurn;
    qsizetype position = 0;
    m_hasYielded = false;
    while (!m_hasYielded && m_state == State::Reading && advance(input, position))
        m_hasYielded = Clock::now() > end;
    if (m_hasYielded)
        watch(EPOLLOUT); // Reported in the next iteration, even without more input, if the client can receive data.
    return position;
}

/// Passes a request to QHttpServer, and calls a function with the Request that it has routed.
template <typename Receive>
std::unique_ptr<HttpServer::Responder> HttpConnection::route(const RequestHead &head, const Target &target,
                                                             QByteArrayView body, Receive receive, Upload upload,
                                                             bool listsMustWait)
{
    const auto handler = [&](const QHttpServerRequest &message, std::optional<size_t> rule) {
        receive(Request{.message = message,
                        .rule = rule,
                        .head = head,
                        .target = target,
                        .body = body,
                        .upload = std::move(upload),
                        .client = m_client,
                        .mailbox = m_worker.m_mailbox,
                        .token = m_id,
                        .isAlone = m_worker.servesOnlyOne(),
                        .listsMustWait = listsMustWait,
                        .isRepeated = m_attempt == Attempt::Repeated,
                        .arrivedAt = m_startedAt});
    };
    return m_worker.m_server->deliver(head, std::cref(handler));
}

/// Lets a request wait if the handler wants this. Returns whether it does.
bool HttpConnection::postpone(const RequestHead &head)
{
    RequestHandler &handler = *m_worker.m_handler;
    const bool mayPostpone = handler.isStarting() && !m_wasPostponed;
    const bool mayPrepare = !m_isPrepared && handler.mayPrepare(head);
    if ((!mayPostpone && !mayPrepare) || m_worker.m_draining)
        return false;
    std::optional<Clock::time_point> until;
    const auto ask = [&](const Request &request) {
        until = mayPostpone ? handler.postpone(request) : std::nullopt;
        m_isPrepared = !until && mayPrepare && handler.prepare(request);
    };
    if (const auto target = Target::parse(head.target))
        route(head, *target, {}, ask);
    if (!until && !m_isPrepared)
        return false;
    m_state = State::Postponed;
    m_wasPostponed = true;
    m_unfinished = false;
    if (until) {
        setDeadline(*until);
        m_worker.m_hasPostponed = true;
    } else {
        setDeadline(m_worker.m_budget.limits.requestTimeoutMs);
    }
    return true;
}

void HttpConnection::resumeIfPostponed()
{
    if (m_state != State::Postponed)
        return;
    m_state = State::Reading;
    watch(EPOLLIN);
    resume();
}

/// Returns what the route of a request allows, with at least the usual size of a body.
Allowance HttpConnection::allowance(const RequestHead &head)
{
    Allowance allowed;
    if (const auto target = Target::parse(head.target))
        route(head, *target, {}, [&](const Request &request) { allowed = m_worker.m_handler->allowance(request); });
    allowed.maxBody = std::max(allowed.maxBody, m_worker.m_budget.limits.maxBody);
    return allowed;
}

/// Returns why the handler does not want the body of a request.
std::optional<Problem> HttpConnection::refusal(const RequestHead &head)
{
    std::optional<Problem> problem;
    if (const auto target = Target::parse(head.target))
        route(head, *target, {}, [&](const Request &request) { problem = m_worker.m_handler->refuse(request); });
    return problem;
}

/// Handles the request at the position. Returns whether it was complete and another one may follow.
bool HttpConnection::advance(QByteArrayView input, qsizetype &position)
{
    if (m_chunked)
        return advanceChunked(input, position);
    while (input.sliced(position).startsWith("\r\n")) // RFC 9112, 2.2: empty lines before a request are skipped.
        position += 2;
    const QByteArrayView rest = input.sliced(position);
    if (rest.isEmpty() || rest == "\r" || rest.size() < m_needed)
        return false;
    m_isEssential = m_worker.m_budget.reserve.isEssential(rest);

    const HttpLimits &limits = m_worker.m_budget.limits;
    ParsedHead parsed = parseRequestHead(rest, limits.maxHead);
    if (const auto *problem = std::get_if<Problem>(&parsed)) {
        refuse(*problem, refusalOf(*problem), rest);
        return false;
    }
    auto *head = std::get_if<RequestHead>(&parsed);
    if (!head)
        return false;
    // In this way, nesoi withdraws a heartbeat that could undo the deletion of its host. Other clients may just not
    // care about the response.
    if (m_wasReset && rest.first(head->size).contains("\r\nUser-Agent: nesoi/")) {
        close();
        return false;
    }
    if (isInReserve() && !m_isEssential) {
        refuse(connectionLimit(), Refusal::TooManyConnections, rest);
        return false;
    }
    if (m_needsTls && !m_channel.isEncrypted() && !allowance(*head).isPlainHttp) {
        refuse({400, "https-required", "This node needs HTTPS: begin its address with https://."}, Refusal::Tls, rest);
        return false;
    }
    // If the client has given up a change that was waiting for the node's start, it could replace a later one.
    if (m_wasPostponed && !m_isPrepared && !head->isReading() && m_channel.hasHungUp()) {
        refuse(overloaded("The connection was closed while this node was starting: send the request again."),
               Refusal::Timeout, rest);
        return false;
    }
    if (postpone(*head))
        return false;
    const bool isComplete = !head->isChunked && rest.size() >= head->size + head->contentLength;
    if (!isComplete) {
        if (const auto problem = refusal(*head)) {
            refuse(*problem, Refusal::Access, rest);
            return false;
        }
    }
    if (head->isChunked || head->isGzip || head->contentLength > limits.maxBody) {
        const Allowance allowed = allowance(*head);
        if (head->contentLength > allowed.maxBody) {
            refuse(bodyTooLarge(allowed.maxBody), Refusal::BodyTooLarge, rest);
            return false;
        }
        if (head->isChunked || !allowed.spoolBeside.isEmpty())
            return beginChunked(*head, allowed, input, position);
    }
    m_needed = head->size + head->contentLength;
    if (rest.size() < m_needed) {
        if (head->expectsContinue && rest.size() == head->size && !std::exchange(m_continueSent, true))
            sendContinue();
        return false;
    }
    position += m_needed;
    m_needed = 0;
    m_continueSent = false;
    return handleRequest(std::move(*head), rest.sliced(head->size, head->contentLength));
}

/// Begins a request at the position whose body is taken piece by piece.
bool HttpConnection::beginChunked(const RequestHead &head, const Allowance &allowed, QByteArrayView input,
                                  qsizetype &position)
{
    const QByteArrayView text = input.sliced(position, head.size);
    auto spool = allowed.spoolBeside.isEmpty() ? nullptr : std::make_shared<Spool>(allowed.spoolBeside);
    if (const auto problem
        = spool && head.contentLength > Spool::memoryBytes ? spool->checkSpace(head.contentLength) : std::nullopt) {
        refuse(*problem, Refusal::InputBudget, text);
        return false;
    }
    position += head.size;
    if (head.expectsContinue && position == input.size())
        sendContinue();
    m_chunked = std::make_unique<ChunkedRequest>(text.toByteArray(),
                                                 head.isChunked
                                                     ? ChunkedBody(allowed.maxBody, m_worker.m_budget.limits.maxHead)
                                                     : ChunkedBody::ofLength(head.contentLength),
                                                 std::move(spool));
    return advanceChunked(input, position);
}

/// Decodes more of a chunked request and handles it once it is complete.
bool HttpConnection::advanceChunked(QByteArrayView input, qsizetype &position)
{
    QByteArrayView rest = input.sliced(position);
    const auto isComplete = m_chunked->body.decode(rest);
    position = input.size() - rest.size();
    if (!isComplete) {
        refuse(isComplete.error(), refusalOf(isComplete.error()), m_chunked->head);
        return false;
    }
    if (Spool *spool = m_chunked->spool.get()) {
        const qint64 steps = spool->size() / uploadStep;
        if (const auto problem = spool->append(m_chunked->body.takeBytes())) {
            refuse(*problem, Refusal::InputBudget, m_chunked->head);
            return false;
        }
        if (spool->size() / uploadStep > steps)
            setDeadline(m_worker.m_budget.limits.requestTimeoutMs);
    }
    if (!*isComplete)
        return false;
    const auto request = std::exchange(m_chunked, nullptr);
    // It was parsed before, but its views are no longer valid.
    ParsedHead head = parseRequestHead(request->head, m_worker.m_budget.limits.maxHead);
    return handleRequest(std::move(std::get<RequestHead>(head)), request->body.bytes(), std::move(request->spool));
}

/// Tells the client to send the body. Nothing else is being sent at this time, so the kernel's buffer has room.
void HttpConnection::sendContinue()
{
    static char goOn[] = "HTTP/1.1 100 Continue\r\n\r\n";
    const iovec part{goOn, sizeof goOn - 1};
    std::ignore = m_channel.send({&part, 1});
}

bool HttpConnection::handleRequest(RequestHead &&head, QByteArrayView body, std::shared_ptr<Spool> spool)
{
    m_unfinished = false;
    m_wasPostponed = false;
    m_isPrepared = false;
    Upload upload{std::move(spool), head.isGzip};
    if (std::exchange(head.isGzip, false) && !body.isEmpty()) {
        const auto decompressed = decompressGzip(body, allowance(head).maxBody);
        if (decompressed)
            return handleRequest(std::move(head), *decompressed);
        refuse(decompressed.error(), refusalOf(decompressed.error()), head.forwarded);
        return false;
    }

    // Ordinary clients also send the probe that is allowed without TLS. It counts only if it makes use of that.
    if (m_isEssential && (m_needsTls != m_channel.isEncrypted() || !allowance(head).isPlainHttp))
        m_worker.m_budget.reserve.addProber(m_client);

    const auto now = Clock::now();
    // A client that sends one keep-alive after another must not wait for a batch each time.
    const bool wasIdle = now - m_startedAt > 2 * HttpWorker::batchInterval;
    if (m_attempt == Attempt::First)
        m_startedAt = now;
    const bool hasBody = head.isChunked || head.contentLength > 0;
    const QByteArrayView text = hasBody ? QByteArrayView() : QByteArrayView(head.method.data(), head.size);
    const bool listsMustWait = !hasBody && m_attempt == Attempt::First && !m_worker.hasTimeForList(now);
    m_http10 = head.http10;
    m_closeAfter = !head.keepAlive || isInReserve();
    m_headOnly = head.method == "HEAD";
    m_method = methodIndex(head.method);
    m_handling = {};
    m_state = State::Handling;
    std::optional<Response> response;
    if (const auto target = Target::parse(head.target)) {
        m_responder = route(
            head, *target, body,
            [&](const Request &request) {
                m_worker.m_lentSince.store(request.isAlone ? now : Clock::time_point(), std::memory_order_relaxed);
                response = m_worker.m_handler->handle(request, m_handling);
                m_worker.m_lentSince.store({}, std::memory_order_relaxed);
            },
            std::move(upload), listsMustWait);
        if (!m_responder) {
            refuse({431, "head-too-large",
                    "A header may hold at most 100 KiB, all headers together 256 KiB, and the URL 64 KiB."},
                   Refusal::Parser, head.forwarded);
            return false;
        }
    } else { // Qt would route by a path that is decoded differently.
        response = Response::of(target.error());
    }
    setBatched(m_handling.isKeepAlive && wasIdle);
    if (!response && listsMustWait && m_handling.isList) {
        m_responder.reset();
        m_request = text.toByteArray();
        m_attempt = Attempt::AfterQueue;
        m_state = State::Queued;
        m_worker.m_queues[HttpWorker::ListRequests].push_back(m_id);
        return false;
    }
    if (!response) {
        if (m_handling.isRepeatable && text.size() <= inputFree)
            m_request = text.toByteArray();
        if (m_handling.isLongPoll || m_worker.m_server->isCrowded())
            m_responder.reset();
        return false;
    }
    send(*std::move(response), text);
    return m_state == State::Reading;
}

void HttpConnection::handleQueued()
{
    if (m_state != State::Queued)
        return;
    const QByteArray request = std::exchange(m_request, QByteArray());
    watch(EPOLLIN); // A long poll must notice if its client has left meanwhile.
    if (handleRequest(std::get<RequestHead>(parseRequestHead(request, m_worker.m_budget.limits.maxHead)), {}))
        resume();
    else
        updateInputState();
}

/// Updates the budget and the deadline after input was consumed.
void HttpConnection::updateInputState()
{
    chargeInput();
    if (m_state == State::Lingering) {
        m_input = {};
        m_request = QByteArray();
        m_chunked.reset();
        chargeInput();
    }
    if (m_state != State::Reading)
        return;
    const HttpLimits &limits = m_worker.m_budget.limits;
    if (m_input.isEmpty() && !m_chunked) {
        m_unfinished = false;
        setDeadline(limits.idleTimeoutMs);
        if (m_worker.m_draining)
            linger();
    } else if (!m_unfinished) {
        m_unfinished = true;
        setDeadline(limits.requestTimeoutMs);
        setBatched(false);
    }
}

/// Returns the received part of an incomplete request.
QByteArrayView HttpConnection::unfinishedRequest() const
{
    if (m_state == State::Queued)
        return m_request;
    return m_chunked ? m_chunked->head : m_input;
}

void HttpConnection::chargeInput()
{
    qint64 size
        = m_input.size() + m_request.size() + (m_chunked ? m_chunked->head.size() + m_chunked->body.buffered() : 0);
    if (m_chunked && m_chunked->spool)
        size += std::min(
            {m_chunked->spool->size(), qint64(Spool::memoryBytes), m_worker.m_budget.limits.maxInputBuffered / 2});
    const qint64 charge = qMax<qint64>(0, size - inputFree);
    const qint64 more = charge - m_charged;
    m_charged = charge;
    if (more == 0)
        return;
    const qint64 total = m_worker.m_budget.inputBuffered.fetch_add(more, std::memory_order_relaxed) + more;
    const bool isUnhandled = m_state == State::Reading || m_state == State::Postponed || m_state == State::Queued;
    if (more > 0 && total > m_worker.m_budget.limits.maxInputBuffered + extraBytes() && isUnhandled)
        refuse(overloaded("Too many large requests are being received at once: try again in a second."),
               Refusal::InputBudget, unfinishedRequest());
}

void HttpConnection::answerLater(Response &&response)
{
    if (m_state != State::Handling)
        return;
    if (const auto review = std::exchange(m_handling.review, {}))
        review(response);
    send(std::move(response), std::exchange(m_request, QByteArray()));
    if (m_state == State::Reading)
        resumeSoon();
}

/// Handles the pipelined requests after the response was sent.
void HttpConnection::resume()
{
    forgetInput(consume(m_input));
    updateInputState();
    if (m_state == State::Reading && !m_hasYielded && !isClosed()) // EPOLLOUT: to continue in the next iteration.
        watch(m_channel.hasBuffered() ? EPOLLIN | EPOLLOUT : EPOLLIN);
}

/// Like resume(), but in the next iteration: the RequestHandler, which calls this, does not expect a new request now.
void HttpConnection::resumeSoon()
{
    if (m_input.isEmpty()) {
        resume();
        return;
    }
    m_hasYielded = true;
    updateInputState();
    watch(EPOLLOUT);
}

/// request: its text, if it is known and has no body.
void HttpConnection::send(Response &&response, QByteArrayView request)
{
    for (auto &field : std::exchange(m_handling.fields, {}))
        response.fields.push_back(std::move(field));
    if (response.source && !m_headOnly)
        beginSource(response);
    const bool canWait = m_handling.isRepeatable && !request.isEmpty() && !response.isStream && !m_worker.m_draining;
    if (!reserveOutput(response, canWait)) {
        if (canWait && waitForRoom(response, request))
            return;
        m_worker.m_metrics.count(Refusal::OutputBudget);
        m_source.reset();
        if (response.isStream) { // Closed, so that no other request uses this token when the handler is informed.
            m_worker.m_disconnected.push_back(m_id);
            m_closeAfter = true;
        }
        response = Response::refusal(overloaded("Too many responses are waiting for clients that do not read them: try "
                                                "again in a second, or ask for less with ?limit=."));
    }
    m_attempt = Attempt::First;
    response.isStream = response.isStream || m_source;
    m_closeAfter = m_closeAfter || m_worker.m_draining || (m_http10 && response.isStream)
        || (m_headOnly && response.hasBody()); // See ResponseHead.
    if (response.status == 413) // The API applies --max-body to applications.
        m_worker.m_metrics.count(Refusal::BodyTooLarge);
    m_worker.m_metrics.count(m_handling.route, m_method, response.status,
                             std::chrono::duration<double>(Clock::now() - m_startedAt).count());
    response.isPrivate = m_worker.m_budget.isPrivate;
    markIfOutdated(response, m_worker.m_budget);
    const ResponseHead head(response, m_worker.date(), m_closeAfter, m_http10, m_headOnly);
    const bool hasBody = response.hasBody() && !m_headOnly;
    QByteArray body = hasBody ? std::move(response.body) : QByteArray();
    const auto responder = std::move(m_responder);
    if (m_source) {
        m_state = State::Sending;
        sendPart(head.print(), std::move(body));
    } else if (hasBody && response.isStream) {
        m_worker.m_metrics.streamsBegun.add();
        m_state = State::Streaming;
        setTcpUserTimeout();
        sendPart(head.print(), std::move(body));
    } else if (responder) {
        auto [written, shared] = responder->write(head, body);
        startSending(std::move(written), std::move(shared));
    } else {
        startSending(head.print(), std::move(body));
    }
}

/// Queues a request whose response does not fit into the budget. The response is not kept, because that would need the
/// same memory. Returns false if the request must be refused.
bool HttpConnection::waitForRoom(const Response &response, QByteArrayView request)
{
    const HttpLimits &limits = m_worker.m_budget.limits;
    const bool isRepeated = m_attempt == Attempt::Repeated;
    if ((!m_source && response.body.size() > limits.maxOutputBuffered) || (isRepeated && Clock::now() >= m_deadline))
        return false;
    if (!isRepeated)
        setDeadline(limits.requestTimeoutMs);
    m_source.reset();
    m_responder.reset();
    m_request = request.toByteArray();
    m_attempt = Attempt::Repeated;
    m_state = State::Queued;
    m_worker.waitForRoom(m_id, isRepeated);
    return true;
}

/// Makes the first part of the body. m_source remains if there are more.
void HttpConnection::beginSource(Response &response)
{
    m_source = response.source();
    const BodySource::State state = m_source->read(response.body);
    m_sourceWaits = state == BodySource::State::Waiting;
    if (state == BodySource::State::Failed)
        response = Response::refusal({503, "incomplete", "The response could not be generated: try again."});
    if (state == BodySource::State::Failed || state == BodySource::State::Complete)
        m_source.reset();
}

/// Makes and sends the next part, after the kernel has accepted the previous one.
void HttpConnection::continueSource()
{
    QByteArray part;
    const BodySource::State state = m_source->read(part);
    m_sourceWaits = state == BodySource::State::Waiting;
    if (state == BodySource::State::Failed) {
        close();
        return;
    }
    sendPart({}, std::move(part));
    if (state != BodySource::State::Complete || isClosed())
        return;
    m_source.reset();
    if (!m_http10)
        m_outgoing.add({}, {}, "0\r\n\r\n");
    transmit();
}

void HttpConnection::resumeSource()
{
    if (m_source && std::exchange(m_sourceWaits, false) && m_outgoing.isEmpty())
        queueOutput();
}

/// Limits how long the kernel retries if the client's machine or network has failed. The default is a quarter of an
/// hour. A client that is connected but does not read reaches the shorter deadline of this class.
void HttpConnection::setTcpUserTimeout() const
{
    const int limitMs = 2 * m_worker.m_budget.limits.requestTimeoutMs;
    setsockopt(descriptor(), IPPROTO_TCP, TCP_USER_TIMEOUT, &limitMs, sizeof limitMs); // RFC 5482
}

/// Takes the share of a response from the budget, if there is room. This happens before its first byte is sent, so the
/// threads cannot all take the last room. chargeOutput() corrects the amount later.
bool HttpConnection::reserveOutput(const Response &response, bool canWait)
{
    if (!m_source && (response.body.size() <= outputFree || m_headOnly))
        return true;
    HttpBudget &budget = m_worker.m_budget;
    const qint64 size = m_source ? sourceCharge(budget.limits) : response.body.size();
    const qint64 whole = budget.limits.maxOutputBuffered;
    qint64 limit = whole + extraBytes();
    if (m_source) // Sources last long, so they leave a quarter to other responses. Lists do not begin in that quarter.
        limit = whole / 4 * 3;
    else if (m_handling.isList)
        limit = std::min(whole, whole / 4 * 3 + size);
    const bool overtakes = canWait && m_handling.isList && m_attempt != Attempt::Repeated && size > largeBodyBytes
        && !m_worker.m_queues[HttpWorker::Room].empty();
    if (overtakes)
        limit = 0;
    if (size > largeBodyBytes && !m_source && !response.isStream && response.hasBody()) {
        if (budget.takeSharedOutput(response.body, limit))
            m_largeBody = response.body;
        return !m_largeBody.isNull();
    }
    const bool isTaken = budget.takeOutput(size, limit);
    m_outputCharged += isTaken ? size : 0;
    return isTaken;
}

void HttpConnection::startSending(QByteArray head, QByteArray body)
{
    if (body.size() > Outgoing::stepBytes) { // Otherwise the kernel would keep megabytes for each client.
        const int unsent = Outgoing::stepBytes;
        setsockopt(descriptor(), IPPROTO_TCP, TCP_NOTSENT_LOWAT, &unsent, sizeof unsent);
    }
    if (m_largeBody.isNull())
        m_outgoing.add(std::move(head), std::move(body));
    else
        m_outgoing.addLarge(std::move(head), std::move(body));
    m_state = State::Sending;
    setDeadline(m_worker.m_budget.limits.requestTimeoutMs);
    transmit();
}

/// Sends as much as the kernel accepts.
void HttpConnection::transmit()
{
    const qsizetype before = m_outgoing.left();
    const Outgoing::Outcome outcome = m_outgoing.transmit(m_channel);
    const qsizetype sent = before - m_outgoing.left();
    if (sent > 0) {
        m_worker.m_metrics.bytesSent.add(static_cast<quint64>(sent));
        setDeadline(m_worker.m_budget.limits.requestTimeoutMs);
    }
    if (outcome == Outgoing::Outcome::Failed) {
        close();
        return;
    }
    chargeOutput();
    const quint32 orLeaves = m_state == State::Streaming ? EPOLLRDHUP : 0U;
    if (outcome == Outgoing::Outcome::Some)
        watch(EPOLLOUT | orLeaves);
    else if (m_source && m_sourceWaits)
        watch(0);
    else if (m_source || outcome == Outgoing::Outcome::More)
        queueOutput();
    else if (m_state == State::Streaming)
        watch(orLeaves); // Input waits in the kernel in the meantime.
    else
        finishAnswer();
}

void HttpConnection::chargeOutput()
{
    if (m_outgoing.isEmpty())
        releaseLargeBody();
    const qint64 unshared = m_largeBody.isNull() ? m_outgoing.left() : 0;
    const qint64 more = unshared + (m_source ? sourceCharge(m_worker.m_budget.limits) : 0) - m_outputCharged;
    if (more == 0)
        return;
    m_outputCharged += more;
    const qint64 total = m_worker.m_budget.outputBuffered.fetch_add(more, std::memory_order_relaxed) + more;
    if (m_state != State::Streaming || more < 0 || m_outputCharged <= outputFree
        || total <= m_worker.m_budget.limits.maxOutputBuffered)
        return;
    m_worker.m_metrics.count(Refusal::OutputBudget);
    close(); // This is the only way to refuse in the middle of a response.
}

void HttpConnection::releaseLargeBody()
{
    if (!m_largeBody.isNull())
        m_worker.m_budget.releaseSharedOutput(std::exchange(m_largeBody, QByteArray()));
}

/// Lets the next step of a large response wait for its turn.
void HttpConnection::queueOutput()
{
    watch(m_watched & ~static_cast<quint32>(EPOLLOUT));
    const bool isList = m_handling.isList || m_source;
    if (!std::exchange(m_isOutputQueued, true))
        m_worker.m_queues[isList ? HttpWorker::ListOutput : HttpWorker::ResourceOutput].push_back(m_id);
}

void HttpConnection::sendQueued()
{
    m_isOutputQueued = false;
    if (m_state != State::Sending)
        return;
    setDeadline(m_worker.m_budget.limits.requestTimeoutMs); // The client is not to blame for the time in the queue.
    continueSending();
}

/// The client can receive more data.
void HttpConnection::onWritable()
{
    if (m_source || !m_largeBody.isNull())
        queueOutput();
    else
        continueSending();
}

void HttpConnection::continueSending()
{
    if (m_source && m_outgoing.isEmpty() && !m_sourceWaits)
        continueSource();
    else if (m_state == State::Sending || m_state == State::Streaming)
        transmit();
    else
        watch(m_watched & ~static_cast<quint32>(EPOLLOUT)); // Otherwise epoll would report it again and again.
    if (m_state == State::Reading && m_channel.hasBuffered())
        readInput();
    if (m_state == State::Reading)
        resume();
    else if (m_state == State::Streaming && m_outgoing.isEmpty() && std::exchange(m_mustReportWritable, false))
        m_worker.m_handler->writable(m_id);
}

bool HttpConnection::stream(const QByteArray &bytes)
{
    if (m_state != State::Streaming || bytes.isEmpty())
        return !m_mustReportWritable;
    Q_ASSERT(!m_mustReportWritable);
    // The unsent rest may be the beginning of the response, for which stream() did not return false.
    sendPart({}, bytes);
    m_mustReportWritable = m_state == State::Streaming && !m_outgoing.isEmpty();
    return !m_mustReportWritable;
}

/// Sends a part of a stream, as a chunk if the client uses HTTP/1.1.
void HttpConnection::sendPart(QByteArray head, QByteArray bytes)
{
    const bool isChunk = !m_http10 && !bytes.isEmpty(); // An empty chunk would end the stream.
    if (isChunk)
        head.append(QByteArray::number(bytes.size(), 16)).append("\r\n");
    m_outgoing.add(std::move(head), std::move(bytes), isChunk ? QByteArrayView("\r\n") : QByteArrayView());
    setDeadline(m_worker.m_budget.limits.requestTimeoutMs);
    transmit();
}

void HttpConnection::endStream()
{
    if (m_state != State::Streaming)
        return;
    m_worker.m_metrics.streamsEnded.add();
    m_mustReportWritable = false;
    m_closeAfter = m_closeAfter || m_worker.m_draining;
    m_state = State::Sending;
    if (!m_http10)
        m_outgoing.add({}, {}, "0\r\n\r\n");
    setDeadline(m_worker.m_budget.limits.requestTimeoutMs);
    transmit();
    if (m_state == State::Reading)
        resumeSoon();
}

void HttpConnection::finishAnswer()
{
    if (m_closeAfter) {
        linger();
        return;
    }
    m_state = State::Reading; // updateInputState(), which always follows, sets its deadline.
}

void HttpConnection::refuse(const Problem &problem, Refusal reason, QByteArrayView request)
{
    m_worker.m_metrics.count(reason);
    Response response = Response::refusal(problem);
    markIfOutdated(response, m_worker.m_budget);
    m_closeAfter = true;
    const bool toHead = request.startsWith("HEAD ");
    QByteArray head = ResponseHead(response, m_worker.date(), true, false, toHead).print();
    startSending(std::move(head), toHead ? QByteArray() : std::move(response.body));
}

void HttpConnection::turnAway()
{
    if (m_state == State::Handshaking) { // A handshake would cost more than the requests that the node cannot serve.
        m_worker.m_metrics.count(Refusal::TooManyConnections);
        close();
        return;
    }
    refuse(connectionLimit(), Refusal::TooManyConnections);
}

/// Closes the sending side and waits. Closing at once while the client is still sending would reset the connection and
/// lose the response (RFC 9112, 9.6).
void HttpConnection::linger()
{
    if (isInReserve()) { // The next essential request must not wait for this client to leave.
        if (!m_worker.m_budget.reserve.take(Place::Refused)) {
            close();
            return;
        }
        m_worker.m_budget.release(std::exchange(m_place, Place::Refused));
    }
    m_channel.finishSending();
    m_state = State::Lingering;
    setDeadline(lingerMs);
    watch(EPOLLIN);
}

/// If the deadline has passed and the client is not to blame, the next setDeadline() plans the next check.
void HttpConnection::checkIsDue(Clock::time_point now)
{
    planCheck(m_deadline > now ? m_deadline : Clock::time_point::max());
    if (m_deadline > now)
        return;
    if (m_state == State::Postponed)
        resumeIfPostponed();
    else if (m_state == State::Queued && m_attempt == Attempt::Repeated)
        handleQueued(); // For the last time.
    else
        checkDeadline(now);
}

void HttpConnection::checkDeadline(Clock::time_point now)
{
    const bool waitsForNode = m_state == State::Handling || m_state == State::Postponed || m_state == State::Queued
        || (m_state == State::Sending && m_isOutputQueued)
        || ((m_state == State::Streaming || (m_source && m_sourceWaits)) && m_outgoing.isEmpty());
    if (waitsForNode || now < m_deadline)
        return;
    // A connection that has yielded continues when the client can receive data, which never happens if it does not
    // read.
    const bool waitsForReader
        = m_state == State::Sending || m_state == State::Streaming || (m_state == State::Reading && m_hasYielded);
    if (m_state == State::Reading && m_unfinished && !waitsForReader) {
        refuse({408, "request-timeout", "The request did not arrive in time: send it without pauses."},
               Refusal::Timeout, unfinishedRequest());
        updateInputState();
        return;
    }
    if (waitsForReader)
        m_worker.m_metrics.count(Refusal::SlowReader);
    close();
}

void HttpConnection::drain()
{
    resumeIfPostponed();
    if (m_state == State::Handshaking)
        close();
    if (m_state == State::Reading && !m_unfinished)
        // Requests that have arrived are still answered. Besides, closing with unread input would reset the connection.
        readInput();
    if (m_state == State::Reading && !m_unfinished)
        close();
}

void HttpConnection::close()
{
    if (isClosed())
        return;
    m_worker.unwatch(*this);
    m_channel.close();
    planCheck(Clock::time_point::max());
    releaseLargeBody();
    m_source.reset();
    m_responder.reset();
    if (m_state == State::Streaming)
        m_worker.m_metrics.streamsEnded.add();
    if (m_state == State::Handling || m_state == State::Streaming)
        m_worker.m_disconnected.push_back(m_id);
    m_state = State::Lingering;
    m_worker.m_budget.inputBuffered.fetch_sub(m_charged, std::memory_order_relaxed);
    m_worker.m_budget.outputBuffered.fetch_sub(m_outputCharged, std::memory_order_relaxed);
    m_charged = 0;
    m_outputCharged = 0;
    m_worker.m_budget.release(m_place);
    m_worker.forget(*this);
}

void HttpConnection::watch(quint32 events)
{
    if (events == m_watched || isClosed())
        return;
    m_watched = events;
    m_worker.watch(*this, events, false);
}

void HttpConnection::setBatched(bool isBatched)
{
    if (isBatched == m_isBatched || isClosed())
        return;
    m_worker.unwatch(*this);
    m_isBatched = isBatched;
    m_worker.watch(*this, m_watched, true);
}

void HttpConnection::setDeadline(int milliseconds)
{
    if (isInReserve() && m_place != Place::Node)
        milliseconds = std::min(milliseconds, reservedMs);
    setDeadline(Clock::now() + std::chrono::milliseconds(milliseconds));
}

/// Most requests only make the deadline later, which leaves the planned check as it is.
void HttpConnection::setDeadline(Clock::time_point deadline)
{
    m_deadline = deadline;
    if (deadline < m_checkAt && !isClosed())
        planCheck(deadline);
}

/// time: the maximum for no check.
void HttpConnection::planCheck(Clock::time_point time)
{
    m_worker.m_checks.erase({m_checkAt, m_id});
    m_checkAt = time;
    if (time != Clock::time_point::max())
        m_worker.m_checks.emplace(time, m_id);
}

} // namespace nesoi
