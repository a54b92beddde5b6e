// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/textsearch.h"

#include "common/files/formats/format.h"
#include "common/text/encoding.h"
#include "resource/canonicaljson.h"
#include "resource/folderchecks.h"

#include <QJsonObject>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr qsizetype shownAround = 100; ///< Bytes before and after a match in a long line.

/// Returns a part of a line, with "…" where something was left out. Never cuts a character of UTF-8.
QString partOf(QByteArrayView line, qsizetype begin, qsizetype end)
{
    const auto nextCharacter = [line](qsizetype at) {
        while (at < line.size() && isUtf8Continuation(line[at]))
            ++at;
        return at;
    };
    begin = nextCharacter(std::max<qsizetype>(begin, 0));
    end = nextCharacter(std::min(end, line.size()));
    return (begin > 0 ? u"…"_s : QString()) + QString::fromUtf8(line.sliced(begin, end - begin))
        + (end < line.size() ? u"…"_s : QString());
}

/// Returns the line that begins here, without its line break.
QByteArrayView lineAt(QByteArrayView text, qsizetype begin)
{
    const QByteArrayView rest = text.sliced(begin);
    const qsizetype end = rest.indexOf('\n');
    return end < 0 ? rest : rest.first(end);
}

/// Returns where the line with this place begins.
qsizetype lineBegin(QByteArrayView text, qsizetype place)
{
    return text.first(place).lastIndexOf('\n') + 1;
}

/// Returns the keys of a line of canonical JSON, from the top level down to its own.
QStringList keysOfLine(QByteArrayView text, qsizetype begin)
{
    QStringList keys;
    for (qsizetype depth = text.size(); begin > 0 && depth > 2; begin = lineBegin(text, begin - 1)) {
        const QByteArrayView line = lineAt(text, begin);
        const qsizetype quote = line.indexOf('"');
        if (quote < 0 || quote >= depth)
            continue;
        depth = quote;
        qsizetype end = quote + 1;
        while (end < line.size() - 1 && line[end] != '"')
            end += line[end] == '\\' ? 2 : 1;
        keys.prepend(QString::fromStdString(parseJsonOrNull(asStd(line).substr(0, size_t(end) + 1)).text));
    }
    return keys;
}

/// Adds the file of a folder that has this place of its document, and the line in that file.
void addPlaceInFolder(QJsonObject &match, QByteArrayView text, qsizetype place)
{
    const qsizetype begin = lineBegin(text, place);
    const QStringList keys = keysOfLine(text, begin);
    const qsizetype level = keys.value(0) == u"for"_s ? 2 : 1;
    if (keys.size() <= level || (level == 1 && keys.first() != u"config"_s))
        return;
    qsizetype line = 1;
    for (qsizetype at = begin; at < place; ++at) {
        if (text[at] == '\\' && text[++at] == 'n')
            ++line;
    }
    match[u"file"_s] = keys[level];
    match[u"file_line"_s] = line;
}

} // namespace

TextSearch::TextSearch(const QByteArray &text, bool isCaseSensitive)
    : m_foldsUnicode(!isCaseSensitive && std::ranges::any_of(text, isUtf8Continuation))
{
    const QByteArray escaped = jsonString(text).sliced(1).chopped(1);
    m_size = escaped.size();
    m_forms.emplace_back(text.toStdString(), isCaseSensitive);
    if (escaped != text)
        m_forms.emplace_back(escaped.toStdString(), isCaseSensitive);
}

Result<TextSearch, Problem> TextSearch::of(const Target &target)
{
    const QByteArray text = target.value("q").value_or(QByteArray());
    if (text.isEmpty() || !text.isValidUtf8() || QString::fromUtf8(text).toUcs4().size() > maxCharacters)
        return badParameter("q", "the text to find: 1 to " + std::to_string(maxCharacters) + " characters in UTF-8");
    const auto isCaseSensitive = target.flag("case");
    if (!isCaseSensitive)
        return isCaseSensitive.error();
    return TextSearch(text, *isCaseSensitive);
}

FoundLines TextSearch::findIn(QByteArrayView text) const
{
    std::vector<qsizetype> places(m_forms.size(), -1); // The next match of each form.
    const auto findNext = [&](qsizetype from) {
        for (size_t i = 0; i < places.size(); ++i) {
            if (places[i] >= from)
                continue;
            const auto place = m_forms[i].find(asStd(text), size_t(from));
            places[i] = place ? qsizetype(place->begin) : text.size();
        }
        return *std::ranges::min_element(places);
    };

    FoundLines found;
    qsizetype begin = 0; // Of a line.
    qsizetype number = 1; // Of this line.
    for (qsizetype place = findNext(0); place < text.size();) {
        const qsizetype previous = std::exchange(begin, lineBegin(text, place));
        const QByteArrayView line = lineAt(text, begin);
        const qsizetype end = begin + line.size();
        if (++found.count <= maxShownLines) {
            number += std::count(text.begin() + previous, text.begin() + begin, '\n');
            const QByteArrayView before = begin > 0 ? lineAt(text, lineBegin(text, begin - 1)) : QByteArrayView();
            const QByteArrayView after = end < text.size() ? lineAt(text, end + 1) : QByteArrayView();
            const qsizetype inLine = place - begin;
            QJsonObject match{{u"after"_s, partOf(after, 0, 2 * shownAround)},
                              {u"before"_s, partOf(before, 0, 2 * shownAround)},
                              {u"line"_s, number},
                              {u"text"_s, partOf(line, inLine - shownAround, inLine + m_size + shownAround)}};
            if (isFolderText(text))
                addPlaceInFolder(match, text, place);
            found.first.append(match);
        }
        place = findNext(end);
    }
    return found;
}

} // namespace nesoi
