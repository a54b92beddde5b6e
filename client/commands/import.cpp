// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/output.h"
#include "base/uploadfile.h"
#include "commands/common/options.h"
#include "transfer/consulexport.h"
#include "transfer/consulimport.h"
#include "transfer/upload.h"

#include <memory>

namespace nesoi::client
{

namespace
{

struct ImportArguments : ImportOptions {
    std::string file;
};

int importResources(Nodes &nodes, const ImportArguments &options, bool printsJson)
{
    const std::string &path = options.file;
    UploadFile file;
    if (const std::optional<Error> problem = file.open(path))
        return logError(problem->text, WrongUsage);
    if (file.isDataFile())
        return logError((path == "-" ? "The input" : path) + " is a backup, not an export. Use: nesoi restore " + path,
                        WrongUsage);
    if (isConsulExport(file))
        return importConsulExport(nodes, file, options, printsJson);
    if (options.isPartial || options.replaces)
        return logError("--partial and --replace are only for a file from `consul kv export`.", WrongUsage);
    return sendAndPrintChanges(
        nodes, file, {.target = "/import", .isDryRun = options.isDryRun, .printsJson = printsJson, .changed = {}});
}

} // namespace

Command makeImportCommand(CommonOptions &common)
{
    const auto options = std::make_shared<ImportArguments>();
    Command command;
    command.name = "import";
    command.summary = "Imports an export of Nesoi or of Consul's keys, and writes what differs";
    command.options = {
        {"FILE",
         &options->file,
         "A file from nesoi export or consul kv export;\n- is the standard input",
         {Completion::Kind::Files}},
        dryRunOption(options->isDryRun),
        {"--partial", &options->isPartial, "Skips the Consul keys that cannot be imported"},
        {"--replace", &options->replaces,
         "Lets Consul's keys replace a configuration even\nif it loses keys, types or its file"},
        reasonOption(common),
        emergencyOption(common),
        copiesOption(common),
    };
    command.examples = {
        {"Show what an import would change", "nesoi import all.json --dry-run"},
        {"Import Consul's keys, and skip those that cannot be imported", "nesoi import consul.json --partial"},
    };
    command.run = [options, &common] { return importResources(common.nodes, *options, common.printsJson); };
    return command;
}

} // namespace nesoi::client
