// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editor/text/jsontokenizer.h"

#include "common/text/encoding.h"
#include "common/values/jsonscanner.h"
#include "common/values/jsonsyntax.h"

#include <algorithm>
#include <cctype>

namespace nesoi
{

namespace
{

using Kind = JsonError::Kind;

/// Returns whether the text is a number as defined by RFC 8259.
bool isNumber(QByteArrayView letters)
{
    JsonScanner scanner({letters.data(), static_cast<size_t>(letters.size())});
    std::string_view number;
    return scanner.takeNumber(number) && scanner.isAtEnd();
}

/// Returns the size of the UTF-8 character at this position, so that marks cover whole characters.
qsizetype characterSize(QByteArrayView json, qsizetype at)
{
    qsizetype end = at + 1;
    while (end < json.size() && isUtf8Continuation(json[end]))
        ++end;
    return end - at;
}

} // namespace

JsonTokenizer::Token JsonTokenizer::next()
{
    if (m_failed)
        return Token::Error;
    m_begin = m_end;
    while (m_begin < m_json.size() && isJsonSpace(m_json[m_begin]))
        ++m_begin;
    if (m_begin == m_json.size())
        return atEnd();
    m_end = m_begin + 1;
    const char c = m_json[m_begin];
    switch (m_expected) {
    case Expected::Nothing:
        return unexpected(Kind::TrailingContent);
    case Expected::Value:
        return value();
    case Expected::ValueOrClose:
        return c == ']' ? close(c) : value();
    case Expected::Name:
    case Expected::NameOrClose:
        return name();
    case Expected::Colon:
        if (c != ':')
            return unexpected(Kind::ColonExpected);
        m_expected = Expected::Value;
        return Token::Colon;
    case Expected::CommaOrClose:
        if (c == '}' || c == ']')
            return close(c);
        if (c != ',')
            return unexpected(Kind::CommaExpected);
        m_expected = m_open.back().bracket == '{' ? Expected::Name : Expected::Value;
        return Token::Comma;
    }
    return Token::Error;
}

JsonTokenizer::Token JsonTokenizer::fail(JsonError::Kind kind, qsizetype begin, qsizetype end)
{
    m_error = kind;
    m_begin = begin;
    m_end = end;
    m_failed = true;
    return Token::Error;
}

/// Reports an unexpected token. The whole word is marked.
JsonTokenizer::Token JsonTokenizer::unexpected(JsonError::Kind kind)
{
    return fail(kind, m_begin, endOfWord(m_begin));
}

JsonTokenizer::Token JsonTokenizer::atEnd()
{
    m_end = m_begin;
    if (!m_open.empty())
        return fail(Kind::NeverClosed, m_open.back().at, m_open.back().at + 1);
    return m_expected == Expected::Value ? fail(Kind::Empty, 0, 0) : Token::End;
}

JsonTokenizer::Token JsonTokenizer::close(char bracket)
{
    if (m_open.empty() || m_open.back().bracket != (bracket == '}' ? '{' : '['))
        return fail(Kind::WrongBracket, m_begin, m_end);
    m_open.pop_back();
    m_expected = afterValue();
    return Token::Close;
}

JsonTokenizer::Token JsonTokenizer::name()
{
    const char c = m_json[m_begin];
    if (c == '"')
        return text(Token::Name, Expected::Colon);
    if (c == '}' && m_expected == Expected::NameOrClose)
        return close(c);
    if (c == '}') {
        const qsizetype comma = m_json.first(m_begin).lastIndexOf(',');
        return fail(Kind::TrailingComma, comma, comma + 1);
    }
    return unexpected(c == ']' ? Kind::WrongBracket : Kind::NameExpected);
}

JsonTokenizer::Token JsonTokenizer::value()
{
    const char c = m_json[m_begin];
    if (c == '"')
        return text(Token::Scalar, afterValue());
    if (c == '{' || c == '[') {
        m_open.push_back({c, m_begin});
        m_expected = c == '{' ? Expected::NameOrClose : Expected::ValueOrClose;
        return Token::Open;
    }
    if (c == ']' && !m_open.empty() && m_open.back().bracket == '[') {
        const qsizetype comma = m_json.first(m_begin).lastIndexOf(',');
        return fail(Kind::TrailingComma, comma, comma + 1);
    }
    const bool looksLikeNumber = JsonScanner::isDigit(c) || c == '-' || c == '+' || c == '.';
    const bool looksLikeWord = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    if (!looksLikeNumber && !looksLikeWord)
        return unexpected(Kind::ValueExpected);
    m_end = endOfWord(m_begin);
    if (!isNumber(text()) && text() != "true" && text() != "false" && text() != "null")
        return fail(looksLikeNumber ? Kind::BadNumber : Kind::BadLiteral, m_begin, m_end);
    m_expected = afterValue();
    return Token::Scalar;
}

JsonTokenizer::Token JsonTokenizer::text(Token token, Expected after)
{
    for (qsizetype i = m_begin + 1; i < m_json.size(); ++i) {
        const char c = m_json[i];
        if (c == '"') {
            m_end = i + 1;
            m_expected = after;
            return token;
        }
        if (c == '\n' || c == '\r')
            return fail(Kind::UnclosedString, m_begin, i);
        if (static_cast<uchar>(c) < 0x20)
            return fail(Kind::ControlCharacter, i, i + 1);
        if (c != '\\')
            continue;
        const char escaped = i + 1 < m_json.size() ? m_json[i + 1] : '\n';
        const QByteArrayView hex = m_json.sliced(i).first(std::min<qsizetype>(6, m_json.size() - i));
        if (escaped == 'u' && (hex.size() < 6 || !std::all_of(hex.begin() + 2, hex.end(), [](uchar digit) {
                                   return std::isxdigit(digit) != 0;
                               })))
            return fail(Kind::BadEscape, i, i + 2);
        if (!QByteArrayView("\"\\/bfnrtu").contains(escaped))
            return escaped == '\n' || escaped == '\r' ? fail(Kind::UnclosedString, m_begin, i + 1)
                                                      : fail(Kind::BadEscape, i, i + 1 + characterSize(m_json, i + 1));
        ++i;
    }
    return fail(Kind::UnclosedString, m_begin, m_json.size());
}

qsizetype JsonTokenizer::endOfWord(qsizetype from) const
{
    const auto isPart = [](char c) { return !isJsonSpace(c) && !QByteArrayView("{}[],:\"").contains(c); };
    qsizetype i = from;
    while (i < m_json.size() && isPart(m_json[i]))
        ++i;
    return i > from ? i : from + characterSize(m_json, from);
}

} // namespace nesoi
