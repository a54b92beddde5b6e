// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/apipath.h"
#include "base/localfolder.h"
#include "base/newfile.h"
#include "base/output.h"
#include "commands/common/folderfile.h"
#include "commands/common/options.h"
#include "commands/common/requester.h"
#include "common/files/formats/configfile.h"
#include "common/text/encoding.h"
#include "net/affectedinstances.h"
#include "net/dryrun.h"
#include "net/filelimits.h"
#include "net/refusal.h"

#include <cstdio>
#include <filesystem>
#include <memory>
#include <string_view>
#include <utility>

namespace nesoi::client
{

namespace
{

/// A larger schema, policy or token is sent as it is, so that a node can refuse it before anything parses it.
constexpr std::size_t maxConvertedBytes = maxFileDocumentBytes;

struct PutOptions {
    std::string path;
    std::string file = "-";
    std::string format; ///< Of a configuration file. If it is empty, the name of the file or else the node decides.
    std::string patchName;
    ChangeOptions change;
};

std::optional<Error> checkPut(const CommonOptions &common, const PutOptions &options)
{
    if (std::optional<Error> problem = checkCopies(common, options.path))
        return problem;
    const bool isOfFolder = FolderFilePath::parse(options.path).has_value();
    const bool takesFolder = isConfigPath(options.path) && !hasParameter(options.path, "format");
    std::error_code error;
    const bool hasFolder = options.file != "-" && std::filesystem::is_directory(options.file, error);
    if (hasFolder && isOfFolder)
        return Error{options.file + " is a folder, but this path takes one file. To add a subfolder, save all files "
                     + "with nesoi get --into, copy it there, and store the whole folder."};
    if (hasFolder && !takesFolder)
        return Error{options.file + " is a folder. To store its files as one application, use: nesoi put /app/"
                     + (options.path.starts_with("/app/") ? nameInPath(options.path) : "NAME") + "/config "
                     + options.file};
    if (!options.format.empty() && !takesFolder && !isOfFolder)
        return wrongValue("--format needs a path such as /app/shop/config", options.path);
    if (options.change.isDryRun && !isOfFolder && !hasOwnHistory(resourceOfPath(options.path)))
        return wrongValue("--dry-run needs one application, schema, host, web-hook, token or policy", options.path);
    return checkInput(common, options.file, "FILE");
}

/// Returns the name of an application if this is its document as `nesoi get` prints it, and otherwise an empty text.
std::string sourceOfDocument(const ConfigValue &json)
{
    const bool isDocument = hasFileMarker(json.at("config_file")) || (json.find("config") && json.find("updated_at"));
    return isDocument && isName(json.at("name").text) ? json.at("name").text : "";
}

/// Logs what a user may have meant by a body that a node has refused as the document of an application.
void suggestOtherWrite(const PutOptions &options, std::string_view body)
{
    const ConfigValue json = parseResponse(normalizeUnicode(body));
    const std::string name = nameInPath(options.path);
    const std::string source = json.at("name").text == name && json.find("config") ? name : sourceOfDocument(json);
    if (source.empty())
        log("If this is the configuration file of your program, use: nesoi put /app/" + name + "/config "
            + (isNamelessFile(options.file) ? "--format FORMAT" : options.file));
    else if (source != name)
        log("To copy an application, use: nesoi copy /app/" + source + " /app/" + name);
}

/// Warns if a configuration file is really the whole document of an application.
void warnOfDocumentAsFile(std::string_view body)
{
    if (const std::string source = sourceOfDocument(parseResponse(body)); !source.empty())
        log("Warning: this is the whole document of /app/" + source
            + ", and not its configuration. Use nesoi copy, or take the output of: nesoi get /app/" + source
            + "/config");
}

/// Returns a schema, a policy or a token as the strict JSON that nodes need. Its file may have comments or be YAML.
Result<std::string, Error> strictDocumentText(const std::string &file, const std::string &bytes)
{
    const std::string text = decodeText(bytes).text;
    const auto json = parseConfig(ConfigFormat::Json, text);
    if (json)
        return printCompact(*json);
    const bool isYaml = formatOfFileName(file) == ConfigFormat::Yaml;
    const bool beginsLikeJson = text.find_first_of("{/") == text.find_first_not_of(" \t\r\n");
    if (isYaml || (formatOfFileName(file) != ConfigFormat::Json && !beginsLikeJson)) {
        const auto yaml = parseConfig(ConfigFormat::Yaml, text);
        if (!yaml)
            return Error{file + ": " + yaml.error().message() + '.'};
        return isYaml || !yaml->children.empty() ? printCompact(*yaml) : bytes;
    }
    // The node says what is wrong, unless it would stop earlier, at a comment.
    if (const auto strict = parseStrictJson(text); !strict && strict.error().line < json.error().line)
        return Error{file + ": " + json.error().message() + '.'};
    return bytes;
}

/// Turns the lists of a policy's waves into the strings that nodes need: [eu, us] becomes "eu,us", as in nesoi.toml.
std::string withJoinedWaves(std::string text)
{
    ConfigValue policy = parseResponse(text);
    for (ConfigValue &field : policy.children) {
        if ((field.key != "waves" && field.key != "wave_steps") || field.type != ConfigValue::Type::Array)
            continue;
        for (const ConfigValue &element : field.children) {
            if (element.type != ConfigValue::Type::String && element.type != ConfigValue::Type::Number)
                return text; // The node says what is wrong.
            field.text += (&element == field.children.data() ? "" : ",") + element.text;
        }
        field.type = ConfigValue::Type::String;
        field.children.clear();
        text = printCompact(policy);
    }
    return text;
}

/// folder: the JSON of the entries that have replaced this version.
void logRemovedFiles(const ConfigValue &replaced, const std::string &folder)
{
    const std::vector<std::string> paths = filesThatLeave(replaced, parseJsonOrNull(folder));
    if (paths.empty())
        return;
    log("Removed from the application: " + listOf(paths, maxFolderFiles) + '.');
    log(originalsNote);
}

int putFile(CommonOptions &common, const PutOptions &options)
{
    const std::string &path = options.path;
    const std::string &file = options.file;
    std::optional<ConfigFormat> format = parseFormat(options.format);
    if (const std::optional<FolderFilePath> inFolder = FolderFilePath::parse(path))
        return changeFolderFile(common, {*inFolder, {}, format, options.patchName}, file, options.change);
    Requester requester(common);
    Result<FileOrFolder, Error> input = readFileOrFolder(file, format);
    if (!input)
        return logError(input.error().text, WrongUsage);
    format = input->format;
    Result<std::string, Error> body = std::move(input->bytes);
    const std::optional<ConfigFormat> countedAs = format == ConfigFormat::Folder ? format : std::nullopt;
    if (const auto refusal
        = isConfigPath(path) ? checkFileLimits(common.nodes, nameInPath(path), *body, countedAs) : std::nullopt)
        return reportRefusal(*refusal, common.printsJson);
    const bool isConverted = body->size() <= maxConvertedBytes;
    if (isConverted && (isSchemaPath(path) || matchesPath(path, {"/policies/*", "/tokens/*"})))
        body = strictDocumentText(file, *body);
    if (!body)
        return logError(body.error().text);
    if (isConverted && matchesPath(path, {"/policies/*"}))
        body = withJoinedWaves(*body);
    const bool lacksFormat = isConfigPath(path) && !format && !isNamelessFile(file) && !hasParameter(path, "format");
    ConfigValue current;
    if ((lacksFormat && (hasUnknownExtension(file) || contradictsExtension(file, *body)))
        || format == ConfigFormat::Folder || (isConfigPath(path) && isEmptyInput(file, *body))) {
        const std::optional<std::string> document
            = requester.send(commandRequest("GET", "/app/" + nameInPath(path)), true);
        if (!document)
            return requester.exitCode();
        current = requester.status() == 200 ? parseResponse(*document) : ConfigValue();
    }
    if (const std::optional<Error> problem = checkEmptyInput(file, *body, current))
        return logError(problem->text);
    if (format == ConfigFormat::Folder)
        body = keepUncheckedFiles(*body, current);
    const NewFileFormat chosen = lacksFormat ? formatOfNewFile(file, *body, current) : NewFileFormat();
    if (lacksFormat)
        format = chosen.format;
    const std::string target = format ? withParameter(path, "format=" + std::string(formatName(*format))) : path;
    if (isConfigPath(path))
        warnOfDocumentAsFile(*body);
    if (options.change.isDryRun) {
        logWarning(chosen.warning);
        return runDry(common.nodes, commandRequest("PUT", target, *body),
                      {options.change.showsSecrets, common.printsJson});
    }
    AffectedInstances affected(common.nodes, {path});
    const std::optional<std::string> text = requester.write("PUT", target, *body);
    if (!text) {
        if (requester.status() == 400 && matchesPath(path, {"/app/*"}))
            suggestOtherWrite(options, *body);
        return requester.exitCode();
    }
    logWarning(chosen.warning);
    if (format == ConfigFormat::Folder)
        logRemovedFiles(current, *body);
    if (requester.status() == 201)
        affected.logTurns(path, requester.etag());
    else
        affected.logChange(path, requester.etag());
    if (isConfigPath(path)) // Compat(0.1.0): Its `nesoi run` delivers only JSON.
        affected.warnOfOldHosts(path);
    if (common.printsJson) {
        printBody(*text);
        return requester.exitCode();
    }
    std::printf("%s %s\n", requester.status() == 201 ? "created" : "replaced", path.c_str());
    const std::string token = matchesPath(path, {"/tokens/*"}) ? parseResponse(*text).at("token").text : "";
    if (!token.empty())
        std::printf("Its token, which is shown only now: %s\n", printable(token).c_str());
    return requester.exitCode();
}

} // namespace

Command makePutCommand(CommonOptions &common)
{
    const auto options = std::make_shared<PutOptions>();
    Command command;
    command.name = "put";
    command.synonyms = {"add", "create", "new", "upload", "write"};
    command.summary = "Stores a configuration file or folder, a schema or a host";
    command.options = {
        pathArgument(options->path,
                     "Such as /app/shop for a JSON document,\n/app/shop/config for a configuration file or folder,\nor "
                     "/app/web/files/site.conf for one file of a folder",
                     resourcePatterns()),
        {.synopsis = "[FILE]",
         .target = &options->file,
         .help = "The new text or folder. Default: the standard input",
         .completion = {Completion::Kind::Files},
         .refusesEmptyValue = true},
        formatOption(options->format, "by the extension of FILE, or else\nthe current format"),
        filePatchOption(options->patchName, options->path),
        dryRunOption(options->change.isDryRun),
        showSecretsOption(options->change.showsSecrets),
        reasonOption(common),
        emergencyOption(common),
        copiesOption(common),
    };
    command.examples = {
        {"Store a configuration file", "nesoi put /app/shop/config application.yml"},
        {"Only check it, and show what would change", "nesoi put /app/shop/config application.yml --dry-run"},
        {"Store a folder with all its files", "nesoi put /app/web/config conf.d/"},
        {"Replace or add one of these files", "nesoi put /app/web/files/site.conf site.conf"},
        {"Register a host", R"(nesoi put /srv/db/db1 <<<'{"name": "db1", "endpoints": {"sql": "tcp://db1:5432"}}')"},
        {"Store a schema on a majority of the nodes", "nesoi put /app/shop/schema shop.schema.json --copies majority"},
    };
    command.check = [options, &common] { return checkPut(common, *options); };
    command.run = [options, &common] { return putFile(common, *options); };
    return command;
}

} // namespace nesoi::client
