// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/instancemodel.h"

#include "client/catalog/policywatch.h"
#include "common/api/rollouts/rolloutwaves.h"
#include "common/files/formats/format.h"
#include "common/files/patches/instanceconfig.h"
#include "common/files/patches/patches.h"
#include "common/text/names.h"
#include "editing/resource/resourceeditor.h"
#include "models/hostmodel.h"
#include "pages/applications/rolloutwatch.h"
#include "shell/look/symbol.h"
#include "shell/look/theme.h"

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

QIcon instanceIcon(const InstanceRow &row)
{
    const Theme theme = Theme::current();
    if (!row.state || !row.counts())
        return symbol(u"idle"_s, theme.mutedText);
    if (row.state == InstanceState::Starting || row.state == InstanceState::Restarting)
        return symbol(u"retry"_s, theme.info);
    if (!row.serves())
        return symbol(u"error"_s, theme.bad);
    return row.hasConditions ? symbol(u"warning"_s, theme.warning) : symbol(u"good"_s, theme.good);
}

} // namespace

InstanceModel::InstanceModel(const PageContext &context, ResourceEditor &editor, const RolloutWatch &rollout)
    : RowModel(&editor)
    , m_policies(PolicyWatch::of(context.client))
    , m_rollout(rollout)
    , m_watch(context.client, StatusWatch::Route::Instances)
{
    addColumns();
    connect(&editor, &ResourceEditor::pathChanged, this, [this, &editor] {
        m_path = editor.path() ? editor.path()->text() : QByteArray();
        m_document = {};
        m_watch.follow(editor.path() ? std::optional(m_path) : std::nullopt);
    });
    connect(&editor, &ResourceEditor::read, this, [this](const ResourceSnapshot &now) {
        m_document = now.text.contains("\"for\"") ? parseJsonOrNull(asStd(now.text)) : ConfigValue();
        refresh();
    });
    connect(&m_watch, &StatusWatch::changed, this, &InstanceModel::refresh);
    connect(&m_policies, &PolicyWatch::changed, this, &InstanceModel::refresh);
    connect(&rollout, &RolloutWatch::changed, this, &InstanceModel::refresh);
}

void InstanceModel::addColumns()
{
    using Row = InstanceRow;
    //: Title of a column: a data centre, for example.
    addColumn({.title = QT_TR_NOOP("Site"), .text = &Row::site, .toolTip = [](const Row &row) {
                   return QString::fromUtf8(row.labels.join(", "));
               }});
    addColumn({QT_TR_NOOP("Instance"), &Row::name});
    addColumn({.title = QT_TR_NOOP("State"), .text = stateText, .toolTip = [](const Row &row) {
                   //: %1: date and time.
                   return tr("Since %1").arg(timeText(row.since));
               }});
    //: Title of a column: the version of a configuration that an instance runs.
    addColumn({.title = QT_TR_NOOP("Version"), .text = versionText, .toolTip = [](const Row &row) {
                   return timeText(row.version);
               }});
    //: Title of a column: the entries of the field “for” that apply to an instance.
    addColumn({QT_TR_NOOP("Patches"), [this](const Row &row) { return patchesText(row); }});
    //: Title of a column: why an instance has its state or its version.
    addColumn({QT_TR_NOOP("Reason"), reasonText});
}

/// Only waves say which labels are sites. Without them, the first label of an instance stands for its site.
void InstanceModel::refresh()
{
    const std::optional<Rollout> &rollout = m_rollout.reading().rollout;
    const Policy *policy = m_policies.find(m_path);
    WaveLabels waves = WaveLabels::parse(rollout ? rollout->waves.labels : std::string());
    if (waves.entries.empty() && policy)
        waves = WaveLabels::parse(asStd(policy->waves));
    QList<InstanceRow> fresh = report().instances;
    for (InstanceRow &row : fresh)
        row.site = row.siteIn(waves);
    std::ranges::sort(fresh, {}, &InstanceRow::key);
    m_rowsByName.clear();
    for (qsizetype row = 0; row < fresh.size(); ++row)
        m_rowsByName.insert(fresh.at(row).name, row);
    m_rows.replace(0, m_rows.size(), std::move(fresh));
    if (rowCount() > 0) // Sites also depend on the row above, and patches on the application.
        Q_EMIT dataChanged(index(0, Site), index(rowCount() - 1, Patches));
    Q_EMIT changed();
}

const InstanceRow *InstanceModel::find(QByteArrayView host) const
{
    const qsizetype row = m_rowsByName.value(QString::fromLatin1(host).section(u'/', 2), -1);
    return row < 0 ? nullptr : &at(int(row));
}

int InstanceModel::count(const std::function<bool(const InstanceRow &)> &condition) const
{
    return int(std::ranges::count_if(rows(), [&](const InstanceRow &row) { return row.counts() && condition(row); }));
}

int InstanceModel::count(VersionStatus status) const
{
    return count([status](const InstanceRow &row) { return row.status == status && !row.isDead(); });
}

bool InstanceModel::hasPatches() const
{
    return !patchesOf(m_document).children.empty();
}

QVariant InstanceModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const InstanceRow &row = at(index.row());
    if (index.column() == Site && role == Qt::AccessibleTextRole)
        return row.site;
    if (index.column() == Site && role == Qt::DisplayRole && index.row() > 0 && at(index.row() - 1).site == row.site)
        return QString();
    if (index.column() == Name && role == Qt::DecorationRole)
        return instanceIcon(row);
    if (index.column() == Version && role == Qt::ForegroundRole && row.isDead())
        return Theme::current().mutedText;
    if (index.column() == Version && role == Qt::ForegroundRole && !row.hasStoredVersion())
        return row.status == VersionStatus::Candidate ? Theme::current().info : Theme::current().warning;
    return RowModel::data(index, role);
}

QString InstanceModel::stateText(const InstanceRow &row)
{
    const std::array<QString, instanceStateNames.size()> texts{
        //: State of an instance: it has no configuration yet.
        tr("waiting"), tr("starting"),
        //: State of an instance: it is healthy, and gets requests.
        tr("serving"), tr("unhealthy"), tr("restarting"), tr("crashed"), tr("stopped"),
        //: State of an instance: its heartbeats have stopped.
        tr("silent"), tr("token refused"), HostModel::tr("out of service")};
    return row.state ? texts.at(size_t(*row.state)) : tr("unknown");
}

QString InstanceModel::versionText(const InstanceRow &row)
{
    //: These are about the version of a configuration that an instance runs. %1: its name, such as 3f9c2ab.
    const std::array<QString, versionStatusNames.size()> texts{
        tr("stored (%1)"), tr("unconfirmed (%1)"), tr("trying (%1)"), tr("old (%1)"), tr("old (%1)"), u"%1"_s};
    if (row.version == 0)
        //: The version of an instance that has no configuration.
        return tr("none");
    return (row.status ? texts.at(size_t(*row.status)) : u"%1"_s).arg(versionNameText(row.version));
}

QString InstanceModel::reasonText(const InstanceRow &row)
{
    //: These say why an instance has no configuration.
    const std::array<QString, waitCauseNames.size()> waits{tr("It is still reading the application."),
                                                           tr("The application does not exist."),
                                                           tr("Its token may not read the application."),
                                                           tr("It cannot get a secret."),
                                                           {}};
    QStringList sentences = row.reasons;
    if (row.waitCause && sentences.isEmpty())
        sentences << waits.at(size_t(*row.waitCause));
    if (row.status == VersionStatus::Refused && !row.refusal.cause.name().empty())
        sentences.insert(row.serves() ? 0 : sentences.size(), instanceFailureText(row.refusal)); // The cause first
    else if (row.status == VersionStatus::Unconfirmed)
        sentences << tr("Its file is current, but its program was not restarted or signalled.");
    if (!row.isTrusted)
        sentences << tr("Its token may not read the application.");
    sentences.removeDuplicates();
    return sentences.join(u' ').trimmed();
}

QString InstanceModel::patchesText(const InstanceRow &row) const
{
    QStringList names;
    for (const ConfigValue &patch :
         findPatches(m_document, patchNames(row.labels, row.name.section(u'/', 1).toStdString())))
        names << QString::fromStdString(patch.key);
    return names.join(u" + "_s);
}

} // namespace nesoi
