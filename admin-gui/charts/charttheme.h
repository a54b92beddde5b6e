// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/look/contrast.h"

#include <QColor>
#include <QFont>
#include <QPalette>

namespace nesoi
{

/// The colours of the map, for a light or a dark palette. Texts have a contrast of at least
/// 4.5:1 to `sea`, `panel` and the window colour of the palette (WCAG AA). No information is shown by colour only.
struct ChartTheme {
    bool isDark = false;
    QColor window; ///< Background around the map.
    QColor sea; ///< Background of the map.
    QColor shallows; ///< Water around islands. Drawn translucent.
    QColor panel; ///< Background of the labels of links.
    QColor text;
    QColor mutedText;
    QColor link; ///< Links between members without problems.
    QColor accent; ///< The selection, and the member to which the console is connected.
    QColor onAccent; ///< Symbols on `accent`.
    QColor neutral; ///< Islands of members that are dead or have left.
    QColor warning;
    QColor critical;

    [[nodiscard]] static ChartTheme of(const QPalette &palette);

    /// Returns the colour for a value of phi, from calm (0) to alarm (alarmPhi and above). The contrast to the sea
    /// grows with phi, so colour-blind users can read the scale, too.
    [[nodiscard]] QColor phi(double value) const;
    static constexpr double alarmPhi = 8; ///< At this value, a member has almost certainly failed.
};

[[nodiscard]] QFont statusFont(const QFont &font); ///< Returns the smaller font of numbers and remarks.
[[nodiscard]] QFont nameFont(const QFont &font); ///< Returns the bold font of names and titles.

} // namespace nesoi
