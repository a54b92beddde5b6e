// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "app/contextimport.h"

#include "app/connector.h"
#include "app/credentialstore.h"
#include "app/signindialog.h"
#include "common/api/signin/contextfile.h"
#include "publicfile.h"
#include "shell/connection/savedconnections.h"
#include "shell/look/controls.h"
#include "shell/look/dialog.h"
#include "shell/look/label.h"

#include <QCheckBox>
#include <QFile>
#include <QLineEdit>
#include <QPushButton>
#include <QSslCertificate>
#include <QUrl>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

Result<QStringList, AddressError> addressesOfContext(const ContextFile &context)
{
    QStringList texts;
    for (const std::string &node : context.nodes) {
        QUrl url(QString::fromStdString(node));
        const bool lacksPort = url.isValid() && url.port() < 0;
        url.setPort(url.scheme() == "https"_L1 ? 443 : 80); // As in the client
        texts << (lacksPort ? url.toString() : QString::fromStdString(node));
    }
    return parseAddresses(texts.join(u' '));
}

} // namespace

Result<ContextImport, QString> ContextImport::read(const QString &fileName)
{
    QFile file(fileName);
    if (!file.open(QFile::ReadOnly))
        return file.errorString();
    const std::string bytes = file.read(ContextFile::maxBytes + 1).toStdString();
    if (bytes.size() > ContextFile::maxBytes)
        return tr("The file is too large to be a context file.");
    const auto context = ContextFile::parse(bytes);
    if (!context)
        //: %1 is an English phrase, such as "it is empty". The command and the file name stay as they are.
        return tr("This is not a valid context file: %1. Choose the admin.context from nesoid --init, or ask your "
                  "administrator for a new file.")
            .arg(QString::fromStdString(context.error()));
    const auto addresses = addressesOfContext(*context);
    if (!addresses)
        return addresses.error().text;

    ContextImport result;
    result.m_connection.addresses = *addresses;
    result.m_token = QByteArray::fromStdString(context->token);
    result.m_isTokenPublic = !context->token.empty() && isPublicFile(file.filesystemFileName());
    result.m_tokenName = QString::fromStdString(context->tokenName);
    // Only certificates go into the settings, even if the text also has a private key.
    for (const QSslCertificate &one : QSslCertificate::fromData(QByteArray::fromStdString(context->certificates)))
        result.m_connection.ca += one.toPem();
    if (result.m_connection.ca.isEmpty() != context->certificates.empty())
        return tr("The certificate in the file is damaged. Ask your administrator for a new file.");
    if (std::ranges::any_of(result.m_token, [](uchar c) { return c > '~'; }))
        return tr("The token in the file is damaged. Ask your administrator for a new file.");
    return result;
}

void ContextImport::confirm(QSettings &settings, QWidget &window, const Confirmed &confirmed) const
{
    auto *dialog = new Dialog(&window);
    const auto addText = [dialog](Label::Rank rank, const QString &text) {
        auto *label = new Label(rank, dialog);
        label->setText(text);
        dialog->addContent({label});
    };
    constexpr qsizetype maxShown = 7;
    const QStringList &nodes = m_connection.addresses;
    dialog->setHeading(tr("Import a Context File"));
    //: The addresses follow.
    addText(Label::Rank::Body,
            tr("The file names %Ln node(s):", nullptr, static_cast<int>(nodes.size())) + u'\n'
                + nodes.mid(0, maxShown).join(u'\n') + (nodes.size() > maxShown ? u"\n…"_s : QString()));
    const QList<Connection> saved = savedConnections(settings);
    if (const auto same = std::ranges::find(saved, nodes, &Connection::addresses); same != saved.end())
        addText(Label::Rank::Warning,
                tr("This replaces the token and the CA of the connection “%1”.").arg(same->title()));
    if (m_isTokenPublic)
        addText(Label::Rank::Warning,
                tr("All users of this computer can read the token in this file. Delete the file after the import."));
    auto *name = named("name", new QLineEdit(findSaved(saved, m_connection).name, dialog));
    name->setPlaceholderText(tr("Name of the connection, such as Production"));
    name->setAccessibleName(name->placeholderText());
    auto *remember = named("remember", new QCheckBox(SignInDialog::tr("&Remember the token on this computer"), dialog));
    remember->setChecked(true);
    remember->setHidden(m_token.isEmpty());
    dialog->addContent({name, remember});
    addText(Label::Rank::Hint,
            m_token.isEmpty()
                ? tr("The file has no token, so you may have to sign in.")
                : SignInDialog::tr("The token is stored in your keyring or, if there is none, as plain text in %1.")
                      .arg(CredentialStore::of(settings).fileName()));
    QPushButton *accept = dialog->addButton(u"import"_s);
    accept->setText(tr("Import and Connect"));
    accept->setDefault(true);
    QObject::connect(accept, &QPushButton::clicked, dialog, &QDialog::accept);
    QObject::connect(dialog, &QDialog::accepted, &window, [=, context = *this]() mutable {
        context.m_connection.name = name->text().trimmed();
        confirmed(context, remember->isChecked());
    });
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->resize(520, dialog->heightForWidth(520));
    name->setFocus();
    dialog->open();
}

void ContextImport::tryWith(ClusterClient &client, const QSet<QByteArray> &acceptedCertificates) const
{
    client.connectTo(nodeAddresses(m_connection.addresses),
                     {.token = m_token, .certificates = acceptedCertificates, .ca = m_connection.ca});
}

Connection ContextImport::save(QSettings &settings, bool isRemembered) const
{
    QList<Connection> saved = savedConnections(settings);
    if (std::ranges::count(saved, m_connection.addresses, &Connection::addresses) == 0)
        saved << m_connection;
    for (Connection &one : saved) {
        if (one.addresses == m_connection.addresses) {
            one.name = m_connection.name;
            one.ca = m_connection.ca;
            one.members.clear(); // They may belong to a former cluster, which must not get the token.
        }
    }
    saveConnections(settings, saved);

    CredentialStore &store = CredentialStore::of(settings);
    if (m_token.isEmpty()) // The previous token must not go to nodes that only the new CA vouches for.
        store.removeToken(m_connection);
    else
        store.setToken(m_connection, {.token = m_token}, isRemembered);
    OpenIdProvider provider = store.lastProvider(m_connection);
    provider.tokenName = m_tokenName;
    store.setProvider(m_connection, provider);
    return findSaved(saved, m_connection);
}

} // namespace nesoi
