// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/sortedtable.h"
#include "client/transport/clusterstatus.h"
#include "models/rowmodel.h"

namespace nesoi
{

struct MemberRow : MemberStatus {
    bool isLeader = false;
    bool isEntry = false; ///< The console is connected to this member.
    Comparison comparison = Comparison::Unknown;

    [[nodiscard]] QByteArrayView key() const { return id; }
    bool operator==(const MemberRow &) const = default;
};

/// The members of the cluster, sorted by id. PathRole returns the id of the member.
class MemberModel : public RowModel<MemberRow>
{
    Q_OBJECT

public:
    enum Column : quint8 { Address, Role, Status, Phi, Compared, ClockOffset, Version, Id, ColumnCount };
    using State = MemberStatus::State;

    explicit MemberModel(QObject *parent = nullptr);

    void setStatus(const ClusterStatus &status); ///< Called once a second. Rows that have not changed stay as they are.
    [[nodiscard]] const MemberStatus &member(int row) const { return at(row); }

private:
    [[nodiscard]] static QString roleText(const MemberRow &row);
    [[nodiscard]] static QString comparedText(const MemberRow &row);
    [[nodiscard]] static QString clockText(const MemberRow &row);
};

} // namespace nesoi
