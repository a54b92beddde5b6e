// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "store/exportreader.h"

#include "common/values/jsonsyntax.h"
#include "resource/document.h"

#include <QRandomGenerator>

#include <algorithm>
#include <array>
#include <utility>

namespace nesoi
{

namespace
{

constexpr int maxTopLevelDepth = 64;
constexpr std::array<QByteArrayView, 4> knownExportMembers{"cluster", "exported_at", "gaps", "nesoi_export"};

ExportError syntaxError(const Problem &problem)
{
    return {problem, problem.detail};
}

ExportError noExport(QByteArray version = {})
{
    return {.problem = {400, "bad-export",
                        "Send what GET /export has returned: an object with `nesoi_export`: 1 and `resources`."},
            .version = std::move(version)};
}

/// Explains a file that does not begin with a brace.
ExportError noObject(QByteArrayView beginning, TextPosition origin)
{
    if (beginning.startsWith("SQLite format 3"))
        return syntaxError(
            {400, "bad-export", "This is a backup, not an export: use `nesoi restore` or POST /restore."});
    ExportError error = syntaxError(parseCanonicalObject(beginning, 1, KeyOrder::Sorted, origin).error());
    if (error.problem.is("not-an-object"))
        error.problem.detail = "Send what GET /export has returned: a JSON object. Exports of other programs, such "
                               "as the list of `consul kv export`, cannot be imported.";
    return error;
}

} // namespace

ExportReader::ExportReader(Input input, qint64 maxMemberBytes)
    : m_input(std::move(input))
    , m_maxMemberBytes(maxMemberBytes)
    , m_seed(QRandomGenerator::global()->generate64())
{
}

std::optional<ExportError> ExportReader::read(const Visit &visit)
{
    std::optional<ExportError> error;
    if (skipSpace(true) != '{')
        error = noObject(m_buffer, m_position);
    else
        error = readObject([&](const QByteArray &key) { return readTopLevel(key, visit); });
    if (!error && skipSpace(true) >= 0)
        error = badJsonHere("nothing may follow the object");
    if (m_inputProblem)
        return syntaxError(*m_inputProblem);
    if (!error && (!m_hasResources || member("nesoi_export").text != exportVersion))
        return noExport(m_hasResources ? member("nesoi_export").text : QByteArray());
    return error;
}

std::optional<ExportError> ExportReader::checkSyntax(int maxDepth) const
{
    const auto object = parseMember(maxDepth + 1);
    return object ? std::nullopt : std::optional(syntaxError(object.error()));
}

JsonMember ExportReader::member(QByteArrayView key) const
{
    const JsonMember *found = m_members.find(key);
    return found ? *found : JsonMember();
}

/// Reads the object whose opening brace comes next.
std::optional<ExportError> ExportReader::readObject(const ReadValue &readValue)
{
    ++m_at;
    QSet<size_t> keys;
    bool isFirst = true;
    for (int next = skipSpace(true); next != '}'; next = skipSpace(true)) {
        if (!std::exchange(isFirst, false)) {
            if (next != ',')
                return badJsonHere("a comma or } is missing");
            ++m_at;
        }
        if (auto error = readMember(readValue, keys))
            return error;
    }
    ++m_at;
    return std::nullopt;
}

std::optional<ExportError> ExportReader::readMember(const ReadValue &readValue, QSet<size_t> &keys)
{
    const int first = skipSpace(true);
    if (first != '"' || !skipString())
        return badJsonHere(first == '}' ? "leave out the comma before this bracket" : "a key in quotes is missing");
    QByteArray key = m_buffer.sliced(m_member + 1, m_at - m_member - 2);
    if (!std::ranges::all_of(key, [](char c) { return c >= ' ' && c <= '~' && c != '\\'; })) {
        const auto object = parseMember(1, ":0}");
        if (!object)
            return syntaxError(object.error());
        key = object->members.front().key;
    }
    if (skipSpace(false) != ':')
        return badJsonHere("a colon is missing");
    ++m_at;
    const qsizetype known = keys.size();
    if (m_findsDuplicates)
        keys.insert(qHash(key, m_seed));
    if (m_findsDuplicates && keys.size() == known)
        return syntaxError({400, "duplicate-key", "The keys of an object must be unique: this one occurs twice.",
                            m_pointer + pointerStep(key)});
    return skipSpace(false) < 0 ? badJsonHere("a value is missing") : readValue(key);
}

std::optional<ExportError> ExportReader::readTopLevel(const QByteArray &key, const Visit &visit)
{
    if (key != "resources" || peek() != '{') {
        if (auto error = skipValue())
            return error;
        auto object = parseMember(maxTopLevelDepth);
        if (!object)
            return syntaxError(object.error());
        if (std::ranges::count(knownExportMembers, key) > 0)
            m_members.set(std::move(object->members.front()));
        return std::nullopt;
    }
    if (const QByteArray version = member("nesoi_export").text; !version.isEmpty() && version != exportVersion)
        return noExport(version);
    m_hasResources = true;
    m_pointer = "/resources";
    auto error = readObject([&](const QByteArray &path) {
        const qsizetype offset = m_at - m_member; // fill() moves both.
        const auto fault = skipValue();
        return fault ? fault : visit(path, QByteArrayView(m_buffer).first(m_at).sliced(m_member + offset));
    });
    m_pointer = "";
    return error;
}

/// Parses what was read of the current member, as an object of its own.
Result<CanonicalObject, Problem> ExportReader::parseMember(int maxDepth, QByteArrayView end) const
{
    const QByteArrayView read = QByteArrayView(m_buffer).first(m_at);
    const QByteArray json = QByteArray("{").append(read.sliced(m_member)).append(end);
    if (auto object = parseCanonicalObject(json, maxDepth, KeyOrder::Kept))
        return object;
    // Only an error needs the position, which takes a pass over the whole buffer.
    TextPosition origin = m_position;
    origin.advance(read.first(m_member));
    --origin.column;
    Problem problem = parseCanonicalObject(json, maxDepth, KeyOrder::Kept, origin).error();
    problem.pointer = m_pointer + problem.pointer;
    return problem;
}

/// Finds the end of the next value by its brackets and quotes. It checks nothing else.
std::optional<ExportError> ExportReader::skipValue()
{
    qint64 depth = 0;
    for (int c = peek(); c >= 0; c = peek()) {
        const bool isClosing = c == '}' || c == ']';
        if (depth == 0 && (isClosing || c == ','))
            return std::nullopt;
        if (c != '"')
            ++m_at;
        else if (!skipString())
            break;
        depth += int(c == '{' || c == '[') - int(isClosing);
        if (depth == 0 && isClosing)
            return std::nullopt;
    }
    // The file is cut off, or an earlier fault has hidden the end.
    const auto object = parseMember(maxStoredDepth + 1, "");
    return object ? badJsonHere("a bracket is missing") : syntaxError(object.error());
}

/// Skips the string whose opening quote comes next. Returns false if it does not end.
bool ExportReader::skipString()
{
    ++m_at;
    bool isEscaped = false;
    for (int c = peek(); c >= 0; c = peek()) {
        ++m_at;
        if (c == '"' && !isEscaped)
            return true;
        isEscaped = c == '\\' && !isEscaped;
    }
    return false;
}

/// Returns the next byte that is no white space, or −1. endsMember: what was read so far is not needed any more.
int ExportReader::skipSpace(bool endsMember)
{
    for (;; ++m_at) {
        m_member = endsMember ? m_at : m_member;
        if (const int c = peek(); !isJsonSpace(c))
            return c;
    }
}

/// Appends more of the file to the buffer. Returns false if there is no more.
bool ExportReader::fill()
{
    m_position.advance(QByteArrayView(m_buffer).first(m_member));
    m_buffer.remove(0, m_member);
    m_at -= std::exchange(m_member, 0);
    if (m_buffer.size() > m_maxMemberBytes && !m_inputProblem)
        m_inputProblem
            = Problem{413, "body-too-large",
                      "The entry at " + m_position.toText() + " has more than " + QByteArray::number(m_maxMemberBytes)
                          + " bytes, or a bracket or quote is missing: correct it, or leave it out."};
    while (m_at == m_buffer.size() && !m_inputProblem) {
        const QByteArray bytes = m_input();
        if (bytes.isEmpty())
            break;
        m_buffer += decode(bytes);
    }
    return m_at < m_buffer.size();
}

/// Returns the next bytes of the file as UTF-8, with spaces in place of comments.
QByteArray ExportReader::decode(const QByteArray &bytes)
{
    QByteArray text = bytes;
    if (!std::exchange(m_hasBegun, true) && bytes.size() >= 2) {
        if (bytes.startsWith("\xFF\xFE") || (bytes[0] != '\0' && bytes[1] == '\0'))
            m_utf16.emplace(QStringDecoder::Utf16LE);
        else if (bytes.startsWith("\xFE\xFF") || (bytes[0] == '\0' && bytes[1] != '\0'))
            m_utf16.emplace(QStringDecoder::Utf16BE);
        else if (bytes.startsWith("\xEF\xBB\xBF"))
            text = bytes.sliced(3);
    }
    if (m_utf16)
        text = m_utf8.encode(QString(m_utf16->decode(bytes)));
    if (m_utf8.hasError())
        m_inputProblem = Problem{400, "bad-json", "The file is not valid UTF-16: save it as UTF-8.", ""};
    for (char &c : text) { // No string of JSON has a line end in it.
        const bool isLineEnd = c == '\n' || c == '\r';
        m_isComment = !isLineEnd && (m_isComment || (m_isLineBlank && c == '#'));
        m_isLineBlank = isLineEnd || (m_isLineBlank && (c == ' ' || c == '\t'));
        if (m_isComment)
            c = ' ';
    }
    return text;
}

ExportError ExportReader::badJsonHere(const QByteArray &reason) const
{
    TextPosition place = m_position;
    place.advance(QByteArrayView(m_buffer).first(m_at));
    const QByteArray why = m_at < m_buffer.size() ? reason : "the file ends too early, so export or copy it again";
    return syntaxError({400, "bad-json", "Correct the JSON at " + place.toText() + ": " + why + '.', m_pointer});
}

} // namespace nesoi
