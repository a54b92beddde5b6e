// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "check/places.h"

#include "common/files/differences/difference.h"
#include "common/files/editing/secretvalues.h"
#include "common/text/encoding.h"
#include "common/values/jsonpointer.h"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <string_view>
#include <utility>

namespace nesoi::client
{

namespace
{

using WrittenFiles = std::vector<const FolderFile *>;

/// Returns the files from which one was merged, or else itself.
WrittenFiles sourcesOf(const FolderFile &file)
{
    WrittenFiles sources;
    for (const FolderFile &source : file.sources)
        sources.push_back(&source);
    return sources.empty() && file.exists() ? WrittenFiles{&file} : sources;
}

const FolderFile *findPart(const FolderApplication &files, const std::string &path, const std::string &label)
{
    const auto part = files.parts.find(label.empty() ? path : abbreviate(path) + " for " + abbreviate(label));
    return part == files.parts.end() ? nullptr : &part->second;
}

/// How far a pointer leads in some values.
struct PointerMatch {
    std::size_t steps = 0;
    std::size_t line = 0;
};

/// An overlay or a patch for a file with several documents has only the first one. So a step may be left out.
PointerMatch matchPointer(const ConfigValue &values, std::string_view pointer, bool hasDocuments)
{
    PointerMatch match;
    if (hasDocuments && !pointer.empty() && values.type == ConfigValue::Type::Object)
        match.steps = takePointerStep(pointer) == "0" ? 1 : 0;
    for (const ConfigValue *value = &values; !pointer.empty(); ++match.steps) {
        value = followPointerStep(*value, takePointerStep(pointer));
        if (value == nullptr)
            break;
        match.line = value->line > 0 ? value->line : match.line;
    }
    return match;
}

/// Returns a finding in the last of the files that has most of a pointer. merged: their values together.
Finding findingAtPointer(const WrittenFiles &sources, const ConfigValue &merged, const std::string &pointer,
                         const std::string &text)
{
    Finding finding;
    std::size_t steps = 0;
    for (const FolderFile *source : sources) {
        const PointerMatch match
            = matchPointer(source->document.at("config"), pointer, merged.type == ConfigValue::Type::Array);
        if (match.steps >= steps)
            finding = Finding::about(source->path, text, match.line);
        steps = std::max(steps, match.steps);
    }
    return finding;
}

/// Returns a sentence such as "hosts[1].port must be at most 65535."
std::string describeViolation(const ConfigValue &values, const SchemaFinding &violation)
{
    std::string key;
    const ConfigValue *value = &values;
    for (std::string_view pointer = violation.pointer; !pointer.empty();) {
        const std::string step = takePointerStep(pointer);
        const bool isElement = value != nullptr && value->type == ConfigValue::Type::Array;
        if (isElement)
            key.append("[").append(step).append("]");
        else
            key = keyOfMember(std::move(key), step, true);
        value = value != nullptr ? followPointerStep(*value, step) : nullptr;
    }
    return (key.empty() ? "The top level" : abbreviate(key))
        + (violation.patch ? " (for " + abbreviate(*violation.patch) + ") " : " ") + violation.reason + '.';
}

std::size_t lineOfOffset(std::string_view text, std::size_t offset)
{
    return SyntaxError::at(text, offset, {}).line;
}

/// Returns the line of the first key or value that hasMalformedReference() would name, or 0.
std::size_t lineOfMalformedReference(const FolderFile &file)
{
    const std::string text = file.decoded().text;
    const std::vector<SecretReference> references = findSecretReferences(text);
    std::size_t at = text.find(secretReferenceStart);
    for (auto valid = references.begin(); valid != references.end() && valid->begin == at; ++valid)
        at = text.find(secretReferenceStart, valid->end);
    at = at < text.size() ? at : text.find(secretReferenceStart); // It stands in a key.
    return at < text.size() && hasMalformedReference(file.document) ? lineOfOffset(text, at) : 0;
}

} // namespace

WrittenFiles writtenFilesOf(const FolderApplication &files)
{
    WrittenFiles all = sourcesOf(files.schema);
    for (const auto &[name, part] : files.parts)
        std::ranges::copy(sourcesOf(part), std::back_inserter(all));
    if (files.config.format == ConfigFormat::Folder)
        return all;
    std::ranges::copy(sourcesOf(files.config), std::back_inserter(all));
    for (const auto &[label, sources] : files.patchFiles) {
        for (const FolderFile &source : sources)
            all.push_back(&source);
    }
    return all;
}

Finding findingInConfig(const FolderApplication &files, const std::string &text)
{
    const auto subfolders = files.subfolders.find("");
    return Finding::about(subfolders != files.subfolders.end() ? subfolders->second.back() : files.config.lastPath(),
                          text);
}

Finding findingInPatch(const FolderApplication &files, const std::string &label, const std::string &text)
{
    const auto subfolders = files.subfolders.find(label);
    return Finding::about(subfolders != files.subfolders.end() ? subfolders->second.back()
                                                               : files.patchFiles.at(label).back().path,
                          text);
}

Finding findingInSchema(const FolderFile &schema, const SchemaFinding &error)
{
    const ConfigValue &values = schema.document.at("config");
    return findingAtPointer(sourcesOf(schema), values, error.pointer, describeViolation(values, error));
}

Finding findingInValues(const FolderApplication &files, const SchemaFinding &violation)
{
    const ConfigValue &values = files.config.document.at("config");
    const std::string text = describeViolation(values, violation);
    if (files.config.format == ConfigFormat::Folder) {
        std::string_view pointer = violation.pointer;
        const std::string path = pointer.empty() ? "" : takePointerStep(pointer);
        if (const FolderFile *part = findPart(files, path, violation.patch.value_or("")))
            return Finding::about(part->lastPath(), text);
        return violation.patch ? findingInPatch(files, *violation.patch, text) : findingInConfig(files, text);
    }
    if (!violation.patch)
        return findingAtPointer(sourcesOf(files.config), values, violation.pointer, text);
    WrittenFiles sources;
    for (const FolderFile &source : files.patchFiles.at(*violation.patch))
        sources.push_back(&source);
    return findingAtPointer(sources, values, violation.pointer, text);
}

Finding findingAtReference(const FolderApplication &files, const ReferenceRefusal &refusal)
{
    const FolderFile *part = refusal.entry.empty() ? &files.config : findPart(files, refusal.entry, refusal.label);
    for (const FolderFile *source : part != nullptr ? sourcesOf(*part) : WrittenFiles()) {
        const ConfigFile file = source->decoded();
        for (const SecretReference &reference : findSecretReferences(file.text)) {
            if (encodingOfKey(reference.key) == binaryEncoding
                || !whyReferencesAreUnusable(file, {std::string(reference.key)}).empty())
                return Finding::about(source->path, refusal.detail, lineOfOffset(file.text, reference.begin));
        }
    }
    return findingInConfig(files, refusal.detail);
}

Finding findingAtMalformedReference(const FolderApplication &files)
{
    for (const FolderFile *file : writtenFilesOf(files)) {
        if (const std::size_t line = lineOfMalformedReference(*file); line > 0)
            return Finding::about(file->path, malformedReferenceWarning, line);
    }
    return findingInConfig(files, malformedReferenceWarning);
}

} // namespace nesoi::client
