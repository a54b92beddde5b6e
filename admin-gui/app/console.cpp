// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "app/console.h"

#include "client/catalog/statuswatch.h"
#include "editing/pagecontext.h"
#include "editing/places.h"
#include "editing/resource/resourceeditor.h"
#include "editing/rightsnotice.h"
#include "pages/applications/applicationspage.h"
#include "pages/changes/changespage.h"
#include "pages/hooks/hookspage.h"
#include "pages/members/memberspage.h"
#include "pages/overview/overviewpage.h"
#include "pages/policies/policiespage.h"
#include "pages/search/searchpage.h"
#include "pages/secrets/secretspage.h"
#include "pages/services/servicespage.h"
#include "pages/tokens/tokenspage.h"
#include "shell/banner/bannerstack.h"
#include "shell/command/commandpalette.h"
#include "shell/look/symbol.h"

#include <QHash>
#include <QSettings>

namespace nesoi
{

using namespace std::chrono_literals;

constexpr QLatin1StringView loadingBannerKey{"loading"};

Console::Console(QSettings &settings, Appearance &appearance, LanguageSwitch &languageSwitch)
    : m_draftStore(m_drafts, QFileInfo(settings.fileName()).dir().filePath(QStringLiteral("drafts")))
    , m_commands(makeResourceCommands(m_catalog, m_client, [this](const Place &place) { m_window.open(place); }))
    , m_window(settings, appearance, languageSwitch)
    , m_control(m_window, m_client, m_drafts, settings)
    , m_comparisons(m_window, m_client, m_catalog, settings)
{
    for (const auto &source : m_commands)
        m_window.commandPalette().addSource(*source);
    const auto placeOfText = [this](const QString &text) { // The resource of a draft may have been deleted.
        const auto path = ResourcePath::parse(text.toLatin1());
        return path && m_drafts.contains(*path) ? placeOf(*path) : placeOfUnlistedPath(text);
    };
    m_window.commandPalette().setTextCommand({
        .title =
            [this, placeOfText](const QString &text) {
                if (m_client.state().phase != ConnectionState::Phase::Idle && placeOfText(text))
                    //: Entry of the command palette. %1 is a path, such as /tokens/shop.
                    return tr("Go to %1").arg(text);
                //: Entry of the command palette: searches the contents of all resources for the text that was typed.
                return m_client.state().phase == ConnectionState::Phase::Idle
                    ? QString()
                    : tr("Search for “%1” in contents").arg(text);
            },
        .run =
            [this, placeOfText](const QString &text) {
                m_window.open(placeOfText(text).value_or(Place{pageId::search, text}));
            },
        .warning = [this] { return RightsNotice::text(m_client, "/"); },
    });
    m_window.setLeaveConfirmation([this](const std::function<void()> &leave) { m_unsaved.confirmDiscard(leave); });
    addPages();
    connect(&m_window, &MainWindow::placeShown, this, [this](const Place &place) {
        for (ResourceEditor *editor : m_window.findChildren<ResourceEditor *>())
            editor->selectHit(place);
    });
    connect(&m_window, &MainWindow::connectRequested, this, &Console::restoreDrafts);
    connect(&m_draftStore, &DraftStore::failed, this, [this](const QString &reason) {
        m_window.banners().post(Banner::failed(tr("Unsent changes will be lost if the console exits"), reason));
    });
    connect(&StatusWatch::of(m_client), &StatusWatch::changed, this, &Console::showBadges);
    connect(&m_catalog, &Catalog::progressChanged, this, &Console::followLoading);
    connect(&m_client, &ClusterClient::stateChanged, this, &Console::followLoading);
    connect(&m_loadingTimer, &QTimer::timeout, this, &Console::showLoading);
}

Console::~Console() = default;

/// Adds a page to the window. Its functions select(), create() and entries() are optional.
template <typename Widget>
void Console::add(const QString &id, Widget *widget, const std::function<QString()> &title)
{
    Page page{id, symbol(id), title, widget};
    if constexpr (requires { widget->select(QString()); })
        page.select = [widget](const QString &selection) { widget->select(selection); };
    m_window.addPage(page);

    if constexpr (requires { widget->create(QString()); })
        m_creators.emplace(id, [widget](const QString &selection) { widget->create(selection); });
    if constexpr (requires { widget->entries(); }) {
        for (const PageEntry &entry : widget->entries())
            m_window.addPageAction(entry.menu, entry.action, entry.isGlobal ? QString() : id);
    }
}

void Console::addPages()
{
    const PageContext context{
        .client = m_client,
        .catalog = m_catalog,
        .drafts = m_drafts,
        .banners = m_window.banners(),
        .open = [this](const Place &place) { m_window.open(place); },
        .create =
            [this](const Place &place) {
                m_window.open({place.page});
                if (const auto creator = m_creators.find(place.page); creator != m_creators.end())
                    creator->second(place.selection);
            },
        .visit = [this](const Place &place) { m_window.visit(place); },
        .compare = [this](const QString &path) { m_comparisons.choose(path); },
        .connectionName = [this] { return m_window.connectionState().title; },
        .compareApplications = [this](const QList<ResourcePath> &paths) { m_comparisons.compareApplications(paths); },
    };
    // In the order of the sidebar.
    add(pageId::overview, new OverviewPage(context), [] { return OverviewPage::tr("Overview"); });
    add(pageId::applications, new ApplicationsPage(context), [] { return ApplicationsPage::tr("Applications"); });
    add(pageId::services, new ServicesPage(context), [] { return ServicesPage::tr("Services"); });
    add(pageId::webHooks, new HooksPage(context), [] { return HooksPage::tr("Web-hooks"); });
    add(pageId::search, new SearchPage(context), [] { return SearchPage::tr("Search"); });
    add(pageId::changes, new ChangesPage(context), [] { return ChangesPage::tr("Changes"); });
    add(pageId::tokens, new TokensPage(context), [] { return TokensPage::tr("Tokens"); });
    add(pageId::members, new MembersPage(context), [] { return MembersPage::tr("Nodes"); });
    add(pageId::secrets, new SecretsPage(context), [] { return SecretsPage::tr("Secrets"); });
    add(pageId::policies, new PoliciesPage(context), [] { return PoliciesPage::tr("Policies"); });
}

void Console::restoreDrafts(const Connection &connection)
{
    if (!m_draftStore.setCluster(connection.addresses.join(u' '), m_control.carriedDrafts()))
        return;
    const QList<ResourcePath> paths = m_drafts.paths();
    QStringList names;
    for (const ResourcePath &path : paths)
        names << QString::fromLatin1(path.text());
    const Place first = placeOf(paths.first().isPart() ? paths.first().subject() : paths.first());
    m_window.banners().post({.text = tr("Unsent changes from an earlier session were restored"),
                             .reason = names.join(QStringLiteral(", ")),
                             //: Button: opens the first resource that has unsent changes.
                             .actions = {{tr("Show"), [this, first] { m_window.open(first); }}}});
}

/// Shows for each page how many problems concern it, and for the overview how many proposals need approval.
void Console::showBadges()
{
    QHash<QString, Badge> badges;
    for (const AttentionProblem &problem : StatusWatch::of(m_client).problems()) {
        if (problem.type == StatusType::RolloutWaiting && problem.situation != StatusSituation::Approved)
            badges[pageId::overview] = {badges[pageId::overview].count + 1, Badge::Kind::Proposals};
        if (!problem.isProblem())
            continue;
        QStringList pages;
        const auto count = [&badges, &pages](const AttentionEntry &entry) {
            for (const QByteArray &path : entry.subjects) {
                // Without its type, an entry leads to the page that lists its resource.
                const QString page = placeOfEntry({.path = path}).page;
                if (pages.contains(page))
                    continue;
                pages << page;
                ++badges[page].count;
                if (entry.severity == StatusSeverity::Critical) // The most severe entries come first.
                    badges[page].kind = Badge::Kind::Critical;
            }
        };
        count(problem);
        for (const AttentionEntry &other : problem.others)
            count(other);
    }
    for (const QString page :
         {pageId::overview, pageId::applications, pageId::services, pageId::webHooks, pageId::tokens, pageId::members})
        m_window.setBadge(page, badges.value(page));
}

/// Shows the progress in a banner while the catalog is being read, unless this takes only a moment.
void Console::followLoading()
{
    if (!m_client.isOnline() || m_catalog.progress().isComplete) {
        m_loadingTimer.stop();
        m_window.banners().remove(loadingBannerKey);
    } else if (!m_loadingTimer.isActive()) {
        m_loadingTimer.start(1500ms);
    }
}

void Console::showLoading()
{
    m_loadingTimer.start(500ms);
    const auto resources = static_cast<int>(m_catalog.progress().resources);
    //: The total number of resources is not known.
    const QString text = tr("Reading the cluster's data: %Ln resource(s) so far…", nullptr, resources);
    m_window.banners().post({.text = text, .key = loadingBannerKey, .dismissible = false});
}

} // namespace nesoi
