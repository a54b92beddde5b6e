// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/look/dialog.h"

#include "shell/look/controls.h"
#include "shell/look/label.h"

#include <QKeyEvent>
#include <QPushButton>

namespace nesoi
{

Dialog::Dialog(QWidget *parent)
    : QDialog(parent)
    , m_heading(new Label(Label::Rank::Title, this))
    , m_column(boxColumn(12, {m_heading}, this))
    , m_buttons(boxRow(8, {freeSpace}))
    , m_cancel(addButton(QStringLiteral("cancel")))
{
    m_heading->setObjectName(QStringLiteral("heading"));
    m_heading->setWordWrap(true);
    m_column->setContentsMargins(20, 18, 20, 18);
    m_column->addLayout(m_buttons);
    connect(m_cancel, &QPushButton::clicked, this, &QDialog::reject);
    m_cancel->setText(tr("Cancel"));
}

void Dialog::setHeading(const QString &heading)
{
    m_heading->setText(heading);
    setWindowTitle(heading);
}

void Dialog::addContent(std::initializer_list<BoxItem> items)
{
    m_column->insertLayout(m_column->count() - 1, boxColumn(12, items), 1);
}

void Dialog::addBesideButtons(QWidget *field)
{
    m_buttons->insertWidget(0, field, 1);
}

QPushButton *Dialog::addButton(const QString &objectName)
{
    auto *button = new QPushButton(this);
    button->setObjectName(objectName);
    button->setAutoDefault(false);
    m_buttons->addWidget(button);
    return button;
}

bool isTypedCharacter(const QEvent &event)
{
    const auto *key = event.type() == QEvent::KeyPress ? static_cast<const QKeyEvent *>(&event) : nullptr;
    if (!key || key->text().isEmpty() || key->modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier))
        return false;
    return key->text().front().isPrint() && !key->text().front().isSpace();
}

void ignoreTyping(QDialog &dialog)
{
    filterEvents(dialog, {QEvent::KeyPress}, isTypedCharacter);
    dialog.setFocusPolicy(Qt::ClickFocus); // Otherwise Qt gives the focus to the default button.
    dialog.setFocus();
}

} // namespace nesoi
