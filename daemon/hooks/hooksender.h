// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "hooks/endpointpolicy.h"
#include "hooks/hookproxy.h"
#include "resource/chataddress.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QNetworkRequest>
#include <QObject>
#include <QString>

#include <algorithm>
#include <functional>
#include <memory>
#include <optional>

namespace nesoi
{

/// A notification to send.
struct HookRequest {
    QByteArray endpoint; ///< The hook's: an absolute http or https URI.
    QByteArray id; ///< webhook-id.
    QByteArray body;
    QByteArray secret{}; ///< The hook's, as it was registered; empty: not signed.
    std::optional<ChatService> chat{};
    /// The value of the header. If it is empty, the web-hook has lost it, and nothing is sent.
    std::optional<QByteArray> authorization{};
};

/// The result of one attempt to send a notification.
struct HookResponse {
    enum class Kind : quint8 {
        Received, ///< A 2xx status arrived, whatever followed.
        Refused, ///< Another status arrived (redirects are not followed).
        TimedOut, ///< Connecting or the whole exchange took too long, including the time in the queue.
        /// The name was not found, there is no route or no server, or the connection broke before a status arrived.
        Unreachable,
        TlsFailed, ///< The receiver's certificate is not trusted, or the TLS handshake failed.
        Forbidden, ///< Nothing was sent: the policy allows none of the endpoint's addresses, or the hook is malformed.
    };
    Kind kind = Kind::Unreachable;
    int status = 0; ///< HTTP status; 0: none arrived.
    QByteArray excerpt{}; ///< The first 512 bytes of the response's body. None with an authorization.
    QString reason{}; ///< A sentence that explains why it was not received; empty if it was.
    QString loggedReason{}; ///< The same without the path of a URL, which may be a secret. Empty if `reason` has none.
    qint64 startedAtMs = 0; ///< Wall clock, since 1970.
    qint64 durationUs = 0; ///< Including the time to look up the host's name.
    qint64 retryAfterMs = 0; ///< The wait that the receiver asks for with Retry-After; 0: none.
    bool hasProbablyArrived = false; ///< A message was sent to a chat, which has neither confirmed nor refused it.
    bool isGone = false; ///< The chat forbids further use of its address.

    static constexpr qsizetype maxExcerpt = 512;
};

/// Returns the name of the outcome in metrics and states: "received", "refused", "timeout", "unreachable", "tls" or
/// "forbidden".
[[nodiscard]] QByteArrayView toText(HookResponse::Kind kind);

/// Sends notifications by HTTP POST with a QNetworkAccessManager. All its connections go through a SocksGuard, because
/// Qt reads responses without a limit and does not tell which address it connects to. Redirects, cookies, compression
/// and the proxies of the system are not used. If a receiver closes a persistent connection before it responds, the
/// request is repeated once with the same id. Chats ignore ids, so each message to a chat gets a new connection.
///
/// Requests are signed as Standard Webhooks (https://www.standardwebhooks.com) defines it: webhook-id,
/// webhook-timestamp, and with a secret webhook-signature (HMAC-SHA256).
///
/// Threads: the one that created it, with Qt's event loop.
class HookSender : public QObject
{
    Q_OBJECT

public:
    struct Settings {
        int connectTimeoutMs = 3000; ///< To look up the name and to connect, without the time in the queue.
        int timeoutMs = 3000; ///< For the whole exchange.
        EndpointPolicy policy{};
        HookProxy proxy{};
        int maxConnections = 768; ///< To all receivers. The caller keeps maxInFlight().

        [[nodiscard]] int chatTimeoutMs() const { return std::min(5 * timeoutMs, 60'000); }
        [[nodiscard]] int maxKept() const { return maxConnections / 3; } ///< Idle connections.
        [[nodiscard]] int maxInFlight() const { return maxConnections - maxKept(); }
    };
    /// Called once for each send(), on this thread, never from within send() and not after the sender is destroyed.
    using Answered = std::function<void(HookResponse &&response)>;

    explicit HookSender(Settings settings, QObject *parent = nullptr);
    ~HookSender() override; ///< Aborts all requests in flight.

    void send(const HookRequest &request, Answered answered);

    /// Returns the maximum number of requests in flight to one receiver (scheme, host and port). More requests wait in
    /// a queue, and their timeouts already run.
    [[nodiscard]] static int connectionsPerReceiver();

private:
    struct Private;
    std::unique_ptr<Private> d;
};

/// Returns a request to an endpoint, with the fields Host and Authorization. Its peerVerifyName() is the host: a name
/// in ASCII, or an address with its zone. Returns nothing if the endpoint is not an http or https URI with a host.
[[nodiscard]] std::optional<QNetworkRequest> parseTarget(const QByteArray &endpoint);

/// Returns the milliseconds that Retry-After asks for (RFC 9110, 10.2.3), at most a day. Returns 0 if it is malformed.
[[nodiscard]] qint64 parseRetryAfter(const QByteArray &value, qint64 nowMs);

/// Returns the value of webhook-signature: "v1," and the Base64 of HMAC-SHA256 over "ID.TIMESTAMP.BODY" (Standard
/// Webhooks). timestamp: the value of webhook-timestamp, in seconds since 1970.
[[nodiscard]] QByteArray webhookSignature(const QByteArray &key, QByteArrayView id, QByteArrayView timestamp,
                                          QByteArrayView body);

} // namespace nesoi
