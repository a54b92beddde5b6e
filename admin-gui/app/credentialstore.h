// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/nodenetwork.h"
#include "shell/connection/connection.h"

#include <QObject>

#include <functional>
#include <memory>

class QSettings;

namespace nesoi
{

/// Saves the credentials of connections. Tokens go to the system's keyring or, if there is none, to a file that only
/// the user can read. Fingerprints of certificates go to the settings.
class CredentialStore : public QObject
{
    Q_OBJECT

public:
    /// settings: must outlive this object.
    explicit CredentialStore(QSettings &settings, QObject *parent = nullptr);
    ~CredentialStore() override;

    /// Calls back with the credentials of a connection: at once if it has no token, otherwise when the keyring has
    /// responded.
    void read(const Connection &connection, const std::function<void(const Credentials &)> &callback);
    void saveToken(const Connection &connection, const QByteArray &token);
    void acceptCertificate(const QByteArray &fingerprint);

private:
    [[nodiscard]] QSettings &file();

    QSettings &m_settings;
    std::unique_ptr<QSettings> m_file; ///< Used instead of a keyring.
};

} // namespace nesoi
