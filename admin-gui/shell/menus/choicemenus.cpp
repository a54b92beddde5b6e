// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/menus/choicemenus.h"

#include "shell/language/keeptranslated.h"
#include "shell/language/languageswitch.h"
#include "shell/language/translation.h"
#include "shell/look/appearance.h"
#include "shell/look/controls.h"

#include <QActionGroup>
#include <QApplication>
#include <QMenu>
#include <QMenuBar>
#include <QPointer>

#include <memory>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// Adds an action that calls a slot of the widget with the focus. slot: its name in QLineEdit and QsciScintilla.
void addEditAction(QMenu &menu, const char *slot, const char *text, QKeySequence::StandardKey key)
{
    QAction *action = named(slot, menu.addAction(QString(), key));
    const auto target = std::make_shared<QPointer<QWidget>>();
    const auto follow = [action, target, slot](const QWidget * /*before*/, QWidget *focused) {
        // If a menu has the focus, its actions apply to the widget that had the focus before.
        if (qobject_cast<QMenuBar *>(focused) || qobject_cast<QMenu *>(focused))
            return;
        *target = focused;
        action->setEnabled(focused && focused->metaObject()->indexOfMethod(QByteArray(slot) + "()") >= 0);
    };
    follow(nullptr, QApplication::focusWidget());
    QObject::connect(qApp, &QApplication::focusChanged, action, follow);
    QObject::connect(action, &QAction::triggered, action, [target, slot] {
        if (*target)
            QMetaObject::invokeMethod(*target, slot);
    });
    keepTranslated(menu, [action, text] { action->setText(QCoreApplication::translate("nesoi::EditMenu", text)); });
}

/// Adds one of several actions that exclude each other.
QAction *addMenuChoice(QMenu &menu, const QString &name, const std::function<bool()> &isChosen,
                       const std::function<void()> &choose)
{
    auto *group = menu.findChild<QActionGroup *>();
    QAction *action = (group ? group : new QActionGroup(&menu))->addAction(menu.addAction(QString(), &menu, choose));
    action->setObjectName(name);
    action->setCheckable(true);
    QObject::connect(&menu, &QMenu::aboutToShow, action, [action, isChosen] { action->setChecked(isChosen()); });
    return action;
}

} // namespace

void fillEditMenu(QMenu &menu)
{
    addEditAction(menu, "undo", QT_TRANSLATE_NOOP("nesoi::EditMenu", "&Undo"), QKeySequence::Undo);
    addEditAction(menu, "redo", QT_TRANSLATE_NOOP("nesoi::EditMenu", "&Redo"), QKeySequence::Redo);
    menu.addSeparator();
    addEditAction(menu, "cut", QT_TRANSLATE_NOOP("nesoi::EditMenu", "Cu&t"), QKeySequence::Cut);
    addEditAction(menu, "copy", QT_TRANSLATE_NOOP("nesoi::EditMenu", "&Copy"), QKeySequence::Copy);
    addEditAction(menu, "paste", QT_TRANSLATE_NOOP("nesoi::EditMenu", "&Paste"), QKeySequence::Paste);
    menu.addSeparator();
    addEditAction(menu, "selectAll", QT_TRANSLATE_NOOP("nesoi::EditMenu", "Select &all"), QKeySequence::SelectAll);
    keepTranslated(menu, [&menu] { menu.setTitle(QCoreApplication::translate("nesoi::EditMenu", "&Edit")); });
}

void fillThemeMenu(QMenu &menu, Appearance &appearance)
{
    const auto offer = [&](const QString &name, Appearance::Choice choice) {
        return addMenuChoice(
            menu, name, [&appearance, choice] { return appearance.choice() == choice; },
            [&appearance, choice] { appearance.choose(choice); });
    };
    QAction *system = offer(u"themeSystem"_s, Appearance::Choice::System);
    QAction *light = offer(u"themeLight"_s, Appearance::Choice::Light);
    QAction *dark = offer(u"themeDark"_s, Appearance::Choice::Dark);
    keepTranslated(menu, [&menu, system, light, dark] {
        menu.setTitle(QCoreApplication::translate("nesoi::ThemeMenu", "&Theme"));
        //: Uses the theme of the desktop.
        system->setText(QCoreApplication::translate("nesoi::ThemeMenu", "&Follow the system"));
        //: Theme with dark text on a light background.
        light->setText(QCoreApplication::translate("nesoi::ThemeMenu", "&Light"));
        //: Theme with light text on a dark background.
        dark->setText(QCoreApplication::translate("nesoi::ThemeMenu", "&Dark"));
    });
}

void fillLanguageMenu(QMenu &menu, LanguageSwitch &languageSwitch)
{
    const auto offer = [&](const QString &name, const QString &code) {
        return addMenuChoice(
            menu, name, [&languageSwitch, code] { return languageSwitch.language() == code; },
            [&languageSwitch, code] { languageSwitch.choose(code); });
    };
    QAction *system = offer(u"languageSystem"_s, {});
    menu.addSeparator();
    for (const Language &language : languages())
        offer(u"language_"_s + language.code, language.code)->setText(language.name);
    keepTranslated(menu, [&menu, system] {
        // The English word helps users who cannot read the current language.
        const QString title = QCoreApplication::translate("nesoi::LanguageMenu", "&Language");
        menu.setTitle(title.contains("Language"_L1) ? title : title + u" (Language)"_s);
        //: Uses the language of the desktop.
        system->setText(QCoreApplication::translate("nesoi::LanguageMenu", "&Follow the system"));
    });
}

} // namespace nesoi
