// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/rollout.h"
#include "base/apipath.h"
#include "base/document.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "common/files/formats/configfile.h"
#include "common/files/patches/patches.h"
#include "common/review/pinchanges.h"
#include "net/refusal.h"
#include "rollout/origin.h"
#include "rollout/proposalfollower.h"
#include "rollout/review.h"
#include "rollout/rolloutfollower.h"
#include "rollout/rolloutstart.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace nesoi::client
{

namespace
{

/// Returns false if the response does not say that there is no rollout.
bool reportNoRollout(const HttpResponse &response, const std::string &path, const RolloutOptions &options)
{
    if (response.status != 404 || isUnknownRoute(response) || options.printsJson)
        return false;
    log(path + " has no rollout. To start one: nesoi rollout " + path + " FILE");
    return true;
}

void printOrigin(const Origin &origin)
{
    printLines(origin.lines);
    if (origin.failure)
        log("The differences are unknown: " + problemOf(*origin.failure));
}

/// Returns whether a proposal has come after the last rollout, and has started none itself.
bool isLatest(const ProposalRecord &proposal, const std::optional<RolloutRecord> &rollout)
{
    if (proposal.state == ProposalState::Started)
        return false;
    return !rollout
        || (rollout->hasEnded() && rollout->proposal != proposal.id
            && (proposal.isWaiting() || proposal.createdAt > rollout->version));
}

/// Returns whether instances are still returning in batches. A write of the application ends that.
bool isRollingBack(RolloutFollower &follower, const std::string &path, const RolloutRecord &state)
{
    return state.isRolledBack() && state.maxUnavailable && follower.readTurns().isReturning(state.version)
        && follower.send(commandRequest("GET", path)).etag == state.baseTag;
}

/// Withdraws the waiting proposal, and returns the exit code. Returns nothing if the abort is for a rollout.
std::optional<int> abortProposal(RolloutFollower &follower, RolloutEnd end)
{
    const std::string &path = follower.application();
    const HttpResponse response = follower.send(comparisonRequest(path + "/rollout/proposal"));
    if (response.status == 0)
        return follower.reportRefusal(response);
    const std::optional<ProposalRecord> proposal = ProposalRecord::parse(response.body);
    if (!proposal || !proposal->isWaiting())
        return std::nullopt;
    const std::optional<RolloutRecord> state = RolloutRecord::parse(follower.fetch().body);
    if (!isLatest(*proposal, state) || (end == RolloutEnd::AbortNow && state && isRollingBack(follower, path, *state)))
        return std::nullopt;
    if (follower.nodes().reason.empty())
        follower.nodes().reason = "Withdrawn with --abort.";
    return withdrawProposal(follower, *proposal);
}

/// Aborts or promotes the rollout, and returns the response with its record. The request names the running rollout, so
/// that a repetition does not end the next one.
WriteOutcome requestEnd(RolloutFollower &follower, RolloutEnd end)
{
    const bool promotes = end == RolloutEnd::Promote;
    const std::string path = follower.application() + "/rollout";
    WriteOutcome last{follower.send(comparisonRequest(path))};
    if (last.status == 0)
        return last;
    const std::optional<RolloutRecord> state = RolloutRecord::parse(last.body);
    const bool isRunning = state && !state->hasEnded();
    HttpRequest request = commandRequest("POST", path + (promotes ? "/promote" : "/abort"));
    if (isRunning)
        request.url = withParameter(request.url, "version=" + percentEncoded(state->version));
    if (end == RolloutEnd::AbortNow)
        request.url = withParameter(request.url, "now=true");
    request.needsCurrentData = true; // A stale node may know only an earlier rollout, which has ended.
    WriteOutcome response = follower.writeSender().send(std::move(request));
    if (!isRunning || response.status != 409)
        return response;
    const std::optional<RolloutRecord> ended = follower.findInHistory(
        [&state](const RolloutRecord &one) { return one.version == state->version && one.hasEnded(); });
    if (ended && ended->phase == (promotes ? RolloutState::Promoted : RolloutState::Aborted)) {
        last.body = ended->text;
        return last;
    }
    return response;
}

/// Writes the candidate of the running rollout, which promotes it without the leader. Returns the exit code.
int promoteInEmergency(Nodes &nodes, const std::string &application, const RolloutOptions &options)
{
    const std::string path = "/app/" + application;
    const HttpResponse response = sendAndWait(nodes, comparisonRequest(path + "/rollout"));
    if (response.status != 200 && response.status != 404)
        return reportRefusal(response, options.printsJson);
    const std::optional<RolloutRecord> state = RolloutRecord::parse(response.body);
    const ConfigValue document = parseResponse(response.body).at("application");
    const std::optional<EffectiveFile> file = effectiveFile(document);
    if (!state || !file || state->hasEnded())
        return logError(path + " has no running rollout. To write a file directly, name it instead of --promote.");
    const HttpResponse base = sendAndWait(nodes, comparisonRequest(path));
    if (base.status != 200)
        return reportRefusal(base, options.printsJson);
    Candidate candidate{application, file->file.bytes(), file->file.format, state->baseTag, pinsOfReferences(document)};
    candidate.patches = patchesOf(document);
    candidate.base = parseResponse(base.body);
    return startRollout(nodes, candidate, options).exitCode;
}

} // namespace

int reportRolloutRefusal(HttpResponse response, const Nodes &nodes, bool printsJson, const std::string &newOptions,
                         std::string advice)
{
    const ApiProblem problem = ApiProblem::parse(response.body);
    const bool isOldNode = problem.is("unknown-parameter"); // Compat(0.2.0): These nodes lack the new options.
    if (!newOptions.empty() && (isOldNode || problem.is("old-member"))) {
        if (isOldNode)
            response.error
                = "This needs a newer nesoid on all nodes: upgrade " + nodes.target(nodes.current).name() + '.';
        advice = "Until then, leave out " + newOptions + '.';
    } else if (!problem.facts.parameter.empty()) {
        response.error
            = (optionOfParameter(problem.facts.parameter) + " must be " + problem.facts.expected + '.').substr(0, 1000);
    }
    return reportRefusal(response, printsJson, advice);
}

int followRollout(Nodes &nodes, const std::string &application, const RolloutOptions &options)
{
    const std::string path = "/app/" + application;
    RolloutFollower follower(nodes, application, options.printsJson);
    const HttpResponse response = follower.fetch();
    const std::optional<RolloutRecord> state = RolloutRecord::parse(response.body);
    const std::optional<ProposalRecord> proposal
        = state || response.status == 404 ? follower.fetchProposal() : std::nullopt;
    if (proposal && isLatest(*proposal, state)) {
        if (!options.printsJson)
            printOrigin(describeOrigin(nodes, path, *proposal, options.showsSecrets));
        follower.printLink(proposal->id);
        ProposalFollower proposalFollower(follower, *proposal);
        return options.returnsAtOnce ? proposalFollower.show() : proposalFollower.follow();
    }
    if (reportNoRollout(response, path, options))
        return Failure;
    if (!state)
        return follower.reportMissingRollout(response);
    if (!options.printsJson)
        printOrigin(describeOrigin(nodes, path, *state, options.showsSecrets));
    follower.warn(*state);
    follower.printLink(state->proposal, state->version);
    const bool follows = !options.returnsAtOnce && (!state->hasEnded() || isRollingBack(follower, path, *state));
    return follows ? follower.follow(*state) : follower.show(*state);
}

int endRollout(Nodes &nodes, const std::string &application, RolloutEnd end, const RolloutOptions &options)
{
    const bool aborts = end != RolloutEnd::Promote;
    if (nodes.isEmergency)
        return promoteInEmergency(nodes, application, options);
    RolloutFollower follower(nodes, application, options.printsJson);
    if (const std::optional<int> code = aborts ? abortProposal(follower, end) : std::nullopt)
        return *code;
    const HttpResponse &response = requestEnd(follower, end);
    if (reportNoRollout(response, "/app/" + application, options))
        return Failure;
    const std::optional<RolloutRecord> state = RolloutRecord::parse(response.body);
    if (end == RolloutEnd::AbortNow && response.status >= 400)
        return reportRolloutRefusal(response, nodes, options.printsJson, "--now");
    if (!state)
        return follower.reportMissingRollout(response);
    const int code = options.returnsAtOnce ? follower.show(*state) : follower.follow(*state);
    if (!aborts || follower.isInterrupted())
        return code;
    return follower.state().phase == RolloutState::Promoted ? Failure : Success;
}

} // namespace nesoi::client
