// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/offer.h"
#include "common/api/rollouts/candidaterule.h"
#include "net/nodes.h"
#include "net/offline.h"
#include "run/run.h"

#include <functional>
#include <optional>
#include <string>

namespace nesoi::client
{

/// Follows a host's part of the rollout of an application for a CandidateRule.
///
/// The long poll of the application announces when the part has changed. While it does not, as with an old node or
/// behind a proxy that removes the header, this class has a long poll of its own.
///
/// It logs no failed request, because the watch of the application does that.
class CandidateWatch
{
public:
    /// application: its path. options: must have a host.
    CandidateWatch(EventLoop &loop, Nodes &nodes, const std::string &application, const RunOptions &options,
                   std::function<void()> changed);

    /// Returns what the watch of the application needs to announce changes.
    [[nodiscard]] ResourceWatch::Companion companion();
    void start() { fetch(false); }
    /// See CandidateRule::skipQueue().
    void skipQueue();

    [[nodiscard]] const CandidateRule &rule() const { return m_rule; }
    /// Returns null unless the host is to run a candidate.
    [[nodiscard]] const SharedOffer &candidate() const { return m_candidate; }

private:
    enum class Announcement {
        Awaited,
        Received, ///< It has not been compared with m_etag yet.
        Unusable, ///< There is none, or the part could not be read. So m_watch is needed.
    };

    [[nodiscard]] bool receiveAnnouncement(const HttpResponse &response);
    [[nodiscard]] bool hasAnnouncedPart() const;
    void chooseRequest();
    void fetch(bool isConditional);
    void receive(const HttpResponse &response);
    void receiveTurns(const HttpResponse &response);
    void followRule();
    void processChange();
    [[nodiscard]] SharedOffer parseCandidate() const;

    std::string m_path; ///< "/app/NAME/rollout"
    std::string m_host; ///< Its path
    const Instance &m_instance;
    std::function<void()> m_changed;
    NodeRequest m_request; ///< Reads the part once.
    ResourceWatch m_watch;
    Announcement m_announcement = Announcement::Awaited;
    std::string m_announcedTag; ///< For the next long poll of the application; empty if its node announces nothing
    std::optional<std::string> m_etag; ///< Of the last response; empty if there is no rollout
    ResourceWatch m_turnsWatch;
    Timer m_pause;
    Timer m_ruleTimer;
    Timer m_refreshTimer;
    std::optional<Clock::time_point> m_refreshTime; ///< The last CandidateRule::refreshTime()
    CacheEntry m_lastFailure; ///< CandidateRule::lastFailure()
    CandidateRule m_rule;
    std::string m_storedFailure;
    ConfigValue m_rollout; ///< The last record, as long as this host may need its candidate
    std::string m_parsedVersion; ///< Of m_candidate, even if that is null because it is invalid
    SharedOffer m_candidate;
};

} // namespace nesoi::client
