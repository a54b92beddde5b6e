// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/differences.h"

#include "config/configfile.h"
#include "config/difference.h"
#include "config/encoding.h"
#include "config/secrets.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <optional>

namespace nesoi
{

namespace
{

constexpr std::size_t maxShownCharacters = 160; ///< Of one value or line
constexpr std::size_t shownContext = 40; ///< Characters before the first difference of a shortened value

/// Returns whether a character controls the terminal or the direction of text, or is invisible.
bool needsEscape(char32_t c)
{
    return (c < 0x20 && c != '\t') || (c >= 0x7f && c <= 0xa0) || (c >= 0x200b && c <= 0x200f)
        || (c >= 0x2028 && c <= 0x202e) || (c >= 0x2060 && c <= 0x2069) || c == 0xfeff;
}

/// Returns a text for the terminal. If it is too long, returns the part where it begins to differ from the other one.
std::string shownPart(std::string_view text, std::string_view other = {})
{
    const std::u32string characters = toUtf32(text);
    const std::u32string others = toUtf32(other);
    const auto same = static_cast<std::size_t>(std::ranges::mismatch(characters, others).in1 - characters.begin());
    const bool isLong = characters.size() > maxShownCharacters;
    const std::size_t begin = isLong && text != other && same > 2 * shownContext ? same - shownContext : 0;
    std::string shown = begin > 0 ? "…" : "";
    for (const char32_t character : characters.substr(begin, maxShownCharacters)) {
        if (needsEscape(character)) {
            std::array<char, 16> escape{};
            std::snprintf(escape.data(), escape.size(), "\\u%04x", static_cast<unsigned>(character));
            shown += escape.data();
        } else {
            appendUtf8(shown, character);
        }
    }
    if (begin + maxShownCharacters < characters.size())
        shown += "…";
    return isLong ? shown + " (" + std::to_string(characters.size()) + " characters)" : shown;
}

/// prefix: stands before each key.
void appendDifferences(std::vector<std::string> &lines, const std::vector<ConfigDifference> &differences,
                       const std::string &prefix = {})
{
    for (const ConfigDifference &difference : differences) {
        const std::string key = prefix + shownPart(difference.key);
        const std::string before = shownPart(difference.before.value_or(""), difference.after.value_or(""));
        const std::string after = shownPart(difference.after.value_or(""), difference.before.value_or(""))
            + (difference.before == difference.after ? " (a secret differs)" : "");
        const auto append = [&](const std::string &place, const std::string &text) {
            std::string line = key;
            line.append(key.empty() || place.empty() ? "" : ", ").append(place);
            lines.push_back(line.append(line.empty() ? "" : ": ").append(text));
        };
        if (difference.lineBefore > 0)
            append("line " + std::to_string(difference.lineBefore), "- " + before);
        if (difference.lineAfter > 0)
            append("line " + std::to_string(difference.lineAfter), "+ " + after);
        if (difference.lineBefore > 0 || difference.lineAfter > 0)
            continue;
        if (difference.before && difference.after)
            append({}, std::string(before).append(" → ").append(after));
        else
            append({}, difference.after ? "added " + after : "removed " + before);
    }
}

/// Returns the members of a document that are neither its configuration nor set by the node.
ConfigValue otherMembersOf(const ConfigValue &document)
{
    ConfigValue others{ConfigValue::Type::Object};
    for (const ConfigValue &member : document.children) {
        const bool isFile = member.key == "config_file" && hasFileMarker(member);
        if (!isFile && member.key != "config" && member.key != "updated_at" && member.key != "name")
            others.children.push_back(member);
    }
    return others;
}

bool areTextsWithSameLines(const ConfigFile &before, const ConfigFile &after)
{
    return before.format == ConfigFormat::Text && after.format == ConfigFormat::Text
        && linesOfText(before.text) == linesOfText(after.text);
}

/// Describes what differs between two files, apart from their values.
void appendFileDifferences(std::vector<std::string> &lines, const EffectiveFile &before, const EffectiveFile &after)
{
    const auto append = [&lines](std::string what, std::string_view from, std::string_view to) {
        if (from != to)
            lines.push_back(what.append(" changes from ").append(from).append(" to ").append(to).append("."));
    };
    const auto lineEnds
        = [](const ConfigFile &file) { return file.text.find("\r\n") == std::string::npos ? "LF" : "CRLF"; };
    append("The format", formatName(before.file.format), formatName(after.file.format));
    append("The encoding", encodingName(before.file.encoding), encodingName(after.file.encoding));
    append("The line ending", lineEnds(before.file), lineEnds(after.file));
    if (lines.empty() && before.file.text != after.file.text)
        lines.emplace_back("Only comments or layout differ.");
}

/// Removes what toml++ quotes of a file. The other parsers quote nothing.
std::string withoutQuotedText(std::string cause)
{
    cause = cause.substr(0, cause.find(", saw"));
    const std::size_t first = cause.find('\'');
    if (first != std::string::npos && cause.substr(0, first).find("expected") == std::string::npos)
        cause.replace(first, cause.rfind('\'') + 1 - first, secretMask);
    return cause;
}

} // namespace

std::vector<std::string> describeDifferences(const ConfigValue &before, const ConfigValue &after,
                                             const DifferenceOptions &options)
{
    const ConfigValue othersBefore = otherMembersOf(before);
    const ConfigValue othersAfter = otherMembersOf(after);
    Secrets found;
    for (const ConfigValue *document : {&before, &after, &othersBefore, &othersAfter})
        found.findInApplication(*document, options.schemas);
    const Secrets *secrets = options.showsSecrets ? nullptr : &found;

    std::vector<std::string> lines;
    const std::optional<EffectiveFile> fileBefore = effectiveFile(before);
    const std::optional<EffectiveFile> fileAfter = effectiveFile(after);
    if (!fileBefore || !fileAfter || !areTextsWithSameLines(fileBefore->file, fileAfter->file))
        appendDifferences(lines, findDifferences(before.find("config"), after.find("config"), secrets));
    if (fileBefore && fileAfter)
        appendFileDifferences(lines, *fileBefore, *fileAfter);
    appendDifferences(lines, findDifferences(&othersBefore, &othersAfter, secrets),
                      fileBefore || fileAfter ? "(document) " : "");
    return lines;
}

std::vector<std::string> describeSchemaDifferences(const ConfigValue &before, const ConfigValue &after,
                                                   bool showsSecrets)
{
    Secrets secrets;
    secrets.findInSchema(before);
    secrets.findInSchema(after);
    const auto present
        = [](const ConfigValue &schema) { return schema.type == ConfigValue::Type::Null ? nullptr : &schema; };
    std::vector<std::string> lines;
    appendDifferences(lines, findDifferences(present(before), present(after), showsSecrets ? nullptr : &secrets));
    return lines;
}

Result<ConfigValue, Error> withConfigFile(ConfigValue document, std::string_view bytes, ConfigFormat format)
{
    DecodedText decoded = decodeText(bytes);
    Result<ConfigValue, SyntaxError> config = parseConfig(format, decoded.text);
    if (!config) {
        SyntaxError error = config.error();
        if (format == ConfigFormat::Toml)
            error.cause = withoutQuotedText(error.cause);
        return Error{error.message() + '.'};
    }
    ConfigValue file = ConfigFile{format, decoded.encoding, std::move(decoded.text)}.toMember(*config);
    document.type = ConfigValue::Type::Object;
    document.set("config", *std::move(config));
    document.set("config_file", std::move(file));
    return document;
}

} // namespace nesoi
