// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/renamedialog.h"

#include <QPushButton>

namespace nesoi
{

RenameDialog::RenameDialog(const ResourcePath &path, NameField::Taken taken, QWidget *parent)
    : Dialog(parent)
    , m_name(new NameField(path.collection(), std::move(taken), this))
{
    const QString name = QString::fromLatin1(path.name());
    //: %1: name of an application, a host or a web-hook.
    setHeading(tr("Rename %1").arg(name));
    addContent({m_name, freeSpace});
    setMinimumWidth(480);
    QPushButton *next = addButton(QStringLiteral("rename"));
    //: Button: shows what the new name changes, before anything is sent.
    next->setText(tr("&Review…"));
    next->setDefault(true);
    connect(next, &QPushButton::clicked, this, &QDialog::accept);
    connect(m_name, &NameField::edited, this, [this, next] { next->setEnabled(m_name->path().has_value()); });
    m_name->setLabel(tr("&New name"));
    m_name->setText(name);
    m_name->showProblem({}); // Hides the message that the current name already exists.
    m_name->selectAll();
    m_name->setFocus();
}

} // namespace nesoi
