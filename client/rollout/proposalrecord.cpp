// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/proposalrecord.h"
#include "base/document.h"
#include "config/text/names.h"

#include <algorithm>
#include <array>
#include <cstdlib>

namespace nesoi
{

std::optional<ProposalRecord> ProposalRecord::parse(std::string_view text)
{
    constexpr std::array<std::string_view, 6> states{"waiting",  "started",    "stored",
                                                     "rejected", "superseded", "failed"};
    const ConfigValue json = parseResponse(text);
    const auto *const state = std::ranges::find(states, stringMember(json, "state"));
    ProposalRecord proposal;
    proposal.id = stringMember(json, "id");
    if (state == states.end() || !isName(proposal.id))
        return std::nullopt;
    proposal.state = static_cast<State>(state - states.begin());
    proposal.approvals = std::strtoul(memberOf(json, "approvals").text.c_str(), nullptr, 10);
    for (const ConfigValue &approver : memberOf(json, "approved_by").children)
        proposal.approvedBy.push_back(approver.text);
    proposal.baseTag = stringMember(json, "base_tag");
    proposal.createdAt = stringMember(json, "created_at");
    proposal.updatedAt = stringMember(json, "updated_at");
    proposal.text = text;
    return proposal;
}

std::size_t ProposalRecord::missingApprovals() const
{
    return approvals - std::min(approvals, approvedBy.size());
}

std::string ProposalRecord::stateLine(const std::string &application) const
{
    const ConfigValue json = parseResponse(text);
    const std::string detail = stringMember(json, "detail").substr(0, 1000);
    const std::string end = detail.empty() ? "." : ": " + detail;
    const std::size_t missing = missingApprovals();
    switch (state) {
    case State::Waiting:
        if (missing == 0)
            return "Waiting for the leader, which checks the instances and asks Prometheus for any metric: nesoi "
                   "rollout "
                + application;
        return "Waiting for " + std::to_string(missing) + (approvedBy.empty() ? "" : " more")
            + (missing == 1 ? " approval" : " approvals") + ": nesoi approve " + application;
    case State::Started:
        return "The rollout has started. To follow it: nesoi rollout " + application;
    case State::Stored:
        return "The change is stored untested.";
    case State::Rejected:
        return "Rejected by " + stringMember(json, "rejected_by") + end;
    case State::Superseded:
        return "Superseded by another change of the application.";
    case State::Failed:
        break;
    }
    return "The rollout cannot start" + end;
}

std::string ProposalRecord::describeOptions() const
{
    const ConfigValue json = parseResponse(text);
    std::string line;
    for (const ConfigValue &option : memberOf(json, "options").children) {
        std::string name = option.key;
        std::ranges::replace(name, '_', '-');
        line += (line.empty() ? "--" : " --") + name;
        if (name != "allow-untested")
            line += ' ' + (option.text.find_first_of(" \"{") == std::string::npos ? option.text : printCompact(option));
    }
    return line;
}

} // namespace nesoi
