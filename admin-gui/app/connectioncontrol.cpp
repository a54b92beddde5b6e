// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "app/connectioncontrol.h"

#include "app/contextimport.h"
#include "editing/resource/drafts.h"
#include "shell/banner/bannerstack.h"
#include "shell/connection/savedconnections.h"
#include "shell/window/mainwindow.h"

#include <QFileDialog>

#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{

constexpr auto failOverKey = "failOver"_L1;
constexpr auto outdatedKey = "outdated"_L1;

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

ConnectionControl::ConnectionControl(MainWindow &window, ClusterClient &client, Drafts &drafts, QSettings &settings,
                                     QObject *parent)
    : QObject(parent)
    , m_window(window)
    , m_client(client)
    , m_drafts(drafts)
    , m_settings(settings)
    , m_connector(client, settings, window)
{
    m_connector.offerContextImport([this] { chooseContext(); });
    connect(&window, &MainWindow::connectRequested, this, [this](const Connection &connection) {
        m_window.banners().clear(); // Their actions, such as to retry, were meant for the previous cluster.
        m_connector.connectTo(connection);
    });
    connect(&window, &MainWindow::connectionsRead, this, [this](const QList<Connection> &saved) {
        m_connector.update(saved);
        updateWindow();
    });
    connect(&window, &MainWindow::disconnectRequested, &m_connector, &Connector::disconnectFromCluster);
    connect(&window, &MainWindow::signInRequested, this, &ConnectionControl::signIn);
    connect(&window, &MainWindow::signOutRequested, this, &ConnectionControl::signOut);
    connect(&window, &MainWindow::contextImportRequested, this, &ConnectionControl::chooseContext);
    connect(&window, &MainWindow::httpsRequested, this, &ConnectionControl::useHttps);
    connect(&m_connector, &Connector::tokenChanged, &window, &MainWindow::clearHistory);
    connect(&m_connector, &Connector::warned, this, [this](const QString &text) {
        m_window.banners().post({.severity = Banner::Severity::Warning, .text = text});
    });
    connect(&client, &ClusterClient::rightsChanged, this, &ConnectionControl::updateWindow);
    connect(&window, &MainWindow::retryRequested, &m_connector, &Connector::retry);
    connect(&client, &ClusterClient::stateChanged, this, [this](const ConnectionState &state) {
        updateWindow();
        showFailOverBanner(state);
        if (state.phase != ConnectionState::Phase::Online)
            showOutdatedBanner();
    });
    connect(&client, &ClusterClient::statusRead, this, &ConnectionControl::showOutdatedBanner);
    connect(&client, &ClusterClient::statusRead, this,
            &ConnectionControl::updateWindow); // Provides the cluster's name.
}

void ConnectionControl::signIn(const Connection &connection)
{
    if (connection.addresses.isEmpty() || m_connector.isCurrent(connection)) {
        m_connector.signIn();
        return;
    }
    m_window.confirmLeave([this, connection] {
        m_window.connectTo(connection);
        m_connector.signIn();
    });
}

void ConnectionControl::signOut(const Connection &connection)
{
    if (connection.addresses.isEmpty() || m_connector.isCurrent(connection))
        m_window.confirmLeave([this] { m_connector.signOut(m_connector.connection()); });
    else
        m_connector.signOut(connection);
}

void ConnectionControl::chooseContext()
{
    auto *dialog = new QFileDialog(&m_window, ContextImport::tr("Import a Context File"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    // Queued, so that this dialog closes before the next one opens.
    connect(dialog, &QFileDialog::fileSelected, this, &ConnectionControl::importContext, Qt::QueuedConnection);
    dialog->open();
}

void ConnectionControl::importContext(const QString &file)
{
    const auto read = ContextImport::read(file);
    if (!read)
        //: %1 is the name of a file.
        return m_window.banners().post(Banner::failed(tr("%1 could not be imported").arg(file), read.error()));
    read->confirm(m_settings, m_window, [this](const ContextImport &context, bool isRemembered) {
        if (m_drafts.isEmpty())
            useContext(context, isRemembered);
        else
            checkContext(context, isRemembered);
    });
}

/// Uses the context at once if it is for the cluster of the drafts. Otherwise, the user must agree to discard them.
/// Only the ids of the nodes show this, because another cluster can have the same addresses, name and CA.
void ConnectionControl::checkContext(const ContextImport &context, bool isRemembered)
{
    auto *trial = new ClusterClient(this);
    const auto decide = [this, trial, context, isRemembered] {
        if (!trial->isOnline() && trial->state().phase != ConnectionState::Phase::Offline)
            return;
        const bool isSame = m_client.knownMembers().areIn(trial->status());
        if (!trial->isOnline())
            m_window.banners().post(
                Banner::failed(tr("Cannot check whether the context file is for this cluster"), trial->state().reason));
        trial->disconnectFromCluster();
        trial->deleteLater();
        if (isSame)
            useContext(context, isRemembered);
        else
            m_window.confirmLeave([this, context, isRemembered] { useContext(context, isRemembered); });
    };
    // Queued, because the client must finish its step before it is disconnected.
    connect(trial, &ClusterClient::stateChanged, trial, decide, Qt::QueuedConnection);
    connect(&m_client, &ClusterClient::targetChanged, trial, &QObject::deleteLater); // The user has moved on.
    context.tryWith(*trial, m_client.credentials().certificates);
}

/// Any drafts must belong to the cluster of the context.
void ConnectionControl::useContext(const ContextImport &context, bool isRemembered)
{
    m_connector.disconnectFromCluster(); // Otherwise it would keep the token that is in use.
    m_window.clearHistory();
    for (const ResourcePath &path : m_drafts.paths()) // Connecting would discard them.
        m_carriedDrafts.emplace(path, *m_drafts.find(path));
    m_drafts.clear();
    m_window.connectTo(context.save(m_settings, isRemembered));
    m_carriedDrafts.clear();
    Q_EMIT m_window.connectionsSaved();
}

void ConnectionControl::useHttps()
{
    const Connection plain = m_connector.connection();
    Connection secure = plain;
    for (QString &address : secure.addresses) {
        if (!address.startsWith("https://"_L1))
            address.prepend("https://"_L1);
    }
    secure.members.clear(); // They are plain addresses, too.
    const QList<Connection> saved = savedConnections(m_settings);
    const bool isSavedAlready = !plain.isMarked() && saved.contains(findSaved(saved, secure));
    replaceConnection(m_settings, plain, isSavedAlready ? std::nullopt : std::optional(secure));
    Q_EMIT m_window.connectionsSaved();
    m_window.connectTo(secure);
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
    shown.needsToken = state.needsToken;
    shown.needsHttps = state.needsHttps;
    return shown;
}

void ConnectionControl::updateWindow()
{
    const Connection connection = m_connector.connection();
    ConnectionState state = m_client.state();
    if (state.phase == ConnectionState::Phase::Idle && !connection.addresses.isEmpty())
        state = {.phase = ConnectionState::Phase::Connecting}; // The connector waits for the keyring.
    ShownConnection now = shown(state, connection, m_client.status().cluster, m_client.lastContact());
    now.token = m_client.ownToken() && !state.needsToken ? QString::fromUtf8(m_client.ownToken()->client()) : QString();
    now.otherTokens = QString::fromLatin1(m_client.ownToken().value_or(Token()).otherTokens.join(", "));
    now.isSignedIn = !m_client.credentials().token.isEmpty();
    now.isOpen = m_client.status().isOpen && !state.needsToken;
    if (state.hasTokenExpired)
        now.reason = tr("Your token has expired.");
    else if (state.needsToken) // The text of the node is meant for programs.
        now.reason
            = now.isSignedIn ? tr("The cluster doesn’t accept your token any more.") : tr("Sign in to see its data.");
    else if (state.needsHttps)
        now.reason = tr("The node accepts only HTTPS.");
    if (now != m_window.connectionState())
        m_window.setConnectionState(now);
}

/// Shows a banner if the client has moved to another node by itself. If the user has chosen the node, before.reason is
/// empty.
void ConnectionControl::showFailOverBanner(const ConnectionState &state)
{
    const ConnectionState before = std::exchange(m_before, state);
    if (state.phase != ConnectionState::Phase::Online || before.reason.isEmpty() || before.node.host.isEmpty()
        || before.node.withoutIp() == state.node.withoutIp())
        return;
    Banner banner;
    banner.severity = Banner::Severity::Info;
    if (before.nodeResponds) {
        //: Both are addresses of nodes. The console has moved from the second to the first by itself.
        banner.text = tr("Now connected to %1 instead of %2.");
    } else {
        //: Both are addresses of nodes. The console has moved from the second to the first by itself.
        banner.text = tr("Now connected to %1, because %2 no longer responds.");
    }
    banner.text = banner.text.arg(state.node.toText(), before.node.toText());
    // The reason of a failed search may be about the node that responds now.
    banner.reason = before.phase == ConnectionState::Phase::Offline ? QString() : before.reason;
    banner.key = failOverKey;
    banner.lifetime = 10s;
    m_window.banners().post(banner);
}

/// Shows a banner while the entry node is cut off or stale, and otherwise removes it.
void ConnectionControl::showOutdatedBanner()
{
    const ClusterStatus &status = m_client.status();
    const bool isOutdated = m_client.isOnline() && status.mayBeOutdated();
    const QString text = isOutdated ? ClusterClient::outdatedText(m_client.state().node, status) : QString();
    if (text == std::exchange(m_outdatedText, text))
        return;
    if (!isOutdated) {
        m_window.banners().remove(outdatedKey);
        return;
    }
    Banner banner;
    banner.severity = Banner::Severity::Warning;
    banner.text = text;
    banner.reason = status.isStale
        ? tr("Its disk refuses writes, or it is catching up with the other nodes.")
        : tr("This node's data may be out of date, and your changes will reach the other nodes only later.");
    banner.key = outdatedKey;
    banner.dismissible = false;
    m_window.banners().post(banner);
}

} // namespace nesoi
