// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/services/servicespage.h"

#include "client/catalog/catalog.h"
#include "common/api/instances/hostattributes.h"
#include "common/api/rollouts/pagelinks.h"
#include "editing/copylinkaction.h"
#include "editing/form/documenteditor.h"
#include "editing/places.h"
#include "editing/plan/plan.h"
#include "editing/resource/fileexchange.h"
#include "editing/resource/resourcebrowser.h"
#include "editing/resource/resourceeditor.h"
#include "editing/resource/resourceoperations.h"
#include "models/filtermodel.h"
#include "pages/services/hostform.h"
#include "pages/services/hostlist.h"
#include "pages/services/serviceheader.h"
#include "pages/services/servicelist.h"
#include "pages/services/serviceproblems.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/emptystate.h"
#include "shell/look/label.h"
#include "shell/look/symbol.h"

#include <QApplication>
#include <QDesktopServices>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLocale>
#include <QPushButton>
#include <QSplitter>
#include <QStackedWidget>
#include <QToolButton>
#include <QTreeView>
#include <QUrl>

#include <algorithm>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr auto newHostText = R"({"endpoints": {}})";

ResourceBrowser::Texts hostBrowserTexts(int selected)
{
    return {
        .name = ServicesPage::tr("Hosts"),
        .create = ServicesPage::tr("&New Host…"),
        //: The web-hooks that watch a host's service.
        .related = ServicesPage::tr("Show the Service's &Web-hooks"),
        .noneSelected = ServicesPage::tr("No host selected"),
        .choose = ServicesPage::tr("Choose one in the list to see and edit it."),
        .severalSelected = ServicesPage::tr("%Ln host(s) selected", nullptr, selected),
    };
}

bool serviceHasHosts(const Catalog &catalog, QByteArrayView name)
{
    const qsizetype row = catalog.services().find(name);
    return row >= 0 && catalog.services().at(row).hosts > 0;
}

bool isOutOfService(const Catalog &catalog, const ResourcePath &host)
{
    const qsizetype row = catalog.hosts().find({host.collection().name(), host.name()});
    return row >= 0 && catalog.hosts().at(row).isOutOfService;
}

} // namespace

ServicesPage::ServicesPage(PageContext context, QWidget *parent)
    : QWidget(parent)
    , m_context(std::move(context))
    , m_splitter(named("servicesSplitter", new QSplitter(this)))
    // Created in tab order.
    , m_services(new ServiceList(m_context.client, m_context.catalog, m_context.drafts, this))
    , m_expired(named("expiredHosts", new QToolButton(this)))
    , m_deleteExpired(named("deleteExpiredHosts", new QToolButton(this)))
    , m_right(new QStackedWidget(this))
    , m_nothing(named("noService", new EmptyState(symbol(pageId::services), this)))
    , m_header(named("serviceHeader", new ServiceHeader(m_context.catalog, this)))
    , m_problems(new ServiceProblems(m_context.client, this))
    , m_hosts(new HostList(m_context.client, m_context.catalog, m_context.drafts, this))
    , m_browser(new ResourceBrowser(m_context, m_hosts, hostBrowserTexts, u"hosts"_s, this))
    , m_instanceNote(named("instanceNote", new Label(Label::Rank::Body, this)))
    , m_unfold(named("unfoldForm", new QPushButton(this)))
{
    m_browser->setForm([](JsonEditor &json) { return new HostForm(json); });
    makeActions();
    createLayout();
    createFold();
    connectSignals();
    keepTranslated(*this, [this] { retranslate(); });
    enableActions();
    updateExpired();
}

/// Deletes the widgets before m_context, because they refer to m_context.
ServicesPage::~ServicesPage()
{
    m_context.catalog.setFocus({});
    disconnect(qApp, nullptr, this, nullptr);
    delete m_browser;
    delete m_splitter;
}

void ServicesPage::makeActions()
{
    const auto add = [this](Action one, const QString &name, const QIcon &icon, const std::function<void()> &run) {
        m_actions.at(static_cast<size_t>(one)) = new QAction(icon, {}, this);
        action(one)->setObjectName(u"services."_s + name);
        connect(action(one), &QAction::triggered, this, run);
    };
    add(Action::New, u"new"_s, symbol(u"add"_s), [this] { create(); });
    add(Action::Export, u"export"_s, symbol(u"export"_s), [this] { exportServices(); });
    add(Action::Delete, u"delete"_s, symbol(u"remove"_s), [this] { deleteServices(); });
    add(Action::OpenInBrowser, u"openInBrowser"_s, {}, [this] { QDesktopServices::openUrl(webAddress()); });
    add(Action::ShowExpired, u"showExpired"_s, symbol(u"offline"_s), [this] { toggleExpired(); });
    add(Action::DeleteExpired, u"deleteExpired"_s, symbol(u"remove"_s),
        [this] { m_browser->operations().remove(expiredHosts()); });
    add(Action::TakeOut, u"takeOut"_s, symbol(u"offline"_s), [this] { switchHosts(true); });
    add(Action::PutBack, u"putBack"_s, symbol(u"good"_s), [this] { switchHosts(false); });
    action(Action::ShowExpired)->setCheckable(true);
    action(Action::New)->setShortcut(Qt::CTRL | Qt::SHIFT | Qt::Key_N);
    action(Action::Delete)->setShortcut(QKeySequence::Delete);
    action(Action::Delete)->setShortcutContext(Qt::WidgetShortcut); // Elsewhere, Del deletes hosts or characters.
    const auto link
        = [this](const std::string &page) { return linkToResource(page, "/srv/" + m_scope.service.toStdString()); };
    m_copyLink = new CopyLinkAction(m_context, link, this);
    auto *separator = new QAction(this);
    separator->setSeparator(true);
    m_services->view().addActions({action(Action::New), m_browser->action(ResourceBrowser::Action::ShowRelated),
                                   m_copyLink, separator, action(Action::Export), action(Action::Delete)});
    m_hosts->view().addActions({action(Action::OpenInBrowser), action(Action::TakeOut), action(Action::PutBack)});
}

void ServicesPage::createLayout()
{
    auto *hosts = new QWidget(this);
    boxColumn(10, {m_header, m_problems, {m_browser, 1}}, hosts);
    m_expired->setDefaultAction(action(Action::ShowExpired));
    m_deleteExpired->setDefaultAction(action(Action::DeleteExpired));
    for (QToolButton *button : {m_expired, m_deleteExpired}) {
        button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        button->setFocusPolicy(Qt::StrongFocus);
    }
    m_services->addBelowFilter(m_expired, Qt::AlignLeft);
    m_header->addButton(m_deleteExpired);
    auto *putBack = named("putBack", new QPushButton(this));
    connect(putBack, &QPushButton::clicked, action(Action::PutBack), &QAction::trigger);
    connect(action(Action::PutBack), &QAction::changed, putBack, [putBack, source = action(Action::PutBack)] {
        putBack->setText(source->text());
        putBack->setVisible(source->isEnabled());
    });
    m_browser->editor().addButton(putBack);
    m_browser->editor().addMoreActions({action(Action::TakeOut)});
    m_right->addWidget(m_nothing);
    m_right->addWidget(hosts);
    m_right->setContentsMargins(8, 0, 8, 0); // Equal margins also fit languages that are written from right to left.
    m_splitter->addWidget(m_services);
    m_splitter->addWidget(m_right);
    m_splitter->setChildrenCollapsible(false);
    m_splitter->setSizes({360, 680});
    m_browser->setEditorBelow();
    m_browser->setParentList(m_services);
    boxColumn(0, {m_splitter}, this)->setContentsMargins(16, 14, 8, 12);
    forwardFocus(*this, *m_services);
}

void ServicesPage::createFold()
{
    ResourceEditor &editor = m_browser->editor();
    DocumentEditor &views = editor.views();
    auto *column = qobject_cast<QBoxLayout *>(views.parentWidget()->layout());
    column->insertWidget(column->indexOf(&views), m_instanceNote);
    m_unfold->setCheckable(true);
    editor.addButton(m_unfold);
    connect(m_unfold, &QPushButton::toggled, this, &ServicesPage::foldForm);
    connect(&editor, &ResourceEditor::pathChanged, this, [this] { m_unfold->setChecked(false); });
    connect(qApp, &QApplication::focusChanged, this, [this, &views](QWidget *, QWidget *now) {
        if (views.isHidden() && views.isAncestorOf(now)) // Enter in the list and a search hit lead there.
            m_unfold->setChecked(true);
    });
    connect(&editor, &ResourceEditor::pathChanged, this, &ServicesPage::foldForm);
    connect(&editor, &ResourceEditor::read, this, &ServicesPage::foldForm);
    onEvents(*views.parentWidget(), {QEvent::LayoutRequest, QEvent::Resize}, [this] { foldForm(); });
}

void ServicesPage::connectSignals()
{
    connect(m_services, &ResourceList::selectionChanged, this, &ServicesPage::serviceSelected);
    connect(m_services, &ResourceList::resourcesAdded, this, &ServicesPage::servicesAdded);
    connect(m_services, &ResourceList::createRequested, this, &ServicesPage::create);
    connect(m_services, &ResourceList::opened, m_hosts, &ResourceList::focusRows);
    connect(m_browser, &ResourceBrowser::createRequested, this, &ServicesPage::createHost);
    connect(m_hosts, &ResourceList::selectionChanged, this, &ServicesPage::enableActions);
    connect(&m_browser->editor(), &ResourceEditor::read, this, &ServicesPage::enableActions);
    connect(&m_browser->editor(), &ResourceEditor::pathChanged, this, &ServicesPage::showEditor);
    onEvents(*m_hosts, {QEvent::Resize}, [&view = m_hosts->view()] { // The form must not cover its own row.
        if (view.selectionModel()->hasSelection())
            view.scrollTo(view.currentIndex());
    });
    connect(m_problems, &ServiceProblems::placeChosen, this, m_context.open);
    connect(&m_context.catalog.hosts(), &TableSignals::changed, this, &ServicesPage::hostsChanged);
    connect(&m_context.catalog.hosts(), &TableSignals::changed, this, &ServicesPage::enableSwitches);
    connect(&m_context.catalog, &Catalog::progressChanged, this, &ServicesPage::enableActions);
    connect(&m_context.client, &ClusterClient::clusterLeft, this, [this] { showHosts({}); });
    connect(&m_context.client, &ClusterClient::rightsChanged, this, &ServicesPage::enableActions);
    connect(&m_context.client, &ClusterClient::rightsChanged, this, &ServicesPage::updateExpired);
    connect(&m_context.catalog, &Catalog::countsChanged, this, &ServicesPage::updateExpired);
    connect(&m_context.client, &ClusterClient::statusRead, this, &ServicesPage::updateExpired); // For held hosts
    connect(&m_browser->operations(), &ResourceOperations::created, this, &ServicesPage::goTo);
    connect(&m_browser->operations(), &ResourceOperations::deleted, this, &ServicesPage::deleted);
}

QList<PageEntry> ServicesPage::entries() const
{
    using Menu = WindowMenus::Menu;
    QList<PageEntry> entries{{Menu::File, action(Action::New)}};
    entries += m_browser->entries();
    entries += {{Menu::File, action(Action::Export)},        {Menu::Edit, action(Action::Delete)},
                {Menu::Edit, action(Action::DeleteExpired)}, {Menu::Edit, action(Action::TakeOut)},
                {Menu::Edit, action(Action::PutBack)},       {Menu::Go, action(Action::ShowExpired)},
                {Menu::Go, action(Action::OpenInBrowser)},   {Menu::Edit, m_copyLink}};
    return entries;
}

// ---- Selection

void ServicesPage::select(const QString &selection)
{
    m_services->showAll();
    m_hosts->showAll();
    if (selection == placeOfExpiredHosts().selection) {
        showExpired();
        return;
    }
    const Result<ResourcePath, Problem> path = ResourcePath::parse(selection.toLatin1());
    if (path && (path->kind() == ResourcePath::Kind::Service || path->kind() == ResourcePath::Kind::Host))
        goTo(*path);
}

void ServicesPage::goTo(const ResourcePath &path)
{
    const bool isHost = path.kind() == ResourcePath::Kind::Host;
    const ResourcePath service = isHost ? path.collection() : path;
    m_isNavigating = true;
    if (!m_services->select(service)) {
        m_services->view().clearSelection(); // The catalog has not read the service yet, or the service has no hosts.
        showHosts({.service = service.name().toByteArray()});
    }
    m_isNavigating = false;
    if (isHost)
        m_browser->show(path);
    else
        m_browser->showNothing();
}

void ServicesPage::serviceSelected()
{
    const QList<ResourcePath> selected = m_services->selected();
    if (selected.size() == 1) {
        showHosts({.service = selected.first().name().toByteArray()});
        if (!m_isNavigating)
            m_browser->visitSoon(selected.first());
    } else if (selected.size() > 1) {
        showHosts({});
    }
    // If the selected service was filtered out or has lost its last host, it is still shown.
    showHint();
    enableActions();
}

/// Selects the shown service again if it has lost all its hosts and now has a new one.
void ServicesPage::servicesAdded()
{
    const bool isOrphaned = !m_scope.service.isEmpty() && m_services->selected().isEmpty();
    if (!isOrphaned || !m_services->rows().filter().isEmpty())
        return;
    m_isNavigating = true;
    m_services->select(*ResourcePath::services().member(m_scope.service));
    m_isNavigating = false;
}

void ServicesPage::showHosts(const HostModel::Scope &scope)
{
    if (std::exchange(m_scope, scope) == scope)
        return;
    m_browser->showNothing();
    m_hosts->setScope(scope);
    m_header->setScope(scope);
    m_copyLink->setHasTarget(!scope.service.isEmpty());
    m_right->setCurrentIndex(scope == HostModel::Scope() ? 0 : 1);
    showEditor();
    updateExpired();
    if (isVisible())
        follow(scope.service);
}

void ServicesPage::follow(const QByteArray &service)
{
    m_context.catalog.setFocus(service);
    m_problems->follow(service);
}

void ServicesPage::showExpired()
{
    m_services->view().clearSelection();
    showHosts({.isExpired = true});
}

void ServicesPage::toggleExpired()
{
    if (m_scope.isExpired) {
        showHosts({});
    } else {
        showExpired();
        m_context.visit(placeOfExpiredHosts());
    }
}

void ServicesPage::updateExpired()
{
    const qsizetype count = m_context.catalog.counts().expiredHosts;
    QAction &show = *action(Action::ShowExpired);
    show.setChecked(m_scope.isExpired);
    const bool isUseful = count > 0 || m_scope.isExpired;
    show.setEnabled(isUseful);
    //: Shows the expired hosts of all services. %1: their number.
    show.setText(tr("E&xpired Hosts (%1)").arg(QLocale().toString(count)));
    action(Action::DeleteExpired)->setEnabled(count > 0 && !expiredHosts(1).isEmpty());
    m_expired->setVisible(isUseful); // Not show.isEnabled(), which is false while the window shows another page.
    m_deleteExpired->setVisible(m_scope.isExpired);
}

/// Lets the list of hosts fill the page until a host is open.
void ServicesPage::showEditor()
{
    m_browser->splitter().widget(1)->setVisible(m_browser->editor().path().has_value());
}

/// Folds away the form of a host that `nesoi run` has registered, so that the states in the list get the room.
void ServicesPage::foldForm()
{
    const ResourceEditor &editor = m_browser->editor();
    const QWidget &view = *editor.views().parentWidget();
    if (editor.path() && !editor.base() && view.isVisible())
        return; // The editor still shows the previous host.
    // Each instance has this attribute, whatever its options are.
    const bool isInstance = editor.base()
        && QJsonDocument::fromJson(editor.base()->text)
               .object()
               .contains(QLatin1StringView(host_attribute::secretSupport));
    const bool isFolded = isInstance && !m_unfold->isChecked() && !editor.isEdited();
    m_instanceNote->setVisible(isInstance);
    m_unfold->setVisible(isInstance && !editor.isEdited());
    m_unfold->setText(isFolded ? tr("Show Form") : tr("Hide Form"));
    editor.views().setHidden(isFolded);
    QWidget &pane = *editor.parentWidget();
    pane.setMaximumHeight(isFolded ? view.heightForWidth(view.width()) + pane.layout()->contentsMargins().top()
                                   : QWIDGETSIZE_MAX);
}

/// Reads the shown host again if its row has changed. The editor follows events, but there is no event when a host is
/// only refreshed.
void ServicesPage::hostsChanged(qsizetype first, qsizetype last)
{
    const auto &shown = m_browser->editor().path();
    const qsizetype row = shown ? m_context.catalog.hosts().find({shown->collection().name(), shown->name()}) : -1;
    if (row >= first && row <= last)
        m_browser->editor().action(ResourceEditor::Action::Reload)->trigger();
}

void ServicesPage::showHint()
{
    const int count = static_cast<int>(m_services->selected().size());
    if (count > 1)
        m_nothing->setTexts(tr("%Ln service(s) selected", nullptr, count), tr("Select a single one to see its hosts."));
    else
        m_nothing->setTexts(tr("No service selected"), tr("Choose one in the list to see its hosts."));
}

void ServicesPage::enableActions()
{
    const bool hasHosts = std::ranges::any_of(m_services->selected(), [this](const ResourcePath &service) {
        return serviceHasHosts(m_context.catalog, service.name());
    });
    action(Action::Export)->setEnabled(hasHosts);
    action(Action::New)->setEnabled(m_context.client.mayWriteSome("/srv"));
    action(Action::Delete)->setEnabled(hasHosts && m_context.client.mayWriteSome("/srv"));
    action(Action::OpenInBrowser)->setEnabled(!webAddress().isEmpty());
    enableSwitches();
}

void ServicesPage::enableSwitches()
{
    action(Action::TakeOut)->setEnabled(!hostsToSwitch(true).isEmpty());
    action(Action::PutBack)->setEnabled(!hostsToSwitch(false).isEmpty());
}

void ServicesPage::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    follow(m_scope.service);
}

void ServicesPage::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    follow({});
}

// ---- Actions

void ServicesPage::create()
{
    m_browser->operations().create(ResourcePath::services(), newHostText);
}

QList<ResourcePath> ServicesPage::hostsToSwitch(bool takesOut) const
{
    // Compat(0.1.0): such nodes cannot take hosts out of service.
    QList<ResourcePath> paths = m_context.catalog.knowsMaintenance() ? m_hosts->selected() : QList<ResourcePath>();
    paths.removeIf([&](const ResourcePath &path) {
        return isOutOfService(m_context.catalog, path) == takesOut
            || !m_context.client.mayWrite(path.part(ResourceKind::Maintenance));
    });
    return paths;
}

void ServicesPage::switchHosts(bool takesOut)
{
    review(PlanTarget::of(m_context), maintenancePlan(hostsToSwitch(takesOut), takesOut), *this);
}

void ServicesPage::exportServices()
{
    const QList<ResourcePath> hosts = hostsOf(m_services->selected());
    QList<ResourcePath> paths = hosts;
    for (const ResourcePath &host : hosts) {
        if (isOutOfService(m_context.catalog, host))
            paths << host.part(ResourceKind::Maintenance);
    }
    m_browser->files().askToExport(paths);
}

void ServicesPage::createHost()
{
    if (m_scope.service.isEmpty())
        create();
    else
        m_browser->operations().create(*ResourcePath::services().member(m_scope.service), newHostText);
}

QList<ResourcePath> ServicesPage::hostsOf(const QList<ResourcePath> &services) const
{
    const SortedTable<HostRow> &hosts = m_context.catalog.hosts();
    QList<ResourcePath> paths;
    for (const ResourcePath &service : services) {
        const QByteArrayView name = service.name();
        for (qsizetype row = hosts.lowerBound({name, {}}); row < hosts.size() && hosts.at(row).service == name; ++row)
            paths << hosts.at(row).path();
    }
    return paths;
}

QList<ResourcePath> ServicesPage::expiredHosts(qsizetype max) const
{
    QList<ResourcePath> paths;
    for (const HostRow &host : m_context.catalog.hosts().rows()) {
        if (host.isExpired() && !host.isHeld && paths.size() != max && m_context.client.mayWrite(host.path()))
            paths << host.path();
    }
    return paths;
}

void ServicesPage::deleteServices()
{
    const QList<ResourcePath> services = m_services->selected();
    m_hostsToDelete = hostsOf(services);
    m_next = m_services->neighbourOf(services);
    m_browser->operations().remove(m_hostsToDelete);
}

/// Shows the next service if services were deleted. If only hosts were deleted, the page still shows their service.
void ServicesPage::deleted(const QList<ResourcePath> &gone)
{
    if (gone == m_hostsToDelete && m_next)
        goTo(*std::exchange(m_next, std::nullopt));
}

QUrl ServicesPage::webAddress() const
{
    const QList<ResourcePath> selected = m_hosts->selected();
    const SortedTable<HostRow> &hosts = m_context.catalog.hosts();
    const qsizetype row = selected.size() == 1 ? hosts.find({selected[0].collection().name(), selected[0].name()}) : -1;
    if (row < 0)
        return {};
    const QJsonObject endpoints = QJsonDocument::fromJson(hosts.at(row).endpoints).object();
    for (const auto &endpoint : endpoints) {
        QUrl url(endpoint.toString(), QUrl::StrictMode);
        if (url.isValid() && !url.host().isEmpty() && (url.scheme() == "http"_L1 || url.scheme() == "https"_L1))
            return url;
    }
    return {};
}

void ServicesPage::retranslate()
{
    action(Action::New)->setText(tr("New &Service…"));
    action(Action::Export)->setText(tr("Export Ser&vices…"));
    action(Action::Delete)->setText(tr("Delete Servi&ce…"));
    action(Action::DeleteExpired)->setText(tr("Delete All E&xpired Hosts…"));
    //: Hides the selected hosts from clients, for example to repair them.
    action(Action::TakeOut)->setText(tr("Take Out of Service…"));
    action(Action::PutBack)->setText(tr("Put Back in Service…"));
    //: Opens the web address of a host.
    action(Action::OpenInBrowser)->setText(tr("Open in &Browser"));
    m_splitter->setAccessibleName(tr("Services"));
    m_instanceNote->setText(tr("An instance of “nesoi run” has registered this host, and reverts your edits."));
    foldForm();
    updateExpired();
    showHint();
}

} // namespace nesoi
