// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/transport/nodenetwork.h"

#include "access/trustanchors.h"
#include "client/transport/openidlogin.h"

#include <QNetworkProxy>
#include <QNetworkReply>
#include <QSslConfiguration>
#include <QSslError>

namespace nesoi
{

namespace
{

constexpr int maxIdleSeconds = 3; ///< The console asks its own node every second.

} // namespace

QByteArray fingerprintOf(const QSslCertificate &certificate)
{
    return certificate.digest(QCryptographicHash::Sha256);
}

NodeNetwork::NodeNetwork(const Credentials &credentials)
    : m_credentials(credentials)
{
    setProxy(QNetworkProxy::NoProxy);
    setAutoDeleteReplies(false);
    connect(this, &QNetworkAccessManager::sslErrors, this, &NodeNetwork::checkCertificate);
}

QNetworkReply *NodeNetwork::createRequest(Operation operation, const QNetworkRequest &request, QIODevice *body)
{
    QNetworkRequest complete = request;
    complete.setAttribute(QNetworkRequest::Http2AllowedAttribute, false);
    complete.setAttribute(QNetworkRequest::HttpPipeliningAllowedAttribute, false);
    complete.setAttribute(QNetworkRequest::CacheLoadControlAttribute, QNetworkRequest::AlwaysNetwork);
    complete.setAttribute(QNetworkRequest::CacheSaveControlAttribute, false);
    complete.setAttribute(QNetworkRequest::CookieLoadControlAttribute, QNetworkRequest::Manual);
    complete.setAttribute(QNetworkRequest::CookieSaveControlAttribute, QNetworkRequest::Manual);
    complete.setAttribute(QNetworkRequest::AuthenticationReuseAttribute, QNetworkRequest::Manual);
    complete.setAttribute(QNetworkRequest::RedirectPolicyAttribute, QNetworkRequest::ManualRedirectPolicy);
    // Otherwise idle connections to a node that the console has left stay open for two minutes.
    complete.setAttribute(QNetworkRequest::ConnectionCacheExpiryTimeoutSecondsAttribute, maxIdleSeconds);
    complete.setRawHeader("Accept-Encoding", "identity"); // Otherwise Qt accepts compressed responses of unknown size.
    complete.setRawHeader("User-Agent", "nesoi-admin/" NESOI_VERSION);
    complete.setRawHeader("Sec-Fetch-Site", "none"); // No web page sends this. Nodes refuse some requests of web pages.
    if (!m_credentials.token.isEmpty())
        complete.setRawHeader("Authorization", "Bearer " + m_credentials.token);
    if (m_credentials.login && !m_credentials.login->provider().tokenName.isEmpty())
        complete.setRawHeader("Nesoi-Token-Name", QUrl::toPercentEncoding(m_credentials.login->provider().tokenName));
    applyCa(complete);
    return QNetworkAccessManager::createRequest(operation, complete, body);
}

void NodeNetwork::applyCa(QNetworkRequest &request)
{
    if (m_ca != m_credentials.ca) {
        m_ca = m_credentials.ca;
        m_anchors = parseTrustAnchors(m_ca);
        clearConnectionCache(); // A cached connection keeps the CA of its first request.
    }
    if (m_ca.isEmpty())
        return;
    QSslConfiguration tls = request.sslConfiguration();
    tls.setCaCertificates(m_anchors);
    request.setSslConfiguration(tls);
}

void NodeNetwork::checkCertificate(QNetworkReply *reply, const QList<QSslError> &errors)
{
    const QSslCertificate certificate = reply->sslConfiguration().peerCertificate();
    if (m_credentials.certificates.contains(fingerprintOf(certificate)))
        reply->ignoreSslErrors(errors);
    else
        Q_EMIT certificateRefused(certificate, errors.constFirst().errorString());
}

} // namespace nesoi
