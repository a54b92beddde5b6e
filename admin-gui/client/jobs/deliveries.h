// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>
#include <QList>
#include <QString>

#include <optional>

namespace nesoi
{

/// An attempt to deliver a notification to a web-hook (docs/reference/rest-api.md).
struct DeliveryAttempt {
    qint64 at = 0; ///< Microseconds since 1970.
    double durationMs = 0;
    QByteArray id; ///< Id of the notification.
    QByteArray node; ///< Id of the member that sent it.
    QByteArray outcome; ///< "received", "refused", "timeout", "unreachable", "tls", "forbidden"
    QString reason{}; ///< Why it was not received, in English. Empty if it was received.
    QString response{}; ///< Beginning of the response body.
    int status = 0; ///< HTTP status code. 0: no response.
    bool isTest = false;

    [[nodiscard]] bool isReceived() const { return outcome == "received"; }
    bool operator==(const DeliveryAttempt &) const = default;
};

/// Parses the response to GET …/deliveries, newest first. Returns nothing if it is invalid.
[[nodiscard]] std::optional<QList<DeliveryAttempt>> parseDeliveries(const QByteArray &json);
/// Parses the response to POST …/test. Returns nothing if it is invalid.
[[nodiscard]] std::optional<DeliveryAttempt> parseDelivery(const QByteArray &json);

} // namespace nesoi
