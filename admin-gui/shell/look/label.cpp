// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/look/label.h"

#include "shell/look/theme.h"

#include <QApplication>
#include <QEvent>

namespace nesoi
{

Label::Label(Rank rank, QWidget *parent)
    : QLabel(parent)
    , m_rank(rank)
{
    setWordWrap(rank != Rank::Title && rank != Rank::Heading);
    setTextFormat(Qt::PlainText);
    applyStyle();
}

void Label::setRank(Rank rank)
{
    if (m_rank == rank)
        return;
    m_rank = rank;
    applyStyle();
}

void Label::showText(const QString &text)
{
    setText(text);
    setVisible(!text.isEmpty());
}

bool Label::event(QEvent *event)
{
    const bool result = QLabel::event(event);
    const QEvent::Type type = event->type();
    // Not in changeEvent(), which is not called if the application's font changes.
    if (!m_isStyling
        && (type == QEvent::ApplicationFontChange || type == QEvent::FontChange || type == QEvent::PaletteChange
            || type == QEvent::StyleChange))
        applyStyle();
    return result;
}

void Label::applyStyle()
{
    m_isStyling = true;
    QFont font = QApplication::font();
    if (m_rank == Rank::Title || m_rank == Rank::Heading) {
        font.setWeight(QFont::DemiBold);
        if (font.pointSizeF() > 0)
            font.setPointSizeF(font.pointSizeF() * (m_rank == Rank::Title ? 1.6 : 1.15));
    }
    setFont(font);
    QPalette colours = QApplication::palette();
    if (m_rank == Rank::Hint)
        colours.setColor(QPalette::WindowText, colours.color(QPalette::PlaceholderText));
    if (m_rank == Rank::Warning)
        colours.setColor(QPalette::WindowText, Theme::current().warning);
    if (m_rank == Rank::Problem)
        colours.setColor(QPalette::WindowText, colours.color(QPalette::BrightText));
    setPalette(colours);
    m_isStyling = false;
}

} // namespace nesoi
