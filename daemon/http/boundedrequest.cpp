// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/boundedrequest.h"

#include "http/authorities.h"

#include <QNetworkReply>
#include <QTimer>

namespace nesoi
{

QNetworkRequest plainRequest(const QUrl &url, const QByteArray &ca)
{
    QNetworkRequest request(url);
    request.setRawHeader("User-Agent", "nesoi/" NESOI_VERSION);
    request.setRawHeader("Accept-Encoding", "identity"); // With this field, Qt decompresses nothing.
    request.setAttribute(QNetworkRequest::Http2AllowedAttribute, false);
    request.setAttribute(QNetworkRequest::RedirectPolicyAttribute, QNetworkRequest::ManualRedirectPolicy);
    if (url.scheme() != u"https")
        return request;
    QSslConfiguration configuration = request.sslConfiguration();
    if (ca.isEmpty())
        addAuthoritiesOfEnvironment(configuration);
    else
        configuration.setCaCertificates(QSslCertificate::fromData(ca));
    request.setSslConfiguration(configuration);
    return request;
}

void boundReply(QNetworkReply *reply, std::chrono::milliseconds timeout, qint64 maxBytes)
{
    const auto limit = [reply, maxBytes] { reply->setReadBufferSize(maxBytes + 1); };
    limit();
    // A request with a body starts later, and Qt's thread gets the limit only after that.
    QMetaObject::invokeMethod(reply, limit, Qt::QueuedConnection);
    QTimer::singleShot(timeout, reply, &QNetworkReply::abort);
    QObject::connect(reply, &QNetworkReply::readyRead, reply, [reply] {
        if (isOutOfBounds(*reply))
            QTimer::singleShot(0, reply, &QNetworkReply::abort);
    });
}

bool isOutOfBounds(const QNetworkReply &reply)
{
    return reply.error() == QNetworkReply::OperationCanceledError || reply.bytesAvailable() >= reply.readBufferSize();
}

} // namespace nesoi
