// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/offer.h"
#include "config/candidaterule.h"
#include "net/nodes.h"
#include "net/offline.h"
#include "run/run.h"

#include <functional>
#include <optional>
#include <string>

namespace nesoi
{

/// Follows the rollout of an application for a CandidateRule, and its turns while the host waits for one.
///
/// It logs no failed request, because the watch of the application does that.
class CandidateWatch
{
public:
    /// application: its path. options: must have a host.
    CandidateWatch(EventLoop &loop, Nodes &nodes, const std::string &application, const RunOptions &options,
                   std::function<void()> changed);

    void start();
    /// See CandidateRule::skipQueue(). It does not call the function.
    void skipQueue();

    [[nodiscard]] const CandidateRule &rule() const { return m_rule; }
    /// Returns null unless the host is to run a candidate.
    [[nodiscard]] const SharedOffer &candidate() const { return m_candidate; }

private:
    void receive(const HttpResponse &response);
    void receiveTurns(const HttpResponse &response);
    void followRule();
    void processChange();
    [[nodiscard]] SharedOffer parseCandidate() const;

    EventLoop &m_loop;
    Nodes &m_nodes;
    std::string m_path; ///< "/app/NAME/rollout"
    const Instance &m_instance;
    std::function<void()> m_changed;
    std::optional<ResourceWatch> m_watch;
    ResourceWatch m_turnsWatch;
    bool m_watchesTurns = false;
    Timer m_pause;
    Timer m_ruleTimer;
    CacheEntry m_lastFailure; ///< CandidateRule::lastFailure()
    CandidateRule m_rule;
    std::string m_storedFailure;
    ConfigValue m_rollout; ///< The last record, as long as this host may need its candidate
    std::string m_parsedVersion; ///< Of m_candidate, even if that is null because it is invalid
    SharedOffer m_candidate;
};

} // namespace nesoi
