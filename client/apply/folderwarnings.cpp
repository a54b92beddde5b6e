// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "apply/folderwarnings.h"
#include "config/advice/warnings.h"
#include "config/formats/outline.h"

#include <utility>

namespace nesoi
{

namespace
{

std::vector<FileWarning> warningsOfFolderFile(const FolderFile &file, const std::vector<ConfigValue> &schemas)
{
    const ConfigFile decoded = file.decoded();
    const Result<ParsedSource, SyntaxError> source = parseSource(decoded.format, decoded.text);
    return source ? findWarnings(decoded, *source, schemas) : std::vector<FileWarning>();
}

} // namespace

FolderWarnings findFolderWarnings(const FolderFile &file, const ConfigValue &schema)
{
    if (!file.isValid())
        return {};
    const std::vector<ConfigValue> schemas(schema.type == ConfigValue::Type::Null ? 0 : 1, schema);
    FolderWarnings result;
    std::set<std::pair<FileWarning::Kind, std::string>> named;
    // Each source is checked by itself, so that a warning names the file and the line that the user must correct.
    for (const FolderFile &source : file.sources) {
        for (const FileWarning &warning : warningsOfFolderFile(source, schemas)) {
            result.lines.push_back(source.path + ": " + warning.message());
            named.emplace(warning.kind, warning.key);
        }
    }
    const std::string name = file.path + (file.sources.empty() ? ": " : ", as nesoi diff --print shows them: ");
    std::vector<std::string> messages;
    for (const FileWarning &warning : warningsOfFolderFile(file, schemas)) {
        messages.push_back(warning.message());
        if (!named.contains({warning.kind, warning.key}))
            result.lines.push_back(name + messages.back());
    }
    for (std::string &message : splitWarnings(joinWarnings(messages))) // The header escapes and limits them.
        result.ofNode.insert(std::move(message));
    return result;
}

} // namespace nesoi
