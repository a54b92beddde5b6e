// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/statusview.h"

#include "client/catalog/catalog.h"
#include "editing/form/documenteditor.h"
#include "editing/places.h"
#include "editing/plan/plan.h"
#include "editing/plan/planeffects.h"
#include "editing/resource/resourceeditor.h"
#include "editing/rightsnotice.h"
#include "editing/versiondiff.h"
#include "editing/versionlist.h"
#include "models/statustexts.h"
#include "pages/applications/instancemodel.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"
#include "shell/look/symbol.h"
#include "shell/look/theme.h"

#include <QHeaderView>
#include <QPushButton>
#include <QSplitter>

#include <algorithm>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

StatusView::StatusView(PageContext &context, ResourceEditor &editor, InstanceModel &instances)
    : m_context(context)
    , m_editor(editor)
    , m_instances(instances)
    , m_problems(new Label(Label::Rank::Warning, this))
    , m_caveat(new Label(Label::Rank::Hint, this))
    , m_list(new QTreeView(this))
    , m_timeline(named("timeline", new VersionList(context.client, this)))
    , m_gaps(new Label(Label::Rank::Hint, this))
    , m_author(new Label(Label::Rank::Body, this))
    , m_failure(new Label(Label::Rank::Problem, this))
    , m_goBack(named("goBack", new QPushButton(this)))
    , m_difference(new VersionDiff(context.client, this))
{
    createLayout();
    connectSignals();
    onEvents(*this, {QEvent::Show}, [this] {
        forgetSelection();
        refresh();
    });
    keepTranslated(*this, [this] {
        m_list->setAccessibleName(tr("Instances"));
        m_instances.retranslate();
        refresh();
    });
}

void StatusView::createLayout()
{
    m_list->setModel(&m_instances);
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setAllColumnsShowFocus(true);
    m_list->header()->setResizeContentsPrecision(0);
    m_list->header()->setMaximumSectionSize(200);
    m_list->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_list->header()->setSectionResizeMode(InstanceModel::Status, QHeaderView::Stretch);
    m_timeline->setSelectionMode(QAbstractItemView::SingleSelection);
    m_timeline->hideColumn(VersionModel::Resource);
    m_timeline->showRollouts();
    auto *change = new QWidget(this);
    boxColumn(2, {m_gaps, boxRow(8, {{boxColumn(0, {m_author, m_failure}), 1}, m_goBack}), {m_difference, 1}}, change);
    auto *splitter = named("status", new QSplitter(Qt::Vertical, this));
    splitter->setChildrenCollapsible(false);
    for (QWidget *part : QWidgetList{m_list, m_timeline, change})
        splitter->addWidget(part);
    splitter->setSizes({1300, 1300, 2400}); // Only the proportions count.
    boxColumn(6, {m_problems, m_caveat, {splitter, 1}}, this)->setContentsMargins(0, 10, 0, 0);
    //: Title of a tab: the health, the instances and the latest changes of an application.
    m_editor.views().addPage(this, [] { return tr("Status"); });
}

void StatusView::connectSignals()
{
    connect(&m_editor, &ResourceEditor::pathChanged, this, [this] {
        forgetSelection();
        if (m_editor.path())
            m_timeline->setPath(m_editor.path()->text());
    });
    connect(&m_instances, &InstanceModel::changed, this, &StatusView::refresh);
    connect(m_timeline, &VersionList::summaryChanged, this, [this] {
        const bool isWhole = m_timeline->isComplete() && m_timeline->caveats().isEmpty();
        m_gaps->showText(isWhole && m_timeline->rows().rowCount() > 0 ? QString() : m_timeline->summary());
        selectLatest();
    });
    connect(m_timeline, &VersionList::pressed, this, [this] { m_hasUserChosen = true; });
    onEvents(*m_timeline, {QEvent::KeyPress}, [this] { m_hasUserChosen = true; });
    const auto showDifference = [this] {
        m_difference->clear(); // The previous difference must not stand below another author.
        for (const ShownVersion &change : m_timeline->selectedVersions())
            m_difference->showChange(change);
        showSelection();
    };
    connect(m_timeline, &VersionList::selectionRead, this, showDifference);
    connect(&m_editor, &ResourceEditor::schemaChanged, this, showDifference);
    connect(m_goBack, &QPushButton::clicked, this, &StatusView::goBack);
    connect(m_list, &QTreeView::activated, this, [this](const QModelIndex &index) {
        const InstanceRow &row = m_instances.at(index.row());
        m_context.open(
            {pageId::services, row.hasHost ? QString(u"/srv/"_s + row.name) : QString::fromLatin1(row.servicePath())});
    });
}

void StatusView::refresh()
{
    const QStringList lines = problems();
    const bool warns = !lines.isEmpty() || m_instances.count(InstanceRow::State::Unhealthy) > 0
        || !m_instances.status().pathsOf({StatusType::VersionRefused}).isEmpty();
    m_editor.views().setTabIcon(m_editor.views().indexOf(this),
                                warns ? symbol(u"warning"_s, Theme::current().warning) : QIcon());
    m_problems->showText(joinFirst(lines, u"\n"_s, 3));
    showInstances();
    selectLatest();
    showSelection();
}

/// Returns the problems that neither the instances nor the timeline show.
QStringList StatusView::problems() const
{
    QSet<QByteArray> services;
    for (const InstanceRow &row : m_instances.rows())
        services << row.servicePath();
    QStringList lines;
    for (const AttentionEntry &entry : StatusWatch::of(m_context.client).report().entries) {
        if ((entry.type == StatusType::FloorHolding || entry.type == StatusType::TokenRefused)
            && services.contains(entry.path))
            lines << StatusTexts::subject(entry) + u": "_s + StatusTexts::describe(entry).summary;
    }
    const QList inTimeline{StatusType::VersionRefused, StatusType::RolloutRolledBack, StatusType::ProposalFailed};
    for (const AttentionEntry &entry : m_instances.status().entries) {
        if (entry.isProblem() && !entry.isOneOf(inTimeline))
            lines << StatusTexts::describe(entry).summary;
    }
    return lines;
}

/// Returns why instances may be missing from the list.
QString StatusView::caveat() const
{
    if (QString rights = RightsNotice::text(m_context.client, "/srv"); !rights.isEmpty())
        return rights;
    if (m_context.client.status().hasOldNodes())
        return tr("Unhealthy instances may be missing here. Upgrade all nodes to release 0.4.0 or later.");
    if (!m_context.catalog.progress().isComplete)
        return tr("Reading hosts…");
    if (m_instances.rowCount() > 0 || !m_editor.path())
        return {};
    //: %1: a command.
    return tr("No instance is registered. Start one with: %1")
        .arg(u"nesoi run --app %1=FILE --srv SERVICE …"_s.arg(QString::fromLatin1(m_editor.path()->name())));
}

void StatusView::showInstances()
{
    const auto hasLabels = [](const InstanceRow &row) { return !row.labels.isEmpty(); };
    m_caveat->showText(caveat());
    m_list->setVisible(m_instances.rowCount() > 0);
    m_list->setColumnHidden(InstanceModel::Labels, std::ranges::none_of(m_instances.rows(), hasLabels));
    m_list->setColumnHidden(InstanceModel::Patches, !m_instances.hasPatches());
}

bool StatusView::isStored(const ShownVersion &change) const
{
    return !change.rollout && change.updatedAt == m_instances.storedVersion();
}

bool StatusView::isBlamed(const ShownVersion &change) const
{
    return !change.rollout && std::ranges::any_of(m_instances.status().entries, [&change](const AttentionEntry &entry) {
        return entry.timeIn(u"changed_at") == change.updatedAt && entry.timeIn(u"working_version") > 0;
    });
}

QString StatusView::failureOf(const ShownVersion &change) const
{
    if (change.rollout)
        return VersionModel::causeText(change);
    const AttentionReport &status = m_instances.status();
    for (const AttentionEntry &entry : status.entries) {
        if (entry.type == StatusType::VersionRefused
            && (isBlamed(change) || (status.instances && status.instances->version == change.updatedAt)))
            return StatusTexts::describe(entry).summary;
    }
    const auto count = std::ranges::count_if(
        status.unhealthy, [&change](const auto &report) { return report.version == change.updatedAt; });
    return count == 0 ? QString() : tr("This version runs on %Ln unhealthy instance(s).", nullptr, int(count));
}

void StatusView::forgetSelection()
{
    m_suggested.clear();
    m_hasUserChosen = false;
}

/// Selects the first failing change, or else the newest row. A row that the user has chosen stays selected.
void StatusView::selectLatest()
{
    const int count = m_timeline->rows().rowCount();
    if (count == 0 || m_hasUserChosen)
        return;
    int row = 0;
    while (row < count && !isStored(m_timeline->version(row)))
        ++row;
    if (row == count || failureOf(m_timeline->version(row)).isEmpty())
        row = 0;
    for (int earlier = row; earlier < count; ++earlier) {
        if (isBlamed(m_timeline->version(earlier)))
            row = earlier;
    }
    if (const QByteArray etag = m_timeline->version(row).etag; std::exchange(m_suggested, etag) != etag)
        m_timeline->setCurrentIndex(m_timeline->rows().index(row, 0));
}

void StatusView::showSelection()
{
    const QList<ShownVersion> selected = m_timeline->selectedVersions();
    if (selected.isEmpty()) {
        for (QWidget *part : QWidgetList{m_author, m_failure, m_goBack})
            part->hide();
        return;
    }
    const ShownVersion &change = selected.first();
    QStringList origin{shortTimeText(change.updatedAt), change.by, change.reason.simplified()};
    origin.removeAll(QString());
    m_author->showText(origin.join(u" · "_s));
    m_failure->showText(failureOf(change));
    const bool undoes = isStored(change) || isBlamed(change);
    const bool hasTarget = undoes ? change.kind == ShownVersion::Kind::Replaced : !change.restorable().isEmpty();
    m_goBack->setText(undoes ? tr("Undo…") : tr("Restore…"));
    m_goBack->setVisible(!change.rollout && hasTarget && m_context.client.mayWrite(change.path));
}

void StatusView::goBack()
{
    const ShownVersion change = m_timeline->selectedVersions().constFirst();
    Plan plan = isStored(change) || isBlamed(change)
        ? undoPlan({.path = change.path, .etag = change.etag, .before = change.replaces},
                   StatusWatch::of(m_context.client).report())
        : restorePlan(change.path, change.restorable());
    // A policy makes this a rollout, which unhealthy instances cannot try.
    const AttentionReport &status = m_instances.status();
    plan.delivery.allowsUntested |= !status.unhealthy.isEmpty() && status.instances && status.instances->total == 0;
    plan.changed = [this] { forgetSelection(); };
    plan.schemas = m_difference->schemas();
    review(PlanTarget::of(m_context), std::move(plan), *this);
}

} // namespace nesoi
