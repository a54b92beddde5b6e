// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/httpconnection.h"

#include "http/httpworker.h"

#include <sys/epoll.h>

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

constexpr int lingerMs = 2000;
constexpr int reservedMs = 2000; ///< The longest wait for a client in the Reserve, unless it is another node.

} // namespace

HttpConnection::HttpConnection(HttpWorker &worker, int descriptor, quint64 id, Place place)
    : m_worker(worker)
    , m_id(id)
    , m_place(place)
    , m_channel(descriptor, // These two are known to be plain HTTP, so they need not queue up behind handshakes.
                place == Place::Probe || place == Place::Node ? TlsSession() : worker.m_budget.tls.accept(descriptor))
    , m_client(clientAddress(descriptor))
    , m_needsTls(worker.m_budget.tls.isLoaded())
    , m_share(worker.m_budget)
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
        onHandshakeEvent();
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

void HttpConnection::onHandshakeEvent()
{
    if (!std::exchange(m_unfinished, true))
        setDeadline(m_worker.m_budget.limits.requestTimeoutMs);
    if (m_watched == EPOLLRDHUP) { // The client has given up waiting in the queue.
        failHandshake();
    } else if (m_channel.hasUnreadHello()) {
        m_startedAt = Clock::now();
        m_worker.m_handshakeQueue.add(m_id, m_startedAt);
        watch(EPOLLRDHUP);
    } else {
        continueHandshake();
    }
}

void HttpConnection::beginHandshake()
{
    if (m_channel.hasHungUp())
        failHandshake();
    else
        continueHandshake();
}

void HttpConnection::continueHandshake()
{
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
        failHandshake();
        break;
    }
}

void HttpConnection::failHandshake()
{
    m_worker.m_metrics.count(Refusal::Tls);
    close();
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
    m_share.release();
    m_source.reset();
    m_responder.reset();
    if (m_state == State::Handshaking)
        m_worker.m_handshakeQueue.remove(m_id, m_startedAt);
    if (m_state == State::Streaming)
        m_worker.m_metrics.streamsEnded.add();
    if (m_state == State::Handling || m_state == State::Streaming)
        m_worker.m_disconnected.push_back(m_id);
    m_state = State::Lingering;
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
