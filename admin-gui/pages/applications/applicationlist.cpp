// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/applicationlist.h"

#include "client/catalog/catalog.h"
#include "client/catalog/policywatch.h"
#include "client/catalog/statuswatch.h"
#include "editing/resource/statusdelegate.h"
#include "models/applicationmodel.h"
#include "shell/look/symbol.h"

#include <QTreeView>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// Also draws a lock between the state and the name of a protected application.
class LockDelegate : public StatusDelegate
{
public:
    LockDelegate(const Drafts &drafts, ClusterClient &client, QAbstractItemView &view)
        : StatusDelegate(drafts, StatusWatch::of(client), view)
        , m_watch(PolicyWatch::of(client))
    {
        connect(&m_watch, &PolicyWatch::changed, view.viewport(), qOverload<>(&QWidget::update));
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        StatusDelegate::paint(painter, option, index);
        if (index.column() != 0 || !m_watch.find(index.data(TableModel::PathRole).toByteArray()))
            return;
        QStyleOptionViewItem item = option;
        initStyleOption(&item, index);
        QRect place = item.widget->style()->subElementRect(QStyle::SE_ItemViewItemDecoration, &item, item.widget);
        place = QStyle::alignedRect(item.direction, Qt::AlignRight | Qt::AlignVCenter, {lockSize, lockSize}, place);
        const bool isSelected = item.state.testFlag(QStyle::State_Selected);
        symbol(u"secrets"_s).paint(painter, place, Qt::AlignCenter, isSelected ? QIcon::Selected : QIcon::Normal);
    }

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override
    {
        StatusDelegate::initStyleOption(option, index);
        if (index.column() != 0 || !m_watch.policies() || m_watch.policies()->isEmpty())
            return;
        option->icon = option->icon.pixmap(option->decorationSize); // A symbol would fill the wider place.
        option->decorationSize.rwidth() += lockSize + 2;
        option->decorationAlignment = Qt::AlignLeft | Qt::AlignVCenter;
    }

private:
    static constexpr int lockSize = 16;

    const PolicyWatch &m_watch;
};

} // namespace

ApplicationList::ApplicationList(ClusterClient &client, const Catalog &catalog, Drafts &drafts, QWidget *parent)
    : ResourceList(
        client, catalog,
        *new ApplicationModel(catalog.applications(), &StatusWatch::of(client).report(), &PolicyWatch::of(client)),
        symbol(u"applications"_s), u"application"_s, parent)
    , m_model(static_cast<ApplicationModel &>(model()))
{
    view().setItemDelegate(new LockDelegate(drafts, client, view()));
    setWidths(ApplicationModel::Name, {ApplicationModel::Updated});
    retranslate();
}

int ApplicationList::sourceRowOf(const ResourcePath &path) const
{
    return m_model.rowOf(path.name().toByteArray());
}

ResourceList::Texts ApplicationList::texts() const
{
    return {
        .name = tr("Applications"),
        .filter = tr("Filter by name"),
        .create = tr("New Application…"),
        .count = tr("%Ln application(s)", nullptr, m_model.rowCount()),
        .nothing = {tr("No applications yet"),
                    tr("An application has a name, and a configuration that its programs read and watch.")},
        .searched = tr("The filter searches only names. A name must contain all the words."),
        .reading = tr("Reading applications…"),
        .offline = tr("Applications appear as soon as a node can be reached."),
        .scope = "/app",
    };
}

} // namespace nesoi
