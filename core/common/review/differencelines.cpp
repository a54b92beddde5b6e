// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/review/differencelines.h"

#include "common/files/differences/difference.h"
#include "common/files/differences/filecomparison.h"
#include "common/files/formats/configfile.h"
#include "common/files/formats/folder.h"
#include "common/files/masking/secrets.h"
#include "common/files/patches/instanceconfig.h"
#include "common/files/patches/patches.h"
#include "common/review/patchdifferences.h"
#include "common/review/pinchanges.h"
#include "common/text/encoding.h"
#include "common/text/printable.h"

#include <algorithm>
#include <iterator>
#include <optional>

namespace nesoi
{

namespace
{

constexpr std::size_t maxShownCharacters = 160; ///< Of one value or line, unless more of it differs
constexpr std::size_t shownContext = 40; ///< Characters around the differences of a shortened value

/// Returns whether a character controls the terminal or the direction of text, or is invisible.
bool needsEscape(char32_t c)
{
    return (c < 0x20 && c != '\t') || (c >= 0x7f && c <= 0xa0) || (c >= 0x200b && c <= 0x200d)
        || (c >= 0x2060 && c <= 0x2065) || c == 0xfeff || reordersLine(c);
}

} // namespace

void DifferenceLine::prepend(const std::string &outerPlace)
{
    text.insert(0, outerPlace + ": ");
    if (hasValue())
        place.insert(0, place.empty() ? outerPlace : outerPlace + ": ");
}

std::vector<std::string> textsOf(DifferenceLines lines)
{
    std::vector<std::string> texts;
    texts.reserve(lines.size());
    for (DifferenceLine &line : lines)
        texts.push_back(std::move(line.text));
    return texts;
}

ConfigValue unknownSchema()
{
    return parseJsonOrNull(R"({"additionalProperties": {"writeOnly": true}, "items": {"writeOnly": true}})");
}

std::string shownPart(std::string_view text, std::string_view other)
{
    const std::u32string characters = toUtf32(text);
    const std::u32string others = toUtf32(other);
    const auto same = static_cast<std::size_t>(std::ranges::mismatch(characters, others).in1 - characters.begin());
    const auto differencesEnd = static_cast<std::size_t>(
        characters.rend()
        - std::mismatch(characters.rbegin(), characters.rend(), others.rbegin(), others.rend()).first);
    const bool isLong = characters.size() > maxShownCharacters;
    const std::size_t begin = isLong && text != other && same > 2 * shownContext ? same - shownContext : 0;
    const std::size_t end = std::max(begin + maxShownCharacters, differencesEnd + shownContext);
    std::string shown = begin > 0 ? "…" : "";
    for (const char32_t character : characters.substr(begin, end - begin)) {
        if (needsEscape(character))
            shown += escapeCharacter(character);
        else
            appendUtf8(shown, character);
    }
    if (end < characters.size())
        shown += "…";
    return begin > 0 || end < characters.size() ? shown + " (" + std::to_string(characters.size()) + " characters)"
                                                : shown;
}

void appendDifferences(DifferenceLines &lines, const std::vector<ConfigDifference> &differences,
                       const std::string &prefix)
{
    for (const ConfigDifference &difference : differences) {
        const std::string key = prefix + shownPart(difference.key);
        const std::string before = shownPart(difference.before.value_or(""), difference.after.value_or(""));
        const std::string after = shownPart(difference.after.value_or(""), difference.before.value_or(""))
            + (difference.before == difference.after ? " (a secret differs)"
                   : difference.changesSecret        ? " (a secret differs, too)"
                                                     : "");
        const auto append = [&](std::size_t number, DifferenceLine line) {
            line.place = key;
            if (number > 0)
                line.place.append(key.empty() ? "line " : ", line ").append(std::to_string(number));
            if (!line.place.empty())
                line.text.insert(0, line.place + ": ");
            lines.push_back(std::move(line));
        };
        if (difference.lineBefore > 0)
            append(difference.lineBefore, {.text = "- " + before, .before = before});
        if (difference.lineAfter > 0)
            append(difference.lineAfter, {.text = "+ " + after, .after = after});
        if (difference.lineBefore > 0 || difference.lineAfter > 0)
            continue;
        if (difference.before && difference.after)
            append(0, {.text = std::string(before).append(" → ").append(after), .before = before, .after = after});
        else if (difference.after)
            append(0, {.text = "added " + after, .after = after});
        else
            append(0, {.text = "removed " + before, .before = before});
    }
}

namespace
{

/// Returns the members of a document that are neither its configuration nor set by the node.
ConfigValue otherMembersOf(const ConfigValue &document)
{
    ConfigValue others{ConfigValue::Type::Object};
    for (const ConfigValue &member : document.children) {
        const bool isFile = member.key == "config_file" && hasFileMarker(member);
        if (!isFile && !isPinsMember(member) && member.key != "config" && member.key != "updated_at"
            && member.key != "name")
            others.children.push_back(member);
    }
    return others;
}

std::string_view nameOfLineEnds(const ConfigFile &file)
{
    const LineEnds ends = lineEndsOf(file.text);
    return ends == LineEnds::Mixed ? "mixed" : ends == LineEnds::CrLf ? "CRLF" : "LF";
}

/// Describes what differs between two files, apart from their values and lines.
void appendFileDifferences(DifferenceLines &lines, const FileComparison &comparison, const ConfigFile &before,
                           const ConfigFile &after)
{
    const auto append = [&lines](std::string what, std::string_view from, std::string_view to) {
        lines.emplace_back(what.append(" changes from ").append(from).append(" to ").append(to).append("."));
    };
    if (comparison.changesFormat)
        append("The format", formatName(before.format), formatName(after.format));
    if (comparison.changesEncoding)
        append("The encoding", encodingName(before.encoding), encodingName(after.encoding));
    if (comparison.changesLineEnds)
        append("The line ending", nameOfLineEnds(before), nameOfLineEnds(after));
    if (comparison.changesLastLineEnd)
        lines.emplace_back(std::string("The line break at the end is ")
                           + (after.text.ends_with('\n') ? "added." : "removed."));
    if (comparison.isEmpty() && before.text != after.text)
        lines.emplace_back("Only comments or layout differ.");
}

/// Appends all that differs between two files, or only their values if the options say so and both have keys.
void appendComparison(DifferenceLines &lines, const FileComparison &comparison, const std::optional<ConfigFile> &before,
                      const std::optional<ConfigFile> &after, const DifferenceOptions &options)
{
    const auto hasKeys = [](const std::optional<ConfigFile> &file) {
        return !file || (file->format != ConfigFormat::Text && parseConfig(file->format, file->text));
    };
    appendDifferences(lines, comparison.values);
    if (options.comparesOnlyValues && hasKeys(before) && hasKeys(after))
        return;
    appendDifferences(lines, comparison.lines);
    if (before && after)
        appendFileDifferences(lines, comparison, *before, *after);
}

/// keyBytes: the length of the key of its parent.
std::int64_t costOfValue(const ConfigValue &value, std::int64_t keyBytes)
{
    constexpr std::int64_t bytesPerDifference = 600;
    keyBytes += std::ssize(value.key) + 4;
    std::int64_t cost = (1 + std::ranges::count(value.text, '\n')) * (bytesPerDifference + 3 * keyBytes);
    for (const ConfigValue &child : value.children)
        cost += costOfValue(child, keyBytes);
    return cost;
}

/// Returns whether appendPatchDifferences() tells all about `for`.
bool hasOnlyActivePatches(const ConfigValue &document)
{
    return document.find("for") == nullptr
        || (document.at("for").type == ConfigValue::Type::Object && !ignoresPatches(document));
}

} // namespace

void appendFolderDifferences(DifferenceLines &lines, const std::vector<ChangedFile> &files,
                             std::string_view application, const DifferenceOptions &options)
{
    for (const auto &[path, before, after] : files) {
        const FileMasking masking{.schemas = options.schemas, .application = application, .path = path};
        const FileComparison comparison = compareFiles(before ? &*before : nullptr, after ? &*after : nullptr,
                                                       options.showsSecrets ? nullptr : &masking);
        const std::size_t first = lines.size();
        if (!before || !after)
            lines.emplace_back(after ? "The file is added." : "The file is removed.");
        appendComparison(lines, comparison, before, after, options);
        const std::string shownPath = shownPart(path);
        for (std::size_t i = first; i < lines.size(); ++i)
            lines[i].prepend(shownPath);
    }
}

DifferenceLines describeDifferences(const ConfigValue &before, const ConfigValue &after,
                                    const DifferenceOptions &options)
{
    ConfigValue othersBefore = otherMembersOf(before);
    ConfigValue othersAfter = otherMembersOf(after);
    Secrets found;
    for (const ConfigValue *document : {&before, &after})
        found.findInApplication(*document, options.schemas);
    const Secrets *secrets = options.showsSecrets ? nullptr : &found;

    DifferenceLines lines;
    const ConfigComparison comparison = compareConfigs(before, after, !options.showsSecrets, options.schemas);
    appendComparison(lines, comparison.files, comparison.before, comparison.after, options);
    appendFolderDifferences(lines, comparison.folder, (after.find("name") != nullptr ? after : before).at("name").text,
                            options);
    if (comparison.hasContradiction)
        lines.emplace_back("Warning: in one of the two versions, `config` has other values than the file. Its schema "
                           "was checked only against `config`.");
    appendDifferences(lines, comparison.config, "(config) ");
    const bool hasPatches
        = after.find("config") != nullptr && (before.find("for") != nullptr || after.find("for") != nullptr);
    const bool showsPatches = hasPatches && appendPatchDifferences(lines, before, after, options, found);
    for (ConfigValue *others : {&othersBefore, &othersAfter}) {
        if (showsPatches && hasOnlyActivePatches(before) && hasOnlyActivePatches(after)) {
            others->remove("for");
            others->remove(spellingMember);
        }
        if ((isFolder(before) || isFolder(after)) && others->find("config_file") == nullptr)
            others->set("config_file", folderMark()); // So the mark itself is no difference.
        found.findInApplication(*others, options.schemas);
    }
    std::ranges::move(describePinChanges(before, after), std::back_inserter(lines));
    appendDifferences(lines, findDifferences(&othersBefore, &othersAfter, secrets),
                      before.find("config") != nullptr || after.find("config") != nullptr ? "(document) " : "");
    return lines;
}

std::int64_t costOfDifferences(const ConfigValue &document)
{
    const std::vector<ConfigValue> &patches = document.at("for").children;
    // Each difference of `config` can list all patches, until there are too many to compare them one by one.
    constexpr std::int64_t maxCostOfLists = std::int64_t{256} << 20;
    std::int64_t cost = costOfValue(document, 0)
        + std::min(std::ssize(patches) * (costOfValue(document.at("config"), 0) / 10), maxCostOfLists);
    if (!isFolder(document))
        return cost;
    cost += costOfValue(withParsedFiles(document.at("config")), 0);
    for (const ConfigValue &patch : patches)
        cost += costOfValue(withParsedFiles(patch), 0);
    return cost;
}

std::vector<std::string> describeInstanceDifferences(const ConfigValue &before, const ConfigValue &after,
                                                     const PatchCombination &patches, const DifferenceOptions &options)
{
    FileMasking masking{.schemas = options.schemas};
    masking.application = after.at("name").text;
    std::vector<ConfigFile> files;
    std::vector<ConfigValue> pins;
    for (const ConfigValue *document : {&before, &after}) {
        masking.known.findInApplication(*document, options.schemas);
        InstanceConfig config = InstanceConfig::of(*document);
        if (const std::optional<std::string> cause = config.applyPatches(findPatches(*document, patches)))
            return {"The differences are unknown. " + printable(*cause)};
        files.push_back(std::move(config.file));
        ConfigValue &pinned = pins.emplace_back(ConfigValue::Type::Object);
        pinned.set("config", config.values);
        pinned.set("config_file", isFolder(*document) ? folderMark() : ConfigValue());
        pinned.set(std::string(secretPinsMember), document->at(secretPinsMember));
    }
    if (isFolder(before) != isFolder(after))
        return {"One version is a folder, and the other one is a single file."};
    DifferenceLines lines;
    if (isFolder(after)) {
        appendFolderDifferences(lines, findChangedFiles(pins.front().at("config"), pins.back().at("config")),
                                masking.application, options);
    } else {
        const FileComparison comparison
            = compareFiles(&files.front(), &files.back(), options.showsSecrets ? nullptr : &masking);
        appendDifferences(lines, comparison.values);
        appendDifferences(lines, comparison.lines);
        appendFileDifferences(lines, comparison, files.front(), files.back());
    }
    std::ranges::move(describePinChanges(pins.front(), pins.back()), std::back_inserter(lines));
    return textsOf(std::move(lines));
}

std::vector<std::string> describeSchemaDifferences(const ConfigValue &before, const ConfigValue &after,
                                                   bool showsSecrets)
{
    Secrets secrets;
    secrets.findInSchema(before);
    secrets.findInSchema(after);
    const auto present
        = [](const ConfigValue &schema) { return schema.type == ConfigValue::Type::Null ? nullptr : &schema; };
    DifferenceLines lines;
    appendDifferences(lines, findDifferences(present(before), present(after), showsSecrets ? nullptr : &secrets));
    return textsOf(std::move(lines));
}

} // namespace nesoi
