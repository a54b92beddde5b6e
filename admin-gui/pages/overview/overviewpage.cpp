// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/overview/overviewpage.h"

#include "client/catalog/catalog.h"
#include "client/catalog/statuswatch.h"
#include "client/transport/clusterclient.h"
#include "editing/places.h"
#include "editing/rightsnotice.h"
#include "editing/versionlist.h"
#include "models/membertexts.h"
#include "models/statustexts.h"
#include "pages/overview/statuslist.h"
#include "shell/banner/bannerstack.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"
#include "shell/look/symbol.h"
#include "shell/look/theme.h"
#include "store/hybridclock.h"

#include <QLocale>
#include <QPushButton>

#include <algorithm>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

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
    changes->setContentsMargins(0, 10, 0, 0);
    m_hint->setContentsMargins(0, 0, 0, 10);

    QLayout *verdict = boxRow(10, {m_verdictIcon, {m_verdict, 1}, m_signIn});
    boxColumn(6,
              {m_title, m_hint, boxRow(12, {m_statusTitle, {m_statusScope, 1}}), verdict, {m_status, 3}, {changes, 2}},
              this)
        ->setContentsMargins(20, 16, 20, 16);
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
