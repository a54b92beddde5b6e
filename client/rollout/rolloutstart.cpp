// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/rolloutstart.h"
#include "base/apipath.h"
#include "base/differences.h"
#include "base/document.h"
#include "base/exitcode.h"
#include "base/newfile.h"
#include "base/output.h"
#include "config/configfile.h"
#include "net/affectedinstances.h"
#include "net/copies.h"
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

bool hasCandidate(const ConfigValue &application, const Candidate &candidate)
{
    const std::optional<EffectiveFile> current = effectiveFile(application);
    return current && current->file.bytes() == candidate.bytes && current->file.format == candidate.format;
}

int reportNoChange(const RolloutOptions &options)
{
    if (options.printsJson)
        log("Nothing differs.");
    else
        std::puts("Nothing differs.");
    return Success;
}

/// Starts the rollout of one candidate.
class RolloutStarter
{
public:
    RolloutStarter(Nodes &nodes, const Candidate &candidate, const RolloutOptions &options)
        : m_nodes(nodes)
        , m_candidate(candidate)
        , m_options(options)
        , m_path("/app/" + candidate.application)
        , m_follower(nodes, candidate.application, options.printsJson)
    {
    }

    RolloutResult run();

private:
    [[nodiscard]] HttpRequest fileRequest(std::string method, const std::string &path) const;
    HttpResponse sendStart(bool isDryRun);
    [[nodiscard]] bool triesCandidate(const RolloutRecord &state) const;
    [[nodiscard]] bool isPending(const RolloutRecord &state) const;
    RolloutResult follow(const RolloutRecord &state);
    std::optional<RolloutRecord> findLostStart(const std::string &earlier);
    RolloutResult handleRefusal(HttpResponse response, const HttpResponse &preview);
    RolloutResult report(const HttpResponse &response, const std::string &advice = {});
    RolloutResult storeUntested();

    Nodes &m_nodes;
    const Candidate &m_candidate;
    const RolloutOptions &m_options;
    std::string m_path; ///< Of the application
    RolloutFollower m_follower;
};

RolloutResult RolloutStarter::run()
{
    const HttpResponse earlier = m_follower.fetch();
    if (earlier.status != 200 && earlier.status != 404)
        return {m_follower.reportMissingRollout(earlier)};
    // If the dry run fails, the real request tells why. Compat(0.2.0): These nodes refuse each dry run.
    const HttpResponse preview = sendStart(true);
    if (const std::optional<RolloutRecord> plan = RolloutRecord::parse(preview.body))
        m_follower.warn(*plan);

    const HttpResponse response = sendStart(false);
    logWarnings(response.warning);
    std::optional<RolloutRecord> state = RolloutRecord::parse(response.body);
    const bool isUnclear = response.isRepeated || response.status == 500 || m_follower.interruption() != 0;
    if (!state && isUnclear)
        state = findLostStart(memberOf(parseResponse(earlier.body), "version").text);
    if (state)
        return follow(*state);
    if (!isUnclear && response.status / 100 != 2)
        return handleRefusal(response, preview);
    const int code = logRefusal(response);
    log("The rollout may have started anyway. To find out: nesoi rollout " + m_path);
    return {m_follower.interruption() != 0 ? m_follower.interruption() : code};
}

HttpRequest RolloutStarter::fileRequest(std::string method, const std::string &path) const
{
    HttpRequest request
        = commandRequest(std::move(method), path + "?format=" + std::string(formatName(m_candidate.format)));
    request.contentType = "application/octet-stream"; // It names no format.
    request.body = m_candidate.bytes;
    request.fields.push_back("If-Match: " + m_candidate.etag);
    return request;
}

HttpResponse RolloutStarter::sendStart(bool isDryRun)
{
    HttpRequest request = fileRequest("POST", m_path + "/rollout");
    for (const auto &[name, value] :
         {std::pair("steps=", m_options.steps), std::pair("label=", m_options.label),
          std::pair("bake=", m_options.bake), std::pair("timeout=", m_options.timeout),
          std::pair("max_unavailable=", m_options.maxUnavailable), std::pair("tolerate=", m_options.tolerate),
          std::pair("dry_run=", std::string(isDryRun ? "true" : ""))}) {
        if (!value.empty())
            request.url = withParameter(request.url, name + percentEncoded(value));
    }
    request.isRepeatable = isDryRun;
    return m_follower.send(std::move(request));
}

bool RolloutStarter::triesCandidate(const RolloutRecord &state) const
{
    return hasCandidate(memberOf(parseResponse(state.text), "application"), m_candidate);
}

/// Returns whether a rollout replaces the same version as the candidate, or has just done so.
bool RolloutStarter::isPending(const RolloutRecord &state) const
{
    return state.baseTag == m_candidate.etag && (!state.hasEnded() || state.phase == RolloutState::Promoted);
}

RolloutResult RolloutStarter::follow(const RolloutRecord &state)
{
    m_follower.warn(state);
    return {m_options.returnsAtOnce ? m_follower.show(state) : m_follower.follow(state)};
}

/// Returns the rollout that a request has started whose response was lost. earlier: the version of the last rollout
/// before that request.
std::optional<RolloutRecord> RolloutStarter::findLostStart(const std::string &earlier)
{
    for (int lookup = 0; lookup < maxStartLookups && m_follower.interruption() == 0; ++lookup) {
        m_follower.waitUntil(Clock::now() + (lookup == 0 ? 0s : 1s));
        std::optional<RolloutRecord> state = RolloutRecord::parse(m_follower.fetch().body);
        if (state && (state->version > earlier || isPending(*state)) && triesCandidate(*state))
            return state;
    }
    return std::nullopt;
}

/// preview: the response to the dry run.
RolloutResult RolloutStarter::handleRefusal(HttpResponse response, const HttpResponse &preview)
{
    const bool lacksInstances = hasProblemType(response, "no-instances");
    if (!lacksInstances && !hasProblemType(response, "rollout-running") && response.status != 412)
        return report(response);
    // While the only instance restarts for a rollout, a node reports that there is no instance.
    const HttpResponse last = m_follower.fetch();
    if (last.status != 200 && last.status != 404)
        return {m_follower.reportMissingRollout(last)};
    const std::optional<RolloutRecord> state = RolloutRecord::parse(last.body);
    const bool isBusy = state && isPending(*state);
    if (isBusy && triesCandidate(*state)) {
        log("A rollout of the same change has already started, so this command follows it. Its options stay as they "
            "are.");
        return follow(*state);
    }
    if (lacksInstances && isBusy)
        response.error = "A rollout of another change of " + m_path + " has not ended yet.";
    if (!lacksInstances || isBusy)
        return report(response, "To follow it: nesoi rollout " + m_path + ". To end it, add --abort or --promote.");

    // Compat(0.2.0): These nodes do not say whether only the label is wrong. They also refuse the dry run.
    const bool mayLackLabel = !m_options.label.empty() && !hasProblemType(preview, "no-instances");
    if (mayLackLabel || stringMember(parseResponse(response.body), "subtype") == "no-label")
        return report(response, "Check --label, or leave it out.");
    return m_options.allowsUntested
        ? storeUntested()
        : report(response, "To store a change that no instance can try, add --allow-untested.");
}

RolloutResult RolloutStarter::report(const HttpResponse &response, const std::string &advice)
{
    if (hasProblemType(response, "no-change"))
        return {reportNoChange(m_options)};
    if (response.status == 412) {
        if (m_options.printsJson)
            printBody(response.body);
        log(m_path + " has changed since it was compared, so no rollout has started. Repeat the command.");
        return {.exitCode = Failure, .hasConflict = true};
    }
    std::string newOptions = m_options.maxUnavailable.empty() ? "" : "--max-unavailable";
    if (!m_options.tolerate.empty())
        newOptions += newOptions.empty() ? "--tolerate" : " and --tolerate";
    const int code = reportRolloutRefusal(response, m_nodes, m_options.printsJson, newOptions, advice);
    return {m_follower.interruption() != 0 ? m_follower.interruption() : code};
}

RolloutResult RolloutStarter::storeUntested()
{
    AffectedInstances affected(m_nodes, {m_path});
    HttpRequest request = fileRequest("PUT", m_path + "/config");
    request.url = withCopies(request.url, m_nodes);
    HttpResponse response = m_follower.send(std::move(request));
    if (response.status == 412 && response.isRepeated) { // An earlier node may have stored it.
        const HttpResponse current = m_follower.send(comparisonRequest(m_path));
        if (hasCandidate(parseResponse(current.body), m_candidate)) {
            response.status = current.status;
            response.body = current.body;
        }
    }
    if (response.status / 100 != 2)
        return report(response, response.isRepeated ? "The change may be stored. See: nesoi history " + m_path : "");
    log("Warning: no instance of " + m_path + " could try the change, so it was stored without a rollout.");
    printBody(m_options.printsJson ? response.body : "The change is stored untested.\n");
    affected.logChange(m_path);
    logWarnings(response.warning);
    return {confirmCopies(response, m_nodes) ? Success : Failure};
}

} // namespace

RolloutResult startRollout(Nodes &nodes, const Candidate &candidate, const RolloutOptions &options)
{
    std::fflush(stdout); // The differences are visible before the change begins.
    return RolloutStarter(nodes, candidate, options).run();
}

RolloutResult rollOutChange(Nodes &nodes, const ConfigValue &current, const Candidate &candidate,
                            const std::string &name, const RolloutOptions &options)
{
    if (hasCandidate(current, candidate))
        return {reportNoChange(options)};
    // The message of a node about a syntax error may quote a secret.
    const Result<ConfigValue, Error> after = withConfigFile(current, candidate.bytes, candidate.format);
    if (!after) {
        log(name + " is not valid " + std::string(formatName(candidate.format)) + ": " + after.error().text
            + " If it has another format, use --format.");
        return {Failure};
    }
    const std::string path = "/app/" + candidate.application;
    if (!options.printsJson)
        printLines(ResourceChanges(nodes, path, options.showsSecrets).describe(current, *after));
    if (!hasFileMarker(memberOf(current, "config_file")))
        log("A rollout distributes a file, so " + path + " will have one.");
    return startRollout(nodes, candidate, options);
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
    if (current.status == 404)
        return refuseNewApplication(path, "Create it with: nesoi put " + path + "/config FILE");
    if (current.status != 200)
        return reportRefusal(current, options.printsJson);
    const ConfigValue before = parseResponse(current.body);
    if (const std::optional<Error> problem = checkEmptyInput(file, *bytes, before)) {
        log(problem->text);
        return Failure;
    }
    if (!format) {
        const NewFileFormat chosen = formatOfNewFile(file, *bytes, before);
        format = chosen.format;
        logWarnings(chosen.warning);
    }
    return rollOutChange(nodes, before, {application, *std::move(bytes), *format, current.etag}, file, options)
        .exitCode;
}

int refuseNewApplication(const std::string &path, const std::string &advice)
{
    log(path + " does not exist, so there is no version to roll back to. " + advice);
    return Failure;
}

} // namespace nesoi
