// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/rolloutview.h"

#include "client/catalog/catalog.h"
#include "client/jobs/applicationfile.h"
#include "editing/form/documenteditor.h"
#include "editing/places.h"
#include "editing/resource/resourceeditor.h"
#include "editor/diffview.h"
#include "pages/applications/rolloutplans.h"
#include "pages/applications/rollouttexts.h"
#include "pages/services/hostlist.h"
#include "resource/application.h"
#include "shell/banner/bannerstack.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/label.h"
#include "store/entitytag.h"

#include <QAction>
#include <QPushButton>
#include <QSplitter>
#include <QTreeView>

#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

RolloutView::RolloutView(PageContext &context, ResourceEditor &editor)
    : m_context(context)
    , m_editor(editor)
    , m_watch(context.client)
    , m_start(new QAction(this))
    , m_state(new Label(Label::Rank::Heading, this))
    , m_promote(addButton(u"promote"_s, &RolloutView::promote))
    , m_abort(addButton(u"abort"_s, &RolloutView::abort))
    , m_undo(addButton(u"undoRollout"_s, &RolloutView::undo))
    , m_edit(addButton(u"editCandidate"_s, &RolloutView::editCandidate))
    , m_failure(new Label(Label::Rank::Problem, this))
    , m_details(new Label(Label::Rank::Body, this))
    , m_instances(new HostList(context.client, context.catalog, context.drafts, u"instance"_s, this))
    , m_change(new DiffView(this))
{
    createLayout();
    connectSignals();
    keepTranslated(*this, [this] { retranslate(); });
}

QPushButton *RolloutView::addButton(const QString &name, void (RolloutView::*does)())
{
    auto *button = new QPushButton(this);
    button->setObjectName(name);
    connect(button, &QPushButton::clicked, this, does);
    return button;
}

void RolloutView::createLayout()
{
    m_start->setObjectName(u"applications.rollOut"_s);
    m_state->setObjectName(u"rolloutState"_s);
    m_failure->setObjectName(u"rolloutFailure"_s);
    m_details->setObjectName(u"rolloutDetails"_s);
    m_state->setWordWrap(true);
    auto *splitter = new QSplitter(Qt::Vertical, this);
    splitter->addWidget(m_instances);
    splitter->addWidget(m_change);
    splitter->setSizes({1000, 1000});
    QLayout *top = boxRow(8, {{m_state, 1}, m_promote, m_abort, m_undo, m_edit});
    boxColumn(8, {top, m_failure, m_details, {splitter, 1}}, this)->setContentsMargins(0, 10, 0, 0);

    auto *start = new QPushButton(this);
    start->setObjectName(u"rollOut"_s);
    connect(start, &QPushButton::clicked, m_start, &QAction::trigger);
    connect(m_start, &QAction::changed, start, [this, start] {
        start->setText(m_start->iconText() + u'…');
        start->setEnabled(m_start->isEnabled());
    });
    m_editor.addButton(start);
    //: Title of a tab: giving a change to the instances of an application, step by step.
    m_editor.addTab(this, [this] { return tr("Rollout") + (m_watch.reading().isRunning() ? u" ●"_s : QString()); });
}

void RolloutView::connectSignals()
{
    connect(m_start, &QAction::triggered, this, &RolloutView::start);
    connect(&m_watch, &RolloutWatch::changed, this, &RolloutView::showState);
    connect(&m_editor, &ResourceEditor::pathChanged, this, &RolloutView::showApplication);
    connect(&m_editor, &ResourceEditor::schemaChanged, this, &RolloutView::showChange);
    connect(&m_editor.views(), &QTabWidget::currentChanged, this, &RolloutView::showState);
    connect(&m_editor, &ResourceEditor::editedChanged, this, &RolloutView::enableActions);
    connect(&m_editor, &ResourceEditor::read, this, [this](const ResourceSnapshot &now) {
        m_now = now;
        showState();
    });
    connect(&m_context.client, &ClusterClient::rightsChanged, this, &RolloutView::enableActions);
    connect(&m_context.client, &ClusterClient::statusRead, this, [this] {
        if (!m_editor.isVisible())
            return;
        m_watch.poll();
        showState(); // A host may tell only now why it has failed.
    });
    connect(&m_instances->view(), &QTreeView::activated, this, [this](const QModelIndex &row) {
        m_context.open({pageId::services, QString::fromLatin1(row.data(TableModel::PathRole).toByteArray())});
    });
}

void RolloutView::retranslate()
{
    //: Gives the edited configuration to the instances, step by step.
    m_start->setText(tr("Roll &Out…"));
    //: Ends a rollout early and gives its change to all instances.
    m_promote->setText(tr("Promote…"));
    m_abort->setText(tr("Abort…"));
    m_undo->setText(tr("Undo…"));
    m_edit->setText(tr("Edit This Change"));
    m_shownChange.clear();
    showState();
}

void RolloutView::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    m_watch.poll();
    showChange();
}

void RolloutView::showApplication()
{
    const std::optional<ResourcePath> &path = m_editor.path();
    m_now = {};
    m_instances->setScope({.application = path ? path->name().toByteArray() : QByteArray()});
    m_watch.follow(path);
}

void RolloutView::showState()
{
    const RolloutTexts texts = RolloutTexts::of(m_watch.reading(), m_context.catalog.hosts());
    m_state->setText(texts.state);
    m_failure->setText(texts.failure);
    m_failure->setVisible(!texts.failure.isEmpty());
    m_details->setText(texts.details.join(u'\n'));
    m_editor.updateTabs();
    showHint(m_watch.reading().isRunning() && m_editor.views().currentWidget() != this ? texts.state : QString());
    showChange();
    enableActions();
}

void RolloutView::showHint(const QString &state)
{
    if (std::exchange(m_hintedState, state) == state)
        return;
    const QString key = u"rollout"_s;
    if (state.isEmpty())
        return m_editor.hints().remove(key);
    m_editor.hints().post({.text = state,
                           .reason = tr("Some instances try another configuration. Saving a change ends the rollout."),
                           .actions = {{tr("Show"), [this] { m_editor.showTab(this); }, false}},
                           .key = key,
                           .dismissible = false});
}

void RolloutView::showChange()
{
    const RolloutWatch::Reading &reading = m_watch.reading();
    const QByteArray &before = reading.base.isNull() ? m_now.text : reading.base;
    const QByteArrayList texts{before, reading.candidate, m_editor.schema()};
    m_change->setVisible(reading.rollout && !before.isNull());
    if (!m_change->isVisible() || std::exchange(m_shownChange, texts) == texts)
        return;
    m_change->setDocuments(reading.rollout->candidate.path, before, reading.candidate, m_editor.schema());
    m_change->setTitles(reading.base.isNull() ? tr("Now") : tr("Before"), tr("With the rollout"));
}

void RolloutView::enableActions()
{
    const RolloutWatch::Reading &reading = m_watch.reading();
    const std::optional<ResourcePath> &path = m_editor.path();
    const bool mayWrite = path && m_editor.base() && m_context.client.mayWrite(*path);
    const bool mayRollOut = mayWrite && m_context.client.mayWrite(path->part(ResourceKind::Rollout));
    const bool isPromoted = reading.rollout && reading.rollout->state == RolloutState::Promoted;
    m_start->setEnabled(mayRollOut && m_editor.isEdited() && !reading.isRunning()
                        && reading.status != RolloutWatch::Status::Unsupported);
    for (QPushButton *button : {m_promote, m_abort}) {
        button->setVisible(reading.isRunning());
        button->setEnabled(mayRollOut && !m_now.text.isNull());
    }
    m_undo->setVisible(isPromoted && m_now.text == reading.candidate);
    m_undo->setEnabled(mayWrite);
    m_edit->setVisible(reading.rollout && reading.rollout->hasEnded() && !isPromoted);
    m_edit->setEnabled(mayWrite && !m_editor.isEdited());
    m_edit->setToolTip(m_editor.isEdited() ? tr("Save or discard your edits first.") : QString());
}

void RolloutView::start()
{
    if (!m_editor.isValid())
        return;
    Plan plan = RolloutPlans::start(m_context, *m_editor.path(), m_editor.document(), *m_editor.base());
    plan.finished = [this](const PlanResult &result) {
        const PlanItem &item = result.first();
        if (!item.isDone() || item.path != m_editor.path())
            return;
        if (item.text == item.planned) // The rollout has all edits now.
            m_editor.discard();
        m_editor.showTab(this);
        m_watch.poll();
    };
    review(PlanTarget::of(m_context), std::move(plan), *this);
}

void RolloutView::promote()
{
    const RolloutWatch::Reading &reading = m_watch.reading();
    review(PlanTarget::of(m_context), RolloutPlans::promote(*reading.rollout, reading.candidate, m_now), *this);
}

void RolloutView::abort()
{
    const RolloutWatch::Reading &reading = m_watch.reading();
    review(PlanTarget::of(m_context), RolloutPlans::abort(*reading.rollout, reading.candidate, m_now), *this);
}

void RolloutView::undo()
{
    const RolloutWatch::Reading &reading = m_watch.reading();
    const UndoableChange promotion{.path = reading.rollout->candidate.path,
                                   .etag = m_now.etag,
                                   .before = entityTag(reading.rollout->base),
                                   .text = reading.candidate,
                                   .beforeText = reading.base};
    review(PlanTarget::of(m_context), undoPlan({promotion}), *this);
}

void RolloutView::editCandidate()
{
    if (const auto file = storedFile(m_watch.reading().candidate))
        m_editor.edit(withFile(m_editor.base()->text, file->file));
}

} // namespace nesoi
