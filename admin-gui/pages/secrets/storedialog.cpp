// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/secrets/storedialog.h"

#include "editing/resource/fileexchange.h"
#include "editing/resource/fileintake.h"
#include "editing/resource/unsavedguard.h"
#include "secrets/secretversion.h"
#include "shell/look/controls.h"

#include <QCheckBox>
#include <QFileDialog>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>

namespace nesoi
{

namespace
{

QString invalidValueText()
{
    return StoreDialog::tr("Enter a text in UTF-8 of at most 64 KiB. Encode binary data, for example with base64.");
}

} // namespace

StoreDialog::StoreDialog(const PageContext &context, const QString &heading, QWidget *above, QWidget *parent)
    : RequestDialog(context, heading, parent)
    , m_value(named("value", new QLineEdit))
{
    m_value->setEchoMode(QLineEdit::Password);
    m_value->setAccessibleName(tr("Value"));
    m_value->setMaxLength(2 * SecretVersion::maxValueBytes); // So a value that is too long is refused, and not cut.
    auto *shows = new QCheckBox(tr("Show"));
    auto *choose = new QPushButton(tr("From File…"));
    choose->setAutoDefault(false);
    auto *row = new QWidget;
    boxRow(8, {{m_value, 1}, shows, choose}, row);
    addField(above, {}, {});
    addField(row, tr("Value"), tr("You can paste several lines. A final line break is left out."));
    if (!above->focusProxy())
        m_value->setFocus();
    connect(shows, &QCheckBox::toggled, this,
            [this](bool isOn) { m_value->setEchoMode(isOn ? QLineEdit::Normal : QLineEdit::Password); });
    connect(choose, &QPushButton::clicked, this, [this] {
        auto *dialog = new QFileDialog(this);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->setFileMode(QFileDialog::ExistingFile);
        connect(dialog, &QFileDialog::fileSelected, this, &StoreDialog::load);
        dialog->open();
    });
    acceptDroppedFiles(*this, [this](const QString &file) { load(file); });
}

void StoreDialog::load(const QString &fileName)
{
    const Result<QByteArray, QString> bytes = readFile(fileName);
    if (!bytes || !bytes->isValidUtf8() || bytes->contains('\0'))
        return showProblem(bytes ? invalidValueText() : bytes.error());
    m_value->setText(QString::fromUtf8(*bytes));
    showProblem({});
}

void StoreDialog::store(const ResourcePath &secret, const HttpClient::Callback &succeeded)
{
    QByteArray value = m_value->text().toUtf8();
    if (value.endsWith('\n'))
        value.chop(value.endsWith("\r\n") ? 2 : 1);
    if (!value.isEmpty() && value.size() <= SecretVersion::maxValueBytes)
        return send({.method = ApiRequest::Method::Put, .path = secret.text(), .body = value}, succeeded);
    showProblem(invalidValueText());
    m_value->setFocus();
}

void StoreDialog::reject()
{
    const auto discard = [this] { RequestDialog::reject(); };
    if (m_value->text().isEmpty())
        discard();
    else
        UnsavedGuard::makeQuestion(*this, windowTitle(), tr("Discard what you have entered?"), discard)->open();
}

} // namespace nesoi
