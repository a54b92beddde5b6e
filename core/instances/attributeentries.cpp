// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "instances/attributeentries.h"

#include "resource/canonicaljson.h"
#include "rollout/records/recordmembers.h"

#include <algorithm>

namespace nesoi
{

namespace
{

/// Returns the size of the entry with which a canonical text begins, including its comma.
size_t sizeOfFirstEntry(std::string_view text)
{
    const std::string_view line = text.substr(0, text.find('\n'));
    if (!line.ends_with('{') && !line.ends_with('['))
        return line.size();
    const size_t lastLine = text.find(line.ends_with('{') ? "\n    }" : "\n    ]");
    return lastLine == std::string_view::npos ? text.size() : std::min(text.find('\n', lastLine + 1), text.size());
}

} // namespace

void forEachEntryOf(const Record &host, const char *attribute, const VisitAttributeEntry &visit)
{
    constexpr std::string_view lineStart = "\n    ";
    constexpr std::string_view keyEnd = "\": ";
    std::string_view rest = asStd(nestedValueIn(host.body(), attribute));
    if (rest.empty())
        return;
    const bool isObject = rest.starts_with('{');
    rest.remove_prefix(1);
    while (rest.starts_with(lineStart)) {
        rest.remove_prefix(lineStart.size());
        std::string_view entry = rest.substr(0, sizeOfFirstEntry(rest));
        rest.remove_prefix(entry.size());
        entry.remove_suffix(entry.ends_with(',') ? 1 : 0);
        if (!isObject)
            visit({}, entry);
        else if (const size_t end = entry.find(keyEnd, 1); end != std::string_view::npos)
            visit(entry.substr(1, end - 1), entry.substr(end + keyEnd.size()));
    }
}

ConfigValue parseAttributeEntry(std::string_view value)
{
    constexpr qsizetype maxLines = 1000; // Each value has a line of its own.
    const bool isLong = !value.starts_with('"') && std::ranges::count(value, '\n') > maxLines;
    return isLong ? ConfigValue() : parseJsonOrNull(value);
}

std::optional<ConfigValue> entryOf(const Record &host, const char *attribute, std::string_view key)
{
    std::optional<ConfigValue> found;
    forEachEntryOf(host, attribute, [&](std::string_view name, std::string_view value) {
        if (name == key)
            found = parseAttributeEntry(value);
    });
    return found;
}

std::vector<ConfigValue> entriesOf(const Record &host, const char *attribute)
{
    std::vector<ConfigValue> entries;
    qsizetype linesLeft = 4096;
    forEachEntryOf(host, attribute, [&](std::string_view key, std::string_view value) {
        linesLeft -= 1 + std::ranges::count(value, '\n');
        if (linesLeft >= 0)
            entries.emplace_back(parseAttributeEntry(value)).key = key;
    });
    return entries;
}

std::vector<std::string> labelsOfInstance(const Record &host)
{
    std::vector<std::string> labels;
    forEachEntryOf(host, "labels", [&labels](std::string_view, std::string_view value) {
        if (value.starts_with('"'))
            labels.push_back(parseAttributeEntry(value).text);
    });
    return labels;
}

} // namespace nesoi
