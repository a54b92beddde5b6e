// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/hookcatalog.h"
#include "models/rowmodel.h"

namespace nesoi
{

/// The web-hooks of all resources.
class HookModel : public RowModel<HookRow>
{
    Q_OBJECT

public:
    enum Column : quint8 { Subject, Name, Endpoint, Status, Failures, LastDelivery, ColumnCount };
    enum class State : quint8 {
        Unknown,
        Idle, ///< No notification was sent yet.
        Healthy,
        LastFailed, ///< The last attempt failed and will not be repeated, because it was a test.
        Retrying, ///< The last attempt failed and will be repeated.
        Failing, ///< Deliveries failed for too long, and have stopped.
    };

    explicit HookModel(const SortedTable<HookRow> &table, QObject *parent = nullptr);

    [[nodiscard]] static State stateOf(const HookRow &row);
    [[nodiscard]] static QString subjectText(const HookRow &row); ///< Such as "/app/shop" or "/app/prod-*".

    [[nodiscard]] bool matches(int row, QByteArrayView folded) const override;

private:
    [[nodiscard]] static QString statusText(const HookRow &row);
    [[nodiscard]] static QString statusToolTip(const HookRow &row);
};

} // namespace nesoi
