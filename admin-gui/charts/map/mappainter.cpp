// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "mappainter.h"

#include "charts/map/islandshape.h"
#include "models/membertexts.h"
#include "shell/look/contrast.h"

#include <QFontMetricsF>
#include <QPainter>
#include <QPainterPath>

#include <algorithm>

namespace nesoi
{

namespace
{

void paintSea(QPainter &painter, const MapFrame &frame)
{
    const ChartTheme &theme = frame.theme;
    QLinearGradient depth(frame.area.topLeft(), frame.area.bottomLeft());
    depth.setColorAt(0, mixed(theme.sea, theme.window, 0.35));
    depth.setColorAt(1, theme.sea);
    painter.setPen(Qt::NoPen);
    painter.setBrush(depth);
    painter.drawRoundedRect(frame.area, 12, 12);
}

void paintLink(QPainter &painter, const LinkPicture &link)
{
    QPen pen(link.color, link.width, Qt::SolidLine, Qt::RoundCap);
    if (link.line == LinkPicture::Line::Dashed)
        pen.setDashPattern({6 / link.width + 1, 4 / link.width + 2});
    if (link.line == LinkPicture::Line::Dotted)
        pen.setDashPattern({0.1, 3.5});
    painter.setOpacity(link.opacity);
    painter.setPen(pen);
    painter.drawLine(link.start, link.end);
    painter.setOpacity(1);
}

void paintLinkLabel(QPainter &painter, const LinkPicture &link, const MapFrame &frame)
{
    if (!link.label)
        return;
    painter.setOpacity(link.opacity);
    painter.setPen(QPen(link.color, 1));
    painter.setBrush(frame.theme.surface);
    painter.drawRoundedRect(*link.label, link.label->height() / 2, link.label->height() / 2);
    painter.setPen(frame.stale ? frame.theme.mutedText : frame.theme.warning);
    painter.setFont(statusFont(frame.font));
    painter.drawText(*link.label, Qt::AlignCenter, link.text);
    painter.setOpacity(1);
}

QColor gold(const ChartTheme &theme)
{
    return theme.isDark ? QColor(0xf4, 0xc9, 0x5d) : QColor(0xe9, 0xb4, 0x2f);
}

void paintCrown(QPainter &painter, QPointF middle, double size, const QColor &color, const ChartTheme &theme)
{
    static const QPolygonF crown(
        {{-1, 0.55}, {-1, -0.45}, {-0.5, 0.05}, {0, -0.75}, {0.5, 0.05}, {1, -0.45}, {1, 0.55}});
    painter.save();
    painter.translate(middle);
    painter.scale(size, size);
    // An outline in the colour of the sea separates the crown from its background.
    painter.setPen(QPen(theme.sea, 0.55, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.setBrush(theme.sea);
    painter.drawPolygon(crown);
    painter.setPen(QPen(theme.isDark ? theme.sea : theme.text, 0.18, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.setBrush(color);
    painter.drawPolygon(crown);
    painter.restore();
}

/// Paints a computer screen: the mark of the member to which the console is connected.
void paintBadge(QPainter &painter, QPointF middle, double size, const QColor &background, const ChartTheme &theme)
{
    painter.save();
    painter.translate(middle);
    painter.setPen(QPen(theme.sea, size * 0.25));
    painter.setBrush(background);
    painter.drawEllipse(QPointF(), size, size);
    painter.setPen(QPen(theme.onAccent, size * 0.17, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.setBrush(Qt::NoBrush);
    painter.drawRoundedRect(QRectF(-0.5 * size, -0.45 * size, size, 0.66 * size), size * 0.1, size * 0.1);
    painter.drawLine(QPointF(-0.26 * size, 0.5 * size), QPointF(0.26 * size, 0.5 * size));
    painter.restore();
}

QPen coastPen(const IslandPicture &island)
{
    QPen pen(island.coast, 1.4, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin);
    if (island.coastLine == IslandPicture::Coast::Dashed) {
        pen.setWidthF(2);
        pen.setDashPattern({3, 2.4});
    }
    if (island.coastLine == IslandPicture::Coast::Dotted) {
        pen.setWidthF(1.8);
        pen.setDashPattern({0.1, 2.6});
    }
    return pen;
}

void paintIsland(QPainter &painter, const IslandPicture &island, const MapFrame &frame, const MapHighlights &highlights)
{
    const ChartTheme &theme = frame.theme;
    const QPainterPath shape = islandShape(island.id, island.radius);
    const auto scaled = [&](double factor) { return QTransform::fromScale(factor, factor).map(shape); };
    painter.save();
    painter.translate(island.place);

    painter.setPen(Qt::NoPen);
    if (island.shallows) {
        QColor water = theme.shallows;
        water.setAlphaF(frame.stale ? 0.06F : 0.13F);
        painter.setBrush(water);
        painter.drawPath(scaled(1.42));
        painter.drawPath(scaled(1.20));
    }
    if (island.id == highlights.hovered || island.id == highlights.current) {
        painter.setBrush(Qt::NoBrush);
        const bool current = island.id == highlights.current;
        QColor ring = current ? theme.accent : theme.mutedText;
        painter.setPen(QPen(ring, current ? 2.5 : 1.5));
        painter.drawPath(scaled(1 + 5.5 / island.radius));
    }
    // An opaque background, so that links do not shine through a translucent island.
    painter.setPen(Qt::NoPen);
    painter.setBrush(theme.sea);
    painter.drawPath(shape);
    painter.setPen(coastPen(island));
    painter.setBrush(island.land);
    painter.drawPath(shape);
    if (island.shallows && island.radius > 9) { // Contour lines, like those of hills on a map.
        painter.setPen(Qt::NoPen);
        painter.setBrush(mixed(island.land, Qt::white, theme.isDark ? 0.12 : 0.20));
        painter.translate(-island.radius * 0.06, -island.radius * 0.08);
        painter.drawPath(scaled(0.64));
        painter.setBrush(mixed(island.land, Qt::white, theme.isDark ? 0.24 : 0.40));
        painter.translate(-island.radius * 0.05, -island.radius * 0.06);
        painter.drawPath(scaled(0.32));
    }
    painter.restore();
}

void paintSigns(QPainter &painter, const IslandPicture &island, const MapFrame &frame)
{
    const double size = std::clamp(island.radius * 0.32, 5.5, 12.0);
    if (island.leader)
        paintCrown(painter, island.place - QPointF(0, island.radius * 0.98), size,
                   frame.stale ? frame.theme.mutedText : gold(frame.theme), frame.theme);
    if (island.entry)
        paintBadge(painter, island.place + QPointF(island.radius, island.radius) * 0.68, size * 0.9,
                   frame.stale ? frame.theme.mutedText : frame.theme.accent, frame.theme);
}

void paintText(QPainter &painter, const QRectF &rect, const QString &text, const QColor &color)
{
    painter.setPen(color);
    painter.drawText(rect, Qt::AlignHCenter | Qt::AlignTop | Qt::TextDontClip, text);
}

void paintLabel(QPainter &painter, const IslandPicture &island, const MapFrame &frame)
{
    if (!island.label)
        return;
    const ChartTheme &theme = frame.theme;
    // A translucent background keeps the text readable if a link crosses it.
    QColor background = theme.sea;
    background.setAlphaF(0.78F);
    painter.setPen(Qt::NoPen);
    painter.setBrush(background);
    painter.drawRoundedRect(*island.label, 5, 5);
    painter.setFont(nameFont(frame.font));
    painter.setLayoutDirection(Qt::LeftToRight); // Addresses are always written from left to right.
    paintText(painter, *island.label, island.name, frame.stale ? theme.mutedText : theme.text);
    painter.setLayoutDirection(frame.direction);
    const double nameHeight = QFontMetricsF(painter.font()).height();
    painter.setFont(statusFont(frame.font));
    paintText(painter, island.label->adjusted(0, nameHeight, 0, 0), island.status, island.statusColor);
}

} // namespace

void paintMap(QPainter &painter, const MapPicture &picture, const MapFrame &frame, const MapHighlights &highlights)
{
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    paintSea(painter, frame);
    painter.setClipRect(frame.area);
    for (const LinkPicture &link : picture.links)
        paintLink(painter, link);
    for (const IslandPicture &island : picture.islands)
        paintIsland(painter, island, frame, highlights);
    for (const IslandPicture &island : picture.islands)
        paintSigns(painter, island, frame);
    for (const LinkPicture &link : picture.links)
        paintLinkLabel(painter, link, frame);
    for (const IslandPicture &island : picture.islands)
        paintLabel(painter, island, frame);
    painter.restore();
}

double legendHeight(const QFont &font)
{
    return QFontMetricsF(statusFont(font)).height() + 14;
}

void paintLegend(QPainter &painter, const QRectF &strip, const MapFrame &frame)
{
    const ChartTheme &theme = frame.theme;
    const QFontMetricsF metrics(statusFont(frame.font));
    const bool mirrored = frame.direction == Qt::RightToLeft;
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(statusFont(frame.font));
    painter.setLayoutDirection(frame.direction);

    double used = 4;
    const auto next = [&](double width) { // Returns the next free place in the reading direction.
        const double left = mirrored ? strip.right() - used - width : strip.left() + used;
        used += width + 8;
        return QRectF(left, strip.top() + 8, width, metrics.height());
    };
    const auto write = [&](const QString &text, const QColor &color) {
        painter.setPen(color);
        painter.drawText(next(metrics.horizontalAdvance(text) + 2), Qt::AlignCenter | Qt::TextDontClip, text);
    };
    const auto hasRoom
        = [&](const QString &text) { return used + 16 + metrics.horizontalAdvance(text) + 24 < strip.width(); };
    write(MemberTexts::state(MemberStatus::State::Alive), theme.mutedText);
    const QRectF scale = next(std::clamp(strip.width() * 0.16, 40.0, 120.0)).adjusted(0, 3, 0, -3);
    QLinearGradient colors(mirrored ? scale.topRight() : scale.topLeft(),
                           mirrored ? scale.topLeft() : scale.topRight());
    for (int i = 0; i <= 16; ++i)
        colors.setColorAt(i / 16.0, theme.phi(ChartTheme::alarmPhi * i / 16.0));
    painter.setPen(Qt::NoPen);
    painter.setBrush(colors);
    painter.drawRoundedRect(scale, scale.height() / 2, scale.height() / 2);
    write(MemberTexts::state(MemberStatus::State::Suspect), theme.mutedText);

    if (hasRoom(MemberTexts::leader())) {
        used += 14;
        const QRectF place = next(16);
        paintCrown(painter, place.center(), 7, gold(theme), theme);
        write(MemberTexts::leader(), theme.mutedText);
    }
    if (hasRoom(MemberTexts::entry())) {
        used += 14;
        const QRectF place = next(16);
        paintBadge(painter, place.center(), 7, theme.accent, theme);
        write(MemberTexts::entry(), theme.mutedText);
    }
    painter.restore();
}

} // namespace nesoi
