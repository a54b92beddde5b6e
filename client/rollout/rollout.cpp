// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/rollout.h"
#include "base/apipath.h"
#include "base/document.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "base/proxy.h"
#include "net/refusal.h"
#include "net/resourcechanges.h"
#include "rollout/rolloutfollower.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace nesoi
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

/// Prints who has started a rollout, and what it changes if the history has the version before it.
void printOrigin(RolloutFollower &follower, const std::string &path, const RolloutRecord &state,
                 const ResourceChanges &changes)
{
    const ConfigValue rollout = parseResponse(state.text);
    const std::string &reason = memberOf(rollout, "reason").text;
    printLines({"Started at " + state.version.substr(0, state.version.find('.')) + " UTC by "
                + memberOf(rollout, "client").text + (reason.empty() ? "." : ": " + reason)});
    const std::string base = versionName(memberOf(rollout, "base_tag").text).value_or("unknown");
    const HttpResponse response = follower.send(commandRequest("GET", path + "/history/" + base));
    if (response.status == 200)
        printLines(changes.describe(parseResponse(response.body), memberOf(rollout, "application")));
    else
        log("The differences are unknown: " + problemOf(response));
}

/// Returns whether instances are still returning in batches. A write of the application ends that.
bool isRollingBack(RolloutFollower &follower, const std::string &path, const RolloutRecord &state)
{
    return state.isRolledBack() && state.hasTurns && follower.readTurns().isReturning(state.version)
        && follower.send(commandRequest("GET", path)).etag == state.baseTag;
}

} // namespace

int reportRolloutRefusal(HttpResponse response, const Nodes &nodes, bool printsJson, const std::string &newOptions,
                         std::string advice)
{
    std::string detail = hasProblemType(response, "bad-query") ? problemOf(response) : std::string();
    // Compat(0.2.0): These nodes do not know the parameters, and say so only with this sentence.
    const bool isOldNode = detail.starts_with("This request has only the parameters");
    if (!newOptions.empty() && (isOldNode || hasProblemType(response, "old-member"))) {
        if (isOldNode)
            response.error
                = "This needs a newer nesoid on all nodes: upgrade " + withoutPassword(nodes.urls[nodes.current]) + '.';
        advice = "Until then, leave out " + newOptions + '.';
    } else if (detail.starts_with('?')) { // It begins with the name of a parameter.
        detail.erase(std::min(detail.find(" In a URL"), detail.size()));
        std::replace(detail.begin(), std::ranges::find(detail, ' '), '_', '-');
        response.error = "--" + detail.substr(1);
    }
    return reportRefusal(response, printsJson, advice);
}

int followRollout(Nodes &nodes, const std::string &application, const RolloutOptions &options)
{
    const std::string path = "/app/" + application;
    RolloutFollower follower(nodes, application, options.printsJson);
    const HttpResponse response = follower.fetch();
    if (reportNoRollout(response, path, options))
        return Failure;
    const std::optional<RolloutRecord> state = RolloutRecord::parse(response.body);
    if (!state)
        return follower.reportMissingRollout(response);
    if (!options.printsJson)
        printOrigin(follower, path, *state, ResourceChanges(nodes, path, options.showsSecrets));
    follower.warn(*state);
    const bool follows = !options.returnsAtOnce && (!state->hasEnded() || isRollingBack(follower, path, *state));
    return follows ? follower.follow(*state) : follower.show(*state);
}

int endRollout(Nodes &nodes, const std::string &application, RolloutEnd end, const RolloutOptions &options)
{
    const bool aborts = end != RolloutEnd::Promote;
    RolloutFollower follower(nodes, application, options.printsJson);
    HttpRequest request = commandRequest("POST", "/app/" + application + "/rollout/" + (aborts ? "abort" : "promote"));
    if (end == RolloutEnd::AbortNow)
        request.url = withParameter(request.url, "now=true");
    request.needsCurrentData = true; // A stale node may know only an earlier rollout, which has ended.
    const HttpResponse response = follower.send(std::move(request));
    if (reportNoRollout(response, "/app/" + application, options))
        return Failure;
    const std::optional<RolloutRecord> state = RolloutRecord::parse(response.body);
    if (end == RolloutEnd::AbortNow && response.status >= 400)
        return reportRolloutRefusal(response, nodes, options.printsJson, "--now");
    if (!state)
        return follower.reportMissingRollout(response);
    const int code = options.returnsAtOnce ? follower.show(*state) : follower.follow(*state);
    if (!aborts || follower.interruption() != 0)
        return code;
    return follower.state().phase == RolloutState::Promoted ? Failure : Success;
}

} // namespace nesoi
