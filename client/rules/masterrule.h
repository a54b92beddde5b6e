// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"

#include <chrono>
#include <string>
#include <vector>

namespace nesoi::client
{

/// Decides whether this instance is the master of its service. It has no I/O and no clock.
///
/// Each instance writes only its own host, and reads the live hosts of the service. If it sees no master and no
/// candidate, it becomes a candidate. It wins if it is still the only one `spreadTime` after a node has stored that. So
/// of two candidates, at least one sees the other, provided that a write reaches all nodes within this time.
///
/// A role lasts for a part of the ttl after the last confirmed heartbeat. So it ends before the host expires.
class MasterRule
{
public:
    using Time = std::chrono::steady_clock::time_point;

    enum class State { Standby, Candidate, Master };

    struct Host {
        std::string name;
        std::string instance; ///< Tells instances with equal names apart; empty if the host has no --elect
        State state = State::Standby;
        std::string since; ///< For an elected master: `updated_at` of its first heartbeat as a candidate
    };

    static constexpr std::chrono::seconds spreadTime{1};
    static constexpr std::chrono::seconds recoveryTime{3}; ///< For a node to get the heartbeats that it has missed

    MasterRule(std::string name, std::string instance, std::chrono::seconds ttl);

    /// Returns what a host says about the election. entry: a member of the list of a service.
    [[nodiscard]] static Host parseHost(const ConfigValue &entry);

    [[nodiscard]] const Host &self() const { return m_self; }
    [[nodiscard]] bool isMaster() const { return m_self.state == State::Master; }
    /// Returns what the heartbeats must say.
    [[nodiscard]] JsonMembers attributes() const;
    /// Returns a sentence that says why this instance has last become a standby.
    [[nodiscard]] const std::string &reason() const { return m_reason; }
    /// Returns when a candidate or a master becomes a standby, unless a heartbeat is confirmed.
    [[nodiscard]] Time leaseEnd() const { return m_leaseEnd; }
    /// Returns the time from which a request for the hosts can make this instance a candidate or the master.
    [[nodiscard]] Time waitEnd() const { return m_waitEnd; }

    /// Ends the lease if it is over.
    void advanceTo(Time now);
    /// A node has stored a heartbeat, which has said what self() was at `sentAt`.
    void confirmHeartbeat(Time sentAt, const std::string &updatedAt, Time now);
    /// A node has listed the live hosts. It may leave out other standbys, and all candidates after the first two.
    void observe(const std::vector<Host> &hosts, Time sentAt, Time now);
    /// Delays the next step towards the role of the master by `recoveryTime`.
    void holdBack(Time now);
    void programStops(Time now);
    /// The program cannot be told that it is the master. Leaves the role to another instance.
    void declineRole(std::string reason, Time now);

private:
    void resign(std::string reason);
    [[nodiscard]] bool yieldsTo(const Host &other) const;

    Host m_self;
    std::chrono::milliseconds m_lease;
    std::string m_reason;
    Time m_candidateAt; ///< When this instance has last become a candidate
    Time m_leaseEnd;
    Time m_waitEnd;
};

} // namespace nesoi::client
