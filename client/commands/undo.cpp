// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "apply/schemaundo.h"
#include "base/apipath.h"
#include "base/document.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "base/versions.h"
#include "commands/common/options.h"
#include "commands/hurry.h"
#include "common/api/rollouts/rolloutrecord.h"
#include "common/files/formats/configfile.h"
#include "common/files/patches/patches.h"
#include "common/review/pinchanges.h"
#include "common/text/versionname.h"
#include "net/affectedinstances.h"
#include "net/copies.h"
#include "net/dryrun.h"
#include "net/historypages.h"
#include "net/outcome.h"
#include "net/refusal.h"
#include "net/resourcechanges.h"
#include "net/watchposition.h"
#include "rollout/rolloutstart.h"
#include "undo/laterchanges.h"
#include "undo/singlechange.h"

#include <memory>
#include <utility>
#include <vector>

namespace nesoi::client
{

namespace
{

struct UndoOptions : ChangeOptions {
    std::string path; ///< Of a resource, which may have been deleted
    std::string version; ///< A short name, a versionName() or a timestamp; empty for the last text that differs
    std::string change; ///< Like `version`, for the only change that is taken back
};

std::optional<Error> checkUndo(UndoOptions &options)
{
    if (std::optional<Error> problem = normalizeResourcePath("undo", options.path))
        return problem;
    if (!hasOwnHistory(options.path))
        return wrongValue("undo needs one application, schema, host, web-hook, token or policy, such as /app/shop",
                          options.path);
    if (options.rollsOut && !namesApplication(options.path))
        return wrongValue("--rollout changes only a configuration, so it needs a path such as /app/shop", options.path);
    if (!options.version.empty() && !options.change.empty())
        return Error{"Name either a VERSION to return to, or the one to take back with --change."};
    std::string &version = options.change.empty() ? options.version : options.change;
    if (version.empty() || !versionOfTime(version).empty())
        return std::nullopt;
    const std::optional<std::string> name = versionName(version);
    if (!name)
        return wrongValue("VERSION must be one that `nesoi history` shows, or its exact `updated_at`", version);
    version = *name;
    return std::nullopt;
}

/// Writes an earlier text of a resource again, or its text without one change, unless the resource changes meanwhile.
/// Functions that return an int return an exit code.
class UndoCommand
{
public:
    UndoCommand(CommonOptions &common, const UndoOptions &options)
        : m_common(common)
        , m_options(options)
        , m_path(options.path)
    {
    }

    int run();

private:
    HttpResponse get(const std::string &path) { return sendAndWait(m_loop, m_common.nodes, comparisonRequest(path)); }
    [[nodiscard]] bool namesVersion() const { return !m_options.version.empty() || !m_options.change.empty(); }
    int findEarlier(const HttpResponse &current);
    int mergeEarlier(const HttpResponse &current);
    std::optional<HttpResponse> readEarlier(const HttpResponse &current);
    [[nodiscard]] std::string defaultReason() const;
    [[nodiscard]] bool hasEarlierText(const ConfigValue &version) const;
    [[nodiscard]] SecretPins earlierPins(const HttpResponse &current) const;
    [[nodiscard]] int reportMissingVersion(bool exists) const;
    bool checkLastRevert();
    bool checkLastRollout(const HttpResponse &current);
    int undo(const HttpResponse &current);
    int check(const HttpResponse &current, SchemaUndo &schema);
    [[nodiscard]] std::string adviceFor(const HttpResponse &refusal) const;
    int rollOut(const HttpResponse &current);
    [[nodiscard]] HttpRequest writeRequest(const HttpResponse &current) const;
    WriteOutcome write(const HttpResponse &current);
    int store(const HttpResponse &current);
    void printResult(const HttpResponse &response, bool isNew);

    EventLoop m_loop;
    CommonOptions &m_common;
    const UndoOptions &m_options;
    std::string m_path;
    HttpResponse m_earlier; ///< Has the version that is written again, or the merged one
    std::string m_firstKept; ///< As in SingleUndo
};

int UndoCommand::run()
{
    // In this order, a change between the two requests makes the condition of the write fail.
    const HttpResponse current = get(m_path);
    const bool exists = current.status == 200;
    if (!exists && current.status != 404)
        return reportRefusal(current, m_common.printsJson);
    if (!exists && m_options.rollsOut)
        return refuseNewApplication(m_path, "To bring it back, leave out --rollout.");
    if (exists && !namesVersion() && namesApplication(m_path) && (!checkLastRevert() || !checkLastRollout(current)))
        return Failure;
    if (const int code = m_options.change.empty() ? findEarlier(current) : mergeEarlier(current); code != Success)
        return code;
    if (exists && current.etag.empty())
        return logUnexpectedResponse("has no ETag");
    const bool mayHurry = exists && m_common.nodes.isEmergency && namesApplication(m_path);
    if (exists && hasEarlierText(parseResponse(current.body))
        && !(mayHurry && canBeHurried(m_common.nodes, m_path, current))) {
        if (!m_options.change.empty())
            log(m_path + " has nothing of that change that could be taken back.");
        printBody(m_common.printsJson ? current.body : "Nothing differs.\n");
        return m_options.isDryRun ? checkUnchangedCopies(m_common.nodes)
                                  : confirmUnchangedCopies(m_common.nodes, m_common.nodes.current);
    }
    if (mayHurry && !namesVersion()) {
        std::optional<HttpResponse> meant = chooseEmergencyUndo(m_common.nodes, m_path, current, m_earlier);
        if (!meant)
            return Failure;
        m_earlier = *std::move(meant);
    }
    if (m_common.nodes.reason.empty())
        m_common.nodes.reason = defaultReason();
    if (m_options.rollsOut && !canBeRolledOut(parseResponse(current.body), parseResponse(m_earlier.body)))
        return Failure;
    if (!m_options.version.empty())
        logDroppedChanges(m_common.nodes, m_path, m_earlier.etag);
    return undo(current);
}

int UndoCommand::findEarlier(const HttpResponse &current)
{
    std::optional<HttpResponse> earlier = readEarlier(current);
    if (!earlier)
        return logError("The history of " + m_path + " has no version of " + m_options.version
                        + ". To list the versions: nesoi history " + m_path);
    m_earlier = *std::move(earlier);
    return m_earlier.status == 200 ? Success : reportMissingVersion(current.status == 200);
}

int UndoCommand::mergeEarlier(const HttpResponse &current)
{
    Result<SingleUndo, int> plan = planSingleUndo(
        m_common.nodes, {m_path, m_options.change, m_options.showsSecrets, m_common.printsJson}, current);
    if (!plan)
        return plan.error();
    m_earlier = std::move(plan->version);
    m_firstKept = std::move(plan->firstKept);
    return Success;
}

std::string UndoCommand::defaultReason() const
{
    const std::string &change = m_options.change;
    if (!change.empty())
        return singleUndoReasonPrefix + shownVersionOfTag(change).value_or(shownVersion(change, change));
    const std::optional<std::string> version = shownVersionOfTag(m_earlier.etag);
    return version ? undoReasonPrefix + *version : "Undo";
}

std::optional<HttpResponse> UndoCommand::readEarlier(const HttpResponse &current)
{
    const std::string &version = m_options.version;
    if (versionOfTime(version).empty())
        return get(m_path + "/history/" + (version.empty() ? "previous" : version));
    if (current.status == 200 && parseResponse(current.body).at("updated_at").text == version)
        return current;
    return readVersionAt(m_common.nodes, m_path, version);
}

/// Returns false if the leader has been faster than the user.
bool UndoCommand::checkLastRevert()
{
    const std::vector<ConfigValue> last = parseResponse(get(m_path + "/history?limit=1").body).children;
    if (last.empty() || !flagMember(last.front(), "revert"))
        return true;
    log("The last change of " + m_path
        + " has already been reverted, because most instances had refused it. To store it again: nesoi undo " + m_path
        + ' ' + shownVersionOfTag(last.front().at("replaces").text).value_or("VERSION"));
    return false;
}

int UndoCommand::undo(const HttpResponse &current)
{
    SchemaUndo schema(m_common.nodes, m_path, m_earlier, earlierPins(current), m_firstKept);
    const bool rollsOut = m_options.rollsOut && !m_options.isDryRun;
    if (!m_common.printsJson && !rollsOut) {
        printLines(
            ResourceChanges(m_common.nodes, m_path, m_options.showsSecrets, ResourceChanges::Schemas::WithHistory)
                .describe(current.status == 200 ? parseResponse(current.body) : ConfigValue(),
                          parseResponse(m_earlier.body)));
    }
    const std::vector<std::string> ofSchema = schema.describe(m_options.showsSecrets);
    if (!m_common.printsJson)
        printLines(ofSchema);
    if (m_options.isDryRun && m_common.printsJson)
        printBody(m_earlier.body);
    else if (m_options.isDryRun)
        printEndOfDryRun();
    if (const std::optional<HttpResponse> &refusal = schema.refusal()) {
        const int code = reportRefusal(*refusal, m_common.printsJson && !m_options.isDryRun);
        log(schema.advice());
        return code;
    }
    if (!ofSchema.empty() && m_options.returnsAtOnce)
        return logError("The schema can return only after the rollout has succeeded. Leave out --no-wait.");
    if (m_options.isDryRun)
        return check(current, schema);
    const bool isOrdinary = !rollsOut && !m_common.nodes.isEmergency && current.status == 200;
    if (!ofSchema.empty() && isOrdinary && get(m_path + "/policy").status == 200)
        return store(current); // The policy refuses it, so the schema must not change.
    return schema.run([&] { return rollsOut ? rollOut(current) : store(current); }, m_common.printsJson);
}

/// Returns the exit code that the real undo would have. SchemaUndo has checked the schema of an application.
int UndoCommand::check(const HttpResponse &current, SchemaUndo &schema)
{
    if (const int code = schema.checkBridge(); code != Success)
        return code;
    if (m_options.rollsOut)
        return rollOut(current);
    const HttpResponse response = checkWrite(m_common.nodes, writeRequest(current), parseResponse(m_earlier.body));
    if (!schema.describe(false).empty() && hasProblemType(response, "schema-violation"))
        return Success;
    if (response.status / 100 != 2)
        return reportRefusal(response, false, adviceFor(response));
    logWarnings(response.warnings, stringMember(parseResponse(m_earlier.body), "updated_at"));
    return Success;
}

std::string UndoCommand::adviceFor(const HttpResponse &refusal) const
{
    if (isSchemaPath(m_path) && hasProblemType(refusal, "schema-violation"))
        return "If the application was changed together with its schema, this returns both: nesoi undo /app/"
            + nameInPath(m_path);
    return rolloutAdvice(refusal);
}

bool UndoCommand::hasEarlierText(const ConfigValue &version) const
{
    const auto textOf = [this](const ConfigValue &one) { return printCompact(withoutAddedMembers(m_path, one)); };
    return textOf(version) == textOf(parseResponse(m_earlier.body));
}

/// The document alone is not enough: the node would pin a reference that was ordinary text.
SecretPins UndoCommand::earlierPins(const HttpResponse &current) const
{
    return namesApplication(m_path) ? changedPins(parseResponse(current.body), parseResponse(m_earlier.body))
                                    : SecretPins();
}

int UndoCommand::reportMissingVersion(bool exists) const
{
    std::string advice;
    if (m_earlier.status == 404 && (!m_options.version.empty() || hasProblemType(m_earlier, "incomplete")))
        advice = "To list the versions: nesoi history " + m_path
            + ". A version that records a deletion has no content to restore.";
    else if (m_earlier.status == 404 && exists)
        advice = "To undo its creation: nesoi delete " + m_path;
    return reportRefusal(m_earlier, m_common.printsJson, advice);
}

/// The user may mean the change of a rollout, which the history does not have. Returns false if the undo is refused.
bool UndoCommand::checkLastRollout(const HttpResponse &current)
{
    const std::optional<RolloutRecord> state = RolloutRecord::parse(get(m_path + "/rollout").body);
    if (!state || state->baseTag != current.etag)
        return true;
    if (state->isRolledBack())
        log("Warning: the last rollout was rolled back, so its change was never stored. This undoes the change "
            "before it.");
    // With --rollout, the running rollout may be that of this undo. Any other one prevents the start.
    if (state->hasEnded() || m_options.rollsOut)
        return true;
    log("A rollout of " + m_path
        + " is running. Its change is not stored yet, so this would undo the change before it. "
          "To roll back the rollout: nesoi rollout "
        + m_path + " --abort. To return to an earlier version, name it: nesoi undo " + m_path + " VERSION");
    return false;
}

int UndoCommand::rollOut(const HttpResponse &current)
{
    const std::optional<EffectiveFile> earlier = effectiveFile(parseResponse(m_earlier.body));
    if (!earlier)
        return logUnexpectedResponse("is not an application");
    Candidate candidate{nameInPath(m_path), earlier->file.bytes(), earlier->file.format, current.etag,
                        earlierPins(current)};
    candidate.patches = patchesOf(parseResponse(m_earlier.body));
    candidate.restored = stringMember(parseResponse(m_earlier.body), "updated_at");
    return rollOutChange(m_common.nodes, parseResponse(current.body), candidate, "That version", m_options).exitCode;
}

HttpRequest UndoCommand::writeRequest(const HttpResponse &current) const
{
    HttpRequest request = commandRequest("PUT", withPinParameters(m_path, earlierPins(current)), m_earlier.body);
    if (namesApplication(m_path) && ignoresPatches(parseResponse(m_earlier.body))) // They must stay ignored.
        request.url = withParameter(request.url, "restore=true");
    return request;
}

WriteOutcome UndoCommand::write(const HttpResponse &current)
{
    HttpRequest request = writeRequest(current);
    request.url = withCopies(request.url, m_common.nodes);
    return WriteSender(m_loop, m_common.nodes)
        .replace(std::move(request), current.status == 200 ? current.etag : "",
                 [this](const ConfigValue &version) { return hasEarlierText(version); });
}

int UndoCommand::store(const HttpResponse &current)
{
    AffectedInstances affected(m_common.nodes, {m_path});
    const WriteOutcome response = write(current);
    if (response.isConflict()) {
        if (m_common.printsJson)
            printBody(response.body);
        return logError(m_path + " has changed in the meantime, so the node has refused the undo. See: nesoi history "
                        + m_path);
    }
    if (response.isUnknown) {
        const int code = reportRefusal(response, m_common.printsJson);
        log(m_options.change.empty() ? "If the undo is stored, a second undo would reverse it."
                                     : "You can repeat the command, because it takes a change back only once.");
        return code;
    }
    if (response.status / 100 != 2)
        return reportRefusal(response, m_common.printsJson, adviceFor(response));
    printResult(response, current.status != 200);
    affected.logChange(m_path, response.etag);
    return confirmCopies(response, m_common.nodes) ? Success : Failure;
}

void UndoCommand::printResult(const HttpResponse &response, bool isNew)
{
    printBody(m_common.printsJson ? response.body : (isNew ? "created " : "replaced ") + m_path + '\n');
    const ConfigValue stored = parseResponse(response.body);
    if (!m_common.printsJson && matchesPath(m_path, {"/tokens/*"}) && stored.find("token") != nullptr)
        printLines({"Its new token, which is shown only now: " + stored.at("token").text});
    if (isNew && matchesPath(m_path, {"/*/*/web-hooks/*", "/prefix-hooks/*/*"}))
        log("Warning: a web-hook is restored without its secret and its Authorization value. If it had them, set new "
            "ones.");
    logWarnings(response.warnings, stringMember(parseResponse(m_earlier.body), "updated_at"));
}

} // namespace

Command makeUndoCommand(CommonOptions &common)
{
    const auto options = std::make_shared<UndoOptions>();
    Command command;
    command.name = "undo";
    command.synonyms = {"rollback"};
    command.summary = "Returns to an earlier version, or takes back one change";
    const std::vector<Option> own{
        pathArgument(options->path, "Such as /app/shop", resourcePatterns()),
        {.synopsis = "[VERSION]",
         .target = &options->version,
         .help = "The version to return to, such as 3f9c2ab, or its exact\ntimestamp. Later changes are dropped. "
                 "Default: the\n"
                 "previous one",
         .refusesEmptyValue = true},
        {.synopsis = "--change VERSION",
         .target = &options->change,
         .help = "Takes back only the change that made this version, and\nkeeps the later ones",
         .refusesEmptyValue = true},
        dryRunOption(options->isDryRun),
    };
    command.options = joinOptions({own, changeOptions(common, *options)});
    command.examples = {
        {"Show what an undo would change", "nesoi undo /app/shop --dry-run"},
        {"Try the previous version in steps", "nesoi undo /app/shop --rollout"},
        {"Return to a version from the history", "nesoi undo /app/shop 3f9c2ab"},
        {"Take back one change, and keep the later ones", "nesoi undo /app/shop --change 9b41e07"},
        {"Hurry a version that takes turns", "nesoi undo /app/shop 3f9c2ab --emergency --reason outage"},
        {"Undo the last change", "nesoi undo /app/shop --reason \"pool too large\""},
    };
    command.check = [options] { return checkUndo(*options); };
    command.run = [options, &common] {
        if (std::string &name = options->change.empty() ? options->version : options->change;
            isShortVersionName(name)) {
            const Result<std::string, int> version = resolveShortVersion(common.nodes, options->path, name);
            if (!version)
                return version.error();
            name = *version;
        }
        // In a dry run, the check of a rollout must add nothing to the standard output.
        options->printsJson = common.printsJson && !options->isDryRun;
        options->hasShownChange = options->skipsSchema = options->isDryRun;
        return UndoCommand(common, *options).run();
    };
    return command;
}

} // namespace nesoi::client
