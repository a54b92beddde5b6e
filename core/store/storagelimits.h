// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/document.h"
#include "resource/problem.h"
#include "store/store.h"

#include <QByteArray>
#include <QByteArrayView>

#include <functional>
#include <limits>
#include <map>
#include <optional>

namespace nesoi
{

/// How many bytes some writes of one client add. The numbers are negative if the writes free space.
struct StorageGrowth {
    qint64 total = 0; ///< To the stored data.
    qint64 own = 0; ///< To the client's account. It includes what the client takes over from other accounts.
    MemoryCost memory{}; ///< `parsing` is that of the most expensive write that raises it for its path.

    /// Adds a write. replaced: the current record or tombstone; may be null.
    void add(QByteArrayView client, const Document &document, QByteArrayView fields, const RecordPointer &replaced);
};

/// What a write is for. If the memory runs short, the earlier values are refused first.
enum class WritePurpose : quint8 {
    NewResource,
    Change, ///< Of a resource that exists, perhaps as a tombstone. Also a part of a rollout, or the state of a host.
    ReturningInstance, ///< It registers a host that the cluster knows, perhaps as a tombstone.
};

/// The real memory of a node, in bytes (docs/internals/memory.md).
struct MemoryUse {
    qint64 used = 0; ///< As it was measured
    MemoryCost ofData{}; ///< Store::memoryCost()
    qint64 oldVersions = 0; ///< How many the history has. Its index is built when a client asks for them.
    qint64 limit = std::numeric_limits<qint64>::max();
    qint64 throttledAbove = std::numeric_limits<qint64>::max(); ///< `MemoryHigh=`, which only causes the warning
    /// Store::Size::stored at the last time when the memory was not full. The data may always return to this size,
    /// because the allocator keeps much of what deletions free, and so `used` does not show it.
    std::optional<qint64> storedWithRoom{};

    /// Takes over a measurement.
    void update(qint64 nowUsed, qint64 nowLimit, const Store &store);
    /// Returns what the node uses, or will need for its data and for these writes if that is more.
    [[nodiscard]] qint64 needed(const StorageGrowth &growth = {}) const;
    [[nodiscard]] qint64 roomForRequests() const; ///< For all together, without ofData.parsing
    /// Returns the share of the lower of the two limits that is needed().
    [[nodiscard]] double ratio() const;
    [[nodiscard]] bool isHigh() const; ///< Whether the operator should be warned.
    [[nodiscard]] bool isFull() const; ///< Whether the node begins to refuse new data.
    [[nodiscard]] bool isExhausted() const; ///< Whether it has used up the room for requests, too.
    [[nodiscard]] qint64 expected() const; ///< What the node will use at rest, once it has built all indexes
};

/// Returns a clause that names the accounts which use most of the storage.
[[nodiscard]] QByteArray describeLargestAccounts(const Store &store);

/// Decides whether writes fit into --max-storage with its reserve, into the memory, and into the quotas of tokens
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
    StorageLimits(const Store &store, qint64 maxStorage, const MemoryUse &memory, bool isOpen);

    /// Counts a record that is not in the Store yet. replaced: may be null.
    void count(const Record &record, const RecordPointer &replaced);

    [[nodiscard]] bool fitsQuota(QByteArrayView client, const StorageGrowth &growth) const;
    [[nodiscard]] bool fitsStorage(QByteArrayView client, const StorageGrowth &growth,
                                   WritePurpose purpose = WritePurpose::NewResource) const;
    /// Returns the 507 Problem unless the growth fits both, and the memory.
    [[nodiscard]] std::optional<Problem> check(QByteArrayView client, const StorageGrowth &growth,
                                               WritePurpose purpose);

    enum class Shortage : quint8 { None, Storage, Memory };
    /// Returns why check() has last refused a write, apart from quotas.
    [[nodiscard]] Shortage shortage() const { return m_shortage; }

private:
    [[nodiscard]] bool fitsMemory(QByteArrayView client, const StorageGrowth &growth, WritePurpose purpose) const;
    [[nodiscard]] Account accountOf(QByteArrayView client) const;

    const Store &m_store;
    const qint64 m_maxStorage;
    const MemoryUse m_memory;
    const bool m_isOpen;
    qint64 m_growth = 0;
    qint64 m_growthInMemory = 0; ///< MemoryCost::lasting
    std::map<QByteArray, qint64, std::less<>> m_growthByOwner;
    Shortage m_shortage = Shortage::None;
    QByteArray m_largestAccounts; ///< Kept, because it needs a look at all accounts.
};

} // namespace nesoi
