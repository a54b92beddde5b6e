// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "undo/sequenceundo.h"

#include "common/files/differences/itemchanges.h"

#include <algorithm>
#include <functional>
#include <ranges>
#include <set>
#include <unordered_map>
#include <utility>

namespace nesoi::client
{

namespace
{

using UndoItems = std::vector<std::string_view>;
using UndoLines = UndoVersions<std::span<const std::string_view>>;

/// Items of the changed version that another version has replaced.
struct Hunk {
    ItemRange replaced;
    std::size_t size = 0; ///< The number of items that stand there instead
    bool isLater = false; ///< The other version is the current one, and not the one before.

    [[nodiscard]] bool grows() const { return size > replaced.size(); }
};

std::vector<ItemChange> diffItemsBackwards(const UndoItems &from, const UndoItems &to)
{
    std::vector<ItemChange> changes
        = diffItems({from.rbegin(), from.rend()}, {to.rbegin(), to.rend()}, DiffEffort::Limited);
    for (ItemChange &change : changes)
        change = {from.size() - change.beforeEnd, from.size() - change.before, to.size() - change.afterEnd,
                  to.size() - change.after};
    return changes;
}

/// Returns the hunks of both other versions in their order. Items that were replaced one for one have a hunk each.
std::vector<Hunk> findHunks(const UndoVersions<UndoItems> &items, bool isBackwards)
{
    std::vector<Hunk> hunks;
    for (const bool isLater : {false, true}) {
        const UndoItems &other = isLater ? items.current : items.before;
        for (const ItemChange &change : isBackwards ? diffItemsBackwards(items.changed, other)
                                                    : diffItems(items.changed, other, DiffEffort::Limited)) {
            const Hunk hunk{{change.before, change.beforeEnd}, change.afterEnd - change.after, isLater};
            if (hunk.size != hunk.replaced.size()) {
                hunks.push_back(hunk);
                continue;
            }
            for (std::size_t i = change.before; i < change.beforeEnd; ++i)
                hunks.push_back({{i, i + 1}, 1, isLater});
        }
    }
    std::ranges::stable_sort(hunks, {},
                             [](const Hunk &hunk) { return std::pair(hunk.replaced.begin, hunk.replaced.end); });
    return hunks;
}

/// Extends a chunk by the first hunk and all that overlap with it. Returns the other hunks.
std::span<const Hunk> fillChunk(UndoChunk &chunk, std::span<const Hunk> hunks)
{
    std::size_t endOfGrowth = 0;
    do {
        const Hunk &hunk = hunks.front();
        const std::size_t added = std::max(hunk.replaced.end, chunk.changed.end) - chunk.changed.end;
        for (ItemRange *range : {&chunk.before, &chunk.changed, &chunk.current})
            range->end += added;
        ItemRange &range = hunk.isLater ? chunk.current : chunk.before;
        range.end = range.end + hunk.size - hunk.replaced.size();
        if (hunk.grows())
            endOfGrowth = std::max(endOfGrowth, hunk.replaced.end + 1);
        hunks = hunks.subspan(1);
    } while (!hunks.empty()
             && (hunks.front().replaced.begin < chunk.changed.end
                 || (hunks.front().grows() && hunks.front().replaced.begin < endOfGrowth)));
    return hunks;
}

std::string joinedLines(std::span<const std::string_view> lines)
{
    return lines | std::views::join | std::ranges::to<std::string>();
}

/// text: ends with a line end, which each line keeps.
UndoItems linesWithEnds(std::string_view text)
{
    UndoItems lines;
    for (; !text.empty(); text.remove_prefix(lines.back().size()))
        lines.push_back(text.substr(0, text.find('\n') + 1));
    return lines;
}

std::string nameOfLines(const ItemRange &range, std::size_t lineCount)
{
    if (range.size() > 1)
        return "lines " + std::to_string(range.begin + 1) + " to " + std::to_string(range.end);
    return range.begin < lineCount ? "line " + std::to_string(range.begin + 1) : "the end of the file";
}

/// Returns the lines that the change has added, and that the current text still has as often.
std::unordered_map<std::string_view, UndoVersions<int>> findRemainingLines(const UndoLines &lines)
{
    std::unordered_map<std::string_view, UndoVersions<int>> counts;
    for (const std::string_view line : lines.before)
        ++counts[line].before;
    for (const std::string_view line : lines.changed)
        ++counts[line].changed;
    for (const std::string_view line : lines.current)
        ++counts[line].current;
    std::erase_if(counts, [](const auto &line) {
        return line.second.before >= line.second.changed || line.second.current < line.second.changed;
    });
    return counts;
}

/// Returns the words with which the new lines begin, but none of the old ones. These are often the names of settings.
std::set<std::string_view> findNewFirstWords(std::span<const std::string_view> old,
                                             std::span<const std::string_view> next)
{
    const auto firstWord = [](std::string_view line) {
        line.remove_prefix(line.find_first_not_of(" \t"));
        return line.substr(0, line.find_first_of(" \t\r\n=:;#/{}"));
    };
    std::set<std::string_view> words;
    for (const std::string_view line : next)
        words.insert(firstWord(line));
    for (const std::string_view line : old)
        words.erase(firstWord(line));
    words.erase("");
    return words;
}

/// Notices if a line would return right beside a later one for the same setting.
class RivalLines
{
public:
    /// Takes the chunks in their order. Returns whether this one has a rival among its changed neighbours.
    bool add(const UndoLines &part)
    {
        const bool isLater = std::ranges::equal(part.before, part.changed);
        if (std::ranges::equal(part.before, part.current)) {
            if (isLater)
                *this = {};
            return false;
        }
        std::set<std::string_view> words = findNewFirstWords(part.changed, isLater ? part.current : part.before);
        const bool hasRival = std::ranges::any_of(
            words, [&](std::string_view word) { return (isLater ? m_returning : m_later).contains(word); });
        (isLater ? m_later : m_returning).merge(words);
        return hasRival;
    }

private:
    std::set<std::string_view> m_returning;
    std::set<std::string_view> m_later;
};

Undone<std::string> undoInChunks(const UndoLines &lines, const std::vector<UndoChunk> &chunks)
{
    const auto remaining = findRemainingLines(lines);
    std::string text;
    UndoConflicts conflicts;
    RivalLines rivals;
    for (const UndoChunk &chunk : chunks) {
        const UndoLines part = itemsOfChunk(lines, chunk);
        const auto *chosen = part.choose(std::ranges::equal);
        // If a later change has moved the lines of the change, their old place only looks as if they were gone.
        const bool isMoved = chosen == &part.current && !std::ranges::equal(part.before, part.changed)
            && std::ranges::any_of(part.changed, [&](std::string_view line) { return remaining.contains(line); });
        if (rivals.add(part) || chosen == nullptr || isMoved)
            conflicts.push_back({nameOfLines(chunk.current, lines.current.size()), joinedLines(part.current)});
        else
            text += joinedLines(*chosen);
    }
    if (!conflicts.empty())
        return conflicts;
    return text;
}

bool lacksLastLineEnd(const std::string &text)
{
    return !text.empty() && !text.ends_with('\n');
}

} // namespace

std::vector<UndoChunk> alignVersions(const UndoVersions<std::vector<std::string_view>> &items, bool isBackwards)
{
    const std::vector<Hunk> hunks = findHunks(items, isBackwards);
    std::vector<UndoChunk> chunks;
    UndoChunk chunk;
    for (std::span<const Hunk> rest = hunks; !rest.empty() || chunk.changed.end < items.changed.size();) {
        const bool isCommon = rest.empty() || chunk.changed.end < rest.front().replaced.begin;
        chunk = chunk.map([isCommon](ItemRange last) { return ItemRange{last.end, last.end + (isCommon ? 1 : 0)}; });
        if (!isCommon)
            rest = fillChunk(chunk, rest);
        chunks.push_back(chunk);
    }
    return chunks;
}

Undone<std::string> undoInLines(const UndoVersions<std::string> &texts)
{
    if (const std::string *whole = texts.choose(std::equal_to()))
        return *whole;
    // The last line end is merged by itself. Otherwise an appended line would change the one before it.
    const UndoVersions<std::string> complete = texts.map([](const std::string &text) {
        return text + (!lacksLastLineEnd(text) ? "" : text.contains("\r\n") ? "\r\n" : "\n");
    });
    const UndoVersions<UndoItems> items = complete.map(linesWithEnds);
    const UndoLines lines{items.before, items.changed, items.current};
    Undone<std::string> text = undoInChunks(lines, alignVersions(items));
    if (!text)
        return text;
    // Among equal lines, the place of a change is a guess. The result must not depend on it.
    Undone<std::string> backwards = undoInChunks(lines, alignVersions(items, true));
    if (!backwards)
        return backwards;
    if (*text != *backwards)
        return UndoConflicts{{"lines that occur several times", {}}};
    const UndoVersions<bool> lacksEnd = texts.map(lacksLastLineEnd);
    if ((lacksEnd.before == lacksEnd.changed ? lacksEnd.current : lacksEnd.before) && !text->empty())
        text->resize(text->size() - (text->ends_with("\r\n") ? 2 : 1));
    return text;
}

} // namespace nesoi::client
