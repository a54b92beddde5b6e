// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/files/formats/yamloutline.h"

#include "common/files/formats/parsers.h"

#include <yaml.h>

#include <algorithm>

namespace nesoi
{

namespace
{

/// Returns the end of a scalar with | or >, without the line ends after it. With +, empty lines belong to it.
size_t endOfBlockScalar(std::string_view text, size_t begin, size_t end)
{
    const std::string_view scalar = text.substr(begin, end - begin);
    if (!scalar.substr(0, scalar.find_first_of(" \t\r\n")).contains('+'))
        return begin + scalar.find_last_not_of("\r\n") + 1;
    return end - (scalar.ends_with("\r\n") ? 2 : scalar.ends_with('\n') || scalar.ends_with('\r') ? 1 : 0);
}

} // namespace

YamlProperties yamlPropertiesIn(std::string_view text, size_t begin, size_t end)
{
    text = text.substr(0, end);
    YamlProperties properties{.end = begin};
    for (size_t i = begin; i < end && (text[i] == '&' || text[i] == '!');
         i = skipSpaceAndComments(text, properties.end)) {
        properties.end = std::min(text.find_first_of(" \t\r\n", i), end);
        (text[i] == '&' ? properties.anchor : properties.tag) = text.substr(i, properties.end - i);
    }
    return properties;
}

std::string_view beginYamlEntry(SourceEntry &entry, const yaml_event_t &event, std::string_view text, size_t begin,
                                size_t end)
{
    using Form = SourceEntry::Form;
    entry.begin = entry.keyEnd = entry.tagBegin = entry.valueBegin = begin;
    entry.end = end;
    if (event.type == YAML_ALIAS_EVENT) {
        entry.form = Form::Alias;
        return {};
    }
    if (event.type == YAML_SCALAR_EVENT) {
        if (event.data.scalar.style == YAML_PLAIN_SCALAR_STYLE && !event.data.scalar.anchor && !event.data.scalar.tag)
            return {};
        const YamlProperties properties = yamlPropertiesIn(text, begin, end);
        entry.valueBegin = skipSpaceAndComments(text.substr(0, end), properties.end);
        if (event.data.scalar.style == YAML_LITERAL_SCALAR_STYLE || event.data.scalar.style == YAML_FOLDED_SCALAR_STYLE)
            entry.end = endOfBlockScalar(text, entry.valueBegin, end);
        return properties.tag;
    }
    entry.isList = event.type == YAML_SEQUENCE_START_EVENT;
    const bool isFlow = entry.isList ? event.data.sequence_start.style == YAML_FLOW_SEQUENCE_STYLE
                                     : event.data.mapping_start.style == YAML_FLOW_MAPPING_STYLE;
    const bool hasBracket = isFlow && end > begin && (text[end - 1] == '[' || text[end - 1] == '{');
    entry.form = hasBracket ? Form::Flow : isFlow ? Form::Implied : Form::Block;
    // The event of a list that is not indented includes the first dash.
    const bool hasDash = !isFlow && entry.isList && text.substr(end, 1) != "-";
    entry.valueBegin = entry.end = std::max(begin, hasBracket || hasDash ? end - 1 : end);
    return yamlPropertiesIn(text, begin, entry.valueBegin).tag;
}

void finishYamlEntry(SourceEntry &collection, const SourceEntry &key, std::string_view text)
{
    SourceEntry &value = collection.children.back();
    if (!collection.isList) {
        value.begin = key.tagBegin;
        value.keyEnd = key.end;
    } else if (collection.form == SourceEntry::Form::Block) {
        value.begin = std::min(skipSpaceAndComments(text, collection.end), value.tagBegin - 1);
        value.keyEnd = value.begin + 1;
    }
    collection.end = value.end;
}

void finishYamlOutline(SourceEntry &outline, std::string_view text)
{
    const size_t end = text.size();
    if (outline.children.empty())
        outline = {.begin = end, .keyEnd = end, .tagBegin = end, .valueBegin = end, .end = end};
    else if (outline.children.size() == 1)
        outline = SourceEntry(std::move(outline.children.front()));
    else
        outline = {
            .form = SourceEntry::Form::Documents, .isList = true, .end = end, .children = std::move(outline.children)};
}

} // namespace nesoi
