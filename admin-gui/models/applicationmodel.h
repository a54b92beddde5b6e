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
    enum Column : quint8 { Name, Updated, Instances, Format };

    /// status and policies describe the rows for tool tips and screen readers. They must outlive the model, and may be
    /// null.
    explicit ApplicationModel(const SortedTable<ApplicationRow> &table, const AttentionReport *status = nullptr,
                              const PolicyWatch *policies = nullptr, QObject *parent = nullptr);

    /// Adds the columns Instances and Format, which the catalog's rows lack. instances: returns 0 for an empty cell.
    void addDetails(const std::function<int(const ApplicationRow &)> &instances, const Text &format);
    [[nodiscard]] bool matches(int row, QByteArrayView folded) const override;
};

} // namespace nesoi
