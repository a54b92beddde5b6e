// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/expiryindex.h"
#include "store/store.h"
#include "store/writerequest.h"

#include <QHash>
#include <QSet>

#include <limits>
#include <map>
#include <optional>
#include <vector>

namespace nesoi
{

/// Returns the floor of a service in percent; 0 if it has none.
[[nodiscard]] int floorOf(const Store &store, const ResourcePath &service);
[[nodiscard]] inline bool isBelowFloor(qint64 some, qint64 all, int percent)
{
    return some * 100 < all * percent;
}

/// Returns what discovery lists in place of a held host: it has a mark, no role, and another Record::changedAt.
[[nodiscard]] RecordPointer standInFor(const Record &host);

/// Decides which expired hosts the floors of services hold, and marks them in an ExpiryIndex
/// (docs/internals/replication.md#floors).
///
/// Each node begins and ends a hold by itself. But the hosts do not show whether a floor has been broken without a
/// pause, so the leader keeps a Hold record for the nodes that start later.
///
/// Memory: a service with a floor needs about 300 bytes, and each of its hosts 170 bytes and its path. During a hold,
/// each endpoint of any new host needs up to 50 bytes.
///
/// Not thread-safe.
class Floors
{
public:
    /// In microseconds.
    struct Now {
        qint64 cluster = 0;
        qint64 steady = 0; ///< The clock of the ExpiryIndex.
    };

    Floors(const Store &store, ExpiryIndex &index);

    /// Call it for each change of a host, its maintenance, its health report, a token, a policy or a hold, and for each
    /// death and return.
    void note(const Record &changed);
    /// Applies what was noted. Returns the hosts that are held or released by this.
    [[nodiscard]] std::vector<RecordPointer> settle(Now now);

    /// Delays the next deaths in the services of these hosts: the more have died together, the longer. So a mass expiry
    /// is a few changes for clients.
    void pauseAfter(const std::vector<RecordPointer> &died, qint64 steady);
    [[nodiscard]] qint64 endOfPause(const Record &host) const;

    /// Returns when the floor of a service was broken, by the cluster's clock, or nothing if it is not broken.
    [[nodiscard]] std::optional<qint64> heldSince(const ResourcePath &service) const;
    /// Returns whether settle() and dueWrites() need a call each second.
    [[nodiscard]] bool isBusy() const { return !m_lastHeld.empty(); }
    /// Returns the writes with which the leader brings the Hold records up to date, at most once a second.
    [[nodiscard]] std::vector<WriteRequest> dueWrites(Now now);

private:
    static constexpr qint64 never = std::numeric_limits<qint64>::min();
    static constexpr qint64 unknown = std::numeric_limits<qint64>::max();

    /// By the cluster's clock.
    struct Hold {
        qint64 since = 0; ///< The expiry that has broken the floor.
        qint64 from = 0; ///< Hosts that have expired earlier are not held, unless their tokens have lapsed.
        qint64 size = unknown; ///< The largest number of these and the live hosts that were alive at the same time.

        bool operator==(const Hold &) const = default;
    };
    enum class Presence : quint8 { Alive, Restarting, Silent, Failing };
    /// It has no RecordPointer, which would keep a copy in memory after the next heartbeat.
    struct Host {
        HybridTime registeredAt{};
        Presence presence = Presence::Alive;
        bool hasLapsedToken = false; ///< It has died because its token has expired or was rotated.
        // Only of a dead host:
        qint64 diedAt = never;
        HybridTime updatedAt{};
        qint64 ttlEndsAt = 0;
        std::vector<quint64> addresses{}; ///< Their hashes.

        [[nodiscard]] bool hasDiedIn(const Hold &hold, qint64 now) const;
    };
    struct Service {
        int percent = 0;
        std::map<ResourcePath, Host> hosts; ///< None is out of service. A QHash needs 4 KiB even for one host.
        std::vector<qint64> lapses; ///< When the hosts with lapsed tokens have died, sorted.
        std::vector<qint64> deaths; ///< The same for the other dead hosts.
        qint64 restarting = 0;
        /// No hold with this or a later `from` has a greater size. So a crash loop needs no look at all hosts.
        Hold limit;
        std::optional<Hold> hold;
        bool holdsFailing = false;
        qint64 pausedUntil = never;

        void replace(const ResourcePath &path, const std::optional<Host> &host);
        [[nodiscard]] qint64 present() const { return std::ssize(hosts) - std::ssize(deaths) - std::ssize(lapses); }
        /// divisor: 2 compares with half the floor.
        [[nodiscard]] bool isBelow(const Hold &candidate, qint64 now, int divisor = 1) const;
        [[nodiscard]] qint64 measureSize(const Hold &candidate, qint64 now) const;
        [[nodiscard]] std::optional<Hold> chooseHold(const std::optional<Hold> &stored, qint64 now);
    };

    void readPolicies();
    void noteChangedTokens();
    void noteCorrectedOrigins();
    void settleService(const ResourcePath &path, std::vector<ResourcePath> hosts, Now now,
                       std::vector<RecordPointer> &relisted);
    [[nodiscard]] std::optional<Host> examine(const ResourcePath &path, Now now) const;
    [[nodiscard]] bool shouldHold(const Service &service, const ResourcePath &path, qint64 now) const;
    void readClaims(qint64 from);
    void noteClaims(const Record &host);
    [[nodiscard]] std::optional<Hold> storedHold(const ResourcePath &service) const;
    [[nodiscard]] Hold holdToStore(const Service &service) const;

    const Store &m_store;
    ExpiryIndex &m_index;
    QHash<ResourcePath, Service> m_services; ///< Those with a floor and hosts.
    bool m_hasNewPolicies = true;
    std::map<ResourcePath, std::vector<ResourcePath>> m_noted; ///< Services, and their changed hosts.
    /// The services that have a hold or its record, and when they last had a hold, by the steady clock.
    std::map<ResourcePath, qint64> m_lastHeld;
    QSet<QByteArray> m_changedTokens; ///< Their names, since the last review.
    /// For each address and port, the latest HostOrigin::endpointsAt and its service. Addresses and services are
    /// hashed. It is kept only during holds.
    QHash<quint64, std::pair<qint64, quint64>> m_claims;
    qint64 m_claimsFrom = unknown; ///< m_claims lacks the earlier ones.
    quint64 m_originCorrections = 0; ///< Store::originCorrections() at the last review.
    qint64 m_nextReview = never;
    qint64 m_nextWrites = never;
};

} // namespace nesoi
