// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/rolloutreport.h"
#include "base/apipath.h"

#include <algorithm>
#include <map>
#include <set>

namespace nesoi
{

namespace
{

std::string describeFailure(const RolloutRecord::HostCause &failure)
{
    static const std::map<std::string, std::string> phrases{
        {"verify", "its --verify command refuses the change"},
        {"exit", "its program has exited since the change"},
        {"check", "its health check has been failing since the change"},
        {"write", "it cannot write the new file"},
        {"expired", "it has expired since the change"},
    };
    const auto found = phrases.find(failure.cause);
    if (found == phrases.end()) // "silent" has several meanings.
        return failure.detail.starts_with("It ") ? 'i' + failure.detail.substr(1, 1000)
                                                 : failure.detail.substr(0, 1000);
    const std::size_t exitCode = failure.detail.find("with exit code");
    return exitCode == std::string::npos ? found->second + '.'
                                         : found->second + ", " + failure.detail.substr(exitCode, 30);
}

std::string describeSkipping(const std::string &cause)
{
    static const std::map<std::string, std::string> phrases{
        {"old-client", "nesoi is too old for rollouts"}, // Compat(0.1.0): Its `nesoi run` tries no candidates.
        {"no-reload", "the program does not reload its configuration"},
        {"dead", "not alive"},
        {"maintenance", "out of service"},
    };
    const auto found = phrases.find(cause);
    return found != phrases.end() ? found->second : cause;
}

} // namespace

RolloutReport::RolloutReport(const RolloutRecord &state)
    : m_state(state)
{
    std::set<std::string> services;
    for (const std::vector<std::string> &hosts : state.steps) {
        m_instances += hosts.size();
        for (const std::string &host : hosts)
            services.insert(nameInPath(host));
    }
    for (const RolloutRecord::HostCause &skipped : state.skipped) {
        m_instances += skipped.cause == "dead" ? 0U : 1U;
        services.insert(nameInPath(skipped.host));
    }
    m_hasOneService = services.size() == 1;
}

std::string RolloutReport::nameOf(const std::string &host) const
{
    return m_hasOneService ? host.substr(host.rfind('/') + 1) : host;
}

std::string RolloutReport::namesOf(const std::vector<std::string> &hosts, std::size_t maxNamed) const
{
    std::string names;
    for (std::size_t index = 0; index < std::min(hosts.size(), maxNamed); ++index)
        names += (index == 0 ? "" : ", ") + nameOf(hosts[index]);
    return hosts.size() > maxNamed ? names + " and " + std::to_string(hosts.size() - maxNamed) + " more" : names;
}

std::vector<std::string> RolloutReport::skippedLines(std::size_t first) const
{
    std::map<std::string, std::vector<std::string>> hostsByCause;
    for (std::size_t index = first; index < m_state.skipped.size(); ++index)
        hostsByCause[m_state.skipped[index].cause].push_back(m_state.skipped[index].host);
    std::vector<std::string> lines;
    lines.reserve(hostsByCause.size());
    for (const auto &[cause, hosts] : hostsByCause)
        lines.push_back("Skipped: " + namesOf(hosts, hosts.size()) + " (" + describeSkipping(cause) + ").");
    return lines;
}

std::string RolloutReport::stepLine(std::size_t step, const Recovery &recovery) const
{
    return "Step " + std::to_string(step) + " of " + std::to_string(m_state.steps.size()) + ": "
        + namesOf(m_state.steps[step - 1]) + " … " + (step < m_state.step ? "done." : outcomeOfLastStep(recovery));
}

std::string RolloutReport::outcomeOfLastStep(const Recovery &recovery) const
{
    using enum RolloutState;
    if (!m_state.hasEnded())
        return m_state.phase == Promoting ? "being promoted." : "running.";
    if (m_state.phase != TakenBack)
        return m_state.phase == Promoted && m_state.step == m_state.steps.size() ? "done." : "not finished.";
    // The leader may have seen only that the host was gone. The host knows why.
    const RolloutRecord::HostCause &failure = recovery.refusal.cause.empty() ? m_state.failure : recovery.refusal;
    const bool isOnlyHost = m_state.steps[m_state.step - 1] == std::vector{m_state.failure.host};
    return (isOnlyHost ? "" : nameOf(m_state.failure.host) + ": ") + describeFailure(failure);
}

std::string RolloutReport::healthOf(const Recovery &recovery) const
{
    const auto subject = [this](const std::vector<std::string> &hosts) {
        return namesOf(hosts) + (hosts.size() == 1 ? " is" : " are");
    };
    std::string text;
    if (!recovery.healthy.empty())
        text += ' ' + subject(recovery.healthy) + " healthy again.";
    if (!recovery.missing.empty())
        text += ' ' + subject(recovery.missing) + " not back with the old version yet.";
    if (!recovery.unknown.empty())
        text += " It is unknown whether " + subject(recovery.unknown) + " healthy again.";
    return text;
}

std::string RolloutReport::endLine(const Recovery &recovery) const
{
    using enum RolloutState;
    const std::size_t others = m_instances - m_state.reachedHosts().size();
    const std::string share = ' ' + std::to_string(others) + " of " + std::to_string(m_instances) + " instances ";
    if (m_state.phase == Promoted)
        return "Promoted. The change is stored." + (others > 0 ? share + "did not try it first." : "");
    const std::string spared = others > 0 ? share + "never got the change." : "";
    if (m_state.phase == Superseded)
        return "Superseded by another change of the application." + spared;
    return (m_state.phase == Aborted ? "Aborted." : "Rolled back.") + healthOf(recovery) + spared;
}

} // namespace nesoi
