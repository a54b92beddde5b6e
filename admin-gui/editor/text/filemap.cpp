// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/text/filemap.h"

#include <algorithm>
#include <string_view>

namespace nesoi
{

FileMap::FileMap(const VersionPair &versions, VersionPair::Side side)
    : plain(splitLines(versions.configuration(side).plain))
    , masked(splitLines(versions.configuration(side).masked))
    , lines(plain.size())
{
    const ParsedVersion &version = versions.version(side);
    const ConfigValue *values = version.document.find("config");
    if (!values || plain.empty() || version.file->format == ConfigFormat::Text)
        return;
    for (const QByteArrayView &line : splitLines(QByteArrayView(version.file->text)))
        m_lineBegins.push_back(static_cast<size_t>(line.data() - version.file->text.data()));
    addPlaces(*values, version.outline, false);
    if (hasBrackets(values))
        giveToLayout(values);
}

const FileMap::Place &FileMap::placeOf(const ConfigValue *value) const
{
    static const Place none;
    const auto found = m_places.find(value);
    return found == m_places.end() ? none : found->second;
}

bool FileMap::isRepeated(const ConfigValue *value) const
{
    return placeOf(value).entries.size() > 1 && !isCollection(*value);
}

bool FileMap::hasBrackets(const ConfigValue *value) const
{
    return std::ranges::count(placeOf(value).entries, SourceEntry::Form::Flow, &SourceEntry::form) > 0;
}

LineRange FileMap::rangeOf(const ConfigValue *value) const
{
    return placeOf(value).entries.empty() ? LineRange() : rangeOf(*placeOf(value).entries.front());
}

std::set<size_t> FileMap::linesOf(const ConfigValue *value) const
{
    std::set<size_t> found;
    for (const SourceEntry *entry : placeOf(value).entries)
        collectLines(*entry, found);
    return found;
}

bool FileMap::hasMaskedOwnLines(const ConfigValue *value) const
{
    return !placeOf(value).isInBrackets
        && std::ranges::any_of(linesOf(value), [this](size_t line) { return plain[line] != masked[line]; });
}

bool FileMap::hasSecretComment(size_t line) const
{
    const QByteArrayView rest = restOf(line);
    return (rest.contains('#') || rest.contains('/')) && !masked[line].endsWith(rest);
}

void FileMap::giveToChange(const ConfigValue *value, int change)
{
    for (const size_t index : linesOf(value)) {
        Line &line = lines[index];
        if (placeOf(value).isInBrackets)
            line.hasChangedValue = true;
        else
            line.owner = line.owner < 0 ? change : layoutOwner;
    }
}

void FileMap::giveToLayout(const ConfigValue *value)
{
    for (const size_t line : linesOf(value)) {
        const QByteArrayView rest = restOf(line).trimmed();
        if (lines[line].valuesEnd > 0 || !(rest.startsWith("//") || rest.startsWith('#')))
            lines[line].owner = layoutOwner;
    }
}

void FileMap::giveToHeading(const ConfigValue *value)
{
    for (const SourceEntry *entry : placeOf(value).entries) {
        if (entry->form == SourceEntry::Form::Block && entry->keyEnd > entry->begin)
            lines[lineAt(entry->begin)].owner = headingOwner;
    }
}

void FileMap::markRepeated(const ConfigValue &value, const std::string &key)
{
    for (const SourceEntry *entry : placeOf(&value).entries)
        lines[lineAt(entry->begin)].repeatedKey = key;
}

size_t FileMap::lineAt(size_t offset) const
{
    return static_cast<size_t>(std::ranges::upper_bound(m_lineBegins, offset) - m_lineBegins.begin()) - 1;
}

LineRange FileMap::rangeOf(const SourceEntry &entry) const
{
    const size_t first = lineAt(entry.begin);
    return {int(first), int(lineAt(std::max(entry.end, entry.begin + 1) - 1) + 1 - first)};
}

QByteArrayView FileMap::restOf(size_t line) const
{
    return plain[line].sliced(qsizetype(std::min(lines[line].valuesEnd, size_t(plain[line].size()))));
}

void FileMap::collectLines(const SourceEntry &entry, std::set<size_t> &found) const
{
    const LineRange range = entry.form == SourceEntry::Form::Implied ? LineRange() : rangeOf(entry);
    for (int line = range.begin; line < range.end(); ++line)
        found.insert(size_t(line));
    for (const SourceEntry &child : entry.children)
        collectLines(child, found);
}

void FileMap::addPlaces(const ConfigValue &value, const SourceEntry &entry, bool isInBrackets)
{
    Place &place = m_places[&value];
    place.entries.push_back(&entry);
    place.isInBrackets = isInBrackets;
    const LineRange range = isCollection(value) ? LineRange() : rangeOf(entry);
    for (auto line = size_t(range.begin); line < size_t(range.end()); ++line)
        lines[line].valuesEnd = std::max(lines[line].valuesEnd, entry.end - m_lineBegins[line]);
    const bool isList = value.type == ConfigValue::Type::Array;
    std::unordered_map<std::string_view, const ConfigValue *> members;
    for (const ConfigValue &member : value.children)
        members.emplace(member.key, &member);
    for (size_t i = 0; i < entry.children.size(); ++i) {
        const SourceEntry &child = entry.children[i];
        if (const ConfigValue *part = isList && i < value.children.size() ? &value.children[i] : members[child.key])
            addPlaces(*part, child, isInBrackets || entry.form == SourceEntry::Form::Flow);
    }
}

} // namespace nesoi
