// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "models/servicemodel.h"

#include <QLocale>

namespace nesoi
{

ServiceModel::ServiceModel(const SortedTable<ServiceRow> &table, QObject *parent)
    : RowModel(table, parent)
{
    using Row = ServiceRow;
    const auto name = [](const Row &row) { return QString::fromLatin1(row.name); };
    const auto alive = [](const Row &row) { return row.inService(); };
    //: Title of a column: the name of a service.
    addColumn({.title = QT_TR_NOOP("Service"), .text = name, .toolTip = [name](const Row &row) {
                   return row.isRead ? name(row) + u'\n' + stateText(row) : name(row);
               }});
    //: Title of a column: how many hosts a service has.
    addColumn({.title = QT_TR_NOOP("Hosts"),
               .text = [](const Row &row) { return QLocale().toString(row.hosts); },
               .sortKey = &Row::hosts,
               .isNumber = true});
    //: Title of a column: how many of a service's hosts are alive.
    addColumn({.title = QT_TR_NOOP("Alive"),
               .text = [alive](const Row &row) { return row.isRead ? QLocale().toString(alive(row)) : QString(); },
               .sortKey = alive,
               .isNumber = true});
    //: Title of a column: the host that is the master of a service.
    addColumn({QT_TR_NOOP("Master"), [](const Row &row) { return QString::fromLatin1(row.master); }});
    //: Title of a column: when a host of the service was last changed.
    addAgeColumn(QT_TR_NOOP("Updated"), &Row::updatedAt);
    setRole(PathRole, [](const Row &row) { return row.path().text(); });
    setRole(StateRole, [](const Row &row) { return static_cast<int>(stateOf(row)); });
    setRole(Qt::AccessibleDescriptionRole, stateText);
}

QString ServiceModel::stateText(const ServiceRow &row)
{
    switch (stateOf(row)) {
    case State::Unknown:
        break;
    case State::Healthy:
        if (row.outOfService > 0)
            return tr("%Ln out of service", "hosts", static_cast<int>(row.outOfService));
        return tr("All hosts are alive");
    case State::SomeExpired:
        //: %1: number of hosts whose last heartbeat is longer ago than their lifetime (TTL). %n: number of all hosts of
        //: the service.
        return tr("%1 of %Ln host(s) expired", nullptr, static_cast<int>(row.hosts))
            .arg(QLocale().toString(row.expired));
    case State::AllExpired:
        return tr("All hosts have expired");
    }
    return {};
}

ServiceModel::State ServiceModel::stateOf(const ServiceRow &row)
{
    if (!row.isRead)
        return State::Unknown;
    if (row.expired == 0)
        return State::Healthy;
    return row.expired < row.hosts ? State::SomeExpired : State::AllExpired;
}

bool ServiceModel::matches(int row, QByteArrayView folded) const
{
    return containsFolded(at(row).name, folded);
}

} // namespace nesoi
