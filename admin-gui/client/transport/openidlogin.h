// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/httpclient.h"
#include "common/api/signin/loginflow.h"

#include <QTimer>

#include <memory>

namespace nesoi
{

/// The options of `nesoi login`.
struct OpenIdProvider {
    QString issuer{};
    QString clientId = QString::fromLatin1(Login::defaultClientId);
    QString scope = QString::fromLatin1(Login::defaultScope);
    QString caFile{}; ///< Empty: the CAs of the system.
    QString tokenName{}; ///< Empty: the JWT's default token.
    QString clientSecret{}; ///< It is not in toList(), which goes into the ordinary settings.

    [[nodiscard]] QStringList toList() const { return {issuer, clientId, scope, caFile, tokenName}; }
    [[nodiscard]] static OpenIdProvider fromList(const QStringList &list);
};

/// Gets an ID token with the device flow (RFC 8628), and renews it before it expires. All clients of a connection share
/// one object, because a provider may end the session if it gets a refresh token twice.
///
/// Threads: one, with Qt's event loop.
class OpenIdLogin : public QObject
{
    Q_OBJECT

public:
    explicit OpenIdLogin(OpenIdProvider provider);

    void start();
    [[nodiscard]] QByteArray save() const; ///< The result contains the tokens.
    /// Continues after save(). Returns null for any other text.
    [[nodiscard]] static std::shared_ptr<OpenIdLogin> restore(const QByteArray &saved);

    [[nodiscard]] const OpenIdProvider &provider() const { return m_provider; }
    [[nodiscard]] QByteArray token() const { return QByteArray::fromStdString(m_login.idToken); }
    [[nodiscard]] bool canRenew() const { return !m_login.refreshToken.empty(); }
    [[nodiscard]] bool isRenewalDue() const;
    [[nodiscard]] const QString &problem() const { return m_problem; } ///< Empty unless the last step has failed.

Q_SIGNALS:
    void codeReceived(const QString &code, const QUrl &page); ///< The user must confirm the code on this page.
    void tokenReceived(); ///< Emitted after the confirmation, and after each renewal.
    void failed(const QString &problem);

private:
    [[nodiscard]] static QString describe(const LoginProblem &problem);
    void perform(const LoginStep &step);
    void send(const IssuerRequest &wanted);
    void renewIfDue();
    void fail(const QString &problem);

    const OpenIdProvider m_provider;
    Login m_login;
    LoginFlow m_flow{m_login};
    QString m_problem;
    QTimer m_renewalCheck; ///< Looks at the clock, because a long timer would stop while the computer sleeps.
    QNetworkAccessManager m_network;
    RequestHandle m_request;
};

} // namespace nesoi
