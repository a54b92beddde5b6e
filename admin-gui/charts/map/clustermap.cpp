// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "clustermap.h"

#include "charts/map/mappainter.h"
#include "models/membertexts.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/controls.h"

#include <QMouseEvent>
#include <QNativeGestureEvent>
#include <QPainter>
#include <QTextDocument>
#include <QToolButton>

#include <algorithm>
#include <cmath>

namespace nesoi
{

using namespace Qt::StringLiterals;

ClusterMap::ClusterMap(QWidget *parent)
    : QWidget(parent)
    , m_zoomIn(new QToolButton(this))
    , m_zoomOut(new QToolButton(this))
    , m_fit(new QToolButton(this))
{
    setMouseTracking(true);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);

    m_zoomIn->setText(u"+"_s);
    m_zoomOut->setText(u"\u2212"_s); // MINUS SIGN
    m_fit->setText(u"\u2922"_s); // NORTH EAST AND SOUTH WEST ARROW
    for (QToolButton *button : {m_zoomOut, m_zoomIn, m_fit})
        button->setAutoRaise(true);
    connect(m_zoomIn, &QToolButton::clicked, this, [this] { setZoom(m_zoom * 1.5); });
    connect(m_zoomOut, &QToolButton::clicked, this, [this] { setZoom(m_zoom / 1.5); });
    connect(m_fit, &QToolButton::clicked, this, [this] { setZoom(1); });
    filterEvents(*this, {QEvent::NativeGesture}, [this](const QEvent &event) {
        const auto &gesture = dynamic_cast<const QNativeGestureEvent &>(event);
        if (gesture.gestureType() == Qt::ZoomNativeGesture)
            zoomAround(gesture.position(), m_zoom * (1 + gesture.value()));
        return gesture.gestureType() == Qt::ZoomNativeGesture;
    });
    keepTranslated(*this, [this] { retranslate(); });
    onEvents(*this,
             {QEvent::Resize, QEvent::LanguageChange, QEvent::LocaleChange, QEvent::LayoutDirectionChange,
              QEvent::FontChange, QEvent::PaletteChange, QEvent::StyleChange},
             [this] { refresh(); });
}

void ClusterMap::retranslate()
{
    setAccessibleName(tr("Map of the cluster"));
    setAccessibleDescription(tr("The table below lists the same nodes."));
    const auto name = [](QToolButton *button, const QString &text) {
        button->setToolTip(text);
        button->setAccessibleName(text);
    };
    //: Button of a map
    name(m_zoomIn, tr("Zoom in"));
    //: Button of a map
    name(m_zoomOut, tr("Zoom out"));
    //: Button of a map
    name(m_fit, tr("Show all nodes"));
}

void ClusterMap::setCluster(const ClusterStatus &cluster)
{
    if (m_cluster == cluster)
        return;
    m_cluster = cluster;
    if (indexOf(m_current) < 0)
        setCurrent({});
    if (indexOf(m_hovered) < 0)
        m_hovered.clear();
    refresh();
}

void ClusterMap::clear()
{
    m_cluster.reset();
    m_zoom = 1;
    m_pan = {};
    m_hovered.clear();
    setCurrent({});
    refresh();
}

void ClusterMap::setAge(std::optional<std::chrono::seconds> age)
{
    if (m_age == age)
        return;
    const bool other = m_age.has_value() != age.has_value();
    m_age = age;
    if (other)
        updatePicture();
    update(legend().toAlignedRect());
}

void ClusterMap::setCurrent(const QByteArray &id)
{
    const int index = indexOf(id);
    const QByteArray known = index < 0 ? QByteArray() : id;
    if (known == m_current)
        return;
    m_current = known;
    if (index >= 0)
        scrollToMember(index);
    updatePicture();
    Q_EMIT currentChanged(m_current);
}

void ClusterMap::setZoom(double zoom)
{
    zoomAround(sea().center(), zoom);
}

/// Sets the zoom factor. The point at this place does not move.
void ClusterMap::zoomAround(QPointF place, double zoom)
{
    const double wanted = std::clamp(zoom, 1.0, maxZoom);
    const QPointF fromMiddle = place - sea().center();
    m_pan = wanted == 1 ? QPointF() : fromMiddle - (fromMiddle - m_pan) * wanted / m_zoom;
    m_zoom = wanted;
    refresh();
}

void ClusterMap::scrollToMember(int index)
{
    const QRectF room = sea().adjusted(60, 50, -60, -70);
    const QPointF place = m_picture.islands.value(index).place;
    if (m_zoom <= 1 || room.isEmpty() || room.contains(place))
        return;
    m_pan += QPointF(std::clamp(place.x(), room.left(), room.right()), std::clamp(place.y(), room.top(), room.bottom()))
        - place;
}

int ClusterMap::indexOf(const QByteArray &id) const
{
    if (!m_cluster || id.isEmpty())
        return -1;
    const auto member = std::ranges::find(m_cluster->members, id, &MemberStatus::id);
    return member == m_cluster->members.end() ? -1 : static_cast<int>(member - m_cluster->members.begin());
}

int ClusterMap::memberAt(QPointF place) const
{
    if (!sea().contains(place))
        return -1;
    for (int i = 0; i < m_picture.islands.size(); ++i) {
        const IslandPicture &island = m_picture.islands.at(i);
        const QPointF away = place - island.place;
        if (std::hypot(away.x(), away.y()) <= island.radius * 1.15 || (island.label && island.label->contains(place)))
            return i;
    }
    return -1;
}

QSize ClusterMap::sizeHint() const
{
    return {720, 480};
}

QSize ClusterMap::minimumSizeHint() const
{
    return {260, 110};
}

QRectF ClusterMap::legend() const
{
    const double high = legendHeight(font());
    return {0, height() - high, static_cast<double>(width()), high};
}

QRectF ClusterMap::sea() const
{
    return QRectF(rect()).adjusted(0, 0, 0, -legend().height());
}

QRectF ClusterMap::besideButtons() const
{
    const double buttons = 3 * legend().height();
    return layoutDirection() == Qt::RightToLeft ? legend().adjusted(buttons, 0, 0, 0)
                                                : legend().adjusted(0, 0, -buttons, 0);
}

MapFrame ClusterMap::frame() const
{
    MapFrame frame;
    frame.area = sea();
    frame.zoom = m_zoom;
    frame.pan = m_pan;
    frame.font = font();
    frame.locale = QLocale();
    frame.direction = layoutDirection();
    frame.stale = m_age.has_value();
    frame.current = m_current;
    return frame;
}

void ClusterMap::updatePicture()
{
    m_picture = m_cluster ? composeMap(*m_cluster, frame()) : MapPicture();
    update();
}

void ClusterMap::mousePressEvent(QMouseEvent *event)
{
    if (event->button() != Qt::LeftButton)
        return QWidget::mousePressEvent(event);
    const int member = memberAt(event->position());
    if (member >= 0)
        setCurrent(m_cluster->members.at(member).id);
    else
        m_dragged = event->position();
}

void ClusterMap::mouseMoveEvent(QMouseEvent *event)
{
    if (m_dragged && m_zoom > 1) {
        m_pan += event->position() - *m_dragged;
        m_dragged = event->position();
        const QPointF limit(sea().width() * (m_zoom - 1) / 2 + 40, sea().height() * (m_zoom - 1) / 2 + 40);
        m_pan = {std::clamp(m_pan.x(), -limit.x(), limit.x()), std::clamp(m_pan.y(), -limit.y(), limit.y())};
        setCursor(Qt::ClosedHandCursor);
        updatePicture();
        return;
    }
    const int member = memberAt(event->position());
    const QByteArray hovered = member < 0 ? QByteArray() : m_cluster->members.at(member).id;
    if (hovered == m_hovered)
        return;
    m_hovered = hovered;
    setCursor(member < 0 ? Qt::ArrowCursor : Qt::PointingHandCursor);
    updateToolTip();
    update();
}

void ClusterMap::mouseReleaseEvent(QMouseEvent *event)
{
    m_dragged.reset();
    setCursor(memberAt(event->position()) < 0 ? Qt::ArrowCursor : Qt::PointingHandCursor);
}

void ClusterMap::leaveEvent(QEvent *event)
{
    QWidget::leaveEvent(event);
    m_hovered.clear();
    updateToolTip();
    update();
}

void ClusterMap::wheelEvent(QWheelEvent *event)
{
    if (!m_cluster || event->angleDelta().y() == 0)
        return event->ignore();
    zoomAround(event->position(), m_zoom * std::pow(1.2, event->angleDelta().y() / 120.0));
    event->accept();
}

void ClusterMap::refresh()
{
    updatePicture();
    updateToolTip();
    placeButtons();
}

/// Places the buttons at the end of the legend.
void ClusterMap::placeButtons()
{
    const QRectF strip = legend();
    const int size = static_cast<int>(strip.height()) - 4;
    const bool mirrored = layoutDirection() == Qt::RightToLeft;
    int used = 0;
    for (QToolButton *button : {m_fit, m_zoomIn, m_zoomOut}) {
        used += size + 2;
        button->setGeometry(mirrored ? used - size : width() - used, static_cast<int>(strip.top()) + 3, size, size);
        button->setVisible(m_cluster.has_value());
    }
    m_zoomIn->setEnabled(m_zoom < maxZoom);
    m_zoomOut->setEnabled(m_zoom > 1);
    m_fit->setEnabled(m_zoom > 1);
}

void ClusterMap::updateToolTip()
{
    const int index = indexOf(m_hovered);
    if (index < 0)
        return setToolTip({});
    const QString text = MemberTexts::sentence(m_cluster->members.at(index), *m_cluster);
    setToolTip(Qt::mightBeRichText(text) ? Qt::convertFromPlainText(text) : text);
}

void ClusterMap::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const MapFrame frame = this->frame();
    paintMap(painter, m_picture, frame, {m_current, m_hovered});
    if (m_age)
        paintAge(painter, frame);
    else
        paintLegend(painter, besideButtons(), frame);
}

void ClusterMap::paintAge(QPainter &painter, const MapFrame &frame) const
{
    painter.setPen(frame.theme.text);
    painter.setFont(statusFont(frame.font));
    painter.drawText(besideButtons().adjusted(6, 4, -6, 0), Qt::AlignVCenter | Qt::AlignLeading,
                     //: %1 is a duration, such as "3 minutes"
                     tr("Offline. This was the state %1 ago.").arg(MemberTexts::age(*m_age)));
}

} // namespace nesoi
