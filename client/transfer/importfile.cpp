// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "transfer/importfile.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "base/uploadfile.h"
#include "transfer/consulexport.h"
#include "transfer/upload.h"

namespace nesoi
{

int importResources(Nodes &nodes, const std::string &path, const ImportOptions &options, bool printsJson)
{
    UploadFile file;
    std::optional<Error> problem = file.open(path);
    if (!problem && file.isDataFile())
        problem = {(path == "-" ? "The input" : path) + " is a backup, not an export. Use: nesoi restore " + path};
    if (!problem && isConsulExport(file))
        return importConsulExport(nodes, file, options, printsJson);
    if (!problem && (options.isPartial || options.replaces))
        problem = {"--partial and --replace are only for a file from `consul kv export`."};
    if (problem)
        return logError(problem->text, WrongUsage);
    return sendAndPrintChanges(
        nodes, file, {.target = "/import", .isDryRun = options.isDryRun, .printsJson = printsJson, .changed = {}});
}

} // namespace nesoi
