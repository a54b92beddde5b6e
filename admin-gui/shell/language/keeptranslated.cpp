// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/language/keeptranslated.h"

#include "shell/look/controls.h"

#include <utility>

namespace nesoi
{

void keepTranslated(QWidget &widget, std::function<void()> setTexts)
{
    setTexts();
    onEvents(widget, {QEvent::LanguageChange, QEvent::LocaleChange}, std::move(setTexts));
}

} // namespace nesoi
