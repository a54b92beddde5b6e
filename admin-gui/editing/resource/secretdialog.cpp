// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/secretdialog.h"

#include "shell/look/dialog.h"

#include <QClipboard>
#include <QCoreApplication>
#include <QGuiApplication>
#include <QMessageBox>
#include <QPushButton>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// Provides the translation context for the texts below.
struct SecretDialog {
    Q_DECLARE_TR_FUNCTIONS(SecretDialog)
};

} // namespace

void showSecret(const ResourcePath &token, const QString &secret, QWidget *parent)
{
    if (secret.isEmpty())
        return;
    auto *dialog = new QMessageBox(parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setObjectName(u"secret"_s);
    dialog->setWindowTitle(SecretDialog::tr("New Token"));
    //: %1: name of a token.
    dialog->setText(
        SecretDialog::tr("Copy the token %1 now. It will not be shown again.").arg(QString::fromLatin1(token.name())));
    dialog->setInformativeText(secret);
    dialog->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    auto *copy = dialog->addButton(SecretDialog::tr("&Copy and Close"), QMessageBox::AcceptRole);
    dialog->addButton(QMessageBox::Close);
    dialog->setDefaultButton(copy);
    ignoreTyping(*dialog);
    QObject::connect(copy, &QPushButton::clicked, dialog, [secret] { QGuiApplication::clipboard()->setText(secret); });
    dialog->open();
}

} // namespace nesoi
