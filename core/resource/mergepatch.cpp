// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/mergepatch.h"

#include "common/files/editing/editing.h"
#include "common/files/formats/configfile.h"
#include "common/files/patches/patches.h"
#include "resource/application.h"

#include <string>
#include <utility>

namespace nesoi
{

namespace
{

bool hasMarkedFile(const ResourcePath &path, const ConfigValue &document)
{
    const ConfigValue *file = document.find("config_file");
    return path.kind() == ResourceKind::Application && file && hasFileMarker(*file);
}

Problem configIsFile(const ResourcePath &path, const QByteArray &reason)
{
    return {409, "config-is-file", "The configuration of " + path.text() + " is a file. " + reason, "/config"};
}

/// Writes the member `config` of a patch into the file of an application, and applies its other members.
Result<Document, Problem> patchFile(const ResourcePath &path, ConfigValue document, ConfigValue changes,
                                    const DocumentLimits &limits)
{
    const ConfigValue &patch = changes.at("config");
    if (patch.type == ConfigValue::Type::Null)
        return configIsFile(path, "A patch cannot remove it.");
    const auto file = ConfigFile::fromMember(document.at("config_file"));
    // Compat(0.1.0): These nodes can store a `config` that disagrees with the file. Programs get that `config`.
    const auto mismatch = [&path] {
        return configIsFile(path,
                            "But it disagrees with `config`: store it again, with `nesoi edit " + path.text() + "`.");
    };
    if (!file)
        return mismatch();
    bool agrees = true;
    const auto change = [&](ConfigValue &values) {
        agrees = haveSameValues(values, document.at("config"));
        applyMergePatch(values, patch);
    };
    auto edited = editFile(*file, change, fileParseLimits(limits));
    if (!agrees)
        return mismatch();
    if (!edited)
        return configIsFile(path, toByteArray(edited.error().detail));
    if (auto problem = checkFileSize(edited->file, limits, "/config"))
        return *std::move(problem);
    const auto members = makeFileMembers({std::move(edited->file), std::move(edited->source)}, limits);
    if (!members)
        return members.error();

    const bool keepsPatchesIgnored = !changes.find("for") && ignoresPatches(document);
    // The other members are checked without the file, which would otherwise be parsed once more.
    changes.set("config", {ConfigValue::Type::Number, "0"});
    changes.set("config_file", {});
    applyMergePatch(document, changes);
    document.remove("updated_at");
    const auto others = parseDocument(path, QByteArrayView(printCompact(document)), limits);
    return others ? replaceConfigFile(path, others->text, *members, keepsPatchesIgnored) : others.error();
}

} // namespace

std::optional<Problem> checkMergePatch(QByteArrayView patch, const DocumentLimits &limits)
{
    const auto object = parseCanonicalObject(patch, limits.maxDepth, KeyOrder::Kept);
    return object ? std::nullopt : std::optional(object.error());
}

Result<Document, Problem> patchDocument(const ResourcePath &path, QByteArrayView storedText, QByteArrayView patch,
                                        const DocumentLimits &limits)
{
    auto changes = parseStrictJson(asStd(patch));
    auto document = parseStrictJson(asStd(storedText));
    if (!changes || !document)
        return Problem{409, "conflict", "The text of " + path.text() + " cannot be patched: replace it with PUT."};
    const bool changesFile = changes->find("config_file") != nullptr;
    if (hasMarkedFile(path, *document) && changes->find("config") && !changesFile)
        return patchFile(path, *std::move(document), *std::move(changes), limits);
    const bool keepsPatchesIgnored = changesFile && !changes->find("for") && ignoresPatches(*document);
    applyMergePatch(*document, *changes);
    document->remove("updated_at");
    DocumentLimits ofResult = limits;
    if (hasMarkedFile(path, *document)) {
        if (changesFile && !changes->find("config"))
            document->remove("config"); // It gets the values of the new file.
        // Otherwise the file is not parsed again, and stays as it is. `for` depends on its format.
        ofResult.acceptsMismatch = !changesFile && !changes->find("for") && !changes->find(spellingMember);
    }
    const std::string text = printCompact(*document);
    auto result = parseDocument(path, QByteArrayView(text), ofResult);
    if (!keepsPatchesIgnored || !result || !result->parsedFile)
        return result;
    const auto members = makeFileMembers(ParsedFile(*result->parsedFile), limits);
    return members ? replaceConfigFile(path, result->text, *members, true) : members.error();
}

} // namespace nesoi
