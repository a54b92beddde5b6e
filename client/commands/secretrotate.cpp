// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/apipath.h"
#include "base/output.h"
#include "commands/common/options.h"
#include "commands/secretparts.h"
#include "common/api/rollouts/rolloutrecord.h"
#include "common/files/formats/configfile.h"
#include "common/review/pinchanges.h"
#include "net/refusal.h"
#include "rollout/rolloutstart.h"

#include <algorithm>
#include <cstdio>
#include <map>
#include <memory>
#include <set>
#include <utility>

namespace nesoi::client
{

namespace
{

struct RotationArguments {
    std::string name;
    std::string version; ///< The value of --to; empty if the standard input has a new value
    bool isExact = false;
    RolloutOptions rollout;
};

/// Gives all applications that use a secret the same version, one rollout after the other. Functions that return an int
/// return an exit code.
class SecretRotation
{
public:
    SecretRotation(CommonOptions &common, const RotationArguments &arguments)
        : m_common(common)
        , m_name(arguments.name)
        , m_isExact(arguments.isExact)
        , m_options(arguments.rollout)
        , m_version(arguments.version)
    {
        m_options.printsJson = common.printsJson;
    }

    int run();

private:
    struct Application {
        ConfigValue document;
        std::string pin; ///< Empty if it does not use the secret
        Candidate candidate; ///< Its present file. It changes only the pins that have no version any more.
    };

    struct Outcome {
        std::string version; ///< The stored pin
        std::string state = "not started";
    };

    HttpResponse get(const std::string &path) { return sendAndWait(m_loop, m_common.nodes, comparisonRequest(path)); }
    int readSecret();
    Result<Application, int> readApplication(const std::string &path);
    int check(const std::string &path);
    std::optional<std::string> findPendingChange(const std::string &path, const std::string &etag);
    int rollOut(const std::string &path, Outcome &outcome);
    void findOldHosts();
    void printResult() const;
    void logNextSteps(int exitCode) const;

    EventLoop m_loop;
    CommonOptions &m_common;
    std::string m_name;
    bool m_isExact;
    RolloutOptions m_options;
    std::string m_version; ///< The one to roll out; empty until a new value is stored
    std::string m_latest;
    std::set<std::string> m_liveVersions;
    std::size_t m_hiddenUses = 0; ///< In applications that the token cannot read
    std::set<std::string> m_users; ///< The paths of the applications, also if only their rollouts use the secret
    std::map<std::string, Outcome> m_outcomes; ///< By the paths of the applications that have a pin
    std::set<std::string> m_oldVersions; ///< The live ones that the applications had at the start
    std::map<std::string, OldSecretHosts> m_oldHosts; ///< By the paths of the rotated applications that have some
};

int SecretRotation::run()
{
    int exitCode = readSecret();
    for (auto path = m_users.begin(); path != m_users.end() && exitCode <= Failure; ++path)
        exitCode = std::max(exitCode, check(*path));
    if (exitCode != Success) {
        log("Nothing has changed.");
        return exitCode;
    }
    if (m_version.empty()) {
        const Result<ConfigValue, int> stored = storeSecretFromInput(m_common, m_name, m_isExact);
        if (!stored)
            return stored.error();
        m_version = m_latest = stringMember(*stored, "version");
        if (!m_common.printsJson)
            printLines({"stored version " + m_version + " of " + m_name});
    }
    for (auto entry = m_outcomes.begin(); entry != m_outcomes.end() && exitCode == Success; ++entry)
        exitCode = rollOut(entry->first, entry->second);
    if (exitCode <= Failure)
        findOldHosts();
    printResult();
    logNextSteps(exitCode);
    return exitCode == Success && m_hiddenUses > 0 ? Failure : exitCode;
}

int SecretRotation::readSecret()
{
    const HttpResponse response = sendToNodeWithSecret(m_common.nodes, comparisonRequest("/secrets/" + m_name));
    if (response.status != 200)
        return reportRefusal(response, m_common.printsJson);
    const ConfigValue secret = parseResponse(response.body);
    m_latest = stringMember(secret, "latest");
    m_hiddenUses = countMember(secret, "hidden_uses");
    if (m_version == "latest" && !m_latest.empty())
        m_version = m_latest;
    for (const ConfigValue &version : secret.at("versions").children)
        m_liveVersions.insert(version.at("version").text);
    if (secret.find("versions") == nullptr)
        return logUnexpectedResponse("is not a secret");
    if (!m_version.empty() && !m_liveVersions.contains(m_version))
        return logError(m_name + " has no version " + m_version
                        + ", or it is destroyed. To see the versions: nesoi secret list " + m_name);
    if (m_version.empty() && m_hiddenUses > 0)
        return logError(
            "Applications that the token cannot read also use " + m_name
            + ", and would keep the old value. Use a token that may write all of them. Or store the value with `nesoi "
              "secret put`, and "
              "run this command with --to latest for each token.");
    for (const ConfigValue &use : secret.at("used_by").children) {
        if (namesApplication(use.at("application").text))
            m_users.insert(use.at("application").text);
    }
    return Success;
}

Result<SecretRotation::Application, int> SecretRotation::readApplication(const std::string &path)
{
    const HttpResponse response = get(path);
    if (response.status != 200 && response.status != 404)
        return reportRefusal(response, m_common.printsJson);
    const ConfigValue document = parseResponse(response.body);
    const ConfigFile file = effectiveFile(document).value_or(EffectiveFile()).file;
    Application application{
        document, secretPinsOf(document)[m_name], {nameInPath(path), file.bytes(), file.format, response.etag}};
    // A node refuses each write that keeps such a pin. So two of them could not be replaced one after the other.
    const ConfigValue pins = parseResponse(get(path + "/secrets").body);
    for (const ConfigValue &pin : pins.at("secrets").children) {
        const std::string &state = pin.at("state").text;
        if ((state == "missing" || state == "destroyed") && isSecretVersionId(pin.at("latest").text))
            application.candidate.pins[pin.at("name").text] = pin.at("latest").text;
    }
    return application;
}

/// Logs what would prevent the rollout of an application.
int SecretRotation::check(const std::string &path)
{
    Result<Application, int> application = readApplication(path);
    if (!application)
        return application.error();
    const std::string &pin = application->pin;
    const bool isDone = !pin.empty() && pin == m_version;
    if (!pin.empty())
        m_outcomes[path] = isDone ? Outcome{pin, "done"} : Outcome{pin};
    if (!isDone && m_liveVersions.contains(pin))
        m_oldVersions.insert(pin);
    if (m_common.nodes.isEmergency)
        return Success;
    if (const std::optional<std::string> pending = findPendingChange(path, application->candidate.etag)) {
        // That is the rollout of an interrupted rotation, or one that keeps the right version.
        if (*pending == m_version && !m_version.empty())
            return Success;
        return logError("Another change of " + path
                        + " is being rolled out, or waits for approvals. To follow it: nesoi rollout " + path
                        + ". To roll it back, add --abort.");
    }
    if (pin.empty() || isDone)
        return Success;
    // A new version does not exist yet. Removing the pin is a change of the same instances, under the same rules.
    application->candidate.pins[m_name] = m_version.empty() ? std::string(textPin) : m_version;
    const int exitCode = checkRolloutStart(m_common.nodes, application->candidate, m_options);
    if (exitCode != Success)
        log("So the rollout of " + path + " could not start.");
    return exitCode;
}

/// Returns the pin in the running rollout or the waiting proposal of an application, or nothing if it has neither.
std::optional<std::string> SecretRotation::findPendingChange(const std::string &path, const std::string &etag)
{
    const auto pinIn
        = [this](const std::string &record) { return secretPinsOf(parseResponse(record).at("application"))[m_name]; };
    const std::optional<RolloutRecord> rollout = RolloutRecord::parse(get(path + "/rollout").body);
    if (rollout && !rollout->hasEnded() && rollout->baseTag == etag)
        return pinIn(rollout->text);
    const std::optional<ProposalRecord> proposal = ProposalRecord::parse(get(path + "/rollout/proposal").body);
    if (proposal && !m_options.isUrgent && proposal->isWaiting() && proposal->baseTag == etag)
        return pinIn(proposal->text);
    return std::nullopt;
}

int SecretRotation::rollOut(const std::string &path, Outcome &outcome)
{
    Result<Application, int> application = readApplication(path); // It may have changed during the earlier rollouts.
    if (!application)
        return application.error();
    if (application->pin.empty() || application->pin == m_version) {
        outcome = {application->pin, application->pin.empty() ? "unused" : "done"};
        return Success;
    }
    if (!m_common.printsJson)
        printLines({(m_common.nodes.isEmergency ? "Write of " : "Rollout of ") + path + ':'});
    application->candidate.pins[m_name] = m_version;
    const int exitCode
        = rollOutChange(m_common.nodes, application->document, application->candidate, path, m_options).exitCode;
    outcome = {application->pin, exitCode == Failure ? "failed" : exitCode == Success ? "in progress" : "unknown"};
    const bool isPromoted = exitCode == Success && !m_options.returnsAtOnce;
    if (isPromoted || (exitCode <= Failure && secretPinsOf(parseResponse(get(path).body))[m_name] == m_version))
        outcome = {m_version, "done"};
    return exitCode;
}

void SecretRotation::findOldHosts()
{
    const OldSecretUses uses(parseResponse(get("/secrets/" + m_name).body));
    for (const std::string &path : m_users) {
        const std::string state = m_outcomes.contains(path) ? m_outcomes.at(path).state : "unused";
        if (state != "done" && state != "unused")
            continue;
        if (OldSecretHosts hosts(m_common.nodes, m_name, path, uses); !hosts.isEmpty())
            m_oldHosts.emplace(path, std::move(hosts));
    }
}

void SecretRotation::printResult() const
{
    JsonMembers applications;
    std::vector<std::vector<std::string>> rows{{"APPLICATION", "VERSION", "ROTATION"}};
    for (const auto &[path, outcome] : m_outcomes) {
        applications[path]
            = jsonObject({{"state", jsonString(outcome.state)}, {"version", jsonString(outcome.version)}});
        rows.push_back({path, outcome.version, outcome.state});
        if (const auto hosts = m_oldHosts.find(path); hosts != m_oldHosts.end()) {
            const bool isCertain = !hosts->second.running.empty();
            applications[path].set("old_value", jsonString(isCertain ? "in-use" : "unconfirmed"));
            rows.back().back()
                += isCertain ? ", but the old value is still in use" : ", but the old value may still be in use";
        }
    }
    if (m_common.printsJson) {
        printBody(printIndented(jsonObject({{"applications", jsonObject(applications)},
                                            {"name", jsonString(m_name)},
                                            {"version", jsonString(m_version)}})));
    } else if (m_outcomes.empty()) {
        printLines({"No application has a pin of " + m_name + ", so there is nothing to roll out."});
    } else {
        printTable(rows);
        std::fflush(stdout); // The advice follows the table.
    }
}

void SecretRotation::logNextSteps(int exitCode) const
{
    const auto countIn = [this](const char *state) {
        return std::ranges::count_if(m_outcomes, [state](const auto &entry) { return entry.second.state == state; });
    };
    const std::string rotate = "nesoi secret rotate " + m_name + " --to ";
    const std::string destroy = "nesoi secret destroy " + m_name + ' ';
    const std::string old = m_oldVersions.size() == 1 ? *m_oldVersions.begin() : "VERSION";
    const bool isComplete = exitCode == Success && countIn("in progress") == 0;
    for (const auto &[path, hosts] : m_oldHosts)
        hosts.warn();
    if (!m_oldHosts.empty())
        log("These programs may fail if you revoke the old value now. To check again: nesoi secret list " + m_name);
    if (m_hiddenUses > 0)
        log("Applications that the token cannot read also use " + m_name + ", and may have another version.");
    if (!isComplete)
        log("Not all applications have the version " + m_version + " yet. To continue, with the same options: " + rotate
            + m_version);
    const bool isShipped = exitCode == Failure && countIn("done") + countIn("in progress") > 0;
    if (isShipped && !m_oldVersions.empty())
        log("To go back instead: " + rotate + old);
    if (exitCode == Failure || m_version != m_latest)
        log("The latest version is " + m_latest
            + ", so the next `nesoi apply` may pin it where it was not rolled back. If its value is wrong"
            + (isShipped ? ", go back first, and then run: " : ": ") + destroy + m_latest);
    else if (isComplete && m_hiddenUses == 0 && m_oldHosts.empty() && !m_oldVersions.empty())
        log("Once you no longer need the old value for an undo or a revert: " + destroy + old);
    else
        return;
    // The hosts may not have reported their probation yet.
    log("That is refused while instances run that version, or keep it for their time of --fallback. To check: nesoi "
        "secret list "
        + m_name);
}

} // namespace

Command makeSecretRotateCommand(CommonOptions &common)
{
    const auto arguments = std::make_shared<RotationArguments>();
    std::vector<Option> stepOptions = rolloutOptions(common, arguments->rollout, {});
    stepOptions.push_back(
        {"--no-wait", &arguments->rollout.returnsAtOnce, "Starts all rollouts, and waits for none of them"});
    Option exact = exactOption(arguments->isExact);
    exact.excludes = {"--to"};
    Option emergency = emergencyOption(common);
    for (const Option &option : stepOptions)
        emergency.excludes.push_back(option.name());
    Command command;
    command.name = "secret rotate";
    command.summary = "Stores a new version, and rolls it out to each application that uses it";
    command.options = joinOptions({
        {
            secretNameArgument(arguments->name),
            {.synopsis = "--to VERSION|latest",
             .target = &arguments->version,
             .help = "Rolls out a version that exists, and does not\nread the standard input",
             .completion = {Completion::Kind::Words, {"latest"}},
             .checkValue = checkSecretVersionOrLatest},
            exact,
        },
        stepOptions,
        {reasonOption(common), emergency, copiesOption(common)},
    });
    command.unexpectedWordsMessage = secretValueAdvice;
    command.examples = {
        {"Roll out a new password", "nesoi secret rotate prod-db --bake 2m <new-password.txt"},
        {"Continue an interrupted rotation", "nesoi secret rotate prod-db --to latest"},
    };
    command.check
        = [arguments, &common] { return arguments->version.empty() ? checkSecretInput(common) : std::nullopt; };
    command.run = [arguments, &common] { return SecretRotation(common, *arguments).run(); };
    return command;
}

} // namespace nesoi::client
