// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "apply/apply.h"
#include "base/apipath.h"
#include "base/localfolder.h"
#include "base/newfile.h"
#include "base/output.h"
#include "base/parsedfile.h"
#include "commands/common/folderfile.h"
#include "commands/common/options.h"
#include "commands/common/projectfile.h"
#include "commands/common/requester.h"
#include "common/files/advice/guessformat.h"
#include "net/filelimits.h"
#include "net/historypages.h"
#include "net/instancelist.h"
#include "net/refusal.h"
#include "net/resourcechanges.h"

#include <algorithm>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>

namespace nesoi::client
{

namespace
{

/// The options that apply only if the operands are no folders of `apply`.
struct PairOptions {
    std::string format;
    bool comparesOnlyValues = false;
};

bool isFolderOperand(const std::string &operand)
{
    std::error_code error;
    return std::filesystem::is_directory(operand, error);
}

bool isFileOperand(const std::string &operand)
{
    std::error_code error;
    return operand == "-" || std::filesystem::exists(operand, error);
}

bool isVersionOperand(const std::string &operand)
{
    return matchesPath(operand, {"/app/*/history/*", "/app/*/config/history/*"});
}

/// In a container, /app/shop.yaml is often a file, and /app/shop the program.
bool isApplicationOperand(const std::string &operand)
{
    if (FolderFilePath::parse(operand))
        return !isFileOperand(operand);
    return !operand.contains('?') && !isFolderOperand(operand)
        && (namesApplication(resourceOfPath(operand)) || isVersionOperand(operand))
        && (!namesFormat(operand) || !isFileOperand(operand));
}

/// Returns whether the operands are not the folders of `apply`, but applications, or what to compare with one.
bool namesPair(const std::vector<std::string> &operands)
{
    if (operands.size() == 2 && std::ranges::any_of(operands, isApplicationOperand))
        return true;
    return std::ranges::none_of(operands, isFolderOperand)
        && (std::ranges::any_of(operands, isApplicationOperand) || std::ranges::any_of(operands, isFileOperand));
}

/// Completes the operands of a pair. A file alone is compared with the application of its name.
std::optional<Error> checkPair(const CommonOptions &common, ApplyOptions &options, const PairOptions &pair,
                               bool printsFile)
{
    std::vector<std::string> &operands = options.folders;
    const std::string noFolder = *std::ranges::find_if_not(operands, isFolderOperand);
    if (printsFile || options.isStrict || options.plan.prunedPrefix || !options.prefix.empty())
        return Error{"--prefix, --print, --prune and --strict need a folder, and " + noFolder + " is none."};
    if (!options.folderApps.empty())
        return Error{"--folder-apps needs a folder, and " + noFolder + " is none."};
    if (const std::string name = operands.front();
        operands.size() == 1 && !isApplicationOperand(name) && !isNamelessFile(name))
        operands.insert(operands.begin(), "/app/" + std::filesystem::path(name).stem().string());
    if (operands.size() != 2 || std::ranges::none_of(operands, isApplicationOperand))
        return Error{"Name an existing folder, an application and a file, or two applications, as in: nesoi diff "
                     "/app/shop shop.yaml"};
    if (std::ranges::all_of(operands, isApplicationOperand)
        && (FolderFilePath::parse(operands[0]) || FolderFilePath::parse(operands[1])))
        return Error{"One file of a folder can be compared only with a local file. Name the whole applications."};
    if (std::ranges::all_of(operands, isApplicationOperand) && !pair.format.empty())
        return Error{"--format needs a local file, because each application has its own format."};
    return checkInput(common, operands[isApplicationOperand(operands[0]) ? 1 : 0], "FILE");
}

/// One side of a comparison.
struct DiffOperand {
    ConfigValue document;
    ConfigValue schema; ///< The present one; null if there is none
    std::vector<ConfigValue> earlierSchemas{}; ///< They may mark the secrets of an earlier version.
};

/// Reads an application or one of its versions, or logs why it cannot and returns the exit code.
Result<DiffOperand, int> readApplicationOperand(CommonOptions &common, const std::string &operand)
{
    Requester requester(common);
    const std::string path = "/app/" + nameInPath(operand);
    std::string target = path + (isVersionOperand(operand) ? operand.substr(operand.rfind("/history/")) : "");
    if (const int code = resolveVersionInPath(common.nodes, target); code != Success)
        return code;
    const std::optional<ConfigValue> document = requester.readDocument(target);
    const auto schema = document ? requester.readDocument(path + "/schema", true) : std::nullopt;
    if (!document || !schema)
        return requester.exitCode();
    if (target == path)
        return DiffOperand{*document, *schema};
    return DiffOperand{
        *document, *schema,
        ResourceChanges(common.nodes, path, false, ResourceChanges::Schemas::WithHistory).options().schemas};
}

/// Returns the files of an application after a local file has replaced one of them.
Result<FileOrFolder, Error> readIntoFolder(const std::string &file, const FolderFilePath &target,
                                           const ConfigValue &application, std::optional<ConfigFormat> format)
{
    const Result<std::string, Error> bytes = readFile(file, maxBodyBytes);
    if (!bytes)
        return bytes.error();
    const Result<Candidate, Error> candidate = FolderFileChange{target, *bytes, format}.candidate(application, {});
    if (!candidate)
        return candidate.error();
    return FileOrFolder{candidate->bytes, ConfigFormat::Folder};
}

/// Says so if a changed file is not read as its name suggests, because `put` would store it in that other format.
void noteOtherFormat(const std::string &file, const std::string &bytes, ConfigFormat format, const ConfigValue &stored)
{
    const std::optional<EffectiveFile> present = effectiveFile(stored);
    if (isNamelessFile(file) || !namesFormat(file) || !present || present->file.bytes() == bytes)
        return;
    if (const ConfigFormat named = formatOfNewFile(file, bytes, stored).format; named != format)
        log("Note: " + file + " is compared as " + std::string(formatName(format))
            + ", which is the format of the application. To read it as nesoi put does, add --format "
            + std::string(formatName(named)) + '.');
}

/// Returns an application as it would be with this file or folder, or logs why it cannot have it and returns the exit
/// code. target: the only file of a folder that it replaces. chosen: the value of --format.
Result<DiffOperand, int> readFileOperand(Nodes &nodes, const std::string &file, const DiffOperand &application,
                                         const std::optional<FolderFilePath> &target,
                                         std::optional<ConfigFormat> chosen)
{
    const ConfigValue &stored = application.document;
    Result<FileOrFolder, Error> local
        = target ? readIntoFolder(file, *target, stored, chosen) : readFileOrFolder(file, chosen);
    if (!local)
        return logError(local.error().text);
    const std::string &name = stored.at("name").text;
    if (isFolder(stored) != (local->format == ConfigFormat::Folder))
        return logError("/app/" + name
                        + (isFolder(stored) ? " is a folder. Compare it with a folder, or name one file: /app/" + name
                                   + "/files/PATH"
                                            : " is a single file, but " + file + " is a folder. Name a file."));
    if (!local->format) {
        if (const auto refusal = checkFileLimits(nodes, name, local->bytes)) // Choosing the format parses the file.
            return logRefusal(*refusal);
        local->format = formatOfComparedFile(file, local->bytes, stored);
        noteOtherFormat(file, local->bytes, *local->format, stored);
    }
    const ConfigFormat format = *local->format;
    if (const auto refusal = checkFileLimits(nodes, name, local->bytes, format))
        return logRefusal(*refusal);
    const Result<ConfigValue, Error> document = withConfigFile(
        stored, isFolder(stored) && !chosen ? withPresentFormats(local->bytes, stored) : local->bytes, format);
    if (!document)
        return logError(file + " is not valid " + std::string(formatName(format)) + ": " + document.error().text);
    return DiffOperand{*document, application.schema};
}

/// Prints the differences from the first operand to the second. The exit codes are those of diffFolder().
int diffPair(CommonOptions &common, const std::vector<std::string> &operands, const PairOptions &pair,
             bool showsSecrets)
{
    const bool beginsWithFile = !isApplicationOperand(operands[0]);
    const std::string &application = operands[beginsWithFile ? 1 : 0];
    const std::string &other = operands[beginsWithFile ? 0 : 1];
    Result<DiffOperand, int> from = readApplicationOperand(common, application);
    if (!from)
        return from.error() == NoNode ? NoNode : WrongUsage;
    Result<DiffOperand, int> to = isApplicationOperand(other)
        ? readApplicationOperand(common, other)
        : readFileOperand(common.nodes, other, *from, FolderFilePath::parse(application), parseFormat(pair.format));
    if (!to)
        return to.error() == NoNode ? NoNode : WrongUsage;
    if (beginsWithFile)
        std::swap(*from, *to);

    DifferenceOptions options{showsSecrets, {from->schema, to->schema}};
    options.comparesOnlyValues = pair.comparesOnlyValues;
    for (const DiffOperand *side : {&*from, &*to})
        options.schemas.insert(options.schemas.end(), side->earlierSchemas.begin(), side->earlierSchemas.end());
    std::vector<std::string> lines = describeLiveDifferences(common.nodes, "/app/" + nameInPath(application),
                                                             from->document, to->document, options);
    for (const std::string &line : describeSchemaDifferences(from->schema, to->schema, showsSecrets))
        lines.push_back("(schema) " + line);
    if (common.printsJson)
        printBody(printIndented(jsonObject({{"differences", jsonArray(lines)}})));
    else
        printLines(lines);
    return lines.empty() ? 0 : 1;
}

} // namespace

Command makeDiffCommand(CommonOptions &common)
{
    const auto options = std::make_shared<ApplyOptions>();
    const auto printed = std::make_shared<std::optional<std::string>>();
    const auto pair = std::make_shared<PairOptions>();
    const Option valuesOnly{
        "--values-only", &pair->comparesOnlyValues,
        "Ignores the order of keys, comments, quotes and the\nformat when it compares an application"};
    const Option print{
        .synopsis = "--print NAME",
        .target = printed.get(),
        .help = "Only prints the merged file of this name, such as\nshop or shop@eu, with its secrets. Needs no node",
        .excludes = {"--prune", "--strict"}};
    Command command;
    command.name = "diff";
    command.synonyms = {"compare", "plan"};
    command.summary = "Compares an application with a file or another one, or checks a folder";
    command.options
        = joinOptions({folderOptions(*options),
                       {folderAppsOption(*options), print,
                        formatOption(pair->format, "that of the application that the file is\ncompared with"),
                        valuesOnly, showSecretsOption(options->plan.showsSecrets)}});
    Option &operands = command.options.front();
    operands.help
        += ".\nInstead of folders: an application and a file, two\napplications, or shop.yaml alone for /app/shop";
    operands.completion = {Completion::Kind::Files};
    command.examples = {
        {"Compare an application with a file", "nesoi diff /app/shop shop.yaml"},
        {"Compare an application that is a folder", "nesoi diff /app/web conf.d/"},
        {"Compare two applications", "nesoi diff /app/staging-shop /app/prod-shop"},
        {"Compare only their values", "nesoi diff /app/staging-shop /app/prod-shop --values-only"},
        {"Show all changes since a version", "nesoi diff /app/shop/history/3f9c2ab /app/shop"},
        {"Check a folder, and show what apply would change", "nesoi diff config"},
        {"Also show the applications that have no file", "nesoi diff config --prune /app/"},
        {"Check an environment, and fail on warnings", "nesoi diff --environment prod --strict"},
        {"Show the file that results from two folders", "nesoi diff base production --print shop"},
    };
    command.outputFailure = WrongUsage; // 1 means that something differs.
    command.run = [options, printed, pair, &common]() -> int {
        if (namesPair(options->folders)) {
            const std::optional<Error> problem = checkPair(common, *options, *pair, printed->has_value());
            return problem ? logError(problem->text, WrongUsage)
                           : diffPair(common, options->folders, *pair, options->plan.showsSecrets);
        }
        if (!pair->format.empty() || pair->comparesOnlyValues)
            return logError("--format and --values-only need an application, as in: nesoi diff /app/shop shop.yaml. "
                            "For a folder alone, diff shows all that apply would write.",
                            WrongUsage);
        if (!options->environment.empty() && !loadEnvironment(common, *options, options->rollout.emplace()))
            return WrongUsage;
        return *printed ? printFolderFile(*options, **printed) : diffFolder(common.nodes, *options, common.printsJson);
    };
    return command;
}

} // namespace nesoi::client
