// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <string>
#include <string_view>

namespace nesoi
{

/// Reads the parts of a JSON text (RFC 8259) one after the other and checks them strictly: UTF-8 and surrogates, too.
/// The caller decides which part may come next.
///
/// This is not a library, because the canonical form needs each string and number as it was written. Libraries convert
/// them first, which took a tenth of the time of a PUT.
class JsonScanner
{
public:
    /// json: must outlive the scanner and what it returns.
    explicit JsonScanner(std::string_view json)
        : m_json(json)
    {
    }

    /// Returns the first character that is no white space, without taking it; 0 at the end.
    char next();
    /// Takes this character, and white space before it, if it comes next.
    bool take(char character)
    {
        const bool isNext = next() == character;
        m_position += isNext ? 1 : 0;
        return isNext;
    }
    [[nodiscard]] bool isAtEnd() const { return m_position == m_json.size(); }
    [[nodiscard]] static bool isDigit(char c) { return c >= '0' && c <= '9'; }

    struct String {
        std::string_view written; ///< With its quotes.
        bool hasEscapes = false;

        /// Returns the string's value.
        [[nodiscard]] std::string value() const;
    };
    // Each of these takes what comes next, or returns false if it is something else or malformed. Then position() is
    // the place of the fault and fault() says what to correct.
    bool take(String &string); ///< Call it for a value only if a quote comes next: fault() speaks of a key.
    bool takeNumber(std::string_view &number);
    bool takeWord(std::string_view word); ///< true, false or null
    bool skipComments(); ///< Takes any number of comments as in JavaScript, also none.

    [[nodiscard]] size_t position() const { return m_position; }
    [[nodiscard]] const char *fault() const { return m_fault; }

private:
    bool fail(const char *fault);
    [[nodiscard]] char at(size_t position) const { return position < m_json.size() ? m_json[position] : '\0'; }
    bool takeDigits();
    bool takeEscape();
    bool takeCodeUnit(unsigned &unit);
    bool takeCharacter();

    std::string_view m_json;
    size_t m_position = 0;
    const char *m_fault = "";
};

} // namespace nesoi
