// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QColor>

#include <algorithm>
#include <cmath>

namespace nesoi
{

/// Mixes two colours. share: 0 returns first, 1 returns second.
[[nodiscard]] inline QColor mixed(const QColor &first, const QColor &second, double share)
{
    const auto part = static_cast<float>(share);
    return QColor::fromRgbF(
        std::lerp(first.redF(), second.redF(), part), std::lerp(first.greenF(), second.greenF(), part),
        std::lerp(first.blueF(), second.blueF(), part), std::lerp(first.alphaF(), second.alphaF(), part));
}

/// Returns the relative luminance: 0 (black) to 1 (white; WCAG 2.1).
[[nodiscard]] inline double luminance(const QColor &colour)
{
    const auto linear = [](float channel) {
        const auto value = static_cast<double>(channel);
        return value <= 0.04045 ? value / 12.92 : std::pow((value + 0.055) / 1.055, 2.4);
    };
    return 0.2126 * linear(colour.redF()) + 0.7152 * linear(colour.greenF()) + 0.0722 * linear(colour.blueF());
}

/// Returns the contrast ratio of two opaque colours: 1 (none) to 21 (WCAG 2.1). Text needs 4.5.
[[nodiscard]] inline double contrast(const QColor &one, const QColor &other)
{
    const auto [darker, lighter] = std::minmax({luminance(one), luminance(other)});
    return (lighter + 0.05) / (darker + 0.05);
}

} // namespace nesoi
