// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/transport/openidlogin.h"

#include "access/trustanchors.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRandomGenerator>
#include <QSslConfiguration>

#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

OpenIdProvider OpenIdProvider::fromList(const QStringList &list)
{
    return list.size() < 4 ? OpenIdProvider() : OpenIdProvider{list[0], list[1], list[2], list[3], list.value(4)};
}

OpenIdLogin::OpenIdLogin(OpenIdProvider provider)
    : m_provider(std::move(provider))
    , m_login{.issuer = m_provider.issuer.toStdString(),
              .clientId = m_provider.clientId.toStdString(),
              .clientSecret = m_provider.clientSecret.toStdString(),
              .scope = m_provider.scope.toStdString()}
{
    m_network.setRedirectPolicy(QNetworkRequest::ManualRedirectPolicy);
    connect(&m_network, &QNetworkAccessManager::sslErrors, this,
            [](QNetworkReply *reply, const QList<QSslError> &errors) {
                const QList<QSslCertificate> anchors = reply->request().sslConfiguration().caCertificates();
                reply->ignoreSslErrors(excusedSslErrors(errors, reply->sslConfiguration().peerCertificate(), anchors));
            });
    connect(&m_renewalCheck, &QTimer::timeout, this, &OpenIdLogin::renewIfDue);
    m_renewalCheck.start(1s);
}

void OpenIdLogin::start()
{
    constexpr auto base64Url = QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals;
    QByteArray random(32, '\0');
    for (char &byte : random)
        byte = static_cast<char>(QRandomGenerator::system()->generate());
    const QByteArray verifier = random.toBase64(base64Url);
    const QByteArray challenge = QCryptographicHash::hash(verifier, QCryptographicHash::Sha256).toBase64(base64Url);
    perform(m_flow.signIn({verifier.toStdString(), challenge.toStdString()}));
}

QByteArray OpenIdLogin::save() const
{
    const QJsonObject saved{{u"provider"_s, QJsonArray::fromStringList(m_provider.toList())},
                            {u"client_secret"_s, m_provider.clientSecret},
                            {u"secret_method"_s, QString::fromStdString(m_login.secretMethod)},
                            {u"token_endpoint"_s, QString::fromStdString(m_login.tokenEndpoint)},
                            {u"id_token"_s, QString::fromStdString(m_login.idToken)},
                            {u"refresh_token"_s, QString::fromStdString(m_login.refreshToken)},
                            {u"renew_at"_s, static_cast<qint64>(m_login.renewAt)}};
    return QJsonDocument(saved).toJson(QJsonDocument::Compact);
}

std::shared_ptr<OpenIdLogin> OpenIdLogin::restore(const QByteArray &saved)
{
    const QJsonObject json = QJsonDocument::fromJson(saved).object();
    if (json.isEmpty())
        return nullptr;
    OpenIdProvider provider = OpenIdProvider::fromList(json[u"provider"].toVariant().toStringList());
    provider.clientSecret = json[u"client_secret"].toString();
    auto login = std::make_shared<OpenIdLogin>(std::move(provider));
    login->m_login.secretMethod = json[u"secret_method"].toString().toStdString();
    login->m_login.tokenEndpoint = json[u"token_endpoint"].toString().toStdString();
    login->m_login.idToken = json[u"id_token"].toString().toStdString();
    login->m_login.refreshToken = json[u"refresh_token"].toString().toStdString();
    login->m_login.renewAt = json[u"renew_at"].toInteger();
    login->renewIfDue();
    return login;
}

void OpenIdLogin::perform(const LoginStep &step)
{
    if (step.problem) {
        fail(describe(step.outage.value_or(*step.problem)));
    } else if (!step.request) {
        m_problem.clear();
        m_renewalCheck.start(1s);
        Q_EMIT tokenReceived();
    } else if (step.request->delay == 0s) {
        send(*step.request);
    } else {
        // The timer is precise, because a provider refuses an early poll.
        QTimer::singleShot(step.request->delay, Qt::PreciseTimer, this, [this, poll = *step.request] { send(poll); });
        if (!step.code.empty())
            Q_EMIT codeReceived(QString::fromStdString(step.code), QUrl(QString::fromStdString(step.page)));
    }
}

void OpenIdLogin::send(const IssuerRequest &wanted)
{
    const QUrl url(QString::fromStdString(wanted.url));
    QNetworkRequest request(url);
    request.setRawHeader("Accept", "application/json");
    request.setRawHeader("Accept-Encoding", "identity");
    request.setRawHeader("Content-Type", "application/x-www-form-urlencoded");
    if (!wanted.authorization.empty())
        request.setRawHeader("Authorization", QByteArray::fromStdString(wanted.authorization));
    if (QFile file(m_provider.caFile); !m_provider.caFile.isEmpty()) {
        QSslConfiguration tls = request.sslConfiguration();
        tls.setCaCertificates(parseTrustAnchors(file.open(QFile::ReadOnly) ? file.read(1 << 20) : QByteArray()));
        if (tls.caCertificates().isEmpty())
            return fail(tr("Cannot read a PEM certificate from %1.").arg(m_provider.caFile));
        request.setSslConfiguration(tls);
        m_network.clearConnectionCache(); // For excusedSslErrors()
    }
    const auto receive = [this](const ApiResponse &response) {
        const std::string body = response.error ? response.reason().toStdString() : response.body.toStdString();
        perform(m_flow.receive(response.error ? 0 : response.status, body, QDateTime::currentSecsSinceEpoch()));
    };
    const QByteArray form = QByteArray::fromStdString(wanted.form);
    auto *pending
        = new PendingRequest({url.host(), static_cast<quint16>(url.port(443)), true}, this, receive, &m_network);
    pending->acceptAnyServer();
    pending->setReply(form.isEmpty() ? m_network.get(request) : m_network.post(request, form),
                      {.timeout = IssuerRequest::timeout, .maxResponseBytes = IssuerRequest::maxResponseBytes});
    m_request = RequestHandle(pending);
}

bool OpenIdLogin::isRenewalDue() const
{
    return m_login.needsRenewal(QDateTime::currentSecsSinceEpoch());
}

void OpenIdLogin::renewIfDue()
{
    if (isRenewalDue() && !m_request.isActive())
        perform(m_flow.renew());
}

QString OpenIdLogin::describe(const LoginProblem &problem)
{
    using Kind = LoginProblem::Kind;
    QString detail = QString::fromStdString(problem.description.empty() ? problem.detail : problem.description);
    switch (problem.kind) {
    case Kind::Unreachable:
        break;
    case Kind::Refused:
        return tr("The provider has refused the request: %1").arg(detail);
    case Kind::NotOpenId:
        return tr("The response (HTTP status %1) is not that of an OpenID provider. Check the issuer.").arg(detail);
    case Kind::InsecureUrl:
    case Kind::InsecureTokenEndpoint:
        return tr("The provider must use HTTPS, but “%1” does not.").arg(detail);
    case Kind::OtherIssuer:
        return tr("The provider calls itself “%1”. If you trust it, enter that as the issuer.").arg(detail);
    case Kind::NoDeviceFlow:
        return tr("The provider does not offer the device flow. Ask its administrator to enable it.");
    case Kind::NoCode:
        return tr("The provider has sent no code, or no page with HTTPS on which to enter it.");
    case Kind::CodeExpired:
        return tr("The code has expired. Sign in again.");
    case Kind::NoIdToken:
        return tr("The provider has sent no ID token. The scopes must include “openid”.");
    case Kind::NoRenewal:
        return tr("The provider does not renew ID tokens.");
    }
    return detail;
}

void OpenIdLogin::fail(const QString &problem)
{
    m_problem = problem;
    m_renewalCheck.start(10s);
    Q_EMIT failed(problem);
}

} // namespace nesoi
