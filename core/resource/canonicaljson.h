// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/problem.h"
#include "result.h"

#include <QByteArray>
#include <QByteArrayView>

#include <string_view>
#include <vector>

namespace nesoi
{

[[nodiscard]] inline std::string_view asStd(QByteArrayView view)
{
    return {view.data(), static_cast<size_t>(view.size())};
}

[[nodiscard]] inline QByteArray toByteArray(std::string_view text)
{
    return {text.data(), static_cast<qsizetype>(text.size())};
}

/// The order of keys below the top level. The top level is always sorted.
enum class KeyOrder : quint8 {
    Sorted, ///< By their bytes.
    Application, ///< As they were written inside `config` and `for`, and sorted elsewhere.
    Kept, ///< As they were written. This is for texts that contain documents, such as an export.
};

/// A member of a JSON object in canonical form.
struct JsonMember {
    enum class Type : quint8 { Null, Boolean, Number, String, Array, Object };

    QByteArray key; ///< Decoded, UTF-8.
    Type type = Type::Null;
    QByteArray text; ///< The printed value. Nested lines are already indented.
    QByteArray string{}; ///< The decoded value of a String, otherwise null. May contain NUL characters.

    bool operator==(const JsonMember &) const = default;
};

/// A JSON object that is parsed strictly and printed canonically: UTF-8, indented by two spaces, keys in a
/// KeyOrder, numbers exactly as they were written, only what must be escaped escaped (", \, U+0000…U+001F), "{}" and
/// "[]" if empty.
///
/// Strings contain no raw line breaks. So each line that begins with exactly two spaces and a quote begins a top-level
/// member. topLevelMember() relies on that, and programs that read the data file may do so, too.
struct CanonicalObject {
    std::vector<JsonMember> members; ///< Sorted by key; no key twice.

    /// Returns null if there is no member with this key.
    [[nodiscard]] const JsonMember *find(QByteArrayView key) const;
    /// Adds or replaces a member.
    void set(JsonMember member);
    void remove(QByteArrayView key);
    /// Returns "{\n  \"key\": value,\n  …\n}\n" or "{}\n".
    /// Compat(0.2.0): The client and the console find members by this layout, so its white space must stay.
    [[nodiscard]] QByteArray print() const;
};

/// A place in a text. Columns count characters.
struct TextPosition {
    qint64 line = 1;
    qint64 column = 1;

    /// Moves behind some UTF-8 text.
    void advance(QByteArrayView text);
    [[nodiscard]] QByteArray toText() const; ///< "line 3, column 7"
};

/// Parses one JSON object (RFC 8259) with nothing but white space around it. Refuses the following with a 400 Problem
/// whose pointer names the place: anything malformed, invalid UTF-8, a lone surrogate, a byte order mark, a duplicate
/// key, nesting deeper than maxDepth (the object itself counts as 1), an integer outside of −2^63…2^64−1, a decimal
/// that a double cannot represent with all its digits or that is out of its range, and a top level that is not an
/// object. Never recurses. Memory is linear in the size of the input, which the caller bounds. Input that would grow by
/// more than about 8 MiB through indentation (`[0,0,…]` at a deep level) is refused as nested too deeply. origin: where
/// the text begins in its file, for messages.
[[nodiscard]] Result<CanonicalObject, Problem>
parseCanonicalObject(QByteArrayView json, int maxDepth, KeyOrder order = KeyOrder::Sorted, TextPosition origin = {});

/// Returns the value of a scalar top-level member in a canonical text, without parsing all of it; null if there is
/// none. Of an array or object it returns the first line. key: plain ASCII that needs no escaping.
[[nodiscard]] QByteArrayView topLevelMember(QByteArrayView canonicalText, QByteArrayView key);
/// Likewise, returns the text of a top-level array or object, or an empty text if it has no elements.
[[nodiscard]] QByteArrayView nestedValueIn(QByteArrayView text, QByteArrayView key);

/// Appends a canonical text as a value inside another one: indented, and without its last line break.
void appendIndented(QByteArray &out, QByteArrayView canonicalText, QByteArrayView indentation = "  ");

/// Returns a string as JSON, quotes included.
[[nodiscard]] QByteArray jsonString(QByteArrayView utf8);

/// Returns one step of a JSON Pointer (RFC 6901): a slash and the escaped key.
[[nodiscard]] QByteArray pointerStep(QByteArrayView key);

} // namespace nesoi
