// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "apply/folderwarnings.h"
#include "base/misreadvalues.h"
#include "common/api/warnings/filewarnings.h"
#include "common/files/differences/difference.h"
#include "common/files/formats/outline.h"
#include "common/files/formats/parsers.h"
#include "common/files/formats/readers.h"
#include "common/text/encoding.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <string_view>
#include <utility>

namespace nesoi::client
{

namespace
{

std::vector<FileWarning> warningsOfFolderFile(const FolderFile &file, const std::vector<ConfigValue> &schemas)
{
    const ConfigFile decoded = file.decoded();
    const Result<ParsedSource, SyntaxError> source = parseSource(decoded.format, decoded.text);
    return source ? findWarnings(decoded, *source, schemas) : std::vector<FileWarning>();
}

/// Returns a key in lower case, and without these separators, unless they stand between digits.
std::string foldedKey(std::string_view key, std::string_view separators)
{
    const auto isDigit = [key](std::size_t i) { return i < key.size() && key[i] >= '0' && key[i] <= '9'; };
    std::string folded;
    for (std::size_t i = 0; i < key.size(); ++i) {
        if (!separators.contains(key[i]) || (isDigit(i - 1) && isDigit(i + 1)))
            folded += key[i] >= 'A' && key[i] <= 'Z' ? static_cast<char>(key[i] - 'A' + 'a') : key[i];
    }
    return folded;
}

/// Finds the keys that a later file adds beside those that it was probably meant to change.
struct SimilarKeySearch {
    const FolderFile &later;
    ConfigFormat format;
    FolderWarnings &warnings;

    void compare(const ConfigValue &base, const ConfigValue &patch, const std::string &parent) const
    {
        constexpr std::string_view separators = "-_. ";
        if (base.type != ConfigValue::Type::Object || patch.type != ConfigValue::Type::Object)
            return;
        std::map<std::string_view, const ConfigValue *> added;
        for (const ConfigValue &member : patch.children)
            added.emplace(member.key, &member);
        std::vector<const ConfigValue *> others;
        for (const ConfigValue &member : base.children) {
            if (const auto change = added.extract(member.key))
                compare(member, *change.mapped(), keyOfMember(parent, member.key, true));
            else
                others.push_back(&member);
        }
        std::map<std::string, const ConfigValue *> untouched;
        for (std::size_t i = 0; !added.empty() && i < others.size(); ++i)
            untouched.emplace(foldedKey(others[i]->key, separators), others[i]);
        for (const auto &[key, member] : added) {
            if (const auto old = untouched.find(foldedKey(key, separators)); old != untouched.end())
                warn(*old->second, *member, parent);
        }
    }

    void warn(const ConfigValue &old, const ConfigValue &added, const std::string &parent) const
    {
        const bool isRefused = format == ConfigFormat::Ini && !parent.empty() && added.type != ConfigValue::Type::Null
            && foldedKey(old.key, {}) == foldedKey(added.key, {});
        (isRefused ? warnings.lines : warnings.doubts)
            .push_back(Finding::about(later.path,
                                      "`" + abbreviate(keyOfMember(parent, added.key, true)) + "` does not replace `"
                                          + abbreviate(keyOfMember(parent, old.key, true)) + "` of an earlier file"
                                          + (isRefused ? ", and configparser refuses a file with both" : "")
                                          + ". If they are one setting, spell them alike.",
                                      added.line));
    }
};

/// Returns the values that take part in a merge: those of the first document that is not empty.
ConfigValue mergedDocumentOf(const FolderFile &file)
{
    ConfigFile decoded = file.decoded();
    if (file.format == ConfigFormat::Properties)
        decoded.text.resize(endOfFirstPropertiesDocument(decoded.text));
    Result<ParsedSource, SyntaxError> source = parseSource(decoded.format, decoded.text);
    if (!source || source->outline.form != SourceEntry::Form::Documents)
        return source ? std::move(source->values) : ConfigValue();
    std::vector<ConfigValue> &documents = source->values.children;
    std::erase_if(documents, [](const ConfigValue &document) { return document.type == ConfigValue::Type::Null; });
    return documents.empty() ? ConfigValue() : std::move(documents.front());
}

/// Warns where a later file does not act on the variables of env as it would if a shell read one file after the other.
void warnOfLostVariables(const ConfigValue &base, const ConfigValue &patch, const std::string &path,
                         FolderWarnings &warnings)
{
    std::map<std::string_view, std::string_view> earlier;
    for (const ConfigValue &variable : base.children)
        earlier[variable.key] = variable.spelling;
    std::map<std::string_view, std::string_view> spellings = earlier;
    for (const ConfigValue &variable : patch.children)
        spellings[variable.key] = variable.spelling;
    std::set<std::string_view> used;
    for (const auto &[name, spelling] : spellings)
        std::ranges::copy(variablesUsedIn(spelling), std::inserter(used, used.end()));
    for (const ConfigValue &variable : patch.children) {
        const auto warn = [&](const char *text) {
            warnings.doubts.push_back(
                Finding::about(path, "`" + abbreviate(variable.key) + "` " + text, variable.line));
        };
        const bool removes = variable.type == ConfigValue::Type::Null;
        if (removes && !earlier.contains(variable.key))
            warn("has no value and removes nothing, so it is left out. Give it a value, even an empty one, or delete "
                 "it.");
        else if (removes && used.contains(variable.key))
            warn("is removed, but another variable still uses it. Change that one, too.");
        else if (earlier.contains(variable.key)
                 && std::ranges::count(variablesUsedIn(variable.spelling), variable.key) > 0)
            warn("replaces its earlier definition, so it cannot use that. Write its whole value.");
    }
}

void warnOfMerge(const FolderFile &file, FolderWarnings &warnings)
{
    if (file.sources.empty())
        return;
    ConfigValue merged = mergedDocumentOf(file.sources.front());
    if (std::ranges::count(file.sources, file.format, &FolderFile::format) == 1) { // Nesoi has spelt each new value.
        for (const std::string &warning : warnOfMisreadValues(file.format, merged, mergedDocumentOf(file)))
            warnings.doubts.push_back(Finding::about(file.path, warning).movedTo(file.lastPath()));
    }
    for (std::size_t i = 1; i < file.sources.size(); ++i) {
        const FolderFile &later = file.sources[i];
        const ConfigValue patch = mergedDocumentOf(later);
        SimilarKeySearch{later, file.format, warnings}.compare(merged, patch, {});
        if (later.format == ConfigFormat::Env)
            warnOfLostVariables(merged, patch, later.path, warnings);
        if (patch.type != ConfigValue::Type::Null)
            applyMergePatch(merged, patch);
    }
}

void warnOfPatches(const FolderApplication &files, const std::vector<ConfigValue> &schemas, FolderWarnings &warnings)
{
    const ConfigValue base = files.patchFiles.empty() ? ConfigValue() : mergedDocumentOf(files.config);
    for (const auto &[label, sources] : files.patchFiles) {
        for (const FolderFile &patch : sources) {
            SimilarKeySearch{patch, files.config.format, warnings}.compare(base, patch.document.at("config"), {});
            for (const FileWarning &warning : warningsOfFolderFile(patch, schemas))
                warnings.lines.push_back(Finding::of(patch.path, warning));
        }
    }
}

/// Adds the warnings about the lines of a file, and returns those that a node finds, too.
ApiWarnings warnOfFile(const FolderFile &file, const std::vector<ConfigValue> &schemas, FolderWarnings &result)
{
    std::set<std::pair<FileWarning::Kind, std::string>> named;
    // Each source is checked by itself, so that a warning names the file and the line that the user must correct.
    for (const FolderFile &source : file.sources) {
        for (const FileWarning &warning : warningsOfFolderFile(source, schemas)) {
            result.lines.push_back(Finding::of(source.path, warning));
            named.emplace(warning.kind, warning.key);
        }
    }
    const std::string name = file.path + (file.sources.empty() ? "" : ", as nesoi diff --print shows them");
    const std::vector<FileWarning> merged = warningsOfFolderFile(file, schemas);
    for (const FileWarning &warning : merged) {
        if (!named.contains({warning.kind, warning.key}))
            result.lines.push_back(Finding::of(name, warning).movedTo(file.lastPath()));
    }
    return toApiWarnings(merged);
}

} // namespace

FolderWarnings findFolderWarnings(const FolderApplication &files, const ConfigValue &schema)
{
    const FolderFile &file = files.config;
    if (!file.isValid())
        return {};
    FolderWarnings result;
    if (file.format == ConfigFormat::Folder) {
        for (const auto &[name, part] : files.parts) {
            warnOfMerge(part, result);
            for (const ApiWarning &warning : warnOfFile(part, {}, result))
                result.ofMergedFile.push_back(warning.with("file", name));
        }
        return result;
    }
    const std::vector<ConfigValue> schemas(schema.type == ConfigValue::Type::Null ? 0 : 1, schema);
    warnOfMerge(file, result);
    warnOfPatches(files, schemas, result);
    result.ofMergedFile = warnOfFile(file, schemas, result);
    return result;
}

} // namespace nesoi::client
