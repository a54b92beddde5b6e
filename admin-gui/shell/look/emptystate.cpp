// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/look/emptystate.h"

#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"

#include <QIcon>
#include <QPainter>
#include <QPushButton>

namespace nesoi
{

EmptyState::EmptyState(const QIcon &icon, QWidget *parent)
    : QWidget(parent)
    , m_icon(icon)
    , m_picture(new QLabel(this))
    , m_title(named("title", new Label(Label::Rank::Heading, this)))
    , m_hint(named("hint", new Label(Label::Rank::Hint, this)))
    , m_buttons(boxRow(10, {}))
{
    m_title->setWordWrap(true);
    for (QLabel *label : {m_picture, m_title, m_hint})
        label->setAlignment(Qt::AlignCenter);
    m_hint->setMaximumWidth(480);

    QBoxLayout *column = boxColumn(10,
                                   {m_picture, m_title, boxRow(0, {freeSpace, {m_hint, 10}, freeSpace}),
                                    boxRow(0, {freeSpace, m_buttons, freeSpace})},
                                   this);
    column->setContentsMargins(24, 24, 24, 24);
    column->insertSpacing(3, 8);
    column->insertStretch(0, 2);
    column->addStretch(3);
    onEvents(*this, {QEvent::PaletteChange}, [this] { showIcon(); });
    showIcon();
}

void EmptyState::setTexts(const QString &title, const QString &hint)
{
    m_title->setText(title);
    m_hint->setText(hint);
    m_hint->setVisible(!hint.isEmpty());
}

QPushButton *EmptyState::addButton()
{
    auto *button = new QPushButton(this);
    button->setAutoDefault(false);
    m_buttons->addWidget(button);
    return button;
}

void EmptyState::showIcon()
{
    // The icon is large, so it is drawn fainter than the texts.
    const QPixmap sharp = m_icon.pixmap(QSize(56, 56), devicePixelRatioF());
    QPixmap faint(sharp.size());
    faint.setDevicePixelRatio(sharp.devicePixelRatio());
    faint.fill(Qt::transparent);
    QPainter painter(&faint);
    painter.setOpacity(0.45);
    painter.drawPixmap(0, 0, sharp);
    painter.end();
    m_picture->setPixmap(faint);
}

} // namespace nesoi
