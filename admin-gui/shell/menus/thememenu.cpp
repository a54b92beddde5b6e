// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/menus/thememenu.h"

#include <QActionGroup>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

struct ThemeEntry {
    Appearance::Choice choice;
    const char *name;
    const char *text;
};

constexpr ThemeEntry themeEntries[] = {
    //: Uses the theme of the desktop.
    {Appearance::Choice::System, "themeSystem", QT_TRANSLATE_NOOP("nesoi::ThemeMenu", "&Follow the system")},
    //: Theme with dark text on a light background.
    {Appearance::Choice::Light, "themeLight", QT_TRANSLATE_NOOP("nesoi::ThemeMenu", "&Light")},
    //: Theme with light text on a dark background.
    {Appearance::Choice::Dark, "themeDark", QT_TRANSLATE_NOOP("nesoi::ThemeMenu", "&Dark")},
};

} // namespace

ThemeMenu::ThemeMenu(Appearance &appearance, QWidget *parent)
    : QMenu(parent)
    , m_choices(new QActionGroup(this))
{
    for (const ThemeEntry &entry : themeEntries) {
        QAction *action = m_choices->addAction(addAction(QString()));
        action->setObjectName(QString::fromLatin1(entry.name));
        action->setCheckable(true);
        connect(action, &QAction::triggered, &appearance,
                [&appearance, choice = entry.choice] { appearance.choose(choice); });
    }
    connect(this, &QMenu::aboutToShow, this, [this, &appearance] {
        m_choices->actions().at(static_cast<qsizetype>(appearance.choice()))->setChecked(true);
    });
    retranslate();
}

void ThemeMenu::retranslate()
{
    setTitle(tr("&Theme"));
    const QList<QAction *> actions = m_choices->actions();
    for (qsizetype i = 0; i < actions.size(); ++i)
        actions[i]->setText(tr(themeEntries[i].text));
}

} // namespace nesoi
