// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/channel.h"
#include "http/httpbudget.h"
#include "http/httpmetrics.h"
#include "http/outgoing.h"
#include "http/requestbody.h"
#include "http/requesthandler.h"
#include "http/requesthead.h"
#include "http/reserve.h"
#include "http/response.h"

#include <QByteArray>

#include <chrono>
#include <memory>

namespace nesoi
{

class HttpWorker;

/// The guard of one client's connection. It owns the descriptor, enforces the limits and sends the responses. It passes
/// only complete requests to QHttpServer, in a form that no two parsers can understand differently.
///
/// Threads: its worker's.
///
/// Invariants:
///  1. Requests are handled one at a time: the next one is not parsed before the response to the previous one is being
///     sent (RFC 9112, 9.3.2: requests that change state must not be reordered). Pipelined requests wait in the kernel,
///     so TCP slows the client down.
///  2. A connection holds at most one unfinished request (bounded by maxBody and twice maxHead, or in a Spool) and one
///     response, or the unsent rest of one part of a stream or a BodySource.
///  3. When a client disconnects, its connection is removed at once, and a later response finds no connection with its
///     token. The RequestHandler is informed if it has not finished the response or the stream.
///  4. During a long poll or a stream, a connection has no buffers except for pipelined requests and the head
///     of the poll.
class HttpConnection
{
public:
    using Clock = std::chrono::steady_clock;

    /// Takes ownership of the descriptor (non-blocking). Uses TLS if the worker's HttpBudget has a certificate. id:
    /// unique within a worker. place: already taken; released when the connection is closed.
    HttpConnection(HttpWorker &worker, int descriptor, quint64 id, Place place);
    ~HttpConnection();
    Q_DISABLE_COPY_MOVE(HttpConnection)

    [[nodiscard]] quint64 id() const { return m_id; }
    [[nodiscard]] int descriptor() const { return m_channel.descriptor(); }

    /// Handles events of epoll: EPOLLIN, EPOLLOUT, EPOLLRDHUP, EPOLLHUP, EPOLLERR.
    void onEvents(quint32 events);

    /// Sends the response to the current request. Pipelined requests are handled in the next round.
    void answerLater(Response &&response);
    void review(Response &response); ///< HttpWorker::review()
    bool stream(const QByteArray &bytes); ///< HttpWorker::stream()
    void endStream(); ///< HttpWorker::endStream()
    void resumeSource(); ///< Reply::resume()

    /// Refuses a request and reads no more requests. request: the received beginning of the refused request; the
    /// response to a HEAD has no body.
    void refuse(const Problem &problem, Refusal reason, QByteArrayView request = {});
    void refuseWith(Response &&response, Refusal reason, QByteArrayView request);
    /// Refuses a new client, because the node has too many connections.
    void turnAway(QByteArrayView request = {});

    void checkIsDue(Clock::time_point now); ///< Its entry in HttpWorker::m_checks is due.
    void resumeIfPostponed();
    [[nodiscard]] bool isPrepared() const { return m_isPrepared; } ///< See RequestHandler::prepare().
    // Its turn has come in a queue of the worker:
    void handleQueued();
    void sendQueued();
    void beginHandshake();

    /// Closes the connection as soon as no request is in flight, because the node is stopping.
    void drain();

    void close();
    [[nodiscard]] bool isClosed() const { return descriptor() < 0; }
    [[nodiscard]] bool isHandshaking() const { return m_state == State::Handshaking; }
    /// Returns whether the worker reads it together with the other connections that send keep-alives.
    [[nodiscard]] bool isBatched() const { return m_isBatched; }

private:
    enum class State : quint8 {
        Handshaking, ///< The handshake of TLS is not finished.
        Reading, ///< Waiting for a request or the rest of one.
        Postponed, ///< The request stays in the input for now (RequestHandler::postpone() or prepare()).
        Queued, ///< The request is in m_request, and waits for its turn or for room for its response.
        Handling, ///< The API is handling the request.
        Sending, ///< The client has not read the whole response yet.
        /// The API sends parts of the response over time. The client may not have read the previous part yet.
        Streaming,
        /// The response is complete. Further input is discarded, so that the client receives the last response before
        /// the connection is closed.
        Lingering,
    };

    enum class Attempt : quint8 { First, AfterQueue, Repeated };

    // httpconnectioninput.cpp finds the requests in the input.
    void readInput();
    void forgetInput(qsizetype used);
    [[nodiscard]] qsizetype consume(QByteArrayView input);
    [[nodiscard]] bool advance(QByteArrayView input, qsizetype &position);
    [[nodiscard]] bool beginChunked(const RequestHead &head, const Allowance &allowed, QByteArrayView input,
                                    qsizetype &position);
    [[nodiscard]] bool advanceChunked(QByteArrayView input, qsizetype &position);
    void sendContinue();
    void resume();
    void resumeSoon();
    void updateInputState();
    [[nodiscard]] QByteArrayView unfinishedRequest() const;
    void chargeInput();

    // httpconnectiondispatch.cpp admits them, and passes them to the handler.
    template <typename Receive>
    std::unique_ptr<HttpServer::Responder> route(const RequestHead &head, const Target &target, QByteArrayView body,
                                                 Receive receive, Upload upload = {}, bool listsMustWait = false);
    [[nodiscard]] bool admit(const RequestHead &head, QByteArrayView request);
    [[nodiscard]] bool postpone(const RequestHead &head);
    [[nodiscard]] Allowance allowance(const RequestHead &head);
    [[nodiscard]] std::optional<Response> refusal(const RequestHead &head);
    void noteRefusedBody(const Problem &problem, QByteArrayView request);
    [[nodiscard]] bool handleRequest(RequestHead &&head, QByteArrayView body, std::shared_ptr<Spool> spool = {});

    // httpconnectionoutput.cpp sends responses, refusals and streams.
    void send(Response &&response, QByteArrayView request);
    [[nodiscard]] bool waitForRoom(const Response &response, QByteArrayView request);
    void refuseInvalid(const Problem &problem, QByteArrayView request);
    void startSending(QByteArray head, QByteArray body);
    void transmit();
    void queueOutput();
    void onWritable();
    void continueSending();
    void finishAnswer();
    void beginSource(Response &response);
    void continueSource();
    void setTcpUserTimeout() const;
    void sendPart(QByteArray head, QByteArray bytes);

    // httpconnection.cpp has the events, the deadlines and the end of the connection.
    void onHandshakeEvent();
    void continueHandshake();
    void failHandshake();
    void linger();
    void checkDeadline(Clock::time_point now);
    void watch(quint32 events);
    void setBatched(bool isBatched);
    void setDeadline(int milliseconds);
    void setDeadline(Clock::time_point deadline);
    void planCheck(Clock::time_point time);
    [[nodiscard]] bool isInReserve() const { return m_place != Place::Client && m_place != Place::Refused; }

    HttpWorker &m_worker;
    const quint64 m_id;
    Place m_place;
    Channel m_channel;
    const QByteArray m_client; ///< Its IP address.
    const bool m_needsTls; ///< Plain HTTP needs an Allowance.
    BudgetShare m_share;
    quint32 m_watched = 0;
    State m_state = State::Reading;

    // The request
    struct ChunkedRequest {
        QByteArray head; ///< As received.
        ChunkedBody body;
        std::shared_ptr<Spool> spool; ///< If not null, it takes the body while it arrives.
    };

    QByteArray m_input; ///< Input of an unfinished request, or pipelined requests.
    /// An unfinished request with a chunked body or an Upload, decoded as it arrives. m_input is empty meanwhile.
    std::unique_ptr<ChunkedRequest> m_chunked;
    QByteArray m_request; ///< The head of a request without a body that may be handled again.
    qsizetype m_needed = 0; ///< Number of bytes that are needed before parsing again makes sense.
    Clock::time_point m_startedAt{}; ///< When the request being handled was complete, or the ClientHello arrived.
    Handling m_handling;
    std::unique_ptr<HttpServer::Responder> m_responder; ///< Null: ResponseHead prints the response.
    quint8 m_method = 0; ///< Index into HttpMetrics::methods.
    Attempt m_attempt = Attempt::First;
    bool m_isEssential = false; ///< Reserve::isEssential()
    bool m_headOnly = false;
    bool m_http10 = false;
    bool m_closeAfter = false;
    /// RequestHandler::writable() must be called when the client has taken all data of the stream.
    bool m_mustReportWritable = false;
    bool m_continueSent = false;
    bool m_wasPostponed = false; ///< A request waits only once.
    bool m_isPrepared = false;
    bool m_isBatched = false;
    bool m_wasReset = false; ///< The client has reset the connection, but its input can still be read.
    bool m_hasYielded = false; ///< Other connections come first, before the rest of m_input.
    bool m_unfinished = false; ///< A part of a request has arrived, so a deadline applies.

    // The response
    Outgoing m_outgoing;
    std::unique_ptr<BodySource> m_source; ///< Makes the rest of the body.
    bool m_sourceWaits = false;
    bool m_isOutputQueued = false;
    qsizetype m_lingered = 0; ///< Bytes that were discarded.

    Clock::time_point m_deadline;
    Clock::time_point m_checkAt = Clock::time_point::max(); ///< Its entry in HttpWorker::m_checks, if any.
};

} // namespace nesoi
