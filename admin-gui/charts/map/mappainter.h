// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "charts/map/mappicture.h"

class QPainter;

namespace nesoi
{

/// Highlighted members.
struct MapHighlights {
    QByteArray current{}; ///< Id of the selected member.
    QByteArray hovered{}; ///< Id of the member under the mouse.
};

/// Paints the sea and the picture. area of frame: the same as for composeMap().
void paintMap(QPainter &painter, const MapPicture &picture, const MapFrame &frame, const MapHighlights &highlights);

/// Paints the legend with the colour scale for phi and the meaning of the symbols. strip: legendHeight() high.
void paintLegend(QPainter &painter, const QRectF &strip, const MapFrame &frame);
[[nodiscard]] double legendHeight(const QFont &font);

} // namespace nesoi
