// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"
#include "base/progress.h"
#include "common/api/rollouts/rolloutrecord.h"
#include "common/api/rollouts/rolloutturns.h"
#include "net/nodes.h"
#include "net/outcome.h"
#include "rollout/readings.h"
#include "rollout/rolloutreport.h"

#include <chrono>
#include <csignal>
#include <cstddef>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace nesoi::client
{

/// The length of a long poll. It is short, because only its end shows that a machine was switched off.
inline constexpr std::chrono::seconds rolloutPoll{5};

/// Prints the steps of one rollout until it ends, whichever nodes respond. Functions that return an int return an exit
/// code.
///
/// While it exists, SIGINT and SIGTERM only end its waiting.
class RolloutFollower
{
public:
    /// printsJson: prints nothing but the last state.
    RolloutFollower(Nodes &nodes, std::string application, bool printsJson);
    ~RolloutFollower();
    RolloutFollower(const RolloutFollower &) = delete;
    RolloutFollower &operator=(const RolloutFollower &) = delete;

    [[nodiscard]] Nodes &nodes() const { return m_nodes; }
    [[nodiscard]] const std::string &application() const { return m_application; } ///< Such as "/app/shop"
    [[nodiscard]] bool printsJson() const { return m_printsJson; }

    /// Sends a request and waits for the response or a signal.
    HttpResponse send(HttpRequest request);
    /// Returns a sender whose requests a signal interrupts, too.
    WriteSender writeSender();
    /// Waits until a part of the application, such as "/rollout", has another ETag than this one, and updates it.
    HttpResponse poll(const std::string &part, std::string &etag, std::chrono::seconds wait);
    /// Waits until this time or a signal.
    void waitUntil(Clock::time_point time);
    [[nodiscard]] bool isInterrupted() const { return m_signal != 0; }
    /// Returns the exit code for the signal that has come, or else this one.
    [[nodiscard]] int exitCodeOr(int code) const { return isInterrupted() ? 128 + m_signal : code; }

    /// Reads the last rollout of the application.
    HttpResponse fetch();
    /// Reads its last proposal. Returns nothing if there is none, or if the request fails.
    std::optional<ProposalRecord> fetchProposal();
    /// Returns the newest state of a rollout in the history that the function accepts.
    std::optional<RolloutRecord> findInHistory(const std::function<bool(const RolloutRecord &)> &accepts);
    /// Reports a request that has failed, or that a signal has interrupted.
    [[nodiscard]] int reportRefusal(const HttpResponse &response, std::string_view advice = {}) const;
    /// Reports a response that has no rollout.
    [[nodiscard]] int reportMissingRollout(const HttpResponse &response) const;
    /// Reads which instances have had their turn.
    const RolloutTurns &readTurns();
    /// Logs what weakens the trial. Only the first call has an effect.
    void warn(const RolloutRecord &state);
    /// Prints a line, unless the output is JSON.
    void printLine(const std::string &line);
    /// Prints the link to a proposal or a rollout, if a terminal shows the output and the node has a web page.
    /// The arguments are those of linkToRollout().
    void printLink(std::string_view proposal, std::string_view version = {});

    /// Prints the rollout as it is. The exit code is 0 if it runs or was promoted.
    int show(RolloutRecord state);
    /// Waits for the end, and then until the instances have left a candidate that was not promoted.
    int follow(RolloutRecord state);
    [[nodiscard]] const RolloutRecord &state() const { return m_state; }

private:
    HttpResponse get(const std::string &path);
    std::optional<int> awaitEnd();
    int giveUp(const HttpResponse &response, bool isReplaced);
    void advanceTo(const std::optional<RolloutRecord> &state);
    void receiveTurns(const HttpResponse &response);
    void receiveReadings(const HttpResponse &response);
    std::string describeReadings(std::size_t step);
    void awaitRecovery();
    [[nodiscard]] bool awaitsBatches() const;
    std::vector<std::string> skipGoneHosts(const std::vector<std::string> &absent);
    Recovery inspectHosts();
    std::optional<JsonMembers> fetchLiveHosts(const std::string &service);
    [[nodiscard]] std::string describeWaiting() const;
    void showProgress();
    void notify(const std::string &message);
    std::vector<RolloutHost> takeUnnamed(const std::vector<RolloutHost> &hosts);
    void printPassedSteps();
    int finish(const Recovery &recovery);
    void logHowToGoOn() const;

    Nodes &m_nodes;
    std::string m_application; ///< Such as "/app/shop"
    bool m_printsJson;
    EventLoop m_loop;
    Timer m_ticker{m_loop, [this] { showProgress(); }};
    Progress m_progress;
    RolloutRecord m_state; ///< The furthest one that a node has sent
    std::string m_etag; ///< Of the last response, which may have had an older state
    std::size_t m_step = 1; ///< All steps before this one are printed.
    std::set<std::string> m_named; ///< The skipped and tolerated hosts that are printed, each with its cause
    std::string m_notice; ///< The last message of notify()
    std::string m_lossNotice; ///< The last one about lost sites
    bool m_hasWarned = false;
    ResourceWatch m_turnsWatch;
    RolloutTurns m_turns; ///< The furthest ones that a node has sent
    RolloutTurns m_lastTrial; ///< The furthest ones of the phase Trying
    ResourceWatch m_readingsWatch;
    RolloutReadings m_readings;
    Recovery m_recovery; ///< The last findings during a rollback
    Clock::time_point m_waitingSince; ///< For the present step, or for the recovery
    std::string m_serviceProblem; ///< Why the hosts could not be read; may be empty
    bool m_lacksRights = false; ///< The token must not read the hosts.
    sigset_t m_earlierSignalMask{};
    int m_signal = 0;
};

} // namespace nesoi::client
