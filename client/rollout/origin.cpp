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

namespace nesoi
{

namespace
{

/// record: a rollout or a proposal.
std::string authorLine(const std::string &verb, const std::string &time, const ConfigValue &record)
{
    const std::string &reason = memberOf(record, "reason").text;
    return verb + " at " + time.substr(0, time.find('.')) + " UTC by " + memberOf(record, "client").text
        + (reason.empty() ? "." : ": " + reason);
}

Origin withDifferences(Origin origin, Nodes &nodes, const std::string &path, const ConfigValue &record,
                       bool showsSecrets)
{
    EventLoop loop;
    const std::string base = versionName(memberOf(record, "base_tag").text).value_or("unknown");
    HttpResponse response = sendAndWait(loop, nodes, commandRequest("GET", path + "/history/" + base));
    if (response.status == 200)
        std::ranges::move(ResourceChanges(nodes, path, showsSecrets)
                              .describe(parseResponse(response.body), memberOf(record, "application")),
                          std::back_inserter(origin.lines));
    else
        origin.failure = std::move(response);
    return origin;
}

} // namespace

Origin describeOrigin(Nodes &nodes, const std::string &path, const RolloutRecord &rollout, bool showsSecrets)
{
    const ConfigValue record = parseResponse(rollout.text);
    Origin origin;
    origin.lines = {authorLine("Started", rollout.version, record)};
    if (!rollout.approvedBy.empty())
        origin.lines.push_back("Approved by " + listOf(rollout.approvedBy) + '.');
    return withDifferences(std::move(origin), nodes, path, record, showsSecrets);
}

Origin describeOrigin(Nodes &nodes, const std::string &path, const ProposalRecord &proposal, bool showsSecrets)
{
    const ConfigValue record = parseResponse(proposal.text);
    Origin origin;
    origin.lines = {authorLine("Proposed", proposal.createdAt, record)};
    if (const std::string options = proposal.describeOptions(); !options.empty())
        origin.lines.push_back("Options: " + options);
    return withDifferences(std::move(origin), nodes, path, record, showsSecrets);
}

} // namespace nesoi
