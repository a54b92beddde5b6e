// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/jobs/deliveries.h"
#include "client/transport/clusterstatus.h"
#include "models/rowmodel.h"

#include <utility>

namespace nesoi
{

struct DeliveryRow : DeliveryAttempt {
    QString sender; ///< Address of the node.

    [[nodiscard]] std::pair<qint64, QByteArrayView> key() const { return {-at, id}; }
    bool operator==(const DeliveryRow &) const = default;
};

/// The latest attempts to deliver notifications to a web-hook, newest first. PathRole returns the id of the
/// notification, StateRole whether it was received.
class DeliveryModel : public RowModel<DeliveryRow>
{
    Q_OBJECT

public:
    enum Column : quint8 { Time, Outcome, Status, Duration, Cause, ColumnCount };

    explicit DeliveryModel(QObject *parent = nullptr);

    /// cluster: provides the addresses of the nodes that sent the notifications.
    void setAttempts(const QList<DeliveryAttempt> &attempts, const ClusterStatus &cluster);

    /// Returns "received", "refused", …, in the user's language.
    [[nodiscard]] static QString outcomeText(const QByteArray &outcome);
    [[nodiscard]] static QString durationText(double milliseconds); ///< Returns "1.9 ms", "3.0 s", …
    /// Returns why the attempt has failed. The node's sentence, which is English, stays if it has more facts.
    [[nodiscard]] static QString reasonText(const DeliveryAttempt &attempt);
};

} // namespace nesoi
