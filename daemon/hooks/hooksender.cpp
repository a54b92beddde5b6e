// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "hooks/hooksender.h"

#include "clocks.h"
#include "hooks/socksguard.h"
#include "http/boundedrequest.h"
#include "logging.h"
#include "resource/hookregistration.h"

#include <QDateTime>
#include <QElapsedTimer>
#include <QMessageAuthenticationCode>
#include <QNetworkAccessManager>
#include <QNetworkReply>
#include <QRegularExpression>
#include <QSslError>
#include <QUrlQuery>

#include <algorithm>
#include <array>
#include <utility>

namespace nesoi
{

namespace
{

using namespace Qt::StringLiterals;

/// key: nothing: the request is not signed.
void prepareNotification(QNetworkRequest &network, const HookRequest &request, const std::optional<QByteArray> &key)
{
    const QByteArray timestamp = QByteArray::number(wallMicroseconds() / 1'000'000);
    network.setRawHeader("Content-Type", "application/json");
    network.setRawHeader("Accept-Language", "*"); // Otherwise Qt sends the language of the system.
    network.setRawHeader("webhook-id", request.id);
    network.setRawHeader("webhook-timestamp", timestamp);
    if (key)
        network.setRawHeader("webhook-signature", webhookSignature(*key, request.id, timestamp, request.body));
    if (request.authorization)
        network.setRawHeader("Authorization", *request.authorization);
    network.setAttribute(QNetworkRequest::CookieSaveControlAttribute, QNetworkRequest::Manual);
    network.setAttribute(QNetworkRequest::AuthenticationReuseAttribute, QNetworkRequest::Manual);
    network.setAttribute(QNetworkRequest::ConnectionCacheExpiryTimeoutSecondsAttribute, 30);
}

/// Returns why nothing is sent for a request.
QString describeUnusable(const HookRequest &request, bool hasTarget)
{
    if (request.endpoint.isEmpty())
        return u"The web-hook lacks the address of its chat: register it again with the full address."_s;
    if (!hasTarget)
        return u"The endpoint is not an http or https URI with a host; nothing was sent."_s;
    if (request.authorization == QByteArray())
        return u"The web-hook has no Authorization value for this endpoint: give `nesoi_authorization` again."_s;
    return u"The web-hook's secret cannot be used to sign; nothing was sent."_s;
}

/// Follows Discord's rules for clients. Without `wait`, it also confirms a message that it could not save.
void prepareForDiscord(QNetworkRequest &network)
{
    network.setRawHeader("User-Agent", "DiscordBot (nesoi, " NESOI_VERSION ")");
    QUrl url = network.url();
    QUrlQuery query(url);
    query.removeAllQueryItems(u"wait"_s);
    query.addQueryItem(u"wait"_s, u"true"_s);
    url.setQuery(query);
    network.setUrl(url);
}

/// Gives each request the password that is the fragment of its URL. Qt does not send fragments.
struct TunnelChooser : QNetworkProxyFactory {
    QList<QNetworkProxy> queryProxy(const QNetworkProxyQuery &query) override
    {
        return {guard->proxy(query.url().fragment())};
    }
    const SocksGuard *guard = nullptr;
};

/// The body of a request, which cannot be read again. Otherwise Qt would send a POST up to four times.
struct OneTimeBody : QIODevice {
    explicit OneTimeBody(QByteArray content)
        : bytes(std::move(content))
    {
        open(ReadOnly | Unbuffered);
    }
    [[nodiscard]] qint64 size() const override { return bytes.size(); }
    bool reset() override { return false; }
    qint64 readData(char *data, qint64 max) override
    {
        return std::ranges::copy(bytes.mid(pos(), max), data).out - data;
    }
    qint64 writeData(const char * /*data*/, qint64 /*size*/) override { return -1; }
    const QByteArray bytes;
};

/// A notification from send() until its result.
struct HookExchange : QObject {
    using QObject::QObject;
    void readBody();
    [[nodiscard]] HookResponse response() const;
    [[nodiscard]] HookResponse responseOfChat() const;
    [[nodiscard]] HookResponse refusal(int status) const;
    [[nodiscard]] QString whatIsLate() const;
    [[nodiscard]] QString describeTlsFailure() const;

    QUrl endpoint; ///< The URL of `request` may have another host.
    QNetworkRequest request;
    QByteArray body;
    QByteArray receiver;
    std::optional<ChatService> chat;
    QString credential; ///< The last word of HookRequest::authorization.
    HookSender::Answered answered;
    qint64 startedAtMs = wallMicroseconds() / 1000;
    QElapsedTimer elapsed;
    QTimer timer;
    HookTunnel *tunnel = nullptr; ///< Null while the notification waits, like the reply.
    QNetworkReply *reply = nullptr;
    QList<std::shared_ptr<QNetworkAccessManager>> networks; ///< The owners of its replies.
    QByteArray excerpt;
    bool isInHandshake = false; ///< The connection is new and its TLS handshake has not succeeded yet.
    QString certificateError;
};

/// Keeps the beginning of the body, unless it could repeat the Authorization value in some form.
void HookExchange::readBody()
{
    excerpt += reply->readAll().left(credential.isEmpty() ? HookResponse::maxExcerpt - excerpt.size() : 0);
}

/// Returns the result when the reply has finished or the time is up. Qt's error texts are not used: they have the URL.
HookResponse HookExchange::response() const
{
    using Kind = HookResponse::Kind;
    const int status = reply ? reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt() : 0;
    if (status / 100 == 2)
        return {.kind = Kind::Received, .status = status, .excerpt = excerpt};
    if (status >= 100 && status <= 999)
        return refusal(status);
    if (!reply || (!reply->isFinished() && status == 0) || reply->error() == QNetworkReply::TimeoutError
        || tunnel->progress().failure.kind == Kind::TimedOut)
        return {.kind = Kind::TimedOut,
                .reason = u"%1 within %2 ms."_s.arg(whatIsLate(), QString::number(elapsed.elapsed()))};
    if (isInHandshake && tunnel->progress().isSent)
        return {.kind = Kind::TlsFailed, .reason = describeTlsFailure()};
    return tunnel->progress().failure;
}

HookResponse HookExchange::refusal(int status) const
{
    constexpr qsizetype maxLocationSize = 300;
    HookResponse result{.kind = HookResponse::Kind::Refused,
                        .status = status,
                        .excerpt = excerpt,
                        .reason = u"The receiver responded with status %1."_s.arg(status),
                        .retryAfterMs = parseRetryAfter(reply->rawHeader("Retry-After"), wallMicroseconds() / 1000)};
    const QByteArray field = reply->rawHeader("Location");
    const QUrl location = endpoint.resolved(QUrl::fromEncoded(field))
                              .adjusted(QUrl::RemoveUserInfo | QUrl::RemoveQuery | QUrl::RemoveFragment);
    if (status / 100 != 3 || field.isEmpty() || !location.isValid())
        return result;
    const auto describe = [status](const QUrl &url) {
        return u"The receiver responded with status %1, a redirect to %2 (its Location). Redirects are not followed, "
               "so register the final address."_s.arg(QString::number(status),
                                                      url.toString(QUrl::FullyEncoded).left(maxLocationSize));
    };
    result.loggedReason = describe(location.adjusted(QUrl::RemovePath));
    const QString path = location.path(QUrl::FullyDecoded);
    const bool mayBeSecret = chat || (!credential.isEmpty() && path.contains(credential));
    result.reason = mayBeSecret ? result.loggedReason : describe(location);
    return result;
}

/// Returns the beginning of the sentence about a timeout.
QString HookExchange::whatIsLate() const
{
    if (!reply)
        return u"The receiver did not respond to earlier notifications"_s;
    if (!tunnel->progress().pendingStep.isEmpty())
        return tunnel->progress().pendingStep;
    return isInHandshake ? u"The receiver did not finish the TLS handshake"_s : u"The receiver did not respond"_s;
}

QString HookExchange::describeTlsFailure() const
{
    if (!certificateError.isEmpty())
        return u"The receiver's certificate is not trusted: %1"_s.arg(certificateError);
    const QString cause = reply->error() == QNetworkReply::SslHandshakeFailedError
        ? reply->errorString().section(u':', -1).trimmed() // The words of OpenSSL
        : u"the connection was closed"_s;
    return u"The TLS handshake with the receiver failed: %1. Check that it speaks https at this port."_s.arg(cause);
}

HookResponse HookExchange::responseOfChat() const
{
    HookResponse result = response();
    const bool isSent = reply && tunnel->progress().isSent && !isInHandshake;
    result.hasProbablyArrived = isSent && (result.status == 0 || result.status == 504); // 504: a proxy's timeout.
    result.isGone = chat == ChatService::Discord && result.status == 404;
    if (result.hasProbablyArrived)
        result.reason += u" The message has probably arrived, so it is not sent again."_s;
    if (result.isGone)
        result.reason += u" Discord forbids further use of this address: register a new one."_s;
    return result;
}

} // namespace

QByteArrayView toText(HookResponse::Kind kind)
{
    static constexpr std::array<QByteArrayView, 6> names{"received",    "refused", "timeout",
                                                         "unreachable", "tls",     "forbidden"};
    return names[static_cast<size_t>(kind)];
}

struct HookSender::Private {
    void start(HookExchange *exchange, bool mayReuse);
    void end(HookExchange *exchange);
    static void answer(HookExchange *exchange, HookResponse response);

    const Settings settings;
    SocksGuard guard{settings};
    std::shared_ptr<QNetworkAccessManager> network{};
    quint64 tunnelsOpened = 0;
    /// By receiver, the oldest first. The first connectionsPerReceiver() are in flight.
    QHash<QByteArray, QList<HookExchange *>> exchanges{};
};

HookSender::HookSender(Settings settings, QObject *parent)
    : QObject(parent)
    , d(new Private{.settings = std::move(settings)})
{
}

HookSender::~HookSender() = default;

void HookSender::send(const HookRequest &request, Answered answered)
{
    auto *exchange = new HookExchange(this);
    exchange->answered = std::move(answered);
    exchange->elapsed.start();
    const auto key = signingKey(request.secret);
    const auto target = parseTarget(request.endpoint);
    if (!target || (!request.secret.isEmpty() && !key) || request.authorization == QByteArray()) {
        Private::answer(
            exchange, {.kind = HookResponse::Kind::Forbidden, .reason = describeUnusable(request, target.has_value())});
        return;
    }
    exchange->endpoint = QUrl::fromEncoded(request.endpoint);
    exchange->request = *target;
    prepareNotification(exchange->request, request, key);
    if (request.chat == ChatService::Discord)
        prepareForDiscord(exchange->request);
    exchange->chat = request.chat;
    exchange->credential = QString::fromLatin1(request.authorization.value_or(QByteArray())).section(u' ', -1);
    exchange->body = request.body;
    exchange->receiver = receiverOf(request.endpoint);
    exchange->timer.setTimerType(Qt::PreciseTimer);
    exchange->timer.callOnTimeout(exchange, [this, exchange] { d->end(exchange); });
    exchange->timer.start(request.chat ? d->settings.chatTimeoutMs() : d->settings.timeoutMs);
    QList<HookExchange *> &queue = d->exchanges[exchange->receiver];
    queue.append(exchange);
    if (queue.size() <= connectionsPerReceiver())
        d->start(exchange, true);
}

/// Sends the request on a kept connection if it may and there is one, or else on a new one.
void HookSender::Private::start(HookExchange *exchange, bool mayReuse)
{
    HookTunnel *kept = mayReuse && !exchange->chat ? guard.takeKept(exchange->receiver) : nullptr;
    // A manager remembers each connection for 30 s, also a closed one. A new manager limits the memory for that.
    const int perManager = std::max(settings.maxConnections * 4 / 3, 256);
    if (!kept && tunnelsOpened++ % quint64(perManager) == 0) {
        auto *chooser = new TunnelChooser;
        chooser->guard = &guard;
        network = std::make_shared<QNetworkAccessManager>();
        network->setProxyFactory(chooser);
    }
    exchange->networks.append(network);
    exchange->tunnel = kept ? kept : guard.open(exchange->request);
    QUrl url = exchange->request.url();
    url.setFragment(exchange->tunnel->objectName());
    exchange->request.setUrl(url);
    exchange->isInHandshake = !kept && url.scheme() == "https"_L1;
    auto *body = new OneTimeBody(exchange->body);
    QNetworkReply *reply = exchange->reply = network->post(exchange->request, body);
    body->setParent(reply);
    // Otherwise Qt keeps 4 GiB for each chunk with a negative size. The limit works only after the reply has started.
    QMetaObject::invokeMethod(
        reply, [reply] { reply->setReadBufferSize(1024); }, Qt::QueuedConnection);
    connect(reply, &QNetworkReply::readyRead, exchange, &HookExchange::readBody);
    connect(reply, &QNetworkReply::encrypted, exchange, [exchange] { exchange->isInHandshake = false; });
    connect(reply, &QNetworkReply::sslErrors, exchange,
            [exchange](const QList<QSslError> &errors) { exchange->certificateError = errors.value(0).errorString(); });
    connect(reply, &QNetworkReply::metaDataChanged, exchange, [exchange] {
        static constexpr int maxBodyMs = 250; // The rest of the response after the status is not important.
        exchange->timer.start(std::min(maxBodyMs, exchange->timer.remainingTime()));
    });
    connect(reply, &QNetworkReply::finished, exchange, [this, exchange] { end(exchange); });
}

void HookSender::Private::end(HookExchange *exchange)
{
    QNetworkReply *reply = exchange->reply;
    if (reply)
        exchange->readBody();
    const HookResponse response = exchange->chat ? exchange->responseOfChat() : exchange->response();
    if (reply) {
        const bool isRepeated
            = response.kind == HookResponse::Kind::Unreachable && exchange->tunnel->progress().mayRepeat;
        const bool isComplete = reply->isFinished() && response.status >= 200
            && (reply->error() == QNetworkReply::NoError || reply->error() > QNetworkReply::UnknownProxyError);
        reply->disconnect(exchange);
        reply->deleteLater();
        guard.release(exchange->tunnel, exchange->receiver, isComplete && !exchange->chat);
        if (isRepeated) { // The receiver may have closed the kept connection before the request arrived.
            start(exchange, false);
            return;
        }
    }
    answer(exchange, response);
    QList<HookExchange *> &queue = exchanges[exchange->receiver];
    queue.removeOne(exchange);
    if (reply && queue.size() >= connectionsPerReceiver())
        start(queue.at(connectionsPerReceiver() - 1), true);
    if (queue.isEmpty())
        exchanges.remove(exchange->receiver);
}

/// Calls back from the event loop, because the callback may destroy the sender.
void HookSender::Private::answer(HookExchange *exchange, HookResponse response)
{
    response.startedAtMs = exchange->startedAtMs;
    response.durationUs = exchange->elapsed.nsecsElapsed() / 1000;
    auto call = [answered = std::move(exchange->answered), response]() mutable { answered(std::move(response)); };
    QMetaObject::invokeMethod(exchange->parent(), std::move(call), Qt::QueuedConnection);
    exchange->timer.stop();
    exchange->deleteLater();
}

int HookSender::connectionsPerReceiver()
{
    return 12;
}

std::optional<QNetworkRequest> parseTarget(const QByteArray &endpoint)
{
    QUrl url = QUrl::fromEncoded(endpoint, QUrl::StrictMode);
    const bool isHttp = url.scheme() == "http"_L1 || url.scheme() == "https"_L1;
    if (!url.isValid() || !isHttp || url.host().isEmpty() || url.port() == 0)
        return std::nullopt;
    QNetworkRequest request = plainRequest(url);
    const QString host = url.host(QUrl::EncodeUnicode).replace(u"%25"_s, u"%"_s); // A zone's percent sign.
    request.setPeerVerifyName(host);
    // A zone is only valid on this host, so it is not sent (RFC 6874).
    const QString field = host.contains(u':') ? u"[%1]"_s.arg(host.section(u'%', 0, 0)) : host;
    request.setRawHeader("Host",
                         field.toLatin1() + (url.port() < 0 ? QByteArray() : ':' + QByteArray::number(url.port())));
    if (!url.userInfo().isEmpty()) { // Qt would send them only after a 401.
        const QString credentials = url.userName(QUrl::FullyDecoded) + u':' + url.password(QUrl::FullyDecoded);
        request.setRawHeader("Authorization", "Basic " + credentials.toUtf8().toBase64());
    }
    if (host.contains(u':'))
        url.setHost(u"ipv6.invalid"_s); // Qt does not ask a proxy with an IPv4 address for an IPv6 address.
    // Qt removes dot segments. Qt 6.4 also removes a second slash at the start and segments like ".a", but not these.
    static const QRegularExpression afterShortDotSegment(uR"((?<=/\.[^./]/))"_s);
    QString path = url.path(QUrl::FullyEncoded).replace(afterShortDotSegment, u"x/../"_s);
    url.setPath(path.startsWith("//"_L1) ? path.prepend("/."_L1) : path, QUrl::TolerantMode);
    request.setUrl(url.adjusted(QUrl::RemoveUserInfo));
    return request;
}

qint64 parseRetryAfter(const QByteArray &value, qint64 nowMs)
{
    static constexpr qint64 maxSeconds = qint64(24) * 60 * 60;
    if (value.isEmpty() || value.size() > 64)
        return 0;
    if (std::ranges::all_of(value, [](char c) { return c >= '0' && c <= '9'; }))
        return static_cast<qint64>(std::min<double>(value.toDouble(), maxSeconds)) * 1000;
    static const QRegularExpression rfc850(uR"(^(\w{3})\w+, (\d\d)-(\w{3})-(?=\d\d ))"_s); // Its year has two digits.
    QString text = QString::fromLatin1(value).replace("GMT"_L1, "+0000"_L1);
    const auto date = QDateTime::fromString(text.replace(rfc850, uR"(\1, \2 \3 20)"_s), Qt::RFC2822Date);
    return date.isValid() ? std::clamp<qint64>(date.toMSecsSinceEpoch() - nowMs, 0, maxSeconds * 1000) : 0;
}

QByteArray webhookSignature(const QByteArray &key, QByteArrayView id, QByteArrayView timestamp, QByteArrayView body)
{
    QMessageAuthenticationCode code(QCryptographicHash::Sha256, key);
    for (const QByteArrayView part : {id, QByteArrayView("."), timestamp, QByteArrayView("."), body})
        code.addData(part.data(), part.size());
    return "v1," + code.result().toBase64();
}

} // namespace nesoi
