// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "shell/command/command.h"
#include "shell/connection/connection.h"
#include "shell/menus/windowmenus.h"
#include "shell/window/navigator.h"
#include "shell/window/page.h"
#include "shell/window/sidebarbutton.h"

#include <QMainWindow>
#include <QPointer>

#include <functional>
#include <memory>

class QPushButton;
class QSettings;
class QStackedWidget;

namespace nesoi
{

class ActionCommands;
class BannerStack;
class CommandPalette;
class ConnectionBand;
class EmptyState;
class OfflineNotice;
class Sidebar;
class WelcomePage;

/// The main window: a frame around the pages, which it knows only by the struct Page. It does not connect to clusters
/// itself: it emits signals when the user wants to, and ConnectionControl reports the state of the connection.
class MainWindow : public QMainWindow
{
    Q_OBJECT

public:
    /// settings, appearance and languageSwitch must outlive this object.
    MainWindow(QSettings &settings, Appearance &appearance, LanguageSwitch &languageSwitch);
    ~MainWindow() override;

    void addPage(const Page &page);
    [[nodiscard]] QString currentPage() const;
    void setBadge(const QString &page, const Badge &badge);

    /// Shows a place and adds it to the history.
    void open(const Place &place);
    /// Adds a place to the history after the user has selected something on a page. The page already shows it.
    void visit(const Place &place);

    /// Adds an action to a menu. page: the action is visible only while this page is shown, so that pages can use the
    /// same shortcuts; empty: always visible. The caller keeps the ownership of the action.
    void addPageAction(WindowMenus::Menu menu, QAction *action, const QString &page = {});
    [[nodiscard]] CommandPalette &commandPalette() { return *m_palette; }
    [[nodiscard]] BannerStack &banners() { return *m_banners; }

    /// Connects as if the user had chosen this connection.
    void connectTo(const Connection &connection);
    /// Sets a function that is called before the window leaves a cluster. It must call its argument if the user agrees.
    void setLeaveConfirmation(std::function<void(const std::function<void()> &leave)> confirmLeave);
    void confirmLeave(const std::function<void()> &leave) { m_confirmLeave(leave); } ///< Calls that function.
    void clearHistory(); ///< Removes all banners and the visited places.
    void setConnectionState(const ShownConnection &state);
    [[nodiscard]] const ShownConnection &connectionState() const { return m_state; }

    /// Reads the saved connections again after they were edited, and emits connectionsRead().
    void readConnections();

Q_SIGNALS:
    /// The user wants another window, with this connection. Without addresses: with the welcome page.
    void windowRequested(const nesoi::Connection &connection);
    void closed();
    void placeShown(const nesoi::Place &place); ///< Emitted after its page has selected it.
    void connectionsSaved(); ///< The user has edited the saved connections.
    void connectionsRead(const QList<nesoi::Connection> &saved);
    void connectRequested(const nesoi::Connection &connection);
    void disconnectRequested();
    void contextImportRequested();
    void signInRequested(const nesoi::Connection &connection); ///< Without addresses: the current connection.
    void signOutRequested(const nesoi::Connection &connection); ///< Without addresses: the current connection.
    void httpsRequested(); ///< The user wants to use HTTPS for the current connection.
    void compareRequested(); ///< The user wants to compare this cluster with another one.
    void retryRequested(); ///< Emitted when the user wants to reconnect now.

protected:
    /// Adds the band of the connection to each dialog of a page, so that users see which cluster they change.
    bool eventFilter(QObject *watched, QEvent *event) override;
    void closeEvent(QCloseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;

private:
    struct PageAction {
        QString page;
        QPointer<QAction> action;
    };

    void createLayout();
    void connectSignals();
    void showPlace(const Place &place);
    void choosePage(const QString &page);
    void goBack();
    void goForward();
    void updateNavigation();
    void openConnections();
    void disconnectNow();
    void openAbout();
    void showCentre();
    void retranslate();
    [[nodiscard]] const Page *page(const QString &id) const;

    QSettings &m_settings;
    QList<Page> m_pages{};
    QList<PageAction> m_pageActions{};
    Navigator m_navigator{};
    ShownConnection m_state{};
    std::function<void(const std::function<void()> &leave)> m_confirmLeave{[](const auto &leave) { leave(); }};

    WindowMenus *m_menus;
    ConnectionBand *m_band;
    Sidebar *m_sidebar;
    BannerStack *m_banners;
    BannerStack *m_toasts; ///< Shows confirmations for a few seconds.
    QStackedWidget *m_centre; ///< Shows the WelcomePage, the EmptyState while there is no response yet, or the pages.
    WelcomePage *m_welcome;
    EmptyState *m_waiting;
    QPushButton *m_signIn;
    QPushButton *m_useHttps;
    QStackedWidget *m_pageStack;
    OfflineNotice *m_offline;
    CommandPalette *m_palette;
    std::unique_ptr<ActionCommands> m_actionCommands;
};

} // namespace nesoi
