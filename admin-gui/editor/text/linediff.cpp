// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/text/linediff.h"

#include "common/files/differences/itemchanges.h"

#include <algorithm>
#include <string_view>

namespace nesoi
{

namespace
{

/// Returns the changes between lines, or between the words of two lines.
std::vector<LineChange> diffTexts(const Lines &before, const Lines &after)
{
    const auto itemsOf = [](const Lines &texts) {
        std::vector<std::string_view> items;
        items.reserve(texts.size());
        for (const QByteArrayView text : texts)
            items.emplace_back(text.begin(), text.end());
        return items;
    };
    const auto rangeOf = [](size_t begin, size_t end) {
        return LineRange{static_cast<int>(begin), static_cast<int>(end - begin)};
    };
    std::vector<LineChange> changes;
    for (const ItemChange &change : diffItems(itemsOf(before), itemsOf(after), DiffEffort::Full))
        changes.push_back({rangeOf(change.before, change.beforeEnd), rangeOf(change.after, change.afterEnd)});
    return changes;
}

// ---- Sliding: "a b [a b] c" and "a [b a] b c" describe the same insertion

qsizetype indentationOf(QByteArrayView line)
{
    const auto *const text = std::find_if(line.begin(), line.end(), [](char c) { return c != ' ' && c != '\t'; });
    return text - line.begin();
}

/// Returns the cost of a change that begins with this line. Lower costs are easier to read.
qsizetype costOfBeginning(QByteArrayView line)
{
    const qsizetype indentation = indentationOf(line);
    const bool closes = indentation == line.size() || line[indentation] == '}' || line[indentation] == ']';
    return 2 * indentation + (closes ? 3 : 0);
}

/// Moves an insertion or removal to the equivalent place that is easiest to read. If several are equally good, chooses
/// the lowest. roomAbove, roomBelow: unchanged lines around the change.
void slide(LineChange &change, const Lines &lines, LineRange LineChange::*side, int roomAbove, int roomBelow)
{
    const LineRange range = change.*side;
    const auto areEndsEqual
        = [&](int by) { return lineOf(lines, range.begin + by) == lineOf(lines, range.end() + by); };
    int lowest = 0;
    while (lowest < roomBelow && areEndsEqual(lowest))
        ++lowest;
    int highest = 0;
    while (-highest < roomAbove && areEndsEqual(highest - 1))
        --highest;
    const auto cost = [&](int by) { return costOfBeginning(lineOf(lines, range.begin + by)); };
    int best = lowest;
    for (int by = lowest - 1; by >= highest; --by) {
        if (cost(by) < cost(best))
            best = by;
    }
    change.before.begin += best;
    change.after.begin += best;
}

void slideAll(std::vector<LineChange> &changes, const Lines &before, const Lines &after)
{
    for (size_t i = 0; i < changes.size(); ++i) {
        LineChange &change = changes[i];
        if (change.before.size > 0 && change.after.size > 0)
            continue;
        // At least one line must remain between two changes.
        const int above = i > 0 ? change.before.begin - changes[i - 1].before.end() - 1 : change.before.begin;
        const int below = i + 1 < changes.size() ? changes[i + 1].before.begin - change.before.end() - 1
                                                 : static_cast<int>(before.size()) - change.before.end();
        if (change.after.size > 0)
            slide(change, after, &LineChange::after, above, below);
        else
            slide(change, before, &LineChange::before, above, below);
    }
}

// ---- Similar lines

/// Returns the similarity of two lines, from 0 (nothing in common) to 1 (equal except for white space at the ends).
double similarity(QByteArrayView one, QByteArrayView other)
{
    one = one.trimmed();
    other = other.trimmed();
    if (one.isEmpty() || other.isEmpty())
        return one.size() == other.size() ? 1 : 0;
    const auto [first, second] = std::mismatch(one.begin(), one.end(), other.begin(), other.end());
    const auto [last, secondLast] = std::mismatch(one.rbegin(), std::make_reverse_iterator(first), other.rbegin(),
                                                  std::make_reverse_iterator(second));
    const auto common = (first - one.begin()) + (last - one.rbegin());
    return 2.0 * static_cast<double>(common) / static_cast<double>(one.size() + other.size());
}

constexpr double minSimilarity = 0.5;
// Maximum number of line pairs. If a change has more, its lines are paired in their order.
constexpr int maxComparisons = 4096;

/// Returns the pairs of similar lines whose sum of similarities is highest, by dynamic programming.
std::vector<LinePair> findSimilarLines(const Lines &before, const Lines &after, const LineChange &change)
{
    std::vector<double> sums(static_cast<size_t>((change.before.size + 1) * (change.after.size + 1)));
    const auto best = [&](int b, int a) -> double & {
        return sums[static_cast<size_t>((b - change.before.begin) * (change.after.size + 1) + a - change.after.begin)];
    };
    const auto matched = [&](int b, int a) {
        const double similar = similarity(lineOf(before, b), lineOf(after, a));
        return similar >= minSimilarity ? similar + best(b + 1, a + 1) : -1;
    };
    for (int b = change.before.end() - 1; b >= change.before.begin; --b) {
        for (int a = change.after.end() - 1; a >= change.after.begin; --a)
            best(b, a) = std::max({best(b + 1, a), best(b, a + 1), matched(b, a)});
    }
    std::vector<LinePair> pairs;
    for (int b = change.before.begin, a = change.after.begin; b < change.before.end() && a < change.after.end();) {
        if (best(b, a) <= matched(b, a))
            pairs.push_back({b++, a++});
        else
            ++(best(b, a) <= best(b + 1, a) ? b : a);
    }
    return pairs;
}

// ---- Words

bool isWordCharacter(char c)
{
    return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_'
        || static_cast<uchar>(c) >= 0x80;
}

std::vector<QByteArrayView> wordsOf(QByteArrayView line)
{
    std::vector<QByteArrayView> words;
    for (qsizetype i = 0; i < line.size();) {
        qsizetype end = i + 1;
        while (end < line.size() && isWordCharacter(line[i]) && isWordCharacter(line[end]))
            ++end;
        words.push_back(line.sliced(i, end - i));
        i = end;
    }
    return words;
}

void append(std::vector<ByteRange> &ranges, const std::vector<QByteArrayView> &words, const LineRange &range,
            QByteArrayView line)
{
    if (range.size == 0)
        return;
    const auto word = [&](int index) { return words[static_cast<size_t>(index)]; };
    const char *const begin = word(range.begin).begin();
    const char *const end = word(range.end() - 1).end();
    ranges.push_back({begin - line.begin(), end - begin});
}

} // namespace

Lines splitLines(QByteArrayView text)
{
    Lines lines;
    qsizetype begin = 0;
    while (begin < text.size()) {
        const qsizetype found = text.indexOf('\n', begin);
        const qsizetype end = found < 0 ? text.size() : found;
        lines.push_back(text.sliced(begin, end - begin));
        begin = end + 1;
    }
    return lines;
}

std::vector<LineChange> diffLines(const Lines &before, const Lines &after)
{
    std::vector<LineChange> changes = diffTexts(before, after);
    slideAll(changes, before, after);
    return changes;
}

std::vector<LinePair> pairLines(const Lines &before, const Lines &after, const LineChange &change)
{
    const bool isSmall = static_cast<qint64>(change.before.size) * change.after.size <= maxComparisons;
    std::vector<LinePair> similar = isSmall ? findSimilarLines(before, after, change) : std::vector<LinePair>();
    similar.push_back({change.before.end(), change.after.end()});
    std::vector<LinePair> pairs;
    LinePair next{change.before.begin, change.after.begin};
    for (const LinePair &end : similar) {
        // The removed and added lines between two similar ones share their rows, to save space.
        while (next != end)
            pairs.push_back(
                {next.before < end.before ? next.before++ : -1, next.after < end.after ? next.after++ : -1});
        pairs.push_back({next.before++, next.after++});
    }
    pairs.pop_back();
    return pairs;
}

WordDiff diffWords(QByteArrayView before, QByteArrayView after)
{
    const std::vector<QByteArrayView> beforeWords = wordsOf(before);
    const std::vector<QByteArrayView> afterWords = wordsOf(after);
    WordDiff diff;
    for (const LineChange &change : diffTexts(beforeWords, afterWords)) {
        append(diff.before, beforeWords, change.before, before);
        append(diff.after, afterWords, change.after, after);
    }
    return diff;
}

} // namespace nesoi
