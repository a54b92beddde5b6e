// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/common/options.h"
#include "transfer/importfile.h"

#include <memory>

namespace nesoi
{

namespace
{

struct ImportArguments : ImportOptions {
    std::string file;
};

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
    command.run
        = [options, &common] { return importResources(common.nodes, options->file, *options, common.printsJson); };
    return command;
}

} // namespace nesoi
