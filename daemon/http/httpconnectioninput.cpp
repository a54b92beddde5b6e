// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/httpconnection.h"
#include "http/httpworker.h"

#include <sys/epoll.h>
#include <sys/uio.h>

#include <algorithm>
#include <cerrno>
#include <tuple>
#include <utility>

namespace nesoi
{

namespace
{

/// Maximum time for one client's pipelined requests before other clients come.
constexpr auto maxTurn = std::chrono::milliseconds(5);
constexpr qint64 uploadStep = 256 * 1024; ///< An Upload has the time of a request for each this many bytes.
constexpr qsizetype lingerBytes = 4 * 1024 * 1024;

} // namespace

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
        refuseInvalid(*problem, rest);
        return false;
    }
    auto *head = std::get_if<RequestHead>(&parsed);
    if (!head || !admit(*head, rest))
        return false;
    if (head->isChunked || head->isGzip || head->contentLength > limits.maxBody) {
        const Allowance allowed = allowance(*head);
        if (head->contentLength > allowed.maxBody) {
            refuseInvalid(bodyTooLarge(allowed.maxBody), rest);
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
        refuseInvalid(isComplete.error(), m_chunked->head);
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
    const bool isUnhandled = m_state == State::Reading || m_state == State::Postponed || m_state == State::Queued;
    if (!m_share.chargeInput(size, m_isEssential) && isUnhandled)
        refuse({503, "overloaded", "Too many large requests are being received at once: try again in a second."},
               Refusal::InputBudget, unfinishedRequest());
}

} // namespace nesoi
