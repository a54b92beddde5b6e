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
    //: Title of a column: whether a member is the leader, and whether the console is connected to it.
    addColumn({QT_TR_NOOP("Role"), roleText, [](const Row &row) { return row.isLeader ? 0 : (row.isEntry ? 1 : 2); }});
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
    //: Title of a column: how much memory a member uses.
    addSizeColumn(QT_TR_NOOP("Memory"), &NodeMetrics::memoryBytes);
    //: Title of a column: the size of the file in which a member stores everything.
    addSizeColumn(QT_TR_NOOP("Data size"), &NodeMetrics::fileBytes);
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

void MemberModel::addSizeColumn(const char *title, double NodeMetrics::*bytes)
{
    const auto size = [bytes](const MemberRow &row) { return row.metrics ? qRound64((*row.metrics).*bytes) : 0; };
    const auto text = [size](const MemberRow &row) {
        if (size(row) > 0)
            return QLocale().formattedDataSize(size(row), 1, QLocale::DataSizeSIFormat);
        //: Of the memory or the data size of a member.
        return row.isLive() ? tr("unknown") : QString();
    };
    addColumn({.title = title, .text = text, .sortKey = size, .isNumber = true});
}

void MemberModel::setStatus(const ClusterStatus &status, const std::function<NodeLoad(const QByteArray &)> &loadOf)
{
    QList<MemberRow> fresh;
    for (const MemberStatus &member : status.members)
        fresh.append({member, member.id == status.leader, member.id == status.self, status.comparisonOf(member),
                      loadOf ? loadOf(member.id).metrics : std::nullopt});
    m_rows.replace(0, m_rows.size(), std::move(fresh));
}

QString MemberModel::roleText(const MemberRow &row)
{
    //: Of a member: it is the leader of the cluster, and the console is connected to it.
    if (row.isLeader && row.isEntry)
        return tr("leader, connected");
    if (row.isLeader)
        //: Of a member: it is the leader of the cluster.
        return tr("leader");
    //: Of a member: the console is connected to it.
    return row.isEntry ? tr("connected") : QString();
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
