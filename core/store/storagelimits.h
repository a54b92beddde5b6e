// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/problem.h"
#include "store/store.h"

#include <QByteArray>
#include <QByteArrayView>

#include <functional>
#include <map>
#include <optional>

namespace nesoi
{

/// How many bytes some writes of one client add. The numbers are negative if the writes free space.
struct StorageGrowth {
    qint64 total = 0; ///< To the stored data.
    qint64 own = 0; ///< To the client's account. It includes what the client takes over from other accounts.

    /// Adds a write. size: storedSizeOf() its record. replaced: the current record or tombstone; may be null.
    void add(QByteArrayView client, qint64 size, const RecordPointer &replaced);
};

/// Returns a clause that names the accounts which use most of the storage.
[[nodiscard]] QByteArray describeLargestAccounts(const Store &store);

/// Decides whether writes fit into --max-storage with its reserve, and into the quotas of tokens
/// (docs/reference/configuration.md#storage).
///
/// The reserve is a tenth of --max-storage. A client may write into it if it then uses no more than is left of the
/// reserve. So it can take at most half of the rest, and a client that has filled the storage gets nothing.
///
/// Not thread-safe.
class StorageLimits
{
public:
    /// isOpen: the node has no cluster key, so each client may know who uses the storage.
    StorageLimits(const Store &store, qint64 maxStorage, bool isOpen);

    /// Counts a record that is not in the Store yet. replaced: may be null.
    void count(const Record &record, const RecordPointer &replaced);

    [[nodiscard]] bool fitsQuota(QByteArrayView client, const StorageGrowth &growth) const;
    /// registersAgain: the write is of an instance whose host the cluster knows, perhaps as a tombstone.
    [[nodiscard]] bool fitsStorage(QByteArrayView client, const StorageGrowth &growth,
                                   bool registersAgain = false) const;
    /// Returns the 507 Problem unless the growth fits both.
    [[nodiscard]] std::optional<Problem> check(QByteArrayView client, const StorageGrowth &growth,
                                               bool registersAgain = false);

    [[nodiscard]] bool wasFull() const { return m_wasFull; } ///< Whether check() has refused for --max-storage.

private:
    [[nodiscard]] Account accountOf(QByteArrayView client) const;

    const Store &m_store;
    const qint64 m_maxStorage;
    const bool m_isOpen;
    qint64 m_growth = 0;
    std::map<QByteArray, qint64, std::less<>> m_growthByOwner;
    bool m_wasFull = false;
    QByteArray m_largestAccounts; ///< Kept, because it needs a look at all accounts.
};

} // namespace nesoi
