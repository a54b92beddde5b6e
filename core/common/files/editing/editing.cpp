// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/editing/editing.h"

#include "common/files/differences/difference.h"
#include "common/files/editing/entryplan.h"
#include "common/files/editing/filepatch.h"
#include "common/files/editing/rewriter.h"
#include "common/files/editing/variableorder.h"
#include "common/files/formats/parsers.h"
#include "common/text/encoding.h"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

namespace nesoi
{

namespace
{

/// Returns what the values of a format can be.
std::string_view valuesOfFormat(ConfigFormat format)
{
    switch (format) {
    case ConfigFormat::Toml:
        return "A file in TOML is a table, and has no null.";
    case ConfigFormat::Properties:
        return "A properties file has only keys with strings. For a nested value, use a key with dots.";
    case ConfigFormat::Env:
        return "An env file has only variables with strings, and their names have no blanks, quotes, = or #.";
    case ConfigFormat::Ini:
        return "An INI file has only sections and keys with strings, and no escapes for special characters.";
    default:
        return "A text has no keys. Store it as a whole, or in a format that has keys.";
    }
}

EditError editError(ConfigFormat format, EditError::Cause cause, std::string key)
{
    using Cause = EditError::Cause;
    const std::string subject = key.empty() ? "the change" : '`' + abbreviate(key) + '`';
    std::string detail = "Cannot write " + subject + " into the file. ";
    if (cause == Cause::Unsupported)
        detail += valuesOfFormat(format);
    else if (cause == Cause::Unencodable)
        detail += "The file's encoding cannot represent it. Store the file as UTF-8 first.";
    else if (cause == Cause::Repeated)
        detail += "The key occurs several times, and programs may read each of them. Edit the file instead.";
    else if (cause == Cause::Shared)
        detail = "The change conflicts with an anchor of the file" + (key.empty() ? "" : ", which " + subject + " uses")
            + ". Edit the file instead, or change all values that share the anchor.";
    else if (cause == Cause::Documents)
        detail += "It would add or remove documents (---). Edit the file, or change a value in one of its documents.";
    else
        detail += "It would not be read back as it was meant. Edit the file instead.";
    return {cause, std::move(key), std::move(detail)};
}

std::string keyOfChild(const std::string &key, const ConfigValue &parent, const ConfigValue &child)
{
    return parent.type == ConfigValue::Type::Object ? keyOfMember(key, child.key, true)
                                                    : key + '[' + std::to_string(&child - parent.children.data()) + ']';
}

bool isSupported(ConfigFormat format, ConfigValue::Type type, size_t depth)
{
    using Type = ConfigValue::Type;
    if (format == ConfigFormat::Json || format == ConfigFormat::Yaml)
        return true;
    if (depth == 0)
        return type == (format == ConfigFormat::Text ? Type::String : Type::Object);
    if (type == Type::Null)
        return format == ConfigFormat::Env || format == ConfigFormat::Ini;
    return format == ConfigFormat::Toml || type == Type::String
        || (format == ConfigFormat::Ini && type == Type::Object && depth == 1);
}

/// Makes strings of numbers and booleans where the format has only those. Returns the path to the first value that the
/// format cannot have, innermost first; nothing if there is none.
std::vector<const ConfigValue *> fitToFormat(ConfigFormat format, ConfigValue &value, size_t depth)
{
    using Type = ConfigValue::Type;
    if (hasOnlyStringValues(format) && (value.type == Type::Number || value.type == Type::Boolean))
        value.type = Type::String;
    if (!isSupported(format, value.type, depth))
        return {&value};
    for (ConfigValue &child : value.children) {
        if (auto path = fitToFormat(format, child, depth + 1); !path.empty()) {
            path.push_back(&value);
            return path;
        }
    }
    return {};
}

/// Returns the key of the first wanted value that was read differently.
std::string firstWrongKey(const ConfigValue &read, const ConfigValue &wanted)
{
    Secrets secrets;
    secrets.findInConfig(read);
    secrets.findInConfig(wanted);
    const std::vector<ConfigDifference> differences = findDifferences(&read, &wanted, &secrets);
    return differences.empty() ? "" : differences.front().key;
}

bool hasAlias(const SourceEntry &entry)
{
    return entry.form == SourceEntry::Form::Alias || std::ranges::any_of(entry.children, hasAlias);
}

/// Returns the most bytes that a new line may repeat from an entry: its indentation, and in TOML its key or header.
size_t widestLead(const ConfigFile &file, const SourceEntry &entry)
{
    const size_t begin = std::string_view(file.text).substr(0, entry.begin).find_last_not_of(" \t\f-?:") + 1;
    size_t widest = (file.format == ConfigFormat::Toml && !entry.children.empty() ? entry.keyEnd : entry.begin) - begin;
    for (const SourceEntry &child : entry.children)
        widest = std::max(widest, widestLead(file, child));
    return widest;
}

/// Returns how much indentation it could take to write a value. Its input does not bound this: it is a product.
size_t mostIndentation(const ConfigValue &value, size_t lead)
{
    size_t bytes = lead * (1 + size_t(std::ranges::count(value.text, '\n')));
    for (const ConfigValue &child : value.children)
        bytes += mostIndentation(child, lead + 8);
    return bytes;
}

Result<EditedFile, EditError> rewriteFile(const ConfigFile &file, const ParsedSource &source, const ConfigValue &wanted,
                                          const ParseLimits &limits, const WriterOptions &options)
{
    using Cause = EditError::Cause;
    ConfigFile edited{file.format, file.encoding, wanted.text};
    if (file.format != ConfigFormat::Text) {
        auto text = Rewriter(file, source.outline, options).rewrite(source.outline, source.values, wanted);
        if (!text)
            return editError(file.format, text.error().cause, text.error().key);
        edited.text = *std::move(text);
    }
    // Nesoi must also recognize the encoding if the file is stored again.
    if (file.encoding != Encoding::Utf8) {
        const auto bytes = encodeText(edited.text, file.encoding);
        if (!bytes || decodeText(*bytes).text != edited.text)
            return editError(file.format, Cause::Unencodable, firstWrongKey(source.values, wanted));
    }
    auto read = parseSource(file.format, edited.text, limits);
    if (read && (isAsWanted(read->values, wanted) || haveSameValues(read->values, wanted)))
        return EditedFile{std::move(edited), *std::move(read)};
    EditError error = editError(file.format, hasAlias(source.outline) ? Cause::Shared : Cause::Layout,
                                read ? firstWrongKey(read->values, wanted) : "");
    if (!read && error.cause == Cause::Layout)
        error.detail = "The file would be invalid after the change: " + read.error().cause + '.';
    return error;
}

EditError invalidFile(const SyntaxError &error)
{
    return {EditError::Cause::InvalidFile, {}, "The file is invalid in " + error.message() + '.'};
}

/// Keeps only the difference between a written null and a missing value.
void forgetSpelling(ConfigValue &value)
{
    value.spelling = value.type == ConfigValue::Type::Null && !value.spelling.empty() ? "null" : "";
    std::ranges::for_each(value.children, forgetSpelling);
}

void spellAsCompactJson(ConfigValue &value)
{
    value.line = 1;
    value.spelling = value.type == ConfigValue::Type::Null ? "null" : "";
    std::ranges::for_each(value.children, spellAsCompactJson);
}

size_t sizeOfFirstDocument(const ConfigFile &file)
{
    return file.format == ConfigFormat::Properties ? endOfFirstPropertiesDocument(file.text) : file.text.size();
}

void collectPlainKeys(const SourceEntry &entry, std::string_view text, std::set<std::string, std::less<>> &keys)
{
    if (!entry.key.empty() && text.substr(entry.begin, entry.keyEnd - entry.begin) == entry.key)
        keys.insert(entry.key);
    for (const SourceEntry &child : entry.children)
        collectPlainKeys(child, text, keys);
}

/// Returns the documents of a file that are not empty.
std::vector<ConfigValue *> documentsOf(ConfigValue &values, const SourceEntry &outline)
{
    std::vector<ConfigValue *> documents{&values};
    if (outline.form == SourceEntry::Form::Documents) {
        documents.clear();
        for (ConfigValue &document : values.children)
            documents.push_back(&document);
    }
    std::erase_if(documents, [](const ConfigValue *document) { return document->type == ConfigValue::Type::Null; });
    return documents;
}

Result<EditedFile, EditError> editSource(const ConfigFile &file, ParsedSource source, ConfigValue wanted,
                                         const ParseLimits &limits, WriterOptions options = {})
{
    if (const auto path = fitToFormat(file.format, wanted, 0); !path.empty()) {
        std::string key;
        for (size_t i = path.size() - 1; i > 0; --i)
            key = keyOfChild(key, *path[i], *path[i - 1]);
        return editError(file.format, EditError::Cause::Unsupported, key);
    }
    if (isAsWanted(source.values, wanted))
        return EditedFile{file, std::move(source)};
    if (mostIndentation(wanted, widestLead(file, source.outline)) > 2 * maxFileDocumentBytes + 16 * file.text.size())
        return EditError{.detail
                         = "The file has too many values for the depth of its indentation. Store it as a whole."};
    auto edited = rewriteFile(file, source, wanted, limits, options);
    if (edited || file.format != ConfigFormat::Yaml)
        return edited;
    options.allowsBlockScalars = false;
    return rewriteFile(file, source, wanted, limits, options);
}

} // namespace

Result<EditedFile, EditError> editFile(const ConfigFile &file, const std::function<void(ConfigValue &)> &change,
                                       const ParseLimits &limits)
{
    auto source = parseSource(file.format, file.text, limits);
    if (!source)
        return invalidFile(source.error());
    ConfigValue wanted = source->values;
    change(wanted);
    return editSource(file, *std::move(source), std::move(wanted), limits);
}

Result<ConfigFile, EditError> mergeFiles(const ConfigFile &base, const ConfigFile &patch)
{
    if (base.format == ConfigFormat::Text || patch.format == ConfigFormat::Text)
        return patch;
    const Result<FilePatch, EditError> changes = FilePatch::read(patch, base.format);
    return changes ? changes->writeInto(base) : changes.error();
}

Result<FilePatch, EditError> FilePatch::read(const ConfigFile &file, ConfigFormat target)
{
    auto changes = parseSource(file.format, file.text);
    if (!changes)
        return invalidFile(changes.error());
    if (file.format != target)
        forgetSpelling(changes->values);
    const auto patches = documentsOf(changes->values, changes->outline);
    if (patches.size() > 1 || sizeOfFirstDocument(file) < file.text.size())
        return EditError{EditError::Cause::Documents,
                         {},
                         "A file with several documents (---) cannot patch another one. Give it a single document, or "
                         "remove the earlier file."};
    FilePatch patch{file.format, patches.empty() ? ConfigValue() : std::move(*patches.front()),
                    std::move(changes->outline)};
    if (file.format == ConfigFormat::Yaml && target == ConfigFormat::Yaml)
        collectPlainKeys(patch.outline, file.text, patch.plainKeys);
    return patch;
}

FilePatch FilePatch::ofJson(ConfigValue values)
{
    spellAsCompactJson(values);
    return {.values = std::move(values)};
}

Result<ConfigFile, EditError> FilePatch::writeInto(const ConfigFile &base) const
{
    const ConfigFile first{base.format, base.encoding, base.text.substr(0, sizeOfFirstDocument(base))};
    auto source = parseSource(base.format, first.text);
    if (!source)
        return invalidFile(source.error());
    if (values.type == ConfigValue::Type::Null)
        return base;
    ConfigValue wanted = source->values;
    const auto targets = documentsOf(wanted, source->outline);
    ConfigValue &target = !targets.empty() ? *targets.front()
        : wanted.children.empty()          ? wanted
                                           : wanted.children.front();
    if (auto error = applyFilePatch({base.format, target, source->outline}, *this))
        return *std::move(error);
    auto edited = editSource(first, *source, std::move(wanted), {}, {.plainKeys = plainKeys});
    if (!edited)
        return edited.error();
    if (base.format == ConfigFormat::Env)
        return withVariablesInOrder(*edited, source->values, values);
    edited->file.text += base.text.substr(first.text.size());
    return std::move(edited->file);
}

} // namespace nesoi
