// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/host/masterelection.h"
#include "base/output.h"

#include <unistd.h>

#include <algorithm>
#include <cassert>
#include <cstdint>
#include <random>
#include <sstream>
#include <utility>

namespace nesoi::client
{

using namespace std::chrono_literals;

namespace
{

constexpr std::chrono::seconds responseTime = 2s; ///< After this time, the next node gets a request.

std::string randomInstance()
{
    std::random_device device;
    std::ostringstream text;
    text << std::hex << std::uniform_int_distribution<std::uint64_t>()(device);
    return text.str();
}

} // namespace

MasterElection::MasterElection(EventLoop &loop, Nodes &nodes, Registration &registration, const HostOptions &host,
                               std::string roleFile, Overwrite overwrite, std::function<void()> roleChanged)
    : m_registration(registration)
    , m_service("/srv/" + host.service)
    , m_longPoll(std::clamp(host.ttl / 3, 1, 15))
    , m_roleFile(std::move(roleFile))
    , m_roleChanged(std::move(roleChanged))
    , m_rule(host.name, randomInstance(), std::chrono::seconds(host.ttl))
    , m_writer(loop, m_roleFile, overwrite)
    , m_request(loop, nodes)
    , m_requestTimer(loop, [this] { m_etag.empty() ? checkRights() : requestHosts(); })
    , m_waitTimer(loop, [this] { checkRights(); })
    , m_leaseTimer(loop, [this] { update(); })
    , m_heartbeatRetry(loop, [this] { m_registration.checkSoon(); })
{
    m_registration.setObserver({
        .attributes = [this] { return attributes(); },
        .allowsKeepAlive = [this] { return m_rule.self().state == MasterRule::State::Standby; },
        .responded
        = [this](const HttpResponse &response, Clock::time_point sentAt) { processHeartbeat(response, sentAt); },
    });
}

std::optional<Error> MasterElection::writeRole()
{
    if (m_roleFile.empty())
        return std::nullopt;
    return m_rule.isMaster() ? m_writer.write("master\n") : m_writer.write("standby\n", Overwrite::AlsoIfDiskIsFull);
}

void MasterElection::stop()
{
    m_request.cancel();
    m_requestTimer.stop();
    m_rule.programStops(Clock::now());
    update();
}

/// Asks for a host that does not exist, and then for the live hosts without waiting. A node silently leaves out the
/// hosts that a token may not read, so that each instance could believe that it is alone.
void MasterElection::checkRights()
{
    m_checkedAt = Clock::now();
    m_etag.clear();
    m_requestTimer.stop();
    HttpRequest request;
    request.url = m_service + '/' + m_rule.self().instance;
    request.timeout = responseTime;
    m_request.send(std::move(request), [this](const HttpResponse &response) {
        if (response.status == 404)
            requestHosts();
        else if (response.status == 403)
            processFailure("--elect needs a token with read permission on all of " + m_service
                           + ". Add it with `nesoi token set`.");
        else
            processFailure(problemOf(response));
    });
}

void MasterElection::requestHosts()
{
    HttpRequest request;
    // Compat(0.2.0): These nodes ignore `election`, and send all live hosts.
    request.url = m_service + "?alive=true&election=" + m_rule.self().name;
    request.timeout = responseTime;
    if (!m_etag.empty()) {
        request.fields.push_back("If-None-Match: " + m_etag);
        request.fields.push_back("Prefer: wait=" + std::to_string(m_longPoll.count()));
        request.timeout += m_longPoll;
    }
    m_request.send(std::move(request),
                   [this, sentAt = Clock::now()](const HttpResponse &response) { processHosts(response, sentAt); });
}

void MasterElection::processHosts(const HttpResponse &response, Clock::time_point sentAt)
{
    if (response.status != 200 && response.status != 304) {
        processFailure(problemOf(response));
        return;
    }
    if (response.status == 200) {
        const ConfigValue hosts = parseResponse(response.body);
        if (hosts.type != ConfigValue::Type::Object) {
            processFailure("The response is not a list of hosts. Check --node.");
            return;
        }
        m_etag = response.etag;
        m_hosts.clear();
        for (const ConfigValue &entry : hosts.children)
            m_hosts.push_back(MasterRule::parseHost(entry));
    }
    // Limits the requests, also if a proxy does not let the node wait.
    m_requestTimer.start(std::max<Clock::duration>(sentAt + 200ms - Clock::now(), 0s));
    m_rule.observe(m_hosts, sentAt, Clock::now());
    update();
    const auto master = std::ranges::find_if(m_hosts, [this](const MasterRule::Host &host) {
        return host.state == MasterRule::State::Master && host.instance != m_rule.self().instance;
    });
    if (!actsAsMaster() && master != m_hosts.end())
        logStatus("The master of " + m_service + " is " + master->name
                  + (master->instance.empty() ? ", which has set `master` without --elect." : "."));
}

void MasterElection::processFailure(const std::string &problem)
{
    logStatus("This instance cannot follow the election of " + m_service + ": " + problem);
    m_etag.clear();
    m_requestTimer.start(500ms + randomDelay(1s));
    m_rule.holdBack(Clock::now());
    update();
}

void MasterElection::processHeartbeat(const HttpResponse &response, Clock::time_point sentAt)
{
    const ConfigValue entry = response.status / 100 == 2 ? parseResponse(response.body) : ConfigValue();
    if (entry.type != ConfigValue::Type::Null)
        m_rule.confirmHeartbeat(sentAt, stringMember(entry, "updated_at"), Clock::now());
    else if (response.status != 412) // After 412, the heartbeat is repeated at once.
        m_heartbeatRetry.start(500ms);
    update();
}

/// Acts on the state of the rule, and sets the timers for its next changes.
void MasterElection::update()
{
    m_rule.advanceTo(Clock::now());
    const MasterRule::State before = m_announced;
    if (actsAsMaster() != m_rule.isMaster())
        changeRole();
    assert(actsAsMaster() == m_rule.isMaster());
    m_announced = m_rule.self().state;
    if (m_announced != before)
        m_registration.checkSoon();

    if (m_announced == MasterRule::State::Standby) {
        m_leaseTimer.stop();
        m_heartbeatRetry.stop();
    } else {
        m_leaseTimer.start(m_rule.leaseEnd() - Clock::now());
    }
    const bool isStarted = m_request.isInFlight() || m_requestTimer.isActive();
    if (isStarted && !actsAsMaster() && m_checkedAt < m_rule.waitEnd())
        m_waitTimer.start(m_rule.waitEnd() - Clock::now());
    else
        m_waitTimer.stop();
}

void MasterElection::changeRole()
{
    const std::optional<Error> problem = writeRole();
    if (problem && !actsAsMaster()) { // Another instance can do better.
        logStatus("This instance cannot become the master of " + m_service + ": " + problem->text);
        m_rule.declineRole(problem->text, Clock::now());
        return;
    }
    if (problem) {
        const bool isRemoved = !m_writer.isStream() && unlink(m_roleFile.c_str()) == 0;
        log(problem->text + (isRemoved ? " It is removed, because it says master." : " It may still say master."));
    }
    m_announced = m_rule.self().state;
    m_roleChanged();
    logStatus(actsAsMaster() ? "This instance is the master of " + m_service + '.'
                             : "This instance is no longer the master of " + m_service + ". " + m_rule.reason());
}

void MasterElection::logStatus(const std::string &status)
{
    if (status != std::exchange(m_status, status))
        log(status);
}

JsonMembers MasterElection::attributes()
{
    update(); // After a pause of this process, the heartbeat may come before the timer of the lease.
    return m_rule.attributes();
}

} // namespace nesoi::client
