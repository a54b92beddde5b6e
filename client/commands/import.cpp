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
    command.summary = "Writes what differs in an export of Nesoi or of Consul's keys";
    command.options = {
        {"FILE",
         &options->file,
         "A file of nesoi export or of consul kv export;\n- is the standard input",
         {Completion::Kind::Files}},
        dryRunOption(options->isDryRun),
        {"--partial", &options->isPartial, "Leaves out Consul's keys that cannot be kept"},
        {"--replace", &options->replaces,
         "Lets Consul's keys replace a configuration even\nif it loses keys, types or its file"},
        reasonOption(common),
        copiesOption(common),
    };
    command.examples = {
        {"Show what an import would change", "nesoi import all.json --dry-run"},
        {"Import those of Consul's keys that can be kept", "nesoi import consul.json --partial"},
    };
    command.run
        = [options, &common] { return importResources(common.nodes, options->file, *options, common.printsJson); };
    return command;
}

} // namespace nesoi
