// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/accounts.h"
#include "store/entitytag.h"
#include "store/hostorigins.h"
#include "store/memorycost.h"
#include "store/mentionindex.h"
#include "store/partindex.h"
#include "store/policyindex.h"
#include "store/record.h"
#include "store/servicenames.h"
#include "store/sortedrecords.h"
#include "store/wireformat.h"
#include "store/writepreferringmutex.h"

#include <array>
#include <map>
#include <mutex>
#include <shared_mutex>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

namespace nesoi
{

/// The effect of applying a record.
struct Change {
    enum class Kind : quint8 { Created, Replaced, Deleted, Stale, Completed };
    /// Stale: the store already had this record or a newer one. Deleted: also if there was nothing to delete.
    /// Completed: the version is the same, but the record has got back its Record::fields().
    Kind kind = Kind::Stale;
    RecordPointer before; ///< The previous record (a value or a tombstone); null if there was none.
    RecordPointer after; ///< The current record.

    /// Returns whether clients can notice the change.
    [[nodiscard]] bool isVisible() const
    {
        return kind != Kind::Stale && kind != Kind::Completed && after->traits().isKnown;
    }
};

/// The changes that became visible at once.
struct Commit {
    std::vector<Change> changes{}; ///< In the order in which they were written.
    std::vector<RecordPointer> derived{}; ///< Records among them that other nodes may lack: Batch::derived().

    // Added by Liveness:
    std::vector<RecordPointer> expired{}; ///< Hosts that died: their records are unchanged.
    /// The changes that made a dead host alive again, by their new record, in the order of the changes. If a host came
    /// back without a write, its change is from a record to the same record.
    std::vector<RecordPointer> revived{};
    /// Live hosts that were taken out of service or put back: their records are unchanged.
    std::vector<RecordPointer> switched{};
    /// Hosts that were dead before, and that a floor now holds or has released: their records are unchanged.
    std::vector<RecordPointer> relisted{};
};

/// Returns whether the change is a mere refresh of a host.
[[nodiscard]] bool isRefresh(const Change &change);

/// Returns how much of the storage limit a resource uses: its path, its body, and its approximate overhead in memory.
[[nodiscard]] inline qint64 storedSize(QByteArrayView path, QByteArrayView body)
{
    constexpr qint64 overhead = 200;
    return path.size() + body.size() + overhead;
}

/// Returns the same for a record or a tombstone, with its fields.
[[nodiscard]] inline qint64 storedSizeOf(const Record &record)
{
    return storedSize(record.pathText(), record.body()) + record.fields().size();
}

/// Selects members of a collection by name. In AllHooks, members are named by their paths (ResourcePath::keyOf()).
struct Selection {
    QByteArray prefix{}; ///< Only names with this prefix.
    QByteArray after{}; ///< Only names after this one.
    qsizetype limit = -1; ///< Maximum number of members; −1: all.

    bool operator==(const Selection &) const = default;
};

/// Selected members of a collection, ordered by name. Members of AllHooks are ordered by the bytes of their paths.
struct Members {
    std::vector<RecordPointer> records;
    bool more = false; ///< Members were left out because of the limit.
    QByteArray entityTag; ///< Of this selection only.
};

/// Returns the entity tag of some members of a collection. more: there are members after these.
[[nodiscard]] QByteArray selectionTag(const ResourcePath &collection, std::span<const RecordPointer> members,
                                      bool more);
/// Returns the most recently updated host with `"master": true`, or null if there is none.
[[nodiscard]] RecordPointer masterAmong(std::span<const RecordPointer> hosts);

/// A service as the list of services shows it.
struct ServiceSummary {
    QByteArray name;
    std::vector<QByteArray> hosts; ///< In name order, never empty.
};

struct Services {
    std::vector<ServiceSummary> services;
    bool more = false;
    QByteArray entityTag;
};

/// Returns the entity tag of a list of services with these hosts. more: there are services after these.
[[nodiscard]] QByteArray servicesTag(RecordQueue hosts, bool more);

/// The node's whole state in memory: the newest record of each path (last writer wins), including deletions.
///
/// Threads: const functions may be called from any thread, the others from one thread at a time (the Writer). A shared
/// lock is held during each look-up. Returned records are reference-counted and stay valid afterwards.
///
/// Memory: besides the records, about 30 bytes for each of them, 260 bytes and the path for each collection, and 190
/// bytes and twice the name for each service.
///
/// Invariants:
///  1. A path has one current record. Once a record is replaced, no reader sees it again.
///  2. The part index contains the current record of each path, and nothing else.
///  3. Collections contain live records only, ordered by name, and know their entity tag without a scan.
class Store
{
public:
    explicit Store(const TombstoneGrace &grace = {});

    /// Returns the live record at a path, or null if there is none.
    [[nodiscard]] RecordPointer find(const ResourcePath &path) const;
    /// Returns whether there is a live record at a path. For a collection (Applications, a Service, Hooks, AllHooks,
    /// Tokens), returns whether it has members.
    [[nodiscard]] bool holds(const ResourcePath &path) const;
    /// Returns the current record at a path like find(), or the tombstone if the resource was deleted.
    [[nodiscard]] RecordPointer findIncludingTombstone(const ResourcePath &path) const;
    /// Returns the Maintenance of a host, or null if the host is not out of service.
    [[nodiscard]] RecordPointer maintenanceOf(const ResourcePath &host) const;
    /// Returns the policy that covers an application or a service, even a missing one, or null.
    [[nodiscard]] PolicyPointer policyOf(const ResourcePath &subject) const;
    /// Returns the earliest known version of a token that has its latest secret, or null if the token is deleted.
    [[nodiscard]] RecordPointer firstWithSameSecret(const ResourcePath &token) const;
    /// Returns the live version of a secret with the latest `created_at`, or null. Among equals, the first name wins.
    [[nodiscard]] RecordPointer latestVersionOf(std::string_view secretName) const;
    /// Returns when a host was first registered. host: its current record or tombstone.
    [[nodiscard]] HostOrigin originOf(const Record &host) const;
    /// Returns a number that differs after an outdated version has changed an originOf(), which no listener hears of.
    [[nodiscard]] quint64 originCorrections() const;

    /// Returns the members of Applications, a Service, Hooks, AllHooks, AllMaintenance or Tokens.
    [[nodiscard]] Members members(const ResourcePath &path, const Selection &selection) const;
    /// Returns the entity tag of all members in constant time. It is the same as that of members() with an empty
    /// Selection.
    [[nodiscard]] QByteArray membersTag(const ResourcePath &path) const;

    /// Returns all members of a collection and membersTag(), without a look at each member. For Services,
    /// these are all hosts, ordered by the names of their services, and servicesTag().
    [[nodiscard]] std::pair<RecordQueue, QByteArray> allMembers(const ResourcePath &path) const;
    /// Returns the records of one moment, a queue for each kind that is exported. Each queue is ordered by the bytes of
    /// the paths. tombstones: receives those of the same moment, also of unknown kinds.
    [[nodiscard]] std::vector<RecordQueue> snapshot(RecordQueue *tombstones = nullptr) const;

    /// Returns the services that have hosts.
    [[nodiscard]] Services services(const Selection &selection) const;
    /// Returns the hosts of these services in the same order, without a look at each of them, and Services::more.
    [[nodiscard]] std::pair<RecordQueue, bool> hostsOfServices(const Selection &selection) const;
    [[nodiscard]] QByteArray servicesTag() const;
    /// Looks up the name of a service by the rules of DNS.
    [[nodiscard]] ServiceNames::Match matchService(QByteArrayView name) const;

    /// Stores a record if it is newer than the current one (last writer wins).
    Change apply(const RecordPointer &record);
    /// Returns the tombstones whose paths have this prefix, ordered by the text of their path.
    [[nodiscard]] std::vector<RecordPointer> tombstones(QByteArrayView prefix = {}) const;
    /// Returns the live records of a kind. This is for those that no collection shows. prefix: of their collections.
    [[nodiscard]] std::vector<RecordPointer> liveRecords(ResourceKind kind, const QByteArray &prefix = {}) const;
    /// Returns those of liveRecords() that may mention an application or a secret (MentionIndex), in the same order.
    [[nodiscard]] std::vector<RecordPointer> recordsMentioning(const ResourcePath &mentioned, ResourceKind kind) const;
    /// Removes records without a trace.
    void drop(std::span<const RecordPointer> records);

    // ---- Comparison with other nodes. period: TombstoneGrace.

    /// Returns the fingerprint of all records that the format carries.
    [[nodiscard]] Fingerprint fingerprint(qint64 period, WireFormat format = WireFormat::V3) const;
    /// Compat(0.1.0): Returns whether format 2 leaves out some records or fields.
    [[nodiscard]] bool needsFormat3(qint64 period) const;
    /// Calls read with the index of all records, under the lock.
    template <typename Read>
    auto readParts(qint64 period, Read read) const
    {
        {
            const std::shared_lock lock(m_mutex);
            if (m_parts.period() == period)
                return read(std::as_const(m_parts));
        }
        const std::unique_lock lock(m_mutex);
        m_parts.setPeriod(period);
        return read(std::as_const(m_parts));
    }
    [[nodiscard]] const TombstoneGrace &grace() const { return m_grace; }

    /// Returns a number that differs after each change of an Application or a Service, but not after a refresh; 0 if
    /// nothing is there. The Maintenance of a service's hosts counts, too.
    [[nodiscard]] quint64 changesOf(const ResourcePath &subject) const;
    struct Size {
        /// Returns the number of live records of a kind.
        [[nodiscard]] qsizetype of(ResourceKind kind) const { return byKind[size_t(kind)]; }
        [[nodiscard]] bool hasHooks() const { return of(ResourceKind::Hook) + of(ResourceKind::PrefixHook) > 0; }

        std::array<qsizetype, kindCount> byKind{};
        qsizetype live = 0; ///< Of all kinds.
        qsizetype services = 0, tombstones = 0;
        qsizetype revocations = 0; ///< They do not count as tombstones.
        qsizetype unknown = 0; ///< Live records of later versions.
        qint64 bytes = 0; ///< Total size of the live bodies.
        qint64 stored = 0; ///< Sum of storedSizeOf() over all records, including tombstones.
    };
    [[nodiscard]] Size size() const;
    [[nodiscard]] MemoryCost memoryCost() const; ///< Of all records, including tombstones.
    /// Returns the account of a Record::client, or of a name from ownerOf().
    [[nodiscard]] Account accountOf(QByteArrayView client) const;
    [[nodiscard]] std::vector<Account> accounts() const; ///< Ordered by name.

private:
    static QByteArrayView nameOf(const Record &record) { return record.name(); }
    static QByteArrayView textOf(const Record &record) { return record.pathText(); }

    template <auto KeyOf>
    struct Collection {
        SortedRecords<KeyOf> members;
        CollectionHash hash;

        void insert(const RecordPointer &record, const RecordPointer &replaced);
        void erase(const Record &record);
    };
    using NamedCollection = Collection<nameOf>;
    using Collections = std::map<QByteArray, NamedCollection, std::less<>>;

    [[nodiscard]] const Collections &collectionsOf(ResourceKind member) const { return m_collections[size_t(member)]; }
    [[nodiscard]] const NamedCollection *collectionOf(const ResourcePath &path) const;
    [[nodiscard]] const Collection<textOf> &listOf(const ResourcePath &path) const; ///< If it listsPaths().
    [[nodiscard]] RecordPointer findLive(const ResourcePath &path) const;
    void addToCollections(const RecordPointer &record, const RecordPointer &replaced);
    void removeFromCollections(const RecordPointer &record);
    void count(const Record &live, qsizetype by);
    [[nodiscard]] qsizetype countSubscriptions(const Record &record) const;
    void noteSecret(const RecordPointer &token, const RecordPointer &current);

    const TombstoneGrace m_grace;
    mutable WritePreferringMutex m_mutex;
    /// By the kind of their members, then by the text of their path. None is empty.
    std::array<Collections, kindCount> m_collections;
    CollectionHash m_servicesHash;
    ServiceNames m_serviceNames;
    Collection<textOf> m_allHooks; ///< Without those for prefixes.
    Collection<textOf> m_allPrefixHooks;
    Collection<textOf> m_allMaintenance;
    SortedRecords<textOf> m_tombstones;
    std::map<ResourcePath, RecordPointer> m_firstWithSecret; ///< For firstWithSameSecret().
    /// The name of the secret, `created_at` and the id of each live version. They point into its record.
    std::map<std::array<std::string_view, 3>, RecordPointer> m_secretVersions;
    mutable PartIndex m_parts;
    Size m_size;
    Accounts m_accounts;
    MemoryCosts m_memoryCosts;
    qsizetype m_subscriptions = 0; ///< The pairs of a PrefixHook and an application that it covers
    PolicyIndex m_policies;
    MentionIndex m_mentions;
    HostOrigins m_origins;
};

} // namespace nesoi
