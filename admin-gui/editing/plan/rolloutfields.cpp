// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/plan/rolloutfields.h"

#include "common/api/rollouts/rolloutwaves.h"
#include "resource/policy.h"
#include "rollout/records/rolloutoptions.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"

#include <QComboBox>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QRegularExpression>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr qsizetype maxOfferedLabels = 200;

} // namespace

RolloutFields::RolloutFields(const ApiRequest::Query &options, bool hasWaves, QWidget *parent)
    : QWidget(parent)
    , m_steps(new QLineEdit(this))
    , m_label(new QComboBox(this))
    , m_waves(new QLineEdit(this))
    , m_waveSteps(new QLineEdit(this))
    , m_bake(new QLineEdit(this))
    , m_timeout(new QLineEdit(this))
{
    QVBoxLayout *column = boxColumn(10, {}, this);
    addField(m_steps, "steps", tr("Steps"),
             tr("How many instances have the change after each step, as increasing counts or percentages."));
    addField(m_label, "label", tr("Canary label"), tr("The instances with this label get the change first."));
    addField(m_waves, "waves", tr("Waves"),
             tr("The labels of the sites, in the order in which they change, such as “eu,us” or “pilot,shop-*”."));
    addWaveMenu();
    addField(m_waveSteps, "wave_steps", tr("Sites after each wave"),
             tr("Increasing counts or percentages, such as “1,10%,100%”. By default, each site is a wave."));
    //: How long the instances of a rollout's step must stay healthy.
    addField(m_bake, "bake", tr("Bake time in seconds"), tr("How long the instances of a step must stay healthy."));
    addField(m_timeout, "timeout", tr("Timeout in seconds"),
             tr("How long an instance may take to become healthy with the change."));
    column->addStretch();
    m_waves->parentWidget()->setVisible(hasWaves);
    m_waveSteps->parentWidget()->setVisible(hasWaves);
    //: In a list of labels of instances: the rollout begins with no special label.
    m_label->addItem(tr("any"));
    m_label->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    //: In the empty field for a timeout: the cluster chooses it.
    m_timeout->setPlaceholderText(tr("automatic"));
    for (const auto &[name, value] : options) {
        if (auto *field = findChild<QLineEdit *>(QString::fromLatin1(name))) {
            field->setText(QString::fromUtf8(value));
        } else if (name == "label") {
            addLabels({value});
            m_label->setCurrentIndex(m_label->findData(value));
        }
    }
    connect(m_label, &QComboBox::currentIndexChanged, this, &RolloutFields::edited);
    for (const QLineEdit *field : {m_steps, m_waves, m_waveSteps, m_bake, m_timeout})
        connect(field, &QLineEdit::textChanged, this, &RolloutFields::edited);
}

/// name: of the parameter in the request.
void RolloutFields::addField(QWidget *field, const char *name, const QString &text, const QString &help)
{
    auto *box = new QWidget(this);
    auto *title = new Label(Label::Rank::Body, box);
    title->setWordWrap(false);
    title->setText(text);
    title->setBuddy(field);
    field->setAccessibleName(text);
    field->setToolTip(help);
    boxColumn(4, {title, named(name, field)}, box);
    layout()->addWidget(box);
}

void RolloutFields::addWaveMenu()
{
    //: Button: opens a list of labels. The chosen one becomes the next wave of a rollout.
    auto *button = named("addWave", new QPushButton(tr("Add Wave"), this));
    auto *menu = new QMenu(button);
    button->setAutoDefault(false);
    button->setMenu(menu);
    m_waves->parentWidget()->layout()->addWidget(button);
    setTabOrder(m_waves, button);
    setTabOrder(button, m_waveSteps);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] {
        const QStringList waves = m_waves->text().remove(u' ').split(u',', Qt::SkipEmptyParts);
        menu->clear();
        for (const QByteArray &label : m_labels.mid(0, maxOfferedLabels)) {
            const QString name = QString::fromUtf8(label);
            const auto add = [this, waves, name] { m_waves->setText((waves + QStringList{name}).join(u',')); };
            menu->addAction(name, this, add)->setEnabled(!waves.contains(name));
        }
    });
}

void RolloutFields::setLimits(const Policy &limits, bool isUsed)
{
    m_isUsed = isUsed;
    const bool isFree = limits.waves.isEmpty();
    const bool hasOwnWaves = !m_waves->text().trimmed().isEmpty();
    m_label->setEnabled(isFree && !hasOwnWaves); // Each wave has its own canary.
    m_waves->setEnabled(isFree);
    findChild<QPushButton *>()->setVisible(isFree && !m_labels.isEmpty());
    m_waveSteps->setEnabled(isFree && hasOwnWaves);
    m_minBake = double(limits.minBake) / 1e6;
    m_steps->setPlaceholderText(m_label->isEnabledTo(this) && m_label->currentIndex() > 0 ? u"100%"_s
                                                                                          : u"1,25%,100%"_s);
    //: In the empty field for the waves of a rollout.
    m_waves->setPlaceholderText(isFree ? tr("none") : QString::fromUtf8(limits.waves));
    m_waveSteps->setPlaceholderText(QString::fromUtf8(limits.waveSteps));
    m_bake->setPlaceholderText(QString::number(std::max(m_minBake, double(RolloutOptions().bake) / 1e6)));
}

void RolloutFields::addLabels(const QByteArrayList &labels)
{
    m_labels = labels;
    for (const QByteArray &label : labels.mid(0, maxOfferedLabels)) {
        if (m_label->findData(label) < 0)
            m_label->addItem(QString::fromUtf8(label), label);
    }
}

ApiRequest::Query RolloutFields::options() const
{
    static const QRegularExpression spaces(u" +(?=[,%])|(?<=,) +"_s);
    ApiRequest::Query query;
    for (const QLineEdit *field : {m_steps, m_waves, m_waveSteps, m_bake, m_timeout}) {
        if (const QString text = field->text().trimmed().remove(spaces); !text.isEmpty() && field->isEnabledTo(this))
            query.append({field->objectName().toLatin1(), text.toUtf8()});
    }
    if (m_label->currentIndex() > 0 && m_label->isEnabledTo(this))
        query.append({"label", m_label->currentData().toByteArray()});
    return query;
}

QString RolloutFields::summary() const
{
    QStringList parts;
    const auto add = [&parts](const QWidget *field, const QString &value) {
        //: %1: title of a field. %2: its value.
        parts << tr("%1: %2").arg(field->accessibleName(), value);
    };
    for (const QLineEdit *field : {m_steps, m_waves, m_waveSteps, m_bake, m_timeout}) {
        const bool hasDefault = field == m_steps || field == m_bake || !field->isEnabledTo(this);
        if (field->isEnabledTo(this) && !field->text().trimmed().isEmpty())
            add(field, field->text().trimmed());
        else if (hasDefault && !field->placeholderText().isEmpty())
            add(field, field->placeholderText());
    }
    if (m_label->currentIndex() > 0 && m_label->isEnabledTo(this))
        add(m_label, m_label->currentText());
    return parts.join(u" · "_s);
}

QString RolloutFields::warning() const
{
    QStringList unused;
    const WaveLabels waves = WaveLabels::parse(m_waves->text().remove(u' ').toStdString());
    for (const std::string &entry : waves.entries) {
        if (WaveLabels{{entry}}.siteOf(m_labels).label.empty())
            unused << QString::fromStdString(entry);
    }
    //: %1: one or more labels.
    const QString text = tr("No running instance is known in these waves: %1");
    return unused.isEmpty() || !m_waves->isEnabledTo(this) ? QString() : text.arg(unused.join(u", "_s));
}

QString RolloutFields::problem() const
{
    if (!m_isUsed)
        return {};
    RolloutOptions::Parameters entered;
    for (const auto &[name, value] : options()) {
        for (const auto &[known, parameter] : RolloutOptions::names) {
            if (name == known)
                entered.*parameter = value;
        }
        if (RolloutOptions::parse(entered))
            continue;
        const auto *field = findChild<QWidget *>(QString::fromLatin1(name));
        //: %1: title of a field. %2: a sentence that explains it.
        return tr("Correct the field “%1”. %2").arg(field->accessibleName(), field->toolTip());
    }
    const bool isTooShort = !m_bake->text().isEmpty() && m_bake->text().toDouble() < m_minBake;
    return isTooShort ? tr("The policy requires a bake time of at least %L1 s.").arg(m_minBake) : QString();
}

} // namespace nesoi
