// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/services/servicelist.h"

#include "client/catalog/catalog.h"
#include "client/catalog/statuswatch.h"
#include "editing/resource/statusdelegate.h"
#include "models/servicemodel.h"
#include "shell/look/symbol.h"
#include "shell/look/theme.h"

#include <QHeaderView>
#include <QTreeView>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// Also shows the whole row of a service that is down in red.
class ServiceDelegate : public StatusDelegate
{
public:
    ServiceDelegate(const Drafts &drafts, const StatusWatch &status, QAbstractItemView &view)
        : StatusDelegate(drafts, status, view)
        , m_report(status.report())
    {
    }

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override
    {
        StatusDelegate::initStyleOption(option, index);
        const AttentionEntry *entry = m_report.worstOf(index.data(TableModel::PathRole).toByteArray());
        if (entry && (entry->isOutage() || entry->severity == AttentionEntry::Severity::Critical))
            option->palette.setColor(QPalette::Text, Theme::current().bad);
    }

private:
    const AttentionReport &m_report;
};

} // namespace

ServiceList::ServiceList(ClusterClient &client, const Catalog &catalog, Drafts &drafts, QWidget *parent)
    : ResourceList(client, catalog, *new ServiceModel(catalog.services(), &StatusWatch::of(client).report()),
                   symbol(u"services"_s), u"service"_s, parent)
    , m_model(static_cast<ServiceModel &>(model()))
{
    view().setItemDelegate(new ServiceDelegate(drafts, StatusWatch::of(client), view()));
    setWidths(ServiceModel::Name, {ServiceModel::Hosts, ServiceModel::Alive});
    hideBelowWidth(ServiceModel::Hosts, 17);
    hideBelowWidth(ServiceModel::Alive, 13);
    view().setColumnHidden(ServiceModel::Updated, true); // ServiceHeader shows it for the selected service.
    view().header()->setSectionResizeMode(ServiceModel::Master, QHeaderView::Stretch); // Names may be long.
    view().setColumnHidden(ServiceModel::Master, true);
    // Shows the column for masters if one of these services has a master.
    const auto showMasters = [this, &catalog](qsizetype first, qsizetype last) {
        for (qsizetype row = first; row <= last && view().isColumnHidden(ServiceModel::Master); ++row)
            view().setColumnHidden(ServiceModel::Master, catalog.services().at(row).master.isEmpty());
    };
    showMasters(0, m_model.rowCount() - 1);
    for (const auto signal : {&TableSignals::inserted, &TableSignals::changed})
        connect(&catalog.services(), signal, this, showMasters);
    retranslate();
}

int ServiceList::sourceRowOf(const ResourcePath &path) const
{
    return path.kind() == ResourcePath::Kind::Service ? m_model.rowOf(path.name().toByteArray()) : -1;
}

ResourceList::Texts ServiceList::texts() const
{
    return {
        .name = tr("Services"),
        .filter = tr("Filter by name"),
        .create = tr("New Service…"),
        .count = tr("%Ln service(s)", nullptr, m_model.rowCount()),
        .nothing = {tr("No services yet"),
                    tr("A service appears as soon as a host registers for it, or you create its first host.")},
        .searched = tr("The filter searches only service names. A name must contain all the words."),
        .reading = tr("Reading services…"),
        .offline = tr("Services appear as soon as a node can be reached."),
        .scope = "/srv",
    };
}

} // namespace nesoi
