// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"
#include "net/nodes.h"
#include "rules/reportrule.h"

#include <map>
#include <optional>
#include <string>

namespace nesoi::client
{

using Conditions = std::map<InstanceCondition, std::string>; ///< Each with a fixed sentence

ConfigValue conditionsAttribute(const Conditions &conditions);

/// Writes the report of a ReportRule to /srv/SERVICE/HOST/health, so that the nodes can say why the host is missing.
class HealthReporter
{
public:
    /// host: its path. interval: the time between two checks.
    HealthReporter(EventLoop &loop, Nodes &nodes, const std::string &host, Clock::duration interval,
                   const ReportRule &rule);

    /// Call it after each event of the rule. attributes: what the host would say about the instance.
    void update(JsonMembers attributes);
    /// Sets a sentence that update() appends to the reason. Returns whether it differs from the last one.
    bool setRemark(std::string remark);
    /// Sends the report again, because it counts only if it is newer than the last heartbeat.
    void repeat() { schedule(Clock::now()); }
    /// The process is about to exit. Handles events until the last request has ended, for a second at most.
    void finish();
    /// Returns whether the instance is unhealthy, and a node has said that its service has a floor.
    [[nodiscard]] bool mayBeHeld() const { return m_hasFloor && nextMessage() == Message::Failure; }

private:
    /// A heartbeat ends a State. The other two reports must be deleted.
    enum class Message { State, Failure, SharedName, Deletion };

    void schedule(Clock::time_point time);
    [[nodiscard]] bool isUrgent(InstanceState state) const;
    [[nodiscard]] Message nextMessage() const;
    void send(Message message);
    void receive(const HttpResponse &response, Message message);

    EventLoop &m_loop;
    Nodes &m_nodes;
    std::string m_path;
    Clock::duration m_interval;
    const ReportRule &m_rule;
    std::string m_remark;
    JsonMembers m_report; ///< Empty while there is nothing to report
    bool m_isPending = false; ///< m_report has not been sent yet.
    bool m_needsDeletion = false;
    bool m_hasFloor = false; ///< According to the last report that a node has accepted
    std::string m_etag; ///< Of a SharedName, whose deletion must not hit a report of the other instance
    std::optional<InstanceState> m_sentState;
    std::string m_sentTrials;
    Clock::duration m_failurePause{}; ///< Between two reports that differ only in their words
    Clock::time_point m_startedAt = Clock::now();
    Clock::time_point m_sentAt;
    std::size_t m_sentTo = 0; ///< Index in Nodes::targets
    NodeRequest m_request;
    Timer m_timer;
};

} // namespace nesoi::client
