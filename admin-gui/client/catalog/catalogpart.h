// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/catalog/collectionreader.h"
#include "client/catalog/sortedtable.h"
#include "client/transport/changeevent.h"

#include <QObject>
#include <QSet>

#include <utility>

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
    [[nodiscard]] bool isComplete() const { return m_isComplete; }

Q_SIGNALS:
    void completed();

protected:
    void markComplete()
    {
        if (!std::exchange(m_isComplete, true))
            Q_EMIT completed();
    }

    bool m_isComplete = false;
};

/// Replaces the rows from first up to end (not included) by those of a page.
/// changedMeanwhile: the names of the rows for which events arrived while the collection was being read. They stay as
/// they are, because the page may have older data, and the events are complete.
template <typename Row>
void mergeRows(SortedTable<Row> &table, qsizetype first, qsizetype end, QList<Row> fresh,
               const QSet<QByteArray> &changedMeanwhile, QByteArray Row::*name)
{
    if (!changedMeanwhile.isEmpty()) {
        fresh.removeIf([&](const Row &row) { return changedMeanwhile.contains(row.*name); });
        const qsizetype keptRows = fresh.size();
        for (qsizetype at = first; at < end; ++at) {
            if (changedMeanwhile.contains(table.at(at).*name))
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
