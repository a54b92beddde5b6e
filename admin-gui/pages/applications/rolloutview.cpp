// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/rolloutview.h"

#include "client/jobs/applicationfile.h"
#include "common/api/warnings/filewarnings.h"
#include "editing/form/configeditor.h"
#include "editing/form/documenteditor.h"
#include "editing/resource/resourceeditor.h"
#include "editing/rightsnotice.h"
#include "editor/jsoneditor.h"
#include "pages/applications/proposalreview.h"
#include "pages/applications/rolloutmetrics.h"
#include "pages/applications/rolloutsteps.h"
#include "pages/applications/rollouttexts.h"
#include "resource/application.h"
#include "resource/canonicaljson.h"
#include "shell/banner/bannerstack.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"
#include "store/entitytag.h"

#include <QAction>
#include <QPushButton>
#include <QTabBar>

#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

RolloutView::RolloutView(PageContext &context, ResourceEditor &editor, RolloutWatch &watch,
                         const InstanceModel &instances)
    : m_context(context)
    , m_editor(editor)
    , m_watch(watch)
    , m_instances(instances)
    , m_start(named("applications.rollOut", new QAction(this)))
    , m_startButton(addButton("rollOut", [this] { m_editor.rollOut(); }))
    , m_state(named("rolloutState", new Label(Label::Rank::Heading, this)))
    , m_approve(addButton("approve", [this] { judge(true); }))
    , m_reject(addButton("reject", [this] { judge(false); }))
    , m_abort(addButton("abort", [this] { end(RolloutPlans::abort); }))
    , m_promote(addButton("promote", [this] { end(RolloutPlans::promote); }))
    , m_undo(addButton("undoRollout", [this] { undo(); }))
    , m_edit(addButton("editCandidate", [this] { editCandidate(); }))
    , m_signIn(addButton("signInForRollout", [this] { m_context.client.requestSignIn(); }))
    , m_obstacle(new Label(Label::Rank::Hint, this))
    , m_failure(named("rolloutFailure", new Label(Label::Rank::Problem, this)))
    , m_risks(new Label(Label::Rank::Warning, this))
    , m_steps(new RolloutStepBars(instances, this))
    , m_details(named("rolloutDetails", new Label(Label::Rank::Body, this)))
    , m_metrics(new RolloutMetrics(this))
    , m_hints(new BannerStack(this))
{
    createLayout();
    connectSignals();
    onEvents(*this, {QEvent::Show}, [this] { showState(); });
    keepTranslated(*this, [this] { retranslate(); });
}

QPushButton *RolloutView::addButton(const char *name, const std::function<void()> &does)
{
    auto *button = named(name, new QPushButton(this));
    connect(button, &QPushButton::clicked, this, does);
    return button;
}

void RolloutView::createLayout()
{
    m_state->setWordWrap(true);
    m_details->setAlignment(Qt::AlignTop);
    QLayout *top = boxRow(8, {{m_state, 1}, m_approve, m_reject, m_abort, m_undo, m_edit, m_signIn});
    // "Promote" appears right after an approval, so it must not be in the place of "Approve".
    QBoxLayout *details = boxRow(8, {{m_details, 1}});
    details->addWidget(m_promote, 0, Qt::AlignTop);
    boxColumn(4, {top, m_obstacle, m_failure, m_steps, details, m_metrics, m_risks}, this);
    m_editor.addButton(m_startButton);
    m_editor.views().addConfiguration();
    m_hints->setContentsMargins(0, 8, 0, 8);
    static_cast<QBoxLayout *>(m_editor.views().configuration()->layout())->insertWidget(0, m_hints);
}

void RolloutView::connectSignals()
{
    connect(m_start, &QAction::triggered, &m_editor, &ResourceEditor::rollOut);
    connect(&m_editor, &ResourceEditor::policyChanged, m_startButton, &QWidget::setHidden); // "Propose" does the same.
    connect(&m_editor, &ResourceEditor::rolloutStarted, this, [this] {
        Q_EMIT wanted();
        m_watch.poll();
    });
    connect(&m_watch, &RolloutWatch::changed, this, &RolloutView::showState);
    connect(&m_editor, &ResourceEditor::pathChanged, this, [this] { m_now = {}; });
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
}

void RolloutView::retranslate()
{
    //: Gives the edited configuration to the instances, step by step.
    m_start->setText(tr("Roll Out…"));
    m_startButton->setText(m_start->text());
    m_startButton->setToolTip(tr("Gives your edits to a few instances first, if no other rollout is running"));
    //: Ends a rollout early and gives its change to all instances.
    m_promote->setText(tr("Promote…"));
    m_approve->setText(tr("Approve…"));
    m_reject->setText(tr("Reject…"));
    m_abort->setText(tr("Abort…"));
    m_undo->setText(tr("Undo…"));
    m_edit->setText(tr("Edit This Change"));
    showState();
}

void RolloutView::showState()
{
    const RolloutWatch::Reading &reading = m_watch.reading();
    const RolloutTexts texts = rolloutTexts(reading, m_instances);
    const bool hasChange = reading.rollout || reading.proposal;
    const bool isOnPresentVersion = hasChange
        && isSameEtag(m_now.etag, entityTag(reading.rollout ? reading.rollout->base : reading.proposal->base));
    const bool isActive = reading.isRunning() || reading.isWaiting();
    const bool isLatest = isOnPresentVersion || (hasChange && m_now.text == reading.candidate);
    setVisible(isActive || isLatest || (!hasChange && !texts.state.isEmpty()));
    if (isOnPresentVersion && std::exchange(m_clearedEtag, m_now.etag) != m_now.etag)
        withdrawUndo(PlanTarget::of(m_context), *m_editor.path());
    m_state->setText(texts.state);
    m_failure->showText(texts.failure);
    m_risks->showText(texts.risks.join(u'\n'));
    // A reason and a list of hosts end without a full stop.
    m_details->setText(texts.details.join(u" · "_s).replace(u". · "_s, u". "_s));
    showHint(isActive ? texts.state : QString());
    showProgress();
    enableActions();
    Q_EMIT changed();
}

void RolloutView::showProgress()
{
    const std::optional<Rollout> &rollout = m_watch.reading().rollout;
    m_steps->setVisible(rollout && rollout->state != RolloutState::Promoted);
    m_metrics->setVisible(rollout && !rollout->metrics.empty());
    if (rollout && isVisible()) {
        m_steps->setRollout(*rollout);
        m_metrics->setReadings(*rollout, m_watch.reading().metrics);
    }
}

void RolloutView::showHint(const QString &state)
{
    if (std::exchange(m_hintedState, state) == state)
        return;
    const QString key = u"rollout"_s;
    if (state.isEmpty())
        return m_hints->remove(key);
    m_hints->post({.text = state,
                   .reason = m_watch.reading().isWaiting()
                       ? QString()
                       : tr("Some instances are trying another configuration. Saving a change ends the rollout."),
                   .actions = {{tr("Show"), [this] { Q_EMIT wanted(); }, false}},
                   .key = key,
                   .dismissible = false});
}

void RolloutView::enableActions()
{
    const RolloutWatch::Reading &reading = m_watch.reading();
    const std::optional<ResourcePath> &path = m_editor.path();
    const bool mayWrite = path && m_editor.base() && m_context.client.mayWrite(*path);
    const bool mayRollOut = mayWrite && m_context.client.mayWrite(path->part(ResourceKind::Rollout));
    const bool isPromoted = reading.rollout && reading.rollout->state == RolloutState::Promoted;
    const bool canStart = mayRollOut && m_editor.isEdited() && !reading.isRunning()
        && reading.status != RolloutWatch::Status::Unsupported; // Compat(0.1.0): such nodes have no rollouts.
    m_start->setEnabled(canStart);
    m_startButton->setEnabled(canStart);
    const bool mayEnd = reading.isRunning() && mayRollOut && !m_now.text.isNull();
    offerVerdicts();
    offer(m_abort, mayEnd);
    offer(m_promote, mayEnd && policyAllowsPromotion());
    offer(m_undo, mayWrite && isPromoted && m_now.text == reading.candidate);
    const bool isDropped = reading.proposal && !reading.isWaiting() && reading.proposal->state < ProposalState::Stored;
    offer(m_edit, mayWrite && (isDropped || (reading.rollout && reading.rollout->hasEnded() && !isPromoted)));
    m_edit->setEnabled(!m_editor.isEdited());
    m_edit->setToolTip(m_editor.isEdited() ? tr("Save or discard your edits first.") : QString());
    m_signIn->setVisible(reading.status == RolloutWatch::Status::Forbidden);
    m_signIn->setText(RightsNotice::buttonText(m_context.client));
}

void RolloutView::offerVerdicts()
{
    const RolloutWatch::Reading &reading = m_watch.reading();
    const bool isOpen = reading.isWaiting() && reading.policy && !m_now.text.isNull();
    const bool needsApproval = isOpen && reading.proposal->approvedBy.size() < reading.proposal->approvals;
    const QString obstacle
        = needsApproval ? ProposalReview::obstacle(m_context.client, *reading.proposal, *reading.policy) : QString();
    m_obstacle->showText(obstacle);
    offer(m_approve, needsApproval && obstacle.isEmpty());
    offer(m_reject, isOpen && ProposalReview::mayReject(m_context.client, *reading.proposal, *reading.policy));
}

/// Shows or hides a button. Qt would pass its focus on to the next button, which does something else.
void RolloutView::offer(QPushButton *button, bool isOffered)
{
    if (!isOffered && window()->focusWidget() == button)
        m_editor.views().tabBar()->setFocus();
    button->setVisible(isOffered);
}

/// Under a policy, an early promotion is an emergency write.
bool RolloutView::policyAllowsPromotion() const
{
    const std::optional<Policy> &policy = m_watch.reading().policy;
    return (policy && policy->name.isEmpty()) || m_context.client.mayBypass(policy.value_or(Policy()));
}

void RolloutView::judge(bool approves)
{
    const RolloutWatch::Reading &reading = m_watch.reading();
    Plan plan = RolloutPlans::judge(*reading.proposal, approves, reading.candidate, m_now);
    const RolloutTexts texts = rolloutTexts(reading, m_instances);
    plan.notes << texts.details;
    if (approves) {
        // The node finds the other warnings again, as far as the approver may read the schema and the secrets.
        const ApiRequest check{.method = ApiRequest::Method::Post,
                               .path = reading.proposal->candidate.path.text() + "/check",
                               .body = reading.candidate,
                               .isBatchOfReads = true};
        const auto warn = [decide = plan.decide, check, known = reading.proposal->warnings](const PlanStep &step,
                                                                                            const QStringList &found) {
            step.fetch(check, [=](const ApiResponse &response) {
                QStringList risks = found;
                for (const ApiWarning &warning : withoutKnownWarnings(response.warnings, known)) {
                    if (!warning.is("file")) // Each review has these.
                        risks << ProposalReview::describe(warning);
                }
                if (!risks.isEmpty())
                    step.warn(risks.join(u' ')); // As one warning, because the review shows only the first few.
                decide(step);
            });
        };
        // The headers of the proposal say what applies now, such as hosts that are out of service.
        plan.decide = [warn, texts, path = reading.proposal->path().text()](const PlanStep &step) {
            step.fetch(ApiRequest{.path = path}, [=](const ApiResponse &response) {
                QStringList risks;
                for (const ApiWarning &warning : response.warnings)
                    risks << ProposalReview::describe(warning);
                warn(step, risks + texts.risks);
            });
        };
    }
    plan.changed = [this] { m_watch.poll(); };
    review(PlanTarget::of(m_context), std::move(plan), *this);
}

void RolloutView::end(decltype(RolloutPlans::abort) makePlan)
{
    const RolloutWatch::Reading &reading = m_watch.reading();
    Plan plan = makePlan(*reading.rollout, reading.candidate, m_now);
    plan.decide = [this, decide = plan.decide, startedAt = reading.rollout->startedAt](const PlanStep &step) {
        const std::optional<Rollout> &now = m_watch.reading().rollout;
        if (now && (now->hasEnded() || now->startedAt != startedAt))
            step.refuse(tr("This rollout has ended."));
        else
            decide(step);
    };
    review(PlanTarget::of(m_context), std::move(plan), *this);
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
    const RolloutWatch::Reading &reading = m_watch.reading();
    if (const auto file = storedFile(reading.candidate))
        m_editor.edit(withFile(withPatchChanges(m_editor.base()->text, reading.base, reading.candidate), file->file));
    if (!reading.base.isNull() && topLevelMember(reading.base, "for") != topLevelMember(reading.candidate, "for"))
        m_editor.showTab(&m_editor.views().json()); // Only the document shows the patches of all labels.
}

} // namespace nesoi
