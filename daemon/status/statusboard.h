// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "status/statusrow.h"
#include "store/record.h"

#include <QHash>
#include <QStringList>

#include <atomic>
#include <map>
#include <mutex>
#include <set>
#include <vector>

namespace nesoi
{

/// Why entries may be missing.
enum class StatusGap : quint8 { NotReady, CutOff, NoLeader, NodeSilent, Permissions, Limit, Exits, Memory };

/// How many live instances of an application have which version.
struct InstanceCounts {
    qint64 version = 0; ///< The application's `updated_at`, in microseconds since 1970.
    qint64 current = 0;
    qint64 candidate = 0;
    qint64 refused = 0;
    qint64 outdated = 0;
    qint64 unconfirmed = 0; ///< They count as current, too.
    qint64 unwritable = 0; ///< Those among the refusing ones that only cannot write their file.
    qint64 workingVersion = 0; ///< What the instances run that have refused the stored one; 0: unknown.
    quint64 workingHash = 0; ///< Its textHashOf(); 0: unknown.
    bool isHeld = false; ///< The version has failed on its canaries, so other instances do not get it.

    [[nodiscard]] qint64 blaming() const { return refused - unwritable; }
    [[nodiscard]] qint64 total() const { return current + candidate + refused + outdated; }
    bool operator==(const InstanceCounts &) const = default;
};

/// The paths of applications, each with the version that an instance runs, in microseconds since 1970.
using VersionsOfInstance = QList<std::pair<QByteArray, qint64>>;

struct UnhealthyInstance {
    QByteArray host; ///< Its path.
    QString detail;
    qint64 since = 0; ///< In microseconds since 1970.
    VersionsOfInstance versions{};

    bool operator==(const UnhealthyInstance &) const = default;
};
using UnhealthyInstances = QList<UnhealthyInstance>;

/// The list of what needs attention. The first entries are printed when they change, and further ones for each client.
///
/// Memory: an entry needs 400 bytes, twice its path and its details as compact JSON, and up to 2,000 entries also their
/// text. For the entries of resources, this comes from the StatusBudget.
///
/// Threads: one changes it, and any may call the const functions, except has().
class StatusBoard
{
public:
    using Key = std::pair<StatusType, QByteArray>; ///< With the path.

    struct State {
        std::map<Key, StatusRow> rows;
        QHash<QByteArray, InstanceCounts> instances; ///< By the paths of the applications that have any.
        QHash<QByteArray, UnhealthyInstances> unhealthy; ///< By the paths of the services that have any.
        /// The paths of an application and of a service that it InstanceIndex::isUsedIn().
        std::set<std::pair<QByteArray, QByteArray>> uses;
        std::set<StatusGap> gaps{StatusGap::NotReady};
        QStringList silentNodes; ///< Some addresses for StatusGap::NodeSilent.
    };

    explicit StatusBoard(StatusBudget &budget);

    /// Calls a function with the State, under the lock.
    template <typename Reader>
    auto read(Reader reader) const
    {
        const std::lock_guard lock(m_mutex);
        return reader(m_state);
    }

    /// Returns a number that differs after each change.
    [[nodiscard]] quint64 revision() const { return m_revision; }
    /// Returns a number that differs whenever the instancesOf() a subject may have changed.
    [[nodiscard]] quint64 revisionOfInstances(const ResourcePath &subject) const;
    /// Returns nothing unless live instances have refused this version.
    [[nodiscard]] std::optional<InstanceCounts> refusalOf(const Record &application) const;
    [[nodiscard]] bool isHeld(const ResourcePath &application) const; ///< InstanceCounts::isHeld.

    /// Replaces the entries of a source, such as the path of a resource. No two sources have the same Key. Returns the
    /// entries, each with a StatusEntry::since. A source that is no path must limit the number of its entries itself.
    std::vector<StatusEntry> replace(const QByteArray &source, std::vector<StatusEntry> entries, qint64 now);
    void setInstances(const QByteArray &application, const InstanceCounts &counts);
    void setUse(const QByteArray &application, const QByteArray &service, bool isUsed);
    void setUnhealthy(const QByteArray &service, const UnhealthyInstances &instances);
    void setGaps(const std::set<StatusGap> &gaps, const QStringList &silentNodes);
    void touchInstances(const ResourcePath &subject);
    void touchInstancesOfServices(const ResourcePath &application);
    void touchAllInstances();
    void touch() const { ++m_revision; } ///< Makes waiting clients look again.
    [[nodiscard]] bool has(const Key &key) const { return m_state.rows.contains(key); }

private:
    [[nodiscard]] bool charge(const QByteArray &source, StatusRow &row);

    StatusBudget &m_budget;
    std::multimap<QByteArray, Key> m_sources;
    mutable std::atomic<quint64> m_revision{0};
    std::array<std::atomic<quint64>, 1024> m_instanceRevisions{}; ///< By the hashes of the subjects.
    mutable std::mutex m_mutex; ///< Guards m_state. The thread that changes it reads it without the lock.
    State m_state;

    mutable std::mutex m_refusalsMutex; ///< Requests ask for refusals, and must not wait for a long read().
    QHash<QByteArray, InstanceCounts> m_refusals; ///< Those of State::instances that have any, or a hold.
};

} // namespace nesoi
