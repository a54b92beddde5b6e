// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QString>

class QAction;
class QToolButton;
class QWidget;

namespace nesoi
{

/// Creates a flat button for an action. It accepts the keyboard focus.
[[nodiscard]] QToolButton *makeActionButton(QWidget *parent, QAction *action);

/// Returns the tooltip of an action with its shortcut, such as "Next Change (F7)".
[[nodiscard]] QString actionToolTip(const QAction &action);

} // namespace nesoi
