// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "charts/map/mappicture.h"

#include <QWidget>

#include <chrono>
#include <optional>

class QToolButton;

namespace nesoi
{

/// A map of the cluster. Each member is an island. Its colour shows phi, its outline and a text show its state, and the
/// leader has a crown. Links lead from the middle to each member, and show which of them lag.
///
/// A click selects a member. The mouse wheel zooms at the mouse pointer, and dragging moves a zoomed map. Keyboards and
/// screen readers use the table next to the map.
class ClusterMap : public QWidget
{
    Q_OBJECT

public:
    explicit ClusterMap(QWidget *parent = nullptr);

    /// Shows this status.
    void setCluster(const ClusterStatus &cluster);
    void clear(); ///< Shows an empty sea.

    /// Sets the age of the data. An old map is grey and shows its age. Nothing: the data is current.
    void setAge(std::optional<std::chrono::seconds> age);
    [[nodiscard]] std::optional<std::chrono::seconds> age() const { return m_age; }

    void setCurrent(const QByteArray &id); ///< Selects a member. Empty or unknown: none.
    [[nodiscard]] QByteArray current() const { return m_current; }

    [[nodiscard]] double zoom() const { return m_zoom; }
    void setZoom(double zoom); ///< Sets the zoom factor, from 1 (shows everything) to maxZoom.
    static constexpr double maxZoom = 8;

    [[nodiscard]] const MapPicture &picture() const { return m_picture; }

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

Q_SIGNALS:
    void currentChanged(const QByteArray &id);

protected:
    void leaveEvent(QEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void wheelEvent(QWheelEvent *event) override;

private:
    [[nodiscard]] MapFrame frame() const;
    [[nodiscard]] QRectF sea() const;
    [[nodiscard]] QRectF legend() const;
    [[nodiscard]] QRectF besideButtons() const; ///< Returns the part of the legend that the buttons leave free.
    [[nodiscard]] int memberAt(QPointF place) const; ///< Returns the index of a member, or −1 if there is none.
    [[nodiscard]] int indexOf(const QByteArray &id) const;
    void updatePicture();
    void refresh();
    void retranslate();
    void placeButtons();
    void zoomAround(QPointF place, double zoom);
    void scrollToMember(int index);
    void updateToolTip();
    void paintAge(QPainter &painter, const MapFrame &frame) const;

    std::optional<ClusterStatus> m_cluster;
    std::optional<std::chrono::seconds> m_age;
    MapPicture m_picture; ///< The picture of m_cluster.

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
