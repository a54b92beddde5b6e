// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/httpserver.h"
#include "http/reply.h"
#include "http/requesthead.h"
#include "http/response.h"
#include "http/spool.h"
#include "http/target.h"

#include <QByteArray>

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace nesoi
{

/// A body that may be too large for memory.
struct Upload {
    std::shared_ptr<Spool> bytes;
    bool isGzip = false; ///< The handler must decompress it, which may take too long for the worker's thread.
};

/// A request for the API. It is valid only during handle(): copy what is needed later.
struct Request {
    const QHttpServerRequest *message; ///< RequestHead::forwarded. Its body() is empty. Null in a RequestCopy.
    std::optional<size_t> rule; ///< Which of RequestHandler::rules() QHttpServer has picked; nothing: none takes it.
    const RequestHead &head;
    const Target &target;
    QByteArrayView body; ///< Decoded by the guard. QHttpServer would copy it twice and keep it.
    Upload upload; ///< Has the body instead, if its bytes are not null (Allowance::spoolBeside).
    const QByteArray &client; ///< Its IP address; empty if it had disconnected at once.
    const std::shared_ptr<Mailbox> &mailbox; ///< The worker's.
    quint64 token = 0; ///< Identifies the exchange in HttpWorker::answer().
    bool isAlone = false; ///< This worker has no other client, so handle() may wait for the disk.
    /// The worker has no time for a list (Handling::isList). For a list, handle() must then return nothing and do
    /// nothing. It is called again when the request has its turn.
    bool listsMustWait = false;
    bool isRepeated = false; ///< There was no room for its response (Handling::isRepeatable). It must not wait again.
    std::chrono::steady_clock::time_point arrivedAt{}; ///< When it was complete, before any time in a queue.

    [[nodiscard]] std::optional<QByteArray> field(QByteArrayView name) const
    {
        return message ? findField(*message, name) : head.field(name);
    }
    [[nodiscard]] Reply reply() const { return {mailbox, token}; }
};

/// What the handler says about a request besides its response.
struct Handling {
    size_t route = 0; ///< For HttpMetrics.
    HeaderFields fields{}; ///< They are added to the response, whenever it comes.
    /// The response may take minutes. It gets no QHttpServerResponder, which would cost memory all that time.
    bool isLongPoll = false;
    bool isList = false; ///< The cost of the response grows with the data, so other requests come first.
    /// If HttpLimits::maxOutputBuffered has no room for the response, it is dropped, and the request is handled again
    /// later. Otherwise it is refused.
    bool isRepeatable = false;
    bool isHeartbeat = false; ///< It repeats what a host is.
    bool isKeepAlive = false; ///< Of a host. The next request is probably another one, and may wait a little.
    std::function<void(Response &)> review{}; ///< Has the last word on a response that is sent later.
};

/// What a route allows beyond HttpLimits.
struct Allowance {
    qint64 maxBody = 0; ///< Holds if it is more than HttpLimits::maxBody.
    bool isPlainHttp = false; ///< Allowed even if the node has a certificate.
    QString spoolBeside{}; ///< If not empty, the guard may put the body into a Spool beside this file.
};

/// Handles the requests of one HttpWorker, on its thread.
class RequestHandler
{
public:
    using Clock = std::chrono::steady_clock;

    virtual ~RequestHandler() = default;

    /// Returns the rules for QHttpServer. Called once. It tries them in this order.
    [[nodiscard]] virtual std::vector<RouteRule> rules() const { return {}; }
    /// Returns whether requests may have to wait. When it is false, all go on: after HttpWorker::wake(), or within half
    /// a second.
    [[nodiscard]] virtual bool isStarting() { return false; }
    /// Returns until when a request waits at most; nothing: not at all. Called first, and only while isStarting().
    [[nodiscard]] virtual std::optional<Clock::time_point> postpone(const Request &) { return std::nullopt; }
    /// Returns whether to call prepare(). It is asked for each request, so it must be quick.
    [[nodiscard]] virtual bool mayPrepare(const RequestHead &) { return false; }
    /// Returns whether the request must wait for work of another thread: until HttpWorker::resume(), or at most for
    /// HttpLimits::requestTimeoutMs. Called after postpone(), and once.
    [[nodiscard]] virtual bool prepare(const Request &) { return false; }
    /// Called before the body is read, if the request needs more than HttpLimits allow.
    [[nodiscard]] virtual Allowance allowance(const Request &) const { return {}; }
    /// Returns the refusal of a request, judging by its head alone. Called before the client has sent the whole body,
    /// so that it need not send it. handle() must check the request again.
    [[nodiscard]] virtual std::optional<Response> refuse(const Request &) { return std::nullopt; }
    /// Called instead of handle() if the body of a request is refused.
    virtual void noteUnhandled(const Request &, const Response &) { }

    /// Returns the response, or returns nothing and sends it later, once (Reply).
    virtual std::optional<Response> handle(const Request &request, Handling &handling) = 0;

    /// Called on the worker's thread after HttpWorker::wake().
    virtual void woken() = 0;

    // ---- Exchanges that take longer
    //
    // HttpWorker calls none of these functions, nor handle(), from within its own answer(), stream() and endStream(),
    // because their caller may be iterating over exchanges. Before the handler is destroyed, each open exchange is
    // answered or reported by clientDisconnected().

    /// The client of an open exchange or of a stream has disconnected. Called once for each, at the end of the current
    /// iteration of the event loop. A client of a stream counts as disconnected when it half-closes the connection
    /// (SHUT_WR), because a client that closes it looks the same. A client that waits for a response may half-close it
    /// (as nc does); it counts as disconnected when the connection is reset.
    virtual void clientDisconnected(quint64 token) { Q_UNUSED(token) }
    /// The client of an open exchange has half-closed the connection (SHUT_WR). Most likely it has disconnected, which
    /// only sending a response would show. So answer now if possible.
    virtual void clientHalfClosed(quint64 token) { Q_UNUSED(token) }
    /// The client of a stream has accepted all data, after HttpWorker::stream() had returned false.
    virtual void writable(quint64 token) { Q_UNUSED(token) }
    /// Returns when to call deadlineReached(), with millisecond precision; nothing: never. It is called in each
    /// iteration of the event loop, so its result may change at any time. This is also the way to do much work: do some
    /// in deadlineReached() while HttpWorker::hasTime(), and return a time in the past until all is done.
    [[nodiscard]] virtual std::optional<Clock::time_point> nextDeadline() const { return std::nullopt; }
    virtual void deadlineReached(Clock::time_point now) { Q_UNUSED(now) }
    /// Answers all waiting requests and ends all streams, because the node is stopping. New streams must end at once,
    /// too.
    virtual void drain() { }
};

} // namespace nesoi
