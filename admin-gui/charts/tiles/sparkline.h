// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "charts/plots/sample.h"

#include <QColor>
#include <QWidget>

class QPainter;

namespace nesoi
{

/// Paints a small line without numbers, from the first sample to the last. The highest value is at the upper edge. Gaps
/// stay gaps, and a dot marks the current value.
void paintSparkline(QPainter &painter, const QRectF &rect, const QList<Sample> &samples, const QColor &color);

class Sparkline : public QWidget
{
    Q_OBJECT

public:
    explicit Sparkline(QWidget *parent = nullptr);

    void setSamples(const QList<Sample> &samples);

    [[nodiscard]] QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QList<Sample> m_samples;
};

} // namespace nesoi
