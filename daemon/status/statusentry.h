// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/status/statustype.h"

#include <QByteArray>
#include <QJsonObject>

#include <array>
#include <optional>

namespace nesoi
{

class ResourcePath;
class Store;

/// One thing that needs attention (docs/reference/status.md).
struct StatusEntry {
    StatusType type;
    QByteArray path;
    QJsonObject details{};
    qint64 since = 0; ///< In microseconds since 1970; 0: since this node has noticed it.
    StatusSituation situation = StatusSituation::Usual;

    /// Names the situation, and adds the detail that goes with it.
    void specify(StatusSituation found, QStringView detail, const QJsonValue &value = true);

    /// Returns the form in which nodes exchange it.
    [[nodiscard]] QJsonObject toJson() const;
    /// Returns nothing if the object is malformed, or has a type of a later release.
    [[nodiscard]] static std::optional<StatusEntry> parse(const QJsonObject &object);

    /// Returns the text for clients, indented as an element of `entries`.
    [[nodiscard]] QByteArray print() const;

    bool operator==(const StatusEntry &) const = default;
};

/// How long the status shows that something has gone. It is short, because that may have been intended.
inline constexpr qint64 goneForUs = qint64(3600) * 1'000'000;

/// Returns the text of an object, indented as an element of a list in the response of GET /status.
[[nodiscard]] QByteArray printStatusElement(const QJsonObject &object);

/// Adds who has made a change, and why.
[[nodiscard]] QJsonObject withAuthor(QJsonObject details, QByteArrayView client, QByteArrayView reason);

/// Returns whether a client has acknowledged an application's entry. since: StatusEntry::since.
[[nodiscard]] bool isAcknowledged(const Store &store, const ResourcePath &application, qint64 since);

/// Returns when a token or a certificate with this lifetime is about to expire. In microseconds since 1970.
[[nodiscard]] qint64 startOfExpiryWarning(qint64 issued, qint64 expires, int maxDays = 14);

} // namespace nesoi
