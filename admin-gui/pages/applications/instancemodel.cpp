// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/instancemodel.h"

#include "client/catalog/catalog.h"
#include "config/formats/format.h"
#include "config/instances/instanceconfig.h"
#include "config/instances/patches.h"
#include "config/text/names.h"
#include "editing/plan/planeffects.h"
#include "editing/resource/resourceeditor.h"
#include "models/hostmodel.h"
#include "pages/applications/rolloutwatch.h"
#include "shell/look/symbol.h"
#include "shell/look/theme.h"

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

InstanceModel::InstanceModel(const PageContext &context, ResourceEditor &editor, const RolloutWatch &rollout)
    : RowModel(&editor)
    , m_context(context)
    , m_rollout(rollout)
    , m_status(context.client)
{
    addColumns();
    connect(&editor, &ResourceEditor::pathChanged, this, [this, &editor] {
        const std::optional<ResourcePath> &path = editor.path();
        m_application = path ? path->name().toByteArray() : QByteArray();
        m_document = {};
        m_status.follow(path ? std::optional(path->text()) : std::nullopt);
    });
    connect(&editor, &ResourceEditor::read, this, [this](const ResourceSnapshot &now) {
        m_document = now.text.contains("\"for\"") ? parseJsonOrNull(asStd(now.text)) : ConfigValue();
        refresh();
    });
    connect(&m_status, &StatusWatch::changed, this, &InstanceModel::refresh);
    // Hosts can change thousands of times a second, so the model looks at them only as often as the client polls.
    connect(&context.client, &ClusterClient::statusRead, this, [this, &editor] {
        if (editor.isVisible())
            refresh();
    });
}

void InstanceModel::addColumns()
{
    using Row = InstanceRow;
    addColumn({QT_TR_NOOP("Instance"), &Row::name});
    //: Title of a column: the version of a configuration that an instance runs.
    addColumn({.title = QT_TR_NOOP("Version"),
               .text = [this](const Row &row) { return versionText(row.use); },
               .toolTip = [](const Row &row) { return timeText(row.use.version); }});
    addColumn({QT_TR_NOOP("Labels"), [](const Row &row) { return QString::fromUtf8(row.labels.join(", ")); }});
    //: Title of a column: the entries of the field “for” that apply to an instance.
    addColumn({QT_TR_NOOP("Patches"), [this](const Row &row) { return patchesText(row); }});
    addColumn({QT_TR_NOOP("State"), stateText});
}

void InstanceModel::refresh()
{
    Rows found;
    if (!m_application.isEmpty()) {
        found = registeredInstances();
        addAbsentInstances(found);
    }
    for (auto row = found.begin(); row != found.end(); ++row)
        row->name = QString::fromLatin1(row.key().mid(qsizetype(qstrlen("/srv/"))));
    QList<InstanceRow> sorted = found.values();
    std::ranges::stable_sort(sorted, {}, &InstanceRow::state);
    m_rows.replace(0, m_rows.size(), std::move(sorted));
    if (rowCount() > 0) // These columns also depend on the stored version.
        Q_EMIT dataChanged(index(0, Version), index(rowCount() - 1, Patches));
    Q_EMIT changed();
}

InstanceModel::Rows InstanceModel::registeredInstances() const
{
    using enum InstanceRow::State;
    const qint64 stored = storedVersion();
    Rows rows;
    for (const HostRow &host : m_context.catalog.hosts().rows()) {
        const ApplicationUse *use = host.useOf(m_application);
        if (!use)
            continue;
        InstanceRow row{.state = host.isAlive ? Healthy : Expired,
                        .use = *use,
                        .labels = host.labels,
                        .hasHost = true,
                        .isHeld = host.isHeld};
        if (host.isOutOfService)
            row.state = OutOfService;
        else if (host.isAlive && use->version < stored)
            row.state = use->refuses(stored) ? Refusing : Outdated;
        rows.insert(host.path().text(), row);
    }
    return rows;
}

void InstanceModel::addAbsentInstances(Rows &rows) const
{
    const RolloutWatch::Reading &reading = m_rollout.reading();
    if (reading.isRunning() && m_context.catalog.progress().isComplete) {
        const QSet<QByteArray> leftOut = hostsLeftOut(*reading.rollout);
        for (const std::vector<ResourcePath> &step : reading.rollout->steps) {
            for (const ResourcePath &host : step) {
                if (!rows.contains(host.text()) && !leftOut.contains(host.text())
                    && m_context.client.readable(host.text()) == Readable::All)
                    rows.insert(host.text(), {});
            }
        }
    }
    for (const auto &report : status().unhealthy) {
        InstanceRow &row = rows[report.host];
        row.state = InstanceRow::State::Unhealthy;
        row.use.version = report.version;
        row.detail = report.detail;
    }
}

int InstanceModel::count(InstanceRow::State state) const
{
    return int(std::ranges::count(rows(), state, &InstanceRow::state));
}

qint64 InstanceModel::storedVersion() const
{
    const qsizetype row = m_context.catalog.applications().find(m_application);
    return row < 0 ? 0 : m_context.catalog.applications().at(row).updatedAt;
}

bool InstanceModel::mayReadAllHosts() const
{
    return m_context.client.readable("/srv") == Readable::All;
}

bool InstanceModel::hasPatches() const
{
    return !patchesOf(m_document).children.empty();
}

QString InstanceModel::failuresWith(qint64 version) const
{
    QStringList lines;
    for (const InstanceRow &row : rows()) {
        if (row.state == InstanceRow::State::Unhealthy && row.use.version == version)
            lines << row.name + u": "_s + stateText(row);
    }
    return joinFirst(lines, u"\n"_s, 3);
}

QVariant InstanceModel::data(const QModelIndex &index, int role) const
{
    using enum InstanceRow::State;
    if (role != Qt::DecorationRole || index.column() != Name)
        return RowModel::data(index, role);
    const Theme theme = Theme::current();
    const InstanceRow::State state = at(index.row()).state;
    if (state == Unhealthy || state == Expired)
        return symbol(u"offline"_s, theme.bad);
    return state == Healthy ? symbol(u"good"_s, theme.good) : symbol(u"warning"_s, theme.warning);
}

QString InstanceModel::stateText(const InstanceRow &row)
{
    using enum InstanceRow::State;
    switch (row.state) {
    case Unhealthy:
        //: State of an instance. %1: English text that says why, such as "HTTP status 500".
        return tr("health check failing (%1)").arg(row.detail);
    case Missing:
        //: State of an instance during a rollout.
        return tr("not registered, may be restarting");
    case Refusing:
        //: State of an instance. %1: a sentence that says why.
        return tr("refused the current version: %1").arg(instanceFailureText(row.use.refusal));
    case Expired:
        return row.isHeld ? HostModel::tr("held by the floor") : HostModel::tr("expired");
    case OutOfService:
        return HostModel::tr("out of service");
    case Outdated:
    case Healthy:
        break;
    }
    return HostModel::tr("alive");
}

QString InstanceModel::versionText(const ApplicationUse &use) const
{
    const qint64 stored = storedVersion();
    QString name = versionNameText(use.version);
    if (use.version == 0 || stored == 0)
        return name;
    if (use.version < stored)
        return u"%1 (%2)"_s.arg(HostModel::tr("old"), name);
    return u"%1 (%2)"_s.arg(use.version == stored ? HostModel::tr("current") : HostModel::tr("trying"), name);
}

QString InstanceModel::patchesText(const InstanceRow &row) const
{
    if (!row.hasHost)
        return tr("(not known)");
    QStringList names;
    for (const ConfigValue &patch :
         findPatches(m_document, patchNames(row.labels, row.name.section(u'/', 1).toStdString())))
        names << QString::fromStdString(patch.key);
    return names.join(u" + "_s);
}

} // namespace nesoi
