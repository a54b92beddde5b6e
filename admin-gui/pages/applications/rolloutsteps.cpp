// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/rolloutsteps.h"

#include "editing/plan/planeffects.h"
#include "models/agetext.h"
#include "pages/applications/instancemodel.h"
#include "pages/applications/rollouttexts.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"
#include "shell/look/theme.h"

#include <QProgressBar>
#include <QSet>

#include <algorithm>
#include <cmath>

namespace nesoi
{

using namespace Qt::StringLiterals;

RolloutStepBars::RolloutStepBars(const InstanceModel &instances, QWidget *parent)
    : QWidget(parent)
    , m_instances(instances)
    , m_row(boxRow(6, {}))
    , m_countdown(named("countdown", new Label(Label::Rank::Body, this)))
{
    boxColumn(6, {m_row, m_countdown}, this);
}

void RolloutStepBars::setRollout(const Rollout &rollout)
{
    const int count = int(rollout.steps.size());
    while (m_row->count() > count)
        delete m_row->itemAt(count)->widget();
    while (m_row->count() < count) {
        auto *column = new QWidget(this);
        auto *bar = new QProgressBar(column);
        auto *caption = new Label(Label::Rank::Hint, column);
        bar->setTextVisible(false);
        caption->setWordWrap(false);
        boxColumn(4, {bar, caption}, column);
        column->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        m_row->addWidget(column, 1);
    }
    const bool isRunning = rollout.state == RolloutState::Running;
    const double progress = isRunning ? showCurrentStep(rollout) : 1;
    m_countdown->setVisible(isRunning);
    const Theme &theme = Theme::current();
    QColor current = rollout.hasEnded() ? theme.mutedText : theme.accent;
    if (rollout.state == RolloutState::TakenBack)
        current = theme.bad;
    const SiteIndex index(rollout.waves);
    const std::set<QString> lost = lostSites(rollout, m_instances);
    for (int step = 1; step <= count; ++step) {
        const std::vector<ResourcePath> &hosts = rollout.steps[size_t(step - 1)];
        std::set<QString> sites;
        for (const ResourcePath &host : hosts)
            sites.insert(QString::fromStdString(index.of(asStd(host.text())).label));
        const bool isLost = std::ranges::any_of(sites, [&lost](const QString &site) { return lost.contains(site); });
        const QColor passed = isLost ? theme.warning : theme.good;
        const bool hasPassed = step < rollout.step || (step == rollout.step && rollout.state == RolloutState::Promoted);
        showCaption(step, int(hosts.size()), rollout.waves.isEmpty() ? QString() : sitesText(sites, lost));
        auto &bar = *m_row->itemAt(step - 1)->widget()->findChild<QProgressBar *>();
        bar.setValue(step < rollout.step ? 100 : step == rollout.step ? int(100 * progress) : 0);
        const QString style = u"QProgressBar::chunk { background: %1; }"_s.arg((hasPassed ? passed : current).name());
        if (bar.styleSheet() != style)
            bar.setStyleSheet(style);
    }
}

QString RolloutStepBars::sitesText(const std::set<QString> &sites, const std::set<QString> &lost)
{
    QStringList names;
    for (const QString &site : sites) {
        if (lost.contains(site))
            //: %1: name of a site, such as a data centre, that cannot be reached.
            names.prepend(tr("%1 (lost)").arg(site));
        else
            //: Caption of the step of a rollout whose instances belong to no site, such as a data centre.
            names << (site.isEmpty() ? tr("no site") : site);
    }
    return joinFirst(names, u", "_s, 3);
}

/// Shows the longest caption that fits.
void RolloutStepBars::showCaption(int step, int instances, const QString &sites)
{
    const QString text = sites.isEmpty() ? tr("Step %L1: %Ln instance(s)", nullptr, instances).arg(step)
                                         //: Caption of a step of a rollout. %1: names of sites.
                                         : tr("%1: %Ln instance(s)", nullptr, instances).arg(sites);
    QString caption = QString::number(step);
    for (const QString &longer : {sites, text}) {
        if (!longer.isEmpty() && fontMetrics().horizontalAdvance(longer) < width() / m_row->count() - m_row->spacing())
            caption = longer;
    }
    QWidget &column = *m_row->itemAt(step - 1)->widget();
    column.findChild<Label *>()->setText(caption);
    column.findChild<QProgressBar *>()->setAccessibleName(text);
    column.setToolTip(text);
}

double RolloutStepBars::showCurrentStep(const Rollout &rollout)
{
    const QSet<QByteArray> leftOut = hostsLeftOut(rollout);
    size_t ready = 0;
    size_t missing = 0;
    qint64 bakeStart = 0;
    for (size_t step = 0; step < size_t(rollout.step); ++step) {
        for (const ResourcePath &path : rollout.steps[step]) {
            const InstanceRow *instance = m_instances.find(path.text());
            if (leftOut.contains(path.text()))
                continue;
            const bool isReady = instance && instance->serves() && instance->version == rollout.startedAt;
            ++(isReady ? ready : missing);
            bakeStart = std::max(bakeStart, isReady ? instance->since : 0);
        }
    }
    const AttentionReport &report = m_instances.report();
    if (report.phase != AttentionReport::Phase::Read || (missing > 0 && !report.gaps.isEmpty())) {
        m_countdown->setText(tr("The progress of this step is not known, because not all of its hosts were read."));
        return 0;
    }
    // The first half of a bar stands for the instances, and the second one for the bake.
    if (missing > 0 || ready == 0) {
        m_countdown->setText(
            tr("Instances that are healthy with the change: %L1 of %L2.").arg(ready).arg(ready + missing));
        return std::max(0.0, 1 - double(missing) / double(rollout.steps[size_t(rollout.step - 1)].size())) / 2;
    }
    const qint64 left = std::min(bakeStart + rollout.bake - nowMicroseconds(), rollout.bake);
    if (left <= 0) {
        m_countdown->setText(tr("Waiting for the leader to confirm the step."));
        return 1;
    }
    const double seconds = double(left) / 1e6;
    const double unit = seconds < 120 ? 1 : seconds < 7'200 ? 60 : seconds < 172'800 ? 3'600 : 86'400;
    //: %1: a duration, such as "30 s".
    m_countdown->setText(tr("Bake time left: about %1.").arg(durationText(std::ceil(seconds / unit) * unit)));
    return 1 - double(left) / double(rollout.bake) / 2;
}

} // namespace nesoi
