// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "app/connector.h"

#include "client/transport/clusterclient.h"

#include <QInputDialog>
#include <QMessageBox>
#include <QPushButton>

#include <algorithm>

namespace nesoi
{

static_assert(NodeAddress::defaultPort == defaultPort);

Connector::Connector(ClusterClient &client, QSettings &settings, QWidget &window, QObject *parent)
    : QObject(parent)
    , m_client(client)
    , m_credentials(settings)
    , m_window(window)
{
    connect(&client, &ClusterClient::tokenRefused, this, &Connector::askForToken);
    connect(&client, &ClusterClient::signInRequested, this, [this] {
        m_mayAsk = true;
        askForToken();
    });
    connect(&client, &ClusterClient::certificateRefused, this, &Connector::askAboutCertificate);
}

void Connector::connectTo(const Connection &connection)
{
    m_connection = connection;
    m_mayAsk = true;
    m_credentials.read(connection, [this, addresses = connection.addresses](const Credentials &credentials) {
        if (addresses != m_connection.addresses)
            return; // The user has chosen another one meanwhile.
        m_client.setReadOnly(m_connection.isReadOnly);
        m_client.connectTo(nodeAddresses(m_connection), credentials);
    });
}

void Connector::update(const QList<Connection> &saved)
{
    const auto edited = std::ranges::find(saved, m_connection.addresses, &Connection::addresses);
    if (edited == saved.end())
        return;
    m_connection = *edited;
    m_client.setReadOnly(edited->isReadOnly);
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
    auto *dialog = new QInputDialog(&m_window);
    dialog->setWindowTitle(tr("Token"));
    dialog->setLabelText(m_client.credentials().token.isEmpty()
                             ? tr("This cluster needs a token. Its administrator can create one for you.")
                             : tr("The cluster does not accept this token any more. Enter another one."));
    dialog->setTextEchoMode(QLineEdit::Password);
    dialog->setOkButtonText(tr("Connect"));
    connect(dialog, &QInputDialog::textValueSelected, this, [this](const QString &text) {
        Credentials credentials = m_client.credentials();
        credentials.token = text.trimmed().toUtf8();
        m_credentials.saveToken(m_connection, credentials.token);
        m_client.setCredentials(credentials);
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
    dialog->setInformativeText(
        tr("%1\n\nAccept it only if its SHA-256 fingerprint is the same on the node:\n%2\n\nThere, "
           "this command shows it:\nopenssl x509 -noout -fingerprint -sha256 -in FILE")
            .arg(reason, QString::fromLatin1(fingerprint.toHex(':').toUpper())));
    dialog->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    auto *accept = dialog->addButton(tr("Accept Certificate"), QMessageBox::AcceptRole);
    dialog->setDefaultButton(dialog->addButton(QMessageBox::Cancel));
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

QList<NodeAddress> nodeAddresses(const Connection &connection)
{
    QList<NodeAddress> nodes;
    for (const QString &text : connection.addresses) {
        if (const auto node = NodeAddress::fromText(text)) // The user may have edited the settings file.
            nodes << *node;
    }
    return nodes;
}

} // namespace nesoi
