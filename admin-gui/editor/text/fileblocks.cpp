// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/text/fileblocks.h"

#include <QRegularExpression>
#include <QStringList>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

struct FileLine {
    QByteArrayView plain{};
    QByteArrayView masked{};
    QString key{}; ///< With the keys above it. Empty if the line names none.
    qsizetype valueBegin = 0; ///< In bytes.
};

std::vector<FileLine> parseFileLines(const MaskedText &text, ConfigFormat format)
{
    static const QRegularExpression entry(
        uR"(^([\s-]*+)(?:export )?["']?([^\s#;!"'=:{}[\]][^"'=:]*?)["']?\s*[=:] *)"_s);
    static const QRegularExpression heading(uR"(^\s*\[+([^]]+)]+\s*$)"_s);
    const bool isNested = format == ConfigFormat::Json || format == ConfigFormat::Yaml;
    const bool hasHeadings = format == ConfigFormat::Toml || format == ConfigFormat::Ini;
    constexpr qsizetype maxKeyBytes = 256;
    std::vector<std::pair<qsizetype, QString>> parents{{-1, {}}}; // Indentation, and key with a dot
    std::vector<FileLine> lines;
    const Lines masked = splitLines(text.masked);
    for (const QByteArrayView plain : splitLines(text.plain)) {
        FileLine line{plain, masked[lines.size()]};
        const QString start = QString::fromUtf8(line.masked.first(std::min(line.masked.size(), maxKeyBytes)));
        if (const auto section = hasHeadings ? heading.match(start) : QRegularExpressionMatch(); section.hasMatch()) {
            parents = {{-1, section.captured(1) + u'.'}};
            line.key = section.captured(1);
        } else if (const auto match = entry.match(start); match.hasMatch() && format != ConfigFormat::Text) {
            const qsizetype indentation = isNested ? match.capturedLength(1) : 0;
            while (parents.back().first >= indentation)
                parents.pop_back();
            line.key = parents.back().second + match.captured(2);
            line.valueBegin = match.captured().toUtf8().size();
            parents.emplace_back(indentation, line.key + u'.');
        }
        lines.push_back(line);
    }
    return lines;
}

QByteArrayView withoutComma(QByteArrayView line)
{
    const QByteArrayView text = line.trimmed();
    return text.endsWith(',') ? text.chopped(1) : text;
}

/// Appends a line to one side of a block. isValue: only its value is shown.
void appendToBlock(QString &plain, QString &masked, const FileLine &line, bool isValue)
{
    for (const auto &[text, part] : {std::pair(&plain, line.plain), std::pair(&masked, line.masked)}) {
        const QByteArrayView shown = isValue ? withoutComma(part.sliced(std::min(line.valueBegin, part.size()))) : part;
        *text += (text->isNull() ? u""_s : u"\n"_s) + QString::fromUtf8(shown);
        if (text->isNull())
            *text = u""_s;
    }
}

/// Collects pairs of lines in blocks.
class BlockBuilder
{
public:
    void begin(const LineChange &change)
    {
        m_next = {{change.before.begin, 0}, {change.after.begin, 0}};
        m_isOpen = false;
    }

    /// before, after: null if this side has no line.
    void add(const FileLine *before, const FileLine *after)
    {
        const auto isMasked = [](const FileLine *line) { return line && line->plain != line->masked; };
        const bool isSame = before && after && withoutComma(before->plain) == withoutComma(after->plain);
        const bool isSecret = !isSame && (isMasked(before) || isMasked(after));
        // A comma that is added or removed belongs to the lines after it.
        const bool isValue = before && after && !isSame && before->valueBegin > 0 && before->key == after->key
            && before->plain.trimmed().endsWith(',') == after->plain.trimmed().endsWith(',');
        const FileLine &line = after ? *after : *before;
        const bool beginsSecret = isSecret && !line.masked.trimmed().startsWith("***");
        const bool continuesSecret = isSecret && !beginsSecret && m_isOpen && blocks.last().isSecret;
        if (!continuesSecret && (!m_isOpen || m_isValue || isValue || isSecret || blocks.last().isSecret)) {
            blocks.append({.isSecret = isSecret, .lines = m_next});
            m_keyCount = 0;
        }
        m_isOpen = true;
        m_isValue = isValue;
        ChangeSet::Change &block = blocks.last();
        if (before)
            appendToBlock(block.before, block.maskedBefore, *before, isValue);
        if (after)
            appendToBlock(block.after, block.maskedAfter, *after, isValue);
        block.lines.before.size += before ? 1 : 0;
        block.lines.after.size += after ? 1 : 0;
        m_next = {{block.lines.before.end(), 0}, {block.lines.after.end(), 0}};
        constexpr int maxKeys = 3;
        if (!line.key.isEmpty() && !isSame && ++m_keyCount <= maxKeys + 1)
            block.label += (m_keyCount > 1 ? u", "_s : QString()) + (m_keyCount > maxKeys ? u"…"_s : line.key);
    }

    QList<ChangeSet::Change> blocks;

private:
    LineChange m_next;
    bool m_isOpen = false; ///< The last block ends at m_next.
    bool m_isValue = false;
    int m_keyCount = 0;
};

} // namespace

QList<ChangeSet::Change> findChangedBlocks(const MaskedText &before, const MaskedText &after, ConfigFormat format)
{
    const Lines oldLines = splitLines(before.plain);
    const Lines newLines = splitLines(after.plain);
    const std::vector<FileLine> oldFile = parseFileLines(before, format);
    const std::vector<FileLine> newFile = parseFileLines(after, format);
    BlockBuilder builder;
    for (const LineChange &change : diffLines(oldLines, newLines)) {
        builder.begin(change);
        for (const LinePair &pair : pairLines(oldLines, newLines, change))
            builder.add(pair.before < 0 ? nullptr : &oldFile[static_cast<size_t>(pair.before)],
                        pair.after < 0 ? nullptr : &newFile[static_cast<size_t>(pair.after)]);
    }
    for (ChangeSet::Change &block : builder.blocks) {
        if (block.label.isEmpty())
            block.label = ChangeSet::tr("Line %L1")
                              .arg((block.after.isNull() ? block.lines.before : block.lines.after).begin + 1);
    }
    return builder.blocks;
}

} // namespace nesoi
