// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/formats/parsingcost.h"

#include "common/files/formats/yamlsource.h"

#include <algorithm>
#include <map>
#include <string>
#include <vector>

namespace nesoi
{

namespace
{

constexpr std::int64_t copiesOfText = 3;
constexpr std::int64_t bytesPerJsonValue = 170;
// These two include the addresses that a growing vector has not filled yet, because `ulimit -d` counts them.
constexpr std::int64_t bytesPerFileValue = 600;
constexpr std::int64_t bytesPerTomlValue = 1000;

std::int64_t countAnyOf(std::string_view text, std::string_view characters)
{
    std::int64_t count = 0;
    for (const char character : characters)
        count += std::ranges::count(text, character);
    return count;
}

/// Returns how many keys and values the aliases of a YAML text copy, as far as it is valid.
std::int64_t countCopiedYamlNodes(std::string_view text, const ParseLimits &limits)
{
    struct Collection {
        std::string anchor;
        std::int64_t nodesBefore;
    };
    const auto most = std::int64_t(limits.maxAliasBytes / 2); // Each needs a character and a comma.
    const auto nameOf = [](const yaml_char_t *anchor) {
        // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast): libyaml's characters are unsigned.
        return std::string(anchor ? reinterpret_cast<const char *>(anchor) : "");
    };
    const YamlSource source(text, limits);
    YamlReader reader(source.adapted());
    std::vector<Collection> open;
    std::map<std::string, std::int64_t> sizes; // Of the anchored collections
    std::int64_t written = 0;
    std::int64_t copied = 0;
    for (yaml_event_t event{}; copied < most && open.size() <= limits.maxDepth
         && yaml_parser_parse(reader.parser(), &event) && event.type != YAML_NO_EVENT;
         yaml_event_delete(&event)) {
        ++written;
        if (event.type == YAML_SEQUENCE_START_EVENT || event.type == YAML_MAPPING_START_EVENT) {
            open.push_back({nameOf(event.data.mapping_start.anchor), written + copied}); // The same place in both
        } else if (event.type == YAML_SEQUENCE_END_EVENT || event.type == YAML_MAPPING_END_EVENT) {
            sizes[open.back().anchor] = written + copied - open.back().nodesBefore;
            open.pop_back();
        } else if (event.type == YAML_ALIAS_EVENT) {
            copied += sizes[nameOf(event.data.alias.anchor)];
        }
    }
    return std::min(copied, most);
}

} // namespace

std::int64_t parsingCostOfJson(std::int64_t bytes, std::int64_t values)
{
    return copiesOfText * bytes + bytesPerJsonValue * values;
}

std::int64_t parsingCostOfFile(ConfigFormat format, std::string_view text, const ParseLimits &limits)
{
    const std::int64_t ofText = copiesOfText * std::ssize(text);
    if (format == ConfigFormat::Text)
        return ofText;
    if (format == ConfigFormat::Json || format == ConfigFormat::Folder)
        return parsingCostOfJson(std::ssize(text), countAnyOf(text, ",[{"));
    if (hasOnlyStringValues(format))
        return ofText + bytesPerFileValue * countAnyOf(text, format == ConfigFormat::Ini ? "\n\r[" : "\n\r");
    if (format == ConfigFormat::Toml)
        return ofText + bytesPerTomlValue * countAnyOf(text, "=,[.");
    const bool mayHaveAliases = text.contains('&') && text.contains('*');
    return ofText + bytesPerFileValue * countAnyOf(text, "\n\r,[{")
        + (mayHaveAliases ? bytesPerJsonValue * countCopiedYamlNodes(text, limits) : 0);
}

} // namespace nesoi
