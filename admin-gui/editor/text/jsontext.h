// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "editor/text/jsontokenizer.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QList>

#include <optional>

namespace nesoi
{

/// Returns the first syntax error of a JSON text, or nothing if it is valid.
[[nodiscard]] std::optional<JsonError> findJsonError(QByteArrayView json);

/// Formats a JSON text: two spaces of indentation, and a line for each member and element. Only white space changes.
/// Returns a null QByteArray if the text is invalid.
[[nodiscard]] QByteArray formatJson(QByteArrayView json);

/// A range of a text.
struct TextRange {
    qsizetype begin = 0; ///< In bytes, like size.
    qsizetype size = 0;

    bool operator==(const TextRange &) const = default;
};

/// Returns the place to which a JSON Pointer (RFC 6901) refers. For a member, the range includes its name. For an
/// object or array, it ends after the opening bracket, so that marks stay short. If a name occurs twice, the last one
/// counts. If the place does not exist, returns the closest container around it. Returns nothing if the text contains
/// no JSON value.
[[nodiscard]] std::optional<TextRange> locateInJson(QByteArrayView json, QByteArrayView pointer);

/// A member of an object in a JSON text.
struct PlacedMember {
    QByteArray name{}; ///< Decoded, UTF-8.
    qsizetype begin = 0; ///< Offset of the name.
    TextRange value{};
};

/// Returns the members of an object in the order of the text, or nothing if the text is not a valid JSON object.
[[nodiscard]] std::optional<QList<PlacedMember>> findMembers(QByteArrayView json);

/// Returns the text of a JSON string without quotes and escapes. Returns other values as they are.
[[nodiscard]] QByteArray plainText(QByteArrayView value);

/// The replacement of a range of a text.
struct TextEdit {
    TextRange range{};
    QByteArray text{};
};

/// Returns the smallest edit that gives a member of an object this value. A missing member is added before the next one
/// in the alphabet, so a canonical text stays canonical. A null value removes the member. If the text is not a valid
/// JSON object, the edit changes nothing.
[[nodiscard]] TextEdit editMember(QByteArrayView json, QByteArrayView name, const QByteArray &value);

/// Returns a text as it stands between the quotes of a JSON string.
[[nodiscard]] QByteArray escapedForJson(QByteArrayView text);

/// Converts a text to canonical JSON, the form in which resources are stored. So equal content gives equal text.
/// Returns the text unchanged if this is not possible. path: of the resource. It decides which members keep their
/// order.
[[nodiscard]] QByteArray canonicalJson(const QByteArray &json, const QByteArray &path);

} // namespace nesoi
