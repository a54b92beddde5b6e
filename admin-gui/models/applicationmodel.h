// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/applicationcatalog.h"
#include "models/rowmodel.h"

namespace nesoi
{

struct AttentionReport;
class PolicyWatch;

/// All applications.
class ApplicationModel : public RowModel<ApplicationRow>
{
    Q_OBJECT

public:
    enum Column : quint8 { Name, Updated, ColumnCount };

    /// status and policies describe the rows for tool tips and screen readers. They must outlive the model, and may be
    /// null.
    explicit ApplicationModel(const SortedTable<ApplicationRow> &table, const AttentionReport *status = nullptr,
                              const PolicyWatch *policies = nullptr, QObject *parent = nullptr);

    [[nodiscard]] bool matches(int row, QByteArrayView folded) const override;
};

} // namespace nesoi
