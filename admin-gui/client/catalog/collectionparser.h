// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArrayView>
#include <QList>

#include <optional>

namespace nesoi
{

/// A member of a collection, as it is in the text that nodes send.
struct CollectionMember {
    QByteArrayView name; ///< The name. For GET /web-hooks, the path.
    /// The JSON object from "{" to "}". Its lines are indented by two more spaces than in the resource's own text.
    QByteArrayView text;
    QByteArrayView updatedAt; ///< Value of `updated_at`. Empty if it has none.
};

/// Splits the text of a collection into its members without parsing them. It relies on the layout that nodes use
/// (docs/reference/rest-api.md): a line that begins with two spaces and a quote starts a member. This is ten times as
/// fast as a JSON parser and needs no copy of the text. Returns nothing if the text has another layout. The result has
/// views into json.
[[nodiscard]] std::optional<QList<CollectionMember>> parseCollection(QByteArrayView json);

} // namespace nesoi
