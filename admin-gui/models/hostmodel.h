// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/servicecatalog.h"
#include "models/rowmodel.h"

namespace nesoi
{

/// The hosts of one service, or the expired hosts of all services. The model has its own copy of these rows and updates
/// it when the table changes.
class HostModel : public RowModel<HostRow>
{
    Q_OBJECT

public:
    // Saved layouts have the numbers of the columns, so new ones come last.
    enum Column : quint8 { Name, Status, Endpoints, Master, Ttl, Configuration, Updated, Service, Labels };
    enum class State : quint8 { Unknown, Alive, Expired, OutOfService, Held };

    /// Which hosts the model has. At most one member is set; with none, it has no rows.
    struct Scope {
        QByteArray service{};
        bool isExpired = false;

        bool operator==(const Scope &) const = default;
    };

    explicit HostModel(const SortedTable<HostRow> &table, QObject *parent = nullptr); ///< table: must outlive it.

    void setScope(const Scope &scope);
    [[nodiscard]] const Scope &scope() const { return m_scope; }

    [[nodiscard]] bool matches(int row, QByteArrayView folded) const override;

private:
    void addColumns();
    void updateRows(qsizetype first, qsizetype last); ///< Copies rows of the table that are new or have changed.
    void removeHosts(qsizetype first, qsizetype last);
    [[nodiscard]] bool isShown(const HostRow &row) const;

    const SortedTable<HostRow> &m_hosts;
    Scope m_scope;
};

/// Returns a sentence that says why an instance has failed with a version.
[[nodiscard]] QString instanceFailureText(const RolloutHost &failure);

} // namespace nesoi
