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

quint8 methodIndex(QByteArrayView method)
{
    const auto &all = HttpMetrics::methods; // The last one stands for all others.
    return static_cast<quint8>(std::find(all.begin(), all.end() - 1, method) - all.begin());
}

} // namespace

/// Passes a request to QHttpServer, and calls a function with the Request that it has routed.
template <typename Receive>
std::unique_ptr<HttpServer::Responder> HttpConnection::route(const RequestHead &head, const Target &target,
                                                             QByteArrayView body, Receive receive, Upload upload,
                                                             bool listsMustWait)
{
    const auto handler = [&](const QHttpServerRequest &message, std::optional<size_t> rule) {
        receive(Request{.message = &message,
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

/// Returns whether the body of a request may be read now. Otherwise the request was refused, dropped or postponed.
/// request: the input from its first byte on.
bool HttpConnection::admit(const RequestHead &head, QByteArrayView request)
{
    // In this way, nesoi withdraws a heartbeat that could undo the deletion of its host. Other clients may just not
    // care about the response.
    if (m_wasReset && request.first(head.size).contains("\r\nUser-Agent: nesoi/")) {
        close();
        return false;
    }
    if (isInReserve() && !m_isEssential) {
        turnAway(request);
        return false;
    }
    if (m_needsTls && !m_channel.isEncrypted() && !allowance(head).isPlainHttp) {
        refuse({400, "https-required", "This node needs HTTPS: begin its address with https://."}, Refusal::Tls,
               request);
        return false;
    }
    // If the client has given up a change that was waiting for the node's start, it could replace a later one.
    if (m_wasPostponed && !m_isPrepared && !head.isReading() && m_channel.hasHungUp()) {
        refuse({503, "overloaded", "The connection was closed while this node was starting: send the request again."},
               Refusal::Timeout, request);
        return false;
    }
    if (postpone(head))
        return false;
    const bool isComplete = !head.isChunked && request.size() >= head.size + head.contentLength;
    if (!isComplete) {
        if (auto response = refusal(head)) {
            refuseWith(*std::move(response), Refusal::Access, request);
            return false;
        }
    }
    return true;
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

/// Returns a response if the handler does not want the body of a request.
std::optional<Response> HttpConnection::refusal(const RequestHead &head)
{
    std::optional<Response> response;
    if (const auto target = Target::parse(head.target))
        route(head, *target, {}, [&](const Request &request) { response = m_worker.m_handler->refuse(request); });
    return response;
}

/// Tells the handler of a request that it will not get. request: begins with its head.
void HttpConnection::noteRefusedBody(const Problem &problem, QByteArrayView request)
{
    const ParsedHead parsed = parseRequestHead(request, m_worker.m_budget.limits.maxHead);
    const auto *head = std::get_if<RequestHead>(&parsed);
    if (!head)
        return;
    const auto note
        = [&](const Request &refused) { m_worker.m_handler->noteUnhandled(refused, Response::of(problem)); };
    if (const auto target = Target::parse(head->target))
        route(*head, *target, {}, note);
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
        refuseInvalid(decompressed.error(), QByteArrayView(head.method.data(), head.size));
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
        if (m_handling.isRepeatable && text.size() <= BudgetShare::inputFree)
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

} // namespace nesoi
