// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/jobs/applicationfile.h"

#include "common/files/patches/patches.h"
#include "common/values/jsonsyntax.h"
#include "resource/application.h"
#include "resource/canonicaljson.h"
#include "resource/document.h"

namespace nesoi
{

namespace
{

/// Returns an empty object if the text is invalid.
CanonicalObject parseMembers(QByteArrayView text)
{
    auto object = parseCanonicalObject(text, DocumentLimits().maxDepth, KeyOrder::Application);
    return object ? *std::move(object) : CanonicalObject();
}

QByteArray memberText(const CanonicalObject &object, QByteArrayView key)
{
    const JsonMember *member = object.find(key);
    return member ? member->text : QByteArray();
}

ConfigValue parseValue(QByteArrayView json)
{
    return parseJsonOrNull(asStd(json));
}

/// Is much cheaper than parsing, and false for nearly all resources without a file.
bool mayHaveFile(const ResourcePath &path, QByteArrayView text)
{
    return path.kind() == ResourcePath::Kind::Application && text.contains("nesoi_file");
}

} // namespace

bool hasConfigFile(const ResourcePath &path, QByteArrayView text)
{
    return mayHaveFile(path, text) && hasFileMarker(parseValue(memberText(parseMembers(text), "config_file")));
}

std::optional<ConfigFile> configFileOf(QByteArrayView document)
{
    const ConfigValue member = parseValue(memberText(parseMembers(document), "config_file"));
    auto file = ConfigFile::fromMember(member);
    return file && hasFileMarker(member) ? std::optional(*std::move(file)) : std::nullopt;
}

QByteArray withFile(QByteArrayView document, const ConfigFile &file)
{
    CanonicalObject object = parseMembers(document);
    const auto set = [&object](const char *key, const ConfigValue &value) {
        object.set({.key = key, .text = toByteArray(indentJson(printCompact(value), 1))});
    };
    const auto values = parseConfig(file.format, file.text);
    object.remove("config");
    if (values)
        set("config", *values);
    ConfigValue parts{ConfigValue::Type::Object};
    parts.set("config", values ? *values : ConfigValue());
    parts.set("config_file", file.toMember(parts.at("config")));
    if (object.find("for"))
        setPatches(parts, patchesOf(parseValue(document)));
    set("config_file", parts.at("config_file"));
    return object.print();
}

QByteArray withFolderFiles(QByteArrayView document, const FolderFiles &files)
{
    ConfigValue result = parseValue(document);
    ConfigValue entries = result.at("config");
    applyMergePatch(entries, entriesOfFiles(files));
    result.set("config", std::move(entries));
    return toByteArray(printIndented(result));
}

QByteArray withPatchChanges(const QByteArray &document, QByteArrayView before, QByteArrayView after)
{
    ConfigValue result = parseValue(document);
    ConfigValue patches = patchesOf(result);
    const ConfigValue later = patchesOf(parseValue(after));
    const PatchNames changed = changedPatches(before.isEmpty() ? patches : patchesOf(parseValue(before)), later);
    for (const std::string &name : changed) {
        if (const ConfigValue *patch = later.find(name))
            patches.set(name, *patch);
        else
            patches.remove(name);
    }
    setPatches(result, std::move(patches));
    return changed.empty() ? document : toByteArray(printIndented(result));
}

std::optional<Problem> checkFileChange(const ResourcePath &path, QByteArrayView text, QByteArrayView stored)
{
    const CanonicalObject after = parseMembers(text);
    const CanonicalObject before = parseMembers(stored);
    const auto isKept = [&](QByteArrayView key) { return memberText(after, key) == memberText(before, key); };
    const auto document
        = parseDocument(path, text, {.acceptsMismatch = isKept("config_file") && isKept("config") && isKept("for")});
    if (!document)
        return document.error();
    // Nodes accept another order or spelling in `config`, but programs would still get the old file.
    if (isKept("config_file") && !isKept("config") && after.find("config")
        && memberText(parseMembers(document->text), "config") != memberText(after, "config"))
        return Problem{400, "file-mismatch", "`config` must have the values of the file.", "/config"};
    return std::nullopt;
}

std::vector<FileWarning> warningsOfFile(const ConfigFile &file, QByteArrayView schemaText)
{
    const auto source = parseSource(file.format, file.text);
    const ConfigValue schema = parseValue(schemaText);
    const std::span schemas = schema.type == ConfigValue::Type::Object ? std::span(&schema, 1) : schema.children;
    return source ? findWarnings(file, *source, schemas) : std::vector<FileWarning>();
}

std::vector<FileWarning> warningsOfFile(const ResourcePath &path, QByteArrayView text, QByteArrayView schemaText)
{
    const auto file = mayHaveFile(path, text) && !hasFileMismatch(text) ? configFileOf(text) : std::nullopt;
    return file ? warningsOfFile(*file, schemaText) : std::vector<FileWarning>();
}

bool keepsPatchesIgnored(QByteArrayView text, QByteArrayView stored)
{
    const ConfigValue before = topLevelMember(stored, "for").isNull() ? ConfigValue() : parseValue(stored);
    const ConfigValue after = ignoresPatches(before) ? parseValue(text) : ConfigValue();
    return ignoresPatches(after) && haveSameValues(before.at("for"), after.at("for"));
}

ApiRequest makeWriteRequest(const ResourcePath &path, const QByteArray &text, const QByteArray &etag,
                            QByteArrayView stored)
{
    ApiRequest request = etag.isEmpty() ? ApiRequest::create(path, text) : ApiRequest::replace(path, text, etag);
    if (mayHaveFile(path, text) && (!parseDocument(path, text, {}) || keepsPatchesIgnored(text, stored)))
        request.query.append({"restore", QByteArray("true")});
    return request;
}

} // namespace nesoi
