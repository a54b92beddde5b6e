// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/httpconnection.h"
#include "http/httpworker.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/epoll.h>
#include <sys/socket.h>

#include <utility>

namespace nesoi
{

namespace
{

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

void markIfOutdated(Response &response, const HttpBudget &budget)
{
    if (budget.isCutOff.load(std::memory_order_relaxed))
        response.addField("Nesoi-Cut-Off", QByteArrayLiteral("true"));
    if (budget.isStale.load(std::memory_order_relaxed))
        response.addField("Nesoi-Stale", QByteArrayLiteral("true"));
}

} // namespace

void HttpConnection::review(Response &response)
{
    if (m_state == State::Handling && m_handling.review)
        std::exchange(m_handling.review, {})(response);
}

void HttpConnection::answerLater(Response &&response)
{
    if (m_state != State::Handling)
        return;
    review(response);
    send(std::move(response), std::exchange(m_request, QByteArray()));
    if (m_state == State::Reading)
        resumeSoon();
}

/// request: its text, if it is known and has no body.
void HttpConnection::send(Response &&response, QByteArrayView request)
{
    m_share.releaseInputMemory(); // The next request may reach another worker before this one runs again.
    for (auto &field : std::exchange(m_handling.fields, {}))
        response.fields.push_back(std::move(field));
    if (response.source && !m_headOnly)
        beginSource(response);
    const bool canWait = m_handling.isRepeatable && !request.isEmpty() && !response.isStream && !m_worker.m_draining;
    const BudgetShare::Claim claim{.hasSource = m_source != nullptr,
                                   .isList = m_handling.isList,
                                   .isEssential = m_isEssential,
                                   .isOfWrite = QByteArrayView(HttpMetrics::methods[m_method]) != "GET",
                                   .wouldOvertake = canWait && m_handling.isList && m_attempt != Attempt::Repeated
                                       && !m_worker.m_queues[HttpWorker::Room].empty()};
    if (!m_headOnly && !m_share.reserveOutput(response, claim)) {
        if (canWait && waitForRoom(response, request))
            return;
        m_worker.m_metrics.count(Refusal::OutputBudget);
        m_source.reset();
        if (response.isStream) { // Closed, so that no other request uses this token when the handler is informed.
            m_worker.m_disconnected.push_back(m_id);
            m_closeAfter = true;
        }
        response = Response::refusal({503, "overloaded",
                                      "Too many responses are waiting for clients that do not read them: try "
                                      "again in a second, or ask for less with ?limit=."});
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

void HttpConnection::refuse(const Problem &problem, Refusal reason, QByteArrayView request)
{
    refuseWith(Response::refusal(problem), reason, request);
}

void HttpConnection::refuseWith(Response &&response, Refusal reason, QByteArrayView request)
{
    m_worker.m_metrics.count(reason);
    m_share.releaseInputMemory();
    markIfOutdated(response, m_worker.m_budget);
    m_closeAfter = true;
    const bool toHead = request.startsWith("HEAD ");
    QByteArray head = ResponseHead(response, m_worker.date(), true, false, toHead).print();
    startSending(std::move(head), toHead ? QByteArray() : std::move(response.body));
}

/// Refuses a request with a Problem that a parser has found.
void HttpConnection::refuseInvalid(const Problem &problem, QByteArrayView request)
{
    noteRefusedBody(problem, request);
    refuse(problem, refusalOf(problem), request);
}

void HttpConnection::turnAway(QByteArrayView request)
{
    if (m_state == State::Handshaking) { // A handshake would cost more than the requests that the node cannot serve.
        m_worker.m_metrics.count(Refusal::TooManyConnections);
        close();
        return;
    }
    refuse(
        {503, "overloaded", "This node has reached its connection limit: try another node, or try again in a second."},
        Refusal::TooManyConnections, request);
}

void HttpConnection::startSending(QByteArray head, QByteArray body)
{
    if (body.size() > Outgoing::stepBytes) { // Otherwise the kernel would keep megabytes for each client.
        const int unsent = Outgoing::stepBytes;
        setsockopt(descriptor(), IPPROTO_TCP, TCP_NOTSENT_LOWAT, &unsent, sizeof unsent);
    }
    if (m_share.hasLargeBody())
        m_outgoing.addLarge(std::move(head), std::move(body));
    else
        m_outgoing.add(std::move(head), std::move(body));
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
    if (!m_share.chargeOutput(m_outgoing.left(), m_source != nullptr) && m_state == State::Streaming) {
        m_worker.m_metrics.count(Refusal::OutputBudget);
        close(); // This is the only way to refuse in the middle of a response.
        return;
    }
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
    if (m_source || m_share.hasLargeBody())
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

void HttpConnection::finishAnswer()
{
    if (m_closeAfter) {
        linger();
        return;
    }
    m_state = State::Reading; // updateInputState(), which always follows, sets its deadline.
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

} // namespace nesoi
