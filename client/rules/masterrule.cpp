// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rules/masterrule.h"

#include <algorithm>
#include <string_view>
#include <tuple>
#include <utility>

namespace nesoi::client
{

// The lease outlasts one missing heartbeat of three.
MasterRule::MasterRule(std::string name, std::string instance, std::chrono::seconds ttl)
    : m_self{.name = std::move(name), .instance = std::move(instance), .state = State::Standby, .since = {}}
    , m_lease(std::chrono::milliseconds(ttl) * 3 / 4)
{
}

MasterRule::Host MasterRule::parseHost(const ConfigValue &entry)
{
    const auto isTrue = [](const ConfigValue &object, std::string_view key) {
        return haveSameValues(object.at(key), jsonBoolean(true));
    };
    Host host;
    host.name = entry.key;
    const ConfigValue &election = entry.at("election");
    host.instance = stringMember(election, "instance");
    host.since = stringMember(election, "since");
    // If a user sets `master` in the host of an instance, the next heartbeat replaces it. So it does not count.
    if (host.instance.empty() ? isTrue(entry, "master") : !host.since.empty())
        host.state = State::Master;
    else if (!host.instance.empty() && isTrue(election, "candidate"))
        host.state = State::Candidate;
    return host;
}

JsonMembers MasterRule::attributes() const
{
    JsonMembers election{{"instance", jsonString(m_self.instance)}};
    if (m_self.state == State::Candidate)
        election["candidate"] = jsonBoolean(true);
    else if (isMaster())
        election["since"] = jsonString(m_self.since);
    return {{"master", jsonBoolean(isMaster())}, {"election", jsonObject(election)}};
}

void MasterRule::advanceTo(Time now)
{
    if (m_self.state != State::Standby && now >= m_leaseEnd)
        resign("Its health check is failing, or no node has confirmed a heartbeat in time.");
}

void MasterRule::confirmHeartbeat(Time sentAt, const std::string &updatedAt, Time now)
{
    advanceTo(now);
    if (m_self.state == State::Standby || sentAt < m_candidateAt)
        return;
    m_leaseEnd = sentAt + m_lease;
    if (m_self.since.empty()) {
        m_self.since = updatedAt;
        m_waitEnd = std::max(m_waitEnd, now + spreadTime);
    }
}

void MasterRule::observe(const std::vector<Host> &hosts, Time sentAt, Time now)
{
    advanceTo(now);
    bool isListed = false;
    bool hasRival = false;
    for (const Host &host : hosts) {
        if (host.name == m_self.name && host.instance == m_self.instance) {
            isListed = true;
        } else if (yieldsTo(host)) {
            resign("The host " + host.name + " has this role.");
            return;
        } else {
            hasRival |= host.state != State::Standby;
        }
    }
    if (!isListed) {
        if (isMaster()) // Otherwise it could register again and win before a busy standby has noticed.
            holdBack(now);
        resign("Its host was deleted, replaced or taken out of service, or has expired.");
        return;
    }
    if (hasRival || sentAt < m_waitEnd)
        return;
    if (m_self.state == State::Standby) {
        m_self.state = State::Candidate;
        m_candidateAt = now;
        m_leaseEnd = now + m_lease;
    } else if (!m_self.since.empty()) {
        m_self.state = State::Master;
    }
}

bool MasterRule::yieldsTo(const Host &other) const
{
    if (m_self.state != State::Master)
        return other.state == State::Master || (other.state == State::Candidate && other.name < m_self.name);
    // The later one of two masters stays. So a late heartbeat of a former master takes the role from no successor.
    return other.state == State::Master
        && (other.instance.empty() || std::tie(other.since, other.name) > std::tie(m_self.since, m_self.name));
}

void MasterRule::holdBack(Time now)
{
    m_waitEnd = now + recoveryTime;
}

void MasterRule::programStops(Time now)
{
    if (isMaster()) // Otherwise a program that is restarted again and again could win each election.
        holdBack(now);
    resign("The program is stopping.");
}

void MasterRule::declineRole(std::string reason, Time now)
{
    resign(std::move(reason));
    holdBack(now);
}

void MasterRule::resign(std::string reason)
{
    if (std::exchange(m_self.state, State::Standby) != State::Standby)
        m_reason = std::move(reason);
    m_self.since.clear();
}

} // namespace nesoi::client
