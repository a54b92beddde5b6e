// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "timeplot.h"

#include "models/membertexts.h"
#include "shell/look/controls.h"

#include <QDateTime>
#include <QKeyEvent>
#include <QLocale>
#include <QMouseEvent>
#include <QPainter>

#include <algorithm>
#include <cmath>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// Draws each segment as a line of its own. QPainter is up to a hundred times slower with a path, because it first
/// computes its outline. The square ends of the lines close the corners.
void drawLine(QPainter &painter, const QPolygonF &line)
{
    if (line.size() == 1)
        painter.drawPoint(line.first());
    QList<QLineF> strokes;
    strokes.reserve(line.size());
    for (qsizetype i = 1; i < line.size(); ++i)
        strokes << QLineF(line.at(i - 1), line.at(i));
    painter.drawLines(strokes);
}

} // namespace

TimePlot::TimePlot(QWidget *parent)
    : QWidget(parent)
{
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    filterEvents(*this, {QEvent::FocusIn}, [this](const QEvent &event) {
        const Qt::FocusReason reason = dynamic_cast<const QFocusEvent &>(event).reason();
        m_focusByKeyboard
            = reason == Qt::TabFocusReason || reason == Qt::BacktabFocusReason || reason == Qt::ShortcutFocusReason;
        return false;
    });
}

void TimePlot::setStyle(const Style &style)
{
    if (style == m_style)
        return;
    m_style = style;
    setAccessibleName(style.title);
    changed();
}

void TimePlot::setContent(const Content &content)
{
    m_content = content;
    changed();
}

void TimePlot::changed()
{
    m_cachedPlot = {};
    update();
}

QString TimePlot::number(double value, int decimals) const
{
    return QLocale().toString(value, 'f', decimals);
}

double TimePlot::highest() const
{
    double highest = 0;
    for (const Sample &sample : m_content.series.samples) {
        if (sample.isKnown() && sample.atMs >= m_content.fromMs)
            highest = std::max(highest, sample.value);
    }
    return highest;
}

PlotScale TimePlot::scale() const
{
    const QFontMetricsF metrics(statusFont(font()));
    const double titleHeight = QFontMetricsF(font()).height() + 8;
    const QRectF area = QRectF(rect()).adjusted(0, titleHeight, -10, -metrics.height() - 8);
    PlotScale scale = PlotScale::of(area, m_content.fromMs, m_content.toMs,
                                    std::clamp(highest() * 1.08, m_style.minTop, m_style.maxTop));
    scale.area.setLeft(std::ceil(metrics.horizontalAdvance(number(scale.top, scale.decimals))) + 14);
    return scale;
}

QSize TimePlot::sizeHint() const
{
    return {640, 180};
}

QSize TimePlot::minimumSizeHint() const
{
    return {240, 92};
}

Sample TimePlot::reading() const
{
    return m_crosshair ? sampleAt(m_content.series.samples, *m_crosshair, m_content.maxGapMs) : Sample();
}

void TimePlot::move(std::optional<qint64> atMs)
{
    if (m_crosshair == atMs)
        return;
    m_crosshair = atMs;
    const Sample sample = reading();
    setAccessibleDescription(sample.isKnown() ? QString(MemberTexts::isolated(m_content.series.name) + u": "_s
                                                        + number(sample.value, m_style.decimals))
                                              : QString());
    update();
}

void TimePlot::mouseMoveEvent(QMouseEvent *event)
{
    const PlotScale scale = this->scale();
    const double x = event->position().x();
    move(x >= scale.area.left() && x <= scale.area.right() ? std::optional(scale.timeAt(x)) : std::nullopt);
}

void TimePlot::leaveEvent(QEvent *event)
{
    QWidget::leaveEvent(event);
    move({});
}

void TimePlot::keyPressEvent(QKeyEvent *event)
{
    const qint64 step = std::max<qint64>(1, (m_content.toMs - m_content.fromMs) / 120);
    const qint64 at = m_crosshair.value_or(m_content.toMs);
    switch (event->key()) {
    case Qt::Key_Left:
        return move(std::max(at - step, m_content.fromMs));
    case Qt::Key_Right:
        return move(std::min(at + step, m_content.toMs));
    case Qt::Key_Home:
        return move(m_content.fromMs);
    case Qt::Key_End:
        return move(m_content.toMs);
    case Qt::Key_Escape:
        if (m_crosshair)
            return move({});
        [[fallthrough]];
    default:
        QWidget::keyPressEvent(event);
    }
}

void TimePlot::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    changed();
}

void TimePlot::paintEvent(QPaintEvent *)
{
    if (m_cachedPlot.isNull() || m_cachedPlot.size() != (QSizeF(size()) * devicePixelRatioF()).toSize()
        || m_cachedPlot.devicePixelRatio() != devicePixelRatioF())
        m_cachedPlot = paintPlot();
    QPainter painter(this);
    painter.drawPixmap(0, 0, m_cachedPlot);
    const ChartTheme theme = ChartTheme::of(palette());
    if (m_crosshair)
        paintCrosshair(painter, scale(), theme);
    if (hasFocus() && m_focusByKeyboard) {
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(QPen(theme.accent, 1.5));
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 6, 6);
    }
}

QPixmap TimePlot::paintPlot() const
{
    const double ratio = devicePixelRatioF();
    QPixmap picture((QSizeF(size()) * ratio).toSize());
    picture.setDevicePixelRatio(ratio);
    picture.fill(Qt::transparent);
    QPainter painter(&picture);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setLayoutDirection(layoutDirection());
    const ChartTheme theme = ChartTheme::of(palette());
    const PlotScale scale = this->scale();

    const QFont bold = nameFont(font());
    painter.setFont(bold);
    painter.setPen(theme.text);
    const QRectF title(scale.area.left(), 2, scale.area.width(), scale.area.top() - 4);
    painter.drawText(title, Qt::AlignTop | Qt::AlignLeading,
                     QFontMetricsF(bold).elidedText(m_style.title, Qt::ElideRight, title.width()));
    painter.setFont(statusFont(font()));
    paintGrid(painter, scale, theme);
    paintTimes(painter, scale, theme);
    paintLines(painter, scale, theme);
    return picture;
}

void TimePlot::paintGrid(QPainter &painter, const PlotScale &scale, const ChartTheme &theme) const
{
    const QFontMetricsF metrics(painter.font());
    for (int i = 0; i * scale.step <= scale.top * (1 + 1e-9); ++i) {
        const double y = std::round(scale.y(i * scale.step)) + 0.5;
        painter.setPen(QPen(i == 0 ? mixed(theme.grid, theme.text, 0.25) : theme.grid, 1));
        painter.drawLine(QPointF(scale.area.left(), y), QPointF(scale.area.right(), y));
        painter.setPen(theme.mutedText);
        const QRectF place(0, y - metrics.height() / 2, scale.area.left() - 8, metrics.height());
        painter.drawText(place, Qt::AlignRight | Qt::AlignVCenter | Qt::AlignAbsolute | Qt::TextDontClip,
                         number(i * scale.step, scale.decimals));
    }
    if (!m_style.threshold || *m_style.threshold > scale.top)
        return;
    const double y = std::round(scale.y(*m_style.threshold)) + 0.5;
    QPen pen(theme.critical, 1);
    pen.setDashPattern({5, 4});
    painter.setPen(pen);
    painter.drawLine(QPointF(scale.area.left(), y), QPointF(scale.area.right(), y));
    painter.setPen(theme.critical);
    painter.drawText(QRectF(scale.area.left(), y - metrics.height() - 2, scale.area.width() - 4, metrics.height()),
                     Qt::AlignRight | Qt::AlignAbsolute | Qt::TextDontClip, m_style.thresholdText);
}

void TimePlot::paintTimes(QPainter &painter, const PlotScale &scale, const ChartTheme &theme) const
{
    const QFontMetricsF metrics(painter.font());
    const QLocale locale;
    const QString format = locale.timeFormat(QLocale::ShortFormat).remove(u":ss"_s); // The C locale shows seconds, too.
    const auto text = [&](qint64 atMs) { return locale.toString(QDateTime::fromMSecsSinceEpoch(atMs).time(), format); };
    constexpr qint64 minute = 60'000;
    const double wide = metrics.horizontalAdvance(text(scale.toMs)) + 24;
    qint64 every = minute;
    while (scale.area.width() * static_cast<double>(every) / static_cast<double>(scale.toMs - scale.fromMs) < wide)
        every = every == minute ? 2 * minute : every == 2 * minute ? 5 * minute : 2 * every;
    painter.setPen(theme.mutedText);
    for (qint64 at = (scale.fromMs / every + 1) * every; at <= scale.toMs; at += every) {
        QRectF place(scale.x(at) - wide / 2, scale.area.bottom() + 5, wide, metrics.height());
        if (place.left() < scale.area.left() - wide / 4)
            continue;
        if (place.right() > width())
            place.moveRight(width());
        painter.drawText(place, Qt::AlignCenter | Qt::TextDontClip, text(at));
    }
}

void TimePlot::paintLines(QPainter &painter, const PlotScale &scale, const ChartTheme &theme) const
{
    painter.save();
    painter.setClipRect(scale.area.adjusted(0, -2, 0, 2));
    const QList<QPolygonF> lines = scale.lines(m_content.series.samples, m_content.maxGapMs);
    for (const QPolygonF &line : lines) {
        scale.fillBelow(painter, line, theme.accent);
        painter.setPen(QPen(theme.accent, 1.6));
        drawLine(painter, line);
    }
    painter.restore();
    if (lines.isEmpty()) {
        painter.setPen(theme.mutedText);
        QRectF place = scale.area;
        if (m_style.threshold)
            place.setTop(scale.y(*m_style.threshold)); // Keeps the text above the threshold line.
        painter.drawText(place, Qt::AlignCenter, tr("Nothing measured yet"));
    }
}

void TimePlot::paintCrosshair(QPainter &painter, const PlotScale &scale, const ChartTheme &theme) const
{
    const double x = scale.x(*m_crosshair);
    if (x < scale.area.left() - 0.5 || x > scale.area.right() + 0.5)
        return;
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(theme.mutedText, 1));
    painter.drawLine(QPointF(x, scale.area.top()), QPointF(x, scale.area.bottom()));

    const Sample sample = reading();
    if (sample.isKnown()) {
        painter.setPen(QPen(theme.window, 1));
        painter.setBrush(theme.accent);
        painter.drawEllipse(QPointF(x, scale.y(sample.value)), 3, 3);
    }

    painter.setFont(statusFont(font()));
    const QString time = QLocale().toString(QDateTime::fromMSecsSinceEpoch(*m_crosshair).time(), u"HH:mm:ss"_s);
    //: Instead of a value: there is none at this time in a plot
    const QString text = time + u'\n' + (sample.isKnown() ? number(sample.value, m_style.decimals) : tr("not known"));
    const QSizeF size = QFontMetricsF(painter.font()).size(0, text) + QSizeF(20, 10);
    QRectF box(QPointF(x + 12, std::max(2.0, scale.area.center().y() - size.height() / 2)), size);
    if (box.right() > width() - 2)
        box.moveRight(x - 12);
    box.moveTop(std::min(box.top(), height() - size.height() - 2));
    painter.setPen(QPen(theme.border, 1));
    painter.setBrush(theme.panel);
    painter.drawRoundedRect(box, 6, 6);
    painter.setPen(theme.text);
    painter.drawText(box, Qt::AlignCenter, text);
}

} // namespace nesoi
