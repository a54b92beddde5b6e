// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QObject>

namespace nesoi
{

/// While the owner exists, labels show their text as it is, unless their format is set to Qt::RichText. Otherwise Qt
/// would render what looks like HTML, also in its own labels: tool tips, message boxes and input dialogs.
void keepLabelsPlain(QObject &owner);

/// While the owner exists, no window or dialog opens larger than its screen.
void fitWindowsToScreen(QObject &owner);

} // namespace nesoi
