// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

class QMenu;

namespace nesoi
{

class Appearance;
class LanguageSwitch;

// These functions fill an empty menu and keep its texts translated. All arguments must outlive the menu.

/// Adds undo, cut, copy and other actions for the widget that has the focus. Those that it lacks are disabled.
void fillEditMenu(QMenu &menu);
/// Offers a light theme, a dark theme and that of the system.
void fillThemeMenu(QMenu &menu, Appearance &appearance);
/// Offers the language of the system and the console's languages. Each has its name in its own language.
void fillLanguageMenu(QMenu &menu, LanguageSwitch &languageSwitch);

} // namespace nesoi
