// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "live/serviceindex.h"
#include "status/instanceindex.h"
#include "status/statusboard.h"
#include "status/suspects.h"
#include "status/troubleindex.h"
#include "store/recovery.h"

#include <functional>
#include <map>
#include <vector>

namespace nesoi
{

/// Finds the entries of the status for a service. Times are the cluster's, in microseconds since 1970.
///
/// Threads: one.
class ServiceChecks
{
public:
    using Entries = std::vector<StatusEntry>;
    /// Returns whether a moment has come. If not, the service is checked again then.
    using HasCome = std::function<bool(qint64 moment, const ResourcePath &service)>;

    ServiceChecks(const Store &store, const Liveness &liveness, const ServiceIndex &services, StatusBoard &board,
                  StatusBudget &budget, const TroubleIndex &troubles, Suspects &suspects, HasCome hasCome);

    /// Takes any record that has changed, before the indexes do.
    void note(const Record &changed, const InstanceIndex &instances);
    /// Takes a record for a SecondPass.
    void noteAgain(const Record &record, const InstanceIndex &instances);
    /// Returns the services that still miss hosts after a Recovery.
    [[nodiscard]] QSet<ResourcePath> incompleteServices() const { return {m_returns.keyBegin(), m_returns.keyEnd()}; }
    /// Returns the services that need a check because a Recovery has ended.
    [[nodiscard]] QSet<ResourcePath> noteRecovery(qint64 now);
    [[nodiscard]] Entries check(const ResourcePath &service, qint64 now);
    /// Returns the paths of the services whose entries may name an application, and so depend on its changes.
    [[nodiscard]] const QSet<QByteArray> &inTrouble() const { return m_inTrouble; }

private:
    using Troubles = std::vector<const TroubleIndex::Trouble *>;

    struct Departure {
        std::optional<ResourcePath> host{};
        qint64 time = 0;
        RecordPointer change{}; ///< Of an application of the instances, just before; may be null.
        StatusBudget::Share share{};
    };

    struct Return {
        qint64 awaited = 0;
        QSet<size_t> hosts{}; ///< The hashes of those that have registered since the restore, even if they have left.
    };

    void noteDeparture(const Record &tombstone, const InstanceIndex &instances);
    void noteReturn(const Record &changed);
    [[nodiscard]] Entries checkReturn(const ResourcePath &service);
    [[nodiscard]] Entries checkHosts(const ResourcePath &service, const ServiceIndex::Counts &counts);
    [[nodiscard]] qint64 startOfOutage(const ResourcePath &service) const;
    [[nodiscard]] Entries checkAbsences(const ResourcePath &service, const ServiceIndex::Counts &counts,
                                        Troubles troubles) const;
    [[nodiscard]] Troubles troublesOf(const ResourcePath &service);
    [[nodiscard]] Entries checkDeparture(const ResourcePath &service, const ServiceIndex::Counts &counts);
    [[nodiscard]] Entries checkHealth(const ResourcePath &service, const ServiceIndex::Counts &counts,
                                      Troubles troubles);
    [[nodiscard]] Entries checkStart(const ResourcePath &service, const Troubles &troubles);
    [[nodiscard]] bool isFailing(const ResourcePath &service, const TroubleIndex::Trouble &trouble, bool isDown,
                                 bool isReplaced);
    void describeFailures(StatusEntry &entry, const Troubles &troubles, bool isDown);
    void describeAction(StatusEntry &entry, const Troubles &troubles) const;
    void describeWait(StatusEntry &entry, const TroubleIndex::Wait &wait) const;
    [[nodiscard]] Entries checkConditions(const ResourcePath &service, const ServiceIndex::Counts &counts,
                                          const Troubles &troubles);

    const Store &m_store;
    const Liveness &m_liveness;
    const ServiceIndex &m_services;
    StatusBoard &m_board;
    StatusBudget &m_budget;
    const TroubleIndex &m_troubles;
    Suspects &m_suspects;
    const HasCome m_hasCome;

    qint64 m_now = 0;
    QSet<QByteArray> m_inTrouble;
    std::map<ResourcePath, Departure> m_departures; ///< When the host of an instance was last deleted, by service.
    qint64 m_lastRefusedDeparture = 0; ///< The time of the latest one for which the budget had no room.
    Recovery m_recovery; ///< The last one that has ended.
    QHash<ResourcePath, Return> m_returns; ///< Of the services that still miss hosts after it.
};

} // namespace nesoi
