// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/servicecatalog.h"
#include "models/rowmodel.h"

namespace nesoi
{

/// All services.
class ServiceModel : public RowModel<ServiceRow>
{
    Q_OBJECT

public:
    enum Column : quint8 { Name, Hosts, Alive, Master, Updated, ColumnCount };
    enum class State : quint8 { Unknown, Healthy, SomeExpired, AllExpired };

    explicit ServiceModel(const SortedTable<ServiceRow> &table, QObject *parent = nullptr);

    [[nodiscard]] bool matches(int row, QByteArrayView folded) const override;

private:
    [[nodiscard]] static State stateOf(const ServiceRow &row);
    [[nodiscard]] static QString stateText(const ServiceRow &row); ///< Returns an empty text if the state is unknown.
};

} // namespace nesoi
