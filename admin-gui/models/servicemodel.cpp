// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "models/servicemodel.h"

#include "models/statustexts.h"

#include <QLocale>

namespace nesoi
{

ServiceModel::ServiceModel(const SortedTable<ServiceRow> &table, const AttentionReport *status, QObject *parent)
    : RowModel(table, parent)
{
    using Row = ServiceRow;
    const auto name = [](const Row &row) { return QString::fromLatin1(row.name); };
    const auto alive = [](const Row &row) { return row.inService(); };
    const auto state
        = [status](const Row &row) { return status ? StatusTexts::state(*status, row.path().text()) : QString(); };
    //: Title of a column: the name of a service.
    addColumn({.title = QT_TR_NOOP("Service"), .text = name, .toolTip = [=](const Row &row) -> QString {
                   return name(row) + u'\n' + state(row);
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
    setRole(Qt::AccessibleDescriptionRole, state);
}

bool ServiceModel::matches(int row, QByteArrayView folded) const
{
    return containsFolded(at(row).name, folded);
}

} // namespace nesoi
