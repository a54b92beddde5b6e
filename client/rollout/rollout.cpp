// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/rollout.h"
#include "base/apipath.h"
#include "base/differences.h"
#include "base/document.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "config/configfile.h"
#include "net/refusal.h"
#include "net/resourcechanges.h"
#include "rollout/rolloutfollower.h"

#include <cstdio>
#include <utility>

namespace nesoi
{

using namespace std::chrono_literals;

namespace
{

constexpr int maxStartLookups = 10; ///< After a lost response; there is one in each second.

HttpRequest startRequest(const Candidate &candidate, const RolloutOptions &options)
{
    HttpRequest request = commandRequest("POST", "/app/" + candidate.application + "/rollout");
    if (candidate.format)
        request.url = withParameter(request.url, "format=" + std::string(formatName(*candidate.format)));
    request.contentType = "application/octet-stream"; // It names no format.
    request.body = candidate.bytes;
    request.fields.push_back("If-Match: " + candidate.etag);
    for (const auto &[name, value] : {std::pair("steps=", options.steps), std::pair("label=", options.label),
                                      std::pair("bake=", options.bake), std::pair("timeout=", options.timeout)}) {
        if (!value.empty())
            request.url = withParameter(request.url, name + percentEncoded(value));
    }
    return request;
}

HttpResponse fetchRollout(RolloutFollower &follower, const std::string &application)
{
    return follower.send(commandRequest("GET", "/app/" + application + "/rollout"));
}

bool hasCandidate(const ConfigValue &application, const Candidate &candidate)
{
    const std::optional<EffectiveFile> current = effectiveFile(application);
    return current && current->file.bytes() == candidate.bytes
        && current->file.format == candidate.format.value_or(current->file.format);
}

/// Returns the rollout that a request has started whose response was lost. earlier: the version of the last rollout
/// before that request.
std::optional<RolloutRecord> findLostStart(RolloutFollower &follower, const Candidate &candidate,
                                           const std::string &earlier)
{
    for (int lookup = 0; lookup < maxStartLookups && follower.interruption() == 0; ++lookup) {
        follower.waitUntil(Clock::now() + (lookup == 0 ? 0s : 1s));
        std::optional<RolloutRecord> state = RolloutRecord::parse(fetchRollout(follower, candidate.application).body);
        if (state && state->version > earlier
            && hasCandidate(memberOf(parseResponse(state->text), "application"), candidate))
            return state;
    }
    return std::nullopt;
}

/// Returns false if the response does not say that there is no rollout.
bool reportNoRollout(const HttpResponse &response, const std::string &path, const RolloutOptions &options)
{
    if (response.status != 404 || isUnknownRoute(response) || options.printsJson)
        return false;
    log(path + " has no rollout. To start one: nesoi rollout " + path + " FILE");
    return true;
}

int reportNoChange(const RolloutOptions &options)
{
    if (options.printsJson)
        log("Nothing differs.");
    else
        std::puts("Nothing differs.");
    return Success;
}

int reportRefusedStart(const HttpResponse &response, const std::string &path, const RolloutOptions &options)
{
    if (hasProblemType(response, "no-change"))
        return reportNoChange(options);
    if (response.status == 412) {
        if (options.printsJson)
            printBody(response.body);
        log(path + " has changed since it was compared, so no rollout has started. Repeat the command.");
        return Failure;
    }
    std::string advice;
    if (hasProblemType(response, "no-instances"))
        advice = "To store a file without trying it on instances first, use nesoi put.";
    else if (hasProblemType(response, "rollout-running"))
        advice = "To follow it: nesoi rollout " + path + ". To end it, add --abort or --promote.";
    return reportRefusal(response, options.printsJson, advice);
}

/// Reports a response that has no rollout. Returns the exit code.
int reportMissingRollout(const RolloutFollower &follower, const HttpResponse &response, const RolloutOptions &options)
{
    if (response.status / 100 == 2) {
        log("The response is not a rollout. Check --node, and any proxy in front of the node.");
        return Failure;
    }
    const int code = reportRefusal(response, options.printsJson);
    return follower.interruption() != 0 ? follower.interruption() : code;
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

} // namespace

RolloutResult startRollout(Nodes &nodes, const Candidate &candidate, const RolloutOptions &options)
{
    const std::string path = "/app/" + candidate.application;
    std::fflush(stdout); // The differences are visible before the change begins.
    RolloutFollower follower(nodes, candidate.application, options.printsJson);
    const HttpResponse earlier = fetchRollout(follower, candidate.application);
    if (earlier.status != 200 && earlier.status != 404)
        return {reportMissingRollout(follower, earlier, options)};

    const HttpResponse response = follower.send(startRequest(candidate, options));
    std::optional<RolloutRecord> state = RolloutRecord::parse(response.body);
    const bool isUnclear = response.isRepeated || response.status == 500 || follower.interruption() != 0;
    if (!state && isUnclear)
        state = findLostStart(follower, candidate, memberOf(parseResponse(earlier.body), "version").text);
    if (state)
        return {options.returnsAtOnce ? follower.show(*state) : follower.follow(*state)};
    if (!isUnclear && response.status / 100 != 2)
        return {reportRefusedStart(response, path, options), hasProblemType(response, "no-instances")};
    const int code = logRefusal(response);
    log("The rollout may have started anyway. To find out: nesoi rollout " + path);
    return {follower.interruption() != 0 ? follower.interruption() : code};
}

int rollOutFile(Nodes &nodes, const std::string &application, const std::string &file,
                std::optional<ConfigFormat> format, const RolloutOptions &options)
{
    Result<std::string, Error> bytes = readFile(file, maxBodyBytes);
    if (!bytes) {
        log(bytes.error().text);
        return WrongUsage;
    }
    EventLoop loop;
    const std::string path = "/app/" + application;
    const HttpResponse current = sendAndWait(loop, nodes, comparisonRequest(path));
    if (current.status == 404) {
        log(path + " does not exist, so there is no version to roll back to. Create it with: nesoi put " + path
            + "/config FILE");
        return Failure;
    }
    if (current.status != 200)
        return reportRefusal(current, options.printsJson);
    const ConfigValue before = parseResponse(current.body);
    if (!format)
        format = isNamelessFile(file) ? effectiveFile(before).value_or(EffectiveFile()).storedFormat
                                      : formatOfFileName(file);
    const Candidate candidate{application, *std::move(bytes), format, current.etag};
    if (hasCandidate(before, candidate))
        return reportNoChange(options);
    // The message of a node about a syntax error may quote a secret.
    const Result<ConfigValue, Error> after = withConfigFile(before, candidate.bytes, *format);
    if (!after) {
        log(file + " is not valid " + std::string(formatName(*format)) + ": " + after.error().text
            + " If it has another format, use --format.");
        return Failure;
    }
    if (!options.printsJson)
        printLines(ResourceChanges(nodes, path, options.showsSecrets).describe(before, *after));
    return startRollout(nodes, candidate, options).exitCode;
}

int followRollout(Nodes &nodes, const std::string &application, const RolloutOptions &options)
{
    const std::string path = "/app/" + application;
    RolloutFollower follower(nodes, application, options.printsJson);
    const HttpResponse response = fetchRollout(follower, application);
    if (reportNoRollout(response, path, options))
        return Failure;
    const std::optional<RolloutRecord> state = RolloutRecord::parse(response.body);
    if (!state)
        return reportMissingRollout(follower, response, options);
    if (!options.printsJson)
        printOrigin(follower, path, *state, ResourceChanges(nodes, path, options.showsSecrets));
    return options.returnsAtOnce || state->hasEnded() ? follower.show(*state) : follower.follow(*state);
}

int endRollout(Nodes &nodes, const std::string &application, RolloutEnd end, const RolloutOptions &options)
{
    const bool aborts = end == RolloutEnd::Abort;
    RolloutFollower follower(nodes, application, options.printsJson);
    HttpRequest request = commandRequest("POST", "/app/" + application + "/rollout/" + (aborts ? "abort" : "promote"));
    request.needsCurrentData = true; // A stale node may know only an earlier rollout, which has ended.
    const HttpResponse response = follower.send(std::move(request));
    if (reportNoRollout(response, "/app/" + application, options))
        return Failure;
    const std::optional<RolloutRecord> state = RolloutRecord::parse(response.body);
    if (!state)
        return reportMissingRollout(follower, response, options);
    const int code = options.returnsAtOnce ? follower.show(*state) : follower.follow(*state);
    if (!aborts || follower.interruption() != 0)
        return code;
    return follower.state().phase == RolloutState::Promoted ? Failure : Success;
}

} // namespace nesoi
