// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "hooks/notificationqueue.h"
#include "store/store.h"

#include <QByteArray>

namespace nesoi
{

/// The content of a request to a receiver.
struct Notification {
    QByteArray id; ///< "msg_" and 16 hexadecimal digits.
    QByteArray body; ///< `name`, `uri`, `event`, `updated_at`, `reason`, `emergency`, `changes`.
};

/// Returns the notification for a delivery. publicUrl: the beginning of `uri`, without a slash at the end.
[[nodiscard]] Notification notificationOf(const DueDelivery &due, const Store &store, const QByteArray &publicUrl);
/// Returns the notification for a test delivery. random: for its id.
[[nodiscard]] Notification testNotification(const ResourcePath &hook, const QByteArray &publicUrl, quint64 random);

/// Returns the summary of a subject that has changed in an unknown way.
[[nodiscard]] ChangeSummary unknownChange(const Store &store, const ResourcePath &subject);

} // namespace nesoi
