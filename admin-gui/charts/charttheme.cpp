// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "charttheme.h"

#include "shell/look/contrast.h"

#include <algorithm>
#include <array>

namespace nesoi
{

QFont statusFont(const QFont &font)
{
    QFont status = font;
    if (font.pointSizeF() > 0)
        status.setPointSizeF(font.pointSizeF() * 0.9);
    else
        status.setPixelSize(std::max(9, font.pixelSize() * 9 / 10));
    return status;
}

QFont nameFont(const QFont &font)
{
    QFont name = font;
    name.setWeight(QFont::DemiBold);
    return name;
}

ChartTheme::ChartTheme(const Theme &theme)
    : Theme(theme)
    , sea(mixed(window, QColor(isDark ? 0x105a80 : 0x6fb7dc), 0.16))
    , shallows(isDark ? 0x5fc4d6 : 0x2b9cb4)
    , link(mixed(sea, QColor(isDark ? 0x9ac7d6 : 0x2c6d8a), 0.55))
    , neutral(mixed(sea, text, isDark ? 0.30 : 0.26))
{
}

QColor ChartTheme::phi(double value) const
{
    // Colours for calm, suspicious and alarm. They become darker in the light theme, and lighter in the dark theme.
    const std::array colors = isDark ? std::array{QColor(0x1d7777), QColor(0xbb8231), QColor(0xfe8073)}
                                     : std::array{QColor(0x61bfb9), QColor(0xb47c2a), QColor(0xa90812)};
    const double way = 2 * std::clamp(value / alarmPhi, 0.0, 1.0);
    return way <= 1 ? mixed(colors[0], colors[1], way) : mixed(colors[1], colors[2], way - 1);
}

} // namespace nesoi
