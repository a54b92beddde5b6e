// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/instancesline.h"

#include "editing/resource/resourceeditor.h"
#include "editing/resource/resourceheader.h"
#include "pages/applications/instancemodel.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"

namespace nesoi
{

InstancesLine::InstancesLine(ResourceEditor &editor, const InstanceModel &instances)
    : QWidget(&editor)
    , m_instances(instances)
    , m_health(named("health", new Label(Label::Rank::Hint, this)))
    , m_versions(named("runningVersions", new Label(Label::Rank::Hint, this)))
{
    m_health->setWordWrap(false);
    boxRow(18, {m_health, {m_versions, 1}}, this);
    editor.findChild<ResourceHeader *>()->layout()->addWidget(this);
    connect(&instances, &InstanceModel::changed, this, &InstancesLine::refresh);
    keepTranslated(*this, [this] { refresh(); });
}

void InstancesLine::refresh()
{
    const AttentionReport &report = m_instances.report();
    const bool isRead = report.phase == AttentionReport::Phase::Read;
    if (isRead && m_instances.total() > 0) {
        showHealth();
        showVersions();
        return;
    }
    m_health->setRank(Label::Rank::Hint);
    m_health->setText(isRead && report.gaps.isEmpty() ? tr("No instance is in service")
                                                      : tr("Health and running version unknown"));
    m_versions->clear();
}

void InstancesLine::showHealth()
{
    const int healthy = m_instances.count(&InstanceRow::serves);
    const QString text = tr("%L1 of %Ln instance(s) healthy", nullptr, m_instances.total()).arg(healthy);
    //: %1: such as "2 of 3 instances healthy".
    m_health->setText(m_instances.report().gaps.isEmpty() ? text : tr("%1, as far as known").arg(text));
    if (m_instances.report().isDown)
        m_health->setRank(Label::Rank::Problem);
    else
        m_health->setRank(healthy < m_instances.total() ? Label::Rank::Warning : Label::Rank::Hint);
}

void InstancesLine::showVersions()
{
    const int stored = m_instances.count(&InstanceRow::hasStoredVersion);
    const int trying = m_instances.count(VersionStatus::Candidate);
    //: %1 and %2: numbers of instances.
    QString text = tr("Stored version on %L1 of %L2").arg(stored).arg(m_instances.total());
    if (const int unconfirmed = m_instances.count(VersionStatus::Unconfirmed); unconfirmed > 0)
        //: %1: such as "Stored version on 2 of 3".
        text = tr("%1, %Ln unconfirmed", nullptr, unconfirmed).arg(text);
    if (const int refused = m_instances.count(VersionStatus::Refused); refused > 0)
        //: %1: such as "Stored version on 2 of 3".
        text = tr("%1, %Ln refused", nullptr, refused).arg(text);
    if (trying > 0)
        //: %1: such as "Stored version on 2 of 3".
        text = tr("%1, %Ln in a rollout", nullptr, trying).arg(text);
    m_versions->setText(text);
    m_versions->setRank(stored + trying < m_instances.total() ? Label::Rank::Warning : Label::Rank::Hint);
}

} // namespace nesoi
