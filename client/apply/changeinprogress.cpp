// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "apply/changeinprogress.h"
#include "base/apipath.h"
#include "base/document.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "net/copies.h"
#include "rollout/review.h"
#include "rollout/rolloutfollower.h"

#include <map>
#include <utility>

namespace nesoi::client
{

namespace
{

std::optional<ChangeInProgress> withRecord(ChangeInProgress change, const ChangeRecord &record)
{
    change.title = (change.proposal ? "proposal for /app/" : "rollout of /app/") + change.application + " by "
        + record.client + (record.reason.empty() ? "" : " (" + record.reason + ')');
    change.candidate = parseResponse(record.text).at("application");
    return change;
}

/// Returns the rollout that it has aborted, or else the exit code.
Result<RolloutRecord, int> stopChange(Nodes &nodes, const ChangeInProgress &change, bool printsJson)
{
    RolloutFollower follower(nodes, change.application, printsJson);
    std::string version = change.rolloutVersion;
    if (change.proposal) {
        follower.printLine("Withdrawing the " + change.title + ':');
        if (const std::optional<int> code = withdrawProposal(follower, *change.proposal))
            return *code;
        version = parseResponse(follower.fetch().body).at("version").text; // It has just been approved.
    }
    HttpRequest request = commandRequest(
        "POST", withCopies(follower.application() + "/rollout/abort?version=" + percentEncoded(version), nodes));
    request.needsCurrentData = true;
    const WriteOutcome response = follower.writeSender().send(std::move(request));
    // It may have failed by itself in the meantime.
    std::optional<RolloutRecord> state
        = RolloutRecord::parse(response.status == 409 ? follower.fetch().body : response.body);
    if (!state || !state->isRolledBack())
        return follower.reportRefusal(response, response.status == 409 ? "Repeat the command to compare again." : "");
    follower.printLine("aborted the " + change.title);
    return *std::move(state);
}

} // namespace

Result<std::optional<ChangeInProgress>, HttpResponse>
findChangeInProgress(EventLoop &loop, Nodes &nodes, const std::string &application, const std::string &etag)
{
    // In this order, a proposal that starts between the requests is found as a rollout. The leader notes the success of
    // either before it writes the application.
    for (const char *part : {"/rollout/proposal", "/rollout"}) {
        HttpResponse response = sendAndWait(loop, nodes, comparisonRequest("/app/" + application + part));
        if (response.status != 200 && response.status != 403 && response.status != 404)
            return response;
        const std::optional<ProposalRecord> proposal = ProposalRecord::parse(response.body);
        if (proposal && proposal->baseTag == etag
            && (proposal->isWaiting() || proposal->state == ProposalState::Stored))
            return withRecord({application, proposal}, *proposal);
        const std::optional<RolloutRecord> rollout = RolloutRecord::parse(response.body);
        if (rollout && rollout->baseTag == etag && (!rollout->hasEnded() || rollout->phase == RolloutState::Promoted))
            return withRecord({application, std::nullopt, rollout->version}, *rollout);
    }
    return std::optional<ChangeInProgress>();
}

int stopChanges(Nodes &nodes, const std::vector<ChangeInProgress> &changes, bool printsJson)
{
    const std::string reason = nodes.reason;
    if (reason.empty())
        nodes.reason = "Stopped with nesoi apply --replace.";
    int exitCode = Success;
    std::map<std::string, RolloutRecord> aborted;
    // All are stopped first, because one could be promoted while the instances of another return.
    for (auto change = changes.begin(); change != changes.end() && exitCode <= Failure; ++change) {
        if (Result<RolloutRecord, int> rollout = stopChange(nodes, *change, printsJson))
            aborted[change->application] = *std::move(rollout);
        else if (rollout.error() != Success)
            exitCode = rollout.error();
    }
    nodes.reason = reason;
    for (auto one = aborted.begin(); one != aborted.end() && exitCode == Success && !nodes.isEmergency; ++one) {
        RolloutFollower follower(nodes, one->first, printsJson);
        follower.follow(one->second);
        exitCode = follower.exitCodeOr(Success);
    }
    return exitCode;
}

} // namespace nesoi::client
