// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/text/fileblocks.h"

#include "config/difference.h"
#include "resource/canonicaljson.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// The lines of a file, and the key that each of them sets.
struct KeyedLines {
    KeyedLines(const VersionPair &versions, VersionPair::Side side)
        : plain(splitLines(versions.configuration(side).plain))
        , masked(splitLines(versions.configuration(side).masked))
        , keys(plain.size())
    {
        if (const ConfigValue *values = versions.version(side).document.find("config"))
            keyTexts = keysOfLines(*values, versions.masker().secrets());
        for (const auto &[line, key] : keyTexts) {
            if (line > 0 && line <= keys.size())
                keys[line - 1] = QByteArrayView(key);
        }
    }

    Lines plain;
    Lines masked;
    Lines keys; ///< Empty for a line that sets none.
    std::map<size_t, std::string> keyTexts;
};

struct KeyedLine {
    bool exists = false;
    QByteArrayView plain{};
    QByteArrayView masked{};
    QByteArrayView key{};
};

KeyedLine keyedLineOf(const KeyedLines &file, int line)
{
    const auto index = static_cast<size_t>(line);
    return {true, file.plain[index], file.masked[index], file.keys[index]};
}

QByteArrayView withoutComma(QByteArrayView line)
{
    const QByteArrayView text = line.trimmed();
    return text.endsWith(',') ? text.chopped(1) : text;
}

QByteArrayView valueOfLine(QByteArrayView line)
{
    const auto *separator = std::ranges::find_if(line, [](char c) { return c == '=' || c == ':'; });
    const bool isItem = separator == line.end() || QByteArrayView(separator, line.end()).startsWith("://");
    return withoutComma(isItem ? line : QByteArrayView(separator + 1, line.end()));
}

/// Collects the lines that differ in blocks.
struct BlockBuilder {
    /// Appends a line to one side of a block.
    void append(const KeyedLine &line, QString &plain, QString &masked, LineRange &range) const
    {
        if (!line.exists)
            return;
        for (const auto &[text, part] : {std::pair(&plain, line.plain), std::pair(&masked, line.masked)}) {
            if (range.size == 0)
                *text = u""_s; // An empty line is not null.
            else
                *text += u'\n';
            *text += QString::fromUtf8(isValue ? valueOfLine(part) : part);
        }
        ++range.size;
    }

    void add(const KeyedLine &before, const KeyedLine &after)
    {
        const bool isPair = before.exists && after.exists;
        const bool isSame = isPair && withoutComma(before.plain) == withoutComma(after.plain);
        const bool isSecret = !isSame && (before.plain != before.masked || after.plain != after.masked);
        const KeyedLine &line = after.exists ? after : before;
        // A comma that is added or removed belongs to the lines after it.
        const bool wasValue
            = std::exchange(isValue,
                            isPair && !line.key.isEmpty() && valueOfLine(before.plain) != valueOfLine(after.plain)
                                && before.plain.endsWith(',') == after.plain.endsWith(','));
        const bool followsSecret = isOpen && blocks.last().isSecret;
        const bool continues = isSecret ? followsSecret && line.key.isEmpty() && line.masked.trimmed().startsWith("***")
                                        : isOpen && !followsSecret && !wasValue && !isValue;
        if (!continues)
            blocks.append({.isSecret = isSecret, .lines = next});
        isOpen = true;
        ChangeSet::Change &block = blocks.last();
        append(before, block.before, block.maskedBefore, block.lines.before);
        append(after, block.after, block.maskedAfter, block.lines.after);
        next = {{block.lines.before.end(), 0}, {block.lines.after.end(), 0}};
        constexpr qsizetype maxLabelSize = 80;
        if (!line.key.isEmpty() && !isSame && !block.label.endsWith(u'…'))
            block.label += (block.label.isEmpty() ? u""_s : u", "_s)
                + (block.label.size() > maxLabelSize ? u"…"_s : QString::fromUtf8(line.key));
    }

    QList<ChangeSet::Change> blocks{};
    LineChange next{};
    bool isOpen = false; ///< The last block ends at `next`.
    bool isValue = false; ///< The last line gives its key another value.
};

} // namespace

QList<ChangeSet::Change> findChangedBlocks(const VersionPair &versions)
{
    const KeyedLines before(versions, VersionPair::Before);
    const KeyedLines after(versions, VersionPair::After);
    const auto keysOf = [](const KeyedLines &file, const LineRange &range) {
        return Lines(file.keys.begin() + range.begin, file.keys.begin() + range.end());
    };
    BlockBuilder builder;
    for (const LineChange &change : diffLines(before.plain, after.plain)) {
        builder.next = {{change.before.begin, 0}, {change.after.begin, 0}};
        builder.isOpen = false;
        // Lines with the same key form a pair. The others are removed or added.
        std::vector<LineChange> gaps = diffLines(keysOf(before, change.before), keysOf(after, change.after));
        gaps.push_back({{change.before.size, 0}, {change.after.size, 0}});
        int b = change.before.begin;
        int a = change.after.begin;
        for (const LineChange &gap : gaps) {
            while (b < change.before.begin + gap.before.begin)
                builder.add(keyedLineOf(before, b++), keyedLineOf(after, a++));
            while (b < change.before.begin + gap.before.end())
                builder.add(keyedLineOf(before, b++), {});
            while (a < change.after.begin + gap.after.end())
                builder.add({}, keyedLineOf(after, a++));
        }
    }
    for (ChangeSet::Change &block : builder.blocks) {
        const LineRange &lines = block.after.isNull() ? block.lines.before : block.lines.after;
        if (block.label.isEmpty())
            block.label = ChangeSet::tr("Line %L1").arg(lines.begin + 1);
    }
    return builder.blocks;
}

} // namespace nesoi
