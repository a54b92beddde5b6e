// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/plan/plandialog.h"

#include "client/catalog/catalog.h"
#include "client/catalog/statuswatch.h"
#include "editing/plan/deliveryfields.h"
#include "editing/plan/planmodel.h"
#include "editing/plan/planrollout.h"
#include "editing/plan/rolloutfields.h"
#include "editing/plan/serviceeffects.h"
#include "editor/changeview.h"
#include "editor/diffview.h"
#include "models/policytexts.h"
#include "shell/banner/bannerstack.h"
#include "shell/connection/connectionband.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"
#include "shell/look/shortening.h"
#include "store/recordfields.h"

#include <QCoreApplication>
#include <QHeaderView>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QRegularExpression>
#include <QShortcut>
#include <QSplitter>
#include <QStyle>
#include <QTreeView>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr qsizetype maxNoticeLines = 4;

bool hasFailed(const PlanItem &item)
{
    return item.isChosen && item.state == PlanItem::State::Failed;
}

bool isBlocked(const PlanItem &item)
{
    return item.isChosen && item.state != PlanItem::State::Failed && !item.problem.isEmpty();
}

bool isToRollOut(const PlanItem &item)
{
    return item.isToSend() && item.isRollout;
}

bool isToDelete(const PlanItem &item)
{
    return item.isToSend() && item.text.isNull() && item.path.kind() != ResourceKind::Maintenance;
}

/// Returns a sentence with %1 for the path of the item and %2 for the name of its cluster.
QString intentOf(const PlanItem &item, const PlanDelivery &delivery)
{
    if (!item.isToSend())
        //: Here and in the next texts, %1 is the path of a resource, and %2 the name of a cluster.
        return PlanDialog::tr("%1 will not be changed on %2.");
    if (item.path.kind() == ResourceKind::Maintenance)
        return item.text.isNull() ? PlanDialog::tr("%1 will be put back in service on %2.")
                                  : PlanDialog::tr("%1 will be taken out of service on %2.");
    if (PlanRollout::needsApproval(item, delivery))
        return PlanDialog::tr("A change of %1 will be proposed on %2.");
    if (item.isRollout)
        return PlanDialog::tr("%1 will be changed by a rollout on %2.");
    if (item.text.isNull())
        return PlanDialog::tr("%1 will be deleted on %2.");
    return item.before.text.isNull() ? PlanDialog::tr("%1 will be created on %2.")
                                     : PlanDialog::tr("%1 will be changed on %2.");
}

QStringList lostProtectionOf(ClusterClient &client, const QList<PlanItem> &items)
{
    PolicySet::Texts changes;
    for (const PlanItem &item : items) {
        if (item.isToSend() && item.path.kind() == ResourceKind::Policy)
            changes.insert(item.path.name().toByteArray(), item.text);
    }
    return changes.isEmpty() ? QStringList() : PolicyTexts::losses(PolicyWatch::of(client).policies(), changes);
}

/// Returns the text of the button if all chosen items are rolled out, otherwise an empty one.
QString rolloutButtonText(const PlanRun &run)
{
    QString text;
    for (const PlanItem &item : run.items()) {
        if (item.isToSend() && !item.isRollout)
            return {};
        if (item.state != PlanItem::State::Ready || !item.isChosen || !item.isRollout)
            continue;
        if (!PlanRollout::needsApproval(item, run.delivery()))
            text = PlanDialog::tr("Start Rollout");
        else if (text.isEmpty())
            //: Button: asks other people to approve a change.
            text = PlanDialog::tr("Propose");
    }
    return text;
}

/// Compat(0.1.0): such nodes would drop a reason without a notice.
bool keepsReasons(const ClusterStatus &status)
{
    const auto node = std::ranges::find(status.members, status.self, &MemberStatus::id);
    return node == status.members.end() || !node->version.startsWith("0.1."_L1);
}

} // namespace

PlanDialog::PlanDialog(PlanTarget target, Plan plan, QWidget *parent)
    : Dialog(parent)
    , m_target(std::move(target))
    , m_run(m_target, std::move(plan))
    , m_model(new PlanModel(m_run, m_effects, this))
    , m_summary(named("summary", new Label(Label::Rank::Body, this)))
    , m_list(named("items", new QTreeView(this)))
    , m_notices(new BannerStack(this))
    , m_changes(new ChangeView(this))
    , m_notes(named("notes", new Label(Label::Rank::Body, this)))
    , m_delivery(new DeliveryFields(m_run.delivery(), m_target.client.status(), this))
    , m_reason(named("reasonField", new QLineEdit(this)))
    , m_progress(new QProgressBar(this))
    , m_send(addButton(u"send"_s))
{
    createLayout();
    connectSignals();
    redirectTyping();
    setPhase(Phase::Reading);
    m_run.prepare();
}

void PlanDialog::createLayout()
{
    const Plan &plan = m_run.plan();
    setObjectName(u"plan"_s);
    setHeading(plan.title);
    m_list->setAccessibleName(tr("Resources"));
    m_list->setModel(m_model);
    m_list->setHeaderHidden(true);
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setItemDelegate(new ShorteningDelegate(m_list));
    m_list->setAllColumnsShowFocus(true);
    m_list->header()->setSectionResizeMode(PlanModel::Resource, QHeaderView::Stretch);
    m_list->header()->setStretchLastSection(false);
    m_list->header()->resizeSection(PlanModel::Result, 130);
    m_list->setVisible(plan.paths.size() > 1);
    //: Titles of two texts: the stored one, and the one after a change is sent.
    m_changes->diff().setTitles(tr("Now"), tr("After sending"));
    m_reason->setAccessibleName(tr("Reason"));
    m_reason->setMaxLength(maxReasonSize / 3); // One QChar takes up to three bytes.
    m_reason->setVisible(keepsReasons(m_target.client.status()));
    m_progress->setAccessibleName(tr("Progress"));
    m_progress->setTextVisible(false);
    m_progress->setFixedSize(240, fontMetrics().height());
    QSizePolicy stays = m_changes->sizePolicy();
    stays.setRetainSizeWhenHidden(true);
    m_changes->setSizePolicy(stays);
    m_send->setToolTip(QKeySequence(Qt::CTRL | Qt::Key_Return).toString(QKeySequence::NativeText));

    auto *splitter = new QSplitter(this);
    auto *detail = new QWidget(splitter);
    boxColumn(8, {{m_changes, 1}}, detail);
    detail->setVisible(!plan.hidesTexts);
    splitter->insertWidget(0, m_list);
    splitter->setChildrenCollapsible(false);
    splitter->setSizes({320, 860});
    QVBoxLayout *left = boxColumn(8, {{splitter, 1}, freeSpace, m_notices, m_notes});
    addContent(
        {boxRow(12, {{m_summary, 1}, m_progress}), {boxRow(16, {{left, 1}, &m_delivery->options()}), 1}, m_delivery});
    addBesideButtons(m_reason);
    QWidget *last = previousInFocusChain(); // Tab reaches all other fields before the reason.
    while (!(last->focusPolicy() & Qt::TabFocus) || last->focusProxy())
        last = last->previousInFocusChain();
    setTabOrder(last, m_reason);
    setTabOrder(m_reason, m_send);
    if (plan.hidesTexts)
        resize(720, plan.paths.size() > 1 ? 560 : 320);
    else
        resize(plan.paths.size() > 1 ? 1240 : 1120, 660);
    setSizeGripEnabled(true);
    ConnectionBand::addTo(*this, m_target.shown);
}

void PlanDialog::connectSignals()
{
    connect(&m_run, &PlanRun::finished, this, &PlanDialog::stepFinished);
    connect(&m_run, &PlanRun::progressed, this, [this](int done, int total) {
        m_progress->setMaximum(total);
        m_progress->setValue(done);
    });
    connect(m_list->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &PlanDialog::showChanges);
    connect(m_model, &PlanModel::chosen, this, &PlanDialog::showChanges);
    connect(m_changes, &ChangeView::choiceChanged, this, [this] {
        *m_run.changesOf(currentIndex()) = m_changes->changes();
        m_run.applyChoice(currentIndex());
        m_model->refresh();
        updateTexts();
    });
    connect(m_delivery, &DeliveryFields::toggled, this, [this] {
        m_run.setDelivery(m_delivery->delivery());
        m_model->refresh();
        updateTexts();
    });
    connect(&m_delivery->options(), &RolloutFields::edited, this, &PlanDialog::updateTexts);
    connect(m_reason, &QLineEdit::textChanged, this, &PlanDialog::updateButtons);
    connect(m_send, &QPushButton::clicked, this, &PlanDialog::proceed);
    for (const Qt::Key key : {Qt::Key_Return, Qt::Key_Enter})
        connect(new QShortcut(Qt::CTRL | key, this), &QShortcut::activated, m_send, &QPushButton::click);

    const auto updateEffects = [this] {
        if (m_phase != Phase::Reviewing || !isVisible())
            return;
        m_effects = PlanEffects(m_target, m_run.plan(), m_run.items());
        m_delivery->options().addLabels(m_effects.labels());
        updateTexts();
    };
    connect(&m_target.catalog, &Catalog::countsChanged, this, updateEffects);
    connect(&m_target.catalog, &Catalog::progressChanged, this, updateEffects);
    connect(&PolicyWatch::of(m_target.client), &PolicyWatch::changed, this, updateEffects);
    connect(&StatusWatch::of(m_target.client), &StatusWatch::changed, this, [this] {
        if (m_phase == Phase::Reviewing && isVisible() && m_run.updatePending()) {
            m_model->refresh();
            updateTexts();
        }
    });
    const auto leave = [this] {
        m_hasLeftCluster = true;
        if (isVisible())
            QDialog::reject();
    };
    connect(&m_target.client, &ClusterClient::clusterLeft, this, leave);
    connect(&m_target.client, &QObject::destroyed, this, leave);
    connect(this, &QDialog::finished, this, [this] { m_run.abandon(); });
}

/// A character that is typed in a list, in the difference or on a button moves the focus. So the spaces that follow it
/// go to the reason, too.
void PlanDialog::redirectTyping()
{
    if (m_reason->isHidden()) // Compat(0.1.0): there is no field for the text.
        ignoreTyping(*this);
    const auto redirect = [this](QEvent &event) {
        if (!isTypedCharacter(event))
            return false;
        typingTarget().setFocus();
        QCoreApplication::sendEvent(&typingTarget(), &event);
        return true;
    };
    for (QWidget *widget : findChildren<QWidget *>()) {
        if (!qobject_cast<QLineEdit *>(widget) && !m_delivery->options().isAncestorOf(widget))
            filterEvents(*widget, {QEvent::KeyPress}, redirect);
    }
}

ApiRequest::Query PlanDialog::rolloutOptions() const
{
    return m_delivery->delivery().options;
}

QWidget &PlanDialog::typingTarget()
{
    return m_reason->isHidden() ? static_cast<QWidget &>(*this) : *m_reason;
}

// ---- Steps

void PlanDialog::proceed()
{
    if (m_phase == Phase::Failed) {
        setPhase(Phase::Reading);
        return m_run.prepare();
    }
    setPhase(Phase::Sending);
    if (m_run.plan().sending)
        m_run.plan().sending();
    static const QRegularExpression controls(u"\\p{Cc}"_s);
    m_run.setDelivery(m_delivery->delivery());
    m_run.send(m_reason->text().replace(controls, u" "_s).trimmed().toUtf8());
}

void PlanDialog::stepFinished()
{
    const bool isComplete = count(hasFailed) + count(&PlanItem::isToSend) == 0;
    const auto isRefusedRollout = [](const PlanItem &item) { // Other options may help.
        return item.isRollout && item.outcome && item.outcome->kind == SendOutcome::Kind::Refused;
    };
    if (isComplete && (m_phase == Phase::Sending || (count(&PlanItem::isDone) > 0 && count(isBlocked) == 0)))
        accept();
    else if (m_phase == Phase::Sending && m_run.plan().closesOnFailure && count(isRefusedRollout) == 0)
        QDialog::reject();
    else
        setPhase(m_phase == Phase::Reading && count(hasFailed) == 0 ? Phase::Reviewing : Phase::Failed);
}

void PlanDialog::reject()
{
    if (m_phase == Phase::Sending)
        m_run.stop();
    else
        QDialog::reject();
}

void PlanDialog::setPhase(Phase phase)
{
    m_phase = phase;
    if (phase != Phase::Reviewing) // The user may have gone to another field while the dialog was reading.
        typingTarget().setFocus();
    m_reason->setReadOnly(phase == Phase::Sending); // A disabled field would pass the focus on to a button.
    const bool isBusy = phase == Phase::Reading || phase == Phase::Sending;
    m_progress->setVisible(isBusy);
    m_progress->setRange(0, 0);
    m_list->setEnabled(!isBusy);
    m_changes->setEnabled(!isBusy);
    m_delivery->setEnabled(!isBusy);
    m_delivery->options().setEnabled(!isBusy);
    if (phase == Phase::Reviewing)
        m_run.updatePending();
    if (!isBusy) {
        m_effects = PlanEffects(m_target, m_run.plan(), m_run.items());
        m_delivery->options().addLabels(m_effects.labels());
        m_model->reload(phase == Phase::Reviewing && !m_run.plan().isIndivisible);
        m_list->setCurrentIndex(m_model->index(0, PlanModel::Resource));
    }
    if (phase == Phase::Sending)
        updateTexts();
    else
        showChanges();
}

// ---- Texts

qsizetype PlanDialog::currentIndex() const
{
    const QModelIndex current = m_list->currentIndex();
    return current.isValid() && m_phase != Phase::Reading ? m_model->itemIndex(current.row()) : -1;
}

void PlanDialog::showChanges()
{
    const qsizetype index = currentIndex();
    const PlanItem *item = index < 0 ? nullptr : &m_run.items().at(index);
    const bool isKnown = item && (item->state == PlanItem::State::Ready || (m_phase == Phase::Failed && item->outcome));
    if (isKnown) {
        const ChangeSet &all = *m_run.changesOf(index);
        if (m_phase == Phase::Reviewing)
            m_changes->setChanges(all, !m_run.plan().isIndivisible && !item->planned.isNull());
        else // Without boxes, the list has only what was chosen.
            m_changes->setChanges({item->path, item->before.text, item->text, all.schemaText()}, false);
    }
    m_changes->setVisible(isKnown);
    updateTexts();
}

void PlanDialog::showNotices()
{
    m_notices->clear();
    QStringList notes = m_run.plan().notes;
    const auto post = [this](Banner::Severity severity, const QString &text) {
        if (!text.isEmpty())
            m_notices->post({.severity = severity, .text = text, .dismissible = false});
    };
    if (m_phase == Phase::Reviewing) {
        if (m_run.delivery().isEmergency)
            post(Banner::Severity::Warning,
                 tr("The change takes effect at once, without a rollout or approvals. The history marks it as an "
                    "emergency."));
        if (m_run.delivery().isUrgent)
            post(Banner::Severity::Warning,
                 tr("The rollout skips the approvals, the metric and the minimum bake time. The history marks it as an "
                    "emergency."));
        post(Banner::Severity::Error, m_delivery->options().problem());
        post(Banner::Severity::Warning,
             joinFirst(lostProtectionOf(m_target.client, m_run.items()), u"\n"_s, maxNoticeLines));
        const ServiceEffects services(m_target, m_run.items());
        post(Banner::Severity::Warning, joinFirst(services.warnings, u"\n"_s, maxNoticeLines));
        notes << joinFirst(services.notes, u"\n"_s, maxNoticeLines)
              << (m_run.plan().hidesTexts ? QString() : m_effects.instancesText(m_run.items()));
    }
    if (currentIndex() >= 0) {
        const PlanItem &item = m_run.items().at(currentIndex());
        const QStringList warnings = m_effects.warningsOf(item);
        post(Banner::Severity::Warning, joinFirst(warnings, u"\n"_s, maxNoticeLines));
        m_notices->setToolTip(warnings.size() > maxNoticeLines ? warnings.join(u'\n') : QString());
        if (!item.changes || item.changes->result()) // Otherwise, the list of changes says what is wrong.
            post(Banner::Severity::Error, item.problem);
        notes << joinFirst(m_effects.patchTexts(item), u"\n"_s, maxNoticeLines)
              << PlanRollout::notesOf(item, m_run.delivery());
    }
    notes.removeAll(QString());
    m_notes->showText(notes.join(u'\n'));
}

QString PlanDialog::summary() const
{
    if (m_phase == Phase::Reading)
        return tr("Reading the resources…");
    if (m_phase == Phase::Sending)
        return tr("Sending…");
    if (m_phase == Phase::Failed) {
        if (m_run.items().size() == 1)
            //: %1: path of a resource.
            return tr("The operation on %1 failed.").arg(m_run.items().first().shownPath());
        const int done = count(&PlanItem::isDone);
        return done > 0 ? tr("%Ln resource(s) changed. The others are in the list.", nullptr, done)
                        : tr("The operation failed.");
    }
    if (!m_run.plan().verdict.isEmpty())
        return m_run.plan().verdict;
    //: %1: name of a cluster.
    QStringList texts{
        tr("%Ln resource(s) will be changed on %1.", nullptr, count(&PlanItem::isToSend)).arg(m_target.shown.title)};
    if (m_run.items().size() == 1)
        texts = {intentOf(m_run.items().first(), m_run.delivery())
                     .arg(m_run.items().first().shownPath(), m_target.shown.title)};
    else if (const int deleted = count(isToDelete))
        texts << tr("%Ln of them will be deleted.", nullptr, deleted);
    if (const int rollouts = count(isToRollOut); rollouts > 0 && m_run.items().size() > 1)
        texts << tr("%Ln of them will be rolled out.", nullptr, rollouts);
    if (const int blocked = count(isBlocked); blocked > 0 && m_run.items().size() > 1)
        texts << tr("%Ln cannot be changed: the list says why.", nullptr, blocked);
    const auto isUnchanged = [this](const PlanItem &item) {
        return item.state == PlanItem::State::Unchanged && !m_run.plan().isIndivisible;
    };
    if (const int unchanged = count(isUnchanged))
        texts << tr("%Ln need(s) no change.", nullptr, unchanged);
    const auto isPartial
        = [](const PlanItem &item) { return item.state == PlanItem::State::Ready && item.text != item.planned; };
    if (const int partial = count(isPartial); partial > 0 && m_run.plan().leavesSecretsOut)
        texts << tr("In %Ln resource(s), changes are left out. Secrets and “for” are sent only if you choose them.",
                    nullptr, partial);
    return texts.join(u' ');
}

void PlanDialog::updateTexts()
{
    const QList<PlanItem> &items = m_run.items();
    const bool proposesEdit
        = !m_run.plan().editedText.isNull() && PlanRollout::needsApproval(items.first(), m_run.delivery());
    //: %1: path of an application.
    setHeading(proposesEdit ? tr("Propose a change of %1").arg(items.first().shownPath()) : m_run.plan().title);
    m_summary->setText(summary());
    const auto mayBeTried
        = [this](const PlanItem &item) { return item.isRollout && m_run.mayHaveInstances(item.path); };
    if (m_phase == Phase::Reviewing && keepsReasons(m_target.client.status())) // Compat(0.1.0): no rollouts either.
        m_delivery->setItems(m_run.plan(), items, std::ranges::any_of(items, mayBeTried));
    showNotices();
    updateButtons();
}

void PlanDialog::updateButtons()
{
    const Plan &plan = m_run.plan();
    const bool needsReason = plan.needsReason || m_run.delivery().isEmergency || m_run.delivery().isUrgent;
    m_reason->setPlaceholderText(needsReason ? tr("Reason (required)") : tr("Reason, for the history (optional)"));
    const bool canSend = (!needsReason || !m_reason->text().trimmed().isEmpty()) && count(&PlanItem::isToSend) > 0
        && (!plan.isIndivisible || count(isBlocked) == 0) && m_delivery->options().problem().isEmpty();
    m_send->setEnabled(m_phase == Phase::Failed || (m_phase == Phase::Reviewing && canSend));
    //: Button: sends the displayed changes to the node.
    QString send = plan.button.isEmpty() ? tr("&Send") : plan.button;
    if (const QString rollOut = rolloutButtonText(m_run); !rollOut.isEmpty())
        send = rollOut;
    const bool deletes = plan.isDeletion || (!plan.isOrdered && count(isToDelete) > 0); // A rename loses nothing.
    if (deletes)
        send = count(isToDelete) == count(&PlanItem::isToSend) ? tr("&Delete") : tr("&Send and Delete");
    (deletes ? &cancelButton() : m_send)->setDefault(true);
    m_send->setProperty("destructive", deletes && m_phase != Phase::Failed);
    m_send->style()->polish(m_send);
    //: Button: reads the resources again that could not be changed, and shows the differences.
    m_send->setText(m_phase == Phase::Failed ? tr("&Review Again") : send);
    const QString close = m_phase == Phase::Failed ? tr("&Close") : tr("Cancel");
    //: Button: stops sending changes. Resources that were not changed yet stay as they are.
    cancelButton().setText(m_phase == Phase::Sending ? tr("S&top") : close);
}

} // namespace nesoi
