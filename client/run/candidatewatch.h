// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/offer.h"
#include "net/nodes.h"
#include "net/offline.h"
#include "run/run.h"

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <tuple>

namespace nesoi
{

/// Follows the rollout of an application, and tells whether this host is to try its candidate.
///
/// It never steps back to an earlier state. It logs no failed request, because the watch of the application does that.
class CandidateWatch
{
public:
    /// application: its path. options: must have a host.
    CandidateWatch(EventLoop &loop, Nodes &nodes, const std::string &application, const RunOptions &options,
                   std::function<void()> changed);

    void start();

    /// Returns null unless the rollout has reached this host, and has not failed.
    [[nodiscard]] const SharedOffer &candidate() const { return m_candidate; }
    /// Returns the version of the application that the last rollout changes, or an empty string.
    [[nodiscard]] const std::string &base() const { return m_base; }

private:
    /// The version of a rollout, whether it has failed, and its step. A later state is greater.
    using Progress = std::tuple<std::string, bool, std::size_t>;

    void receive(const HttpResponse &response);
    void receiveRollout(const ConfigValue &rollout);
    [[nodiscard]] SharedOffer parseCandidate(const ConfigValue &rollout) const;
    void noteMissingState();
    void dropCandidate();

    EventLoop &m_loop;
    Nodes &m_nodes;
    std::string m_path; ///< "/app/NAME/rollout"
    std::string m_host; ///< "/srv/SERVICE/HOST"
    const Instance &m_instance;
    std::function<void()> m_changed;
    std::optional<ResourceWatch> m_watch;
    Timer m_pause;
    Timer m_lossTimer; ///< Active while the node lacks the known state
    CacheEntry m_lastFailure; ///< The version of the last failed rollout that had reached this host
    Progress m_progress;
    std::string m_base;
    SharedOffer m_candidate;
};

} // namespace nesoi
