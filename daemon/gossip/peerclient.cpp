// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/peerclient.h"

#include "access/peersecurity.h"
#include "clocks.h"
#include "http/boundedrequest.h"

#include <QNetworkProxy>
#include <QNetworkReply>
#include <QTimer>
#include <QUrl>

#include <optional>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

QNetworkRequest toNetworkRequest(const PeerClient::Request &request)
{
    QNetworkRequest message
        = plainRequest(QUrl(QString::fromLatin1("http://" + request.member.toText() + request.path)));
    message.setRawHeader("Content-Type", "application/octet-stream");
    message.setAttribute(QNetworkRequest::CookieLoadControlAttribute, QNetworkRequest::Manual);
    message.setAttribute(QNetworkRequest::CookieSaveControlAttribute, QNetworkRequest::Manual);
    message.setTransferTimeout(request.silenceTimeoutMs);
    return message;
}

} // namespace

PeerClient::PeerClient(PeerSecurity &security, QObject *parent)
    : QObject(parent)
    , m_security(security)
    , m_network(this)
{
    m_network.setProxy(QNetworkProxy::NoProxy); // Members talk to each other directly.
}

void PeerClient::send(const Request &request, const Received &received)
{
    send(request, received, false);
}

void PeerClient::send(const Request &request, const Received &received, bool isRepeated)
{
    const auto sealed = m_security.sealRequest(request.member, request.content, monotonicMilliseconds());
    QNetworkReply *reply = m_network.post(toNetworkRequest(request), sealed.body);
    connect(reply, &QNetworkReply::readyRead, this, [reply, max = request.maxResponseBytes] {
        if (reply->bytesAvailable() > max)
            reply->abort();
    });
    connect(reply, &QNetworkReply::finished, this, [this, reply, request, received, sealed, isRepeated] {
        reply->deleteLater();
        const int status = reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
        const bool isRefused = status == 403;
        if (!isRefused && (status != 200 || reply->error() != QNetworkReply::NoError))
            return received(reply->errorString());
        auto response = m_security.openResponse(request.member, sealed, reply->readAll(), monotonicMilliseconds());
        if (!response)
            return received(u"it has another cluster key, or none"_s);
        if (response->has_value())
            return received(**std::move(response));
        if (isRepeated)
            return received(u"it has refused the request twice"_s);
        send(request, received, true);
    });
    QTimer::singleShot(request.timeoutMs, reply, &QNetworkReply::abort);
}

void PeerClient::stop()
{
    const auto replies = m_network.findChildren<QNetworkReply *>();
    for (QNetworkReply *reply : replies) {
        reply->disconnect(this);
        reply->abort();
        reply->deleteLater();
    }
}

} // namespace nesoi
