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
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"

#include <QHeaderView>
#include <QMap>
#include <QProgressBar>
#include <QPushButton>
#include <QSplitter>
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
    , m_showsDifference(named("showDifference", new QPushButton(this)))
    , m_hurry(named("hurry", new QPushButton(this)))
    , m_turnsText(new Label(Label::Rank::Body, this))
    , m_turns(new QProgressBar(this))
    , m_list(new QTreeView(this))
    , m_reason(named("instanceReason", new Label(Label::Rank::Body, this)))
    , m_difference(new RunningDiff(context.client, editor, instances, rollout, this))
    , m_caveat(new Label(Label::Rank::Hint, this))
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
    connect(m_list->header(), &QHeaderView::sectionResized, this, &InstancesTab::showReason);
    connect(m_list->selectionModel(), &QItemSelectionModel::selectionChanged, this, &InstancesTab::showReason);
}

void InstancesTab::createLayout()
{
    m_turns->setTextVisible(false);
    m_showsDifference->setCheckable(true);
    auto *instances = new QWidget(this);
    boxColumn(4, {{m_list, 1}, m_reason}, instances);
    auto *splitter = new QSplitter(Qt::Vertical, this);
    splitter->setChildrenCollapsible(false);
    splitter->addWidget(instances);
    splitter->addWidget(m_difference);
    splitter->setSizes({1000, 1500}); // Only the proportions count.
    boxColumn(6,
              {m_problems,
               &m_rollout,
               boxRow(12, {{m_turnsText, 2}, {m_turns, 1}}),
               boxRow(8, {m_restore, m_showsDifference, m_hurry, freeSpace}),
               {splitter, 1},
               m_caveat},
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
    connect(&m_editor, &ResourceEditor::policyChanged, this, &InstancesTab::showTurns);
    connect(m_showsDifference, &QPushButton::toggled, this, &InstancesTab::showDifference);
    connect(m_hurry, &QPushButton::clicked, this, &InstancesTab::hurry);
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
    //: Button: gives a change to all instances at once, instead of one after the other.
    m_hurry->setText(tr("Hurry…"));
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
    m_caveat->showText(caveat());
    m_editor.views().showTitles();
    showProblems();
    showTurns();
    showReason();
    showDifference();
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
    QStringList sentences{lostSitesText()};
    if (!problems.isEmpty()) {
        AttentionEntry worst = problems.first();
        worst.details.remove(u"action"); // The list has it for each instance.
        const QString subject = worst.path == path() ? QString() : QString(StatusTexts::subject(worst) + u": "_s);
        sentences << subject + StatusTexts::describe(worst).summary;
    }
    if (problems.size() > 1)
        //: After the worst problem of an application. “Overview” is a page.
        sentences << tr("See the Overview for more.");
    const bool isCritical = !problems.isEmpty() && problems.first().severity == AttentionEntry::Severity::Critical;
    m_problems->setRank(isCritical ? Label::Rank::Problem : Label::Rank::Warning);
    m_problems->showText(sentences.join(u' ').trimmed());
    m_restore->setVisible(status.workingVersionOf(path()) > 0 && m_context.client.mayWrite(*m_editor.path()));
}

/// Names the sites in which all instances are dead or unhealthy, unless that is true of the whole application.
QString InstancesTab::lostSitesText() const
{
    const QStringList lost = findLostSites(m_instances.rows(), &InstanceRow::site);
    //: %1: names of sites, such as data centres.
    const QString text = tr("%Ln site(s) without a live instance: %1.", nullptr, int(lost.size()));
    return lost.isEmpty() || m_instances.report().isDown ? QString() : text.arg(joinFirst(lost, u", "_s, 3));
}

void InstancesTab::showTurns()
{
    const auto count = [this](TurnState turn) {
        return m_instances.count([turn](const InstanceRow &row) { return row.turn == turn && !row.isDead(); });
    };
    const int waiting = count(TurnState::Waiting);
    const int trying = count(TurnState::Trying) + count(TurnState::Retrying);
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
    m_hurry->setVisible(waiting + count(TurnState::Held) > 0 && m_editor.mayWriteInEmergency());
}

/// Repeats a reason for which its column is too narrow: that of the selected instance, or else the first one.
void InstancesTab::showReason()
{
    constexpr int maxMeasuredRows = 100;
    const QModelIndexList selected = m_list->selectionModel()->selectedRows();
    const int first = selected.isEmpty() ? 0 : selected.first().row();
    const int end = selected.isEmpty() ? maxMeasuredRows : first + 1;
    for (int row = first; row < std::min(end, m_instances.rowCount()); ++row) {
        const QModelIndex reason = m_instances.index(row, InstanceModel::Reason);
        if (m_list->sizeHintForIndex(reason).width() > m_list->columnWidth(InstanceModel::Reason))
            return m_reason->showText(m_instances.at(row).name + u": "_s + reason.data().toString());
    }
    m_reason->hide();
}

void InstancesTab::showDifference()
{
    const bool isShown = m_showsDifference->isChecked();
    //: Button: shows or hides how two versions of a configuration differ.
    m_showsDifference->setText(isShown ? tr("Hide Difference") : tr("Show Difference"));
    m_showsDifference->setVisible(m_difference->exists());
    m_difference->setVisible(m_difference->exists() && isShown);
    m_difference->refresh();
}

void InstancesTab::hurry()
{
    QStringList risks;
    if (m_instances.count([](const InstanceRow &row) { return row.turn == TurnState::Held; }) > 0)
        risks << tr("This version has failed on its canaries. If it is bad, the whole service will fail.");
    if (const RolloutWatch::Reading &reading = m_rollout.watch().reading(); reading.isRunning() || reading.isWaiting())
        risks << PlanEffects::tr("This ends the rollout that is running or waiting for this application.");
    review(PlanTarget::of(m_context), RolloutPlans::hurry(*m_editor.path(), m_rollout.stored(), risks), *this);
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
