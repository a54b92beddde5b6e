// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArrayView>

#include <vector>

namespace nesoi
{

using Lines = std::vector<QByteArrayView>;

/// Returns the lines of a text without their line breaks. After a line break at the end, there is no further line.
[[nodiscard]] Lines splitLines(QByteArrayView text);

[[nodiscard]] inline QByteArrayView lineOf(const Lines &lines, int line)
{
    return lines[static_cast<size_t>(line)];
}

/// Consecutive lines of a text. The first line is 0.
struct LineRange {
    int begin = 0;
    int size = 0;

    [[nodiscard]] int end() const { return begin + size; }
    bool operator==(const LineRange &) const = default;
};

/// Lines of the old text that were replaced by lines of the new text. One of the ranges may be empty.
struct LineChange {
    LineRange before;
    LineRange after;

    bool operator==(const LineChange &) const = default;
};

/// Returns the changes in order, with at least one unchanged line between them. If a change can be described in several
/// ways, it chooses the most readable one: it begins with the line that has the smallest indentation and no closing
/// bracket. Two completely different texts with 30,000 lines each take half a second.
[[nodiscard]] std::vector<LineChange> diffLines(const Lines &before, const Lines &after);

/// Two lines that are shown side by side. −1: none on this side.
struct LinePair {
    int before;
    int after;

    bool operator==(const LinePair &) const = default;
};

/// Returns the lines of a change in pairs for display side by side. Similar lines form a pair.
[[nodiscard]] std::vector<LinePair> pairLines(const Lines &before, const Lines &after, const LineChange &change);

/// A range of bytes in a line.
struct ByteRange {
    qsizetype begin;
    qsizetype size;

    bool operator==(const ByteRange &) const = default;
};

/// The differences between two lines, in whole words, numbers and symbols.
struct WordDiff {
    std::vector<ByteRange> before;
    std::vector<ByteRange> after;
};

[[nodiscard]] WordDiff diffWords(QByteArrayView before, QByteArrayView after);

} // namespace nesoi
