// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "config/values/value.h"
#include "resource/document.h"
#include "store/record.h"

#include <optional>
#include <vector>

// Reads and writes the members of the records around a rollout. Moments are microseconds since 1970.

namespace nesoi
{

[[nodiscard]] QByteArray momentText(qint64 moment); ///< Written like updated_at.
[[nodiscard]] std::optional<qint64> parseMoment(const QByteArray &text);

/// Returns a top-level string that needs no escaping, such as a state or a time, without parsing all of the text.
[[nodiscard]] QByteArrayView plainStringIn(QByteArrayView text, QByteArrayView key);

// These return an empty value if the member is missing or has another type.
[[nodiscard]] QByteArray stringIn(const CanonicalObject &object, QByteArrayView key);
[[nodiscard]] std::vector<QByteArray> stringsIn(const CanonicalObject &object, QByteArrayView key);
[[nodiscard]] std::optional<qint64> momentIn(const CanonicalObject &object, QByteArrayView key);
[[nodiscard]] ConfigValue valueIn(const CanonicalObject &object, QByteArrayView key);
/// Returns the member `application`. record: the one whose text the object is.
[[nodiscard]] std::optional<Document> candidateIn(const CanonicalObject &object, const Record &record);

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
