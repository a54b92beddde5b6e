// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/overview/overviewpage.h"

#include "charts/map/clustermap.h"
#include "charts/membertexts.h"
#include "charts/tiles/sparkline.h"
#include "client/catalog/catalog.h"
#include "client/transport/clusterclient.h"
#include "editing/places.h"
#include "models/changemodel.h"
#include "pages/cluster/clusterrecorder.h"
#include "pages/overview/firststeps.h"
#include "pages/overview/issuelist.h"
#include "pages/overview/overviewtiles.h"
#include "shell/banner/bannerstack.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"
#include "shell/look/symbol.h"

#include <QHeaderView>
#include <QHostAddress>
#include <QLocale>
#include <QScrollArea>
#include <QSplitter>
#include <QStackedWidget>
#include <QTableView>

#include <chrono>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace
{

constexpr int widthForMap = 620; ///< The map is hidden on a narrower page. The page Members has a map, too.

bool mayReadAll(const ClusterClient &client)
{
    return client.readable("/") == Readable::All && client.readable("/web-hooks") == Readable::All;
}

} // namespace

OverviewPage::OverviewPage(PageContext context, const ClusterRecorder &recorder, QWidget *parent)
    : QWidget(parent)
    , m_context(std::move(context))
    , m_recorder(recorder)
    , m_title(new Label(Label::Rank::Title, this))
    , m_hint(new Label(Label::Rank::Hint, this))
    , m_tiles(new OverviewTiles(this))
    , m_healthTitle(new Label(Label::Rank::Heading, this))
    , m_health(new IssueList(*this))
    , m_below(new QStackedWidget(this))
    , m_firstSteps(new FirstSteps(this))
    , m_firstStepsArea(new QScrollArea(this))
    , m_changesPanel(new QWidget(this))
    , m_changesTitle(new Label(Label::Rank::Heading, this))
    , m_rate(new Label(Label::Rank::Hint, m_changesPanel))
    , m_rateLine(new Sparkline(m_changesPanel))
    , m_noChanges(named("noChanges", new Label(Label::Rank::Hint, this)))
    , m_changes(new ChangeModel(this))
    , m_table(named("changes", new QTableView(this)))
    , m_mapPanel(new QWidget(this))
    , m_mapTitle(new Label(Label::Rank::Heading, this))
    , m_map(named("map", new ClusterMap(this)))
{
    createLayout();
    connectSignals();
    keepTranslated(*this, [this] {
        m_changes->retranslate();
        retranslate();
        m_health->setEntries(HealthSummary::of(facts()));
    });
    refresh();
}

void OverviewPage::createLayout()
{
    m_table->setModel(m_changes);
    m_table->setSelectionBehavior(QAbstractItemView::SelectRows);
    m_table->setSelectionMode(QAbstractItemView::SingleSelection);
    m_table->setShowGrid(false);
    m_table->setTabKeyNavigation(false);
    m_table->setWordWrap(false);
    m_table->verticalHeader()->hide();
    m_table->horizontalHeader()->hide();
    m_table->horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_table->horizontalHeader()->setResizeContentsPrecision(50);
    m_table->horizontalHeader()->setStretchLastSection(true);

    m_rate->setWordWrap(false);
    m_rateLine->setFixedSize(90, 18);
    QLayout *heading = boxRow(10, {m_changesTitle, freeSpace, m_rateLine, m_rate});
    boxColumn(8, {heading, m_noChanges, {m_table, 1}, freeSpace}, m_changesPanel);

    m_below->addWidget(m_changesPanel);
    m_firstStepsArea->setWidget(m_firstSteps);
    m_firstStepsArea->setWidgetResizable(true);
    m_firstStepsArea->setFrameShape(QFrame::NoFrame);
    m_firstStepsArea->setFocusPolicy(Qt::NoFocus);
    m_firstStepsArea->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_below->addWidget(m_firstStepsArea);

    auto *textPanel = new QWidget(this);
    boxColumn(24, {boxColumn(8, {m_healthTitle, m_health}), {m_below, 1}}, textPanel);
    boxColumn(8, {m_mapTitle, {m_map, 1}}, m_mapPanel);

    auto *beside = named("beside", new QSplitter(Qt::Horizontal, this));
    beside->setHandleWidth(20);
    beside->addWidget(textPanel);
    beside->addWidget(m_mapPanel);
    beside->setStretchFactor(0, 3);
    beside->setStretchFactor(1, 2);
    beside->setCollapsible(0, false);
    beside->setSizes({560, 380});

    boxColumn(16, {boxColumn(4, {m_title, m_hint}), m_tiles, {beside, 1}}, this)->setContentsMargins(20, 16, 20, 16);
    setFocusPolicy(Qt::ClickFocus); // After a click on the page, Tab leads to the first problem or tile.
}

void OverviewPage::connectSignals()
{
    const ClusterClient &client = m_context.client;
    const Catalog &catalog = m_context.catalog;
    connect(&client, &ClusterClient::stateChanged, this, &OverviewPage::refresh);
    connect(&m_recorder, &ClusterRecorder::updated, this, &OverviewPage::refresh);
    connect(&catalog, &Catalog::countsChanged, this, &OverviewPage::refresh);
    connect(&catalog, &Catalog::progressChanged, this, &OverviewPage::refresh);
    connect(&client, &ClusterClient::rightsChanged, this, &OverviewPage::refresh);
    connect(&catalog, &Catalog::changed, m_changes, &ChangeModel::add);
    connect(m_changes, &ChangeModel::rowsInserted, this, [this] {
        if (m_table->isHidden())
            showChanges();
    });
    m_changes->followHistory(m_context.client);

    connect(m_tiles, &OverviewTiles::chosen, this, [this](const QString &page) { m_context.open({page}); });
    connect(m_health, &IssueList::chosen, this, &OverviewPage::openIssue);
    connect(m_table, &QTableView::clicked, this, &OverviewPage::openChange);
    connect(m_table, &QTableView::activated, this, &OverviewPage::openChange);
    connect(m_map, &ClusterMap::memberActivated, this,
            [this](const QByteArray &id) { m_context.open(placeOfMember(id)); });
    connect(m_firstSteps, &FirstSteps::applicationsChosen, this, [this] { m_context.create({pageId::applications}); });
    connect(m_firstSteps, &FirstSteps::servicesChosen, this, [this] { m_context.create({pageId::services}); });
    connect(m_firstSteps, &FirstSteps::copied, this, &OverviewPage::showCopiedBanner);
}

bool OverviewPage::isEmpty() const
{
    const CatalogProgress &progress = m_context.catalog.progress();
    return progress.isComplete && progress.resources == 0 && mayReadAll(m_context.client);
}

HealthFacts OverviewPage::facts() const
{
    const ClusterClient &client = m_context.client;
    const CatalogCounts &counts = m_context.catalog.counts();
    HealthFacts facts;
    // While the client changes to another node, there is no problem yet.
    facts.connected = client.state().phase != ConnectionState::Phase::Offline;
    facts.needsToken = client.state().needsToken;
    if (!client.status().members.isEmpty())
        facts.cluster = client.status();
    for (const MemberStatus &member : client.status().members)
        facts.metrics.insert(member.id, m_recorder.loadOf(member.id).metrics.value_or(NodeMetrics()));
    facts.metrics[client.status().self].isCutOff = client.status().isCutOff; // Known without the right to read metrics.
    facts.isIncomplete = !mayReadAll(client) || client.readable("/metrics") != Readable::All;
    facts.failingHooks = static_cast<int>(counts.failingHooks);
    facts.expiredHosts = static_cast<int>(counts.expiredHosts);
    facts.isOpenToOthers
        = client.status().isOpen && std::ranges::any_of(client.status().members, [](const MemberStatus &member) {
              const auto address = NodeAddress::fromText(member.address);
              return address && !QHostAddress(address->host).isLoopback();
          });
    return facts;
}

void OverviewPage::refresh()
{
    const ClusterClient &client = m_context.client;
    const bool isOffline = client.state().phase == ConnectionState::Phase::Offline;
    m_tiles->setContent({.cluster = client.status(),
                         .counts = m_context.catalog.counts(),
                         .isComplete = m_context.catalog.progress().isComplete,
                         .isStale = isOffline,
                         .applications = client.readable("/app"),
                         .services = client.readable("/srv"),
                         .hooks = client.readable("/web-hooks")});
    m_health->setEntries(HealthSummary::of(facts()));
    if (client.status().members.isEmpty())
        m_map->clear();
    else
        m_map->setCluster(client.status());
    m_firstSteps->setNode(client.state().node);
    m_firstSteps->setEnabled(!client.isReadOnly());
    m_below->setCurrentWidget(isEmpty() ? static_cast<QWidget *>(m_firstStepsArea) : m_changesPanel);
    m_map->setAge(m_recorder.age());
    showChanges();
    retranslate();
}

void OverviewPage::showChanges()
{
    const bool hasChanges = m_changes->rowCount() > 0;
    m_table->setVisible(hasChanges);
    m_noChanges->setVisible(!hasChanges);
    const QList<Sample> rates = m_recorder.history().writes();
    const bool isKnown = !rates.isEmpty() && rates.last().isKnown();
    m_rateLine->setSamples(rates);
    m_rateLine->setVisible(isKnown);
    m_rate->setVisible(isKnown);
    if (isKnown)
        //: Rate of changes in the whole cluster. %1 is a number.
        m_rate->setText(tr("%1 per second").arg(QLocale().toString(rates.last().value, 'f', 0)));
}

void OverviewPage::openChange(const QModelIndex &index)
{
    const ChangeEvent &event = m_changes->change(index.row());
    if (event.kind != ChangeEvent::Kind::Deleted) {
        m_context.open(placeOf(event.path));
        return;
    }
    // The resource no longer exists, but the service of a deleted host may.
    Place place = placeOf(event.path);
    if (event.path.kind() == ResourcePath::Kind::Host)
        place = placeOf(event.path.collection());
    else
        place.selection.clear();
    m_context.open(place);
}

void OverviewPage::openIssue(const HealthIssue &issue)
{
    switch (issue.page) {
    case HealthIssue::Page::Connection:
        m_context.client.retryNow();
        break;
    case HealthIssue::Page::Members:
        m_context.open(placeOfMember(issue.member));
        break;
    case HealthIssue::Page::WebHooks:
        m_context.open(placeOfFailingHooks());
        break;
    case HealthIssue::Page::Services:
        m_context.open(placeOfExpiredHosts());
        break;
    case HealthIssue::Page::SignIn:
        m_context.client.requestSignIn();
        break;
    case HealthIssue::Page::Tokens:
        m_context.open({pageId::tokens});
        break;
    }
}

void OverviewPage::showCopiedBanner()
{
    m_context.banners.post(Banner::done(tr("Copied. Paste it into a terminal."), u"copied"_s, 4s));
}

void OverviewPage::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    m_mapPanel->setVisible(width() >= widthForMap);
}

void OverviewPage::retranslate()
{
    //: Title of the page that summarizes the state of the cluster.
    m_title->setText(tr("Overview"));
    const ClusterClient &client = m_context.client;
    m_hint->setText(client.status().cluster.isEmpty()
                        ? QString()
                        //: %1 is the name of a cluster, %2 the address of the node to which the console is connected.
                        : tr("Cluster “%1”, through %2")
                              .arg(client.status().cluster, MemberTexts::isolated(client.state().node.toText())));
    //: Heading of the list of problems in the cluster.
    m_healthTitle->setText(tr("Health"));
    m_changesTitle->setText(tr("Recent changes"));
    m_noChanges->setText(tr("Nothing has changed since you connected. Changes made on any node appear here."));
    //: Heading of a small map of the cluster.
    m_mapTitle->setText(tr("Map"));
    m_table->setAccessibleName(tr("Recent changes"));
}

ConsolePage overviewPage(const PageContext &context, const ClusterRecorder &recorder)
{
    auto *page = new OverviewPage(context, recorder);
    return {{pageId::overview, symbol(pageId::overview), [] { return OverviewPage::tr("Overview"); }, page}};
}

} // namespace nesoi
