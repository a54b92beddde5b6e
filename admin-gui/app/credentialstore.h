// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/openidlogin.h"
#include "shell/connection/connection.h"

#include <QHash>
#include <QObject>

#include <functional>

class QSettings;

namespace nesoi
{

/// Saves the credentials of connections. Tokens go to the system's keyring or, if there is none, to a file that only
/// the user can read. Fingerprints of certificates and the options of providers go to the settings.
class CredentialStore : public QObject
{
    Q_OBJECT

public:
    /// settings: must outlive this object.
    explicit CredentialStore(QSettings &settings, QObject *parent = nullptr);
    /// Returns the store that all windows and comparisons with these settings share.
    [[nodiscard]] static CredentialStore &of(QSettings &settings);

    /// Calls back with the credentials of a connection: at once if it has no token, otherwise when the keyring has
    /// responded.
    void read(const Connection &connection, const std::function<void(const Credentials &)> &callback);
    [[nodiscard]] bool hasToken(const Connection &connection) const;
    /// Replaces the token or login. Unless it is remembered, it is only kept in memory.
    void setToken(const Connection &connection, const Credentials &credentials, bool isRemembered);
    [[nodiscard]] OpenIdProvider lastProvider(const Connection &connection) const;
    void setProvider(const Connection &connection, const OpenIdProvider &provider);
    void removeToken(const Connection &connection); ///< Removes it from memory, the keyring and the file.
    void removeTokensExcept(const QList<Connection> &kept);
    void acceptCertificate(const QByteArray &fingerprint);
    [[nodiscard]] QString fileName() const; ///< Of the file that is used instead of a keyring

Q_SIGNALS:
    void warned(const QString &text); ///< A token was not saved in the keyring, or not removed from it.

private:
    [[nodiscard]] QStringList keys() const;
    void save(const QString &key, const QByteArray &token);
    void saveRenewals(const QString &key, const std::shared_ptr<OpenIdLogin> &login);
    void remove(const QString &key);

    QSettings &m_settings;
    QHash<QString, Credentials> m_inMemory; ///< All logins, and the tokens that are not remembered
};

} // namespace nesoi
