// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/applicationlist.h"

#include "client/catalog/catalog.h"
#include "client/catalog/policywatch.h"
#include "client/catalog/statuswatch.h"
#include "client/jobs/applicationfile.h"
#include "editing/resource/statusdelegate.h"
#include "editor/errortext.h"
#include "models/applicationmodel.h"
#include "models/filtermodel.h"
#include "models/statustexts.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/controls.h"
#include "shell/look/symbol.h"

#include <QHeaderView>
#include <QToolButton>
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
    , m_status(StatusWatch::of(client).report())
    , m_failing(named("applicationFailing", new QToolButton(this)))
{
    view().setItemDelegate(new LockDelegate(drafts, client, view()));
    addDetails(client, catalog);
    addFailingFilter(client);
    setWidths(ApplicationModel::Name, {});
    hideBelowWidth(ApplicationModel::Updated, 17);
    hideBelowWidth(ApplicationModel::Instances, 21);
    hideBelowWidth(ApplicationModel::Format, 27);
    retranslate();
}

void ApplicationList::addFailingFilter(ClusterClient &client)
{
    m_failing->setCheckable(true);
    m_failing->setFocusPolicy(Qt::StrongFocus);
    m_failing->setIcon(symbol(u"warning"_s));
    m_failing->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    addBelowFilter(m_failing, Qt::AlignLeft);
    keepTranslated(*this, [this] { m_failing->setText(tr("Only Failing")); });
    const auto apply = [this] {
        rows().setCondition([this](int row) {
            const AttentionEntry *entry = hasCondition() ? m_status.worstOf(m_model.at(row).path().text()) : nullptr;
            return !hasCondition() || (entry && entry->isProblem());
        });
        showState();
    };
    connect(m_failing, &QToolButton::toggled, this, apply);
    connect(&StatusWatch::of(client), &StatusWatch::changed, this, [this, apply] {
        if (hasCondition())
            apply();
    });
}

bool ApplicationList::hasCondition() const
{
    return m_failing->isChecked();
}

void ApplicationList::removeCondition()
{
    m_failing->setChecked(false);
}

void ApplicationList::addDetails(ClusterClient &client, const Catalog &catalog)
{
    m_model.addDetails([this](const ApplicationRow &row) { return m_instances.value(row.name); },
                       [this, &client](const ApplicationRow &row) { return formatOf(client, row); });
    connect(
        view().header(), &QHeaderView::sortIndicatorChanged, this,
        [this](int column) {
            if (column == ApplicationModel::Format) // Most formats have not been read.
                view().sortByColumn(ApplicationModel::Name, Qt::AscendingOrder);
        },
        Qt::QueuedConnection);
    connect(&m_recount, &QTimer::timeout, this, [this, &client, &catalog] {
        if (!isVisible()) {
            m_recount.stop();
            return;
        }
        QHash<QByteArray, int> counts;
        if (catalog.progress().isComplete && client.readable("/srv") == Readable::All) {
            for (const HostRow &host : catalog.hosts().rows()) {
                for (const ApplicationUse &use : host.uses)
                    counts[use.application] += use.version != 0 && host.isAlive && !host.isOutOfService ? 1 : 0;
            }
        }
        m_recount.setInterval(1000);
        if (std::exchange(m_instances, counts) != counts && m_model.rowCount() > 0)
            Q_EMIT m_model.dataChanged(m_model.index(0, ApplicationModel::Instances),
                                       m_model.index(m_model.rowCount() - 1, ApplicationModel::Instances));
    });
    onEvents(*this, {QEvent::Show}, [this] { m_recount.start(0); });
    connect(&client, &ClusterClient::reloadNeeded, this, [this] { m_formats.clear(); });
    onEvents(*this, {QEvent::LanguageChange}, [this] { m_formats.clear(); });
}

/// Reads an application when its cell is first shown, because the catalog has no documents.
QString ApplicationList::formatOf(ClusterClient &client, const ApplicationRow &row)
{
    auto &[version, format] = m_formats[row.name];
    if (version == row.updatedAt || !isVisible() || view().isColumnHidden(ApplicationModel::Format))
        return format;
    version = row.updatedAt;
    const auto show = [this, row](const ApiResponse &response) {
        const auto file = configFileOf(response.body);
        const QString title = file ? formatTitle(file->format) : u"JSON"_s;
        m_formats[row.name].second = response.ok() ? title : QString();
        if (const QModelIndex cell = m_model.index(m_model.rowOf(row.name), ApplicationModel::Format); cell.isValid())
            Q_EMIT m_model.dataChanged(cell, cell, {Qt::DisplayRole});
    };
    client.send(ApiRequest::get(row.path()), this, show).detach();
    return format;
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
        .noneMatching = {tr("No application is known to be failing"), StatusTexts::caveat(m_status), false},
        .scope = "/app",
    };
}

} // namespace nesoi
