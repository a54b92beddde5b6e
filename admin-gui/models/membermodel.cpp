// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "models/membermodel.h"

#include "models/membertexts.h"

#include <QLocale>

#include <cmath>
#include <limits>

namespace nesoi
{

MemberModel::MemberModel(QObject *parent)
    : RowModel(parent)
{
    using Row = MemberRow;
    const auto state = [](const Row &row) { return static_cast<int>(row.state); };
    //: Title of a column: the address of a member of the cluster.
    addColumn({QT_TR_NOOP("Address"), &Row::address});
    const auto roles = [](const Row &row) { return row.roles.join(QStringLiteral(", ")); };
    //: Title of a column: whether a member is the leader or a voter, and whether the console is connected to it.
    addColumn({QT_TR_NOOP("Role"), roles});
    //: Title of a column: whether a member is alive.
    addColumn({QT_TR_NOOP("State"), [](const Row &row) { return MemberTexts::state(row.state); }, state});
    //: Title of a column: whether a member has all changes.
    addColumn({.title = QT_TR_NOOP("Lag"),
               .text = [](const Row &row) { return MemberTexts::freshness(row, row.comparison); },
               .sortKey =
                   [](const Row &row) {
                       return row.comparison == Comparison::Recent
                           ? 0
                           : row.comparedAgoS.value_or(std::numeric_limits<double>::max());
                   },
               .help = QT_TR_NOOP("A node lags if it has not compared its data with another node for a minute.")});
    addMetricsColumns();
    //: Title of a column: how far a member's clock is ahead.
    addColumn({.title = QT_TR_NOOP("Clock"),
               .text = clockText,
               .sortKey = [](const Row &row) { return row.clockOffsetMs.value_or(0); },
               .isNumber = true,
               .help = QT_TR_NOOP(
                   "How far the node's clock is ahead of the clock of the node that the console is connected to.")});
    //: Title of a column: the version of a member's software.
    addColumn({QT_TR_NOOP("Release"), &Row::version});
    setRole(PathRole, &Row::id);
    setRole(StateRole, state);
}

void MemberModel::addMetricsColumns()
{
    //: Of the memory or the number of resources of a member.
    const auto unknown = [](const MemberRow &row) { return row.isLive() ? tr("unknown") : QString(); };
    const auto count = [](const MemberRow &row) { return row.metrics ? row.metrics->resources.value_or(-1) : -1; };
    const auto bytes = [](const MemberRow &row) { return row.metrics ? qRound64(row.metrics->memoryBytes) : 0; };
    const auto countText
        = [=](const MemberRow &row) { return count(row) < 0 ? unknown(row) : QLocale().toString(count(row)); };
    const auto bytesText = [=](const MemberRow &row) {
        return bytes(row) > 0 ? QLocale().formattedDataSize(bytes(row), 1, QLocale::DataSizeSIFormat) : unknown(row);
    };
    //: Title of a column: how many resources a member stores.
    addColumn({.title = QT_TR_NOOP("Resources"),
               .text = countText,
               .sortKey = count,
               .isNumber = true,
               .help = QT_TR_NOOP(
                   "Applications, schemas, web-hooks, hosts, and the marks of hosts that are out of service.")});
    //: Title of a column: how much memory a member uses.
    addColumn({.title = QT_TR_NOOP("Memory"), .text = bytesText, .sortKey = bytes, .isNumber = true});
}

void MemberModel::setStatus(const ClusterStatus &status, const std::function<NodeLoad(const QByteArray &)> &loadOf)
{
    QList<MemberRow> fresh;
    for (const MemberStatus &member : status.members)
        fresh.append({member, MemberTexts::roles(member, status), status.comparisonOf(member),
                      loadOf ? loadOf(member.id).metrics : std::nullopt});
    m_rows.replace(0, m_rows.size(), std::move(fresh));
}

QString MemberModel::clockText(const MemberRow &row)
{
    if (!row.clockOffsetMs)
        return {};
    const double rounded = std::round(*row.clockOffsetMs * 10) / 10 + 0.0; // Adding 0.0 converts −0.0 to 0.0.
    //: A number of milliseconds.
    return tr("%1 ms").arg(QLocale().toString(rounded, 'f', 1));
}

} // namespace nesoi
