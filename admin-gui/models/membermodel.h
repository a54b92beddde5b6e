// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/sortedtable.h"
#include "client/transport/clusterstatus.h"
#include "models/tablemodel.h"

namespace nesoi
{

/// The members of the cluster, sorted by id. PathRole returns the id of the member.
class MemberModel : public TableModel
{
    Q_OBJECT

public:
    enum Column : quint8 { Address, Role, Status, Phi, Compared, ClockOffset, Version, Id, ColumnCount };
    using State = MemberStatus::State;

    explicit MemberModel(QObject *parent = nullptr);

    void setStatus(const ClusterStatus &status); ///< Called once a second. Rows that have not changed stay as they are.
    [[nodiscard]] const MemberStatus &member(int row) const { return m_rows.at(row).member; }
    /// Returns −1 if there is none.
    [[nodiscard]] int rowOf(const QByteArray &id) const { return static_cast<int>(m_rows.find(id)); }

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    [[nodiscard]] bool matches(int row, QByteArrayView folded) const override;

private:
    struct Row {
        MemberStatus member{};
        bool isLeader = false;
        bool isEntry = false; ///< The console is connected to this member.
        Comparison comparison = Comparison::Unknown;

        [[nodiscard]] QByteArrayView key() const { return member.id; }
        bool operator==(const Row &) const = default;
    };
    [[nodiscard]] static QString textOf(const Row &row, int column);
    [[nodiscard]] static QVariant sortKeyOf(const Row &row, int column);

    SortedTable<Row> m_rows;
};

/// Returns "alive", "suspect", …, in the user's language.
[[nodiscard]] QString memberStateText(MemberStatus::State state);

} // namespace nesoi
