// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/nodes.h"
#include "rules/masterrule.h"
#include "run/files/filewriter.h"
#include "run/host/registration.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace nesoi::client
{

/// Connects MasterRule to the nodes, the heartbeats and the role file.
class MasterElection
{
public:
    /// roleFile: empty if there is none. roleChanged: called when the file has the new role.
    MasterElection(EventLoop &loop, Nodes &nodes, Registration &registration, const HostOptions &host,
                   std::string roleFile, Overwrite overwrite, std::function<void()> roleChanged);

    /// Writes the present role to the file, and returns why this failed.
    std::optional<Error> writeRole();

    /// The program has started.
    void start() { checkRights(); }
    /// Gives up the role. Call this before the host is deleted.
    void stop();

private:
    void checkRights();
    void requestHosts();
    void processHosts(const HttpResponse &response, Clock::time_point sentAt);
    void processFailure(const std::string &problem);
    void processHeartbeat(const HttpResponse &response, Clock::time_point sentAt);
    void update();
    void changeRole();
    void logStatus(const std::string &status);
    [[nodiscard]] JsonMembers attributes();
    [[nodiscard]] bool actsAsMaster() const { return m_announced == MasterRule::State::Master; }

    Registration &m_registration;
    std::string m_service; ///< "/srv/SERVICE"
    std::chrono::seconds m_longPoll;
    std::string m_roleFile;
    std::function<void()> m_roleChanged;
    MasterRule m_rule;
    FileWriter m_writer;
    NodeRequest m_request;
    Timer m_requestTimer;
    Timer m_waitTimer;
    Timer m_leaseTimer;
    Timer m_heartbeatRetry;
    MasterRule::State m_announced = MasterRule::State::Standby; ///< What the program and the heartbeats were told
    Clock::time_point m_checkedAt; ///< When checkRights() was last called
    std::vector<MasterRule::Host> m_hosts; ///< Of the last response
    std::string m_etag; ///< Of m_hosts; empty if the next request must not wait
    std::string m_status; ///< The last one that was logged
};

} // namespace nesoi::client
