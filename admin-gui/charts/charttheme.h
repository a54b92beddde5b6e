// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/look/theme.h"

#include <QFont>

namespace nesoi
{

/// Adds the colours of the map to a theme. Texts have enough contrast to `sea`, too. No information is shown by colour
/// only.
struct ChartTheme : Theme {
    QColor sea; ///< Background of the map.
    QColor shallows; ///< Water around islands. Drawn translucent.
    QColor link; ///< Links between members without problems.
    QColor neutral; ///< Islands of members that are dead or have left.

    explicit ChartTheme(const Theme &theme = current());

    /// Returns the colour for a value of phi, from calm (0) to alarm (alarmPhi and above). The contrast to the sea
    /// grows with phi, so colour-blind users can read the scale, too.
    [[nodiscard]] QColor phi(double value) const;
    static constexpr double alarmPhi = 8; ///< At this value, a member has almost certainly failed.
};

[[nodiscard]] QFont statusFont(const QFont &font); ///< Returns the smaller font of numbers and remarks.
[[nodiscard]] QFont nameFont(const QFont &font); ///< Returns the bold font of names and titles.

} // namespace nesoi
