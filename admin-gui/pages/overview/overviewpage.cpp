// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/overview/overviewpage.h"

#include "client/catalog/catalog.h"
#include "client/catalog/policywatch.h"
#include "client/catalog/statuswatch.h"
#include "client/transport/clusterclient.h"
#include "common/api/rollouts/rolloutwaves.h"
#include "editing/places.h"
#include "editing/rightsnotice.h"
#include "editing/versionlist.h"
#include "models/membertexts.h"
#include "models/statustexts.h"
#include "pages/overview/firststeps.h"
#include "pages/overview/statuslist.h"
#include "pages/overview/tilelist.h"
#include "shell/banner/bannerstack.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"
#include "shell/look/symbol.h"
#include "shell/look/theme.h"
#include "store/hybridclock.h"

#include <QGuiApplication>
#include <QLocale>
#include <QPushButton>
#include <QScrollArea>

#include <algorithm>
#include <ranges>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

Tile::Dot dotOfInstance(const InstanceRow &row)
{
    using enum Tile::Dot;
    if (!row.state || row.state == InstanceState::Starting || row.state == InstanceState::Restarting)
        return Starting;
    if (!row.serves())
        return Down;
    if (row.status == VersionStatus::Candidate)
        return Trying;
    return row.hasConditions || !row.hasStoredVersion() ? Warning : Healthy;
}

/// Of many sites, only the worst ones stay apart.
QList<Tile::Site> groupBySite(const QList<InstanceRow> &instances, const WaveLabels &waves)
{
    constexpr qsizetype maxSites = 3;
    QMap<QString, Tile::Site> byName;
    for (const InstanceRow &row : instances | std::views::filter(&InstanceRow::counts)) {
        const QString name = row.siteIn(waves);
        Tile::Site &site = byName[name];
        site.name = name;
        site.dots << dotOfInstance(row);
        site.healthy += row.serves() ? 1 : 0;
    }
    QList<Tile::Site> sites = byName.values();
    if (sites.size() > 1 && sites.first().name.isEmpty())
        sites.first().name = OverviewPage::tr("no site");
    if (sites.size() > maxSites)
        std::ranges::stable_sort(sites, {}, [](const auto &site) { return site.healthy * 100 / site.dots.size(); });
    while (sites.size() > maxSites) {
        const Tile::Site other = sites.takeLast();
        //: Stands for the remaining sites of an application.
        sites[maxSites - 1].name = OverviewPage::tr("others");
        sites[maxSites - 1].dots += other.dots;
        sites[maxSites - 1].healthy += other.healthy;
    }
    for (Tile::Site &site : sites)
        std::ranges::sort(site.dots);
    return sites;
}

QString healthyText(int healthy, qsizetype total)
{
    return OverviewPage::tr("%L1 of %Ln instance(s) healthy", nullptr, int(total)).arg(healthy);
}

StatusLook calmLook(bool isWell)
{
    const Theme theme = Theme::current();
    return {isWell ? symbol(u"good"_s, theme.good) : symbol(u"idle"_s, theme.mutedText), {}, {}};
}

} // namespace

OverviewPage::OverviewPage(PageContext context, QWidget *parent)
    : QWidget(parent)
    , m_context(std::move(context))
    , m_title(new Label(Label::Rank::Title, this))
    , m_hint(new Label(Label::Rank::Hint, this))
    , m_statusTitle(new Label(Label::Rank::Heading, this))
    , m_statusScope(new Label(Label::Rank::Hint, this))
    , m_status(new StatusList(m_context.client, this))
    , m_verdictIcon(new QLabel(this))
    , m_verdict(new Label(Label::Rank::Body, this))
    , m_signIn(new QPushButton(this))
    , m_nodesTitle(new Label(Label::Rank::Heading, this))
    , m_nodes(named("nodeTiles", new TileList(2, this)))
    , m_applicationsTitle(new Label(Label::Rank::Heading, this))
    , m_applicationsHint(new Label(Label::Rank::Hint, this))
    , m_applications(named("applicationTiles", new TileList(3, this)))
    , m_firstSteps(named("firstSteps", new FirstSteps(m_context, this)))
    , m_changesTitle(new Label(Label::Rank::Heading, this))
    , m_changesSummary(new Label(Label::Rank::Hint, this))
    , m_changes(named("recentChanges", new VersionList(m_context.client, this)))
{
    createLayout();
    connectSignals();
    keepTranslated(*this, [this] {
        showCluster();
        showStatus();
        showChanges();
    });
}

void OverviewPage::createLayout()
{
    m_changes->setSelectionMode(QAbstractItemView::SingleSelection);
    m_changesSummary->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    m_statusScope->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    QLayout *changes = boxColumn(8, {boxRow(12, {m_changesTitle, {m_changesSummary, 1}}), {m_changes, 1}});
    m_changes->setMinimumHeight(150);
    m_changes->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_hint->setContentsMargins(0, 0, 0, 6);
    m_nodesTitle->setContentsMargins(0, 6, 0, 0);

    QLayout *verdict = boxRow(10, {m_verdictIcon, {m_verdict, 1}, m_signIn});
    auto *content = new QWidget(this);
    boxColumn(6,
              {m_title,
               m_hint,
               boxRow(12, {m_statusTitle, {m_statusScope, 1}}),
               verdict,
               m_status,
               m_nodesTitle,
               m_nodes,
               m_applicationsTitle,
               m_applicationsHint,
               m_applications,
               {m_firstSteps, 1},
               {changes, 1}},
              content)
        ->setContentsMargins(20, 16, 20, 16);
    auto *area = new QScrollArea(this);
    area->setWidget(content);
    area->setWidgetResizable(true);
    area->setFrameShape(QFrame::NoFrame);
    area->setFocusPolicy(Qt::NoFocus);
    boxColumn(0, {area}, this);
    onEvents(*this, {QEvent::Resize}, [this] { m_status->setMaximumHeight(height() / 2); });
    for (const TileList *list : {m_nodes, m_applications}) {
        connect(list, &TileList::chosen, this, m_context.open);
        connect(list, &TileList::currentItemChanged, this, [area, list](const QListWidgetItem *item) {
            const QPoint centre = list->mapTo(area->widget(), list->visualItemRect(item).center());
            if (list->hasFocus() && QGuiApplication::mouseButtons() == Qt::NoButton)
                area->ensureVisible(centre.x(), centre.y());
        });
    }
    setFocusPolicy(Qt::ClickFocus); // After a click on the page, Tab leads to its first control.
    onEvents(*this, {QEvent::FocusIn}, [this] {
        if (m_status->isVisible())
            m_status->setFocus();
    });
}

void OverviewPage::connectSignals()
{
    const ClusterClient &client = m_context.client;
    connect(&client, &ClusterClient::stateChanged, this, &OverviewPage::showCluster);
    connect(&client, &ClusterClient::rightsChanged, this, &OverviewPage::showCluster);
    connect(&m_context.catalog, &Catalog::progressChanged, this, &OverviewPage::showCluster);
    connect(&m_context.catalog, &Catalog::countsChanged, this, &OverviewPage::showCluster);
    connect(&StatusWatch::of(m_context.client), &StatusWatch::changed, this, &OverviewPage::showStatus);
    connect(&StatusWatch::of(m_context.client), &StatusWatch::changed, this, &OverviewPage::showTilesSoon);
    connect(&client, &ClusterClient::statusRead, this, &OverviewPage::showTilesSoon);
    onEvents(*m_nodesTitle, {QEvent::Show, QEvent::Resize, QEvent::PaletteChange, QEvent::LanguageChange},
             [this] { m_tilesTimer.start(0); });
    m_tilesTimer.setSingleShot(true);
    connect(&m_tilesTimer, &QTimer::timeout, this, [this] {
        if (isVisible()) {
            showNodes();
            showApplications();
        }
    });
    connect(m_changes, &VersionList::summaryChanged, this, &OverviewPage::showChanges);
    onEvents(*this, {QEvent::PaletteChange}, [this] { showStatus(); });

    connect(m_status, &StatusList::chosen, this,
            [this](const AttentionEntry &entry) { m_context.open(placeOfEntry(entry)); });
    connect(m_status, &StatusList::acknowledged, this, &OverviewPage::acknowledge);
    connect(m_signIn, &QPushButton::clicked, &client, &ClusterClient::requestSignIn);
    connect(m_changes, &VersionList::clicked, this, &OverviewPage::openChange);
    connect(m_changes, &VersionList::activated, this, &OverviewPage::openChange);
}

void OverviewPage::showCluster()
{
    const ClusterClient &client = m_context.client;
    const CatalogProgress &progress = m_context.catalog.progress();
    const bool knowsAll = progress.isComplete && client.readable("/") == Readable::All;
    QStringList facts;
    if (!client.status().cluster.isEmpty())
        //: %1 is the name of a cluster, %2 the address of the node to which the console is connected.
        facts << tr("Cluster “%1”, through %2")
                     .arg(client.status().cluster, MemberTexts::isolated(client.state().node.toText()));
    if (const CatalogCounts &counts = m_context.catalog.counts(); knowsAll) {
        facts << tr("%Ln application(s)", nullptr, static_cast<int>(counts.applications))
              << tr("%Ln service(s)", nullptr, static_cast<int>(counts.services))
              << tr("%Ln host(s)", nullptr, static_cast<int>(counts.hosts));
    }
    //: Title of the page that summarizes the state of the cluster.
    m_title->setText(tr("Overview"));
    m_hint->setText(facts.join(u" · "_s));
    m_nodesTitle->setText(tr("Nodes"));
    m_nodes->setAccessibleName(m_nodesTitle->text());
    m_applicationsTitle->setText(tr("Running applications"));
    m_applications->setAccessibleName(m_applicationsTitle->text());

    const bool isEmpty = knowsAll && m_context.catalog.counts().applications + m_context.catalog.counts().services == 0;
    m_firstSteps->setVisible(isEmpty);
    for (QWidget *part :
         std::initializer_list<QWidget *>{m_applicationsTitle, m_changesTitle, m_changesSummary, m_changes})
        part->setHidden(isEmpty);
    showTilesSoon();
}

QString OverviewPage::caveat() const
{
    const ConnectionState &state = m_context.client.state();
    if (state.phase != ConnectionState::Phase::Offline)
        return StatusTexts::caveat(StatusWatch::of(m_context.client).report());
    return state.needsToken ? tr("The cluster needs a valid token. Sign in.")
                            : tr("Cannot reach any node. The console keeps trying.");
}

void OverviewPage::showStatus()
{
    const AttentionReport &report = StatusWatch::of(m_context.client).report();
    const QString title = tr("Problems and rollouts");
    const QList<AttentionProblem> &entries = StatusWatch::of(m_context.client).problems();
    const bool isEmpty = entries.isEmpty();
    m_statusTitle->setText(isEmpty ? title : u"%1 (%2)"_s.arg(title, QLocale().toString(entries.size())));
    m_statusScope->setText(report.lacksTokens ? tr("Your token cannot see whether other tokens expire.") : QString());
    m_status->setAccessibleName(title);
    m_status->setEntries(entries);
    m_status->setVisible(!isEmpty);
    if (hasFocus() && !isEmpty)
        m_status->setFocus();

    const QString doubt = caveat();
    const Theme theme = Theme::current();
    const QIcon icon = doubt.isEmpty() ? symbol(u"good"_s, theme.good) : symbol(u"warning"_s, theme.warning);
    m_verdictIcon->setPixmap(icon.pixmap(QSize(22, 22), devicePixelRatioF()));
    m_verdict->setText(doubt.isEmpty() ? StatusTexts::tr("All is well.") : doubt);
    m_verdict->setVisible(isEmpty || !doubt.isEmpty());
    m_verdictIcon->setHidden(m_verdict->isHidden());
    m_signIn->setText(RightsNotice::buttonText(m_context.client));
    m_signIn->setVisible(m_context.client.state().needsToken
                         || std::ranges::count(report.gaps, "permissions"_ba, &AttentionReport::Gap::reason) > 0);
}

void OverviewPage::showTilesSoon()
{
    if (isVisible() && !m_tilesTimer.isActive())
        m_tilesTimer.start(100);
}

void OverviewPage::showNodes()
{
    const ClusterStatus &cluster = m_context.client.status();
    QList<Tile> tiles;
    for (const MemberStatus &node : cluster.members) {
        if (node.state == MemberStatus::State::Left)
            continue;
        const bool isWell = node.state == MemberStatus::State::Alive;
        tiles.append(
            {.title = MemberTexts::isolated(node.address),
             .state = (QStringList{MemberTexts::state(node.state)} + MemberTexts::roles(node, cluster)).join(u" · "_s),
             .place = placeOfMember(node.id),
             .look = isWell ? calmLook(m_context.client.isOnline()) : StatusLook::of({})});
    }
    std::ranges::sort(tiles, {}, [](const Tile &tile) { return std::pair(!tile.look.tint.isValid(), tile.title); });
    m_nodes->setTiles(tiles, tiles.size());
}

void OverviewPage::showApplications()
{
    const AttentionReport &status = StatusWatch::of(m_context.client).report();
    QList<std::pair<int, QByteArray>> ranked;
    for (const QByteArray &path : status.used) {
        const AttentionEntry *entry = status.worstOf(path);
        ranked.append({entry ? int(entry->severity) : int(statusSeverityNames.size()), path});
    }
    const qsizetype shown = std::min(ranked.size(), m_applications->capacity());
    std::ranges::partial_sort(ranked, ranked.begin() + shown);
    ranked.resize(shown);
    std::erase_if(m_watches, [&ranked](const auto &watch) {
        return std::ranges::count(ranked | std::views::values, watch.first) == 0;
    });
    QList<Tile> tiles;
    for (const auto &[rank, path] : std::as_const(ranked))
        tiles << tileOf(path);
    m_applications->setTiles(tiles, status.used.size());

    QString hint = tr("Health and running version unknown");
    if (status.phase == AttentionReport::Phase::Read && !status.knowsUses) // Compat(0.4.0)
        hint = tr("This node is too old to list instances. Upgrade it to release 0.5.0 or later.");
    else if (status.coversResources())
        hint = tr("No application has instances. They appear here when you start them with “nesoi run --srv”.");
    m_applicationsHint->showText(tiles.isEmpty() && m_firstSteps->isHidden() ? hint : QString());
}

Tile OverviewPage::tileOf(const QByteArray &application)
{
    const auto [found, isNew] = m_watches.try_emplace(application, m_context.client, StatusWatch::Route::Instances);
    if (isNew) {
        found->second.follow(application);
        connect(&found->second, &StatusWatch::changed, this, &OverviewPage::showTilesSoon);
    }
    const AttentionReport &status = StatusWatch::of(m_context.client).report();
    const AttentionReport &report = found->second.report();
    Tile tile{.title = QString::fromLatin1(application).section(u'/', 2),
              .state = tr("Health and running version unknown"),
              .place = {pageId::applications, QString::fromLatin1(application) + u"/rollout"_s},
              .look = calmLook(status.covers(application)),
              .details = StatusTexts::state(status, application)};
    if (const AttentionEntry *entry = status.worstOf(application)) {
        tile.look = StatusLook::of(*entry);
        tile.look.tint = entry->isProblem() ? tile.look.tint : QColor();
        tile.label = StatusTexts::describe(*entry).label;
    }
    // While the client is offline, the window marks the whole page as the last known state.
    if (report.phase != AttentionReport::Phase::Read && (m_context.client.isOnline() || report.instances.isEmpty()))
        return tile;
    const Policy *policy = PolicyWatch::of(m_context.client).find(application);
    tile.sites = groupBySite(report.instances, policy ? WaveLabels::parse(policy->waves.toStdString()) : WaveLabels());
    int healthy = 0;
    qsizetype total = 0;
    for (const Tile::Site &site : std::as_const(tile.sites)) {
        healthy += site.healthy;
        total += site.dots.size();
        if (!site.name.isEmpty())
            tile.details += u"\n%1: %2"_s.arg(site.name, healthyText(site.healthy, site.dots.size()));
    }
    tile.state = total > 0 ? healthyText(healthy, total) : tr("No instance is in service");
    if (!report.gaps.isEmpty())
        //: %1: such as "2 of 3 instances healthy".
        tile.state = tr("%1, as far as known").arg(tile.state);
    return tile;
}

void OverviewPage::showChanges()
{
    m_changesTitle->setText(tr("Recent changes"));
    m_changesSummary->setText(m_changes->summary());
}

void OverviewPage::acknowledge(const AttentionEntry &entry)
{
    const ApiRequest request{.method = ApiRequest::Method::Put,
                             .path = entry.path + "/acknowledgement",
                             .body
                             = R"({"until": ")" + HybridTime::fromMicroseconds(entry.since).toUpdatedAt() + "\"}"};
    const auto reportFailure = [this](const ApiResponse &response) {
        if (response.ok())
            return;
        // Compat(0.3.0): such nodes lack the route.
        const QString reason
            = response.status == 404 ? tr("Upgrade all nodes to release 0.4.0 or later.") : response.reason();
        const QString title = response.error && response.error->mayBeProcessed()
            ? tr("It is not known whether the warning was acknowledged")
            : tr("The warning could not be acknowledged");
        m_context.banners.post(Banner::failed(title, reason));
    };
    m_context.client.send(request, this, reportFailure).detach();
}

void OverviewPage::openChange(const QModelIndex &index)
{
    const ShownVersion &change = m_changes->version(index.row());
    m_context.open(placeOfChange(change.path.text(), change.updatedAt));
}

} // namespace nesoi
