// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/runningdiff.h"

#include "common/files/formats/format.h"
#include "editing/resource/resourceeditor.h"
#include "pages/applications/instancemodel.h"
#include "pages/applications/rolloutview.h"
#include "shell/look/controls.h"
#include "store/entitytag.h"

#include <algorithm>

namespace nesoi
{

RunningDiff::RunningDiff(ClusterClient &client, const ResourceEditor &editor, const InstanceModel &instances,
                         const RolloutView &rollout, QWidget *parent)
    : VersionDiff(client, parent)
    , m_client(client)
    , m_editor(editor)
    , m_instances(instances)
    , m_rollout(rollout)
{
    connect(&editor, &ResourceEditor::schemaChanged, this, &RunningDiff::refresh);
    onEvents(*this, {QEvent::Show}, [this] { refresh(); });
    onEvents(*this, {QEvent::LanguageChange}, [this] { m_shown.clear(); });
}

bool RunningDiff::exists() const
{
    const bool hasRollout = !m_rollout.isHidden() && !m_rollout.watch().reading().candidate.isNull();
    return !m_rollout.stored().text.isNull() && (hasRollout || earlierVersion() > 0);
}

qint64 RunningDiff::earlierVersion() const
{
    const RolloutWatch::Reading &reading = m_rollout.watch().reading();
    if (!m_editor.path() || reading.isRunning() || reading.isWaiting())
        return 0;
    if (const qint64 working = StatusWatch::of(m_client).report().workingVersionOf(m_editor.path()->text()))
        return working;
    qint64 newest = 0;
    for (const InstanceRow &row : m_instances.rows()) {
        if (row.serves() && row.counts() && !row.hasStoredVersion() && row.version < row.storedVersion)
            newest = std::max(newest, row.version);
    }
    return newest;
}

void RunningDiff::refresh()
{
    if (!isVisible() || !exists())
        return;
    const RolloutWatch::Reading &reading = m_rollout.watch().reading();
    const qint64 earlier = earlierVersion();
    const QByteArrayList wanted{m_rollout.stored().etag, m_editor.schema(), QByteArray::number(earlier), reading.base,
                                reading.candidate};
    if (m_shown == wanted)
        return;
    m_shown = wanted;
    m_request.cancel();
    clear();
    if (earlier > 0)
        showEarlier(earlier);
    else
        showRollout();
}

void RunningDiff::showRollout()
{
    const RolloutWatch::Reading &reading = m_rollout.watch().reading();
    const bool hasBase = !reading.base.isNull();
    showTexts(*m_editor.path(), {hasBase ? reading.base : m_rollout.stored().text, reading.candidate},
              {hasBase ? tr("Before") : tr("Now"), tr("With the rollout")}, m_editor.schema());
}

/// Instances name a version by its time, but the history needs its ETag.
void RunningDiff::showEarlier(qint64 version)
{
    const ResourcePath path = *m_editor.path();
    const QByteArray next = entityTag(RecordVersion{HybridTime::fromMicroseconds(version + 1), {}});
    const ApiRequest request{.path = path.text() + "/history", .query = {{"before", next}, {"limit", "1"}}};
    m_request = m_client.send(request, this, [=, this](const ApiResponse &response) {
        const ConfigValue found = response.ok() ? parseResponse(asStd(response.body)) : ConfigValue();
        const QByteArray etag = found.children.empty() ? QByteArray() : toByteArray(found.children[0].at("etag").text);
        const bool works = version == StatusWatch::of(m_client).report().workingVersionOf(path.text());
        //: Titles of two versions of a configuration. %1: the name of the version, such as 3f9c2ab.
        const QString title = works ? tr("Works (%1)") : tr("Running (%1)");
        compare(path, {etag, currentVersion},
                {title.arg(versionNameText(version)),
                 tr("Stored (%1)").arg(versionNameText(m_rollout.stored().updatedAt))});
    });
}

} // namespace nesoi
