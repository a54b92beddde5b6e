// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/transport/httpclient.h"

#include "common/api/problems/origin.h"
#include "resource/canonicaljson.h"

#include <QCoreApplication>
#include <QNetworkReply>
#include <QNetworkRequest>
#include <QTimer>

#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

//: Sentences that say why a node did not answer. %1 is its address.
QString sentence(const char *text, const NodeAddress &node)
{
    return QCoreApplication::translate("nesoi::HttpClient", text).arg(node.toText());
}

QNetworkReply *start(QNetworkAccessManager &network, const QNetworkRequest &request, const ApiRequest &apiRequest)
{
    using Method = ApiRequest::Method;
    switch (apiRequest.method) {
    case Method::Get:
        return network.get(request);
    case Method::Head:
        return network.head(request);
    case Method::Put:
        return network.put(request, apiRequest.body);
    case Method::Post:
        return network.post(request, apiRequest.body);
    case Method::Delete:
        return network.deleteResource(request);
    }
    Q_UNREACHABLE();
}

bool isReplyOfNode(const QNetworkReply &reply, int status, const QByteArray &body)
{
    const QByteArray type = reply.rawHeader("Content-Type");
    const QByteArray cacheControl = reply.rawHeader("Cache-Control");
    const QByteArray etag = reply.rawHeader("ETag");
    return isFromNode({.status = status,
                       .contentType = asStd(type),
                       .cacheControl = asStd(cacheControl),
                       .entityTag = asStd(etag),
                       .hasUsersText = reply.hasRawHeader("Nesoi-Format") || reply.hasRawHeader("Nesoi-Secret-Version"),
                       .body = asStd(body)});
}

NetworkError foreignResponseError(const NodeAddress &node, int status)
{
    //: %1 is an address. %2 is an HTTP status code, such as 302.
    const QString text = HttpClient::tr("The response from %1 (status %2) is not from a Nesoi node. Check the address, "
                                        "and any proxy in front of the node.");
    return {NetworkError::Kind::Foreign, text.arg(node.toText(), QString::number(status)), status};
}

} // namespace

RequestHandle::RequestHandle(PendingRequest *pending)
    : m_pending(pending)
{
}

RequestHandle::RequestHandle(RequestHandle &&other) noexcept
    : m_pending(std::exchange(other.m_pending, nullptr))
{
}

RequestHandle::~RequestHandle()
{
    cancel();
}

RequestHandle &RequestHandle::operator=(RequestHandle &&other) noexcept
{
    if (this != &other) {
        cancel();
        m_pending = std::exchange(other.m_pending, nullptr);
    }
    return *this;
}

void RequestHandle::cancel()
{
    if (m_pending)
        m_pending->cancel();
    m_pending.clear();
}

bool RequestHandle::isActive() const
{
    return m_pending && m_pending->isPending();
}

HttpClient::HttpClient(const Credentials &credentials, QObject *parent)
    : QObject(parent)
    , m_network(credentials)
{
}

HttpClient::~HttpClient()
{
    // Must happen before m_network is destroyed, because it owns the replies.
    qDeleteAll(findChildren<PendingRequest *>(Qt::FindDirectChildrenOnly));
}

RequestHandle HttpClient::send(const NodeAddress &node, const ApiRequest &request, const QObject *context,
                               Callback callback, const RequestLimits &limits)
{
    QNetworkRequest networkRequest = networkRequestTo(node, request.url(node));
    if (!request.ifMatch.isEmpty())
        networkRequest.setRawHeader("If-Match", request.ifMatch);
    if (!request.ifNoneMatch.isEmpty())
        networkRequest.setRawHeader("If-None-Match", request.ifNoneMatch);
    if (!request.reason.isEmpty())
        networkRequest.setRawHeader("Nesoi-Reason", request.reason);
    if (request.isEmergency)
        networkRequest.setRawHeader("Nesoi-Emergency", "true");
    if (limits.wait.count() > 0)
        networkRequest.setRawHeader("Prefer", "wait=" + QByteArray::number(static_cast<qint64>(limits.wait.count())));
    if (!request.body.isEmpty() || request.method == ApiRequest::Method::Post)
        networkRequest.setHeader(QNetworkRequest::ContentTypeHeader, u"application/json"_s);
    auto *pending = new PendingRequest(node, context, std::move(callback), this);
    pending->setReply(start(m_network, networkRequest, request), limits);
    pending->setProbe(
        [this, node] { return m_network.get(networkRequestTo(node, ApiRequest{.path = "/livez"}.url(node))); });
    return RequestHandle(pending);
}

RequestHandle HttpClient::fail(NetworkError error, const QObject *context, Callback callback)
{
    auto *pending = new PendingRequest({}, context, std::move(callback), this);
    QTimer::singleShot(0, pending, [pending, error = std::move(error)] { pending->finish({.error = error}); });
    return RequestHandle(pending);
}

void HttpClient::failAll(const QString &reason)
{
    const NetworkError error{NetworkError::Kind::Lost, reason};
    for (PendingRequest *pending : findChildren<PendingRequest *>(Qt::FindDirectChildrenOnly))
        QTimer::singleShot(0, pending, [pending, error] { pending->finish({.error = error}); });
}

QNetworkRequest networkRequestTo(const NodeAddress &node, QUrl url)
{
    QNetworkRequest request;
    if (!node.ip.isEmpty()) {
        request.setRawHeader("Host", url.authority(QUrl::FullyEncoded).toLatin1());
        request.setPeerVerifyName(node.host);
        url.setHost(node.ip);
    }
    request.setUrl(url);
    return request;
}

NetworkError networkErrorOf(const QNetworkReply &reply, const NodeAddress &node)
{
    using Kind = NetworkError::Kind;
    switch (reply.error()) {
    case QNetworkReply::ConnectionRefusedError:
        return {Kind::Unreachable,
                sentence(QT_TRANSLATE_NOOP("nesoi::HttpClient", "Nothing is listening at %1."), node)};
    case QNetworkReply::HostNotFoundError:
        return {Kind::Unreachable,
                sentence(QT_TRANSLATE_NOOP("nesoi::HttpClient", "Cannot resolve the host name in %1."), node)};
    case QNetworkReply::NetworkSessionFailedError:
    case QNetworkReply::TemporaryNetworkFailureError:
    case QNetworkReply::UnknownNetworkError:
        return {Kind::Unreachable, sentence(QT_TRANSLATE_NOOP("nesoi::HttpClient", "%1 cannot be reached."), node)};
    case QNetworkReply::SslHandshakeFailedError:
        return {
            Kind::Unreachable,
            sentence(QT_TRANSLATE_NOOP("nesoi::HttpClient", "%1 has no certificate that this computer trusts."), node)};
    case QNetworkReply::TimeoutError:
        return {Kind::Timeout, sentence(QT_TRANSLATE_NOOP("nesoi::HttpClient", "%1 did not respond in time."), node)};
    default:
        return {Kind::Lost,
                sentence(QT_TRANSLATE_NOOP("nesoi::HttpClient", "The connection to %1 was lost before it responded."),
                         node)};
    }
}

void dropReply(QPointer<QNetworkReply> &reply, const QObject &receiver)
{
    if (!reply)
        return;
    reply->disconnect(&receiver);
    const auto end = [dropped = reply.data()] {
        // A reply with an error finishes by itself.
        if (dropped->isRunning() && dropped->error() == QNetworkReply::NoError)
            dropped->abort();
        dropped->deleteLater();
    };
    if (reply->isRunning() && reply->operation() == QNetworkAccessManager::GetOperation) {
        // If a request is aborted just as its response arrives, and another one follows at once, Qt 6.8 sends that one
        // twice and loses the body of its response. So a read gets a moment to finish.
        constexpr int graceMs = 100;
        reply->setParent(reply->manager());
        QTimer::singleShot(graceMs, reply, end);
    } else {
        end();
    }
    reply.clear();
}

PendingRequest::PendingRequest(NodeAddress node, const QObject *context, HttpClient::Callback callback, QObject *parent)
    : QObject(parent)
    , m_node(std::move(node))
    , m_context(context)
    , m_callback(std::move(callback))
{
    if (context)
        connect(context, &QObject::destroyed, this, &PendingRequest::cancel);
}

PendingRequest::~PendingRequest()
{
    dropReply(m_reply, *this);
}

void PendingRequest::setReply(QNetworkReply *reply, const RequestLimits &limits)
{
    m_reply = reply;
    m_maxBytes = limits.maxResponseBytes;
    reply->setParent(this);
    connect(reply, &QNetworkReply::readyRead, this, &PendingRequest::readInput);
    connect(reply, &QNetworkReply::finished, this, &PendingRequest::finished);
    auto *timer = new QTimer(this);
    timer->setSingleShot(true);
    timer->start(limits.timeout + limits.wait);
    // The timeout starts again after each MiB. Otherwise, a large document would never pass a slow network.
    for (const auto progressed : {&QNetworkReply::uploadProgress, &QNetworkReply::downloadProgress}) {
        connect(reply, progressed, timer, [timer, counted = qint64(0)](qint64 bytes) mutable {
            if (bytes - counted < (1 << 20))
                return;
            counted = bytes;
            timer->start();
        });
    }
    connect(timer, &QTimer::timeout, this, [this] {
        const QString text = sentence(QT_TRANSLATE_NOOP("nesoi::HttpClient", "%1 did not respond in time."), m_node);
        finish({.error = NetworkError{NetworkError::Kind::Timeout, text}});
    });
}

void PendingRequest::readInput()
{
    m_body += m_reply->readAll();
    if (m_body.size() <= m_maxBytes)
        return;
    const QString text = sentence(QT_TRANSLATE_NOOP("nesoi::HttpClient", "The response from %1 is too large."), m_node);
    finish({.error = NetworkError{NetworkError::Kind::TooLarge, text}});
}

void PendingRequest::finished()
{
    m_body += m_reply->readAll();
    const int status = m_reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    // An incomplete response also has a status, but counts as an error. An error response (4xx, 5xx) is complete.
    const bool isCut = m_reply->error() != QNetworkReply::NoError
        && m_reply->error() < QNetworkReply::ContentAccessDenied; // Errors from here on represent HTTP status codes.
    if (m_unconfirmed) {
        finishProbe(status == 200 && !isCut && isReplyOfNode(*m_reply, status, m_body));
    } else if (status == 0 || isCut) {
        finish({.error = networkErrorOf(*m_reply, m_node)});
    } else if (!m_needsNode || isReplyOfNode(*m_reply, status, m_body)) {
        finish(takeResponse(status));
    } else if (mayHaveLostMarks(status)) {
        m_body.clear();
        m_unconfirmed = takeResponse(status);
        dropReply(m_reply, *this);
        delete findChild<QTimer *>(QString(), Qt::FindDirectChildrenOnly);
        setReply(m_sendProbe(), {});
    } else {
        finish({.error = foreignResponseError(m_node, status)});
    }
}

/// Some proxies replace each 404 with a page of their own. Others remove Cache-Control, the only mark of a 204.
bool PendingRequest::mayHaveLostMarks(int status) const
{
    const bool isRead = m_reply->operation() == QNetworkAccessManager::GetOperation
        || m_reply->operation() == QNetworkAccessManager::HeadOperation;
    return m_sendProbe && (status == 204 || (status == 404 && isRead));
}

/// A 404 counts if a node is behind the proxy. A 204 also needs a proxy that removes the header from all responses.
void PendingRequest::finishProbe(bool isNode)
{
    ApiResponse response = *std::exchange(m_unconfirmed, std::nullopt);
    if (!isNode || (response.status == 204 && m_reply->hasRawHeader("Cache-Control")))
        response = {.error = foreignResponseError(m_node, response.status)};
    finish(std::move(response));
}

ApiResponse PendingRequest::takeResponse(int status)
{
    ApiResponse response{.status = status};
    if (m_reply->rawHeader("Nesoi-Cut-Off") == "true")
        response.risk = WriteRisk::CutOff;
    else if (m_reply->rawHeader("Nesoi-Decided-By") == "node")
        response.risk = WriteRisk::DecidedAlone;
    response.etag = m_reply->rawHeader("ETag");
    response.warnings = WarningHeaders{m_reply->rawHeader("Nesoi-Warning").toStdString(),
                                       m_reply->rawHeader("Nesoi-Warning-Fields").toStdString()}
                            .parse();
    response.lacksHistory = m_reply->rawHeader("Nesoi-History") == "incomplete";
    response.didWait = m_reply->hasRawHeader("Preference-Applied");
    response.hasNext = m_reply->rawHeader("Link").contains("rel=\"next\"");
    response.body = std::exchange(m_body, {});
    if (response.status >= 400)
        response.problem = parseProblem(response.body);
    return response;
}

void PendingRequest::finish(ApiResponse response)
{
    response.node = m_node;
    const HttpClient::Callback callback = std::exchange(m_callback, {});
    const bool isWanted = callback && m_context;
    cancel();
    if (isWanted)
        callback(response); // Must be the last statement: the callback may delete this client.
}

void PendingRequest::cancel()
{
    m_callback = {};
    dropReply(m_reply, *this);
    deleteLater();
}

} // namespace nesoi
