// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/overview/overviewtiles.h"

#include "charts/plots/flowlayout.h"
#include "charts/tiles/stattile.h"
#include "editing/places.h"
#include "shell/language/keeptranslated.h"

#include <QLocale>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;
using Status = StatTile::Status;

OverviewTiles::OverviewTiles(QWidget *parent)
    : QWidget(parent)
    , m_layout(new FlowLayout(this, {12, 12}))
    , m_members(createTile(pageId::members, u"memberCount"_s))
    , m_applications(createTile(pageId::applications, u"applicationCount"_s))
    , m_services(createTile(pageId::services, u"serviceCount"_s))
    , m_hosts(createTile(pageId::services, u"hostCount"_s))
    , m_hooks(createTile(pageId::webHooks, u"hookCount"_s))
{
    keepTranslated(*this, [this] { refresh(); });
}

StatTile *OverviewTiles::createTile(const QString &page, const QString &name)
{
    auto *tile = new StatTile(this);
    m_layout->addWidget(tile);
    tile->setObjectName(name);
    connect(tile, &QAbstractButton::clicked, this, [this, page] { Q_EMIT chosen(page); });
    return tile;
}

void OverviewTiles::setContent(const Content &content)
{
    m_content = content;
    refresh();
}

void OverviewTiles::refresh()
{
    const QLocale locale;
    const QString soFar = m_content.isComplete ? QString() : tr("so far", "a number that still grows");
    m_applications->setTitle(tr("Applications"));
    m_applications->setNumber(locale.toString(m_content.counts.applications));
    m_applications->setStatus(Status::Neutral, soFar);
    m_services->setTitle(tr("Services"));
    m_services->setNumber(locale.toString(m_content.counts.services));
    m_services->setStatus(Status::Neutral, soFar);
    showMembers();
    showHosts();
    showHooks();
    showRight(*m_applications, m_content.applications);
    showRight(*m_services, m_content.services);
    showRight(*m_hosts, m_content.services);
    showRight(*m_hooks, m_content.hooks);
    for (StatTile *tile : {m_members, m_applications, m_services, m_hosts, m_hooks})
        tile->setStale(m_content.isStale);
}

void OverviewTiles::showRight(StatTile &tile, Readable readable)
{
    if (readable == Readable::Nothing) {
        tile.setNumber(u"?"_s);
        //: In place of a number that the user's token may not read.
        tile.setStatus(Status::Neutral, tr("no permission"));
    } else if (readable == Readable::Some) {
        //: Below a number that counts only what the user's token may read.
        tile.setStatus(Status::Neutral, tr("partial count"));
    }
}

void OverviewTiles::showMembers()
{
    using State = MemberStatus::State;
    const auto countOf = [this](State state) {
        return static_cast<int>(std::ranges::count(m_content.cluster.members, state, &MemberStatus::state));
    };
    const int dead = countOf(State::Dead);
    const int suspect = countOf(State::Suspect);
    m_members->setTitle(tr("Nodes"));
    m_members->setNumber(QLocale().toString(m_content.cluster.members.size() - countOf(State::Left)));
    if (dead > 0)
        //: Number of cluster members that are dead.
        m_members->setStatus(Status::Critical, tr("%Ln dead", "members", dead));
    else if (suspect > 0)
        //: Number of cluster members that have been silent for longer than usual.
        m_members->setStatus(Status::Warning, tr("%Ln suspect", "members", suspect));
    else
        //: State of the cluster's members, or of the hosts of services.
        m_members->setStatus(Status::Good, tr("all alive"));
}

void OverviewTiles::showHosts()
{
    const CatalogCounts &counts = m_content.counts;
    //: The hosts on which services run.
    m_hosts->setTitle(tr("Hosts"));
    m_hosts->setNumber(QLocale().toString(counts.hosts));
    if (counts.expiredHosts > 0)
        //: Number of hosts of services that were not refreshed in time.
        m_hosts->setStatus(Status::Warning, tr("%Ln expired", "hosts", static_cast<int>(counts.expiredHosts)));
    else if (!m_content.isComplete)
        m_hosts->setStatus(Status::Neutral, tr("so far", "a number that still grows"));
    else if (counts.hosts > 0)
        m_hosts->setStatus(Status::Good, tr("all alive"));
    else
        m_hosts->setStatus(Status::Neutral, {});
}

void OverviewTiles::showHooks()
{
    const CatalogCounts &counts = m_content.counts;
    m_hooks->setTitle(tr("Web-hooks"));
    m_hooks->setNumber(QLocale().toString(counts.hooks));
    if (counts.failingHooks > 0)
        //: Number of web-hooks whose last deliveries have failed.
        m_hooks->setStatus(Status::Warning, tr("%Ln failing", "web-hooks", static_cast<int>(counts.failingHooks)));
    else if (!m_content.isComplete)
        m_hooks->setStatus(Status::Neutral, tr("so far", "a number that still grows"));
    else if (counts.hooks > 0)
        //: State of the web-hooks.
        m_hooks->setStatus(Status::Good, tr("none failing"));
    else
        m_hooks->setStatus(Status::Neutral, {});
}

} // namespace nesoi
