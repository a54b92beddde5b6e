// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/form/maskedfield.h"

#include "editor/text/masking.h"

#include <QFocusEvent>
#include <QStyleOptionFrame>
#include <QStylePainter>

#include <utility>

namespace nesoi
{

MaskedField::MaskedField(Content content, QWidget *parent)
    : QLineEdit(parent)
    , m_content(content)
{
    setLayoutDirection(Qt::LeftToRight); // Addresses and secrets are ASCII.
    connect(this, &QLineEdit::textChanged, this, [this] {
        if (!isModified() || text().size() <= 1) // The first key may have replaced the whole text.
            updateEchoMode();
    });
}

void MaskedField::setShowsSecrets(bool showsSecrets)
{
    if (std::exchange(m_showsSecrets, showsSecrets) != showsSecrets)
        updateEchoMode();
}

QString MaskedField::masked() const
{
    return m_content == Content::Secret && text().size() > 1 ? QString::fromLatin1(QByteArrayView(secretMask))
                                                             : maskedText(text());
}

void MaskedField::updateEchoMode()
{
    setEchoMode(m_showsSecrets || masked() == text() ? Normal : Password);
}

void MaskedField::focusOutEvent(QFocusEvent *event)
{
    QLineEdit::focusOutEvent(event);
    if (event->reason() != Qt::PopupFocusReason) // The context menu can copy a new secret.
        updateEchoMode();
}

void MaskedField::paintEvent(QPaintEvent *event)
{
    if (echoMode() == Normal || hasFocus())
        return QLineEdit::paintEvent(event);
    QStylePainter painter(this);
    QStyleOptionFrame option;
    initStyleOption(&option);
    painter.drawPrimitive(QStyle::PE_PanelLineEdit, option);
    const QRect room = style()->subElementRect(QStyle::SE_LineEditContents, &option, this).adjusted(2, 0, -2, 0);
    painter.drawItemText(room, Qt::AlignVCenter, palette(), isEnabled(),
                         fontMetrics().elidedText(masked(), Qt::ElideRight, room.width()), QPalette::Text);
}

} // namespace nesoi
