// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/editing/excerpts.h"

#include "common/files/editing/editing.h"
#include "common/files/formats/parsers.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace nesoi
{

namespace
{

/// Removes the values of a file that have no bearing on some patches. The file must outlive it.
///
/// Keys are joined with dots, so that `a.b` meets `b` below `a`, as in applyFilePatch().
class ExcerptCutter
{
public:
    ExcerptCutter(const ConfigFile &file, std::span<const ConfigValue> patches)
        : m_file(file)
    {
        for (const ConfigValue &patch : patches)
            addKeys(patch, ".");
    }

    /// Returns whether the value must stay.
    bool cut(ConfigValue &value, const SourceEntry &entry, const std::string &key) const
    {
        const auto named = m_keys.lower_bound(key);
        const bool isNamed = named != m_keys.end() && named->starts_with(key);
        if ((isNamed && *named == key) || concernsOtherEntries(entry))
            return true;
        return cutChildren(value, entry, isNamed ? key : "-") || isNamed;
    }

private:
    void addKeys(const ConfigValue &patch, const std::string &key)
    {
        if (patch.type != ConfigValue::Type::Object || (patch.children.empty() && key != ".")) {
            m_keys.insert(key);
            return;
        }
        for (const ConfigValue &member : patch.children)
            addKeys(member, key + member.key + '.');
    }

    /// Returns true for anchors and aliases, variables, groups in braces, and what decides the escapes of properties.
    [[nodiscard]] bool concernsOtherEntries(const SourceEntry &entry) const
    {
        if (m_file.format == ConfigFormat::Yaml)
            return entry.form == SourceEntry::Form::Alias || entry.tagBegin < entry.valueBegin
                || std::ranges::count(entry.children, "<<", &SourceEntry::key) > 0;
        if (!hasOnlyStringValues(m_file.format) || entry.form == SourceEntry::Form::Block)
            return false;
        const std::string_view line = std::string_view(m_file.text).substr(entry.begin, entry.end - entry.begin);
        if (m_file.format == ConfigFormat::Properties)
            return std::ranges::any_of(line, [](unsigned char byte) { return byte >= 0x80; });
        return m_file.format == ConfigFormat::Env ? hasAnyOf(line, "$") : line.ends_with('{') || entry.key == "}";
    }

    bool cutChildren(ConfigValue &parent, const SourceEntry &entry, const std::string &key) const
    {
        std::vector<ConfigValue> &children = parent.children;
        const bool isObject = parent.type == ConfigValue::Type::Object;
        std::multimap<std::string_view, const SourceEntry *> entries;
        for (std::size_t i = 0; isObject && i < entry.children.size(); ++i)
            entries.emplace(entry.children[i].key, &entry.children[i]);
        std::vector<bool> stays(children.size(), true);
        for (std::size_t i = 0; i < children.size(); ++i) {
            ConfigValue &child = children[i];
            if (isObject && entries.count(child.key) == 1)
                stays[i] = cut(child, *entries.find(child.key)->second, key + child.key + '.');
            else if (!isObject && entry.children.size() == children.size())
                stays[i] = cut(child, entry.children[i], key) || entry.form == SourceEntry::Form::Documents;
        }
        // An edit may change how its neighbours are read, and new entries follow the first or the last one.
        std::vector<ConfigValue> kept;
        for (std::size_t i = 0; i < children.size(); ++i) {
            if (i == 0 || i + 1 == children.size() || stays[i - 1] || stays[i] || stays[i + 1])
                kept.push_back(std::move(children[i]));
        }
        children = std::move(kept);
        return std::ranges::count(stays, true) > 0;
    }

    const ConfigFile &m_file;
    std::set<std::string> m_keys; ///< Of the values that the patches replace, such as ".pool.max."
};

} // namespace

std::optional<ConfigFile> excerptFor(const ConfigFile &file, std::span<const ConfigValue> patches)
{
    const auto source = parseSource(file.format, file.text);
    if (!source)
        return std::nullopt;
    auto edited
        = editFile(file, [&](ConfigValue &values) { ExcerptCutter(file, patches).cut(values, source->outline, "."); });
    return edited ? std::optional(std::move(edited->file)) : std::nullopt;
}

void forEachExcerpt(const ConfigFile &file, std::span<const ConfigValue> patches, const VisitExcerpt &visit)
{
    // An excerpt costs as much as one patch. Many patches may name most keys together, so each half gets its own.
    const bool paysOff = patches.size() > 4 && file.text.size() > 512;
    if (const std::optional<ConfigFile> excerpt = paysOff ? excerptFor(file, patches) : std::nullopt) {
        forEachExcerpt(*excerpt, patches.first(patches.size() / 2), visit);
        forEachExcerpt(*excerpt, patches.subspan(patches.size() / 2), visit);
        return;
    }
    for (const ConfigValue &patch : patches)
        visit(patch, file);
}

} // namespace nesoi
