// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "undo/fileundo.h"

#include "common/files/editing/editing.h"
#include "common/files/formats/outline.h"
#include "common/text/encoding.h"
#include "undo/sequenceundo.h"
#include "undo/valueundo.h"

#include <algorithm>
#include <cstddef>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <utility>

namespace nesoi::client
{

namespace
{

std::ptrdiff_t countRepeatedKeys(const SourceEntry &entry)
{
    std::ptrdiff_t count = 0;
    std::set<std::string_view> keys;
    for (const SourceEntry &child : entry.children) {
        const bool isRepeated = !child.key.empty() && child.children.empty() && !keys.insert(child.key).second;
        count += countRepeatedKeys(child) + (isRepeated ? 1 : 0);
    }
    return count;
}

void removeSpelling(ConfigValue &value)
{
    value.spelling.clear();
    std::ranges::for_each(value.children, removeSpelling);
}

Undone<std::string> textWithValues(const ConfigFile &file, const ConfigValue &values)
{
    Result<EditedFile, EditError> edited = editFile(file, [&values](ConfigValue &old) { old = values; });
    if (!edited)
        return UndoConflicts{{edited.error().key.empty() ? "the layout of the file" : edited.error().key, {}}};
    return std::move(edited->file.text);
}

/// Returns a text with the wanted values, in which the comments and the layout of the change are taken back, too.
Undone<std::string> undoInLayout(const UndoVersions<ConfigFile> &files, const UndoVersions<ParsedSource> &sources,
                                 const ConfigValue &wanted)
{
    // A key that a later change has brought back in another line must not return a second time.
    const auto repeated = sources.map([](const ParsedSource &source) { return countRepeatedKeys(source.outline); });
    const std::ptrdiff_t maxRepeated
        = repeated.current + std::max<std::ptrdiff_t>(repeated.before - repeated.changed, 0);
    const auto isRight = [&](const std::string &text) {
        const auto source = parseSource(files.current.format, text);
        return source && haveSameValues(source->values, wanted) && countRepeatedKeys(source->outline) <= maxRepeated;
    };
    Undone<std::string> byLines = undoInLines(files.map([](const ConfigFile &file) { return file.text; }));
    if (byLines && isRight(*byLines))
        return byLines;
    if (byLines && areWrittenAlike(&wanted, &sources.current.values)
        && !areWrittenAlike(&sources.before.values, &sources.changed.values))
        return files.current.text; // The keys have returned in other lines.

    // Keys can share a line, and a comma can belong to a neighbour. So the values are written into both later versions
    // first. What then still differs from the version before is the rest of the change, such as its comments.
    const Undone<std::string> changed = textWithValues(files.changed, sources.before.values);
    const Undone<std::string> current = textWithValues(files.current, wanted);
    if (!changed || !current)
        return !byLines ? byLines : !changed ? changed : current;
    Undone<std::string> text = undoInLines({files.before.text, *changed, *current});
    if (text && isRight(*text))
        return text;
    if (!byLines)
        return byLines;
    return UndoConflicts{{"the layout of the file", {}}};
}

/// files: their formats have keys.
Undone<std::string> undoInKeys(const UndoVersions<ConfigFile> &files, std::span<const ConfigValue> schemas,
                               std::string_view path)
{
    auto parsed = files.map([](const ConfigFile &file) { return parseSource(file.format, file.text); });
    if (!parsed.before || !parsed.changed || !parsed.current)
        return UndoConflicts{{"a file that is not valid", files.current.text}};
    UndoVersions<ParsedSource> sources{*std::move(parsed.before), *std::move(parsed.changed),
                                       *std::move(parsed.current)};
    const bool isConverted = files.current.format != files.changed.format;
    Secrets secrets;
    for (ParsedSource *source : {&sources.before, &sources.changed, &sources.current}) {
        if (isConverted)
            removeSpelling(source->values);
        secrets.findInConfig(source->values, schemas, {}, path);
    }
    const UndoValues values = sources.map([](const ParsedSource &source) { // An empty file of YAML is null.
        return source.values.type != ConfigValue::Type::Null ? &source.values : nullptr;
    });
    const Undone<std::optional<ConfigValue>> undone = undoInValues(values, secrets);
    if (!undone)
        return undone.error();
    const ConfigValue wanted = undone->value_or(ConfigValue());
    return isConverted ? textWithValues(files.current, wanted) : undoInLayout(files, sources, wanted);
}

} // namespace

Undone<ConfigFile> undoInFile(const UndoVersions<ConfigFile> &files, std::span<const ConfigValue> schemas,
                              std::string_view path)
{
    if (const ConfigFile *whole = files.choose(std::equal_to()))
        return *whole;
    const ConfigFormat format = files.current.format;
    const bool isText = format == ConfigFormat::Text;
    if (files.before.format != files.changed.format)
        return UndoConflicts{{"the file that it has converted to another format", files.current.text}};
    if (isText != (files.changed.format == ConfigFormat::Text))
        return UndoConflicts{{"the format of the file", files.current.text}};
    Undone<std::string> text = isText ? undoInLines(files.map([](const ConfigFile &file) { return file.text; }))
                                      : undoInKeys(files, schemas, path);
    if (!text)
        return text.error();
    const UndoVersions<Encoding> encodings = files.map([](const ConfigFile &file) { return file.encoding; });
    const Encoding *encoding = encodings.choose(std::equal_to());
    const auto bytes = encoding != nullptr ? encodeText(*text, *encoding) : std::nullopt;
    if (!bytes || decodeText(*bytes).text != *text)
        return UndoConflicts{{"the encoding of the file", std::string(encodingName(encodings.current))}};
    return ConfigFile{format, *encoding, *std::move(text)};
}

} // namespace nesoi::client
