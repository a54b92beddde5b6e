// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "app/credentialstore.h"
#include "client/transport/clusterclient.h"
#include "shell/connection/connection.h"

#include <QObject>
#include <QPointer>

#include <functional>
#include <optional>

class QDialog;
class QWidget;

namespace nesoi
{

/// Connects a client to a cluster with the saved credentials. Asks the user for a token if the cluster needs one, and
/// whether to accept an unknown certificate. Saves the members of the cluster with its connection.
///
/// A saved token goes only to the addresses of its connection, and to the members that these have named. A cluster that
/// is recognised at another address gets the name, colour and read-only mode of the saved connection, never its token.
class Connector : public QObject
{
    Q_OBJECT

public:
    /// window: parent of the questions. The arguments must outlive this object.
    Connector(ClusterClient &client, QSettings &settings, QWidget &window, QObject *parent = nullptr);

    /// Lets the user choose a context file instead of entering a token.
    void offerContextImport(const std::function<void()> &chooseFile) { m_chooseContext = chooseFile; }
    void connectTo(const Connection &connection);
    void disconnectFromCluster();
    /// Uses the new name, colour and rights of the current connection after the user has edited the saved ones. Deletes
    /// the tokens of those that are gone.
    void update(const QList<Connection> &saved);
    void retry(); ///< If there is no connection, tries again now.
    void signIn(); ///< Asks for a token, as soon as it is known whether the cluster responds.
    /// Deletes the saved token of a connection. If that is the current one, continues without a token.
    void signOut(const Connection &connection);
    /// Returns the current connection, with the name, colour and read-only mode that belong to its cluster.
    [[nodiscard]] Connection connection() const;
    [[nodiscard]] bool isCurrent(const Connection &connection) const;

Q_SIGNALS:
    void tokenChanged(); ///< The user has signed in or out.
    void warned(const QString &text); ///< CredentialStore::warned()

private:
    void recogniseCluster();
    void continueSignIn();
    void useToken(const Credentials &credentials);
    [[nodiscard]] bool mayAsk() const;
    void askForToken();
    void askAboutCertificate(const QSslCertificate &certificate, const QString &reason);
    void open(QDialog *question);

    ClusterClient &m_client;
    QSettings &m_settings;
    CredentialStore &m_credentials;
    QWidget &m_window;
    std::function<void()> m_chooseContext{}; ///< May be empty.
    Connection m_connection{};
    std::optional<Connection> m_recognised{}; ///< Another saved connection to the same cluster
    KnownMembers m_checkedMembers{}; ///< Those that recogniseCluster() has seen last
    QPointer<QDialog> m_question; ///< One at a time.
    bool m_mayAsk = false; ///< The user has not cancelled a question since the last attempt to connect.
    bool m_isSignInPending = false;
};

/// Converts addresses for the client. Leaves out invalid ones, because the user may have edited the settings file.
[[nodiscard]] QList<NodeAddress> nodeAddresses(const QStringList &texts);

} // namespace nesoi
