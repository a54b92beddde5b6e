// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// A keep-alive is a heartbeat that repeats a refresh of a host without a body and without the disk
// (docs/internals/replication.md#keep-alives). Its record is a copy of that refresh with a later Record::updatedAt().
// It keeps the refresh's time, and adds the elapsed microseconds to its author. So it replaces the refresh and earlier
// keep-alives, but no other write, in nodes of all releases.

#pragma once

#include "resource/problem.h"
#include "result.h"
#include "store/store.h"

namespace nesoi
{

/// All that a node which has the refresh needs to make the record of a keep-alive.
struct KeepAlive {
    ResourcePath host;
    RecordVersion refresh;
    quint64 elapsedUs = 0; ///< Since the refresh.

    /// record: isKeptAlive(), or markExpired() of such a record.
    [[nodiscard]] static KeepAlive of(const Record &record);
    /// Returns null if the store has another refresh, or already has this keep-alive or a later one.
    [[nodiscard]] RecordPointer toRecord(const Store &store) const;
};

/// Returns whether a host accepts keep-alives. If the record comes from a disk, later ones may have been lost.
[[nodiscard]] bool isKeptAlive(const Record &record);
/// Returns whether this is a keep-alive itself, not the refresh that it repeats.
[[nodiscard]] bool isKeepAlive(const Record &record);
/// Returns whether a node has seen the host expire after this keep-alive, or has restored it after its ttl.
[[nodiscard]] bool isMarkedExpired(const Record &record);
/// Returns whether both records are kept alive and repeat the same refresh. Then only one of them must be on disk.
[[nodiscard]] bool repeatSameRefresh(const Record &one, const Record &other);

/// Returns the record that a node stores when a host that isKeptAlive() has expired, or when it restores any expired
/// host. countedFromUs: the node has counted the ttl from this time at the earliest, since 1970.
[[nodiscard]] RecordPointer markExpired(const Record &host, qint64 countedFromUs);

/// Applies keep-alives to a Store, and collects the changes, so that listeners and other nodes get many at once.
///
/// Threads: one at a time, which also is the only one that changes the Store.
class KeepAliveBuffer
{
public:
    explicit KeepAliveBuffer(Store &store);

    /// Applies a client's keep-alive, or returns why it must send a PUT. known: the last version that the client has
    /// written. nowUs: the cluster's time. token: the name of the client's token; empty in open mode.
    [[nodiscard]] Result<RecordPointer, Problem> accept(const ResourcePath &host, const RecordVersion &known,
                                                        qint64 nowUs, QByteArrayView token = {});
    /// Merges another node's record if that needs no disk. Otherwise returns false.
    [[nodiscard]] bool merge(const RecordPointer &record);

    [[nodiscard]] bool isEmpty() const { return m_commit.changes.empty(); }
    /// Returns the changes since the last call. Commit::derived has the keep-alives of clients.
    [[nodiscard]] Commit take();

private:
    RecordPointer apply(Record *record, const Record &current);

    Store &m_store;
    Commit m_commit;
};

} // namespace nesoi
