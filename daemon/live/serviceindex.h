// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "live/labelindex.h"
#include "live/liveness.h"
#include "storage/writer.h"
#include "store/recordqueue.h"
#include "store/store.h"

#include <QByteArray>
#include <QByteArrayView>

#include <deque>
#include <map>
#include <memory>
#include <mutex>
#include <utility>
#include <vector>

namespace nesoi
{

/// Returns whether a host may be a master or a candidate in an election. If not, it certainly is neither.
[[nodiscard]] bool mayHaveRole(const Record &host);

/// The hosts of each service, whether they are in service, and what has changed lately. With it, a view of a service
/// costs as much as the changes, however many hosts there are.
///
/// A change is that a host is written or deleted, expires or comes back, or that its Maintenance is written or deleted.
/// A refresh is no change, but the index returns the refreshed records.
///
/// A host that a floor holds is dead, but its standInFor() is among the hosts in service.
///
/// Memory: a service needs about 750 bytes and its name, and each of its hosts 16 bytes, besides the LabelIndex. Each
/// entry in its log needs 80 bytes, and the host's name if that is long. There are up to 64 entries, or one for two
/// hosts, but at most 8 more than hosts. A host with a role needs up to 220 bytes, and a held one a copy of its record.
///
/// It must receive a commit before the EventBuffer does. Otherwise a long poll would find the old state.
///
/// Threads: any. Each result shows the state after one commit.
class ServiceIndex final : public CommitListener
{
public:
    /// Counts the changes of all services in this run of the node. A reader that knows nothing yet has 0.
    using Stamp = quint64;

    enum class Scope : quint8 { All, InService };

    struct Host {
        QByteArray name;
        RecordPointer record{}; ///< Null if the host was deleted.
        bool isAlive = false;
        bool isInService = false; ///< It is alive and has no Maintenance.
        RecordPointer standIn{}; ///< Null unless it is held.
    };

    /// What is known about a service without a look at its hosts.
    struct Summary {
        Stamp stamp = 0; ///< Of its last change; 0 if it has no hosts.
        quint64 refreshes = 0; ///< Differs after each refresh, as long as the stamp is the same.
        QByteArray entityTag{}; ///< selectionTag() of the hosts in the Scope that was asked for.
    };

    struct Counts {
        qint64 inService = 0;
        qint64 inMaintenance = 0; ///< Without the expired ones.
        qint64 expired = 0;
        qint64 held = 0; ///< They count as expired, and not as in service.

        [[nodiscard]] qint64 total() const { return inService + inMaintenance + expired; }
    };

    struct HostChanges {
        Summary summary{};
        /// The earlier stamp is too old or 0, or the service has been empty since. So the reader must read all hosts,
        /// and forget the others.
        bool isWhole = false;
        std::vector<Host> hosts{}; ///< Ordered by name.
        /// The record of a host with the latest Record::time, which may be a tombstone. Null if there is no host.
        RecordPointer latest{};
    };

    struct HostList {
        RecordQueue hosts{}; ///< Ordered by name.
        Summary summary{}; ///< Of the service, but with the tag of these hosts.
        QByteArray serviceTag{}; ///< Only from withLabel(): that of all hosts in service.
        qsizetype count = 0; ///< Only from withLabel().
        RecordPointer latest{}; ///< As in HostChanges.
    };

    struct ServiceChanges {
        Stamp stamp = 0; ///< stamp() at this moment.
        bool isWhole = false; ///< As in HostChanges: `names` has all services.
        std::vector<QByteArray> names{}; ///< In order. Includes the services that have lost their last host.
    };

    /// Reads the hosts in the store. No commit may be in flight.
    ServiceIndex(const Store &store, const Liveness &liveness);
    ~ServiceIndex();
    Q_DISABLE_COPY_MOVE(ServiceIndex)

    // In all functions, `service` is a name such as "shop".

    [[nodiscard]] Stamp stamp() const; ///< Of the last change of any service; never 0.
    [[nodiscard]] Stamp stampOf(QByteArrayView service) const; ///< Summary::stamp.
    [[nodiscard]] Summary summaryOf(QByteArrayView service, Scope scope) const;
    [[nodiscard]] Counts countsOf(QByteArrayView service) const;
    /// Returns the hosts that have changed after a stamp. If they are unknown or have more than max changes, the result
    /// isWhole and has no hosts. scope: only for Summary::entityTag.
    [[nodiscard]] HostChanges changesSince(QByteArrayView service, Stamp since, qsizetype max,
                                           Scope scope = Scope::InService) const;
    /// Returns the same without a limit, and with all hosts if it isWhole. That needs 100 bytes for each host.
    [[nodiscard]] HostChanges hostsSince(QByteArrayView service, Stamp since) const;
    /// Returns the first hosts whose names come after this one, at most max.
    [[nodiscard]] std::vector<Host> hostsAfter(QByteArrayView service, QByteArrayView name, qsizetype max) const;
    /// Returns the record of a host, its stand-in if it is held, or null.
    [[nodiscard]] RecordPointer listedRecordOf(QByteArrayView service, QByteArrayView host) const;
    /// Returns the services that have changed after a stamp().
    [[nodiscard]] ServiceChanges servicesSince(Stamp since) const;

    /// Returns the latest stamp at which the firstPart() of Summary::entityTag was this one, or 0 if none is known.
    [[nodiscard]] Stamp findState(QByteArrayView service, Scope scope, QByteArrayView firstPartOfTag) const;
    /// Returns the hosts in a scope. For Scope::InService, this needs no look at each of them.
    [[nodiscard]] HostList listOf(QByteArrayView service, Scope scope) const;
    /// Returns the hosts in service that have a label, without held ones.
    [[nodiscard]] HostList withLabel(QByteArrayView service, QByteArrayView label) const;
    /// Returns the masterAmong() the hosts in a scope, or null.
    [[nodiscard]] RecordPointer masterOf(QByteArrayView service, Scope scope) const;
    /// Returns whether several hosts have `"master": true`. Only then can a refresh make another one the master.
    [[nodiscard]] bool hasSeveralMasters(QByteArrayView service) const;
    /// Returns the hosts in service that an instance needs for an election, ordered by name: its own host, each master,
    /// and the first two candidates.
    [[nodiscard]] std::vector<RecordPointer> electionOf(QByteArrayView service, QByteArrayView ownHost) const;
    /// Returns a tag that depends only on the names of the services.
    [[nodiscard]] QByteArray namesTag() const;
    /// Returns whether the change in this host's record or tombstone has arrived. The Store has it a moment earlier.
    [[nodiscard]] bool hasReceived(const Record &host) const;

    void committed(const Commit &commit) override;

private:
    struct Service;

    [[nodiscard]] const Service &find(QByteArrayView service) const;
    void refresh(const RecordPointer &host);
    void change(const ResourcePath &path, const RecordPointer &written);

    const Store &m_store;
    const Liveness &m_liveness;
    mutable std::mutex m_mutex; ///< Guards what follows.
    std::map<QByteArray, std::unique_ptr<Service>, std::less<>> m_services; ///< By name. Each has hosts.
    CollectionHash m_names;
    Stamp m_stamp = 1;
    std::deque<QByteArray> m_changed; ///< The service of each of the last changes. The last one is that of m_stamp.
};

} // namespace nesoi
