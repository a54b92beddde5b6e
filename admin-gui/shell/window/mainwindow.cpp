// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "shell/window/mainwindow.h"

#include "shell/banner/bannerstack.h"
#include "shell/command/actioncommands.h"
#include "shell/command/commandpalette.h"
#include "shell/connection/connectionband.h"
#include "shell/connection/connectiondialog.h"
#include "shell/connection/savedconnections.h"
#include "shell/connection/welcomepage.h"
#include "shell/help/shortcutsdialog.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/emptystate.h"
#include "shell/look/symbol.h"
#include "shell/window/offlinenotice.h"
#include "shell/window/sidebar.h"
#include "shell/window/windowlayout.h"

#include <QApplication>
#include <QCloseEvent>
#include <QDialog>
#include <QGridLayout>
#include <QMenuBar>
#include <QMessageBox>
#include <QPushButton>
#include <QSettings>
#include <QStackedWidget>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr QLatin1StringView geometryKey{"window/geometry"};
constexpr QLatin1StringView pageKey{"window/page"};
constexpr int minWidthForSidebar = 1000; // In a narrower window, such as half a screen, it shows only icons.

/// Takes the room that is left. Otherwise, each new layout of the window would wrap the labels of all hidden pages.
class CentreStack : public QStackedWidget
{
public:
    using QStackedWidget::QStackedWidget;
    [[nodiscard]] bool hasHeightForWidth() const override { return false; }
};

void openOnce(QDialog *dialog)
{
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
}

} // namespace

MainWindow::MainWindow(QSettings &settings, Appearance &appearance, LanguageSwitch &languageSwitch)
    : m_settings(settings)
    , m_menus(new WindowMenus(*menuBar(), appearance, languageSwitch, this))
    , m_band(new ConnectionBand(this))
    , m_sidebar(new Sidebar(m_menus->tokenActions(), this))
    , m_banners(new BannerStack(this))
    , m_toasts(new BannerStack(this))
    , m_centre(new CentreStack(this))
    , m_welcome(new WelcomePage(this))
    , m_waiting(new EmptyState(symbol(u"connection"_s), this))
    , m_signIn(m_waiting->addButton())
    , m_useHttps(m_waiting->addButton())
    , m_pageStack(new QStackedWidget(this))
    , m_offline(new OfflineNotice(*m_banners, *m_pageStack, this))
    , m_palette(new CommandPalette(settings, this))
    , m_actionCommands(std::make_unique<ActionCommands>(*menuBar()))
{
    setMinimumSize(640, 420);
    qApp->installEventFilter(this);
    createLayout();
    connectSignals();
    m_palette->addSource(*m_actionCommands);
    m_welcome->setSaved(savedConnections(settings));
    if (!restoreGeometry(settings.value(geometryKey).toByteArray()))
        resize(1180, 760);
    onEvents(*this, {QEvent::LanguageChange}, [this] {
        m_menus->retranslate();
        m_offline->refresh();
        retranslate();
    });
    retranslate();
    showCentre();
}

MainWindow::~MainWindow() = default;

void MainWindow::createLayout()
{
    m_centre->addWidget(m_welcome);
    m_centre->addWidget(m_waiting);
    m_centre->addWidget(m_pageStack);

    m_banners->setContentsMargins(16, 0, 16, 12); // Below the page, so that a message does not move it.
    auto *over = new QGridLayout; // m_toasts lies over m_centre.
    over->addWidget(m_centre, 0, 0);
    over->addWidget(m_toasts, 0, 0, Qt::AlignHCenter | Qt::AlignBottom);
    m_toasts->setMinimumWidth(380);
    m_toasts->setContentsMargins(0, 0, 0, 24);
    m_banners->setToasts(*m_toasts);
    m_banners->setPaged();

    setCentralWidget(new QWidget(this));
    boxColumn(0, {m_band, {boxRow(0, {m_sidebar, {boxColumn(0, {{over, 1}, m_banners}), 1}}), 1}}, centralWidget());
    m_band->hide();
    onEvents(*this, {QEvent::Resize}, [this] { m_sidebar->setCompact(width() < minWidthForSidebar); });
    m_toasts->raise();
}

void MainWindow::connectSignals()
{
    connect(m_menus, &WindowMenus::newWindowChosen, this, [this] { Q_EMIT windowRequested({}); });
    connect(m_menus, &WindowMenus::connectionsChosen, this, &MainWindow::openConnections);
    connect(m_menus, &WindowMenus::contextImportChosen, this, &MainWindow::contextImportRequested);
    connect(m_menus, &WindowMenus::disconnectChosen, this, &MainWindow::disconnectNow);
    const auto signIn = [this] { Q_EMIT signInRequested({}); };
    connect(m_menus, &WindowMenus::signInChosen, this, signIn);
    connect(m_menus, &WindowMenus::signOutChosen, this, [this] { Q_EMIT signOutRequested({}); });
    connect(m_menus, &WindowMenus::compareChosen, this, &MainWindow::compareRequested);
    connect(m_menus, &WindowMenus::closeChosen, this, &QWidget::close);
    connect(m_menus, &WindowMenus::quitChosen, qApp, &QApplication::closeAllWindows);
    connect(m_menus, &WindowMenus::undoChosen, m_banners, &BannerStack::undoLastChange);
    connect(m_banners, &BannerStack::canUndoChanged, m_menus, &WindowMenus::setCanUndo);
    connect(m_menus, &WindowMenus::pageChosen, this, &MainWindow::choosePage);
    connect(m_menus, &WindowMenus::backChosen, this, &MainWindow::goBack);
    connect(m_menus, &WindowMenus::forwardChosen, this, &MainWindow::goForward);
    connect(m_menus, &WindowMenus::paletteChosen, m_palette, &CommandPalette::open);
    connect(m_menus, &WindowMenus::shortcutsChosen, this, [this] { openOnce(new ShortcutsDialog(*menuBar(), this)); });
    connect(m_menus, &WindowMenus::aboutChosen, this, &MainWindow::openAbout);

    connect(m_sidebar, &Sidebar::pageChosen, this, &MainWindow::choosePage);
    connect(m_sidebar, &Sidebar::findChosen, m_palette, &CommandPalette::open);
    connect(m_sidebar, &Sidebar::connectionChosen, this, &MainWindow::openConnections);

    connect(m_welcome, &WelcomePage::connectRequested, this, &MainWindow::connectTo);
    connect(m_welcome, &WelcomePage::manageRequested, this, &MainWindow::openConnections);
    connect(m_welcome, &WelcomePage::importRequested, this, &MainWindow::contextImportRequested);
    connect(m_signIn, &QPushButton::clicked, this, signIn);
    connect(m_offline, &OfflineNotice::signInRequested, this, signIn);
    connect(m_useHttps, &QPushButton::clicked, this, &MainWindow::httpsRequested);
    connect(m_welcome, &WelcomePage::retryRequested, this, &MainWindow::retryRequested);
    connect(m_offline, &OfflineNotice::retryRequested, this, &MainWindow::retryRequested);
    for (const BannerStack *stack : {m_banners, m_toasts})
        connect(stack, &BannerStack::focusLost, this, [this] { m_centre->currentWidget()->setFocus(); });
}

const Page *MainWindow::page(const QString &id) const
{
    const auto found = std::find_if(m_pages.begin(), m_pages.end(), [&id](const Page &one) { return one.id == id; });
    return found == m_pages.end() ? nullptr : &*found;
}

void MainWindow::addPage(const Page &page)
{
    m_pages << page;
    page.widget->setObjectName(page.id);
    page.widget->setAccessibleName(page.title());
    m_pageStack->addWidget(page.widget);
    m_sidebar->addPage(page);
    m_menus->addPage(page);
    m_menus->setConnectionState(m_state);
    restoreLayout(m_settings, *page.widget);
    // Shows the first page until the one is added that was open last time.
    if (m_pages.size() == 1 || page.id == m_settings.value(pageKey).toString()) {
        m_navigator = {};
        open({page.id});
    }
}

QString MainWindow::currentPage() const
{
    return m_navigator.current().page;
}

void MainWindow::setBadge(const QString &page, const Badge &badge)
{
    m_sidebar->setBadge(page, badge);
}

void MainWindow::open(const Place &place)
{
    if (page(place.page) == nullptr)
        return;
    m_navigator.visit(place);
    showPlace(place);
}

void MainWindow::visit(const Place &place)
{
    m_navigator.visit(place);
    updateNavigation();
}

void MainWindow::clearHistory()
{
    m_banners->clear();
    const QString current = currentPage();
    m_navigator = {};
    visit({current});
}

void MainWindow::choosePage(const QString &page)
{
    if (page != currentPage())
        open({page});
    else
        updateNavigation(); // The click has unchecked the action of the current page. This checks it again.
}

void MainWindow::showPlace(const Place &place)
{
    const Page *const shown = page(place.page);
    const bool keepsFocus = m_sidebar->isAncestorOf(focusWidget());
    m_pageStack->setCurrentWidget(shown->widget);
    if (shown->select && !place.selection.isEmpty())
        shown->select(place.selection);
    if (!keepsFocus)
        shown->widget->setFocus();
    updateNavigation();
    Q_EMIT placeShown(place);
}

void MainWindow::goBack()
{
    if (m_navigator.canGoBack())
        showPlace(m_navigator.back());
}

void MainWindow::goForward()
{
    if (m_navigator.canGoForward())
        showPlace(m_navigator.forward());
}

void MainWindow::updateNavigation()
{
    const QString now = currentPage();
    m_sidebar->setCurrent(now);
    m_menus->setCurrent(now);
    m_menus->setCanNavigate(m_navigator.canGoBack(), m_navigator.canGoForward());
    m_pageActions.removeIf([](const PageAction &one) { return one.action.isNull(); });
    for (const PageAction &one : std::as_const(m_pageActions))
        one.action->setVisible(one.page.isEmpty() || one.page == now);
    retranslate();
}

void MainWindow::addPageAction(WindowMenus::Menu menu, QAction *action, const QString &page)
{
    m_pageActions << PageAction{page, action};
    m_menus->addPageAction(menu, action);
    action->setVisible(page.isEmpty() || page == currentPage());
}

void MainWindow::setLeaveConfirmation(std::function<void(const std::function<void()> &leave)> confirmLeave)
{
    m_confirmLeave = std::move(confirmLeave);
}

void MainWindow::connectTo(const Connection &connection)
{
    m_confirmLeave([this, connection] {
        const Connection saved = recordUse(m_settings, connection, QDateTime::currentDateTimeUtc());
        m_welcome->setSaved(savedConnections(m_settings));
        m_welcome->setAttempt(saved.addresses);
        setConnectionState({.phase = ShownConnection::Phase::Connecting,
                            .title = saved.title(),
                            .node = saved.addresses.value(0),
                            .colour = saved.colour,
                            .isReadOnly = saved.isReadOnly});
        Q_EMIT connectRequested(saved);
    });
}

void MainWindow::disconnectNow()
{
    m_confirmLeave([this] {
        setConnectionState({});
        Q_EMIT disconnectRequested();
    });
}

void MainWindow::setConnectionState(const ShownConnection &state)
{
    m_state = state;
    m_band->setState(state);
    m_band->setVisible(ConnectionBand::isNeeded(state));
    m_sidebar->setConnectionState(state);
    m_offline->setState(state);
    m_menus->setConnectionState(state);
    showCentre();
    retranslate();
}

void MainWindow::showCentre()
{
    const bool hasData = m_state.phase == ShownConnection::Phase::Connected || m_state.knownAt.isValid();
    const bool hasFailed
        = m_state.phase == ShownConnection::Phase::Offline && !hasData && !m_state.needsToken && !m_state.needsHttps;
    m_welcome->setFailure(hasFailed ? m_state.reason : QString());
    QWidget *wanted = m_pageStack;
    if (m_state.phase == ShownConnection::Phase::None || hasFailed)
        wanted = m_welcome;
    else if (!hasData)
        wanted = m_waiting;
    m_sidebar->setVisible(wanted != m_welcome);
    m_signIn->setVisible(m_state.needsToken);
    m_useHttps->setVisible(m_state.needsHttps);
    if (m_centre->currentWidget() == wanted)
        return;
    m_centre->setCurrentWidget(wanted);
    if (wanted == m_pageStack && m_pageStack->currentWidget() != nullptr)
        m_pageStack->currentWidget()->setFocus();
    else
        wanted->setFocus();
}

void MainWindow::readConnections()
{
    const QList<Connection> saved = savedConnections(m_settings);
    m_welcome->setSaved(saved);
    Q_EMIT connectionsRead(saved);
}

void MainWindow::openConnections()
{
    auto *dialog = new ConnectionDialog(savedConnections(m_settings), this);
    connect(dialog, &QDialog::accepted, this, [this, dialog] {
        saveConnections(m_settings, dialog->connections());
        readConnections();
        Q_EMIT connectionsSaved();
    });
    connect(dialog, &ConnectionDialog::connectChosen, this, &MainWindow::connectTo);
    connect(dialog, &ConnectionDialog::newWindowChosen, this, &MainWindow::windowRequested);
    connect(dialog, &ConnectionDialog::signInChosen, this, &MainWindow::signInRequested);
    connect(dialog, &ConnectionDialog::signOutChosen, this, &MainWindow::signOutRequested);
    openOnce(dialog);
}

void MainWindow::openAbout()
{
    auto *box = new QMessageBox(QMessageBox::NoIcon, tr("About Nesoi"), tr("Nesoi Console"), QMessageBox::Close, this);
    box->setIconPixmap(logo().pixmap(QSize(96, 96), devicePixelRatioF()));
    const QStringList paragraphs{
        //: %1 is this program's version, %2 that of the Qt library.
        tr("Release %1, with Qt %2").arg(QApplication::applicationVersion(), QLatin1StringView(qVersion())),
        tr("Shows and edits what a Nesoi cluster holds: applications and their configuration, services and their "
           "hosts, web-hooks. Nesoi is Greek for islands."),
        tr("Free software under the Apache License 2.0.")};
    box->setInformativeText(paragraphs.join(u"\n\n"_s));
    openOnce(box);
}

bool MainWindow::eventFilter(QObject *watched, QEvent *event)
{
    auto *dialog = event->type() == QEvent::Show ? qobject_cast<QDialog *>(watched) : nullptr;
    if (dialog && m_pageStack->isAncestorOf(dialog->parentWidget()))
        ConnectionBand::addTo(*dialog, m_state);
    return QMainWindow::eventFilter(watched, event);
}

void MainWindow::closeEvent(QCloseEvent *event)
{
    m_settings.setValue(geometryKey, saveGeometry());
    for (const Page &page : std::as_const(m_pages))
        saveLayout(m_settings, *page.widget);
    m_settings.setValue(pageKey, currentPage());
    QMainWindow::closeEvent(event);
    Q_EMIT closed();
}

void MainWindow::keyPressEvent(QKeyEvent *event)
{
    // This is called only if no child widget has handled the key.
    if (event->key() == Qt::Key_Escape && m_banners->dismissNewest())
        return;
    QMainWindow::keyPressEvent(event);
}

void MainWindow::mousePressEvent(QMouseEvent *event)
{
    if (event->button() == Qt::BackButton)
        goBack();
    else if (event->button() == Qt::ForwardButton)
        goForward();
    else
        QMainWindow::mousePressEvent(event);
}

void MainWindow::retranslate()
{
    //: Name of the program, in the title of the window. Do not translate "Nesoi".
    QStringList parts{tr("Nesoi Console")};
    const Page *const current = page(currentPage());
    if (current != nullptr && m_centre->currentWidget() != m_welcome)
        parts.prepend(current->title());
    if (!m_state.title.isEmpty())
        parts.prepend(m_state.title); // First, so that it is visible in the list of all windows.
    setWindowTitle(parts.join(u" – "_s));
    for (const Page &one : std::as_const(m_pages))
        one.widget->setAccessibleName(one.title());

    m_signIn->setText(tr("&Sign In…"));
    m_useHttps->setText(tr("&Use HTTPS"));
    if (m_state.needsToken)
        //: %1 is a connection's name or an address.
        m_waiting->setTexts(tr("%1 needs a token").arg(m_state.title), m_state.reason);
    else if (m_state.phase == ShownConnection::Phase::Offline)
        //: %1 is a connection's name or an address.
        m_waiting->setTexts(tr("%1 can't be reached").arg(m_state.title), m_state.reason);
    else
        //: %1 is a connection's name or an address.
        m_waiting->setTexts(tr("Connecting to %1…").arg(m_state.title), m_state.reason);
}

} // namespace nesoi
