// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/document.h"
#include "store/record.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <string>
#include <vector>

// Reads and writes the members of the records around a rollout. Moments are microseconds since 1970.

namespace nesoi
{

[[nodiscard]] QByteArray momentText(qint64 moment); ///< Written like updated_at.
[[nodiscard]] std::optional<qint64> parseMoment(const QByteArray &text);

/// Returns a top-level string that needs no escaping, such as a state or a time, without parsing all of the text.
[[nodiscard]] QByteArrayView plainStringIn(QByteArrayView text, QByteArrayView key);

/// Removes the member `application`, and returns it. record: the one whose text the object is.
[[nodiscard]] std::optional<Document> takeCandidate(CanonicalObject &object, const Record &record);

template <typename List>
[[nodiscard]] List toByteArrays(const std::vector<std::string> &texts)
{
    List list;
    std::ranges::transform(texts, std::back_inserter(list), toByteArray);
    return list;
}

void setString(CanonicalObject &object, const char *key, QByteArrayView text);
void setCompact(CanonicalObject &object, const char *key, JsonMember::Type type, const QByteArray &compactJson);
void setCandidate(CanonicalObject &object, const Document &candidate); ///< Without its updated_at.

template <typename Elements, typename Print>
QByteArray printCompactArray(const Elements &elements, Print print)
{
    QByteArray text = "[";
    for (const auto &element : elements)
        text.append(text.size() > 1 ? "," : "").append(print(element));
    return text + ']';
}

} // namespace nesoi
