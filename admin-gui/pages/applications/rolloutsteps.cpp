// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/applications/rolloutsteps.h"

#include "client/catalog/catalog.h"
#include "client/transport/timeparser.h"
#include "models/agetext.h"
#include "shell/look/boxes.h"
#include "shell/look/controls.h"
#include "shell/look/label.h"
#include "shell/look/theme.h"

#include <QJsonDocument>
#include <QJsonValue>
#include <QProgressBar>
#include <QSet>

#include <algorithm>
#include <cmath>
#include <functional>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

RolloutStepBars::RolloutStepBars(PageContext &context, QWidget *parent)
    : QWidget(parent)
    , m_context(context)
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
    if (rollout.state == RolloutState::Promoted || rollout.state == RolloutState::TakenBack)
        current = rollout.isRolledBack() ? theme.bad : theme.good;
    for (int step = 1; step <= count; ++step) {
        QWidget &column = *m_row->itemAt(step - 1)->widget();
        auto &bar = *column.findChild<QProgressBar *>();
        const QString text
            = tr("Step %L1: %Ln instance(s)", nullptr, int(rollout.steps[size_t(step - 1)].size())).arg(step);
        const bool fits = fontMetrics().horizontalAdvance(text) < width() / count - m_row->spacing();
        column.findChild<Label *>()->setText(fits ? text : QString::number(step));
        column.setToolTip(text);
        bar.setAccessibleName(text);
        bar.setValue(step < rollout.step ? 100 : step == rollout.step ? int(100 * progress) : 0);
        const QString style
            = u"QProgressBar::chunk { background: %1; }"_s.arg((step < rollout.step ? theme.good : current).name());
        if (bar.styleSheet() != style)
            bar.setStyleSheet(style);
    }
}

double RolloutStepBars::showCurrentStep(const Rollout &rollout)
{
    QSet<QByteArray> leftOut;
    for (const auto *list : {&rollout.skipped, &rollout.tolerated}) {
        for (const RolloutHost &host : *list)
            leftOut << toByteArray(host.path);
    }
    const SortedTable<HostRow> &hosts = m_context.catalog.hosts();
    std::vector<const HostRow *> ready;
    size_t missing = 0;
    bool isKnown = m_context.catalog.progress().isComplete;
    for (size_t step = 0; step < size_t(rollout.step); ++step) {
        for (const ResourcePath &path : rollout.steps[step]) {
            if (leftOut.contains(path.text()))
                continue;
            const qsizetype row = hosts.find({path.collection().name(), path.name()});
            const ApplicationUse *use = row < 0 ? nullptr : hosts.at(row).useOf(rollout.candidate.path.name());
            isKnown = isKnown && (row >= 0 || m_context.client.readable(path.text()) == Readable::All);
            if (use && use->version == rollout.startedAt && !hosts.at(row).isExpired())
                ready.push_back(&hosts.at(row));
            else
                ++missing;
        }
    }
    const std::pair step(rollout.startedAt, rollout.step);
    if (std::exchange(m_step, step) != step || missing > 0) {
        m_request.cancel();
        m_newestHost = 0;
        m_bakeStart.reset();
    }
    if (!isKnown) {
        m_countdown->setText(tr("The progress of this step is not known, because not all of its hosts were read."));
        return 0;
    }
    if (missing == 0 && !ready.empty())
        readBakeStart(ready);
    // The first half of a bar stands for the instances, and the second one for the bake.
    if (!m_bakeStart) {
        m_countdown->setText(tr("Instances that are healthy with the change: %L1 of %L2.")
                                 .arg(ready.size())
                                 .arg(ready.size() + missing));
        return std::max(0.0, 1 - double(missing) / double(rollout.steps[size_t(rollout.step - 1)].size())) / 2;
    }
    const qint64 left = std::min(*m_bakeStart + rollout.bake - nowMicroseconds(), rollout.bake);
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

/// hosts: in the order of their turns.
void RolloutStepBars::readBakeStart(std::vector<const HostRow *> hosts)
{
    constexpr size_t maxPaths = 16; // Of one request
    const HostRow *last = hosts.back();
    std::ranges::sort(hosts, std::greater(), &HostRow::updatedAt);
    if (m_request.isActive() || hosts.front()->updatedAt == m_newestHost)
        return;
    m_newestHost = hosts.front()->updatedAt;
    hosts.resize(std::min(hosts.size(), maxPaths - 1));
    hosts.push_back(last);
    ApiRequest request{.path = "/history", .query = {{"limit", "1"}}};
    for (const HostRow *host : hosts)
        request.query.append({"path", host->path().text()});
    m_request = m_context.client.send(request, this, [this](const ApiResponse &response) {
        m_bakeStart = parseTime(QJsonDocument::fromJson(response.body)[0]["updated_at"_L1].toString().toLatin1());
        if (response.error || response.status >= 500)
            m_newestHost = 0; // The next call tries again.
    });
}

} // namespace nesoi
