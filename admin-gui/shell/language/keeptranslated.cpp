// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/language/keeptranslated.h"

#include <QEvent>
#include <QWidget>

#include <utility>

namespace nesoi
{

namespace
{

class LanguageFilter : public QObject
{
public:
    LanguageFilter(QWidget &widget, std::function<void()> setTexts)
        : QObject(&widget)
        , m_setTexts(std::move(setTexts))
    {
        widget.installEventFilter(this);
    }

protected:
    bool eventFilter(QObject * /*watched*/, QEvent *event) override
    {
        if (event->type() == QEvent::LanguageChange || event->type() == QEvent::LocaleChange)
            m_setTexts();
        return false;
    }

private:
    const std::function<void()> m_setTexts;
};

} // namespace

void keepTranslated(QWidget &widget, std::function<void()> setTexts)
{
    setTexts();
    new LanguageFilter(widget, std::move(setTexts));
}

} // namespace nesoi
