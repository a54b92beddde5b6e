// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "charts/charttheme.h"
#include "client/transport/clusterstatus.h"

#include <QFont>
#include <QLocale>
#include <QPointF>
#include <QRectF>
#include <QString>

#include <optional>

namespace nesoi
{

/// A member on the map.
struct IslandPicture {
    enum class Coast : quint8 { Solid, Dashed, Dotted }; ///< alive; suspect or dead; left

    QByteArray id;
    QPointF place;
    double radius = 0;
    QColor land;
    QColor coast;
    Coast coastLine = Coast::Solid;
    bool shallows = true; ///< Whether shallow water surrounds the island: the member is alive or suspect.
    bool leader = false;
    bool entry = false; ///< The console is connected to this member.

    /// Nothing if there is no space for the label. The tool tip of the member contains the same information.
    std::optional<QRectF> label{};
    QString name{};
    QString status{}; ///< Text below the name. May be empty.
    QColor statusColor{};

    bool operator==(const IslandPicture &) const = default;
};

/// A line to a member from the middle of the cluster. Unless the members form a ring, the entry node is the middle.
struct LinkPicture {
    enum class Line : quint8 { Solid, Dashed, Dotted }; ///< Up to date; lags or unknown; dead or left.

    QByteArray to;
    QPointF start;
    QPointF end;
    QColor color;
    double width = 1;
    Line line = Line::Solid;
    double opacity = 1;

    std::optional<QRectF> label{}; ///< Place of the text, if it is shown.
    QString text{};

    bool operator==(const LinkPicture &) const = default;
};

/// The map of a cluster, ready to be painted, in logical pixels.
struct MapPicture {
    QList<LinkPicture> links{};
    QList<IslandPicture> islands{}; ///< In the order of the members.

    bool operator==(const MapPicture &) const = default;
};

/// Input for composeMap(), besides the cluster.
struct MapFrame {
    QRectF area; ///< The sea. All labels are inside.
    double zoom = 1; ///< At 1, all members are visible.
    QPointF pan{}; ///< Offset of a zoomed map.
    QFont font{};
    QLocale locale{};
    Qt::LayoutDirection direction = Qt::LeftToRight;
    ChartTheme theme;
    bool stale = false; ///< Draws in grey, because the data is not current.
    QByteArray current{}; ///< Id of the selected member. Its label is placed first.
};

[[nodiscard]] MapPicture composeMap(const ClusterStatus &cluster, const MapFrame &frame);

} // namespace nesoi
