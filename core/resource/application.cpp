// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/application.h"

#include "common/api/warnings/filewarnings.h"
#include "common/files/formats/parsingcost.h"
#include "common/files/patches/patches.h"
#include "common/values/jsonsyntax.h"
#include "common/values/secretreferences.h"
#include "resource/folderchecks.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

constexpr QByteArrayView patchedLine = "\n    \"patched\": true,"; ///< The patchedFlag in a canonical text.

/// Returns the member `config_file` if it is Nesoi's.
std::optional<ConfigValue> markedFile(const CanonicalObject &object)
{
    const JsonMember *member = object.find("config_file");
    if (!member || !member->text.contains("\n    \"nesoi_file\": "))
        return std::nullopt;
    auto value = parseStrictJson(asStd(member->text));
    return value && hasFileMarker(*value) ? std::optional(*std::move(value)) : std::nullopt;
}

bool hasFolderMark(const CanonicalObject &object)
{
    const JsonMember *member = object.find("config_file");
    if (!member || !member->text.contains("\n    \"nesoi_folder\": "))
        return false;
    ConfigValue document{ConfigValue::Type::Object};
    document.set("config_file", parseJsonOrNull(asStd(member->text)));
    return isFolder(document);
}

Problem documentTooLarge()
{
    return {413, "body-too-large",
            "With its file and its indented values, an application may have at most 16 MiB: split the file, or store "
            "it with format=text."};
}

/// Lets the spelling follow the values of `for`, so that it keeps no value that a client has replaced or removed.
void updateSpelling(CanonicalObject &object, ConfigFormat format)
{
    if (!object.find(spellingMember))
        return;
    ConfigValue parts{ConfigValue::Type::Object};
    for (const char *key : {"for", spellingMember}) {
        if (const JsonMember *member = object.find(key))
            parts.set(key, parseJsonOrNull(asStd(member->text)));
    }
    if (const ConfigValue spelling = spellingOfPatches(patchesOf(parts), format); spelling.children.empty())
        object.remove(spellingMember);
    else
        object.set({spellingMember, JsonMember::Type::Object, toByteArray(indentJson(printCompact(spelling), 1))});
}

/// appliesPatches: false if `for` must stay ignored.
Result<Document, Problem> printWithFile(const ResourcePath &path, CanonicalObject &&object, const FileMembers &members,
                                        bool appliesPatches = true)
{
    JsonMember file = members.file;
    const JsonMember *patches = appliesPatches ? object.find("for") : nullptr;
    if (members.format == ConfigFormat::Folder && patches) {
        if (auto problem
            = tryFolderPatches(parseJsonOrNull(asStd(patches->text)), parseJsonOrNull(asStd(members.config.text))))
            return *std::move(problem);
    } else if (members.format != ConfigFormat::Json && patches && patches->type == JsonMember::Type::Object
               && patches->text != "{}") {
        if (members.format == ConfigFormat::Text)
            return Problem{400, "for-needs-json",
                           "`for` has patches, which cannot change a file of the format text: remove `for` from the "
                           "application, or use a format with keys."};
        file.text.insert(file.text.indexOf("\n    \"text\": "), patchedLine);
    }
    updateSpelling(object, members.format == ConfigFormat::Folder ? ConfigFormat::Json : members.format);
    object.set(members.config);
    object.set(std::move(file));
    Document document = printDocument(path, std::move(object));
    if (size_t(document.text.size()) > maxFileDocumentBytes)
        return documentTooLarge();
    document.parsedFile = members.parsed;
    return document;
}

/// Parses the member `config_file` of a request. config: null if the request has none.
Result<FileMembers, Problem> parseMarkedFile(const ConfigValue &member, const JsonMember *config,
                                             const DocumentLimits &limits)
{
    const auto file = ConfigFile::fromMember(member);
    if (!file)
        return Problem{.status = 400,
                       .type = "bad-file",
                       .detail = toByteArray(file.error().detail),
                       .pointer = "/config_file",
                       .subtype = file.error().isUnencodable ? "unencodable" : ""};
    if (auto problem = checkFileSize(*file, limits, "/config_file/text"))
        return *std::move(problem);
    auto parsed = parseFile(*file, limits);
    if (!parsed) {
        Problem problem = parsed.error();
        problem.pointer = problem.status == 503 ? nullptr : "/config_file/text";
        return problem;
    }
    if (config && !haveSameValues(parsed->source.values, *parseStrictJson(asStd(config->text))))
        return Problem{400, "file-mismatch",
                       "`config` differs from the values in `config_file`. To keep the file, change its `text` and "
                       "leave out `config`, or use `nesoi edit`. To discard the file, leave out `config_file`.",
                       "/config"};
    return makeFileMembers(*std::move(parsed), limits);
}

Result<Document, Problem> parseFolderDocument(const ResourcePath &path, CanonicalObject &&object,
                                              const DocumentLimits &limits)
{
    const auto valueOf = [&object](const char *key) {
        const JsonMember *member = object.find(key);
        return member ? parseJsonOrNull(asStd(member->text)) : ConfigValue();
    };
    auto members = makeFolderMembers(valueOf("config"), limits);
    if (auto problem = members ? parseFolderPatches(valueOf("for"), limits, *members) : members.error())
        return *std::move(problem);
    return printWithFile(path, std::move(object), *members);
}

/// Returns the size of a document as compact JSON, without what Nesoi adds, and without a file and its values.
qint64 countedSize(const CanonicalObject &object, bool hasFile)
{
    qint64 size = 1;
    for (const JsonMember &member : object.members) {
        const bool isOfFile = hasFile && (member.key == "config" || member.key == "config_file");
        if (!isOfFile && member.key != "updated_at")
            size += jsonString(member.key).size() + qint64(compactJsonSize(asStd(member.text))) + 2;
    }
    return size;
}

Problem jsonTooLarge(const DocumentLimits &limits)
{
    return {413, "body-too-large",
            "As compact JSON, an application may hold at most " + QByteArray::number(limits.maxJsonBytes)
                + " bytes: send less, or raise --max-body."};
}

/// Adds the way out for a user who has sent a bare file instead of a document.
Problem suggestFileRoute(Problem problem, const ResourcePath &path)
{
    if (problem.is("bad-json") || problem.is("not-an-object") || problem.is("missing-member"))
        problem.detail += " To store a configuration file as it is, send it to " + path.text() + "/config.";
    return problem;
}

/// Returns whether values are clearly within the limits of a document for nesting and indentation.
/// depth: the number of containers around them. indentation: counts its bytes.
bool isShallow(const ConfigValue &values, int depth, int maxDepth, qint64 &indentation)
{
    constexpr qint64 safeIndentation = 4 << 20;
    indentation += 2 * qint64(depth);
    const auto isShallowChild
        = [&](const ConfigValue &child) { return isShallow(child, depth + 1, maxDepth, indentation); };
    return depth < maxDepth && indentation < safeIndentation && std::ranges::all_of(values.children, isShallowChild);
}

/// Returns the canonical text of a member `config_file`, whose fields are sorted scalars.
QByteArray printFileMember(const ConfigValue &member)
{
    std::string text;
    text.reserve(member.at("text").text.size() * 3 / 2);
    for (const ConfigValue &field : member.children) {
        text += (text.empty() ? "{\n    \"" : ",\n    \"") + field.key + "\": ";
        if (field.type == ConfigValue::Type::String)
            appendJsonString(text, field.text);
        else
            text += field.text;
    }
    return toByteArray(text.append("\n  }"));
}

/// Returns a canonical text without `config` and the text of its file, which are most of it. Without a file, it
/// returns the whole text.
QByteArray withoutFileContent(std::string_view text)
{
    const size_t config = text.find("\n  \"config\": ");
    const size_t file = config < text.size() ? text.find("\n  \"", config + 1) : config;
    if (file >= text.size() || !text.substr(file).starts_with("\n  \"config_file\": {\n"))
        return toByteArray(text);
    const size_t line = text.find(",\n    \"text\": \"", text.find("\n    \"nesoi_file\": ", file));
    const size_t end = text.find("\n  }", file);
    if (line >= end || end >= text.size())
        return toByteArray(text);
    return toByteArray(text.substr(0, config)) + toByteArray(text.substr(file, line - file))
        + toByteArray(text.substr(end));
}

} // namespace

Result<Document, Problem> parseApplication(const ResourcePath &path, QByteArrayView body, const DocumentLimits &limits,
                                           const DocumentContext &)
{
    const bool isLarge = body.size() > limits.maxJsonBytes;
    const bool isLargeJson = isLarge && !mayHaveFileMark(body);
    constexpr qint64 roomForUpdatedAt = 64;
    if (isLargeJson && qint64(compactJsonSize(asStd(body))) - roomForUpdatedAt > limits.maxJsonBytes)
        return jsonTooLarge(limits); // Without the time and memory for parsing it.
    auto object = parseCanonicalObject(body, limits.maxDepth, path.traits().keyOrder);
    if (!object)
        return isLargeJson ? jsonTooLarge(limits) : suggestFileRoute(object.error(), path);
    const auto file = markedFile(*object);
    const bool hasFolder = hasFolderMark(*object);
    if (isLarge && countedSize(*object, file || hasFolder) > limits.maxJsonBytes)
        return jsonTooLarge(limits);
    const JsonMember *config = object->find("config");
    if (auto problem = checkName(*object, path))
        return config ? *problem : suggestFileRoute(*problem, path);
    if (hasFolder)
        return parseFolderDocument(path, *std::move(object), limits);
    if (config && (!file || limits.acceptsMismatch))
        return printDocument(path, *std::move(object));
    if (!file)
        return missingMember("config", "any JSON, such as {}");
    const auto members = parseMarkedFile(*file, config, limits);
    if (!members)
        return members.error();
    return printWithFile(path, *std::move(object), *members);
}

bool mayHaveFileMark(QByteArrayView json)
{
    return json.contains("nesoi_file") || json.contains("nesoi_folder");
}

ParseLimits fileParseLimits(const DocumentLimits &limits)
{
    return {.maxDepth = size_t(limits.maxDepth - 1), // The document is one level.
            .maxAliasBytes = std::min(size_t(limits.maxFileBytes), maxFileDocumentBytes)};
}

Result<ParsedFile, Problem> parseFile(ConfigFile file, const DocumentLimits &limits)
{
    if (file.text.size() > maxFileDocumentBytes)
        return documentTooLarge();
    const ParseLimits parseLimits = fileParseLimits(limits);
    Result<ParsedSource, SyntaxError> source = SyntaxError();
    const auto parse = [&] { source = parseForWarnings(file, parseLimits); };
    if (!limits.memory)
        parse();
    else if (auto problem = limits.memory->runWith(parsingCostOfFile(file.format, file.text, parseLimits), parse))
        return *std::move(problem);
    if (source)
        return ParsedFile{std::move(file), *std::move(source)};
    // Compat(0.3.0): The console matches ". Or name another format:".
    const std::string hint
        = "Or name another format: " + std::string(formatNames()) + ". format=text stores any file without parsing it.";
    const std::string place = std::string(formatName(file.format)) + " file at " + source.error().message();
    return Problem{.status = 400,
                   .type = "bad-syntax",
                   .detail = toByteArray("Correct the " + place + ". " + hint),
                   .facts = {.hint = hint}};
}

std::optional<Problem> checkFileSize(const ConfigFile &file, const DocumentLimits &limits, const char *pointer)
{
    if (std::ssize(file.bytes()) > limits.maxFileBytes)
        return Problem{413, "body-too-large",
                       "A file may have at most " + QByteArray::number(limits.maxFileBytes)
                           + " bytes: send less, or raise --max-body.",
                       pointer};
    return std::nullopt;
}

Result<FileMembers, Problem> makeFileMembers(ParsedFile &&parsed, const DocumentLimits &limits)
{
    const ConfigFile &file = parsed.file;
    const ConfigValue &values = parsed.source.values;
    const std::string compact = printCompact(values);
    FileMembers members{file.format,
                        {"config", JsonMember::Type::Object, {}},
                        {"config_file", JsonMember::Type::Object, printFileMember(file.toMemberForJson(compact))}};
    if (compact.size() + size_t(members.file.text.size()) > maxFileDocumentBytes)
        return documentTooLarge();
    if (qint64 indentation = 0; !values.children.empty() && isShallow(values, 1, limits.maxDepth, indentation)) {
        members.config.type = compact.starts_with('{') ? JsonMember::Type::Object : JsonMember::Type::Array;
        members.config.text = toByteArray(indentJson(compact, 1));
    } else { // The reader of all documents makes sure that this one can be sent back.
        const QByteArray json = R"({"config":)" + toByteArray(compact) + R"(,"config_file":)" + members.file.text + '}';
        auto object = parseCanonicalObject(json, limits.maxDepth, KeyOrder::Application);
        if (!object)
            return object.error();
        members.config = std::move(object->members[0]);
    }
    members.parsed = std::make_shared<const ParsedFile>(std::move(parsed));
    return members;
}

Result<FileMembers, Problem> parseFileMembers(ConfigFormat format, QByteArrayView bytes, const DocumentLimits &limits)
{
    auto parsed = parseFile(fileOfBytes(asStd(bytes), format), limits);
    if (!parsed)
        return parsed.error();
    if (format == ConfigFormat::Folder)
        return makeFolderMembers(parsed->source.values, limits);
    return makeFileMembers(*std::move(parsed), limits);
}

Result<Document, Problem> replaceConfigFile(const ResourcePath &path, QByteArrayView currentText,
                                            const FileMembers &members, bool keepsPatchesIgnored)
{
    const QByteArray others = withoutFileContent(currentText.isEmpty() ? "{}" : asStd(currentText));
    auto object = parseCanonicalObject(others, maxStoredDepth, KeyOrder::Kept);
    if (!object)
        return object.error();
    if (object->find("config_file") && !markedFile(*object) && !hasFolderMark(*object))
        return Problem{409, "conflict",
                       path.text()
                           + " has its own field named `config_file`, and Nesoi needs this name to store a file: "
                             "rename that field first."};
    object->set({"name", JsonMember::Type::String, jsonString(path.name())});
    keepsPatchesIgnored
        = keepsPatchesIgnored || (object->find("for") && ignoresPatches(parseJsonOrNull(asStd(currentText))));
    return printWithFile(path, *std::move(object), members, !keepsPatchesIgnored);
}

FilePatches filePatchesIn(QByteArrayView text)
{
    const ConfigValue document = text.contains(patchedLine) ? parseJsonOrNull(asStd(text)) : ConfigValue();
    const auto effective = effectiveFile(document);
    return effective && effective->file.format != ConfigFormat::Json
        ? FilePatches{effective->file.format, patchesOf(document)}
        : FilePatches();
}

bool differBesideConfiguration(QByteArrayView one, QByteArrayView other)
{
    using namespace std::string_view_literals;
    const auto otherMembers = [](QByteArrayView text) {
        auto object = parseCanonicalObject(text, maxStoredDepth);
        for (const std::string_view key : {"config"sv, "config_file"sv, "for"sv, std::string_view(spellingMember),
                                           "updated_at"sv, secretPinsMember}) {
            if (object)
                object->remove(QByteArrayView(key));
        }
        return object ? object->members : std::vector<JsonMember>();
    };
    return otherMembers(one) != otherMembers(other);
}

ApiWarnings takeWarnings(Document &application, QByteArrayView schemaText)
{
    const std::shared_ptr<const ParsedFile> parsed = std::exchange(application.parsedFile, nullptr);
    if (!parsed)
        return {};
    if (parsed->warnings)
        return *parsed->warnings;
    std::vector<ConfigValue> schemas;
    if (auto schema = parseConfig(ConfigFormat::Json, asStd(schemaText)))
        schemas.push_back(*std::move(schema));
    return toApiWarnings(findWarnings(parsed->file, parsed->source, schemas));
}

std::optional<EffectiveFile> storedFile(QByteArrayView text)
{
    const auto document = parseStrictJson(asStd(text));
    return document ? effectiveFile(*document) : std::nullopt;
}

bool hasFileMismatch(QByteArrayView text)
{
    const auto stored = text.contains("nesoi_file") ? storedFile(text) : std::nullopt;
    return stored && stored->source == EffectiveFile::Source::Mismatch;
}

} // namespace nesoi
