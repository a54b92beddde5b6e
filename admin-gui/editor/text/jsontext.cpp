// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/text/jsontext.h"

#include "common/text/encoding.h"
#include "common/values/jsonsyntax.h"
#include "resource/canonicaljson.h"
#include "resource/document.h"
#include "resource/resourcepath.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

using Token = JsonTokenizer::Token;

constexpr int maxDepth = 64; // Same default limit as the nodes.

QList<QByteArray> stepsOf(QByteArrayView pointer)
{
    QList<QByteArray> steps = pointer.toByteArray().split('/');
    steps.removeFirst(); // The empty part before the first slash.
    for (QByteArray &step : steps)
        step.replace("~1", "/").replace("~0", "~");
    return steps;
}

/// Decodes a JSON string in quotes to UTF-8.
QByteArray decoded(QByteArrayView quoted)
{
    if (!quoted.contains('\\'))
        return quoted.sliced(1, quoted.size() - 2).toByteArray();
    return QJsonDocument::fromJson('[' + quoted.toByteArray() + ']').array().first().toString().toUtf8();
}

qsizetype endOf(const TextRange &range)
{
    return range.begin + range.size;
}

/// Returns the white space before an offset.
QByteArray spaceBefore(QByteArrayView json, qsizetype offset)
{
    qsizetype begin = offset;
    while (begin > 0 && isJsonSpace(json[begin - 1]))
        --begin;
    return json.sliced(begin, offset - begin).toByteArray();
}

TextEdit addMember(QByteArrayView json, const QList<PlacedMember> &members, QByteArrayView name,
                   const QByteArray &value)
{
    const QByteArray member = jsonString(name) + ": " + value;
    if (members.isEmpty()) {
        const qsizetype begin = json.indexOf('{') + 1;
        return {{begin, json.lastIndexOf('}') - begin}, "\n  " + member + '\n'};
    }
    const auto next = std::ranges::find_if(
        members, [name](const PlacedMember &other) { return QByteArrayView(other.name) > name; });
    const bool isLast = next == members.end();
    QByteArray space = spaceBefore(json, isLast ? members.last().begin : next->begin);
    if (space.isEmpty())
        space = " ";
    if (isLast)
        return {{endOf(members.last().value), 0}, ',' + space + member};
    return {{next->begin, 0}, member + ',' + space};
}

/// Removes a member and one of the commas beside it.
TextEdit removeMember(QByteArrayView json, const QList<PlacedMember> &members, qsizetype index)
{
    const PlacedMember &member = members.at(index);
    qsizetype begin = member.begin;
    qsizetype end = endOf(member.value);
    if (index > 0) {
        begin = endOf(members.at(index - 1).value);
    } else if (members.size() > 1) {
        end = members.at(1).begin;
    } else {
        begin = json.indexOf('{') + 1;
        end = json.lastIndexOf('}');
    }
    return {{begin, end - begin}, {}};
}

/// Leaves out what the new text has in common with the old one at its beginning and its end.
TextEdit shortened(QByteArrayView json, const TextEdit &edit)
{
    const QByteArrayView before = json.sliced(edit.range.begin, edit.range.size);
    const QByteArrayView after = edit.text;
    const qsizetype common = std::min(before.size(), after.size());
    // The edit must not begin or end within a character of several bytes.
    const auto splitsCharacter
        = [before](qsizetype at) { return at < before.size() && isUtf8Continuation(before[at]); };
    qsizetype same = 0;
    while (same < common && before[same] == after[same])
        ++same;
    while (splitsCharacter(same))
        --same;
    qsizetype sameAtEnd = 0;
    while (sameAtEnd < common - same && before[before.size() - 1 - sameAtEnd] == after[after.size() - 1 - sameAtEnd])
        ++sameAtEnd;
    while (splitsCharacter(before.size() - sameAtEnd))
        --sameAtEnd;
    return {{edit.range.begin + same, before.size() - same - sameAtEnd},
            edit.text.sliced(same, after.size() - same - sameAtEnd)};
}

} // namespace

std::optional<JsonError> findJsonError(QByteArrayView json)
{
    JsonTokenizer tokenizer(json);
    for (;;) {
        const Token token = tokenizer.next();
        if (token == Token::Error)
            return tokenizer.error();
        if (token == Token::End)
            return std::nullopt;
    }
}

QByteArray formatJson(QByteArrayView json)
{
    std::string compact;
    JsonTokenizer tokenizer(json);
    for (Token token = tokenizer.next(); token != Token::End; token = tokenizer.next()) {
        if (token == Token::Error)
            return {};
        compact.append(tokenizer.text().begin(), tokenizer.text().end());
    }
    return QByteArray::fromStdString(indentJson(compact, 0) + '\n');
}

std::optional<TextRange> locateInJson(QByteArrayView json, QByteArrayView pointer)
{
    const QList<QByteArray> wanted = stepsOf(pointer);
    QList<QByteArray> steps; // The steps to the current token.
    std::optional<qsizetype> name; // Offset of the next value's name.
    std::optional<TextRange> place;
    qsizetype placeDepth = 0;
    JsonTokenizer tokenizer(json);
    for (Token token = tokenizer.next(); token != Token::End && token != Token::Error; token = tokenizer.next()) {
        if (token == Token::Name) {
            steps.last() = decoded(tokenizer.text());
            name = tokenizer.begin();
        } else if (token == Token::Comma) { // In an object, the next name replaces this number.
            steps.last() = QByteArray::number(steps.last().toUInt() + 1);
        } else if (token == Token::Close) {
            steps.removeLast();
        } else if (token != Token::Colon) {
            const qsizetype begin = std::exchange(name, std::nullopt).value_or(tokenizer.begin());
            if (steps.size() >= placeDepth && std::ranges::mismatch(steps, wanted).in1 == steps.end()) {
                place = TextRange{begin, tokenizer.end() - begin};
                placeDepth = steps.size();
            }
            if (token == Token::Open)
                steps << "0";
        }
    }
    return place;
}

std::optional<QList<PlacedMember>> findMembers(QByteArrayView json)
{
    QList<PlacedMember> members;
    JsonTokenizer tokenizer(json);
    if (tokenizer.next() != Token::Open || tokenizer.text() != "{")
        return std::nullopt;
    for (;;) {
        const Token token = tokenizer.next();
        if (token == Token::Error)
            return std::nullopt;
        if (token == Token::End)
            return members;
        const qsizetype depth = tokenizer.depth();
        const bool opensValue = token == Token::Open && depth == 2;
        const bool closesValue = token == Token::Close && depth == 1;
        const bool isValue = token == Token::Scalar && depth == 1;
        if (token == Token::Name && depth == 1)
            members << PlacedMember{.name = decoded(tokenizer.text()), .begin = tokenizer.begin()};
        if (opensValue || isValue)
            members.last().value.begin = tokenizer.begin();
        if (closesValue || isValue)
            members.last().value.size = tokenizer.end() - members.last().value.begin;
    }
}

QByteArray plainText(QByteArrayView value)
{
    return value.startsWith('"') ? decoded(value) : value.toByteArray();
}

TextEdit editMember(QByteArrayView json, QByteArrayView name, const QByteArray &value)
{
    const std::optional<QList<PlacedMember>> members = findMembers(json);
    if (!members)
        return {};
    const auto found = std::ranges::find(*members, name, &PlacedMember::name);
    if (found == members->end())
        return value.isNull() ? TextEdit() : addMember(json, *members, name, value);
    if (value.isNull())
        return removeMember(json, *members, found - members->begin());
    return shortened(json, {found->value, value});
}

QByteArray escapedForJson(QByteArrayView text)
{
    return jsonString(text).sliced(1).chopped(1);
}

QByteArray canonicalJson(const QByteArray &json, const QByteArray &path)
{
    const auto resource = ResourcePath::fromKnownRecordText(path);
    if (resource && resource->kind() == ResourceKind::Schema) {
        const auto schema = parseDocument(*resource, json, storedLimits);
        return schema ? schema->text : json;
    }
    const KeyOrder order = resource ? resource->traits().keyOrder : KeyOrder::Sorted;
    const Result<CanonicalObject, Problem> object = parseCanonicalObject(json, maxDepth, order);
    return object ? object->print() : json;
}

} // namespace nesoi
