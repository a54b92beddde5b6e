// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/elidedlabel.h"

#include "shell/look/controls.h"

namespace nesoi
{

ElidedLabel::ElidedLabel(Rank rank, QWidget *parent)
    : Label(rank, parent)
{
    setWordWrap(false);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    onEvents(*this, {QEvent::Resize, QEvent::FontChange}, [this] { updateElidedText(); });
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

void ElidedLabel::updateElidedText()
{
    const QString fitting = fontMetrics().elidedText(m_fullText, Qt::ElideMiddle, contentsRect().width());
    setText(fitting);
    setToolTip(fitting == m_fullText ? QString() : m_fullText);
}

} // namespace nesoi
