// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/clusterclient.h"
#include "editing/pagecontext.h"
#include "rollout/records/rollout.h"

#include <QWidget>

#include <optional>
#include <set>
#include <vector>

class QHBoxLayout;

namespace nesoi
{

class Label;
struct HostRow;

/// Shows a bar for each step of a rollout with its sites, and how long the current step still bakes.
///
/// Only the leader knows when a bake began. It begins when the last instance reports the candidate, so the time of the
/// last change of these hosts is a close estimate. The history has that time, whereas a host has its last heartbeat.
class RolloutStepBars : public QWidget
{
    Q_OBJECT

public:
    RolloutStepBars(PageContext &context, QWidget *parent); ///< context: must outlive this object.

    void setRollout(const Rollout &rollout); ///< Call it once a second while the rollout is running.

private:
    [[nodiscard]] static QString sitesText(const std::set<QString> &sites, const std::set<QString> &lost);
    void showCaption(int step, int instances, const QString &sites);
    /// Says what the current step waits for, and returns how far it has come, from 0 to 1.
    [[nodiscard]] double showCurrentStep(const Rollout &rollout);
    void readBakeStart(std::vector<const HostRow *> hosts);

    PageContext &m_context;
    QHBoxLayout *m_row;
    Label *m_countdown;
    std::pair<qint64, int> m_step; ///< The start of the rollout, and its step.
    qint64 m_newestHost = 0; ///< The time of the newest host when m_bakeStart was requested.
    std::optional<qint64> m_bakeStart;
    RequestHandle m_request;
};

} // namespace nesoi
