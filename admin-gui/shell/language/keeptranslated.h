// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <functional>

class QWidget;

namespace nesoi
{

/// Calls a function that sets the texts of a widget: now, and after each change of the language.
void keepTranslated(QWidget &widget, std::function<void()> setTexts);

} // namespace nesoi
