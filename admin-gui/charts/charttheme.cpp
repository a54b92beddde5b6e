// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "charttheme.h"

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

ChartTheme ChartTheme::of(const QPalette &palette)
{
    ChartTheme theme;
    theme.window = palette.color(QPalette::Window);
    theme.text = palette.color(QPalette::WindowText);
    theme.isDark = luminance(theme.window) < luminance(theme.text);
    const bool isDark = theme.isDark;
    theme.sea = mixed(theme.window, isDark ? QColor(0x10, 0x5a, 0x80) : QColor(0x6f, 0xb7, 0xdc), 0.16);
    theme.shallows = isDark ? QColor(0x5f, 0xc4, 0xd6) : QColor(0x2b, 0x9c, 0xb4);
    theme.panel = palette.color(QPalette::Base);
    theme.mutedText = mixed(theme.text, theme.sea, 0.30);
    theme.link = mixed(theme.sea, isDark ? QColor(0x9a, 0xc7, 0xd6) : QColor(0x2c, 0x6d, 0x8a), 0.55);
    theme.accent = isDark ? QColor(0x7f, 0xb6, 0xff) : QColor(0x1c, 0x5f, 0xc4);
    theme.onAccent = isDark ? QColor(0x0b, 0x1d, 0x38) : QColor(Qt::white);
    theme.neutral = mixed(theme.sea, theme.text, isDark ? 0.30 : 0.26);
    theme.warning = isDark ? QColor(0xf4, 0xbd, 0x55) : QColor(0x85, 0x52, 0x00);
    theme.critical = isDark ? QColor(0xff, 0x92, 0x86) : QColor(0xb0, 0x20, 0x1c);
    return theme;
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
