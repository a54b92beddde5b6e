// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/banner/fadedeffect.h"

#include <QGuiApplication>
#include <QImage>
#include <QPainter>
#include <QPalette>

namespace nesoi
{

void FadedEffect::draw(QPainter *painter)
{
    QPoint offset;
    const QPixmap colours = sourcePixmap(Qt::LogicalCoordinates, &offset, QGraphicsEffect::NoPad);
    QImage greys = colours.toImage().convertToFormat(QImage::Format_ARGB32_Premultiplied);
    for (int y = 0; y < greys.height(); ++y) {
        auto *const line = reinterpret_cast<QRgb *>(greys.scanLine(y));
        for (int x = 0; x < greys.width(); ++x) {
            const int grey = qGray(line[x]);
            line[x] = qRgba(grey, grey, grey, qAlpha(line[x]));
        }
    }
    // Qt does not clear what is below an opaque widget, such as an editor. Its last picture would shine through.
    painter->fillRect(QRectF(offset, greys.deviceIndependentSize()), QGuiApplication::palette().window());
    painter->save();
    painter->setOpacity(0.75); // Black text on white still has a contrast of 9:1.
    painter->drawImage(offset, greys);
    painter->restore();
}

} // namespace nesoi
