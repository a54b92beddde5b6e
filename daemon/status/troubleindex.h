// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "instances/actions.h"
#include "status/statusboard.h"

#include <QHash>
#include <QSet>

#include <map>
#include <vector>

namespace nesoi
{

/// The instances of each service that have something to say: a state, a condition, or a refused token. With it, a check
/// of a service need not read those that simply serve. Times are microseconds since 1970.
///
/// Memory: 600 bytes for each such instance, twice its sentences, 80 bytes for each application of an unhealthy one,
/// and 500 bytes for their service, all from the StatusBudget. Such a service also needs 16 bytes for each of its last
/// 200 hosts.
///
/// Threads: one.
class TroubleIndex
{
public:
    /// Why an instance does not serve. A failure lasts until it does, however often it is started.
    struct Outage {
        InstanceState state;
        QString detail;
        qint64 since = 0;
        bool isFailure = false; ///< Otherwise the instance may only need time.
        RecordPointer change{}; ///< The application that the instance got just before; may be null.
        bool isExcused = false; ///< The instance has tried the version before that change, and has failed with it, too.
        bool hasRetried = false; ///< The instance has got a withheld version, because it had failed without it.
        bool beganInCrashLoop = false; ///< The instance has served since its last crash, and is likely to do so again.
    };

    struct Wait {
        WaitCause cause;
        std::optional<ResourcePath> application; ///< Nothing if its token may not read it.
    };

    /// Why the token of an expired host is refused.
    struct TokenRefusal {
        const char *cause; ///< Instance::tokenRefusal
        QByteArray token; ///< Its name.
        qint64 expiredAt;
    };

    /// It keeps no record of the instance, because heartbeats would leave it with an outdated copy.
    struct Trouble {
        QByteArray host; ///< Its path.
        InstanceState state;
        bool isAlive = false;
        bool isRegistered = false; ///< It has a host.
        bool isOutOfService = false;
        qint64 since = 0;
        qint64 startedAt = 0; ///< Before `since` only if a crashed instance has reported how long it has run.
        qint64 startTimeout = 0;
        std::optional<qint64> reportEnd{}; ///< Set if a report gives its state.
        std::optional<qint64> crashLoopEnd{};
        std::optional<TokenRefusal> tokenRefusal{};
        Instance::Conditions conditions{};
        VersionsOfInstance versions{}; ///< Only if its outage is that of an unhealthy instance.
        std::optional<Outage> outage{};
        std::optional<Wait> wait{}; ///< Only for a cause that does not pass by itself.
        std::optional<ActionOnInstance> action{}; ///< Only with an outage.
        RecordPointer changeBeforeCrashes{}; ///< Like Outage::change, but for as long as it keeps crashing.
        StatusBudget::Share share{};
    };

    struct Service {
        std::map<QByteArray, Trouble> troubles; ///< By the paths of their hosts.
        /// When the last hosts with new names registered, in order, each with the hash of its path.
        std::vector<std::pair<qint64, size_t>> newHosts;
        StatusBudget::Share share;

        /// Returns the paths of the crashed instances that have a successor. Each new name replaces one of them.
        [[nodiscard]] QSet<QByteArray> findReplaced() const;
    };

    TroubleIndex(const Store &store, StatusBudget &budget);

    void put(const ResourcePath &host, const std::optional<Instance> &instance, const ReportedVersions::Map &reported);
    void noteNewHost(const Record &host);

    [[nodiscard]] const Service &of(const ResourcePath &service) const;
    [[nodiscard]] const Trouble *find(const ResourcePath &host) const; ///< May return null.
    [[nodiscard]] std::optional<InstanceState> stateOf(const ResourcePath &host) const;
    [[nodiscard]] QSet<ResourcePath> hostsRefusedWith(const ResourcePath &token) const;

private:
    [[nodiscard]] std::optional<Trouble> take(const ResourcePath &host);
    void add(const ResourcePath &host, Trouble &&trouble);
    [[nodiscard]] Trouble examine(const Instance &instance, const ReportedVersions::Map &reported,
                                  const std::optional<Outage> &earlier) const;
    [[nodiscard]] RecordPointer findChangeBeforeCrashes(const Instance &instance,
                                                        const ReportedVersions::Map &reported) const;

    const Store &m_store;
    StatusBudget &m_budget;
    std::map<QByteArray, Service> m_services; ///< By their paths. Each has troubles.
    QHash<QByteArray, QSet<ResourcePath>> m_refusedHosts; ///< By the names of their tokens. None is empty.
};

} // namespace nesoi
