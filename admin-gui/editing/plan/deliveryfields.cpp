// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/plan/deliveryfields.h"

#include "editing/plan/planrollout.h"
#include "resource/policy.h"
#include "rollout/rollout.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QSpinBox>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

DeliveryFields::DeliveryFields(const PlanDelivery &delivery, QWidget *parent)
    : QWidget(parent)
    , m_rollsOut(named("rollsOut", new QCheckBox(tr("Roll out step by step"), this)))
    , m_untested(named("untested", new QCheckBox(tr("Allow an untested change"), this)))
    , m_emergency(named("emergency", new QCheckBox(tr("Emergency: bypass the policy"), this)))
    , m_options(new QWidget(this))
    , m_steps(new QLineEdit(m_options))
    , m_label(new QComboBox(m_options))
    , m_bake(new QSpinBox(m_options))
    , m_timeout(new QSpinBox(m_options))
{
    m_rollsOut->setToolTip(
        tr("Canary instances get the change first. If an instance fails, the cluster rolls the change back."));
    m_rollsOut->setChecked(delivery.rollsOut);
    m_untested->setToolTip(tr("Stores the change if no instance can try it. Approvals are still required."));
    m_untested->setChecked(delivery.allowsUntested);
    m_emergency->setToolTip(tr("Only for administrators, and for those that the policy names."));
    createOptions();
    setOptions(delivery.options);
    boxColumn(8, {boxRow(24, {m_rollsOut, m_untested, freeSpace, m_emergency}), m_options}, this);
    for (QCheckBox *box : {m_rollsOut, m_untested, m_emergency})
        connect(box, &QCheckBox::clicked, this, &DeliveryFields::toggled);
    hide();
}

void DeliveryFields::createOptions()
{
    //: In a list of labels of instances: the rollout begins with no special label.
    m_label->addItem(tr("any"));
    m_label->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    const auto showDefault
        = [this] { m_steps->setPlaceholderText(m_label->currentIndex() > 0 ? u"100%"_s : u"1,25%,100%"_s); };
    connect(m_label, &QComboBox::currentIndexChanged, this, showDefault);
    showDefault();
    m_bake->setRange(0, int(Rollout::maxDuration / 1'000'000));
    m_bake->setValue(30);
    m_timeout->setRange(1, m_bake->maximum());
    m_timeout->setValue(int(Rollout::defaultTimeout / 1'000'000));
    auto *row = boxRow(12, {}, m_options);
    const auto add = [this, row](QWidget *field, const QString &name, const QString &text, const QString &help) {
        auto *title = new Label(Label::Rank::Body, this);
        title->setText(text);
        title->setBuddy(field);
        field->setObjectName(name);
        field->setToolTip(help);
        row->addLayout(boxColumn(4, {{title, 1}, field}), 1);
    };
    add(m_steps, u"steps"_s, tr("Steps"),
        tr("How many instances have the change after each step, as increasing counts or percentages."));
    add(m_label, u"label"_s, tr("Canary label"), tr("The instances with this label get the change first."));
    //: How long the instances of a rollout's step must stay healthy.
    add(m_bake, u"bake"_s, tr("Bake time in seconds"), tr("How long the instances of a step must stay healthy."));
    add(m_timeout, u"timeout"_s, tr("Timeout in seconds"),
        tr("How long an instance may take to become healthy with the change."));
}

void DeliveryFields::setOptions(const ApiRequest::Query &options)
{
    for (const auto &[name, value] : options) {
        if (name == "bake") {
            m_bake->setValue(value.toInt());
        } else if (name == "timeout") {
            m_timeout->setValue(value.toInt());
        } else if (name == "steps") {
            m_steps->setText(QString::fromUtf8(value));
        } else if (name == "label") {
            addLabels({value});
            m_label->setCurrentIndex(m_label->findData(value));
        }
    }
}

void DeliveryFields::setItems(const Plan &plan, const QList<PlanItem> &items)
{
    bool hasChoice = false;
    bool hasPolicy = m_emergency->isChecked();
    bool rollsOut = false;
    qint64 minBake = 0;
    for (const PlanItem &item : items) {
        if (item.state != PlanItem::State::Ready || !item.isChosen)
            continue;
        hasChoice = hasChoice || (PlanRollout::isPossible(plan, item) && !item.policy);
        hasPolicy = hasPolicy || item.policy;
        rollsOut = rollsOut || item.isRollout;
        if (item.isRollout && item.policy)
            minBake = std::max(minBake, item.policy->minBake);
    }
    m_rollsOut->setVisible(hasChoice && !m_emergency->isChecked());
    m_untested->setVisible(rollsOut);
    m_emergency->setVisible(hasPolicy);
    m_options->setVisible(rollsOut);
    m_bake->setMinimum(int((minBake + 999'999) / 1'000'000));
    setVisible(hasChoice || hasPolicy);
}

void DeliveryFields::addLabels(const QByteArrayList &labels)
{
    constexpr qsizetype maxLabels = 200;
    for (const QByteArray &label : labels.mid(0, maxLabels)) {
        if (m_label->findData(label) < 0)
            m_label->addItem(QString::fromUtf8(label), label);
    }
}

PlanDelivery DeliveryFields::delivery() const
{
    ApiRequest::Query query{{"bake", QByteArray::number(m_bake->value())},
                            {"timeout", QByteArray::number(m_timeout->value())}};
    if (const QString steps = m_steps->text().remove(u' '); !steps.isEmpty())
        query.append({"steps", steps.toUtf8()});
    if (m_label->currentIndex() > 0)
        query.append({"label", m_label->currentData().toByteArray()});
    return {.rollsOut = m_rollsOut->isChecked(),
            .allowsUntested = m_untested->isChecked(),
            .isEmergency = m_emergency->isChecked(),
            .options = query};
}

} // namespace nesoi
