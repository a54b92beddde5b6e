// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/sortedtable.h"
#include "client/transport/clusterstatus.h"
#include "client/transport/nodemetrics.h"
#include "models/rowmodel.h"

namespace nesoi
{

struct MemberRow : MemberStatus {
    QStringList roles{}; ///< MemberTexts::roles()
    Comparison comparison = Comparison::Unknown;
    std::optional<NodeMetrics> metrics{};

    [[nodiscard]] QByteArrayView key() const { return id; }
    bool operator==(const MemberRow &) const = default;
};

/// The members of the cluster, sorted by id. PathRole returns the id of the member.
class MemberModel : public RowModel<MemberRow>
{
    Q_OBJECT

public:
    enum Column : quint8 { Address, Role, Status, Lag, Resources, Memory, ClockOffset, Version, ColumnCount };
    using State = MemberStatus::State;

    explicit MemberModel(QObject *parent = nullptr);

    /// Called once a second. Rows that have not changed stay as they are. loadOf: takes the id of a member.
    void setStatus(const ClusterStatus &status, const std::function<NodeLoad(const QByteArray &)> &loadOf = {});
    [[nodiscard]] const MemberStatus &member(int row) const { return at(row); }

private:
    void addMetricsColumns();
    [[nodiscard]] static QString clockText(const MemberRow &row);
};

} // namespace nesoi
