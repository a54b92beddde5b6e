// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "charts/map/mappicture.h"

#include <QWidget>

#include <chrono>
#include <optional>

class QToolButton;
class QVariantAnimation;

namespace nesoi
{

/// A map of the cluster. Each member is an island. Its colour shows phi, its outline and a text show its state, and the
/// leader has a crown. Links lead from the middle to each member, and show which of them lag. A
/// tool tip shows details of the member under the mouse.
///
/// Keys: the arrow keys select the next island in their direction, Home and End the first and last member. Enter and
/// Space activate a member. +, - and 0 zoom. The mouse wheel zooms at the mouse pointer. Dragging moves a zoomed map.
class ClusterMap : public QWidget
{
    Q_OBJECT

public:
    explicit ClusterMap(QWidget *parent = nullptr);

    /// Shows this status.
    void setCluster(const ClusterStatus &cluster);
    /// Shows that no cluster is known (yet).
    void clear();
    [[nodiscard]] const std::optional<ClusterStatus> &cluster() const { return m_cluster; }

    /// Sets the age of the data. An old map is grey and shows its age. Nothing: the data is current.
    void setAge(std::optional<std::chrono::seconds> age);
    [[nodiscard]] std::optional<std::chrono::seconds> age() const { return m_age; }

    void setCurrent(const QByteArray &id); ///< Selects a member. Empty or unknown: none.
    [[nodiscard]] QByteArray current() const { return m_current; }

    /// Sets whether changes are animated. The style of the platform can also turn animations off.
    void setAnimated(bool animated) { m_animated = animated; }
    [[nodiscard]] bool isAnimating() const;

    [[nodiscard]] double zoom() const { return m_zoom; }
    void setZoom(double zoom); ///< Sets the zoom factor, from 1 (shows everything) to maxZoom.
    static constexpr double maxZoom = 8;

    /// Returns the final picture, even during an animation.
    [[nodiscard]] const MapPicture &picture() const { return m_picture; }
    [[nodiscard]] QString summary() const; ///< Returns a description of the map in a few sentences.
    [[nodiscard]] int memberAt(QPointF place) const; ///< Returns the index of a member, or −1 if there is none.
    [[nodiscard]] QRectF memberRect(int index) const; ///< Returns the rectangle of the member's island.

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

Q_SIGNALS:
    void currentChanged(const QByteArray &id);
    void memberActivated(const QByteArray &id); ///< Emitted after a double click, Enter or Space.

protected:
    void focusInEvent(QFocusEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void leaveEvent(QEvent *event) override;
    void mouseDoubleClickEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void wheelEvent(QWheelEvent *event) override;

private:
    enum class Transition : quint8 { Immediate, Animated };

    [[nodiscard]] MapFrame frame() const;
    [[nodiscard]] QRectF sea() const;
    [[nodiscard]] QRectF legend() const;
    [[nodiscard]] QRectF besideButtons() const; ///< Returns the part of the legend that the buttons leave free.
    [[nodiscard]] int indexOf(const QByteArray &id) const;
    [[nodiscard]] int nextTowards(QPointF direction) const;
    void updatePicture(Transition transition);
    void refresh();
    void retranslate();
    void placeButtons();
    void zoomAround(QPointF place, double zoom);
    void scrollToMember(int index);
    void activateCurrent();
    void select(int index);
    void updateToolTip();
    void paintNothing(QPainter &painter, const MapFrame &frame) const;
    void paintAge(QPainter &painter, const MapFrame &frame) const;

    std::optional<ClusterStatus> m_cluster;
    std::optional<std::chrono::seconds> m_age;
    MapPicture m_picture; ///< The picture of m_cluster.
    MapPicture m_before; ///< The picture at the beginning of the animation.
    MapPicture m_shown; ///< The picture on the screen: between m_before and m_picture.
    QVariantAnimation *m_transition;
    bool m_animated = true;

    QByteArray m_current;
    QByteArray m_hovered;
    double m_zoom = 1;
    QPointF m_pan;
    std::optional<QPointF> m_dragged; ///< Last position of the mouse while it drags the map.

    QToolButton *m_zoomIn;
    QToolButton *m_zoomOut;
    QToolButton *m_fit;
};

} // namespace nesoi
