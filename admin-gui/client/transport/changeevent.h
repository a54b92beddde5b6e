// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/resourcepath.h"

#include <QByteArray>
#include <QString>

#include <optional>

class QJsonObject;

namespace nesoi
{

/// A change in the cluster, as GET /events reports it.
struct ChangeEvent {
    enum class Kind : quint8 { Created, Replaced, Deleted, Expired, Revived };

    Kind kind = Kind::Created;
    ResourcePath path; ///< Path of an application, a host or a web-hook.
    qint64 updatedAt = 0; ///< Microseconds since 1970: `updated_at` of the resource, or the time of its deletion.
    QByteArray etag{}; ///< Entity tag with its quotes. Empty if the resource was deleted.

    bool operator==(const ChangeEvent &) const = default;
};

/// Returns "created", "replaced", …, as GET /events and GET /history name it.
[[nodiscard]] QString eventName(ChangeEvent::Kind kind);

/// Parses the `event` and `data` fields of an event. Returns nothing if the console does not know the event.
[[nodiscard]] std::optional<ChangeEvent> parseChangeEvent(QByteArrayView event, const QByteArray &data);
[[nodiscard]] std::optional<ChangeEvent> parseChangeEvent(QByteArrayView event, const QJsonObject &object);

} // namespace nesoi
