// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "app/connector.h"
#include "client/transport/clusterclient.h"
#include "editing/resource/draftstore.h"
#include "shell/connection/connection.h"

#include <QObject>

namespace nesoi
{

class ContextImport;
class MainWindow;

/// Passes connection requests from the window to the client, and the client's state back.
class ConnectionControl : public QObject
{
    Q_OBJECT

public:
    /// The arguments must outlive it.
    ConnectionControl(MainWindow &window, ClusterClient &client, Drafts &drafts, QSettings &settings,
                      QObject *parent = nullptr);

    /// Returns what the window shows about the connection. requested: the connection that the user chose. cluster: its
    /// name, or empty if not yet known.
    [[nodiscard]] static ShownConnection shown(const ConnectionState &state, const Connection &requested,
                                               const QString &cluster, const QDateTime &lastContact);
    /// Returns the drafts that the connection which is being requested takes along.
    [[nodiscard]] const DraftsByPath &carriedDrafts() const { return m_carriedDrafts; }

private:
    void signIn(const Connection &connection);
    void signOut(const Connection &connection);
    void chooseContext();
    void importContext(const QString &file);
    void checkContext(const ContextImport &context, bool isRemembered);
    void useContext(const ContextImport &context, bool isRemembered);
    void useHttps();
    void updateWindow();
    void showFailOverBanner(const ConnectionState &state);
    void showOutdatedBanner();

    MainWindow &m_window;
    ClusterClient &m_client;
    Drafts &m_drafts;
    DraftsByPath m_carriedDrafts;
    QSettings &m_settings;
    Connector m_connector;
    ConnectionState m_before{};
    QString m_outdatedText; ///< Of the banner; empty if the entry node is neither cut off nor stale
};

} // namespace nesoi
