// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "models/applicationmodel.h"

namespace nesoi
{

ApplicationModel::ApplicationModel(const SortedTable<ApplicationRow> &table, QObject *parent)
    : RowModel(table, parent)
{
    //: Title of a column: the name of an application.
    addColumn({QT_TR_NOOP("Name"), [](const ApplicationRow &row) { return QString::fromLatin1(row.name); }});
    //: Title of a column: when it was last changed.
    addAgeColumn(QT_TR_NOOP("Updated"), &ApplicationRow::updatedAt);
    setRole(PathRole, [](const ApplicationRow &row) { return row.path().text(); });
}

bool ApplicationModel::matches(int row, QByteArrayView folded) const
{
    return containsFolded(at(row).name, folded);
}

} // namespace nesoi
