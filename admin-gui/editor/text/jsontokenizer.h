// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArrayView>

#include <vector>

namespace nesoi
{

/// A syntax error in a JSON text and its place. The error messages of nodes only contain a line. The editor needs the
/// exact range and a translated text.
struct JsonError {
    enum class Kind : quint8 {
        Empty, ///< The text contains only white space.
        ValueExpected,
        NameExpected, ///< A name in quotes is missing.
        ColonExpected,
        CommaExpected, ///< A comma between two members or elements is missing.
        TrailingComma, ///< There is a comma before a closing bracket.
        WrongBracket, ///< The closing bracket does not match the opening one.
        NeverClosed, ///< An object or array is not closed. The place is its opening bracket.
        UnclosedString,
        ControlCharacter, ///< There is a control character in a string, usually a tab.
        BadEscape, ///< There is an invalid character after a backslash.
        BadNumber,
        BadLiteral, ///< The word is not true, false or null.
        TrailingContent,
    };

    Kind kind;
    qsizetype begin; ///< Offset in bytes.
    qsizetype size; ///< 0 for Empty, otherwise at least 1.

    bool operator==(const JsonError &) const = default;
};

/// Splits a JSON text (RFC 8259) into tokens for an editor. It knows the position of each token and stops at the first
/// error. It does not interpret values; parseCanonicalObject() also finds invalid UTF-8 and lone surrogates. It does
/// not use recursion, so deep nesting is no problem.
///
/// json must live as long as the walker.
class JsonTokenizer
{
public:
    enum class Token : quint8 { Name, Scalar, Open, Close, Comma, Colon, End, Error };

    explicit JsonTokenizer(QByteArrayView json)
        : m_json(json)
    {
    }

    /// Returns the next token. After End or Error, returns the same again.
    Token next();

    [[nodiscard]] qsizetype begin() const { return m_begin; } ///< Returns the offset of the current token.
    [[nodiscard]] qsizetype end() const { return m_end; }
    [[nodiscard]] QByteArrayView text() const { return m_json.sliced(m_begin, m_end - m_begin); }
    /// Returns the nesting depth after the current token.
    [[nodiscard]] qsizetype depth() const { return static_cast<qsizetype>(m_open.size()); }
    [[nodiscard]] JsonError error() const { return {m_error, m_begin, m_end - m_begin}; }

private:
    enum class Expected : quint8 { Value, ValueOrClose, Name, NameOrClose, Colon, CommaOrClose, Nothing };

    struct Open {
        char bracket;
        qsizetype at;
    };

    Token fail(JsonError::Kind kind, qsizetype begin, qsizetype end);
    Token unexpected(JsonError::Kind kind);
    Token atEnd();
    Token close(char bracket);
    Token name();
    Token value();
    Token text(Token token, Expected after);
    [[nodiscard]] Expected afterValue() const { return m_open.empty() ? Expected::Nothing : Expected::CommaOrClose; }
    [[nodiscard]] qsizetype endOfWord(qsizetype from) const;

    QByteArrayView m_json;
    qsizetype m_begin = 0;
    qsizetype m_end = 0;
    std::vector<Open> m_open; ///< Open brackets, the outermost first.
    Expected m_expected = Expected::Value;
    JsonError::Kind m_error = JsonError::Kind::Empty;
    bool m_failed = false;
};

} // namespace nesoi
