// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"
#include "base/offer.h"
#include "common/api/instances/instancestate.h"
#include "common/api/turns/turnplace.h"
#include "net/nodes.h"
#include "rules/lastaction.h"
#include "run/host/healthcheck.h"
#include "run/host/healthreporter.h"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace nesoi::client
{

struct HostOptions {
    std::string service;
    std::string name;
    std::vector<std::string> labels;
    ConfigValue rolloutSupport; ///< The attribute `nesoi_rollout`; null if the program uses no application
    ConfigValue attributes{ConfigValue::Type::Object}; ///< Those of the user
    /// URIs by name. This machine's address is added to those without a host.
    std::map<std::string, std::string> endpoints;
    HealthCheck::Options check;
    bool isUnproven = false; ///< The program may be healthy without having loaded a new file.
    int ttl = 10; ///< In seconds

    [[nodiscard]] std::string path() const { return "/srv/" + service + '/' + name; }
};

using WaitCauses = std::map<std::string, WaitCause>; ///< By the paths of their applications

/// What a host says about the applications and the files, apart from `using`.
struct HostNotes {
    Refusals refusals{};
    Versions lateStates{};
    std::map<std::string, TurnReport> turns{};
    std::string awaitsHostsSince{};
    std::optional<DoubtState> doubt{};
    std::optional<std::chrono::seconds> restartLimit{};
    std::map<std::string, std::vector<std::string>> fallbacks{};
    Versions lastConfirmed{};
    WaitCauses waitCauses{}; ///< Only those count whose applications are not in `using`.
    Conditions conditions{};

    bool operator==(const HostNotes &) const = default;
};

/// Adds attributes to the heartbeats, and gets their responses.
struct HeartbeatObserver {
    std::function<JsonMembers()> attributes; ///< Called for each heartbeat
    std::function<bool()> allowsKeepAlive; ///< If not, the heartbeat is a PUT, which a crash of its node cannot lose.
    std::function<void(const HttpResponse &, Clock::time_point sentAt)> responded; ///< Only for a PUT
};

/// Gets the result of each check, and returns an upper limit for the time until the next one.
using CheckObserver = std::function<Clock::duration(const std::optional<HealthCheck::Fault> &failure)>;

/// Returns an endpoint with the address if it has no host, such as "http://:8080/" or ":9100".
std::string withAddress(const std::string &endpoint, const std::string &address);
/// Puts an IPv6 address of this machine into brackets if a URL lacks them. Returns nothing if another address lacks
/// them, because the end of "fd00::5:8080" need not be a port.
std::optional<std::string> addMissingBrackets(const std::string &endpoint);

/// Returns the value of `--attribute KEY=VALUE`. It is a string unless the text is JSON. A number with a fraction stays
/// a string, because the version 1.10 must not become 1.1.
ConfigValue parseAttributeValue(const std::string &text);

/// Return the attributes `using` and `refused`.
ConfigValue versionsAttribute(const Versions &versions);
ConfigValue refusalsAttribute(const Refusals &refusals);
/// Returns one entry of the attribute `refused`.
ConfigValue refusalEntry(const RefusedVersion &refusal);

/// Registers the program as a host of a service while its check succeeds.
///
/// If two instances have the same name, the one that has started later gets the host. The other one waits for its end.
class Registration
{
public:
    Registration(EventLoop &loop, Nodes &nodes, HostOptions options);

    /// The program has started. Checks it from now on, and registers the host after the first success.
    /// variables: the program's additional environment.
    /// startLimit: see ReportRule::expectStart().
    void start(std::vector<std::string> variables, Clock::duration startLimit);
    /// Handles SIGCHLD.
    void collectCheck() { m_check.collectResult(); }

    /// Sets the attribute `using`: the versions of the applications that the program uses.
    /// In a trial, the attribute `nesoi_trial` identifies this process.
    void setVersions(Versions versions, bool isTrial);
    void setNotes(HostNotes notes);
    /// See ReportRule::checkFailed().
    void setFailureUrgent(bool isUrgent) { m_isFailureUrgent = isUrgent; }
    /// reason: a fixed sentence. See ReportRule::enter().
    void enter(InstanceState state, std::string reason);
    void stopUnasked(std::string reason); ///< See ReportRule::stopUnasked().
    /// Adds a sentence about the program's stop to the reasons of all reports, until a health check passes. The host
    /// then has it in the attribute `nesoi_killed`. It may be empty.
    void describeStop(std::string remark);
    /// Sets the attribute `nesoi_action` of the reports.
    void setAction(std::optional<LastAction> action);
    [[nodiscard]] bool hasAction() const { return m_action.has_value(); }

    void setObserver(HeartbeatObserver observer) { m_observer = std::move(observer); }
    void setCheckObserver(CheckObserver observer) { m_checkObserver = std::move(observer); }
    /// The function learns whether another instance has the host.
    void setOwnerObserver(std::function<void(bool isDisplaced)> observer) { m_ownerObserver = std::move(observer); }

    /// Makes the next check and its heartbeat now, unless the checks are stopped.
    void checkSoon();

    /// Stops the checks, deletes the host and calls the function: after five seconds at the latest, and at once if the
    /// host is not registered. The function of an earlier call is not called any more.
    void remove(std::function<void()> done);
    /// Stops the checks until start(), and returns the time until the host has expired. Returns nothing, and does
    /// nothing, unless the program is unhealthy and a floor may hold the host.
    [[nodiscard]] std::optional<Clock::duration> letExpire();
    /// Returns whether the host is still there after letExpire(), and no check has passed since.
    [[nodiscard]] bool isLeftToExpire() const { return m_isLeftToExpire; }
    /// Lets the next remove() also delete a host with the same endpoints that an earlier process has left.
    void adoptHost() { m_mayBeRegistered = m_otherWrittenAt.empty(); }
    /// Makes a last check and sends its heartbeat, so that the host lasts for a whole `ttl`. Handles events meanwhile,
    /// for two seconds at most.
    void leaveHost(EventLoop &loop);
    /// The process is about to exit.
    void finish() { m_health.finish(); }

private:
    void setAttribute(auto &attribute, auto value)
    {
        if (value == attribute)
            return;
        attribute = std::move(value);
        checkSoon();
        updateReport();
    }
    void updateReport();
    void setDisplaced(bool isDisplaced);
    void check();
    void processCheck(const std::optional<HealthCheck::Fault> &failure);
    [[nodiscard]] HttpRequest makeRequest() const;
    void sendHeartbeat();
    void sendKeepAlive(HttpRequest request);
    void processHeartbeat(const HttpResponse &response);
    void requestEntry();
    void processEntry(const HttpResponse &response);
    [[nodiscard]] bool isOwnHeartbeat(const HttpResponse &response) const;
    [[nodiscard]] bool belongsToOtherInstance(const ConfigValue &entry);
    void sendDeletion();
    void deleteIfOwn(const HttpResponse &response);
    void finishRemoval(const std::string &problem);
    void logProblem(const std::string &problem);
    [[nodiscard]] ConfigValue endpoints() const;
    [[nodiscard]] JsonMembers instanceAttributes() const;
    [[nodiscard]] std::string document() const;

    Nodes &m_nodes;
    HostOptions m_options;
    std::string m_path; ///< "/srv/SERVICE/HOST"
    std::chrono::milliseconds m_interval; ///< Between two checks
    Versions m_versions;
    bool m_isTrial = false;
    std::string m_trialId;
    HostNotes m_notes;
    std::optional<LastAction> m_action;
    std::string m_lastStop; ///< See describeStop().
    std::optional<HeartbeatObserver> m_observer;
    CheckObserver m_checkObserver;
    std::function<void(bool)> m_ownerObserver;
    HealthCheck m_check;
    ReportRule m_state;
    HealthReporter m_health;
    NodeRequest m_request; ///< The heartbeat or the deletion
    Timer m_checkTimer;
    Timer m_removalLimit;
    Clock::time_point m_startedAt;
    Clock::time_point m_checkedAt;
    Clock::time_point m_expiresAt; ///< The host has expired at this time, unless there is another heartbeat.
    bool m_mayBeRegistered = false; ///< A node may have the host.
    bool m_isLeftToExpire = false;
    bool m_isFailureUrgent = false;
    bool m_isHeartbeatDue = false; ///< A check has succeeded while a request was in flight.
    bool m_isOutOfService = false; ///< According to the last PUT
    std::string m_etag; ///< Condition for the next write; empty: it replaces every entry
    std::string m_keptText; ///< The document for which the nodes accept keep-alives; empty: none
    std::string m_writtenAt; ///< `updated_at` of the last heartbeat; empty if its response is missing
    std::string m_unconfirmedText; ///< Of the last PUT to which a node has not responded
    Clock::time_point m_unconfirmedUntil; ///< Until then, an entry with m_unconfirmedText counts as that PUT.
    bool m_wasOverwritten = false; ///< The last heartbeat has replaced the entry of another writer.
    std::string m_otherWrittenAt; ///< `updated_at` of the entry while another instance has the host
    Clock::time_point m_otherSeenAt; ///< When m_otherWrittenAt has changed
    std::function<void()> m_removed; ///< Set while the host is being removed
    std::string m_problem; ///< The last one that was logged; empty after a success
};

} // namespace nesoi::client
