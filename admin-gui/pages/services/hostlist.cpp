// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/services/hostlist.h"

#include "client/catalog/catalog.h"
#include "editing/resource/editeddelegate.h"
#include "models/membertexts.h"
#include "shell/look/symbol.h"
#include "shell/look/theme.h"
#include "shell/window/windowlayout.h"

#include <QHeaderView>
#include <QTreeView>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// Also shows the state of each host: with an icon in one column, and with muted text if the host is no longer in use.
/// Icons differ in shape, not only in colour.
class HostDelegate : public EditedDelegate
{
public:
    using EditedDelegate::EditedDelegate;

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override
    {
        using State = HostModel::State;
        EditedDelegate::initStyleOption(option, index);
        const auto state = static_cast<State>(index.data(TableModel::StateRole).toInt());
        const Theme theme = Theme::current();
        if (option->direction == Qt::RightToLeft) // Endpoints and durations are always written from left to right.
            option->text = MemberTexts::isolated(option->text);
        if (state == State::Expired || state == State::OutOfService)
            option->palette.setColor(QPalette::Text, theme.mutedText);

        const auto markIf = [&](State marked, int column, const QString &icon, const QColor &colour) {
            if (state != marked || index.column() != column)
                return;
            option->features |= QStyleOptionViewItem::HasDecoration;
            option->icon = symbol(icon, colour);
            option->decorationSize = QSize(16, 16);
        };
        markIf(State::Alive, HostModel::Status, u"good"_s, theme.good);
        markIf(State::Expired, HostModel::Status, u"offline"_s, theme.bad);
        markIf(State::OutOfService, HostModel::Status, u"offline"_s, theme.warning);
        markIf(State::Held, HostModel::Status, u"warning"_s, theme.bad);
    }
};

} // namespace

HostList::HostList(ClusterClient &client, const Catalog &catalog, Drafts &drafts, QWidget *parent)
    : ResourceList(client, catalog, *new HostModel(catalog.hosts()), symbol(u"services"_s), u"host"_s, parent)
    , m_catalog(catalog)
    , m_model(static_cast<HostModel &>(model()))
{
    view().setItemDelegate(new HostDelegate(drafts, view()));
    view().setHorizontalScrollBarPolicy(Qt::ScrollBarAsNeeded);
    view().header()->setMaximumSectionSize(400);
    view().setColumnHidden(HostModel::Ttl, true); // The host's JSON shows it.
    view().header()->moveSection(HostModel::Labels, HostModel::Endpoints);
    view().header()->moveSection(view().header()->visualIndex(HostModel::Service), 0);
    for (const int column : {HostModel::Name, HostModel::Service})
        view().header()->resizeSection(column, 110);
    // Compat(preview): the columns in the settings of that release.
    setEarlierColumns(*view().header(),
                      {HostModel::Name, HostModel::Status, HostModel::Endpoints, HostModel::Master, HostModel::Ttl,
                       HostModel::Updated});
    connect(this, &ResourceList::resourcesAdded, this, [this] { m_hadHosts = true; });
    connect(&m_model, &HostModel::rowsInserted, this,
            [this](const QModelIndex &, int first, int last) { showUsedColumns(first, last); });
    connect(&m_model, &HostModel::dataChanged, this,
            [this](const QModelIndex &first, const QModelIndex &last) { showUsedColumns(first.row(), last.row()); });
    setScope({});
}

void HostList::setScope(const HostModel::Scope &scope)
{
    m_hadHosts = false;
    // This is no part of the constructor, because a restored layout overwrites it. Endpoints are never squeezed: if the
    // list is too narrow, it scrolls.
    QHeaderView &header = *view().header();
    for (const int column : {HostModel::Status, HostModel::Labels, HostModel::Endpoints, HostModel::Master,
                             HostModel::Configuration, HostModel::Updated})
        header.setSectionResizeMode(column, QHeaderView::ResizeToContents);
    header.setStretchLastSection(true);
    for (const int column : {HostModel::Labels, HostModel::Master, HostModel::Configuration})
        header.hideSection(column);
    header.setSectionHidden(HostModel::Service, !scope.isExpired);
    m_model.setScope(scope);
    showUsedColumns(0, m_model.rowCount() - 1);
    setCreatable(!scope.isExpired);
    retranslate();
}

/// Shows the columns that most services do not need, if one of these hosts has something for them.
void HostList::showUsedColumns(int first, int last)
{
    for (int row = first; row <= last; ++row) {
        const HostRow &host = m_model.at(row);
        if (!host.labels.isEmpty())
            view().showColumn(HostModel::Labels);
        if (!host.uses.isEmpty())
            view().showColumn(HostModel::Configuration);
        if (host.isMaster && !m_model.scope().isExpired) // Clients trust no expired host.
            view().showColumn(HostModel::Master);
    }
}

bool HostList::has(const ResourcePath &path) const
{
    return m_catalog.hosts().find({path.collection().name(), path.name()}) >= 0;
}

int HostList::sourceRowOf(const ResourcePath &path) const
{
    return path.kind() == ResourcePath::Kind::Host ? m_model.rowOf({path.collection().name(), path.name()}) : -1;
}

ResourceList::Texts HostList::texts() const
{
    const QString service = QString::fromLatin1(m_model.scope().service);
    Texts texts{
        //: %1: name of a service.
        .name = tr("Hosts of %1").arg(service),
        .filter = tr("Filter by name, label or endpoint"),
        .create = tr("New Host…"),
        .count = tr("%Ln host(s)", nullptr, m_model.rowCount()),
        .nothing = {m_hadHosts ? tr("%1 has no hosts any more").arg(service) : tr("%1 has no hosts").arg(service),
                    tr("A host appears as soon as a healthy instance registers, or you create one.")},
        .searched = tr("The filter searches names, labels and endpoints. A host must contain all the words."),
        .reading = tr("Reading hosts…"),
        .offline = tr("Hosts appear as soon as a node can be reached."),
        .scope = service.isEmpty() ? QByteArray("/srv") : "/srv/" + service.toLatin1(),
    };
    if (m_model.scope().service.isEmpty()) {
        texts.filter = tr("Filter by service, name, label or endpoint");
        texts.searched
            = tr("The filter searches services, names, labels and endpoints. A host must contain all the words.");
    }
    if (m_model.scope().isExpired) {
        texts.name = tr("Expired hosts");
        texts.count = tr("%Ln expired host(s)", nullptr, m_model.rowCount());
        texts.nothing = {tr("No host has expired"), tr("No host has missed its heartbeats."), false};
    }
    return texts;
}

} // namespace nesoi
