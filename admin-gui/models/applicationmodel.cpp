// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "models/applicationmodel.h"

#include "models/policytexts.h"
#include "models/statustexts.h"

#include <QLocale>

namespace nesoi
{

ApplicationModel::ApplicationModel(const SortedTable<ApplicationRow> &table, const AttentionReport *status,
                                   const PolicyWatch *policies, QObject *parent)
    : RowModel(table, parent)
{
    using Row = ApplicationRow;
    const auto name = [](const Row &row) { return QString::fromLatin1(row.name); };
    const auto state = [status, policies](const Row &row) {
        QString text = status ? StatusTexts::state(*status, row.path().text()) : QString();
        if (const Policy *policy = policies ? policies->find(row.path().text()) : nullptr)
            text += u'\n' + PolicyTexts::describe(*policy);
        return text;
    };
    //: Title of a column: the name of an application.
    addColumn({.title = QT_TR_NOOP("Name"), .text = name, .toolTip = [=](const Row &row) -> QString {
                   return name(row) + u'\n' + state(row);
               }});
    //: Title of a column: when it was last changed.
    addAgeColumn(QT_TR_NOOP("Updated"), &ApplicationRow::updatedAt);
    setRole(PathRole, [](const ApplicationRow &row) { return row.path().text(); });
    setRole(Qt::AccessibleDescriptionRole, state);
}

void ApplicationModel::addDetails(const std::function<int(const ApplicationRow &)> &instances, const Text &format)
{
    const auto text = [instances](const ApplicationRow &row) {
        return instances(row) > 0 ? QLocale().toString(instances(row)) : QString();
    };
    beginResetModel();
    addColumn({.title = QT_TR_NOOP("Instances"),
               .text = text,
               .sortKey = instances,
               .isNumber = true,
               .help = QT_TR_NOOP("How many instances serve with the application.")});
    addColumn({.title = QT_TR_NOOP("Format"), .text = format, .sortKey = [](const ApplicationRow &) { return 0; }});
    endResetModel();
}

bool ApplicationModel::matches(int row, QByteArrayView folded) const
{
    return containsFolded(at(row).name, folded);
}

} // namespace nesoi
