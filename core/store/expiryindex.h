// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/chunkedset.h"
#include "store/record.h"

#include <algorithm>
#include <functional>
#include <limits>
#include <optional>
#include <unordered_set>
#include <vector>

namespace nesoi
{

/// The lifetime that a host's document asks for, in microseconds.
struct Lifetime {
    std::optional<qint64> ttl; ///< The host dies this long after its last update; nothing: never.
    std::optional<qint64> reap; ///< The host is deleted this long after its death; nothing: never.

    bool operator==(const Lifetime &) const = default;
};
/// Reads the lifetime from a host's canonical text. Values that no valid Document has count as missing.
[[nodiscard]] Lifetime lifetimeOf(QByteArrayView hostText);
/// Returns when a host expires by its record alone, in microseconds since 1970.
[[nodiscard]] qint64 endOfTtl(const Record &host);

/// The hosts that have a ttl, ordered by the time at which they expire. All operations take O(log n).
///
/// Memory: about 110 bytes for each host with a ttl, and 10 more for a dead one.
///
/// All times are microseconds of the caller's steady clock. Not thread-safe.
class ExpiryIndex
{
public:
    ExpiryIndex() = default;
    // It cannot be copied, because its members point to each other.
    ExpiryIndex(ExpiryIndex &&) = default;
    ExpiryIndex &operator=(ExpiryIndex &&) = default;

    /// Adds or replaces a host's current record, which may be a tombstone. renewedAt: when the host was last updated;
    /// the caller computes it from the record's time. Returns whether the host was dead and is alive again (revived).
    /// If the new record has already expired, the host is alive until the next expire(), which reports its death.
    /// Only an unknown host that also isMarkedExpired() is dead at once.
    bool put(const RecordPointer &host, qint64 renewedAt, qint64 now);
    void remove(const ResourcePath &host);

    static constexpr size_t all = std::numeric_limits<size_t>::max();

    /// Returns the earliest time at which a host may die.
    using NotBefore = std::function<qint64(const Record &)>;
    /// Returns the hosts that have died since the last call, in the order of their deaths. Those beyond max stay alive.
    /// A host waits for notBefore only once, and five times as many of those may die together.
    [[nodiscard]] std::vector<RecordPointer> expire(qint64 now, size_t max = all, const NotBefore &notBefore = {});
    /// A held host is never due for deletion. A hold ends with the host's return. Returns the host if that is a change.
    RecordPointer setHeld(const ResourcePath &host, bool isHeld);
    /// Returns the dead hosts that should be deleted by now. They stay in the index until they are removed.
    [[nodiscard]] std::vector<RecordPointer> toBeReaped(qint64 now, size_t max = all) const;
    /// Returns when the next host dies or should be deleted, or nothing if none will. The time is in the past if a host
    /// has died since the last expire().
    [[nodiscard]] std::optional<qint64> next(qint64 now) const;

    /// Recomputes when each host was refreshed. Only an earlier time than the known one counts. Hosts that are dead by
    /// this stay alive until the next expire().
    using RenewedAt = std::function<qint64(const Record &)>;
    void correct(const RenewedAt &renewedAt);
    /// The same for one host, if it has this version.
    void correct(const RecordPointer &host, qint64 renewedAt);

    /// Returns whether the host was dead at the last expire() or put().
    [[nodiscard]] bool isDead(const ResourcePath &host) const;
    [[nodiscard]] bool isHeld(const ResourcePath &host) const;
    /// Returns when expire() has found a host dead, or the end of its ttl if that was over when its record arrived.
    [[nodiscard]] std::optional<qint64> diedAt(const ResourcePath &host) const;
    /// Returns the dead hosts whose paths have this prefix, ordered by the bytes of their paths.
    [[nodiscard]] std::vector<RecordPointer> dead(const QByteArray &prefix = {}) const;
    [[nodiscard]] qsizetype deadCount() const { return qsizetype(m_dead.size()); }
    [[nodiscard]] qsizetype size() const { return std::ssize(m_hosts); }

private:
    static constexpr qint64 never = std::numeric_limits<qint64>::min();

    struct Host {
        RecordPointer record;
        qint64 ttl;
        qint64 reap; ///< 0: never.
        qint64 renewedAt;
        /// While it is alive, the time to which its death is postponed. Afterwards, when it was found dead.
        qint64 lateAt = never;
        bool wasSeenAlive = false;
        bool isDead = false;
        bool isHeld = false;

        [[nodiscard]] qint64 diesAt() const { return renewedAt + ttl; }
        [[nodiscard]] qint64 endsAt() const { return std::max(diesAt(), lateAt); }
    };
    /// Its record may only be replaced by one with the same path, which is the key.
    struct Entry {
        mutable Host host;
    };
    /// Hashes and compares entries and the texts of paths.
    struct ByPath {
        using is_transparent = void; // NOLINT(readability-identifier-naming): what std::unordered_set asks for.

        static QByteArrayView keyOf(QByteArrayView path) { return path; }
        static QByteArrayView keyOf(const Entry &entry) { return entry.host.record->pathText(); }
        size_t operator()(const auto &one) const { return qHash(keyOf(one), QHashSeed::globalSeed()); }
        bool operator()(const auto &one, const auto &other) const { return keyOf(one) == keyOf(other); }
    };
    struct PathOrder {
        bool operator()(const Host *one, const Host *other) const
        {
            return one->record->pathText() < other->record->pathText();
        }
    };
    struct Moment {
        qint64 at;
        Host *host;

        bool operator<(const Moment &other) const
        {
            return at == other.at ? PathOrder()(host, other.host) : at < other.at;
        }
    };

    [[nodiscard]] Host *find(QByteArrayView path) const;
    void advance(Host &host, qint64 renewedAt);
    void schedule(Host &host);
    void unschedule(Host &host);

    std::unordered_set<Entry, ByPath, ByPath> m_hosts;
    ChunkedSet<Moment> m_deaths; ///< When each live host dies.
    ChunkedSet<const Host *, PathOrder> m_dead;
    ChunkedSet<Moment> m_reaps; ///< When each dead host should be deleted.
};

} // namespace nesoi
