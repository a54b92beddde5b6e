// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/origin.h"
#include "base/apipath.h"
#include "base/document.h"
#include "base/output.h"
#include "net/resourcechanges.h"

#include <algorithm>
#include <cstdlib>
#include <iterator>
#include <utility>

namespace nesoi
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

std::vector<std::string> describeRisks(const ProposalRecord &proposal)
{
    std::vector<std::string> risks;
    const bool hasLabel = std::ranges::count(proposal.options, "label", &ConfigValue::key) > 0;
    for (const ConfigValue &option : proposal.options) {
        const std::string value = option.text.substr(0, option.text.find(','));
        const double number = std::strtod(value.c_str(), nullptr);
        const bool isShare = value.ends_with('%');
        const std::string instances = value == "100%" ? "all instances" : value + " of the instances";
        if (option.key == "allow_untested" && value == "true")
            risks.emplace_back("If no instance can try the change, it is stored untested, and reaches all at once.");
        else if (option.key == "label")
            risks.push_back("The first step changes all instances with the label " + option.text
                            + ", instead of one canary.");
        else if (option.key == "steps" && !hasLabel && value != "1")
            risks.push_back("The first step changes " + instances + ", instead of one canary.");
        else if (option.key == "bake" && number < 30)
            risks.push_back("Each step is watched for only " + value + " s, instead of the usual 30 s.");
        else if (option.key == "max_unavailable" && number > (isShare ? 25 : 1))
            risks.push_back("In each service, " + instances + " may be unavailable at the same time.");
        else if (option.key == "tolerate" && number > 0)
            risks.push_back("After the first step, " + instances + " may fail without a rollback.");
        else if (option.key == "tolerate_sites" && number > 0)
            risks.push_back("The rollout may leave out " + value + " of the sites if they fall silent.");
    }
    return risks;
}

std::string optionOfParameter(std::string name)
{
    std::ranges::replace(name, '_', '-');
    return "--" + name;
}

} // namespace nesoi
