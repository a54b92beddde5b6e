// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/instancesline.h"

#include "client/catalog/catalog.h"
#include "editing/resource/resourceeditor.h"
#include "editing/resource/resourceheader.h"
#include "models/statustexts.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/label.h"

#include <QLocale>

namespace nesoi
{

InstancesLine::InstancesLine(const PageContext &context, ResourceEditor &editor)
    : QWidget(&editor)
    , m_catalog(context.catalog)
    , m_editor(editor)
    , m_watch(context.client)
    , m_plain(new Label(Label::Rank::Hint, this))
    , m_warning(new Label(Label::Rank::Warning, this))
{
    boxColumn(0, {m_plain, m_warning}, this);
    editor.findChild<ResourceHeader *>()->layout()->addWidget(this);
    connect(&editor, &ResourceEditor::pathChanged, this,
            [this] { m_watch.follow(m_editor.path() ? std::optional(m_editor.path()->text()) : std::nullopt); });
    connect(&m_watch, &StatusWatch::changed, this, &InstancesLine::refresh);
    connect(&m_catalog, &Catalog::changed, this, [this](const ChangeEvent &event) {
        if (event.path == m_editor.path())
            refresh();
    });
    const StatusWatch &all = StatusWatch::of(context.client);
    connect(&all, &StatusWatch::changed, this,
            [this, &all] { setVisible(all.report().phase != AttentionReport::Phase::Unsupported); });
    keepTranslated(*this, [this] { refresh(); });
}

void InstancesLine::refresh()
{
    const AttentionReport &report = m_watch.report();
    QString text = StatusTexts::caveat(report);
    bool isRefused = false;
    if (report.phase == AttentionReport::Phase::Read && report.instances && m_editor.path()) {
        // The status may lag behind a write. Its numbers are then about the version before.
        const qsizetype row = m_catalog.applications().find(m_editor.path()->name());
        const bool isCurrent = row < 0 || m_catalog.applications().at(row).updatedAt <= report.instances->version;
        text = isCurrent ? countsText(*report.instances) : StatusTexts::caveat({});
        isRefused = isCurrent && report.instances->refused > 0;
    }
    (isRefused ? m_warning : m_plain)->setText(text);
    m_plain->setVisible(!isRefused);
    m_warning->setVisible(isRefused);
}

QString InstancesLine::countsText(const AttentionReport::Instances &instances) const
{
    const bool isComplete = m_watch.report().coversResources();
    const QString caveat = StatusTexts::caveat(m_watch.report());
    if (instances.total == 0)
        return isComplete ? tr("No instance reports that it uses this application.") : caveat;
    QString text = tr("Saved version: %1 of %2 instances use it")
                       .arg(QLocale().toString(instances.current), QLocale().toString(instances.total));
    if (instances.refused > 0)
        //: %1: such as "Saved version: 0 of 1 instances use it".
        text = tr("%1, %Ln refused", nullptr, instances.refused).arg(text);
    if (instances.candidate > 0)
        //: %1: such as "Saved version: 2 of 3 instances use it".
        text = tr("%1, %Ln in a rollout", nullptr, instances.candidate).arg(text);
    return isComplete ? text : QString(text + QStringLiteral(" · ") + caveat);
}

} // namespace nesoi
