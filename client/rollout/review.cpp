// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/review.h"
#include "base/document.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "common/api/warnings/filewarnings.h"
#include "net/copies.h"
#include "net/refusal.h"
#include "rollout/earliernotes.h"
#include "rollout/origin.h"
#include "rollout/proposalfollower.h"

#include <unistd.h>

#include <algorithm>
#include <cstdio>

namespace nesoi::client
{

namespace
{

/// Returns the last proposal of an application, or reports why there is none and returns the exit code.
Result<ProposalRecord, int> readProposal(Nodes &nodes, const std::string &path, bool printsJson)
{
    const HttpResponse response = sendAndWait(nodes, comparisonRequest(path + "/rollout/proposal"));
    logWarnings(response.warnings);
    if (std::optional<ProposalRecord> proposal = ProposalRecord::parse(response.body))
        return *std::move(proposal);
    if (response.status / 100 != 2)
        return reportRefusal(response, printsJson);
    return logUnexpectedResponse("is not a proposal");
}

void warnApprover(Nodes &nodes, const std::string &path, const ProposalRecord &proposal)
{
    for (const OptionRisk &risk : findOptionRisks(proposal.options))
        log("Warning: " + describeRisk(risk));
    logWarnings(proposal.warnings);
    // The node finds the other warnings again, as far as the approver may read the schema and the secrets.
    HttpRequest check
        = commandRequest("POST", path + "/check", printCompact(parseResponse(proposal.text).at("application")));
    check.isRepeatable = true;
    logWarnings(withoutKnownWarnings(sendAndWait(nodes, std::move(check)).warnings, proposal.warnings));
}

/// verdict: "approve" or "reject".
WriteOutcome sendReview(RolloutFollower &follower, const std::string &verdict, const ProposalRecord &proposal)
{
    const std::string path = follower.application() + "/rollout/" + verdict + "?proposal=" + proposal.id;
    return follower.writeSender().send(commandRequest("POST", withCopies(path, follower.nodes())));
}

/// Reports that a review has no effect, and returns the exit code.
int reportLateReview(const ProposalRecord &proposal, const std::string &path, bool printsJson)
{
    if (printsJson)
        printBody(proposal.text);
    return logError("The last proposal of " + path + " is no longer waiting. " + describeProposal(proposal, path));
}

} // namespace

int approveProposal(Nodes &nodes, const std::string &application, const ReviewOptions &options)
{
    const std::string path = "/app/" + application;
    const Result<ProposalRecord, int> shown = readProposal(nodes, path, options.printsJson);
    if (!shown)
        return shown.error();
    if (!options.proposal.empty() && options.proposal != shown->id)
        return logError("Nothing is approved, because the latest proposal is another one. To see it: nesoi approve "
                        + path);
    if (!shown->isWaiting())
        return reportLateReview(*shown, path, options.printsJson);
    const Origin origin = describeOrigin(nodes, path, *shown, options.showsSecrets);
    for (const std::string &line : origin.lines)
        std::fputs((printable(line) + '\n').c_str(), options.printsJson ? stderr : stdout);
    std::fflush(stdout);
    if (origin.failure)
        return logRefusal(*origin.failure, "Nothing is approved, because the differences are unknown.");
    if (origin.isMasked)
        log("Warning: Part of this change is masked. To see all that you approve, add --show-secrets.");
    warnApprover(nodes, path, *shown);
    pointOutEarlierChanges(nodes, path, parseResponse(shown->text).at("application"));
    if (!options.isConfirmed && isatty(STDIN_FILENO) == 0)
        return logError(
            "Nothing is approved, because there is no terminal to ask on. To approve this change, add --yes --proposal "
            + shown->id);
    if (!options.isConfirmed && !confirm(STDIN_FILENO, "Approve this change of " + path + '?'))
        return logError("Nothing is approved. To reject the change: nesoi reject " + path + " --reason TEXT");

    RolloutFollower follower(nodes, application, options.printsJson); // Not earlier: Ctrl+C must end the question.
    const WriteOutcome response = sendReview(follower, "approve", *shown);
    if (response.status != 200)
        return follower.reportRefusal(response);
    const std::string client = stringMember(parseResponse(response.body), "client");
    const auto isCounted
        = [&client](const ProposalRecord &state) { return std::ranges::count(state.approvedBy, client) > 0; };
    ProposalFollower proposal(follower, *shown);
    proposal.awaitLeader([&](const ProposalRecord &state) { return isCounted(state) && state.missingApprovals() > 0; });
    if (proposal.isReplaced())
        return logError("A later proposal has replaced this one, and needs its own approvals.");
    if (proposal.proposal().isWaiting() && !isCounted(proposal.proposal()))
        log("The approval is stored, but the leader has not counted it yet.");
    const int code = proposal.show();
    return confirmCopies(response, nodes) ? code : Failure;
}

int rejectProposal(Nodes &nodes, const std::string &application, bool printsJson)
{
    const std::string path = "/app/" + application;
    const Result<ProposalRecord, int> proposal = readProposal(nodes, path, printsJson);
    if (!proposal)
        return proposal.error();
    RolloutFollower follower(nodes, application, printsJson);
    if (const std::optional<int> code = withdrawProposal(follower, *proposal))
        return *code;
    return logError("The rejection comes too late, because the rollout has started. To roll it back: nesoi rollout "
                    + path + " --abort");
}

std::optional<int> withdrawProposal(RolloutFollower &follower, const ProposalRecord &proposal)
{
    using enum ProposalState;
    const std::string &path = follower.application();
    const WriteOutcome response = sendReview(follower, "reject", proposal);
    if (response.status != 200 && !hasProblemType(response, "proposal-ended"))
        return follower.reportRefusal(response);
    ProposalFollower rejected(follower, proposal);
    rejected.awaitLeader([](const ProposalRecord &) { return false; });
    const ProposalRecord &last = rejected.proposal();
    if (rejected.findRollout() || last.state == Started)
        return std::nullopt;
    if (rejected.isReplaced())
        return logError("A later proposal has replaced this one, and is not rejected. To see it: nesoi rollout "
                        + path);
    if (last.isWaiting() && response.status != 200)
        return follower.reportRefusal(response);
    if (!last.isWaiting() && last.state != Rejected)
        return reportLateReview(last, path, follower.printsJson());
    follower.printLine(last.isWaiting()
                           ? "The rejection is stored, but the leader has not seen it yet. Check it: nesoi rollout "
                               + path
                           : describeProposal(last, path));
    if (follower.printsJson())
        printBody(last.text);
    return response.status != 200 || confirmCopies(response, follower.nodes()) ? Success : Failure;
}

} // namespace nesoi::client
