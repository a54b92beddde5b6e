// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/mergepatch.h"

#include "config/configfile.h"

#include <string>
#include <string_view>
#include <vector>

namespace nesoi
{

namespace
{

bool hasMarkedFile(const ResourcePath &path, const ConfigValue &document)
{
    const ConfigValue *file = document.find("config_file");
    return path.kind() == ResourceKind::Application && file && hasFileMarker(*file);
}

Problem configIsFile(const ResourcePath &path)
{
    return {409, "config-is-file",
            "The configuration of " + path.text()
                + " is a file, and a patch would lose its comments and layout: edit the file with `nesoi edit "
                + path.text() + "`, or send it to " + path.text() + "/config with PUT.",
            "/config"};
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
    const auto changes = parseStrictJson(asStd(patch));
    auto document = parseStrictJson(asStd(storedText));
    if (!changes || !document)
        return Problem{409, "conflict", "The text of " + path.text() + " cannot be patched: replace it with PUT."};
    applyMergePatch(*document, *changes);
    document->remove("updated_at");
    DocumentLimits ofResult = limits;
    if (hasMarkedFile(path, *document)) {
        const bool changesFile = changes->find("config_file") != nullptr;
        if (changes->find("config") && !changesFile)
            return configIsFile(path);
        if (changesFile && !changes->find("config"))
            document->remove("config"); // It gets the values of the new file.
        // Otherwise the file is not parsed again, and stays as it is. `for` depends on its format.
        ofResult.acceptsMismatch = !changesFile && !changes->find("for");
    }
    const std::string text = printCompact(*document);
    return parseDocument(path, QByteArrayView(text), ofResult);
}

} // namespace nesoi
