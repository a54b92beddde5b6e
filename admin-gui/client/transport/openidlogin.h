// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/httpclient.h"

#include <QDeadlineTimer>
#include <QJsonObject>
#include <QTimer>

#include <memory>

namespace nesoi
{

/// The options of `nesoi login`.
struct OpenIdProvider {
    QString issuer{};
    QString clientId = QStringLiteral("nesoi");
    QString scope = QStringLiteral("openid email profile offline_access");
    QString caFile{}; ///< Empty: the CAs of the system.

    [[nodiscard]] QStringList toList() const { return {issuer, clientId, scope, caFile}; }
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
    [[nodiscard]] const QByteArray &token() const { return m_idToken; }
    [[nodiscard]] bool canRenew() const { return !m_refreshToken.isEmpty(); }
    [[nodiscard]] bool isRenewalDue() const;
    [[nodiscard]] const QString &problem() const { return m_problem; } ///< Empty unless the last step has failed.

Q_SIGNALS:
    void codeReceived(const QString &code, const QUrl &page); ///< The user must confirm the code on this page.
    void tokenReceived(); ///< Emitted after the confirmation, and after each renewal.
    void failed(const QString &problem);

private:
    struct Response {
        QJsonObject json;
        QString problem; ///< Empty after a success.
        bool isTemporary;
    };
    using Step = void (OpenIdLogin::*)(const Response &);

    void send(const QString &address, const QByteArray &form, Step next); ///< form: empty for a GET.
    void requestCode(const Response &discovery);
    void showCode(const Response &device);
    void checkConfirmation(const Response &response);
    void renewIfDue();
    void acceptTokens(const Response &response);
    void fail(const QString &problem);

    const OpenIdProvider m_provider;
    QString m_tokenEndpoint;
    QString m_deviceCode;
    QByteArray m_idToken;
    QString m_refreshToken;
    qint64 m_renewAt = 0; ///< In seconds since 1970, because timers stop while the computer sleeps.
    QString m_problem;
    QDeadlineTimer m_codeExpiry;
    QTimer m_nextPoll;
    QTimer m_renewalCheck;
    QNetworkAccessManager m_network;
    RequestHandle m_request;
};

} // namespace nesoi
