// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "app/connectioncontrol.h"

#include "shell/banner/bannerstack.h"
#include "shell/window/mainwindow.h"

#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{

constexpr auto failOverKey = "failOver"_L1;
constexpr auto cutOffKey = "cutOff"_L1;

ShownConnection::Phase shownPhase(ConnectionState::Phase phase)
{
    switch (phase) {
    case ConnectionState::Phase::Idle:
        break;
    case ConnectionState::Phase::Connecting:
        return ShownConnection::Phase::Connecting;
    case ConnectionState::Phase::Online:
        return ShownConnection::Phase::Connected;
    case ConnectionState::Phase::Offline:
        return ShownConnection::Phase::Offline;
    }
    return ShownConnection::Phase::None;
}

} // namespace

ConnectionControl::ConnectionControl(MainWindow &window, ClusterClient &client, QSettings &settings, QObject *parent)
    : QObject(parent)
    , m_window(window)
    , m_client(client)
    , m_connector(client, settings, window)
{
    connect(&window, &MainWindow::connectRequested, this, [this](const Connection &connection) {
        m_window.banners().clear(); // Their actions, such as to retry, were meant for the previous cluster.
        m_connector.connectTo(connection);
    });
    connect(&window, &MainWindow::connectionsRead, this, [this](const QList<Connection> &saved) {
        m_connector.update(saved);
        updateWindow();
    });
    connect(&window, &MainWindow::disconnectRequested, &client, &ClusterClient::disconnectFromCluster);
    connect(&window, &MainWindow::retryRequested, &m_connector, &Connector::retry);
    connect(&client, &ClusterClient::stateChanged, this, [this](const ConnectionState &state) {
        updateWindow();
        showFailOverBanner(state);
        if (state.phase != ConnectionState::Phase::Online)
            showCutOffBanner();
    });
    connect(&client, &ClusterClient::statusRead, this, &ConnectionControl::showCutOffBanner);
    connect(&client, &ClusterClient::statusRead, this,
            &ConnectionControl::updateWindow); // Provides the cluster's name.
}

ShownConnection ConnectionControl::shown(const ConnectionState &state, const Connection &requested,
                                         const QString &cluster, const QDateTime &lastContact)
{
    ShownConnection shown;
    shown.phase = shownPhase(state.phase);
    if (shown.phase == ShownConnection::Phase::None)
        return shown;
    shown.title = requested.name.isEmpty() && !cluster.isEmpty() ? cluster : requested.title();
    shown.node = state.node.host.isEmpty() ? requested.addresses.value(0) : state.node.toText();
    shown.reason = state.reason;
    if (shown.phase != ShownConnection::Phase::Connected)
        shown.knownAt = lastContact;
    shown.colour = requested.colour;
    shown.isReadOnly = requested.isReadOnly;
    return shown;
}

void ConnectionControl::updateWindow()
{
    const ShownConnection now
        = shown(m_client.state(), m_connector.connection(), m_client.status().cluster, m_client.lastContact());
    if (now != m_window.connectionState())
        m_window.setConnectionState(now);
}

/// Shows a banner if the client has moved to another node by itself. If the user has chosen the node, before.reason is
/// empty.
void ConnectionControl::showFailOverBanner(const ConnectionState &state)
{
    const ConnectionState before = std::exchange(m_before, state);
    if (state.phase != ConnectionState::Phase::Online || before.reason.isEmpty() || before.node.host.isEmpty()
        || before.node == state.node)
        return;
    Banner banner;
    banner.severity = Banner::Severity::Info;
    if (before.nodeResponds) {
        //: Both are addresses of nodes. The console has moved from the second to the first by itself.
        banner.text = tr("Now connected to %1 instead of %2.");
    } else {
        //: Both are addresses of nodes. The console has moved from the second to the first by itself.
        banner.text = tr("Now connected to %1, because %2 doesn’t answer any more.");
    }
    banner.text = banner.text.arg(state.node.toText(), before.node.toText());
    banner.reason = before.reason;
    banner.key = failOverKey;
    banner.lifetime = 10s;
    m_window.banners().post(banner);
}

/// Shows a banner while the entry node is cut off, and otherwise removes it.
void ConnectionControl::showCutOffBanner()
{
    const bool isCutOff = m_client.isOnline() && m_client.status().isCutOff;
    const QString text = isCutOff ? ClusterClient::cutOffText(m_client.state().node) : QString();
    if (text == std::exchange(m_cutOffText, text))
        return;
    if (!isCutOff) {
        m_window.banners().remove(cutOffKey);
        return;
    }
    Banner banner;
    banner.severity = Banner::Severity::Warning;
    banner.text = text;
    banner.reason = tr("Its data may be out of date, and your changes reach the other nodes only later.");
    banner.key = cutOffKey;
    banner.dismissible = false;
    m_window.banners().post(banner);
}

} // namespace nesoi
