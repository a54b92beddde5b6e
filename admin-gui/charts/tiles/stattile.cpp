// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "stattile.h"

#include <QFontMetricsF>
#include <QPainter>

#include <algorithm>
#include <array>
#include <cmath>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr double padding = 16;
constexpr double sign = 10; // Size of the symbol for the status.

} // namespace

StatTile::StatTile(QWidget *parent)
    : EnterButton(parent)
{
    setFocusPolicy(Qt::StrongFocus);
    setCursor(Qt::PointingHandCursor);
    setAttribute(Qt::WA_Hover);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
}

void StatTile::setTitle(const QString &title)
{
    m_title = title;
    refresh();
}

void StatTile::setNumber(const QString &number)
{
    m_number = number;
    refresh();
}

void StatTile::setStatus(Status status, const QString &text)
{
    m_status = status;
    m_statusText = text;
    refresh();
}

void StatTile::setStale(bool stale)
{
    m_stale = stale;
    update();
}

void StatTile::refresh()
{
    setAccessibleName(m_title + u": "_s + m_number + (m_statusText.isEmpty() ? QString() : u", "_s + m_statusText));
    updateGeometry();
    update();
}

QFont StatTile::numberFont() const
{
    QFont large = font();
    if (large.pointSizeF() > 0)
        large.setPointSizeF(large.pointSizeF() * 2.2);
    large.setWeight(QFont::DemiBold);
    return large;
}

QSize StatTile::sizeHint() const
{
    const QFontMetricsF metrics(font());
    const double wide
        = std::max({metrics.horizontalAdvance(m_title), metrics.horizontalAdvance(m_statusText) + sign + 6,
                    QFontMetricsF(numberFont()).horizontalAdvance(m_number) + 80, 130.0});
    return {static_cast<int>(std::ceil(wide + 2 * padding + 2)),
            static_cast<int>(std::ceil(2 * metrics.height() + QFontMetricsF(numberFont()).height() + 8 + 2 * padding))};
}

void StatTile::paintEvent(QPaintEvent *)
{
    const ChartTheme theme = ChartTheme::of(palette());
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setLayoutDirection(layoutDirection());

    painter.setPen(hasFocus() ? QPen(theme.accent, 2) : QPen(underMouse() ? theme.mutedText : theme.border, 1));
    painter.setBrush(isDown() ? mixed(theme.panel, theme.text, 0.06) : theme.panel);
    painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 10, 10);

    const QFontMetricsF metrics(font());
    QRectF line(padding, padding, width() - 2 * padding, metrics.height());
    painter.setFont(font());
    painter.setPen(theme.mutedText);
    painter.drawText(line, Qt::AlignLeading | Qt::AlignVCenter, m_title);

    const QFontMetricsF numberMetrics(numberFont());
    line = QRectF(padding, line.bottom() + 4, line.width(), numberMetrics.height());
    painter.setFont(numberFont());
    painter.setPen(m_stale ? theme.mutedText : theme.text);
    painter.drawText(line, Qt::AlignLeading | Qt::AlignVCenter, m_number);

    painter.setFont(font());
    paintStatus(painter, {padding, line.bottom() + 4, line.width(), metrics.height()}, theme);
}

/// Each status also has its own shape: a disc is good, a triangle is a warning, a square is critical.
void StatTile::paintStatus(QPainter &painter, const QRectF &line, const ChartTheme &theme) const
{
    if (m_statusText.isEmpty())
        return;
    const bool mirrored = layoutDirection() == Qt::RightToLeft;
    const std::array colors{theme.mutedText, theme.good, theme.warning, theme.critical}; // In the order of Status.
    const QColor color = m_stale ? theme.mutedText : colors.at(static_cast<size_t>(m_status));
    const QPointF middle(mirrored ? line.right() - sign / 2 : line.left() + sign / 2, line.center().y());
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    double indent = sign + 6;
    switch (m_status) {
    case Status::Neutral:
        indent = 0;
        break;
    case Status::Good:
        painter.drawEllipse(middle, 4, 4);
        break;
    case Status::Warning:
        painter.drawPolygon(QPolygonF{middle + QPointF(-5, 4), middle + QPointF(5, 4), middle + QPointF(0, -5)});
        break;
    case Status::Critical:
        painter.drawRect(QRectF(middle - QPointF(4, 4), QSizeF(8, 8)));
        break;
    }
    painter.setPen(color);
    painter.drawText(line.adjusted(mirrored ? 0 : indent, 0, mirrored ? -indent : 0, 0),
                     Qt::AlignLeading | Qt::AlignVCenter, m_statusText);
}

} // namespace nesoi
