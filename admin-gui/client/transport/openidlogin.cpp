// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/transport/openidlogin.h"

#include <QDateTime>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QSslConfiguration>

#include <algorithm>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

namespace
{

constexpr RequestLimits providerLimits{.timeout = 10s, .maxResponseBytes = 256 << 10};

/// Returns a number of seconds that is safe to calculate with, or 0.
qint64 secondsIn(const QJsonValue &value)
{
    return static_cast<qint64>(std::clamp(value.toVariant().toDouble(), 0.0, 1e12));
}

/// Returns nothing if the text is no JWT. The nodes verify its signature.
QJsonObject parseClaims(const QString &jwt)
{
    static const QRegularExpression form(uR"(\A[\w-]+\.([\w-]+)\.[\w-]+\z)"_s);
    const QByteArray claims = form.match(jwt).captured(1).toLatin1();
    return QJsonDocument::fromJson(QByteArray::fromBase64(claims, QByteArray::Base64UrlEncoding)).object();
}

} // namespace

OpenIdProvider OpenIdProvider::fromList(const QStringList &list)
{
    return list.size() < 4 ? OpenIdProvider() : OpenIdProvider{list[0], list[1], list[2], list[3]};
}

OpenIdLogin::OpenIdLogin(OpenIdProvider provider)
    : m_provider(std::move(provider))
{
    m_network.setRedirectPolicy(QNetworkRequest::ManualRedirectPolicy);
    m_nextPoll.setSingleShot(true);
    m_nextPoll.setTimerType(Qt::PreciseTimer); // A provider refuses an early poll.
    connect(&m_nextPoll, &QTimer::timeout, this, [this] {
        send(m_tokenEndpoint,
             "grant_type=urn:ietf:params:oauth:grant-type:device_code&device_code="
                 + QUrl::toPercentEncoding(m_deviceCode),
             &OpenIdLogin::checkConfirmation);
    });
    connect(&m_renewalCheck, &QTimer::timeout, this, &OpenIdLogin::renewIfDue);
    m_renewalCheck.start(1s);
}

QByteArray OpenIdLogin::save() const
{
    const QJsonObject saved{{u"provider"_s, QJsonArray::fromStringList(m_provider.toList())},
                            {u"token_endpoint"_s, m_tokenEndpoint},
                            {u"id_token"_s, QString::fromLatin1(m_idToken)},
                            {u"refresh_token"_s, m_refreshToken},
                            {u"renew_at"_s, m_renewAt}};
    return QJsonDocument(saved).toJson(QJsonDocument::Compact);
}

std::shared_ptr<OpenIdLogin> OpenIdLogin::restore(const QByteArray &saved)
{
    const QJsonObject json = QJsonDocument::fromJson(saved).object();
    if (json.isEmpty())
        return nullptr;
    auto login = std::make_shared<OpenIdLogin>(OpenIdProvider::fromList(json[u"provider"].toVariant().toStringList()));
    login->m_tokenEndpoint = json[u"token_endpoint"].toString();
    login->m_idToken = json[u"id_token"].toString().toLatin1();
    login->m_refreshToken = json[u"refresh_token"].toString();
    login->m_renewAt = secondsIn(json[u"renew_at"]);
    login->renewIfDue();
    return login;
}

void OpenIdLogin::send(const QString &address, const QByteArray &form, Step next)
{
    const QUrl url(address);
    if (url.scheme() != "https"_L1)
        return fail(tr("The provider must use HTTPS, but “%1” does not.").arg(address.left(200)));
    QNetworkRequest request(url);
    request.setRawHeader("Accept", "application/json");
    request.setRawHeader("Accept-Encoding", "identity");
    request.setRawHeader("Content-Type", "application/x-www-form-urlencoded");
    if (QFile file(m_provider.caFile); !m_provider.caFile.isEmpty()) {
        QSslConfiguration tls = request.sslConfiguration();
        tls.setCaCertificates(
            QSslCertificate::fromData(file.open(QFile::ReadOnly) ? file.read(1 << 20) : QByteArray()));
        if (tls.caCertificates().isEmpty())
            return fail(tr("Cannot read a PEM certificate from %1.").arg(m_provider.caFile));
        request.setSslConfiguration(tls);
    }
    const auto receive = [this, next](const ApiResponse &response) {
        const QJsonObject json = QJsonDocument::fromJson(response.body).object();
        const QString error = json[u"error"].toString();
        QString problem;
        if (response.error)
            problem = response.reason();
        else if (!error.isEmpty())
            problem = tr("The provider has refused the request: %1")
                          .arg(json[u"error_description"].toString(error).left(300));
        else if (!response.ok() || json.isEmpty())
            problem = tr("The response (HTTP status %1) is not that of an OpenID provider. Check the issuer.")
                          .arg(response.status);
        (this->*next)({json, problem, response.error || response.status >= 500});
    };
    const QByteArray body = form + "&client_id=" + QUrl::toPercentEncoding(m_provider.clientId);
    auto *pending
        = new PendingRequest({url.host(), static_cast<quint16>(url.port(443)), true}, this, receive, &m_network);
    pending->setReply(form.isEmpty() ? m_network.get(request) : m_network.post(request, body), providerLimits);
    m_request = RequestHandle(pending);
}

void OpenIdLogin::start()
{
    const QString base = m_provider.issuer.chopped(m_provider.issuer.endsWith(u'/') ? 1 : 0);
    send(base + "/.well-known/openid-configuration"_L1, {}, &OpenIdLogin::requestCode);
}

void OpenIdLogin::requestCode(const Response &discovery)
{
    if (!discovery.problem.isEmpty())
        return fail(discovery.problem);
    if (const QString name = discovery.json[u"issuer"].toString(); name != m_provider.issuer)
        return fail(
            tr("The provider calls itself “%1”. If you trust it, enter that as the issuer.").arg(name.left(200)));
    m_tokenEndpoint = discovery.json[u"token_endpoint"].toString();
    const QString endpoint = discovery.json[u"device_authorization_endpoint"].toString();
    if (endpoint.isEmpty())
        return fail(tr("The provider does not offer the device flow. Ask its administrator to enable it."));
    send(endpoint, "scope=" + QUrl::toPercentEncoding(m_provider.scope), &OpenIdLogin::showCode);
}

void OpenIdLogin::showCode(const Response &device)
{
    if (!device.problem.isEmpty())
        return fail(device.problem);
    const QJsonObject &json = device.json;
    const QString code = json[u"user_code"].toString().left(100);
    const QUrl page(json[u"verification_uri_complete"].toString(json[u"verification_uri"].toString()).left(2000));
    if (code.isEmpty() || page.scheme() != "https"_L1)
        return fail(tr("The provider has sent no code, or no page with HTTPS on which to enter it."));
    m_deviceCode = json[u"device_code"].toString();
    m_codeExpiry.setRemainingTime(std::min(std::chrono::seconds(secondsIn(json[u"expires_in"])), 1800s));
    const std::chrono::seconds interval(secondsIn(json[u"interval"]));
    m_nextPoll.start(interval == 0s ? 5s : std::min(interval, 60s));
    Q_EMIT codeReceived(code, page);
}

void OpenIdLogin::checkConfirmation(const Response &response)
{
    const bool slowsDown = response.isTemporary || response.json[u"error"].toString() == "slow_down"_L1;
    if (!slowsDown && response.json[u"error"].toString() != "authorization_pending"_L1)
        acceptTokens(response);
    else if (m_codeExpiry.hasExpired())
        fail(response.isTemporary ? response.problem : tr("The code has expired. Sign in again."));
    else
        m_nextPoll.start(std::min(m_nextPoll.intervalAsDuration() + (slowsDown ? 5s : 0s), 60'000ms));
}

bool OpenIdLogin::isRenewalDue() const
{
    return canRenew() && QDateTime::currentSecsSinceEpoch() >= m_renewAt;
}

void OpenIdLogin::renewIfDue()
{
    if (isRenewalDue() && !m_request.isActive())
        send(m_tokenEndpoint, "grant_type=refresh_token&refresh_token=" + QUrl::toPercentEncoding(m_refreshToken),
             &OpenIdLogin::acceptTokens);
}

void OpenIdLogin::acceptTokens(const Response &response)
{
    if (response.json[u"error"].toString() == "invalid_grant"_L1) // It will never work again.
        m_refreshToken.clear();
    if (!response.problem.isEmpty())
        return fail(response.problem);
    const QString idToken = response.json[u"id_token"].toString();
    const QJsonObject claims = parseClaims(idToken);
    const qint64 expiry = secondsIn(claims[u"exp"]);
    if (expiry == 0) {
        m_refreshToken.clear();
        return fail(tr("The provider has sent no ID token. The scopes must include “openid”."));
    }
    // Only the lifetime counts, because the clock of this computer may be wrong.
    const qint64 now = QDateTime::currentSecsSinceEpoch();
    const qint64 lifetime = expiry - (claims.contains(u"iat") ? secondsIn(claims[u"iat"]) : now);
    m_renewAt = now + lifetime - std::clamp<qint64>(lifetime / 4, 2, 300);
    m_idToken = idToken.toLatin1();
    m_refreshToken = response.json[u"refresh_token"].toString(m_refreshToken);
    m_problem.clear();
    m_renewalCheck.start(1s);
    Q_EMIT tokenReceived();
}

void OpenIdLogin::fail(const QString &problem)
{
    m_problem = problem;
    m_renewalCheck.start(10s);
    Q_EMIT failed(problem);
}

} // namespace nesoi
