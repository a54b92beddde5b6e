// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "app/connector.h"

#include "app/signindialog.h"
#include "shell/connection/connectionband.h"
#include "shell/connection/savedconnections.h"
#include "shell/look/dialog.h"

#include <QMessageBox>
#include <QPushButton>

#include <algorithm>
#include <utility>

namespace nesoi
{

static_assert(NodeAddress::defaultPort == defaultPort);

QList<NodeAddress> nodeAddresses(const QStringList &texts)
{
    QList<NodeAddress> nodes;
    for (const QString &text : texts) {
        if (const auto node = NodeAddress::fromText(text))
            nodes << *node;
    }
    return nodes;
}

Connector::Connector(ClusterClient &client, QSettings &settings, QWidget &window, QObject *parent)
    : QObject(parent)
    , m_client(client)
    , m_settings(settings)
    , m_credentials(CredentialStore::of(settings))
    , m_window(window)
{
    connect(&client, &ClusterClient::tokenRefused, this, [this] {
        const OpenIdLogin *login = m_client.credentials().login.get();
        if (!login || !login->isRenewalDue() || !login->problem().isEmpty())
            askForToken();
    });
    connect(&client, &ClusterClient::signInRequested, this, &Connector::signIn);
    connect(&client, &ClusterClient::stateChanged, this, &Connector::continueSignIn, Qt::QueuedConnection);
    connect(&client, &ClusterClient::certificateRefused, this, &Connector::askAboutCertificate);
    // The client emits this in the step in which it goes online. So nothing is written before.
    connect(&client, &ClusterClient::statusRead, this, [this] {
        if (m_client.knownMembers() != m_checkedMembers)
            recogniseCluster();
    });
    connect(&m_credentials, &CredentialStore::warned, this, &Connector::warned);
}

void Connector::connectTo(const Connection &connection)
{
    const Credentials inUse = isCurrent(connection) ? m_client.credentials() : Credentials();
    m_connection = connection;
    m_recognised.reset();
    m_checkedMembers = {};
    m_mayAsk = true;
    m_isSignInPending = false;
    m_client.disconnectFromCluster(); // The keyring may take a while.
    m_credentials.read(connection, [this, guard = QPointer(this), connection, inUse](Credentials credentials) {
        if (!guard || !isCurrent(connection))
            return; // The user has closed the window or chosen another connection meanwhile.
        if (!inUse.token.isEmpty())
            credentials = {inUse.token, credentials.certificates, inUse.login, credentials.ca};
        m_client.setReadOnly(m_connection.isReadOnly);
        m_client.connectTo(nodeAddresses(connection.addresses), credentials,
                           {nodeAddresses(connection.members), connection.memberIds});
    });
}

void Connector::disconnectFromCluster()
{
    m_connection = {};
    m_recognised.reset();
    m_client.disconnectFromCluster();
}

void Connector::update(const QList<Connection> &saved)
{
    m_credentials.removeTokensExcept(saved);
    auto edited = std::ranges::find_if(
        saved, [this](const Connection &one) { return isCurrent(one) && one.name == m_connection.name; });
    if (edited == saved.end())
        edited = std::ranges::find(saved, m_connection.addresses, &Connection::addresses);
    if (edited != saved.end())
        m_connection = *edited;
    if (!m_client.status().members.isEmpty())
        recogniseCluster();
    m_client.setReadOnly(connection().isReadOnly);
}

Connection Connector::connection() const
{
    Connection shown = m_recognised.value_or(m_connection);
    shown.addresses = m_connection.addresses;
    shown.isReadOnly |= m_connection.isReadOnly;
    return shown;
}

bool Connector::isCurrent(const Connection &connection) const
{
    return connection.addresses == m_connection.addresses;
}

/// Finds out whether the cluster is that of another saved connection. Saves its members, but never in that other one.
void Connector::recogniseCluster()
{
    m_checkedMembers = m_client.knownMembers();
    QStringList members;
    for (const NodeAddress &member : std::as_const(m_checkedMembers.addresses))
        members << member.toText();
    m_recognised = recognise(savedConnections(m_settings), m_connection, members, m_checkedMembers.ids);
    const auto isSavedMember = [this](const QString &address) { return m_recognised->members.contains(address); };
    if (m_recognised && !m_connection.isMarked() && !m_credentials.hasToken(m_connection) && m_connection.ca.isEmpty()
        && std::ranges::all_of(m_connection.addresses, isSavedMember)) {
        // The user has typed the address of a known member, which needs no connection of its own.
        replaceConnection(m_settings, m_connection, std::nullopt);
        recordUse(m_settings, *m_recognised, QDateTime::currentDateTimeUtc());
    }
    // An open node does not check the token, so its members must not get it at the next start.
    const bool isTokenIgnored = m_client.status().isOpen && m_credentials.hasToken(m_connection);
    if (!(m_recognised && m_connection.isMarked()) && !isTokenIgnored) {
        m_connection = findSaved(savedConnections(m_settings), m_connection); // Another console may have edited it.
        m_connection.members = members;
        m_connection.memberIds = m_checkedMembers.ids;
        replaceConnection(m_settings, m_connection, m_connection);
    }
    m_client.setReadOnly(connection().isReadOnly);
}

void Connector::signIn()
{
    m_mayAsk = true;
    m_isSignInPending = true;
    continueSignIn();
}

void Connector::continueSignIn()
{
    if (m_isSignInPending && (m_client.isOnline() || m_client.state().phase == ConnectionState::Phase::Offline)) {
        m_isSignInPending = false;
        if (!m_client.status().isOpen || m_client.state().needsToken)
            askForToken();
    }
}

void Connector::signOut(const Connection &connection)
{
    if (isCurrent(connection)) {
        m_mayAsk = false;
        useToken({});
        m_credentials.removeToken(m_recognised.value_or(connection));
    }
    m_credentials.removeToken(connection);
    // Other addresses of the cluster that the user has only typed. Marked connections have their own identity.
    for (const Connection &other : savedConnections(m_settings)) {
        if (!other.isMarked()
            && std::ranges::find_first_of(other.memberIds, connection.memberIds) != other.memberIds.end())
            m_credentials.removeToken(other);
    }
}

/// Connects again, so that all pages drop what they have read with the previous token.
void Connector::useToken(const Credentials &credentials)
{
    Q_EMIT tokenChanged();
    m_client.connectLike(m_client, credentials);
}

void Connector::retry()
{
    m_mayAsk = true;
    m_client.retryNow();
}

/// Returns whether no question is open, and the user has not just cancelled one. The client repeats its signals with
/// each attempt to connect.
bool Connector::mayAsk() const
{
    return m_mayAsk && !m_question;
}

void Connector::askForToken()
{
    if (!mayAsk())
        return;
    const Connection shown = connection();
    auto *dialog = new SignInDialog(m_client, shown.title(), m_credentials.fileName(),
                                    m_credentials.lastProvider(m_connection), &m_window);
    if (m_chooseContext)
        dialog->offerContextImport(m_chooseContext);
    ConnectionBand::addTo(*dialog, {.title = shown.title(), .colour = shown.colour, .isReadOnly = shown.isReadOnly});
    connect(dialog, &QDialog::accepted, this, [this, dialog] {
        const Credentials &credentials = dialog->credentials();
        useToken(credentials);
        if (dialog->isRemembered()) // A token needs a saved connection, and this one may have been removed.
            recordUse(m_settings, m_connection, QDateTime::currentDateTimeUtc());
        m_credentials.setToken(m_connection, credentials, dialog->isRemembered());
        if (credentials.login && !credentials.login->canRenew())
            Q_EMIT warned(
                tr("The provider has sent no refresh token, so you must sign in again when the ID token expires."));
    });
    open(dialog);
}

void Connector::askAboutCertificate(const QSslCertificate &certificate, const QString &reason)
{
    if (!mayAsk())
        return;
    const QByteArray fingerprint = fingerprintOf(certificate);
    auto *dialog = new QMessageBox(&m_window);
    dialog->setIcon(QMessageBox::Warning);
    dialog->setWindowTitle(tr("Unknown Certificate"));
    dialog->setText(tr("This computer does not trust the certificate of the node."));
    //: %1: the reason. %2: 32 numbers. The command stays as it is.
    dialog->setInformativeText(tr("%1\n\n"
                                  "Accept the certificate only if it has the same SHA-256 fingerprint on the node:\n"
                                  "%2\n\n"
                                  "To see the fingerprint, run this command on the node:\n"
                                  "openssl x509 -noout -fingerprint -sha256 -in FILE")
                                   .arg(reason, QString::fromLatin1(fingerprint.toHex(':').toUpper())));
    dialog->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    auto *accept = dialog->addButton(tr("Accept Certificate"), QMessageBox::AcceptRole);
    dialog->setDefaultButton(dialog->addButton(QMessageBox::Cancel));
    ignoreTyping(*dialog);
    connect(accept, &QPushButton::clicked, this, [this, fingerprint] {
        Credentials credentials = m_client.credentials();
        credentials.certificates.insert(fingerprint);
        m_credentials.acceptCertificate(fingerprint);
        m_client.setCredentials(credentials);
    });
    open(dialog);
}

void Connector::open(QDialog *question)
{
    question->setAttribute(Qt::WA_DeleteOnClose);
    connect(question, &QDialog::rejected, this, [this] { m_mayAsk = false; });
    m_question = question;
    question->open();
}

} // namespace nesoi
