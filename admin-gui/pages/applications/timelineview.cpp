// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/timelineview.h"

#include "client/catalog/catalog.h"
#include "client/catalog/statuswatch.h"
#include "editing/form/documenteditor.h"
#include "editing/plan/plan.h"
#include "editing/resource/resourceeditor.h"
#include "editing/versiondiff.h"
#include "editing/versionlist.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"

#include <QPushButton>

#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

TimelineView::TimelineView(PageContext &context, ResourceEditor &editor)
    : m_context(context)
    , m_list(named("timeline", new VersionList(context.client, this)))
    , m_gaps(new Label(Label::Rank::Hint, this))
    , m_author(new Label(Label::Rank::Body, this))
    , m_failure(new Label(Label::Rank::Problem, this))
    , m_goBack(named("goBack", new QPushButton(this)))
    , m_difference(new VersionDiff(context.client, this))
{
    m_list->setSelectionMode(QAbstractItemView::SingleSelection);
    m_list->hideColumn(VersionModel::Resource);
    m_list->showRollouts();
    QLayout *origin = boxRow(8, {{boxColumn(0, {m_author, m_failure}), 1}, m_goBack});
    boxColumn(4, {{m_list, 2}, m_gaps, origin, {m_difference, 3}}, this)->setContentsMargins(0, 10, 0, 0);
    //: Title of a tab: the changes and rollouts of an application.
    editor.views().addPage(this, [] { return tr("History"); });
    connect(&editor, &ResourceEditor::pathChanged, this, [this, &editor] {
        m_hasUserChosen = false;
        if (editor.path())
            m_list->setPath(editor.path()->text());
    });
    onEvents(*this, {QEvent::Show}, [this] { m_hasUserChosen = false; });
    onEvents(*m_list, {QEvent::KeyPress}, [this] { m_hasUserChosen = true; });
    connect(m_list, &VersionList::pressed, this, [this] { m_hasUserChosen = true; });
    connect(m_list, &VersionList::summaryChanged, this, [this] {
        const bool isWhole = m_list->isComplete() && m_list->caveats().isEmpty();
        m_gaps->showText(isWhole && m_list->rows().rowCount() > 0 ? QString() : m_list->summary());
        selectNewest();
    });
    connect(m_list, &VersionList::selectionRead, this, &TimelineView::showDifference);
    connect(&editor, &ResourceEditor::schemaChanged, this, &TimelineView::showDifference);
    connect(&editor, &ResourceEditor::read, this, &TimelineView::showSelection);
    connect(m_goBack, &QPushButton::clicked, this, &TimelineView::goBack);
    keepTranslated(*this, [this] { showSelection(); });
}

bool TimelineView::isStored(const ShownVersion &change) const
{
    const qsizetype row = m_context.catalog.applications().find(change.path.name());
    return !change.rollout && row >= 0 && m_context.catalog.applications().at(row).updatedAt == change.updatedAt;
}

/// The selection follows new rows, unless the user has moved it.
void TimelineView::selectNewest()
{
    if (m_list->rows().rowCount() > 0 && !m_hasUserChosen)
        m_list->setCurrentIndex(m_list->rows().index(0, 0));
}

void TimelineView::showDifference()
{
    m_difference->clear(); // The previous difference must not stand below another author.
    for (const ShownVersion &change : m_list->selectedVersions())
        m_difference->showChange(change);
    showSelection();
}

void TimelineView::showSelection()
{
    const QList<ShownVersion> selected = m_list->selectedVersions();
    if (selected.isEmpty()) {
        for (QWidget *part : QWidgetList{m_author, m_failure, m_goBack})
            part->hide();
        return;
    }
    const ShownVersion &change = selected.first();
    QStringList origin{VersionModel::titleText(change), change.reason.simplified()};
    origin.removeAll(QString());
    m_author->showText(origin.join(u" · "_s));
    m_failure->showText(change.rollout ? VersionModel::causeText(change) : QString());
    const bool undoes = isStored(change);
    const bool hasTarget = undoes ? change.kind == ShownVersion::Kind::Replaced : !change.restorable().isEmpty();
    m_goBack->setText(undoes ? tr("Undo…") : tr("Restore…"));
    m_goBack->setVisible(!change.rollout && hasTarget && m_context.client.mayWrite(change.path));
}

void TimelineView::goBack()
{
    const ShownVersion change = m_list->selectedVersions().constFirst();
    const AttentionReport &status = StatusWatch::of(m_context.client).report();
    Plan plan = isStored(change)
        ? undoPlan({.path = change.path, .etag = change.etag, .before = change.replaces}, status)
        : restorePlan(change.path, change.restorable());
    if (change.updatedAt == status.workingVersionOf(change.path.text()))
        plan = workingVersionPlan(change.path, status);
    plan.changed = [this] { m_hasUserChosen = false; };
    plan.schemas = m_difference->schemas();
    review(PlanTarget::of(m_context), std::move(plan), *this);
}

} // namespace nesoi
