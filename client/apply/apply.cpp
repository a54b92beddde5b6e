// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "apply/apply.h"
#include "apply/folder.h"
#include "apply/planaccess.h"
#include "base/apipath.h"
#include "base/document.h"
#include "base/exitcode.h"
#include "base/newfile.h"
#include "base/output.h"
#include "common/api/instances/hostattributes.h"
#include "common/api/warnings/filewarnings.h"
#include "common/files/formats/folder.h"
#include "common/files/patches/instanceconfig.h"
#include "common/files/patches/patches.h"
#include "common/review/pinchanges.h"
#include "common/text/names.h"
#include "net/affectedinstances.h"
#include "net/copies.h"
#include "net/filelimits.h"
#include "net/outcome.h"
#include "net/refusal.h"
#include "net/refusedapplications.h"
#include "rollout/earliernotes.h"
#include "rollout/rolloutstart.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <optional>
#include <set>
#include <sstream>
#include <utility>
#include <vector>

namespace nesoi::client
{

namespace
{

using PlannedAction = PlannedChange::Action;

std::string verbOf(PlannedAction action)
{
    return std::array{"create", "replace", "delete"}[static_cast<std::size_t>(action)];
}

std::string outcomeOf(const PlannedChange &change)
{
    return change.isPending ? "pending" : verbOf(change.action) + 'd';
}

bool canHaveRollout(const PlannedChange &change)
{
    return change.format && change.action == PlannedAction::Replace;
}

/// Logs the errors of the files, and returns the exit code for them.
ExitCode reportFolderErrors(const Folder &folder)
{
    for (const std::vector<Finding> *problems : {&folder.unusable, &folder.invalid}) {
        for (const Finding &problem : *problems)
            log(problem.message);
    }
    return !folder.unusable.empty() ? WrongUsage : !folder.invalid.empty() ? Failure : Success;
}

/// For a rollout, it also takes the stored files that instances have refused, or else names them.
Plan planWithRetries(Nodes &nodes, const Folder &folder, const ApplyOptions &options)
{
    PlanOptions planOptions = options.plan;
    const auto refused = options.rollout ? findRefusedApplications(nodes, "/app") : std::set<std::string>();
    if (options.rollout && options.rollout->retries) {
        if (!refused) {
            Plan failed;
            failed.exitCode = ExitCode(logRefusal(refused.error(), "--retry needs the status of the applications."));
            return failed;
        }
        planOptions.retried = *refused;
    }
    Plan plan = makePlan(nodes, folder, planOptions);
    if (!refused || plan.exitCode != Success)
        return plan;
    for (const std::string &path : *refused) {
        if (folder.applications.contains(nameInPath(path))
            && std::ranges::count(plan.changes, path, &PlannedChange::path) == 0)
            log("Instances have refused the stored version of " + path + ". To try it again, add --retry.");
    }
    return plan;
}

/// Reads and checks the folders. Logs what it ignores, and all errors.
Plan planFolder(Nodes &nodes, const ApplyOptions &options)
{
    const auto checkLimits = [&nodes](const std::string &application, const FolderFile &file) -> std::optional<Error> {
        const auto refusal = checkFileLimits(nodes, application, file.bytes, evidentFormatOf(file.path, {}));
        // If no node responds, the plan says so.
        return refusal && refusal->status != 0 ? std::optional(Error{problemOf(*refusal)}) : std::nullopt;
    };
    Folder folder = readFolders(options.folders, options.prefix, options.projectFile,
                                parseFolderApps(options.folderApps), checkLimits);
    logIgnoredEntries(folder);

    const std::optional<std::string> &prefix = options.plan.prunedPrefix;
    const auto isBelowPrefix = [&](const auto &entry) { return entry.first.starts_with(*prefix); };
    const bool isWrongFolder = prefix && std::ranges::none_of(folder.applications, isBelowPrefix);
    if (isWrongFolder && !folder.applications.empty())
        folder.unusable.push_back(Finding::of(
            {listOf(options.folders) + (options.folders.size() > 1 ? " have" : " has") + " no file for /app/" + *prefix
             + "*, so --prune would delete all of them. If you want that, use nesoi delete."}));
    const ExitCode ofFiles = reportFolderErrors(folder);
    Plan plan = isWrongFolder ? Plan() : planWithRetries(nodes, folder, options);
    if (ofFiles == WrongUsage || plan.exitCode == Success)
        plan.exitCode = ofFiles;
    return plan;
}

/// Warns of deletions that suggest a wrong folder. Returns false if --prune-unused-only forbids them.
bool checkDeletions(Nodes &nodes, const Plan &plan, const ApplyOptions &options)
{
    std::vector<std::string> paths;
    for (const PlannedChange &change : plan.changes) {
        if (change.action == PlannedAction::Delete && !isSchemaPath(change.path))
            paths.push_back(change.path);
    }
    EventLoop loop;
    std::vector<std::string> risks;
    std::vector<std::string> unused;
    if (!paths.empty() && plan.sparedApplications == 0 && plan.unreadable.empty())
        risks.push_back("all applications that begin with /app/" + options.plan.prunedPrefix.value_or(""));
    for (const std::string &path : paths) {
        const ConfigValue status
            = parseResponse(sendAndWait(loop, nodes, comparisonRequest("/status?path=" + path)).body);
        const std::string &count = status.at("instances").at("total").text;
        if (count.empty() && options.prunesOnlyUnused)
            risks.push_back(path + ", whose instances no node could count");
        else if (!count.empty() && count != "0")
            risks.push_back((path + ", which has ").append(count)
                            + (count == "1" ? " live instance" : " live instances"));
        else
            unused.push_back(path);
    }
    if (options.prunesOnlyUnused && !unused.empty())
        log("--prune-unused-only has found no live instance of " + listOf(unused) + ". " + onlySrvNote);
    for (const std::string &risk : risks)
        log("Warning: --prune deletes " + risk + '.');
    const bool isRefused = options.prunesOnlyUnused && !risks.empty();
    if (isRefused)
        log("--prune-unused-only forbids this. Check the folder and the prefix. If they are right, use nesoi delete.");
    return !isRefused;
}

/// Otherwise a missing permission shows only after the approval, when the canary fails.
void pointOutNewSecrets(const PlannedChange &change)
{
    for (const auto &[name, version] : change.pins) {
        if (isSecretVersionId(version) && !change.storedPins.contains(name))
            log(change.path + " refers to a new secret. If the tokens of its instances cannot read it yet, an "
                + "administrator must run: nesoi token set TOKEN --allow /secrets/" + name + "=read");
    }
}

std::string summaryOf(const Plan &plan)
{
    std::string summary = plan.conflicts.empty() ? "" : std::to_string(plan.conflicts.size()) + " in progress, ";
    for (const PlannedAction action : {PlannedAction::Create, PlannedAction::Replace, PlannedAction::Delete}) {
        if (const auto count = std::ranges::count(plan.changes, action, &PlannedChange::action); count > 0)
            summary += std::to_string(count) + " to " + verbOf(action) + ", ";
    }
    if (!plan.unreadable.empty())
        summary += std::to_string(plan.unreadable.size()) + " not compared, ";
    return summary + std::to_string(plan.unchangedFiles) + " unchanged";
}

void pointOutPatches(Nodes &nodes, const Plan &plan, const ApplyOptions &options)
{
    std::size_t count = 0;
    for (const PatchLabels &patches : plan.patches) {
        noteDoubtfulLabels(nodes, patches, patches.all);
        if (patches.withoutFile.empty())
            continue;
        const bool needsRollout
            = options.rollout || sendAndWait(nodes, commandRequest("GET", patches.path + "/policy")).status == 200;
        notePatchesWithoutFile(patches, options.plan.prunes(nameInPath(patches.path)), needsRollout);
        count += patches.withoutFile.size();
    }
    if (count > 0) // Compat(0.4.0): Scripts read the summary on the standard output, or expect no output there.
        log("Summary: " + summaryOf(plan) + ", " + std::to_string(count) + (count == 1 ? " patch" : " patches")
            + " without a file.");
}

/// Logs what a user should know before the writes. Returns whether the plan has all applications, and no warning that
/// an option forbids.
bool reviewPlan(Nodes &nodes, const Plan &plan, const ApplyOptions &options)
{
    std::fflush(stdout); // The messages follow the differences.
    EventLoop loop;
    for (const PlannedChange &change : plan.changes) {
        if (change.format)
            pointOutEarlierChanges(loop, nodes, change.path, change.document);
        if (canHaveRollout(change))
            pointOutNewSecrets(change);
    }
    pointOutPatches(nodes, plan, options);
    if (!plan.unreadable.empty())
        log("Not compared, because the token has no read permission: " + listOf(plan.unreadable) + '.');
    const bool breaksStrict = options.isStrict && plan.hasWarnings;
    if (breaksStrict)
        log("With --strict, each warning is an error. Fix the files that the warnings name.");
    return checkDeletions(nodes, plan, options) && plan.unreadable.empty() && !breaksStrict;
}

/// Names the changes in progress that remain. Returns the exit code.
ExitCode reportConflicts(const Plan &plan)
{
    for (const ChangeInProgress &conflict : plan.conflicts)
        log("The " + conflict.title + " would store another file than the folder has. To "
            + (conflict.proposal ? "withdraw" : "abort")
            + " it, run nesoi apply with --replace. To see it: nesoi rollout /app/" + conflict.application);
    return plan.conflicts.empty() ? Success : Failure;
}

void printPlan(const Plan &plan)
{
    for (const ChangeInProgress &conflict : plan.conflicts) {
        printLines({"in progress: " + conflict.title});
        for (const std::string &line : conflict.differences)
            std::printf("  %s\n", line.c_str());
    }
    for (const PlannedChange &change : plan.changes) {
        printLines({verbOf(change.action) + ' ' + change.path + (change.file.empty() ? "" : " from " + change.file)});
        for (const std::string &line : change.differences)
            std::printf("  %s\n", line.c_str());
    }
    printLines({summaryOf(plan) + '.'});
}

/// Prints the first changes of a plan in the form of the response to an import.
void printChangesAsJson(const Plan &plan, std::size_t count)
{
    ObjectBuilder changes;
    for (std::size_t i = 0; i < count; ++i)
        changes.set(plan.changes[i].path, ConfigValue::string(outcomeOf(plan.changes[i])));
    for (const ChangeInProgress &conflict : plan.conflicts)
        changes.set(conflict.path(), ConfigValue::string("in-progress"));
    for (const std::string &path : plan.unreadable)
        changes.set(path, ConfigValue::string("forbidden"));
    printBody(printIndented(std::move(changes).finish()));
}

/// change: that of a configuration.
Candidate candidateOf(const PlannedChange &change)
{
    return {nameInPath(change.path),
            change.body,
            change.format.value_or(ConfigFormat::Json),
            change.etag,
            change.pins,
            change.storedPins,
            patchesOf(change.document),
            change.base,
            {},
            change.knownWarnings};
}

ResultTest resultTestOf(const PlannedChange &change)
{
    if (change.action == PlannedAction::Delete)
        return nullptr;
    if (change.format)
        return [&change](const ConfigValue &version) { return hasCandidate(version, candidateOf(change)); };
    return [&change](const ConfigValue &version) { return printCompact(version) == change.body; };
}

/// A change in progress must not be stopped for a rollout that cannot start.
ExitCode checkReplacements(Nodes &nodes, const Plan &plan, const RolloutOptions &options)
{
    for (const ChangeInProgress &conflict : plan.conflicts) {
        const auto change = std::ranges::find(plan.changes, "/app/" + conflict.application, &PlannedChange::path);
        if (change != plan.changes.end() && checkRolloutStart(nodes, candidateOf(*change), options, true) != Success)
            return Failure;
    }
    return Success;
}

/// Refuses --no-wait if a write may depend on the result of a rollout.
ExitCode checkWithoutWaiting(const Plan &plan)
{
    std::set<std::string> paths;
    for (const PlannedChange &change : plan.changes)
        paths.insert("/app/" + nameInPath(change.path));
    if (paths.size() > 1)
        log("--no-wait works only if one application changes, but these do: " + listOf({paths.begin(), paths.end()})
            + ". Leave out --no-wait.");
    else if (plan.changes.size() > 1 && canHaveRollout(plan.changes.front()))
        log(plan.changes.back().path + " can change only after the rollout has succeeded. Leave out --no-wait.");
    else
        return Success;
    return Failure;
}

/// Writes the changes of a plan in turn, and stops at the first that fails.
class PlanWriter
{
public:
    PlanWriter(Nodes &nodes, Plan &plan, const ApplyOptions &options, bool printsJson)
        : m_nodes(nodes)
        , m_changes(plan.changes)
        , m_options(options)
        , m_printsJson(printsJson)
    {
    }

    /// Returns the exit code.
    int run()
    {
        while (m_written < m_changes.size() && m_exitCode == Success) {
            PlannedChange &change = m_changes[m_written];
            PlannedChange *next = m_written + 1 < m_changes.size() ? &m_changes[m_written + 1] : nullptr;
            if (!(next && !next->bridge.empty() ? writeOverBridge(change, *next) : writeOrRollOut(change)))
                break;
            ++m_written;
            if (!m_printsJson) // At once, so that the output is true even if this process is killed.
                printLines({outcomeOf(change) + ' ' + change.path});
            if (change.leavesJson) // Compat(0.1.0): Its `nesoi run` delivers only JSON.
                affected().warnOfOldHosts(change.path);
        }
        logRest();
        return m_exitCode;
    }

    [[nodiscard]] std::size_t written() const { return m_written; }

private:
    /// Counts the instances once for all changes.
    AffectedInstances &affected()
    {
        if (!m_affected) {
            std::vector<std::string> paths(m_changes.size());
            std::ranges::transform(m_changes, paths.begin(), &PlannedChange::path);
            m_affected.emplace(m_nodes, paths);
        }
        return *m_affected;
    }

    bool writeDirectly(PlannedChange &change)
    {
        if (isSchemaPath(change.path))
            return write(change);
        AffectedInstances &instances = affected();
        if (!write(change))
            return false;
        if (change.action == PlannedAction::Delete)
            instances.logDeletion(change.path);
        else if (change.action == PlannedAction::Create)
            instances.logTurns(change.path, change.etag);
        else
            instances.logChange(change.path, change.etag);
        return true;
    }

    bool writeOverBridge(PlannedChange &config, PlannedChange &schema)
    {
        PlannedChange step{
            .action = PlannedAction::Replace, .path = schema.path, .etag = schema.etag, .body = schema.bridge};
        m_hasBridge = write(step);
        schema.etag = step.etag;
        if (!m_hasBridge) {
            if (std::exchange(m_isUnknown, false))
                log(schema.path + " may now allow both the old and the new configuration.");
            return false;
        }
        if (m_exitCode == Success && writeOrRollOut(config))
            return true;
        const int exitCode = m_exitCode;
        if (!m_isUnknown) {
            step.body = schema.oldSchema;
            m_hasBridge = !write(step);
            m_isUnknown = false;
        }
        m_exitCode = exitCode;
        return false;
    }

    bool writeOrRollOut(PlannedChange &change)
    {
        if (!m_options.rollout || !canHaveRollout(change))
            return writeDirectly(change);
        m_affected.reset(); // The fleet may change while the rollout runs.
        if (!m_printsJson)
            printLines({"Rollout of " + change.path + ':'});
        const RolloutResult result = startRollout(m_nodes, candidateOf(change), *m_options.rollout);
        m_exitCode = result.exitCode;
        change.isPending = result.isPending;
        m_isUnknown = m_exitCode > WrongUsage; // The rollout may go on without this process.
        return m_exitCode == Success;
    }

    /// Returns whether the change is stored, and gives it the new tag. Sets the exit code if the run must end.
    bool write(PlannedChange &change)
    {
        HttpRequest request = change.format
            ? candidateOf(change).request(false)
            : commandRequest(change.action == PlannedAction::Delete ? "DELETE" : "PUT", change.path, change.body);
        request.url = withCopies(request.url, m_nodes);
        WriteSender sender(m_nodes, [this](const HttpRequest &one) { return sendToNewNode(m_loop, m_nodes, one); });
        const WriteOutcome response = sender.replace(std::move(request), change.etag, resultTestOf(change));
        if (response.status / 100 != 2) {
            log(change.path + ':');
            m_exitCode = logRefusal(
                response, response.isConflict() ? "It has changed since it was compared." : rolloutAdvice(response));
            m_isUnknown = response.isUnknown;
            return hasProblemType(response, "too-few-copies");
        }
        change.etag = response.etag;
        for (const ApiWarning &warning : withoutKnownWarnings(response.warnings, change.knownWarnings))
            log("Warning: " + change.path + ": " + warning.text);
        if (!confirmCopies(response, m_nodes))
            m_exitCode = Failure;
        return true;
    }

    void logRest() const
    {
        for (std::size_t i = m_written; i < m_changes.size(); ++i) {
            const PlannedChange &change = m_changes[i];
            const bool isBridged = m_hasBridge && !change.bridge.empty() && i <= m_written + 1;
            log((i == m_written && m_isUnknown ? "perhaps " : "not ") + verbOf(change.action) + "d: " + change.path
                + (isBridged ? ", which now allows both the old and the new configuration" : ""));
        }
        if (m_written < m_changes.size())
            log(std::to_string(m_written) + " of " + std::to_string(m_changes.size()) + " changes were written.");
    }

    Nodes &m_nodes;
    std::vector<PlannedChange> &m_changes;
    const ApplyOptions &m_options;
    bool m_printsJson;
    EventLoop m_loop;
    std::optional<AffectedInstances> m_affected;
    std::size_t m_written = 0;
    int m_exitCode = Success;
    bool m_isUnknown = false; ///< The change that has failed may be stored, or its rollout may go on.
    bool m_hasBridge = false; ///< The last bridge was written, and the old schema has not returned.
};

/// Prints a configuration, or the file with this path if it is a folder. Returns the exit code.
int printConfigOrPart(const ConfigFile &config, const std::string &path)
{
    const std::optional<ConfigFile> file = path.empty() ? config : fileOfEntry(parseResponse(config.text).at(path));
    if (!file)
        return logError("The folder has no file " + path + '.', WrongUsage);
    printBody(file->bytes());
    return Success;
}

} // namespace

std::vector<std::string> parseFolderApps(const std::string &list)
{
    std::vector<std::string> names;
    std::istringstream stream(list);
    for (std::string name; std::getline(stream, name, ',');)
        names.push_back(name);
    return names;
}

std::optional<std::string> parseNamePrefix(std::string_view text)
{
    if (text == "/app" || text == "/app/" || text == "/app/*")
        return "";
    text.remove_prefix(text.starts_with("/app/") ? 5 : 0);
    text.remove_suffix(text.ends_with('*') ? 1 : 0);
    return isName(text) ? std::optional<std::string>(text) : std::nullopt;
}

int printFolderFile(const ApplyOptions &options, const std::string &printed)
{
    const Folder folder
        = readFolders(options.folders, options.prefix, options.projectFile, parseFolderApps(options.folderApps));
    if (reportFolderErrors(folder) != Success)
        return WrongUsage;
    const std::size_t slash = printed.find('/');
    for (const auto &[application, files] : folder.applications) {
        const std::string stem = application.substr(options.prefix.size());
        const std::string path = "/app/" + application;
        const bool namesPart = files.config.format == ConfigFormat::Folder && slash != 0 && slash != std::string::npos;
        const std::string name = namesPart ? printed.substr(0, slash) : printed;
        const std::string part = namesPart ? printed.substr(slash + 1) : "";
        const bool isConfig = name == stem || name == path || name == path + "/config";
        const bool isSchema = name == stem + ".schema" || name == path + "/schema";
        if (const FolderFile &file = isSchema ? files.schema : files.config; (isConfig || isSchema) && file.exists())
            return printConfigOrPart(file.decoded(), part);
        const auto patch
            = name.starts_with(stem + '@') ? files.patches.find(name.substr(stem.size() + 1)) : files.patches.end();
        if (patch != files.patches.end()) {
            InstanceConfig config = InstanceConfig::of(files.config.document);
            ConfigValue named = patch->second;
            named.key = patch->first;
            if (const std::optional<std::string> cause = config.applyPatches({named}))
                return logError(*cause, WrongUsage);
            return printConfigOrPart(config.file, part);
        }
    }
    return logError("There is no file for " + printed
                        + ". For shop.yaml, write --print shop. For shop@eu.yaml, write --print shop@eu.",
                    WrongUsage);
}

int diffFolder(Nodes &nodes, const ApplyOptions &options, bool printsJson)
{
    const Plan plan = planFolder(nodes, options);
    if (plan.exitCode != Success)
        return plan.exitCode == NoNode ? NoNode : WrongUsage;
    if (printsJson)
        printChangesAsJson(plan, plan.changes.size());
    else if (!plan.changes.empty() || !plan.conflicts.empty() || !plan.unreadable.empty())
        printPlan(plan);
    if (!reviewPlan(nodes, plan, options) || (options.rollout && !checkPoliciesForPlan(nodes, plan, options)))
        return WrongUsage;
    return reportConflicts(plan) == Success && plan.changes.empty() ? 0 : 1;
}

int applyFolder(Nodes &nodes, const ApplyOptions &options, bool printsJson)
{
    Plan plan = planFolder(nodes, options);
    const std::size_t comparedNode = nodes.current;
    if (plan.exitCode == Success && plan.unreadable.empty() && !plan.changes.empty()
        && !checkRightsForPlan(nodes, plan))
        plan.exitCode = Failure;
    if (plan.exitCode == Success && !printsJson)
        printPlan(plan);
    if (plan.exitCode == Success && (!reviewPlan(nodes, plan, options) || !checkPoliciesForPlan(nodes, plan, options)))
        plan.exitCode = Failure;
    if (plan.exitCode == Success && options.rollout && options.rollout->returnsAtOnce)
        plan.exitCode = checkWithoutWaiting(plan);
    if (plan.exitCode == Success && plan.needsReplace && !options.replaces)
        plan.exitCode = reportConflicts(plan);
    if (plan.exitCode == Success && options.replaces && options.rollout)
        plan.exitCode = checkReplacements(nodes, plan, *options.rollout);
    if (plan.exitCode != Success || std::fflush(stdout) != 0 || std::ferror(stdout) != 0)
        return logError("Nothing was written.", plan.exitCode != Success ? plan.exitCode : Failure);
    std::optional<OutputAsLog> progress;
    if (printsJson && options.rollout && !options.rollout->printsJson)
        progress.emplace();
    if (options.replaces) {
        if (const int code = stopChanges(nodes, std::exchange(plan.conflicts, {}), printsJson && !progress);
            code != Success)
            return code;
    }
    PlanWriter writer(nodes, plan, options, printsJson);
    int exitCode = writer.run();
    progress.reset();
    exitCode = std::max<int>(exitCode, reportConflicts(plan));
    if (printsJson)
        printChangesAsJson(plan, writer.written());
    return exitCode == Success && plan.unchangedFiles > 0 ? confirmUnchangedCopies(nodes, comparedNode) : exitCode;
}

} // namespace nesoi::client
