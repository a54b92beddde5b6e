// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "app/credentialstore.h"
#include "client/transport/nodeaddress.h"
#include "shell/connection/connection.h"

#include <QObject>
#include <QPointer>

class QDialog;
class QWidget;

namespace nesoi
{

class ClusterClient;

/// Connects a client to a cluster with the saved credentials. Asks the user for a token if the cluster needs one, and
/// whether to accept an unknown certificate.
class Connector : public QObject
{
    Q_OBJECT

public:
    /// window: parent of the questions. The arguments must outlive this object.
    Connector(ClusterClient &client, QSettings &settings, QWidget &window, QObject *parent = nullptr);

    void connectTo(const Connection &connection);
    /// Uses the new name, colour and rights of the current connection after the user has edited the saved ones.
    void update(const QList<Connection> &saved);
    void retry(); ///< If there is no connection, tries again now.
    [[nodiscard]] const Connection &connection() const { return m_connection; }

private:
    [[nodiscard]] bool mayAsk() const;
    void askForToken();
    void askAboutCertificate(const QSslCertificate &certificate, const QString &reason);
    void open(QDialog *question);

    ClusterClient &m_client;
    CredentialStore m_credentials;
    QWidget &m_window;
    Connection m_connection{};
    QPointer<QDialog> m_question; ///< One at a time.
    bool m_mayAsk = false; ///< The user has not cancelled a question since the last attempt to connect.
};

/// Converts the addresses for the client. Leaves out invalid ones; parseAddresses() accepts none of these.
[[nodiscard]] QList<NodeAddress> nodeAddresses(const Connection &connection);

} // namespace nesoi
