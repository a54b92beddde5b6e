// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "charttheme.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace nesoi
{

namespace
{

struct OkLab {
    double l = 0;
    double a = 0;
    double b = 0;
};

double linear(double channel)
{
    return channel <= 0.04045 ? channel / 12.92 : std::pow((channel + 0.055) / 1.055, 2.4);
}

double encoded(double channel)
{
    const double value = std::clamp(channel, 0.0, 1.0);
    return value <= 0.0031308 ? value * 12.92 : 1.055 * std::pow(value, 1 / 2.4) - 0.055;
}

OkLab toOkLab(const QColor &color)
{
    const double r = linear(color.redF());
    const double g = linear(color.greenF());
    const double b = linear(color.blueF());
    const double l = std::cbrt(0.4122214708 * r + 0.5363325363 * g + 0.0514459929 * b);
    const double m = std::cbrt(0.2119034982 * r + 0.6806995451 * g + 0.1073969566 * b);
    const double s = std::cbrt(0.0883024619 * r + 0.2817188376 * g + 0.6299787005 * b);
    return {0.2104542553 * l + 0.7936177850 * m - 0.0040720468 * s,
            1.9779984951 * l - 2.4285922050 * m + 0.4505937099 * s,
            0.0259040371 * l + 0.7827717662 * m - 0.8086757660 * s};
}

QColor toColor(const OkLab &lab)
{
    const double l = std::pow(lab.l + 0.3963377774 * lab.a + 0.2158037573 * lab.b, 3);
    const double m = std::pow(lab.l - 0.1055613458 * lab.a - 0.0638541728 * lab.b, 3);
    const double s = std::pow(lab.l - 0.0894841775 * lab.a - 1.2914855480 * lab.b, 3);
    return QColor::fromRgbF(static_cast<float>(encoded(4.0767416621 * l - 3.3077115913 * m + 0.2309699292 * s)),
                            static_cast<float>(encoded(-1.2684380046 * l + 2.6097574011 * m - 0.3413193965 * s)),
                            static_cast<float>(encoded(-0.0041960863 * l - 0.7034186147 * m + 1.7076147010 * s)));
}

OkLab between(const OkLab &first, const OkLab &second, double share)
{
    return {std::lerp(first.l, second.l, share), std::lerp(first.a, second.a, share),
            std::lerp(first.b, second.b, share)};
}

double distance(const OkLab &first, const OkLab &second)
{
    return std::hypot(first.l - second.l, first.a - second.a, first.b - second.b);
}

} // namespace

double difference(const QColor &first, const QColor &second)
{
    return distance(toOkLab(first), toOkLab(second));
}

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
    static constexpr std::array lightColors{OkLab{0.745, -0.088, -0.016}, OkLab{0.630, 0.035, 0.112},
                                            OkLab{0.465, 0.165, 0.085}};
    static constexpr std::array darkColors{OkLab{0.520, -0.078, -0.020}, OkLab{0.650, 0.036, 0.112},
                                           OkLab{0.740, 0.138, 0.072}};
    const auto &[calm, suspicious, alarm] = isDark ? darkColors : lightColors;

    const double first = distance(calm, suspicious);
    const double way = std::clamp(value / alarmPhi, 0.0, 1.0) * (first + distance(suspicious, alarm));
    return toColor(way <= first ? between(calm, suspicious, way / first)
                                : between(suspicious, alarm, (way - first) / distance(suspicious, alarm)));
}

} // namespace nesoi
