// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/window/sidebarbutton.h"

#include "shell/language/keeptranslated.h"
#include "shell/look/controls.h"
#include "shell/look/theme.h"

#include <QLocale>
#include <QPainter>
#include <QStyle>
#include <QToolTip>

#include <array>
#include <utility>

namespace nesoi
{

namespace
{

constexpr int buttonPadding = 12;
constexpr int gap = 10;

} // namespace

SidebarButton::SidebarButton(const QIcon &icon, QWidget *parent)
    : EnterButton(parent)
{
    setIcon(icon);
    setCheckable(true);
    setAutoExclusive(true);
    setFocusPolicy(Qt::StrongFocus);
    setAttribute(Qt::WA_Hover);
    setSizePolicy(QSizePolicy::Minimum, QSizePolicy::Maximum); // A low window squeezes the buttons.
    filterEvents(*this, {QEvent::ToolTip}, [this](const QEvent & /*event*/) {
        const bool explainsBadge = m_badge.kind == Badge::Kind::Proposals && m_badge.count > 0;
        if (explainsBadge)
            QToolTip::showText(QCursor::pos(), accessibleName(), this);
        return explainsBadge;
    });
    keepTranslated(*this, [this] { refresh(); });
}

void SidebarButton::setName(const QString &name)
{
    setText(name);
    refresh();
    updateGeometry();
}

void SidebarButton::setBadge(const Badge &badge)
{
    if (badge == m_badge)
        return;
    m_badge = badge;
    refresh();
    updateGeometry();
    update();
}

QString SidebarButton::badgeText() const
{
    return m_badge.count > 0 ? QLocale().toString(m_badge.count) : QString();
}

void SidebarButton::refresh()
{
    if (m_badge.count <= 0)
        setAccessibleName(text());
    else if (m_badge.kind == Badge::Kind::Proposals)
        //: %1 is the name of a page.
        setAccessibleName(
            tr("%1, %Ln change(s) waiting for approval", nullptr, static_cast<int>(m_badge.count)).arg(text()));
    else if (m_badge.kind == Badge::Kind::Warning)
        //: Read out by screen readers. %1 is the name of a page, %2 the number beside it.
        setAccessibleName(tr("%1, %2, needs attention").arg(text(), badgeText()));
    else
        //: Read out by screen readers. %1 is the name of a page, %2 the number beside it.
        setAccessibleName(tr("%1, %2, critical").arg(text(), badgeText()));
}

QSize SidebarButton::sizeHint() const
{
    const QFontMetrics metrics = fontMetrics();
    const int badge = m_badge.count > 0 ? metrics.horizontalAdvance(badgeText()) + 16 + gap : 0;
    return {2 * buttonPadding + metrics.height() + gap + metrics.horizontalAdvance(text()) + gap + badge,
            metrics.height() + 18};
}

void SidebarButton::paintEvent(QPaintEvent * /*event*/)
{
    const Theme theme = Theme::current();
    const auto visual = [this](const QRect &place) { return QStyle::visualRect(layoutDirection(), rect(), place); };
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const QRectF box = QRectF(rect()).adjusted(1, 1, -1, -1);

    if (isChecked() || underMouse()) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(isChecked() ? theme.selection : theme.hover);
        painter.drawRoundedRect(box, 7, 7);
    }
    if (hasFocus()) {
        painter.setPen(QPen(theme.accent, 2));
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(box, 7, 7);
    }

    const QColor textColour = isChecked() ? theme.onSelection : theme.text;
    const int side = fontMetrics().height() + 2;
    QRect rest = rect().adjusted(buttonPadding, 0, -buttonPadding, 0);
    const QRect iconPlace(rest.left(), rest.center().y() - side / 2, side, side);
    icon().paint(&painter, visual(iconPlace), Qt::AlignCenter, isChecked() ? QIcon::Selected : QIcon::Normal);
    rest.setLeft(iconPlace.right() + gap);
    const bool isIconOnly = rest.width() < side;
    if (isIconOnly) { // The badge lies on the corner of the icon.
        rest = QRect(0, 0, width(), side * 3 / 4);
        QFont small = font();
        small.setPixelSize(rest.height() - 3);
        painter.setFont(small);
    }

    if (const QString count = badgeText(); !count.isEmpty()) {
        const int height = std::min(side, rest.height());
        const int width = std::max(height, painter.fontMetrics().horizontalAdvance(count) + (isIconOnly ? 8 : 14));
        const QRect pill(rest.right() - width + 1, rest.center().y() - height / 2, width, height);
        // Backgrounds and texts, in the order of Badge::Kind. A filled pill differs by more than its colour.
        const std::array colours{std::pair(theme.warningTint, theme.warning), std::pair(theme.bad, theme.badTint),
                                 std::pair(theme.info, theme.infoTint)};
        const auto &[background, foreground] = colours.at(static_cast<size_t>(m_badge.kind));
        painter.setPen(Qt::NoPen);
        painter.setBrush(background);
        painter.drawRoundedRect(visual(pill), height / 2.0, height / 2.0);
        painter.setPen(foreground);
        painter.drawText(visual(pill), Qt::AlignCenter, count);
        rest.setRight(pill.left() - gap);
    }

    if (isIconOnly)
        return;
    QFont weight = font();
    weight.setWeight(isChecked() ? QFont::DemiBold : QFont::Normal);
    painter.setFont(weight);
    painter.setPen(textColour);
    painter.drawText(visual(rest),
                     static_cast<int>(Qt::AlignVCenter | QStyle::visualAlignment(layoutDirection(), Qt::AlignLeft)),
                     painter.fontMetrics().elidedText(text(), Qt::ElideRight, rest.width()));
}

} // namespace nesoi
