// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/rolloutview.h"

#include "client/catalog/catalog.h"
#include "client/jobs/applicationfile.h"
#include "editing/form/configeditor.h"
#include "editing/form/documenteditor.h"
#include "editing/places.h"
#include "editing/plan/planeffects.h"
#include "editing/resource/resourceeditor.h"
#include "editing/rightsnotice.h"
#include "editor/diffview.h"
#include "models/agetext.h"
#include "pages/services/hostlist.h"
#include "resource/application.h"
#include "shell/banner/bannerstack.h"
#include "shell/language/keeptranslated.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"
#include "store/entitytag.h"

#include <QAction>
#include <QLocale>
#include <QPushButton>
#include <QSplitter>
#include <QTreeView>

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr qsizetype maxNamedHosts = 6;

struct RolloutTexts {
    QString state; ///< A heading, such as "Promoted".
    QString failure{}; ///< Why it was taken back, or could not be read.
    QStringList details{}; ///< What happens, who has started it and why, and the skipped hosts.
};

/// Converts "/srv/shop/web1" to "shop/web1".
QString nameOfHostPath(const QByteArray &path)
{
    return QString::fromUtf8(path).section(u'/', 2);
}

QStringList skippedHostTexts(const Rollout &rollout)
{
    // Compat(0.1.0): only a client of that release is an "old-client".
    //: %1: names of hosts.
    const QHash<QByteArray, QString> texts{
        {"dead", RolloutView::tr("Skipped because not alive: %1")},
        {"stopped", RolloutView::tr("Skipped because stopped: %1")},
        {"maintenance", RolloutView::tr("Skipped because out of service: %1")},
        {"no-permission", RolloutView::tr("Skipped because its token may not read the application: %1")},
        {"old-client", RolloutView::tr("Skipped because nesoi is too old: %1")},
        {"no-reload", RolloutView::tr("Skipped because it does not reload: %1")}};
    std::map<QByteArray, QStringList> namesByCause;
    for (const RolloutHost &host : rollout.skipped)
        namesByCause[host.cause] << nameOfHostPath(host.path);
    QStringList lines;
    for (const auto &[cause, names] : namesByCause)
        lines << texts.value(cause, RolloutView::tr("Skipped: %1")).arg(joinFirst(names, u", "_s, maxNamedHosts));
    return lines;
}

/// Returns what else the user should know about the instances of a rollout.
QStringList rolloutInstanceTexts(const Rollout &rollout, const SortedTable<HostRow> &hosts)
{
    QStringList lines;
    const auto add = [&lines](const QString &text, const std::vector<QByteArray> &paths) {
        QStringList names;
        for (const QByteArray &path : paths)
            names << nameOfHostPath(path);
        if (!names.isEmpty())
            lines << text.arg(joinFirst(names, u", "_s, maxNamedHosts));
    };
    std::vector<QByteArray> waiting;
    for (size_t step = 0; rollout.isRolledBack() && step < rollout.steps.size(); ++step) {
        for (const ResourcePath &path : rollout.steps[step]) {
            const qsizetype row = hosts.find({path.collection().name().toByteArray(), path.name().toByteArray()});
            const ApplicationUse *use = row < 0 ? nullptr : hosts.at(row).useOf(rollout.candidate.path.name());
            if (use && use->version == rollout.startedAt && hosts.at(row).isAlive)
                waiting.push_back(path.text());
        }
    }
    std::vector<QByteArray> tolerated(rollout.tolerated.size());
    std::ranges::transform(rollout.tolerated, tolerated.begin(), &RolloutHost::path);
    //: %1: names of hosts.
    add(RolloutView::tr("Not rolled back yet: %1"), waiting);
    //: %1: names of hosts. The rollout has continued in spite of their failure.
    add(RolloutView::tr("Failed, but tolerated: %1"), tolerated);
    //: %1: names of hosts.
    add(RolloutView::tr("Cannot show that the file was loaded: %1"), rollout.unproven);
    // Compat(0.2.0): its instances take no turns, and its nodes give none.
    //: %1: names of hosts.
    add(RolloutView::tr("Not in batches because nesoi is too old: %1"), rollout.oldClients);
    if (!rollout.maxUnavailable && !rollout.hasEnded())
        lines << RolloutView::tr("A node is too old for batches, so all instances of a step change at once.");
    return lines;
}

QString takeBackText(const Rollout &rollout, const SortedTable<HostRow> &hosts)
{
    RolloutHost failure = rollout.failure.value_or(RolloutHost());
    if (failure.cause == "metric") // A metric is about all hosts with the change.
        //: %1: English text with the name of a metric, its value and its limit.
        return RolloutView::tr("A metric exceeded its limit: %1").arg(QString::fromUtf8(failure.detail));
    if (failure.cause == "no-data")
        //: %1: English text that says why.
        return RolloutView::tr("A metric had no value: %1").arg(QString::fromUtf8(failure.detail));
    // The leader may have seen only that the host was gone. The host knows why.
    const QByteArrayList parts = failure.path.split('/');
    const qsizetype row = hosts.find({parts.value(2), parts.value(3)});
    const ApplicationUse *use = row < 0 ? nullptr : hosts.at(row).useOf(rollout.candidate.path.name());
    if (use && use->refusedVersion == rollout.startedAt)
        failure = {failure.path, use->cause, use->detail};
    //: %1: name of a host; %2: a sentence about it, such as "Its check fails since the change."
    return RolloutView::tr("%1 has failed. %2")
        .arg(nameOfHostPath(failure.path), instanceFailureText(failure.cause, failure.detail));
}

RolloutTexts rolloutStateTexts(const Rollout &rollout, const SortedTable<HostRow> &hosts)
{
    const QString step = QLocale().toString(rollout.step);
    const QString steps = QLocale().toString(qsizetype(rollout.steps.size()));
    const QString unchanged = RolloutView::tr("The rollout has not changed the application.");
    QStringList names;
    for (const ResourcePath &host : rollout.steps.at(size_t(rollout.step - 1)))
        names << nameOfHostPath(host.text());
    switch (rollout.state) {
    case RolloutState::Running:
        return {.state = RolloutView::tr("Rollout in step %1 of %2").arg(step, steps),
                //: %1: names of hosts; %2: a duration, such as "30 s".
                .details
                = {RolloutView::tr("In this step: %1. Bake time: %2.")
                       .arg(joinFirst(names, u", "_s, maxNamedHosts), durationText(double(rollout.bake) / 1e6))}};
    case RolloutState::Promoting:
        //: State of a rollout: its change is about to be stored for all instances.
        return {RolloutView::tr("Being promoted")};
    case RolloutState::Promoted:
        //: State of a rollout: its change was stored for all instances.
        return {.state = RolloutView::tr("Promoted"), .details = {RolloutView::tr("The change was stored.")}};
    case RolloutState::TakenBack:
        //: State of a rollout: an instance has failed, so the change was withdrawn.
        return {RolloutView::tr("Rolled back in step %1 of %2").arg(step, steps),
                takeBackText(rollout, hosts),
                {unchanged}};
    case RolloutState::Aborted:
        return {.state = RolloutView::tr("Aborted in step %1 of %2").arg(step, steps), .details = {unchanged}};
    case RolloutState::Superseded:
        break;
    }
    return {.state = RolloutView::tr("Superseded in step %1 of %2").arg(step, steps),
            .details = {RolloutView::tr("Another change to the application has ended the rollout.")}};
}

RolloutTexts rolloutTexts(const RolloutWatch::Reading &reading, const SortedTable<HostRow> &hosts)
{
    using enum RolloutWatch::Status;
    if (reading.status == Unread)
        return {RolloutView::tr("Reading the rollout…")};
    if (reading.status == Unsupported) // Compat(0.1.0): such nodes have neither.
        return {.state = RolloutView::tr("This node is too old for rollouts and schemas"),
                .details = {RolloutView::tr("Upgrade all nodes to use them.")}};
    if (reading.status != Read)
        return {RolloutView::tr("The rollout cannot be read"),
                reading.status == Failed ? reading.failure
                                         : RolloutView::tr("Your token does not have permission to read it.")};
    if (!reading.rollout)
        return {.state = RolloutView::tr("No rollout yet"),
                .details
                = {RolloutView::tr("To try a change on a few instances first, edit the configuration and choose "
                                   "“Roll Out…” instead of “Save…”.")}};
    const Rollout &rollout = *reading.rollout;
    RolloutTexts texts = rolloutStateTexts(rollout, hosts);
    //: About a rollout. %1: name of a token, or an address; %2: date and time.
    texts.details
        << RolloutView::tr("Started by %1, %2.").arg(QString::fromUtf8(rollout.client), timeText(rollout.startedAt));
    if (!rollout.reason.isEmpty())
        texts.details << RolloutView::tr("Reason: %1").arg(QString::fromUtf8(rollout.reason));
    texts.details << skippedHostTexts(rollout) << rolloutInstanceTexts(rollout, hosts);
    return texts;
}

Banner proposalBanner(const ResourcePath &application)
{
    //: %1: name of an application.
    return {.text
            = RolloutView::tr("The rollout of %1 has not started yet").arg(QString::fromLatin1(application.name())),
            //: %1: a command.
            .reason = RolloutView::tr("Its policy requires approvals or a metric first. To follow the change, run: %1")
                          .arg(u"nesoi rollout "_s + QString::fromLatin1(application.text())),
            .key = u"proposal"_s};
}

} // namespace

RolloutView::RolloutView(PageContext &context, ResourceEditor &editor)
    : m_context(context)
    , m_editor(editor)
    , m_watch(context.client)
    , m_start(named("applications.rollOut", new QAction(this)))
    , m_startButton(addButton("rollOut", [this] { start(); }))
    , m_state(named("rolloutState", new Label(Label::Rank::Heading, this)))
    , m_promote(addButton("promote", [this] { end(RolloutPlans::promote); }))
    , m_abort(addButton("abort", [this] { end(RolloutPlans::abort); }))
    , m_undo(addButton("undoRollout", [this] { undo(); }))
    , m_edit(addButton("editCandidate", [this] { editCandidate(); }))
    , m_signIn(addButton("signInForRollout", [this] { m_context.client.requestSignIn(); }))
    , m_failure(named("rolloutFailure", new Label(Label::Rank::Problem, this)))
    , m_details(named("rolloutDetails", new Label(Label::Rank::Body, this)))
    , m_hints(new BannerStack(this))
    , m_instances(new HostList(context.client, context.catalog, context.drafts, u"instance"_s, this))
    , m_change(new DiffView(this))
{
    createLayout();
    connectSignals();
    onEvents(*this, {QEvent::Show}, [this] { showChange(); });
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
    auto *splitter = new QSplitter(Qt::Vertical, this);
    splitter->addWidget(m_instances);
    splitter->addWidget(m_change);
    splitter->setSizes({1000, 1000});
    QLayout *top = boxRow(8, {{m_state, 1}, m_promote, m_abort, m_undo, m_edit, m_signIn});
    boxColumn(8, {top, m_failure, m_details, {splitter, 1}}, this)->setContentsMargins(0, 10, 0, 0);
    m_editor.addButton(m_startButton);
    m_editor.views().addConfiguration();
    m_hints->setContentsMargins(0, 8, 0, 8);
    static_cast<QBoxLayout *>(m_editor.views().configuration()->layout())->insertWidget(0, m_hints);
    //: Title of a tab: giving a change to the instances of an application, step by step.
    m_editor.addTab(this, [this] { return tr("Rollout") + (m_watch.reading().isRunning() ? u" ●"_s : QString()); });
}

void RolloutView::connectSignals()
{
    connect(m_start, &QAction::triggered, this, &RolloutView::start);
    connect(&m_watch, &RolloutWatch::changed, this, &RolloutView::showState);
    connect(&m_editor, &ResourceEditor::pathChanged, this, &RolloutView::showApplication);
    connect(&m_editor, &ResourceEditor::schemaChanged, this, &RolloutView::showChange);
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
    m_start->setText(tr("Roll Out…"));
    m_startButton->setText(m_start->text());
    m_startButton->setToolTip(tr("Gives your edits to a few instances first, if no other rollout is running"));
    //: Ends a rollout early and gives its change to all instances.
    m_promote->setText(tr("Promote…"));
    m_abort->setText(tr("Abort…"));
    m_undo->setText(tr("Undo…"));
    m_edit->setText(tr("Edit This Change"));
    showState();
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
    const RolloutTexts texts = rolloutTexts(m_watch.reading(), m_context.catalog.hosts());
    m_state->setText(texts.state);
    m_failure->setText(texts.failure);
    m_failure->setVisible(!texts.failure.isEmpty());
    m_details->setText(texts.details.join(u'\n'));
    m_editor.updateTabs();
    showHint(m_watch.reading().isRunning() ? texts.state : QString());
    showChange();
    enableActions();
}

void RolloutView::showHint(const QString &state)
{
    if (std::exchange(m_hintedState, state) == state)
        return;
    const QString key = u"rollout"_s;
    if (state.isEmpty())
        return m_hints->remove(key);
    m_hints->post({.text = state,
                   .reason = tr("Some instances are trying another configuration. Saving a change ends the rollout."),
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
    if (reading.rollout && m_change->isVisible() && std::exchange(m_shownChange, texts) != texts)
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
    const bool canStart = mayRollOut && m_editor.isEdited() && !reading.isRunning()
        && reading.status != RolloutWatch::Status::Unsupported; // Compat(0.1.0): such nodes have no rollouts.
    m_start->setEnabled(canStart);
    m_startButton->setEnabled(canStart);
    for (QPushButton *button : {m_promote, m_abort}) {
        button->setVisible(reading.isRunning());
        button->setEnabled(mayRollOut && !m_now.text.isNull());
    }
    m_undo->setVisible(isPromoted && m_now.text == reading.candidate);
    m_undo->setEnabled(mayWrite);
    m_edit->setVisible(reading.rollout && reading.rollout->hasEnded() && !isPromoted);
    m_edit->setEnabled(mayWrite && !m_editor.isEdited());
    m_edit->setToolTip(m_editor.isEdited() ? tr("Save or discard your edits first.") : QString());
    m_signIn->setVisible(reading.status == RolloutWatch::Status::Forbidden);
    m_signIn->setText(RightsNotice::buttonText(m_context.client));
}

void RolloutView::start()
{
    if (!m_editor.isValid())
        return;
    Plan plan = RolloutPlans::start(m_context, *m_editor.path(), m_editor.document(), *m_editor.base());
    plan.finished = [this](const PlanResult &result) {
        const PlanItem &item = result.first();
        if (item.isDone() && item.outcome->isPending)
            m_context.banners.post(proposalBanner(item.path));
        if (!item.isDone() || item.path != m_editor.path())
            return;
        if (item.text == item.planned) // The rollout has all edits now.
            m_editor.discard();
        m_editor.showTab(this);
        m_watch.poll();
    };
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
    if (const auto file = storedFile(m_watch.reading().candidate))
        m_editor.edit(withFile(m_editor.base()->text, file->file));
}

} // namespace nesoi
