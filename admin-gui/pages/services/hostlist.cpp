// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/services/hostlist.h"

#include "client/catalog/catalog.h"
#include "models/hostmodel.h"
#include "pages/services/statedelegate.h"
#include "shell/look/symbol.h"
#include "shell/window/windowlayout.h"

#include <QHeaderView>
#include <QTreeView>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

StateDelegate::Look lookOf(int state)
{
    switch (static_cast<HostModel::State>(state)) {
    case HostModel::State::Alive:
        return {u"good"_s, &Theme::good};
    case HostModel::State::Expired:
        return {u"offline"_s, &Theme::bad, true};
    case HostModel::State::Unknown:
        break;
    }
    return {};
}

} // namespace

HostList::HostList(ClusterClient &client, const Catalog &catalog, Drafts &drafts, QWidget *parent)
    : HostList(client, catalog, drafts, new HostModel(catalog.hosts()), parent)
{
}

HostList::HostList(ClusterClient &client, const Catalog &catalog, Drafts &drafts, HostModel *model, QWidget *parent)
    : ResourceList(client, catalog, *model, symbol(u"services"_s), u"host"_s, parent)
    , m_catalog(catalog)
    , m_model(*model)
{
    view().setItemDelegate(new StateDelegate(drafts, view(), HostModel::Status, lookOf));
    setWidths(HostModel::Endpoints,
              {HostModel::Status, HostModel::Master, HostModel::Configuration, HostModel::Updated});
    view().setColumnHidden(HostModel::Ttl, true); // The host's JSON shows it.
    view().setColumnHidden(HostModel::Service, true);
    view().header()->moveSection(HostModel::Service, 0);
    for (const int column : {HostModel::Name, HostModel::Service})
        view().header()->resizeSection(column, 110);
    setEarlierColumns(*view().header(),
                      {HostModel::Name, HostModel::Status, HostModel::Endpoints, HostModel::Master, HostModel::Ttl,
                       HostModel::Updated});
    connect(this, &ResourceList::resourcesAdded, this, [this] { m_hadHosts = true; });
    connect(&m_model, &HostModel::rowsInserted, this,
            [this](const QModelIndex &, int first, int last) { showConfigurations(first, last); });
    connect(&m_model, &HostModel::dataChanged, this,
            [this](const QModelIndex &first, const QModelIndex &last) { showConfigurations(first.row(), last.row()); });
    retranslate();
}

/// Shows the column for configurations if one of these hosts says which one it uses.
void HostList::showConfigurations(int first, int last)
{
    for (int row = first; row <= last && view().isColumnHidden(HostModel::Configuration); ++row)
        view().setColumnHidden(HostModel::Configuration, m_model.host(row).usedVersions.isEmpty());
}

void HostList::setService(const QByteArray &service)
{
    prepareColumns(false);
    m_model.setService(service);
    setCreatable(true);
    retranslate();
}

void HostList::showExpired()
{
    prepareColumns(true);
    m_model.showExpired();
    setCreatable(false);
    retranslate();
}

void HostList::prepareColumns(bool showsServices)
{
    m_hadHosts = false;
    view().setColumnHidden(HostModel::Configuration, true);
    view().setColumnHidden(HostModel::Service, !showsServices);
    view().setColumnHidden(HostModel::Master, showsServices); // Clients trust no expired host.
}

bool HostList::has(const ResourcePath &path) const
{
    return m_catalog.hosts().find({path.collection().name(), path.name()}) >= 0;
}

int HostList::sourceRowOf(const ResourcePath &path) const
{
    return path.kind() == ResourcePath::Kind::Host ? m_model.rowOf(path.collection().name(), path.name()) : -1;
}

ResourceList::Texts HostList::texts() const
{
    const QString service = QString::fromLatin1(m_model.service());
    Texts texts{
        //: %1: name of a service.
        .name = tr("Hosts of %1").arg(service),
        .filter = tr("Filter by name or endpoint"),
        .create = tr("New Host…"),
        .count = tr("%Ln host(s)", nullptr, m_model.rowCount()),
        .nothing = {m_hadHosts ? tr("%1 has no hosts any more").arg(service) : tr("%1 has no hosts").arg(service),
                    tr("The service is back as soon as a host registers itself for it, or you create one.")},
        .searched = tr("Names and endpoints are searched; in each host, all the words have to be found."),
        .reading = tr("Reading hosts…"),
        .offline = tr("Hosts are shown as soon as a node answers."),
    };
    if (m_model.showsExpired()) {
        texts.name = tr("Expired hosts");
        texts.filter = tr("Filter by service, name or endpoint");
        texts.count = tr("%Ln expired host(s)", nullptr, m_model.rowCount());
        texts.nothing = {tr("No host is expired"), tr("No host has missed its heartbeats."), false};
        texts.searched
            = tr("Services, names and endpoints are searched; in each host, all the words have to be found.");
    }
    return texts;
}

} // namespace nesoi
