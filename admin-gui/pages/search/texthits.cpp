// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "pages/search/texthits.h"

#include "client/jobs/applicationfile.h"
#include "common/text/textfinder.h"
#include "editor/text/masking.h"
#include "resource/folderchecks.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <string_view>

namespace nesoi
{

namespace
{

constexpr qsizetype maxCharacterSize = 4; ///< Bytes in UTF-8.

/// Returns whether a character of a word is at one end of the text.
bool hasWordAt(Qt::Edge edge, QByteArrayView text)
{
    const qsizetype size = std::min(text.size(), maxCharacterSize);
    const QString end = QString::fromUtf8(edge == Qt::LeftEdge ? text.first(size) : text.last(size));
    if (end.isEmpty())
        return false;
    const QChar character = edge == Qt::LeftEdge ? end.front() : end.back();
    return character.isLetterOrNumber() || character == u'_' || character == u'-';
}

/// Finds the places of one form of the wanted text, in ascending order.
class FormPlaces
{
public:
    FormPlaces(const QByteArray &wanted, bool matchCase, const QByteArray &text)
        : m_finder(wanted.toStdString(), matchCase)
        , m_text(text.constData(), size_t(text.size()))
        , m_next(m_finder.find(m_text))
    {
    }

    /// Returns the form as the text spells it at this place, or an empty text if it does not begin there.
    QByteArrayView foundAt(qsizetype at)
    {
        if (m_next && m_next->begin < size_t(at))
            m_next = m_finder.find(m_text, size_t(at));
        return m_next && m_next->begin == size_t(at) ? QByteArrayView(m_text.substr(m_next->begin, m_next->size))
                                                     : QByteArrayView();
    }

private:
    TextFinder m_finder;
    std::string_view m_text;
    std::optional<TextFinder::Place> m_next;
};

/// Walks through a text character by character. In JSON, an escape sequence is one character.
struct TextCursor {
    QByteArrayView text;
    bool isJson;
    qsizetype at = 0;
    int line = 1;
    bool isInString = false;
    bool followsEscape = false;

    void advance()
    {
        line += text[at] == '\n' ? 1 : 0;
        isInString = isInString != (isJson && text[at] == '"');
        followsEscape = isJson && text[at] == '\\';
        at += !followsEscape ? 1 : text[at + 1] == 'u' ? 6 : 2;
    }

    /// Moves behind the wanted text if it begins here, and does not end within an escape sequence.
    bool skip(FormPlaces &form, bool wholeWord)
    {
        const QByteArrayView wanted = form.foundAt(at);
        if (wanted.isEmpty())
            return false;
        const qsizetype end = at + wanted.size();
        const bool joinsBefore = !followsEscape && hasWordAt(Qt::RightEdge, text.first(at));
        if (wholeWord
            && ((joinsBefore && hasWordAt(Qt::LeftEdge, wanted))
                || (hasWordAt(Qt::RightEdge, wanted) && hasWordAt(Qt::LeftEdge, text.sliced(end)))))
            return false;
        TextCursor behind = *this;
        while (behind.at < end)
            behind.advance();
        if (behind.at == end)
            *this = behind;
        return at == end;
    }
};

QList<SearchHit> hitsIn(const QByteArray &content, const TextQuery &query, bool isFile)
{
    FormPlaces plain(query.text.toUtf8(), query.matchCase, content);
    FormPlaces escaped(escapedForJson(query.text.toUtf8()), query.matchCase, content);
    QList<SearchHit> hits;
    for (TextCursor cursor{content, !isFile}; cursor.at < content.size();) {
        const TextCursor begin = cursor;
        const bool isEscaped = cursor.isInString && cursor.skip(escaped, query.wholeWord);
        if (isEscaped || cursor.skip(plain, query.wholeWord))
            hits.append({{begin.at, cursor.at - begin.at}, begin.line, isFile, isEscaped});
        else
            cursor.advance();
    }
    return hits;
}

/// Returns the files of a folder, or the file of another application under an empty path.
FolderFiles filesOfApplication(const ResourcePath &path, const QByteArray &document)
{
    if (const auto file = hasConfigFile(path, document) ? ParsedVersion(path, document).file : std::nullopt)
        return {{"", *file}};
    if (path.kind() != ResourceKind::Application || !isFolderText(document))
        return {};
    auto files = filesOfFolder(parseJsonOrNull(asStd(document)).at("config"));
    return files ? *std::move(files) : FolderFiles();
}

/// Returns the text in which a hit is.
QByteArray withHitsReplaced(const TextMatch &match, const SearchHit &place, const QByteArray &replacement)
{
    const QByteArray content = match.textOf(place);
    QByteArray result;
    qsizetype done = 0;
    for (const SearchHit &hit : match.hits) {
        if (!hit.isChosen || hit.isInFile != place.isInFile || hit.file != place.file)
            continue;
        result.append(content.sliced(done, hit.range.begin - done));
        result.append(hit.isEscaped ? escapedForJson(replacement) : replacement);
        done = hit.range.begin + hit.range.size;
    }
    return result.append(content.sliced(done));
}

} // namespace

TextMatch findHits(const ResourcePath &path, const QByteArray &document, const TextQuery &query)
{
    TextMatch match{path, document};
    const FolderFiles files = filesOfApplication(path, document);
    const bool hasFile = !files.empty() || hasConfigFile(path, document);
    for (const auto &[name, file] : files) {
        const QByteArray text = toByteArray(file.text);
        for (SearchHit hit : hitsIn(text, query, true)) {
            hit.file = toByteArray(name);
            match.files[hit.file] = text;
            match.hits << hit;
        }
    }
    const bool isInFile = !match.hits.isEmpty();
    const QList<PlacedMember> members = findMembers(document).value_or(QList<PlacedMember>());
    for (SearchHit hit : hitsIn(document, query, false)) {
        const auto next = std::ranges::upper_bound(members, hit.range.begin, {}, &PlacedMember::begin);
        const QByteArray member = next == members.begin() ? QByteArray() : std::prev(next)->name;
        const bool isOfFile = hasFile && (member == "config" || member == "config_file");
        hit.isReplaceable = hit.isChosen = path.traits().isBulkEditable && member != "name" && !isOfFile;
        if (!isOfFile || (member == "config" && !isInFile))
            match.hits << hit;
    }
    return match;
}

QByteArray replaceHits(const TextMatch &match, const QByteArray &replacement)
{
    QByteArray document = withHitsReplaced(match, {}, replacement);
    FolderFiles files = filesOfApplication(match.path, match.document);
    bool changesFile = false;
    for (const auto &[name, old] : match.files.asKeyValueRange()) {
        const QByteArray text = withHitsReplaced(match, {.range = {}, .isInFile = true, .file = name}, replacement);
        files[name.toStdString()].text = text.toStdString();
        changesFile = changesFile || text != old;
    }
    if (!changesFile || findJsonError(document))
        return document;
    return files.contains("") ? withFile(document, files[""]) : withFolderFiles(document, files);
}

} // namespace nesoi
