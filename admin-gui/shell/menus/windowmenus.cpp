// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/menus/windowmenus.h"

#include "shell/language/languageswitch.h"
#include "shell/look/appearance.h"
#include "shell/look/symbol.h"
#include "shell/menus/choicemenus.h"

#include <QAction>
#include <QMenu>
#include <QMenuBar>

#include <array>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr int zoomStep = 10; ///< Per cent.

} // namespace

WindowMenus::WindowMenus(QMenuBar &bar, Appearance &appearance, LanguageSwitch &languageSwitch, QObject *parent)
    : QObject(parent)
    , m_file(bar.addMenu(QString()))
    , m_edit(bar.addMenu(QString()))
    , m_view(bar.addMenu(QString()))
    , m_go(bar.addMenu(QString()))
    , m_help(bar.addMenu(QString()))
{
    fillEditMenu(*m_edit);
    m_edit->addSeparator();
    //: Undoes the last change that the user has sent to the cluster.
    m_undo
        = add(*m_edit, "undoLastChange", QT_TR_NOOP("Undo Last Change…"), &WindowMenus::undoChosen, {u"Ctrl+Alt+Z"_s});
    setCanUndo(false);
    fillFileMenu();
    fillViewMenu(appearance, languageSwitch);
    fillGoMenu();
    add(*m_help, "shortcuts", QT_TR_NOOP("&Keyboard shortcuts"), &WindowMenus::shortcutsChosen, {u"F1"_s});
    add(*m_help, "about", QT_TR_NOOP("&About Nesoi"), &WindowMenus::aboutChosen)->setMenuRole(QAction::AboutRole);
    setConnectionState({});
    retranslate();
}

QAction *WindowMenus::add(QMenu &menu, const char *name, const char *text, void (WindowMenus::*signal)(),
                          const QStringList &shortcuts, const QIcon &icon)
{
    QAction *action = menu.addAction(icon, QString());
    action->setObjectName(name);
    action->setShortcuts(QList<QKeySequence>(shortcuts.begin(), shortcuts.end()));
    if (signal)
        connect(action, &QAction::triggered, this, signal);
    m_texts.append({action, text});
    return action;
}

void WindowMenus::fillFileMenu()
{
    QMenu &menu = *m_file;
    add(menu, "newWindow", QT_TR_NOOP("New &Window"), &WindowMenus::newWindowChosen, {u"Ctrl+Shift+W"_s});
    add(menu, "connections", QT_TR_NOOP("&Connections…"), &WindowMenus::connectionsChosen, {}, symbol(u"connection"_s))
        ->setShortcut(QKeySequence::Open);
    add(menu, "importContextFile", QT_TR_NOOP("Import a Context File…"), &WindowMenus::contextImportChosen);
    m_disconnect
        = add(menu, "disconnect", QT_TR_NOOP("&Disconnect"), &WindowMenus::disconnectChosen, {}, symbol(u"offline"_s));
    menu.addSeparator();
    m_signIn = add(menu, "signIn", "", &WindowMenus::signInChosen, {}, symbol(u"tokens"_s));
    m_signOut = add(menu, "signOut", QT_TR_NOOP("Si&gn Out"), &WindowMenus::signOutChosen);
    menu.addSeparator();
    //: Compares the cluster with another one or with a file.
    m_compare = add(menu, "compareWith", QT_TR_NOOP("Co&mpare With…"), &WindowMenus::compareChosen);
    m_beforeQuit = menu.addSeparator();
    add(menu, "closeWindow", QT_TR_NOOP("Cl&ose Window"), &WindowMenus::closeChosen, {u"Ctrl+W"_s});
    add(menu, "quit", QT_TR_NOOP("&Quit"), &WindowMenus::quitChosen, {u"Ctrl+Q"_s})->setMenuRole(QAction::QuitRole);
}

void WindowMenus::fillViewMenu(Appearance &appearance, LanguageSwitch &languageSwitch)
{
    m_belowPages = m_view->addSeparator();
    fillThemeMenu(*m_view->addMenu(QString()), appearance);
    fillLanguageMenu(*m_view->addMenu(QString()), languageSwitch);
    m_view->addSeparator();
    // On some keyboards, + is Shift and =. There, Ctrl+= also works without Shift.
    connect(add(*m_view, "zoomIn", QT_TR_NOOP("Zoom &in"), nullptr, {u"Ctrl++"_s, u"Ctrl+="_s}), &QAction::triggered,
            &appearance, [&appearance] { appearance.setZoom(appearance.zoom() + zoomStep); });
    connect(add(*m_view, "zoomOut", QT_TR_NOOP("Zoom &out"), nullptr, {u"Ctrl+-"_s}), &QAction::triggered, &appearance,
            [&appearance] { appearance.setZoom(appearance.zoom() - zoomStep); });
    connect(add(*m_view, "zoomReset", QT_TR_NOOP("&Normal size"), nullptr, {u"Ctrl+0"_s}), &QAction::triggered,
            &appearance, [&appearance] { appearance.setZoom(100); });
}

void WindowMenus::fillGoMenu()
{
    //: Opens the command palette.
    add(*m_go, "palette", QT_TR_NOOP("F&ind anything…"), &WindowMenus::paletteChosen, {u"Ctrl+K"_s},
        symbol(u"search"_s));
    m_go->addSeparator();
    //: Returns to the previous place.
    m_back = add(*m_go, "back", QT_TR_NOOP("&Back"), &WindowMenus::backChosen, {u"Alt+Left"_s, u"Back"_s},
                 symbol(u"back"_s));
    m_forward = add(*m_go, "forward", QT_TR_NOOP("&Forward"), &WindowMenus::forwardChosen,
                    {u"Alt+Right"_s, u"Forward"_s}, symbol(u"forward"_s));
    setCanNavigate(false, false);
}

void WindowMenus::addPage(const Page &page)
{
    auto *action = new QAction(page.icon, page.title(), m_view);
    action->setObjectName(u"page_"_s + page.id);
    action->setCheckable(true);
    if (m_pages.size() < 9) // Ctrl+0 resets the zoom.
        action->setShortcut(QKeySequence(u"Ctrl+%1"_s.arg(m_pages.size() + 1)));
    connect(action, &QAction::triggered, this, [this, id = page.id] { Q_EMIT pageChosen(id); });
    m_view->insertAction(m_belowPages, action);
    m_pages << PageAction{page.title, action};
}

void WindowMenus::addPageAction(Menu menu, QAction *action)
{
    const std::array menus{m_file, m_edit, m_view, m_go}; // In the order of Menu.
    menus.at(static_cast<size_t>(menu))->insertAction(menu == Menu::File ? m_beforeQuit : nullptr, action);
}

void WindowMenus::setCurrent(const QString &page)
{
    for (const PageAction &one : std::as_const(m_pages))
        one.action->setChecked(one.action->objectName() == u"page_"_s + page);
}

void WindowMenus::setCanNavigate(bool back, bool forward)
{
    m_back->setEnabled(back);
    m_forward->setEnabled(forward);
}

void WindowMenus::setCanUndo(bool canUndo)
{
    m_undo->setEnabled(canUndo);
}

void WindowMenus::setConnectionState(const ShownConnection &state)
{
    const bool connected = state.phase != ShownConnection::Phase::None;
    m_signIn->setEnabled(connected && !state.isOpen);
    m_signOut->setEnabled(state.isSignedIn);
    if (std::exchange(m_isSignedIn, state.isSignedIn) != state.isSignedIn)
        retranslate();
    m_disconnect->setEnabled(connected);
    m_compare->setEnabled(connected);
    for (const PageAction &one : std::as_const(m_pages))
        one.action->setEnabled(connected);
}

void WindowMenus::retranslate()
{
    m_file->setTitle(tr("&File"));
    m_view->setTitle(tr("&View"));
    //: Menu with commands that lead to other places in the program.
    m_go->setTitle(tr("&Go"));
    m_help->setTitle(tr("&Help"));
    for (const auto &[action, text] : std::as_const(m_texts))
        action->setText(tr(text));
    m_signIn->setText(m_isSignedIn ? tr("Use Another &Token…") : tr("Sign &In…"));
    for (const PageAction &one : std::as_const(m_pages))
        one.action->setText(one.title());
}

} // namespace nesoi
