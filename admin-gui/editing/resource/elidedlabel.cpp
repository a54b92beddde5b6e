// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/elidedlabel.h"

#include <QEvent>

namespace nesoi
{

ElidedLabel::ElidedLabel(Rank rank, QWidget *parent)
    : Label(rank, parent)
{
    setWordWrap(false);
    setTextFormat(Qt::PlainText);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
}

void ElidedLabel::setFullText(const QString &text)
{
    m_fullText = text;
    setAccessibleName(text);
    updateGeometry();
    updateElidedText();
}

QSize ElidedLabel::sizeHint() const
{
    const QMargins margins = contentsMargins();
    return {fontMetrics().horizontalAdvance(m_fullText) + margins.left() + margins.right() + 2,
            Label::sizeHint().height()};
}

QSize ElidedLabel::minimumSizeHint() const
{
    constexpr int letters = 6;
    return {std::min(fontMetrics().averageCharWidth() * letters, sizeHint().width()), Label::sizeHint().height()};
}

void ElidedLabel::resizeEvent(QResizeEvent *event)
{
    Label::resizeEvent(event);
    updateElidedText();
}

void ElidedLabel::changeEvent(QEvent *event)
{
    Label::changeEvent(event);
    if (event->type() == QEvent::FontChange)
        updateElidedText();
}

void ElidedLabel::updateElidedText()
{
    const QString fitting = fontMetrics().elidedText(m_fullText, Qt::ElideMiddle, contentsRect().width());
    setText(fitting);
    setToolTip(fitting == m_fullText ? QString() : m_fullText);
}

} // namespace nesoi
