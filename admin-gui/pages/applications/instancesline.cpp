// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/instancesline.h"

#include "client/catalog/catalog.h"
#include "editing/resource/resourceeditor.h"
#include "editing/resource/resourceheader.h"
#include "models/statustexts.h"
#include "pages/applications/instancemodel.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/label.h"

#include <QLocale>

#include <algorithm>

namespace nesoi
{

InstancesLine::InstancesLine(const PageContext &context, ResourceEditor &editor, const InstanceModel &instances)
    : QWidget(&editor)
    , m_instances(instances)
    , m_plain(new Label(Label::Rank::Hint, this))
    , m_warning(new Label(Label::Rank::Warning, this))
{
    boxColumn(0, {m_plain, m_warning}, this);
    editor.findChild<ResourceHeader *>()->layout()->addWidget(this);
    connect(&instances, &InstanceModel::changed, this, &InstancesLine::refresh);
    connect(&context.catalog, &Catalog::changed, this, [this, &editor](const ChangeEvent &event) {
        if (event.path == editor.path())
            refresh();
    });
    const StatusWatch &all = StatusWatch::of(context.client);
    connect(&all, &StatusWatch::changed, this,
            [this, &all] { setVisible(all.report().phase != AttentionReport::Phase::Unsupported); });
    keepTranslated(*this, [this] { refresh(); });
}

void InstancesLine::refresh()
{
    const AttentionReport &report = m_instances.status();
    QString text = StatusTexts::caveat(report);
    bool warns = false;
    if (report.phase == AttentionReport::Phase::Read && report.instances) {
        // The status may lag behind a write. Its numbers are then about the version before.
        const bool isCurrent = m_instances.storedVersion() <= report.instances->version;
        text = isCurrent ? countsText(*report.instances) : StatusTexts::caveat({});
        warns = isCurrent && (report.instances->refused > 0 || !report.unhealthy.isEmpty());
    }
    (warns ? m_warning : m_plain)->setText(text);
    m_plain->setVisible(!warns);
    m_warning->setVisible(warns);
}

QString InstancesLine::countsText(const AttentionReport::Instances &instances) const
{
    const bool isComplete = m_instances.status().coversResources();
    const QString caveat = StatusTexts::caveat(m_instances.status());
    // The node counts only the live instances.
    const int unhealthy = m_instances.count(InstanceRow::State::Unhealthy);
    const int total = std::max(instances.total + unhealthy,
                               m_instances.rowCount() - m_instances.count(InstanceRow::State::OutOfService));
    if (total == 0)
        return isComplete ? tr("No live instance uses this application.") : caveat;
    if (instances.total == 0 && unhealthy > 0 && isComplete)
        return tr("0 of %Ln instance(s) healthy", nullptr, total);
    QString text = tr("Saved version: %1 of %2 instances use it")
                       .arg(QLocale().toString(instances.current), QLocale().toString(total));
    if (unhealthy > 0)
        //: %1: such as "Saved version: 2 of 3 instances use it".
        text = tr("%1, %Ln unhealthy", nullptr, unhealthy).arg(text);
    if (const int expired = m_instances.count(InstanceRow::State::Expired); expired > 0)
        //: %1: such as "Saved version: 2 of 3 instances use it".
        text = tr("%1, %Ln expired", nullptr, expired).arg(text);
    if (instances.refused > 0)
        //: %1: such as "Saved version: 0 of 1 instances use it".
        text = tr("%1, %Ln refused", nullptr, instances.refused).arg(text);
    if (instances.candidate > 0)
        //: %1: such as "Saved version: 2 of 3 instances use it".
        text = tr("%1, %Ln in a rollout", nullptr, instances.candidate).arg(text);
    if (!m_instances.mayReadAllHosts())
        //: %1: such as "Saved version: 2 of 3 instances use it".
        text = tr("%1 (your token may not see all unhealthy ones)").arg(text);
    return isComplete ? text : QString(text + QStringLiteral(" · ") + caveat);
}

} // namespace nesoi
