// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/servicecatalog.h"
#include "models/rowmodel.h"

namespace nesoi
{

struct AttentionReport;

/// All services.
class ServiceModel : public RowModel<ServiceRow>
{
    Q_OBJECT

public:
    enum Column : quint8 { Name, Hosts, Alive, Master, Updated, ColumnCount };

    /// status: describes the rows for tool tips and screen readers. It must outlive the model, and may be null.
    explicit ServiceModel(const SortedTable<ServiceRow> &table, const AttentionReport *status = nullptr,
                          QObject *parent = nullptr);

    [[nodiscard]] bool matches(int row, QByteArrayView folded) const override;
};

} // namespace nesoi
