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
    /// Only the column Configuration has Behind and Trying. Behind: the host lacks the current version of an
    /// application.
    enum class State : quint8 { Unknown, Alive, Expired, Behind, Trying, OutOfService, Held };

    /// Which hosts the model has. At most one member is set; with none, it has no rows.
    struct Scope {
        QByteArray service{};
        bool isExpired = false;

        bool operator==(const Scope &) const = default;
    };

    /// Both tables must outlive the model.
    HostModel(const SortedTable<HostRow> &table, const SortedTable<ApplicationRow> &applications,
              QObject *parent = nullptr);

    void setScope(const Scope &scope);
    [[nodiscard]] const Scope &scope() const { return m_scope; }

    [[nodiscard]] QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    [[nodiscard]] bool matches(int row, QByteArrayView folded) const override;

private:
    void addColumns();
    void updateRows(qsizetype first, qsizetype last); ///< Copies rows of the table that are new or have changed.
    void removeHosts(qsizetype first, qsizetype last);
    [[nodiscard]] bool isShown(const HostRow &row) const;
    [[nodiscard]] qint64 currentVersion(const ApplicationUse &use) const; ///< 0: the application is not known.
    [[nodiscard]] State versionStateOf(const HostRow &row) const;
    [[nodiscard]] QString versionText(const ApplicationUse &use) const;
    [[nodiscard]] QString versionsText(const HostRow &row) const;

    const SortedTable<HostRow> &m_hosts;
    const SortedTable<ApplicationRow> &m_applications;
    Scope m_scope;
};

/// Returns a sentence that says why an instance has failed with a version.
[[nodiscard]] QString instanceFailureText(const RolloutHost &failure);

} // namespace nesoi
