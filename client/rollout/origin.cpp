// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/origin.h"
#include "base/apipath.h"
#include "base/document.h"
#include "base/output.h"
#include "net/resourcechanges.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace nesoi::client
{

namespace
{

std::string authorLine(const std::string &verb, const std::string &time, const ChangeRecord &record)
{
    return verb + " at " + shortTime(time) + " UTC by " + record.client
        + (record.reason.empty() ? "." : ": " + record.reason);
}

Origin withDifferences(Origin origin, Nodes &nodes, const std::string &path, const ChangeRecord &record,
                       bool showsSecrets)
{
    const std::string base = versionName(record.baseTag).value_or("unknown");
    HttpResponse response = sendAndWait(nodes, commandRequest("GET", path + "/history/" + base));
    if (response.status != 200) {
        origin.failure = std::move(response);
        return origin;
    }
    const ConfigValue before = parseResponse(response.body);
    const ConfigValue after = parseResponse(record.text).at("application");
    std::vector<std::string> lines = ResourceChanges(nodes, path, showsSecrets).describe(before, after);
    origin.isMasked = !showsSecrets && lines != ResourceChanges(nodes, path, true).describe(before, after);
    std::ranges::move(lines, std::back_inserter(origin.lines));
    return origin;
}

} // namespace

Origin describeOrigin(Nodes &nodes, const std::string &path, const RolloutRecord &rollout, bool showsSecrets)
{
    Origin origin;
    origin.lines = {authorLine(rollout.isUrgent ? "Started urgently" : "Started", rollout.version, rollout)};
    if (!rollout.approvedBy.empty())
        origin.lines.push_back("Approved by " + listOf(rollout.approvedBy) + '.');
    return withDifferences(std::move(origin), nodes, path, rollout, showsSecrets);
}

Origin describeOrigin(Nodes &nodes, const std::string &path, const ProposalRecord &proposal, bool showsSecrets)
{
    Origin origin;
    origin.lines = {authorLine("Proposed", proposal.createdAt, proposal)};
    std::string options;
    for (const ConfigValue &option : proposal.options) {
        options += ' ' + optionOfParameter(option.key);
        if (option.key != "allow_untested" && option.key != "urgent")
            options
                += ' ' + (option.text.find_first_of(" \"{") == std::string::npos ? option.text : printCompact(option));
    }
    if (!options.empty())
        origin.lines.push_back("Options:" + options);
    return withDifferences(std::move(origin), nodes, path, proposal, showsSecrets);
}

std::string describeRisk(const OptionRisk &risk)
{
    using enum OptionRisk::Kind;
    const std::string instances = risk.value == "100%" ? "all instances" : risk.value + " of the instances";
    switch (risk.kind) {
    case Label:
        return "The first step changes all instances with the label " + risk.value + ", instead of one canary.";
    case FirstStep:
        return "The first step changes " + instances + ", instead of one canary.";
    case ShortBake:
        return "Each step is watched for only " + risk.value + " s, instead of the usual 30 s.";
    case Unavailable:
        return "In each service, " + instances + " may be unavailable at the same time.";
    case Failures:
        return "After the first step, " + instances + " may fail without a rollback.";
    case LostSites:
        return "The rollout may leave out " + risk.value + " of the sites if they fall silent.";
    case Untested:
        break;
    }
    return "If no instance can try the change, it is stored untested, and reaches all at once.";
}

std::string optionOfParameter(std::string name)
{
    std::ranges::replace(name, '_', '-');
    return "--" + name;
}

} // namespace nesoi::client
