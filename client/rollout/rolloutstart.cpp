// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/rolloutstart.h"
#include "base/apipath.h"
#include "base/document.h"
#include "base/exitcode.h"
#include "base/localfolder.h"
#include "base/newfile.h"
#include "base/output.h"
#include "base/parsedfile.h"
#include "common/api/instances/hostattributes.h"
#include "common/api/warnings/filewarnings.h"
#include "common/files/formats/configfile.h"
#include "common/files/patches/patches.h"
#include "common/review/pinchanges.h"
#include "net/affectedinstances.h"
#include "net/copies.h"
#include "net/dryrun.h"
#include "net/filelimits.h"
#include "net/outcome.h"
#include "net/refusal.h"
#include "net/refusedapplications.h"
#include "net/resourcechanges.h"
#include "rollout/proposalfollower.h"
#include "rollout/rolloutfollower.h"

#include <algorithm>
#include <cstdio>
#include <map>
#include <utility>

namespace nesoi::client
{

using namespace std::chrono_literals;

namespace
{

constexpr int maxStartLookups = 10; ///< After a lost response; there is one in each second.
constexpr std::chrono::seconds maxSecretDelay = 5s; ///< For a new version of a secret to reach the leader

int reportNoChange(const RolloutOptions &options)
{
    if (options.printsJson)
        log("Nothing differs.");
    else
        std::puts("Nothing differs.");
    return Success;
}

/// Refuses a file for a folder and the reverse. name: as for rollOutChange().
std::optional<Error> checkKindOfCandidate(const ConfigValue &current, const Candidate &candidate,
                                          const std::string &name)
{
    const std::string path = "/app/" + candidate.application;
    if (isFolder(current) && candidate.format != ConfigFormat::Folder)
        return Error{name + " is a single file, but " + path
                     + " is a folder. Name a whole folder, or change one of its files: nesoi rollout " + path
                     + "/files/PATH FILE"};
    if (!isFolder(current) && candidate.format == ConfigFormat::Folder)
        return Error{name + " is a folder, but " + path
                     + " has a single file. Store the folder as a new application: nesoi put /app/NAME/config FOLDER"};
    return std::nullopt;
}

/// Returns the first file with a syntax error.
std::optional<Error> checkFilesOfCandidate(const ConfigValue &entries)
{
    const Result<FolderFiles, FolderError> files = filesOfFolder(entries);
    if (!files)
        return Error{files.error().detail};
    for (const auto &[name, file] : *files) {
        if (const auto parsed = withConfigFile({}, file.bytes(), file.format); !parsed)
            return Error{name + " is not valid " + std::string(formatName(file.format)) + ": " + parsed.error().text
                         + " To store it unchecked, use --format text."};
    }
    return std::nullopt;
}

/// Pins the latest versions of these secrets. Returns the exit code.
int pinLatestSecrets(Nodes &nodes, Candidate &candidate, const RolloutOptions &options)
{
    if (options.latestSecrets.empty())
        return Success;
    const std::string path = "/app/" + candidate.application;
    const HttpResponse response = sendAndWait(nodes, comparisonRequest(path + "/secrets"));
    if (response.status != 200)
        return reportRefusal(response, options.printsJson);
    std::map<std::string, std::string> latest;
    const ConfigValue list = parseResponse(response.body);
    for (const ConfigValue &secret : list.at("secrets").children)
        latest[secret.at("name").text] = secret.at("latest").text;
    const std::string texts
        = decodeText(candidate.bytes).text + printCompact(candidate.patches.value_or(patchesOf(candidate.base)));
    SecretNames referred;
    for (const SecretReference &reference : findSecretReferences(texts))
        referred.insert(secretOfKey(reference.key));
    for (const std::string &name : options.latestSecrets) {
        if (!referred.contains(name))
            return logError("The new version does not refer to the secret " + name + ". Check --secret.");
        if (!latest.contains(name)) // The node gives a new reference the latest version.
            continue;
        if (!isSecretVersionId(latest[name]))
            return logError("The secret " + name + " has no version. Store one with nesoi secret put.");
        candidate.pins[name] = latest[name];
    }
    return Success;
}

/// Starts the rollout of one candidate.
class RolloutStarter
{
public:
    RolloutStarter(Nodes &nodes, Candidate candidate, const RolloutOptions &options)
        : m_nodes(nodes)
        , m_candidate(std::move(candidate))
        , m_options(options)
        , m_path("/app/" + m_candidate.application)
        , m_follower(nodes, m_candidate.application, options.printsJson)
    {
    }

    RolloutResult run();
    int check(bool replaces);

private:
    [[nodiscard]] HttpRequest conditionalRequest(bool startsRollout) const;
    void preview();
    int runDry();
    int showPlan();
    int checkRequest(bool startsRollout, const HttpResponse &content);
    [[nodiscard]] bool isAccepted(const HttpResponse &check) const;
    [[nodiscard]] HttpRequest startRequest() const;
    HttpResponse sendStart(bool isDryRun);
    [[nodiscard]] bool triesCandidate(const std::string &record) const;
    [[nodiscard]] bool isPending(const RolloutRecord &state) const;
    RolloutResult follow(const RolloutRecord &state);
    RolloutResult follow(const ProposalRecord &proposal);
    std::optional<ProposalRecord> findSameProposal();
    std::optional<RolloutResult> followEarlierAttempt(bool joinsOthers);
    std::optional<RolloutResult> followLostStart();
    RolloutResult handleRefusal(HttpResponse response);
    std::optional<RolloutResult> refuseUntested(const HttpResponse &response);
    RolloutResult report(const HttpResponse &response, const std::string &advice = {});
    RolloutResult store();

    Nodes &m_nodes;
    Candidate m_candidate;
    const RolloutOptions &m_options;
    std::string m_path; ///< Of the application
    RolloutFollower m_follower;
    std::string m_earlierVersion; ///< Of the last rollout before the start; may be empty
    HttpResponse m_preview; ///< The response to the dry run
    bool m_proposesUntested = false; ///< Under a policy, only the leader may store an untested change.
};

RolloutResult RolloutStarter::run()
{
    if (m_options.isDryRun)
        return {runDry()};
    if (m_nodes.isEmergency)
        return store();
    const HttpResponse earlier = m_follower.fetch();
    if (earlier.status != 200 && earlier.status != 404)
        return {m_follower.reportMissingRollout(earlier)};
    m_earlierVersion = parseResponse(earlier.body).at("version").text;
    preview(); // If the dry run fails, the real request tells why.
    if (const std::optional<RolloutRecord> plan = RolloutRecord::parse(m_preview.body))
        m_follower.warn(*plan);
    logWarnings(withoutKnownWarnings(m_preview.warnings, m_candidate.knownWarnings), m_candidate.restored);

    const std::optional<ProposalRecord> other = m_options.isUrgent ? m_follower.fetchProposal() : std::nullopt;
    const HttpResponse response = sendStart(false);
    logWarnings(withoutKnownWarnings(response.warnings, m_preview.warnings), m_candidate.restored);
    if (other && other->isWaiting() && response.status / 100 == 2)
        log("This replaces the waiting proposal by " + other->client + '.');
    if (const std::optional<RolloutRecord> state = RolloutRecord::parse(response.body))
        return follow(*state);
    if (const std::optional<ProposalRecord> proposal = ProposalRecord::parse(response.body))
        return follow(*proposal);
    const bool isUnclear = hasLostAttempt(response) || response.status == 500 || m_follower.isInterrupted();
    if (const std::optional<RolloutResult> result = isUnclear ? followLostStart() : std::nullopt)
        return *result;
    const bool mayBeOwnEffect = response.status == 409 || response.status == 412;
    if (const std::optional<RolloutResult> result = mayBeOwnEffect ? followEarlierAttempt(false) : std::nullopt)
        return *result;
    if (!isUnclear && response.status / 100 != 2)
        return handleRefusal(response);
    const int code = logRefusal(response);
    log("The rollout may have started anyway. To find out: nesoi rollout " + m_path);
    return {m_follower.exitCodeOr(code)};
}

int RolloutStarter::check(bool replaces)
{
    preview();
    // The only instance may be down because of the running rollout.
    const bool isBusy = hasProblemType(m_preview, "proposal-waiting") || hasProblemType(m_preview, "rollout-running")
        || (hasProblemType(m_preview, "no-instances") && !hasProblemType(m_preview, "no-label"));
    if (m_preview.status / 100 == 2 || (replaces && isBusy))
        return Success;
    if (hasProblemType(m_preview, "no-instances"))
        return refuseUntested(m_preview).value_or(RolloutResult()).exitCode;
    return report(m_preview).exitCode;
}

/// Prints what run() would do, or why a node would refuse it. Returns the exit code.
int RolloutStarter::runDry()
{
    const std::optional<RolloutRecord> last = RolloutRecord::parse(m_follower.fetch().body);
    const bool isRunning
        = last && isPending(*last) && triesCandidate(last->text) && (last->isUrgent || !m_options.isUrgent);
    const std::optional<ProposalRecord> proposal = findSameProposal();
    if (!m_nodes.isEmergency && (isRunning || proposal)) {
        m_follower.printLine("The same change is already in progress, so the command would only follow it.");
        if (m_options.printsJson)
            printBody(isRunning ? last->text : proposal->text);
    } else if (const int code = showPlan(); code != Success) {
        return code;
    }
    if (!m_options.printsJson && !m_options.hasShownChange)
        printEndOfDryRun();
    return Success;
}

int RolloutStarter::showPlan()
{
    const HttpResponse content = checkContent(m_nodes, conditionalRequest(false)); // The preview ignores the schema.
    if (!isAccepted(content))
        return report(content).exitCode;
    if (const int code = m_nodes.isEmergency ? Success : check(false); code != Success)
        return code;
    logWarnings(m_preview.status == 200 ? m_preview.warnings : content.warnings);
    if (const std::optional<RolloutRecord> plan = RolloutRecord::parse(m_preview.body)) {
        if (const int code = checkRequest(true, content); code != Success)
            return code;
        m_follower.warn(*plan);
        for (const std::string &line : RolloutReport(*plan).planLines())
            m_follower.printLine(line);
    } else if (m_nodes.isEmergency || hasProblemType(m_preview, "no-instances")) {
        if (const int code = checkRequest(m_proposesUntested, content); code != Success)
            return code;
        m_follower.printLine("The change would be stored without a rollout.");
    }
    const ConfigValue policy = parseResponse(m_follower.send(commandRequest("GET", m_path + "/policy")).body);
    const std::string approvals = numberMember(policy, "approvals");
    if (!approvals.empty() && approvals != "0" && !m_nodes.isEmergency && !m_options.isUrgent)
        m_follower.printLine("It would first wait for " + approvals
                             + (approvals == "1" ? " approval." : " approvals."));
    if (m_options.printsJson)
        printBody(m_preview.status == 200 ? m_preview.body : content.body);
    return Success;
}

/// Checks the request with which run() would start the rollout, or store the candidate. content: from checkContent().
int RolloutStarter::checkRequest(bool startsRollout, const HttpResponse &content)
{
    const HttpResponse response = checkWrite(m_nodes, startsRollout ? startRequest() : conditionalRequest(false),
                                             content.status == 200 ? parseResponse(content.body) : ConfigValue());
    return isAccepted(response) ? Success : report(response).exitCode;
}

bool RolloutStarter::isAccepted(const HttpResponse &check) const
{
    return check.status / 100 == 2 || (m_options.skipsSchema && hasProblemType(check, "schema-violation"));
}

void RolloutStarter::preview()
{
    // Of several patches, the node must still try those that it can. With waves, latecomers must take turns.
    m_proposesUntested = m_options.allowsUntested
        && (m_candidate.changesPatches() || !m_options.waves.empty()
            || m_follower.send(commandRequest("GET", m_path + "/policy")).status == 200);
    m_preview = sendStart(true);
    const Clock::time_point end = Clock::now() + maxSecretDelay;
    while (!m_candidate.pins.empty() && hasProblemType(m_preview, "no-secret") && Clock::now() < end) {
        m_follower.waitUntil(Clock::now() + 200ms);
        m_preview = sendStart(true);
    }
    // Compat(0.2.0): These nodes refuse each dry run, and also ?pin. For them, each reference is ordinary text.
    if (hasProblemType(m_preview, "bad-query"))
        std::erase_if(m_candidate.pins, [](const auto &pin) { return pin.second == textPin; });
}

HttpRequest RolloutStarter::conditionalRequest(bool startsRollout) const
{
    HttpRequest request = m_candidate.request(startsRollout);
    request.fields.push_back("If-Match: " + m_candidate.etag);
    return request;
}

HttpRequest RolloutStarter::startRequest() const
{
    HttpRequest request = conditionalRequest(true);
    std::string metric = m_options.metric; // Nodes refuse control characters in a URL, even encoded ones.
    std::ranges::replace_if(
        metric, [](char c) { return c == '\n' || c == '\r' || c == '\t'; }, ' ');
    for (const auto &[name, value] :
         {std::pair("steps=", m_options.steps), std::pair("label=", m_options.label),
          std::pair("bake=", m_options.bake), std::pair("timeout=", m_options.timeout),
          std::pair("max_unavailable=", m_options.maxUnavailable), std::pair("tolerate=", m_options.tolerate),
          std::pair("waves=", m_options.waves), std::pair("wave_steps=", m_options.waveSteps),
          std::pair("tolerate_sites=", m_options.tolerateSites), std::pair("metric=", metric),
          std::pair("metric_limit=", m_options.metricLimit), std::pair("metric_name=", m_options.metricName),
          std::pair("urgent=", std::string(m_options.isUrgent ? "true" : "")),
          std::pair("allow_untested=", std::string(m_proposesUntested ? "true" : "")),
          std::pair("retry=", std::string(m_options.retries ? "true" : ""))}) {
        if (!value.empty())
            request.url = withParameter(request.url, name + percentEncoded(value));
    }
    return request;
}

HttpResponse RolloutStarter::sendStart(bool isDryRun)
{
    HttpRequest request = startRequest();
    if (isDryRun)
        request.url = withParameter(request.url, "dry_run=true");
    request.isRepeatable = isDryRun;
    return m_follower.send(std::move(request));
}

/// record: the text of a rollout or a proposal.
bool RolloutStarter::triesCandidate(const std::string &record) const
{
    return hasCandidate(parseResponse(record).at("application"), m_candidate);
}

/// Returns whether a rollout replaces the same version as the candidate, or has just done so.
bool RolloutStarter::isPending(const RolloutRecord &state) const
{
    return state.baseTag == m_candidate.etag && (!state.hasEnded() || state.phase == RolloutState::Promoted);
}

RolloutResult RolloutStarter::follow(const RolloutRecord &state)
{
    m_follower.warn(state);
    m_follower.printLink(state.proposal, state.version);
    if (m_options.returnsAtOnce)
        return {.exitCode = m_follower.show(state), .isPending = !state.hasEnded()};
    return {m_follower.follow(state)};
}

RolloutResult RolloutStarter::follow(const ProposalRecord &proposal)
{
    if (m_proposesUntested && hasProblemType(m_preview, "no-instances"))
        log("Warning: no instance of " + m_path + " can try the change, so it will be stored without a rollout. "
            + onlySrvNote);
    m_follower.printLink(proposal.id);
    ProposalFollower follower(m_follower, proposal);
    if (m_options.returnsAtOnce)
        return {.exitCode = follower.show(),
                .isPending = proposal.isWaiting() || proposal.state == ProposalState::Started};
    return {follower.follow()};
}

/// Returns the waiting proposal if it has this candidate and replaces the same version.
std::optional<ProposalRecord> RolloutStarter::findSameProposal()
{
    std::optional<ProposalRecord> proposal = m_follower.fetchProposal();
    const bool isSame
        = proposal && proposal->isWaiting() && proposal->baseTag == m_candidate.etag && triesCandidate(proposal->text);
    return isSame && (!m_options.isUrgent || proposal->approvals == 0) ? proposal : std::nullopt;
}

/// Follows the rollout or the proposal that an earlier attempt of the request has started. Returns nothing if there is
/// none. joinsOthers: it also follows one with the same change that was there before.
std::optional<RolloutResult> RolloutStarter::followEarlierAttempt(bool joinsOthers)
{
    const std::optional<RolloutRecord> state = RolloutRecord::parse(m_follower.fetch().body);
    if (state && (state->version > m_earlierVersion || (joinsOthers && isPending(*state)))
        && triesCandidate(state->text))
        return follow(*state);
    const std::optional<ProposalRecord> last = m_follower.fetchProposal();
    if (last && last->state == ProposalState::Stored && last->baseTag == m_candidate.etag && triesCandidate(last->text))
        return follow(*last);
    const std::optional<ProposalRecord> waiting = joinsOthers ? findSameProposal() : std::nullopt;
    return waiting ? std::optional(follow(*waiting)) : std::nullopt;
}

/// Waits for the rollout or the proposal of a request whose response was lost, and follows it.
std::optional<RolloutResult> RolloutStarter::followLostStart()
{
    for (int lookup = 0; lookup < maxStartLookups && !m_follower.isInterrupted(); ++lookup) {
        m_follower.waitUntil(Clock::now() + (lookup == 0 ? 0s : 1s));
        if (const std::optional<RolloutResult> result = followEarlierAttempt(true))
            return result;
    }
    return std::nullopt;
}

RolloutResult RolloutStarter::handleRefusal(HttpResponse response)
{
    if (hasProblemType(response, "proposal-waiting")) {
        const std::optional<ProposalRecord> proposal = findSameProposal();
        if (!proposal)
            return report(response, "To see it: nesoi rollout " + m_path + " --no-wait");
        log("The same change has already been proposed, so this command follows it. Its options stay as they are.");
        return follow(*proposal);
    }
    const bool lacksInstances = hasProblemType(response, "no-instances");
    if (!lacksInstances && !hasProblemType(response, "rollout-running") && response.status != 412)
        return report(response);
    // While the only instance restarts for a rollout, a node reports that there is no instance.
    const HttpResponse last = m_follower.fetch();
    if (last.status != 200 && last.status != 404)
        return {m_follower.reportMissingRollout(last)};
    const std::optional<RolloutRecord> state = RolloutRecord::parse(last.body);
    const bool isBusy = state && isPending(*state);
    if (isBusy && triesCandidate(state->text)) {
        if (m_options.isUrgent && !state->isUrgent && state->phase == RolloutState::Running)
            return report(response,
                          "It has the same change, but is not urgent. To abort it: nesoi rollout " + m_path
                              + " --abort");
        log("A rollout of the same change has already started, so this command follows it. Its options stay as they "
            "are.");
        return follow(*state);
    }
    if (isBusy)
        response.error = "A rollout of another change of " + m_path + " has not ended yet.";
    if (!lacksInstances || isBusy)
        return report(response, "To follow it: nesoi rollout " + m_path + ". To roll it back, add --abort.");
    const std::optional<RolloutResult> refusal = refuseUntested(response);
    return refusal ? *refusal : store();
}

/// Reports that no instance can try the candidate. Returns nothing if it may be stored anyway.
std::optional<RolloutResult> RolloutStarter::refuseUntested(const HttpResponse &response)
{
    // Compat(0.2.0): These nodes do not say whether only the label is wrong. They also refuse the dry run.
    const bool mayLackLabel = !m_options.label.empty() && !hasProblemType(m_preview, "no-instances");
    if (mayLackLabel || hasProblemType(response, "no-label"))
        return report(response, "Check --label, or leave it out.");
    if (hasProblemType(response, "untested-forbidden"))
        return report(response);
    if (m_options.allowsUntested)
        return std::nullopt;
    return report(response, "To store a change that no instance can try, add --allow-untested.");
}

RolloutResult RolloutStarter::report(const HttpResponse &response, const std::string &advice)
{
    if (hasProblemType(response, "no-change"))
        return {reportNoChange(m_options)};
    if (response.status == 412) {
        if (m_options.printsJson)
            printBody(response.body);
        log(m_path + " has changed since it was compared, so "
            + (m_nodes.isEmergency ? "nothing is written" : "no rollout has started") + ". Repeat the command.");
        return {.exitCode = Failure, .hasConflict = true};
    }
    std::string newOptions;
    for (const auto &[name, value] :
         {std::pair("--max-unavailable", m_options.maxUnavailable), std::pair("--tolerate", m_options.tolerate),
          std::pair("--metric", m_options.metric)}) {
        if (!value.empty())
            newOptions.append(newOptions.empty() ? "" : " and ").append(name);
    }
    if (m_options.isUrgent || m_options.retries) // They need a later release than the others.
        newOptions = m_options.isUrgent ? "--urgent" : "--retry";
    if (!m_options.waves.empty())
        newOptions = "--waves";
    if (m_candidate.changesPatches())
        newOptions = "the change of patches";
    const int code = reportRolloutRefusal(response, m_nodes, m_options.printsJson, newOptions, advice);
    return {m_follower.exitCodeOr(code)};
}

/// Writes the candidate without a rollout: in an emergency, or because no instance can try it.
RolloutResult RolloutStarter::store()
{
    AffectedInstances affected(m_nodes, {m_path});
    HttpRequest request = m_candidate.request(false);
    request.url = withCopies(request.url, m_nodes);
    const WriteOutcome response
        = m_follower.writeSender().replace(std::move(request), m_candidate.etag,
                                           [this](const ConfigValue &one) { return hasCandidate(one, m_candidate); });
    if (response.isUnknown)
        return {m_follower.reportRefusal(response)};
    if (response.status / 100 != 2)
        return report(response);
    if (!m_nodes.isEmergency)
        log("Warning: no instance of " + m_path + " could try the change, so it was stored without a rollout. "
            + onlySrvNote);
    m_follower.printLine(m_nodes.isEmergency ? "replaced " + m_path : "The change is stored untested.");
    if (m_options.printsJson)
        printBody(response.body);
    affected.logChange(m_path, response.etag);
    logWarnings(withoutKnownWarnings(response.warnings, m_candidate.knownWarnings), m_candidate.restored);
    return {confirmCopies(response, m_nodes) ? Success : Failure};
}

} // namespace

bool Candidate::changesPatches() const
{
    return patches && !changedPatches(patchesOf(base), *patches).empty();
}

HttpRequest Candidate::request(bool startsRollout) const
{
    const std::string path = "/app/" + application + (startsRollout ? "/rollout" : "");
    const auto requestTo = [&](const std::string &target, std::string body) {
        return commandRequest(startsRollout ? "POST" : "PUT", withPinParameters(target, pins), std::move(body));
    };
    if (!patches || !changesPatches()) {
        HttpRequest ofFile
            = requestTo(path + (startsRollout ? "" : "/config") + "?format=" + std::string(formatName(format)), bytes);
        ofFile.contentType = "application/octet-stream"; // It names no format.
        return ofFile;
    }
    ConfigValue document{ConfigValue::Type::Object, {}, base.children};
    document.remove("config");
    if (format == ConfigFormat::Folder) // Its `config_file` is only a mark.
        document.set("config", parseJsonOrNull(bytes));
    document.set("name", ConfigValue::string(application));
    document.set("config_file", fileOfBytes(bytes, format).toMember({}));
    setPatches(document, *patches);
    return requestTo(path + (startsRollout ? "?document=true" : ""), printCompact(document));
}

bool hasCandidate(const ConfigValue &application, const Candidate &candidate)
{
    const auto isExpected = [&candidate](const auto &pin) {
        const SecretPins &pins = candidate.pins.contains(pin.first) ? candidate.pins : candidate.storedPins;
        return !pins.contains(pin.first) || pins.at(pin.first) == pin.second; // The node pins a new reference.
    };
    const std::optional<EffectiveFile> current = effectiveFile(application);
    return current && current->file.format == candidate.format
        && (isFolder(application) ? haveSameValues(application.at("config"), parseJsonOrNull(candidate.bytes))
                                  : current->file.bytes() == candidate.bytes)
        && changedPatches(patchesOf(application), candidate.patches.value_or(patchesOf(candidate.base))).empty()
        && std::ranges::all_of(pinsOfReferences(application), isExpected);
}

int checkRolloutStart(Nodes &nodes, const Candidate &candidate, const RolloutOptions &options, bool replaces)
{
    return RolloutStarter(nodes, candidate, options).check(replaces);
}

RolloutResult startRollout(Nodes &nodes, const Candidate &candidate, const RolloutOptions &options)
{
    std::fflush(stdout); // The differences are visible before the change begins.
    return RolloutStarter(nodes, candidate, options).run();
}

RolloutResult rollOutChange(Nodes &nodes, const ConfigValue &current, Candidate candidate, const std::string &name,
                            const RolloutOptions &options)
{
    std::optional<OutputAsLog> asLog;
    if (options.hasShownChange)
        asLog.emplace();
    candidate.storedPins = pinsOfReferences(current);
    candidate.base = current;
    const std::string path = "/app/" + candidate.application;
    if (const std::optional<Error> problem = checkKindOfCandidate(current, candidate, name))
        return {logError(problem->text)};
    if (const int code = pinLatestSecrets(nodes, candidate, options); code != Success)
        return {code};
    if (hasCandidate(current, candidate)) {
        if (options.retries || overridesHold(nodes, path))
            return startRollout(nodes, candidate, options);
        if (const auto refused = findRefusedApplications(nodes, path); refused && !refused->empty())
            log("Instances have refused the stored version. To try it again: nesoi rollout " + path + " FILE --retry");
        return {reportNoChange(options)};
    }
    if (const auto refusal = checkFileLimits(nodes, candidate.application, candidate.bytes, candidate.format))
        return {reportRefusal(*refusal, options.printsJson)};
    // The message of a node about a syntax error may quote a secret.
    Result<ConfigValue, Error> after = withConfigFile(current, candidate.bytes, candidate.format);
    if (!after)
        return {logError(name + " is not valid " + std::string(formatName(candidate.format)) + ": " + after.error().text
                         + " If it has another format, use --format.")};
    if (const auto problem = isFolder(current) ? checkFilesOfCandidate(after->at("config")) : std::nullopt)
        return {logError(problem->text)};
    if (candidate.patches && candidate.changesPatches())
        setPatches(*after, *candidate.patches);
    setPins(*after, candidate.pins);
    if (!options.printsJson && !options.hasShownChange)
        printLines(ResourceChanges(nodes, path, options.showsSecrets).describe(current, *after));
    if (!filesThatLeave(current, after->at("config")).empty())
        log(originalsNote);
    if (!hasFileMarker(current.at("config_file")) && !isFolder(current))
        log("Note: a rollout needs a file, so " + path + " will keep its values as a JSON file.");
    return startRollout(nodes, candidate, options);
}

std::vector<std::string> filesThatLeave(const ConfigValue &current, const ConfigValue &entries)
{
    std::vector<std::string> paths;
    if (!isFolder(current))
        return paths;
    for (const ConfigValue &entry : current.at("config").children) {
        if (entries.find(entry.key) == nullptr)
            paths.push_back(entry.key);
    }
    return paths;
}

int rollOutFile(Nodes &nodes, const std::string &application, const std::string &file,
                std::optional<ConfigFormat> format, const RolloutOptions &options)
{
    Result<FileOrFolder, Error> input = readFileOrFolder(file, format);
    if (!input)
        return logError(input.error().text, WrongUsage);
    std::string &bytes = input->bytes;
    format = input->format;
    const std::string path = "/app/" + application;
    const HttpResponse current = sendAndWait(nodes, comparisonRequest(path));
    if (current.status == 404)
        return refuseNewApplication(path, "Create it with: nesoi put " + path + "/config FILE");
    if (current.status != 200)
        return reportRefusal(current, options.printsJson);
    const ConfigValue before = parseResponse(current.body);
    if (const std::optional<Error> problem = checkEmptyInput(file, bytes, before))
        return logError(problem->text);
    if (format == ConfigFormat::Folder)
        bytes = keepUncheckedFiles(bytes, before);
    if (!format) {
        if (const auto refusal
            = evidentFormatOf(file, before) ? std::nullopt : checkFileLimits(nodes, application, bytes))
            return reportRefusal(*refusal, options.printsJson);
        const NewFileFormat chosen = formatOfNewFile(file, bytes, before);
        format = chosen.format;
        logWarning(chosen.warning);
    }
    return rollOutChange(nodes, before, {application, std::move(bytes), *format, current.etag}, file, options).exitCode;
}

int refuseNewApplication(const std::string &path, const std::string &advice)
{
    return logError(path + " does not exist, so there is no version to roll back to. " + advice);
}

} // namespace nesoi::client
