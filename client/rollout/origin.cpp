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

std::string optionOfParameter(std::string name)
{
    std::ranges::replace(name, '_', '-');
    return "--" + name;
}

} // namespace nesoi::client
