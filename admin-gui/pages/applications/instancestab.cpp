// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/instancestab.h"

#include "editing/form/documenteditor.h"
#include "editing/places.h"
#include "editing/plan/plan.h"
#include "editing/plan/planeffects.h"
#include "editing/resource/resourceeditor.h"
#include "editing/resource/statusdelegate.h"
#include "editing/rightsnotice.h"
#include "models/statustexts.h"
#include "pages/applications/instancemodel.h"
#include "pages/applications/rolloutview.h"
#include "pages/applications/runningdiff.h"
#include "pages/applications/timelineview.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"

#include <QHeaderView>
#include <QProgressBar>
#include <QPushButton>
#include <QSplitter>
#include <QToolButton>
#include <QTreeView>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

InstancesTab::InstancesTab(PageContext &context, ResourceEditor &editor, InstanceModel &instances, RolloutView &rollout)
    : m_context(context)
    , m_editor(editor)
    , m_instances(instances)
    , m_rollout(rollout)
    , m_problems(named("applicationProblems", new Label(Label::Rank::Warning, this)))
    , m_restore(named("restoreWorking", new QPushButton(this)))
    , m_turnsText(new Label(Label::Rank::Body, this))
    , m_turns(new QProgressBar(this))
    , m_list(new QTreeView(this))
    , m_difference(new RunningDiff(context.client, editor, instances, rollout, this))
    , m_timeline(new TimelineView(context, editor, this))
    , m_caveat(new Label(Label::Rank::Hint, this))
    , m_showsDifference(named("showDifference", new QToolButton(this)))
    , m_showsTimeline(named("showTimeline", new QToolButton(this)))
{
    createList();
    createLayout();
    connectSignals();
    keepTranslated(*this, [this] { retranslate(); });
}

void InstancesTab::createList()
{
    m_list->setModel(&m_instances);
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setAllColumnsShowFocus(true);
    m_list->setStyleSheet(u"QTreeView::item { padding: 2px 6px; }"_s);
    m_list->header()->setResizeContentsPrecision(0);
    m_list->header()->setMaximumSectionSize(200);
    m_list->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_list->header()->setSectionResizeMode(InstanceModel::Reason, QHeaderView::Stretch);
}

void InstancesTab::createLayout()
{
    m_turns->setTextVisible(false);
    m_showsDifference->setCheckable(true);
    m_showsTimeline->setCheckable(true);
    auto *splitter = new QSplitter(Qt::Vertical, this);
    splitter->setChildrenCollapsible(false);
    for (QWidget *part : QWidgetList{m_list, m_difference, m_timeline})
        splitter->addWidget(part);
    splitter->setSizes({1000, 1500, 3000}); // Only the proportions count.
    boxColumn(6,
              {boxRow(8, {{m_problems, 1}, m_restore}),
               &m_rollout,
               boxRow(12, {{m_turnsText, 1}, {m_turns, 1}}),
               {splitter, 1},
               boxRow(6, {{m_caveat, 1}, m_showsDifference, m_showsTimeline})},
              this)
        ->setContentsMargins(0, 10, 0, 0);
    m_editor.views().addPage(this, [this] {
        const RolloutWatch::Reading &reading = m_rollout.watch().reading();
        //: Title of a tab: the running copies of an application's program.
        return tr("Instances") + (reading.isRunning() || reading.isWaiting() ? u" ●"_s : QString());
    });
}

void InstancesTab::connectSignals()
{
    connect(&m_instances, &InstanceModel::changed, this, &InstancesTab::refresh);
    connect(&StatusWatch::of(m_context.client), &StatusWatch::changed, this, &InstancesTab::refresh);
    connect(&m_editor, &ResourceEditor::pathChanged, m_showsDifference,
            [this] { m_showsDifference->setChecked(false); });
    connect(&m_rollout, &RolloutView::wanted, this, [this] { m_editor.showTab(this); });
    connect(&m_rollout, &RolloutView::changed, this, &InstancesTab::refresh);
    for (const auto &[one, other] :
         {std::pair(m_showsDifference, m_showsTimeline), {m_showsTimeline, m_showsDifference}})
        connect(one, &QToolButton::toggled, this, [this, other = other](bool isChecked) {
            if (isChecked)
                other->setChecked(false);
            showPanes();
        });
    connect(m_restore, &QPushButton::clicked, this, [this] {
        review(PlanTarget::of(m_context),
               workingVersionPlan(*m_editor.path(), StatusWatch::of(m_context.client).report()), *this);
    });
    connect(m_list, &QTreeView::activated, this, [this](const QModelIndex &index) {
        const InstanceRow &row = m_instances.at(index.row());
        m_context.open({pageId::services, u"/srv/"_s + (row.serves() ? row.name : row.name.section(u'/', 0, 0))});
    });
}

void InstancesTab::retranslate()
{
    m_list->setAccessibleName(tr("Instances"));
    m_restore->setText(tr("Restore Working Version…"));
    //: Button: shows how two versions of a configuration differ.
    m_showsDifference->setText(tr("Difference"));
    //: Button: shows the changes and rollouts of an application.
    m_showsTimeline->setText(tr("Timeline"));
    m_instances.retranslate();
    refresh();
}

QByteArray InstancesTab::path() const
{
    return m_editor.path() ? m_editor.path()->text() : QByteArray();
}

void InstancesTab::showProblem()
{
    m_editor.showTab(this);
    if (StatusWatch::of(m_context.client).report().workingVersionOf(path()) > 0)
        m_showsDifference->setChecked(true);
}

void InstancesTab::refresh()
{
    const auto hasSite = [](const InstanceRow &row) { return !row.site.isEmpty(); };
    m_list->setColumnHidden(InstanceModel::Site, std::ranges::none_of(m_instances.rows(), hasSite));
    m_list->setColumnHidden(InstanceModel::Patches, !m_instances.hasPatches());
    m_caveat->setText(caveat());
    m_editor.views().showTitles();
    showProblems();
    showTurns();
    showPanes();
}

void InstancesTab::showProblems()
{
    using enum StatusType;
    const AttentionReport &status = StatusWatch::of(m_context.client).report();
    QList<AttentionEntry> problems = status.entriesOf(path());
    problems.removeIf([](const AttentionEntry &entry) { return !entry.isProblem(); });
    m_editor.views().setTabIcon(m_editor.views().indexOf(this),
                                problems.isEmpty() ? QIcon() : StatusLook::of(problems.first()).icon);
    if (!m_rollout.isHidden())
        problems.removeIf([](const auto &entry) { return entry.isOneOf({RolloutRolledBack, ProposalFailed}); });
    QStringList lines;
    QSet<QByteArray> services; // Each gets only its worst entry, because the list has the causes.
    for (const AttentionEntry &entry : std::as_const(problems)) {
        if (entry.path != path() && services.contains(entry.path))
            continue;
        services << entry.path;
        const QString subject = entry.path == path() ? QString() : QString(StatusTexts::subject(entry) + u": "_s);
        lines << subject + StatusTexts::describe(entry).summary;
    }
    const bool isCritical = !problems.isEmpty() && problems.first().severity == AttentionEntry::Severity::Critical;
    m_problems->setRank(isCritical ? Label::Rank::Problem : Label::Rank::Warning);
    m_problems->showText(joinFirst(lines, u"\n"_s, 3));
    m_restore->setVisible(status.workingVersionOf(path()) > 0 && m_context.client.mayWrite(*m_editor.path()));
}

void InstancesTab::showTurns()
{
    const int waiting = m_instances.count([](const InstanceRow &row) { return row.turn == TurnState::Waiting; });
    const int trying = m_instances.count(
        [](const InstanceRow &row) { return row.turn == TurnState::Trying || row.turn == TurnState::Retrying; });
    const int done = m_instances.count([](const InstanceRow &row) {
        return row.hasStoredVersion() && row.turn != TurnState::Trying && row.turn != TurnState::Retrying;
    });
    //: Instances get a change one after the other. %1, %2 and %3: their numbers.
    const QString text = tr("Taking turns: %L1 done, %L2 trying, %L3 waiting").arg(done).arg(trying).arg(waiting);
    m_turnsText->showText(waiting + trying > 0 ? text : QString());
    m_turns->setVisible(waiting + trying > 0);
    m_turns->setAccessibleName(text);
    m_turns->setMaximum(done + trying + waiting);
    m_turns->setValue(done);
}

void InstancesTab::showPanes()
{
    const bool hasDifference = m_difference->exists();
    m_showsDifference->setEnabled(hasDifference);
    m_difference->setVisible(hasDifference && m_showsDifference->isChecked());
    m_difference->refresh();
    m_timeline->setVisible(m_showsTimeline->isChecked());
}

/// Returns why instances may be missing from the list.
QString InstancesTab::caveat() const
{
    if (m_instances.report().phase == AttentionReport::Phase::Unsupported)
        return tr("This node is too old to list instances. Upgrade it to release 0.5.0 or later.");
    if (QString rights = RightsNotice::text(m_context.client, "/srv"); !rights.isEmpty())
        return rights;
    if (QString gaps = StatusTexts::caveat(m_instances.report()); !gaps.isEmpty() || m_instances.rowCount() > 0)
        return gaps;
    //: %1: a command.
    return tr("No instance is registered. Start one with: %1")
        .arg(u"nesoi run --app %1=FILE --srv SERVICE …"_s.arg(QString::fromLatin1(path()).section(u'/', 2)));
}

} // namespace nesoi
