// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/rolloutreport.h"
#include "base/apipath.h"
#include "base/output.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <utility>

namespace nesoi::client
{

std::string describeFailure(const RolloutHost &failure)
{
    const std::string clause(failure.cause.row().clause);
    const std::string detail = failure.detail.substr(0, 1000);
    if (clause.empty() || failure.cause.row().group == HostCause::Group::Skipped)
        return detail.starts_with("It ") ? 'i' + detail.substr(1) : detail; // Names keep their capitals.
    if (failure.cause == HostCause::Secret)
        return clause + ". " + detail;
    return clause + (failure.exitCode ? ", with exit code " + std::to_string(*failure.exitCode) : "") + '.';
}

std::string describeProposal(const ProposalRecord &proposal, const std::string &application)
{
    const std::string end = proposal.detail.empty() ? "." : ": " + proposal.detail.substr(0, 1000);
    const std::size_t missing = proposal.missingApprovals();
    switch (proposal.state) {
    case ProposalState::Waiting:
        if (missing == 0)
            return "Waiting for the leader, which checks the instances and asks Prometheus for any metric: nesoi "
                   "rollout "
                + application;
        return "Waiting for " + std::to_string(missing) + (proposal.approvedBy.empty() ? "" : " more")
            + (missing == 1 ? " approval" : " approvals") + ": nesoi approve " + application;
    case ProposalState::Started:
        return "The rollout has started. To follow it: nesoi rollout " + application;
    case ProposalState::Stored:
        return "The change is stored untested.";
    case ProposalState::Rejected:
        return "Rejected by " + proposal.rejectedBy + end;
    case ProposalState::Superseded:
        return "Superseded by another change of the application.";
    case ProposalState::Failed:
        break;
    }
    return "The rollout cannot start" + end;
}

namespace
{

std::string describeToleratedFailure(const RolloutHost &failure)
{
    const std::string sentence = describeFailure(failure);
    return sentence.substr(0, sentence.find_last_not_of('.') + 1);
}

std::string describeSkipping(const RolloutHost &skipped)
{
    const HostCause::Row &row = skipped.cause.row();
    return row.group == HostCause::Group::Skipped ? std::string(row.clause) : skipped.cause.name();
}

} // namespace

RolloutReport::RolloutReport(const RolloutRecord &state)
    : m_state(state)
    , m_hasOneService(state.services().size() == 1)
{
}

std::string RolloutReport::nameOf(const std::string &host) const
{
    return m_hasOneService ? host.substr(host.rfind('/') + 1) : host;
}

std::string RolloutReport::namesOf(const std::vector<std::string> &hosts) const
{
    std::vector<std::string> names(hosts.size());
    std::ranges::transform(hosts, names.begin(), [this](const std::string &host) { return nameOf(host); });
    return listOf(names);
}

std::vector<std::string> RolloutReport::linesByCause(const std::string &title, const std::vector<RolloutHost> &hosts,
                                                     std::string (*describe)(const RolloutHost &)) const
{
    std::map<std::pair<std::string, std::string>, std::vector<std::string>> hostsByCause;
    for (const RolloutHost &entry : hosts)
        hostsByCause[{entry.cause.name(), describe(entry)}].push_back(entry.path);
    std::vector<std::string> lines;
    lines.reserve(hostsByCause.size());
    for (const auto &[cause, paths] : hostsByCause)
        lines.push_back(title + namesOf(paths) + " (" + cause.second + ").");
    return lines;
}

std::vector<std::string> RolloutReport::skippedLines(const std::vector<RolloutHost> &hosts) const
{
    return linesByCause("Skipped: ", hosts, describeSkipping);
}

std::vector<std::string> RolloutReport::toleratedLines(const std::vector<RolloutHost> &hosts) const
{
    return linesByCause("Tolerated: ", hosts, describeToleratedFailure);
}

std::string RolloutReport::substituteAt(std::size_t turns) const
{
    std::size_t end = m_state.hostsInSteps(m_state.step);
    for (std::size_t step = m_state.step; step < m_state.steps.size() && turns > end; ++step) {
        const std::vector<std::string> &hosts = m_state.steps[step];
        if (turns <= end + hosts.size())
            return hosts[turns - end - 1];
        end += hosts.size();
    }
    return {};
}

std::string RolloutReport::repairLine(const std::vector<std::string> &hosts) const
{
    return "Failing instances try the change without a turn: " + namesOf(hosts) + '.';
}

std::string RolloutReport::substituteLine(std::size_t turns) const
{
    const std::string host = substituteAt(turns);
    if (host.empty())
        return {};
    if (const SiteIndex sites(m_state.waves);
        sites.of(host).wave != sites.of(m_state.steps[m_state.step - 1].back()).wave)
        return "No instance of this wave is left, so the next one begins with " + nameOf(host) + '.';
    return "No instance of step " + std::to_string(m_state.step) + " is left, so " + nameOf(host)
        + (m_state.step == 1 ? " is the canary." : " takes their place.");
}

std::string RolloutReport::lossLine(const RolloutTurns &turns) const
{
    if (turns.lost.empty())
        return {};
    const std::string sites = turns.lost.size() == 1 ? "The site " + turns.lost.front() + " is"
                                                     : "The sites " + listOf(turns.lost) + " are";
    if (turns.phase != RolloutTurns::Phase::Trying)
        return sites + " out of reach. The instances there roll back in turns when the link is back.";
    return sites + " out of reach. The rollout waits for up to " + std::to_string(m_state.healthTimeout().count())
        + " s.";
}

std::vector<std::string> RolloutReport::remainingHostsOfStep(std::size_t step) const
{
    std::set<std::string> gone;
    std::ranges::transform(m_state.skipped, std::inserter(gone, gone.end()), &RolloutHost::path);
    std::vector<std::string> hosts = m_state.steps[step - 1];
    std::erase_if(hosts, [&gone](const std::string &host) { return gone.contains(host); });
    return hosts;
}

/// With waves, a step also lists the hosts that have gone.
std::vector<std::string> RolloutReport::hostsOfStep(std::size_t step) const
{
    const std::vector<std::string> hosts = remainingHostsOfStep(step);
    return hosts.empty() || m_state.waves.isEmpty() ? m_state.steps[step - 1] : hosts;
}

std::string RolloutReport::stepName(std::size_t step, std::size_t turns) const
{
    std::string name = std::to_string(step) + " of " + std::to_string(m_state.steps.size());
    if (m_state.waves.sites.empty())
        return name;
    const SiteIndex sites(m_state.waves);
    std::set<std::string> labels;
    const std::string substitute = substituteAt(turns);
    for (const std::string &host : substitute.empty() ? hostsOfStep(step) : std::vector{substitute})
        labels.insert(sites.of(host).label);
    labels.erase("");
    return name + (labels.empty() ? " outside the sites" : " in " + listOf({labels.begin(), labels.end()}, 3));
}

std::string RolloutReport::stepLine(std::size_t step, const Recovery &recovery) const
{
    const std::string line = "Step " + stepName(step) + ": " + namesOf(hostsOfStep(step)) + " … ";
    const bool isLast = step == m_state.steps.size();
    if (step < m_state.step || (isLast && step == m_state.step && m_state.phase == RolloutState::Promoted))
        return line + (remainingHostsOfStep(step).empty() ? "skipped." : "done.");
    return line + outcomeOfLastStep(recovery);
}

std::vector<std::string> RolloutReport::planLines() const
{
    std::vector<std::string> lines = skippedLines(m_state.skipped);
    for (std::size_t step = 1; step <= m_state.steps.size(); ++step)
        lines.push_back("Step " + stepName(step) + ": " + namesOf(hostsOfStep(step)));
    return lines;
}

std::string RolloutReport::outcomeOfLastStep(const Recovery &recovery) const
{
    using enum RolloutState;
    if (!m_state.hasEnded())
        return m_state.phase == Promoting ? "being promoted." : "running.";
    if (m_state.phase != TakenBack)
        return "not finished.";
    if (m_state.failure.cause.isOfChange())
        return m_state.failure.detail.substr(0, 1000);
    const bool isOnlyHost = m_state.steps[m_state.step - 1] == std::vector{m_state.failure.blamedPath()};
    return (isOnlyHost ? "" : nameOf(m_state.failure.blamedPath()) + ": ") + describeFailure(failure(recovery));
}

const RolloutHost &RolloutReport::failure(const Recovery &recovery) const
{
    return recovery.refusal.cause.name().empty() ? m_state.failure : recovery.refusal;
}

std::string RolloutReport::healthOf(const Recovery &recovery) const
{
    const auto subject = [this](const std::vector<std::string> &hosts) {
        return namesOf(hosts) + (hosts.size() == 1 ? " is" : " are");
    };
    std::string text;
    if (!recovery.healthy.empty() && !m_state.failure.cause.isOfChange()) // Otherwise they have never been unhealthy.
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
    const auto counts = [](const RolloutHost &skipped) {
        return skipped.cause != HostCause::Dead && skipped.cause != HostCause::Stopped
            && skipped.cause != HostCause::CutOff && !skipped.cause.isOfOutsider();
    };
    const auto isReached = [this](const std::string &host) { return m_state.reached.contains(host); };
    const std::vector<std::string> hosts = m_state.remainingHosts();
    const auto instances = std::ssize(hosts) + std::ranges::count_if(m_state.skipped, counts);
    const auto others = instances - std::ranges::count_if(hosts, isReached);
    const std::string ofAll = " of " + std::to_string(instances) + " instances ";
    const std::string share = ' ' + std::to_string(others) + ofAll;
    if (m_state.phase == Promoted) {
        const bool hasLostSite
            = std::ranges::count(m_state.skipped, HostCause(HostCause::CutOff), &RolloutHost::cause) > 0;
        const std::string failed = ' ' + std::to_string(m_state.tolerated.size()) + ofAll + "failed with it.";
        return "Promoted. The change is stored." + (others > 0 ? share + "did not try it first." : "")
            + (m_state.tolerated.empty() ? "" : failed)
            + (hasLostSite ? " Sites that are out of reach catch up when they are back." : "");
    }
    const std::string spared = others > 0 ? share + "never got the change." : "";
    if (m_state.phase == Superseded)
        return "Superseded by another change of the application." + spared;
    return (m_state.phase == Aborted ? "Aborted." : "Rolled back.") + healthOf(recovery) + spared;
}

} // namespace nesoi::client
