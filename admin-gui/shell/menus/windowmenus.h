// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/connection/connection.h"
#include "shell/window/page.h"

#include <QObject>

#include <utility>

class QAction;
class QMenu;
class QMenuBar;

namespace nesoi
{

class Appearance;
class LanguageSwitch;

/// The menus of the window, with the actions of the window and of its pages. They contain all keyboard shortcuts of the
/// window.
class WindowMenus : public QObject
{
    Q_OBJECT

public:
    enum class Menu : quint8 { File, Edit, View, Go };

    /// bar, appearance and languageSwitch must outlive this object.
    WindowMenus(QMenuBar &bar, Appearance &appearance, LanguageSwitch &languageSwitch, QObject *parent = nullptr);

    void addPage(const Page &page);
    /// Adds a page's action to a menu: to the File menu above Quit, to other menus at the end. The palette identifies
    /// the action by its objectName().
    void addPageAction(Menu menu, QAction *action);
    void setCurrent(const QString &page);
    void setCanNavigate(bool back, bool forward);
    void setCanUndo(bool canUndo);
    void setConnectionState(const ShownConnection &state);
    [[nodiscard]] QList<QAction *> tokenActions() const { return {m_signIn, m_signOut}; }
    void retranslate();

Q_SIGNALS:
    void newWindowChosen();
    void connectionsChosen();
    void contextImportChosen();
    void disconnectChosen();
    void signInChosen();
    void signOutChosen();
    void compareChosen();
    void closeChosen();
    void quitChosen();
    void undoChosen();
    void pageChosen(const QString &page);
    void backChosen();
    void forwardChosen();
    void paletteChosen();
    void shortcutsChosen();
    void aboutChosen();

private:
    struct PageAction {
        std::function<QString()> title;
        QAction *action;
    };

    /// Adds an action. text: not translated yet. signal: emitted if the action is chosen; may be null.
    QAction *add(QMenu &menu, const char *name, const char *text, void (WindowMenus::*signal)(),
                 const QStringList &shortcuts = {}, const QIcon &icon = {});
    void fillFileMenu();
    void fillViewMenu(Appearance &appearance, LanguageSwitch &languageSwitch);
    void fillGoMenu();

    QMenu *m_file;
    QMenu *m_edit;
    QMenu *m_view;
    QMenu *m_go;
    QMenu *m_help;

    QAction *m_disconnect = nullptr;
    QAction *m_signIn = nullptr;
    QAction *m_signOut = nullptr;
    QAction *m_compare = nullptr;
    QAction *m_beforeQuit = nullptr; ///< The separator above Close and Quit.
    QAction *m_belowPages = nullptr; ///< The separator below the pages.
    QAction *m_undo = nullptr;
    QAction *m_back = nullptr;
    QAction *m_forward = nullptr;
    QList<std::pair<QAction *, const char *>> m_texts{}; ///< The actions of the window, with their untranslated texts
    bool m_isSignedIn = false;
    QList<PageAction> m_pages{};
};

} // namespace nesoi
