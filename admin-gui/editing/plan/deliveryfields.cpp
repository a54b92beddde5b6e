// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/plan/deliveryfields.h"

#include "client/transport/clusterstatus.h"
#include "editing/plan/planrollout.h"
#include "editing/plan/rolloutfields.h"
#include "resource/policy.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"

#include <QCheckBox>
#include <QToolButton>

#include <algorithm>

namespace nesoi
{

DeliveryFields::DeliveryFields(const PlanDelivery &delivery, const ClusterStatus &cluster, QWidget *parent)
    : QWidget(parent)
    , m_isUpgraded(!cluster.hasOldNodes())
    , m_rollsOut(named("rollsOut", new QCheckBox(tr("Roll out step by step"), this)))
    , m_untested(named("untested", new QCheckBox(tr("Allow an untested change"), this)))
    , m_urgent(named("urgent", new QCheckBox(tr("Urgent rollout"), this)))
    , m_emergency(named("emergency", new QCheckBox(tr("Emergency: bypass the policy"), this)))
    , m_summary(named("rolloutOptions", new QToolButton(this)))
    , m_warning(new Label(Label::Rank::Warning, this))
    , m_options(new RolloutFields(delivery.options, m_isUpgraded, parent))
{
    m_rollsOut->setToolTip(
        tr("Canary instances get the change first. If an instance fails, the cluster rolls the change back."));
    m_rollsOut->setChecked(delivery.rollsOut);
    m_untested->setToolTip(tr("Stores the change if no instance can try it. Approvals are still required."));
    m_untested->setChecked(delivery.allowsUntested);
    m_urgent->setToolTip(tr("Needs no approval, but keeps the canary and the rollback."));
    m_summary->setCheckable(true);
    m_summary->setFocusPolicy(Qt::StrongFocus);
    m_summary->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_summary->setToolTip(tr("Shows or hides the options of the rollout."));
    boxColumn(6, {boxRow(24, {m_rollsOut, m_untested, freeSpace, m_urgent, m_emergency}), m_summary, m_warning}, this);
    connect(m_summary, &QToolButton::clicked, m_options, &RolloutFields::edited);
    connect(m_urgent, &QCheckBox::clicked, this, [this] { m_emergency->setChecked(false); });
    connect(m_emergency, &QCheckBox::clicked, this, [this] { m_urgent->setChecked(false); });
    for (QCheckBox *box : {m_rollsOut, m_untested, m_urgent, m_emergency})
        connect(box, &QCheckBox::clicked, this, &DeliveryFields::toggled);
    m_options->hide();
    hide();
}

void DeliveryFields::setItems(const Plan &plan, const QList<PlanItem> &items, bool mayHaveInstances)
{
    bool hasChoice = false;
    bool mayBypass = m_emergency->isChecked();
    bool mayHurry = m_urgent->isChecked();
    bool rollsOut = false;
    bool mayBeUntested = false;
    Policy limits;
    for (const PlanItem &item : items) {
        if (item.state != PlanItem::State::Ready || !item.isChosen)
            continue;
        hasChoice |= PlanRollout::isPossible(plan, item) && !item.policy;
        mayBypass |= item.mayBypass;
        mayHurry |= PlanRollout::isPossible(plan, item) && item.policy && item.mayBypass && m_isUpgraded;
        rollsOut |= item.isRollout;
        mayBeUntested |= item.isRollout && (!item.policy || !item.policy->forbidsUntested);
        if (!item.isRollout || !item.policy)
            continue;
        if (!m_urgent->isChecked())
            limits.minBake = std::max(limits.minBake, item.policy->minBake);
        if (limits.waves.isEmpty()) {
            limits.waves = item.policy->waves;
            limits.waveSteps = item.policy->waveSteps;
        }
    }
    m_rollsOut->setVisible(hasChoice && !m_emergency->isChecked());
    m_untested->setVisible(mayBeUntested);
    m_urgent->setVisible(mayHurry);
    m_emergency->setVisible(mayBypass);
    const bool isProtected = std::ranges::any_of(items, [](const PlanItem &item) { return bool(item.policy); });
    m_emergency->setToolTip(isProtected ? tr("Only for administrators, and for those that the policy names.")
                                        : QString());
    m_options->setLimits(limits, rollsOut);
    const bool hasProblem = !m_options->problem().isEmpty();
    const bool hasOptions = rollsOut && (mayHaveInstances || hasProblem || m_summary->isChecked());
    m_summary->setChecked(m_summary->isChecked() || hasProblem);
    m_summary->setArrowType(m_summary->isChecked() ? Qt::UpArrow : Qt::RightArrow);
    m_summary->setText(fontMetrics().elidedText(m_options->summary(), Qt::ElideRight, window()->width() * 4 / 5));
    m_summary->setVisible(hasOptions);
    m_options->setVisible(hasOptions && m_summary->isChecked());
    m_warning->showText(hasOptions ? m_options->warning() : QString());
    setVisible(hasChoice || mayBypass || mayHurry || mayBeUntested || hasOptions);
}

PlanDelivery DeliveryFields::delivery() const
{
    return {.rollsOut = m_rollsOut->isChecked(),
            .allowsUntested = m_untested->isChecked(),
            .isEmergency = m_emergency->isChecked(),
            .isUrgent = m_urgent->isChecked(),
            .options = m_options->options()};
}

} // namespace nesoi
