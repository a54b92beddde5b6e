// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/secretdialog.h"

#include "client/transport/clusterclient.h"
#include "common/api/signin/contextfile.h"
#include "editing/resource/fileexchange.h"
#include "editing/resource/resourcewriter.h"
#include "shell/look/dialog.h"

#include <QClipboard>
#include <QCoreApplication>
#include <QFileDialog>
#include <QGuiApplication>
#include <QJsonDocument>
#include <QJsonObject>
#include <QMessageBox>
#include <QPushButton>
#include <QRegularExpression>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// Provides the translation context for the texts below.
struct SecretDialog {
    Q_DECLARE_TR_FUNCTIONS(SecretDialog)
};

/// Opens a box that shows a text to copy below the message.
QMessageBox *offerToCopy(const QString &message, const QString &text, QWidget *parent)
{
    auto *dialog = new QMessageBox(parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setObjectName(u"secret"_s);
    dialog->setWindowTitle(SecretDialog::tr("New Token"));
    dialog->setTextFormat(Qt::PlainText);
    dialog->setText(message);
    dialog->setInformativeText(text);
    dialog->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    auto *copy = dialog->addButton(SecretDialog::tr("&Copy and Close"), QMessageBox::AcceptRole);
    dialog->setEscapeButton(dialog->addButton(QMessageBox::Close));
    dialog->setDefaultButton(copy);
    ignoreTyping(*dialog);
    QObject::connect(copy, &QPushButton::clicked, dialog, [text] { QGuiApplication::clipboard()->setText(text); });
    return dialog;
}

ContextFile contextFileOf(const ClusterClient &client, const QString &secret)
{
    ContextFile file{.nodes = {client.state().node.baseUrl().toString().toStdString()},
                     .certificates = client.credentials().ca.toStdString(),
                     .token = secret.toStdString()};
    for (const MemberStatus &member : client.status().members) {
        const auto address = client.addressOf(member);
        if (address && member.id != client.status().self && member.state != MemberStatus::State::Left)
            file.nodes.push_back(address->baseUrl().toString().toStdString());
    }
    return file;
}

/// Returns `nesoi run` with what a token may use, or another way to use the file if the token names no application.
QString commandForToken(const QByteArray &document, QString file)
{
    static const QRegularExpression exact(uR"(^/(?|(app)/([\w.-]+)|(srv)/([\w.-]+(?:/[\w.-]+)?))$)"_s);
    file = u'\'' + file.replace(u'\'', uR"('\'')"_s) + u'\'';
    QString applications;
    QString service;
    const QJsonObject rules = QJsonDocument::fromJson(document).object().value(u"allow").toObject();
    for (const QString &path : rules.keys()) {
        const QRegularExpressionMatch parts = exact.match(path);
        if (parts.captured(1) == u"app" && rules[path].toString() == u"read")
            applications += u" --app %1=%1.conf"_s.arg(parts.captured(2));
        else if (parts.captured(1) == u"srv" && rules[path].toString() == u"write")
            service = u" --srv "_s + parts.captured(2);
    }
    if (applications.isEmpty())
        return u"export NESOI_CONTEXT_FILE="_s + file;
    return u"nesoi run --context-file %1%2%3 --on-change restart -- PROGRAM"_s.arg(file, applications, service);
}

/// Writes the file, and replaces the box with the secret by one with the command.
void saveContextFile(QMessageBox &box, const QString &file, const ContextFile &context, const QByteArray &document)
{
    if (const auto error = writePrivateFile(file, QByteArray::fromStdString(context.print())))
        //: %1: the reason.
        return box.setText(SecretDialog::tr("The file was not saved: %1. Try again, or copy the token.").arg(*error));
    QString message = SecretDialog::tr("Only you can read the saved file. Use it with this command:");
    if (context.certificates.empty() && context.nodes.front().starts_with("https"))
        message.prepend(SecretDialog::tr("The file has no CA, so clients must already trust the nodes.") + u'\n');
    offerToCopy(message, commandForToken(document, file), box.parentWidget())->open();
    box.close();
}

} // namespace

void showSecret(const ClusterClient *client, const ResourcePath &token, const SendOutcome &outcome, QWidget *parent)
{
    if (outcome.secret.isEmpty())
        return;
    const QString name = QString::fromLatin1(token.name());
    //: %1: name of a token.
    const QString message = SecretDialog::tr("Copy the token %1 now. It will not be shown again.").arg(name);
    QMessageBox *box = offerToCopy(message, outcome.secret, parent);
    if (client) {
        auto *save = box->addButton(SecretDialog::tr("&Save as Context File…"), QMessageBox::ActionRole);
        QObject::disconnect(save, &QPushButton::clicked, nullptr, nullptr); // The box stays until the file is written.
        QObject::connect(save, &QPushButton::clicked, box, [=, context = contextFileOf(*client, outcome.secret)] {
            auto *dialog = new QFileDialog(box, box->windowTitle());
            dialog->setAttribute(Qt::WA_DeleteOnClose);
            dialog->setAcceptMode(QFileDialog::AcceptSave);
            dialog->selectFile(name + u".context"_s);
            QObject::connect(dialog, &QDialog::accepted, box, [=] {
                saveContextFile(*box, dialog->selectedFiles().value(0), context, outcome.now.text);
            });
            dialog->open();
        });
    }
    box->open();
}

} // namespace nesoi
