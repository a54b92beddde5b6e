// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/host/registration.h"
#include "base/output.h"
#include "common/api/instances/hostattributes.h"
#include "common/values/jsonsyntax.h"
#include "net/watchposition.h"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <netinet/in.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdlib>
#include <random>
#include <utility>

namespace nesoi::client
{

using namespace std::chrono_literals;

namespace
{

constexpr std::chrono::seconds maxRemovalTime = 5s; ///< Enough to find a node, which may then wait for a silent leader
constexpr std::chrono::seconds removalTimeout = 4s; ///< For one node. The rest is left for one that is cut off.
constexpr std::chrono::milliseconds removalPatience = 250ms;
constexpr std::chrono::minutes maxPutDelay = 2min; ///< Later, an equal entry is more likely that of another instance.

bool isLoopback(const std::string &address)
{
    return address.starts_with("127.") || address == "::1" || address.starts_with("::ffff:127.");
}

/// Returns the first address of the first interface that other machines can reach. Prefers IPv4. Returns an empty
/// string if there is none.
std::string addressOfFirstInterface()
{
    std::string ipv4;
    std::string ipv6;
    ifaddrs *interfaces = nullptr;
    if (getifaddrs(&interfaces) != 0)
        return {};
    for (const ifaddrs *interface = interfaces; interface != nullptr; interface = interface->ifa_next) {
        const bool isUsable = (interface->ifa_flags & IFF_UP) != 0 && (interface->ifa_flags & IFF_LOOPBACK) == 0;
        if (!isUsable || interface->ifa_addr == nullptr)
            continue;
        std::array<char, INET6_ADDRSTRLEN> text{};
        if (interface->ifa_addr->sa_family == AF_INET && ipv4.empty()) {
            const auto *address = reinterpret_cast<const sockaddr_in *>(interface->ifa_addr);
            ipv4 = inet_ntop(AF_INET, &address->sin_addr, text.data(), text.size());
        } else if (interface->ifa_addr->sa_family == AF_INET6 && ipv6.empty()) {
            const auto *address = reinterpret_cast<const sockaddr_in6 *>(interface->ifa_addr);
            if (!IN6_IS_ADDR_LINKLOCAL(&address->sin6_addr))
                ipv6 = inet_ntop(AF_INET6, &address->sin6_addr, text.data(), text.size());
        }
    }
    freeifaddrs(interfaces);
    return ipv4.empty() ? ipv6 : ipv4;
}

bool isOwnAddress(const in6_addr &address)
{
    ifaddrs *interfaces = nullptr;
    if (getifaddrs(&interfaces) != 0)
        return false;
    bool isFound = false;
    for (const ifaddrs *interface = interfaces; interface != nullptr && !isFound; interface = interface->ifa_next) {
        const auto *own = reinterpret_cast<const sockaddr_in6 *>(interface->ifa_addr);
        isFound = own != nullptr && own->sin6_family == AF_INET6
            && std::ranges::equal(own->sin6_addr.s6_addr, address.s6_addr);
    }
    freeifaddrs(interfaces);
    return isFound;
}

/// Returns where the host of an endpoint begins, and where its port ends.
std::pair<std::size_t, std::size_t> findHostAndPort(const std::string &endpoint)
{
    const std::size_t scheme = endpoint.find("://");
    std::size_t host = scheme == std::string::npos ? 0 : scheme + 3;
    const std::size_t end = std::min(endpoint.find_first_of("/?#", host), endpoint.size());
    if (const std::size_t user = endpoint.substr(0, end).rfind('@'); user != std::string::npos && user >= host)
        host = user + 1;
    return {host, end};
}

/// Returns the host in a response, or null.
ConfigValue entryOf(const HttpResponse &response)
{
    return response.status / 100 == 2 ? parseResponse(response.body) : ConfigValue();
}

/// Returns the timestamp in an ETag, which all keep-alives share with their PUT, or an empty string.
std::string timestampOfTag(const std::string &etag)
{
    const std::string version = versionOfTag(etag);
    return version.substr(0, version.find('-'));
}

double toDouble(const ConfigValue &number)
{
    return std::strtod(number.text.c_str(), nullptr);
}

/// Returns whether a value has a number that is too large for a double, such as the commit 12e4567.
bool hasOverflow(const ConfigValue &value)
{
    return value.type == ConfigValue::Type::Number ? std::isinf(toDouble(value))
                                                   : std::ranges::any_of(value.children, hasOverflow);
}

} // namespace

ConfigValue versionsAttribute(const Versions &versions)
{
    JsonMembers members;
    for (const auto &[path, version] : versions)
        members[path] = jsonString(version);
    return jsonObject(members);
}

ConfigValue refusalsAttribute(const Refusals &refusals)
{
    JsonMembers members;
    for (const auto &[path, refusal] : refusals)
        members[path] = refusalEntry(refusal);
    return jsonObject(members);
}

ConfigValue refusalEntry(const RefusedVersion &refusal)
{
    JsonMembers members{{"cause", jsonString(refusal.cause.name())},
                        {"detail", jsonString(refusal.detail)},
                        {"version", jsonString(refusal.version)}};
    if (refusal.exitCode)
        members["exit_code"] = jsonString(std::to_string(*refusal.exitCode));
    return jsonObject(members);
}

std::string withAddress(const std::string &endpoint, const std::string &address)
{
    const auto [host, end] = findHostAndPort(endpoint);
    if (host != end && endpoint[host] != ':')
        return endpoint;
    const bool isIpv6 = address.contains(':');
    return endpoint.substr(0, host) + (isIpv6 ? '[' + address + ']' : address) + endpoint.substr(host);
}

std::optional<std::string> addMissingBrackets(const std::string &endpoint)
{
    if (!endpoint.contains("://"))
        return endpoint;
    const auto [begin, end] = findHostAndPort(endpoint);
    const std::string hostAndPort = endpoint.substr(begin, end - begin);
    bool isIpv6 = false;
    for (const std::string &host : {hostAndPort.substr(0, hostAndPort.rfind(':')), hostAndPort}) {
        in6_addr address{};
        if (inet_pton(AF_INET6, host.c_str(), &address) != 1)
            continue;
        if (isOwnAddress(address))
            return std::string(endpoint).insert(begin + host.size(), "]").insert(begin, "[");
        isIpv6 = true;
    }
    return isIpv6 ? std::nullopt : std::optional(endpoint);
}

ConfigValue parseAttributeValue(const std::string &text)
{
    const std::size_t start = text.starts_with("\xEF\xBB\xBF") ? 3 : 0; // The byte order mark of a file
    const Result<ConfigValue, SyntaxError> value
        = parseStrictJson(std::string_view(text).substr(start), {.maxDepth = 100, .allowsRepeatedKeys = true});
    const bool isJson = value && !hasOverflow(*value)
        && (value->type != ConfigValue::Type::Number || (isJsonInteger(value->text) && isPortableNumber(value->text)));
    return isJson ? *value : jsonString(text);
}

Registration::Registration(EventLoop &loop, Nodes &nodes, HostOptions options)
    : m_nodes(nodes)
    , m_options(std::move(options))
    , m_path(m_options.path())
    , m_interval(std::chrono::milliseconds(1s) * m_options.ttl / 3)
    , m_trialId(std::to_string(std::random_device()()))
    , m_check(loop, m_options.check, m_interval,
              [this](const std::optional<HealthCheck::Fault> &failure) { processCheck(failure); })
    , m_state(m_interval)
    , m_health(loop, nodes, m_path, m_interval, m_state)
    , m_request(loop, nodes)
    , m_checkTimer(loop, [this] { check(); })
    , m_removalLimit(loop, [this] { finishRemoval("No node has responded in time."); })
{
}

void Registration::start(std::vector<std::string> variables, Clock::duration startLimit)
{
    m_check.setVariables(std::move(variables));
    m_startedAt = Clock::now();
    if (!m_isLeftToExpire) // Otherwise a later deletion needs it.
        m_etag.clear();
    m_state.expectStart(startLimit, m_startedAt);
    enter(InstanceState::Starting, "The health check has not passed yet.");
    check();
}

void Registration::setVersions(Versions versions, bool isTrial)
{
    m_isTrial = isTrial;
    setAttribute(m_versions, std::move(versions));
}

void Registration::setNotes(HostNotes notes)
{
    std::erase_if(notes.waitCauses, [this](const auto &cause) { return m_versions.contains(cause.first); });
    setAttribute(m_notes, std::move(notes));
}

void Registration::enter(InstanceState state, std::string reason)
{
    m_state.enter(state, std::move(reason), Clock::now());
    updateReport();
}

void Registration::stopUnasked(std::string reason)
{
    m_state.stopUnasked(std::move(reason), Clock::now());
    updateReport();
}

void Registration::describeStop(std::string remark)
{
    m_lastStop = remark;
    if (!m_health.setRemark(std::move(remark)))
        return;
    updateReport();
    m_health.repeat(); // Otherwise the report of a stop is final.
}

void Registration::setAction(std::optional<LastAction> action)
{
    if (action ? action->wouldHide(m_action) : !m_action)
        return;
    m_action = std::move(action);
    updateReport();
}

void Registration::updateReport()
{
    JsonMembers attributes = instanceAttributes();
    if (const ConfigValue *support = m_options.attributes.find(host_attribute::rolloutSupport))
        attributes[host_attribute::rolloutSupport] = *support;
    if (m_state.isInterrupted())
        attributes[host_attribute::interrupted] = jsonBoolean(true);
    if (m_action)
        attributes[host_attribute::action] = m_action->toJson();
    m_health.update(std::move(attributes));
}

void Registration::setDisplaced(bool isDisplaced)
{
    m_state.setDisplaced(isDisplaced, Clock::now());
    updateReport();
    if (m_ownerObserver)
        m_ownerObserver(isDisplaced);
}

void Registration::checkSoon()
{
    if (m_checkTimer.isActive())
        m_checkTimer.start(0s);
}

void Registration::check()
{
    m_checkedAt = Clock::now();
    m_check.start();
}

void Registration::processCheck(const std::optional<HealthCheck::Fault> &failure)
{
    const bool isHealthy = !failure;
    const bool isFirst = isHealthy && !m_mayBeRegistered;
    if (isHealthy) {
        m_isLeftToExpire = false;
        m_state.checkPassed(Clock::now());
        m_health.setRemark({});
        sendHeartbeat();
    } else {
        m_state.checkFailed(failure->detail, Clock::now(), m_isFailureUrgent);
        if (m_state.isDisplaced() && !m_request.isInFlight()) // The failure counts once the other instance is gone.
            requestEntry();
    }
    updateReport();
    const bool isStarting = (!m_mayBeRegistered || m_isLeftToExpire) && Clock::now() - m_startedAt < 3 * m_interval;
    if (!isHealthy && !isStarting)
        logProblem(failure->sentence);
    // While the program starts, checks come more often, so that it is available soon.
    Clock::duration interval = isStarting ? std::min(m_interval, 500ms) : m_interval;
    if (isFirst && !isStarting) // Instances that have started together must not send their heartbeats together.
        interval -= interval * (std::random_device()() % 1000) / 2000;
    if (m_checkObserver)
        interval = std::min(interval, m_checkObserver(failure));
    m_checkTimer.start(std::max<Clock::duration>(m_checkedAt + interval - Clock::now(), 0s));
}

/// Returns a request that reads the host. A silent node may have lost the previous heartbeat, so another node must be
/// found within one interval.
HttpRequest Registration::makeRequest() const
{
    HttpRequest request;
    request.url = m_path;
    request.timeout = m_removed ? removalTimeout : std::max(m_interval, 1000ms);
    request.patience = m_removed ? removalPatience : std::min(m_interval / 5, 1000ms);
    request.isRepeatable = true;
    return request;
}

void Registration::sendHeartbeat()
{
    m_isHeartbeatDue = m_request.isInFlight();
    if (m_isHeartbeatDue)
        return;
    HttpRequest request = makeRequest();
    if (m_nodes.localAddress.empty()) { // No node has responded yet.
        request.url = "/livez";
        m_request.send(std::move(request), [this](const HttpResponse &response) {
            if (!m_nodes.localAddress.empty() && m_checkTimer.isActive())
                m_checkTimer.start(0s);
            else if (response.status == 0)
                logProblem(response.error + " The host " + m_path + " is not registered yet.");
        });
        return;
    }
    if (!m_otherWrittenAt.empty()) {
        requestEntry();
        return;
    }
    if (!m_etag.empty())
        request.fields.push_back("If-Match: " + m_etag);
    m_mayBeRegistered = true;
    const std::string text = document();
    if (!m_observer || m_observer->allowsKeepAlive()) {
        if (text == m_keptText && !m_etag.empty())
            return sendKeepAlive(std::move(request));
        request.fields.emplace_back("Prefer: keep-alive");
    }
    request.method = "PUT";
    request.mustNotBeLate = true; // Unlike a keep-alive, it could undo the deletion of the host.
    request.body = text;
    m_request.send(std::move(request), [this, text, sentAt = Clock::now()](const HttpResponse &response) {
        m_keptText = response.allowsKeepAlives ? text : std::string();
        if (response.isRepeated) {
            m_unconfirmedText = text;
            m_unconfirmedUntil = Clock::now() + maxPutDelay;
        }
        if (m_observer)
            m_observer->responded(response, sentAt);
        processHeartbeat(response);
    });
}

/// If a node refuses the keep-alive, a PUT follows, whose response says what is wrong.
void Registration::sendKeepAlive(HttpRequest request)
{
    request.method = "POST";
    request.url = m_path + "/keep-alive";
    m_request.send(std::move(request), [this](const HttpResponse &response) {
        if (response.status == 204 || response.status == 0 || response.status == 503) {
            processHeartbeat(response);
            return;
        }
        m_keptText.clear();
        m_removed ? sendDeletion() : sendHeartbeat();
    });
}

void Registration::processHeartbeat(const HttpResponse &response)
{
    if (m_isHeartbeatDue)
        checkSoon();
    m_expiresAt = Clock::now() + 1s * m_options.ttl;
    const bool isAccepted = response.status == 200 || response.status == 201 || response.status == 204;
    if (isAccepted && response.status != 204) {
        if (response.isOutOfService && !m_isOutOfService)
            log("Warning: The host " + m_path
                + " is out of service, so clients do not find it. To change that, run "
                  "`nesoi enable "
                + m_path + "`.");
        m_isOutOfService = response.isOutOfService;
    }
    if (isAccepted && m_removed)
        m_health.repeat();
    if (isAccepted) {
        m_wasOverwritten &= m_etag.empty();
        m_etag = response.etag;
        m_writtenAt = response.status == 204 ? response.updatedAt : stringMember(entryOf(response), "updated_at");
    } else if (response.status != 412) {
        m_writtenAt.clear();
    }
    if (response.status == 401
        || response.status == 403) // The token lacks the right, so it could not delete the host either.
        m_mayBeRegistered = false;
    if (m_removed && m_mayBeRegistered)
        sendDeletion();
    else if (m_removed)
        finishRemoval({});
    else if (response.status == 412 && !m_etag.empty())
        requestEntry();
    else if (!isAccepted)
        logProblem("The host " + m_path + " cannot be registered: " + problemOf(response));
    else if (response.status == 201 || !m_problem.empty())
        log("The host " + m_path + " is registered.");
    if (isAccepted)
        m_problem.clear();
}

/// Reads the host, which is not as the last heartbeat has left it.
void Registration::requestEntry()
{
    m_request.send(makeRequest(), [this](const HttpResponse &response) { processEntry(response); });
}

void Registration::processEntry(const HttpResponse &response)
{
    if (m_removed) {
        deleteIfOwn(response);
    } else if (response.status == 0) {
        logProblem("The host " + m_path + " cannot be registered: " + problemOf(response));
    } else if (!isOwnHeartbeat(response) && belongsToOtherInstance(entryOf(response))) {
        m_mayBeRegistered = false;
        setDisplaced(true);
        if (!m_state.isFailing()) // Otherwise the two problems would take turns in the log.
            logProblem(
                "Another instance has registered " + m_path
                + ". This instance is not listed until the other one exits. Give each instance its own name with "
                  "--srv SERVICE/HOST.");
    } else {
        const bool hasPassedCheck = !m_state.isDisplaced() || !m_state.isFailing();
        setDisplaced(false);
        m_otherWrittenAt.clear();
        m_unconfirmedUntil = {}; // Otherwise two equal instances would not notice each other.
        m_etag.clear();
        if (hasPassedCheck)
            sendHeartbeat();
    }
}

/// Returns whether a node has the host from a heartbeat of this instance, which it may have applied late.
bool Registration::isOwnHeartbeat(const HttpResponse &response) const
{
    if (const std::string timestamp = timestampOfTag(m_etag);
        !timestamp.empty() && timestamp == timestampOfTag(response.etag))
        return true;
    ConfigValue entry = entryOf(response);
    entry.remove("updated_at");
    return Clock::now() < m_unconfirmedUntil && haveSameValues(entry, parseResponse(m_unconfirmedText));
}

/// Returns whether another instance sends heartbeats for this entry, and remembers the entry for the next call.
bool Registration::belongsToOtherInstance(const ConfigValue &entry)
{
    const std::string writtenAt = stringMember(entry, "updated_at");
    const ConfigValue &ttl = entry.at("ttl");
    if (writtenAt <= m_writtenAt || ttl.type != ConfigValue::Type::Number) // It was deleted, or the node is behind.
        return false;
    // One write with the same endpoints may be the edit of a user, or a heartbeat whose response was lost.
    if (m_otherWrittenAt.empty() && haveSameValues(entry.at("endpoints"), endpoints())
        && (m_writtenAt.empty() || !std::exchange(m_wasOverwritten, true)))
        return false;
    if (writtenAt != std::exchange(m_otherWrittenAt, writtenAt))
        m_otherSeenAt = Clock::now();
    return Clock::now() - m_otherSeenAt < std::chrono::duration<double>(toDouble(ttl) / 2);
}

void Registration::remove(std::function<void()> done)
{
    m_checkTimer.stop();
    m_check.cancel();
    m_isLeftToExpire = false;
    if (!m_mayBeRegistered) {
        m_request.cancel();
        done();
        return;
    }
    const bool isBeingRemoved = m_removed != nullptr;
    m_removed = std::move(done);
    if (isBeingRemoved)
        return;
    m_removalLimit.start(maxRemovalTime);
    if (!m_request.isInFlight()) // Otherwise after the heartbeat, which could register the host again.
        sendDeletion();
}

std::optional<Clock::duration> Registration::letExpire()
{
    if (!m_mayBeRegistered || m_request.isInFlight() || !m_health.mayBeHeld())
        return std::nullopt;
    m_checkTimer.stop();
    m_check.cancel();
    m_isLeftToExpire = true;
    return std::max<Clock::duration>(m_expiresAt - Clock::now(), 0s);
}

void Registration::leaveHost(EventLoop &loop)
{
    Timer limit(loop, [] {});
    limit.start(2s);
    m_checkTimer.stop();
    m_check.cancel();
    check();
    while (limit.isActive() && (!m_checkTimer.isActive() || m_request.isInFlight() || m_isHeartbeatDue))
        loop.processEvents();
    m_checkTimer.stop();
    m_check.cancel();
    m_request.cancel();
}

void Registration::sendDeletion()
{
    HttpRequest request = makeRequest();
    request.method = "DELETE";
    // A late deletion could remove the host of a restarted program. But a single node has no other way to get it.
    request.mustNotBeLate = m_nodes.count() > 1;
    if (!m_etag.empty()) {
        request.fields.push_back("If-Match: " + m_etag);
    } else if (m_writtenAt.empty()) { // No heartbeat has succeeded.
        requestEntry();
        return;
    }
    m_request.send(std::move(request), [this](const HttpResponse &response) {
        if (response.status == 412)
            requestEntry();
        else
            finishRemoval(response.status == 204 || response.status == 404 ? std::string() : problemOf(response));
    });
}

void Registration::deleteIfOwn(const HttpResponse &response)
{
    if (response.status != 200) {
        finishRemoval(response.status == 404 ? std::string() : problemOf(response));
        return;
    }
    const ConfigValue entry = entryOf(response);
    const bool isNewer = !m_writtenAt.empty() && stringMember(entry, "updated_at") > m_writtenAt;
    if (!isOwnHeartbeat(response) && (isNewer || !haveSameValues(entry.at("endpoints"), endpoints()))) {
        log("The host " + m_path + " is not deleted, because another instance or a user has written it.");
        finishRemoval({});
        return;
    }
    m_etag = response.etag;
    sendDeletion();
}

void Registration::finishRemoval(const std::string &problem)
{
    m_request.cancel();
    m_removalLimit.stop();
    m_mayBeRegistered = false;
    m_problem.clear();
    if (!problem.empty())
        log("The host " + m_path + " could not be deleted. It expires within " + std::to_string(m_options.ttl)
            + " s, or later on a node that is cut off. " + problem);
    const std::function<void()> done = std::exchange(m_removed, {});
    done();
}

void Registration::logProblem(const std::string &problem)
{
    if (problem != std::exchange(m_problem, problem))
        log(problem);
}

ConfigValue Registration::endpoints() const
{
    std::string address = m_nodes.localAddress;
    if (isLoopback(address)) {
        if (std::string other = addressOfFirstInterface(); !other.empty())
            address = std::move(other);
    }
    JsonMembers endpoints;
    for (const auto &[name, endpoint] : m_options.endpoints)
        endpoints[name] = jsonString(withAddress(endpoint, address));
    return jsonObject(endpoints);
}

/// Returns the attributes that the host and its health report have in common.
JsonMembers Registration::instanceAttributes() const
{
    JsonMembers waiting;
    for (const auto &[path, cause] : m_notes.waitCauses)
        waiting[path] = jsonString(std::string(waitCauseNames.at(static_cast<std::size_t>(cause))));
    JsonMembers turns;
    for (const auto &[path, turn] : m_notes.turns)
        turns[path] = turn.toJson();
    JsonMembers fallbacks;
    for (const auto &[path, versions] : m_notes.fallbacks)
        fallbacks[path] = jsonArray(versions);
    Conditions conditions = m_notes.conditions;
    if (m_state.isFlapping())
        conditions[InstanceCondition::HealthFlapping] = "The health check keeps failing and passing again.";
    JsonMembers own{{host_attribute::rolloutSupport, m_options.rolloutSupport},
                    {host_attribute::refused, refusalsAttribute(m_notes.refusals)},
                    {host_attribute::waiting, jsonObject(waiting)},
                    {host_attribute::turn, jsonObject(turns)},
                    {host_attribute::fallback, jsonObject(fallbacks)},
                    {host_attribute::unconfirmed, versionsAttribute(m_notes.lastConfirmed)},
                    {host_attribute::conditions, conditionsAttribute(conditions)}};
    std::erase_if(own, [this](const auto &one) { return m_options.attributes.find(one.first) != nullptr; });
    own["labels"] = jsonArray(m_options.labels);
    own[host_attribute::used] = versionsAttribute(m_versions);
    own[host_attribute::late] = versionsAttribute(m_notes.lateStates);
    std::erase_if(own, [](const auto &one) {
        return one.second.type != ConfigValue::Type::Number && one.second.children.empty();
    });
    if (m_notes.doubt)
        own[host_attribute::doubt]
            = jsonString(std::string(doubtStateNames.at(static_cast<std::size_t>(*m_notes.doubt))));
    if (!m_notes.awaitsHostsSince.empty())
        own[host_attribute::hostsTurn] = jsonString(m_notes.awaitsHostsSince);
    if (m_notes.restartLimit)
        own[host_attribute::startTimeout] = jsonNumber(m_notes.restartLimit->count());
    return own;
}

std::string Registration::document() const
{
    JsonMembers own = m_observer ? m_observer->attributes() : JsonMembers();
    own["name"] = jsonString(m_options.name);
    own["ttl"] = jsonNumber(m_options.ttl);
    own["reap"] = jsonNumber(3600);
    own["endpoints"] = endpoints();
    own.merge(instanceAttributes());
    if (m_isTrial) // If a candidate gets this process killed, the next one may register before the host expires.
        own[host_attribute::trial] = jsonString(m_trialId);
    if (!m_lastStop.empty()) // A stop that has ended leaves a sentence only if it needed a kill.
        own[host_attribute::killed] = jsonString(m_lastStop);
    own[host_attribute::secretSupport] = jsonNumber(1);
    own[host_attribute::encodingSupport] = jsonNumber(1);
    const auto addUnlessSetByUser = [&](const char *name, const ConfigValue &value) {
        if (m_options.attributes.find(name) == nullptr)
            own[name] = value;
    };
    if (m_options.rolloutSupport.type != ConfigValue::Type::Null) {
        // Compat(0.1.0): `nesoi put` warns about hosts without this attribute.
        addUnlessSetByUser(host_attribute::fileSupport, jsonNumber(1));
        addUnlessSetByUser(host_attribute::turnSupport, jsonNumber(1));
        addUnlessSetByUser(host_attribute::siteSupport, jsonNumber(1));
        addUnlessSetByUser(host_attribute::budgetSupport, jsonNumber(1));
        if (m_options.isUnproven)
            addUnlessSetByUser(host_attribute::unproven, jsonBoolean(true));
    }
    ConfigValue document = m_options.attributes;
    applyMergePatch(document, jsonObject(own));
    return printCompact(document);
}

} // namespace nesoi::client
