// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/changedmeanwhile.h"
#include "client/catalog/collectionreader.h"
#include "client/catalog/sortedtable.h"
#include "client/transport/changeevent.h"

#include <QObject>

namespace nesoi
{

/// The part of the catalog for one kind of resource.
class CatalogPart : public QObject
{
    Q_OBJECT

public:
    using QObject::QObject;

    /// Reads everything (again). Known rows stay until a page shows that they have changed or no longer exist.
    virtual void reload() = 0;
    /// Processes an event of a resource of this kind.
    virtual void apply(const ChangeEvent &event) = 0;
    virtual void clear() = 0; ///< Removes all rows, because the client leaves the cluster.
    /// Returns whether everything has been read since the last reload().
    [[nodiscard]] virtual bool isComplete() const = 0;

Q_SIGNALS:
    void completed();
};

/// Replaces the rows from first up to end (not included) by those of a page. Rows whose names are in changedMeanwhile
/// stay as they are. nameOf: returns the name of a row as it is in ChangedMeanwhile.
template <typename Row, typename NameOf>
void mergeRows(SortedTable<Row> &table, qsizetype first, qsizetype end, QList<Row> fresh,
               const ChangedMeanwhile &changedMeanwhile, NameOf nameOf)
{
    if (!changedMeanwhile.isEmpty()) {
        fresh.removeIf([&](const Row &row) { return changedMeanwhile.contains(nameOf(row)); });
        const qsizetype keptRows = fresh.size();
        for (qsizetype at = first; at < end; ++at) {
            if (changedMeanwhile.contains(nameOf(table.at(at))))
                fresh.append(table.at(at));
        }
        std::inplace_merge(fresh.begin(), fresh.begin() + keptRows, fresh.end(),
                           [](const Row &a, const Row &b) { return a.key() < b.key(); });
    }
    table.replace(first, end, std::move(fresh));
}

/// Returns the index of the first row whose key is greater.
template <typename Row>
[[nodiscard]] qsizetype upperBound(const SortedTable<Row> &table, const typename SortedTable<Row>::Key &key)
{
    const qsizetype at = table.lowerBound(key);
    return at < table.size() && table.at(at).key() == key ? at + 1 : at;
}

} // namespace nesoi
