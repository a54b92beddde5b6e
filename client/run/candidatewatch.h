// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/offer.h"
#include "net/nodes.h"
#include "net/offline.h"
#include "rules/candidaterule.h"
#include "run/run.h"

#include <functional>
#include <optional>
#include <string>

namespace nesoi
{

/// Follows the rollout of an application for a CandidateRule.
///
/// It logs no failed request, because the watch of the application does that.
class CandidateWatch
{
public:
    /// application: its path. options: must have a host.
    CandidateWatch(EventLoop &loop, Nodes &nodes, const std::string &application, const RunOptions &options,
                   std::function<void()> changed);

    void start();

    [[nodiscard]] const CandidateRule &rule() const { return m_rule; }

private:
    void receive(const HttpResponse &response);
    void receiveRollout(const ConfigValue &rollout);
    [[nodiscard]] SharedOffer parseCandidate(const ConfigValue &rollout) const;
    void processLoss();

    EventLoop &m_loop;
    Nodes &m_nodes;
    std::string m_path; ///< "/app/NAME/rollout"
    const Instance &m_instance;
    std::function<void()> m_changed;
    std::optional<ResourceWatch> m_watch;
    Timer m_pause;
    Timer m_lossTimer;
    CacheEntry m_lastFailure; ///< The version of the last failed rollout that had reached this host
    CandidateRule m_rule;
};

} // namespace nesoi
