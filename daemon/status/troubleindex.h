// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "instances/actions.h"

#include <QHash>
#include <QSet>

#include <map>

namespace nesoi
{

/// The instances of each service that have something to say: a state, a condition, or a refused token. With it, a check
/// of a service need not read those that simply serve. Times are microseconds since 1970.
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

    struct Trouble {
        Instance instance;
        Instance::Conditions conditions{};
        QHash<QByteArray, QString> versions{}; ///< UnhealthyInstance::versions
        std::optional<Outage> outage{};
        std::optional<Wait> wait{}; ///< Only for a cause that does not pass by itself.
        std::optional<ActionOnInstance> action{}; ///< Only with an outage.
        RecordPointer changeBeforeCrashes{}; ///< Like Outage::change, but for as long as it keeps crashing.
    };

    struct Service {
        std::map<QByteArray, Trouble> troubles; ///< By the paths of their hosts.
        std::map<qint64, QByteArray> newHosts; ///< The paths of the last hosts with new names, by when they registered.

        /// Returns the paths of the crashed instances that have a successor. Each new name replaces one of them.
        [[nodiscard]] QSet<QByteArray> findReplaced() const;
    };

    explicit TroubleIndex(const Store &store);

    void put(const ResourcePath &host, const std::optional<Instance> &instance, const ReportedVersions::Map &reported);
    void noteNewHost(const Record &host);

    [[nodiscard]] const Service &of(const ResourcePath &service) const;
    [[nodiscard]] const Trouble *find(const ResourcePath &host) const; ///< May return null.
    [[nodiscard]] std::optional<InstanceState> stateOf(const ResourcePath &host) const;
    [[nodiscard]] QSet<ResourcePath> hostsRefusedWith(const ResourcePath &token) const;

private:
    [[nodiscard]] Trouble examine(const Instance &instance, const ReportedVersions::Map &reported,
                                  const std::optional<Outage> &earlier) const;
    [[nodiscard]] RecordPointer findChangeBeforeCrashes(const Instance &instance,
                                                        const ReportedVersions::Map &reported) const;

    const Store &m_store;
    QHash<ResourcePath, Service> m_services; ///< Each has troubles.
    QHash<QByteArray, QSet<ResourcePath>> m_refusedHosts; ///< By the names of their tokens. None is empty.
};

} // namespace nesoi
