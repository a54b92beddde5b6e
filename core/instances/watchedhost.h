// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "instances/hostreport.h"
#include "rollout/records/rollout.h"
#include "store/store.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace nesoi
{

/// What the leader knows about one host in the steps of a rollout. A watch needs about 1 KB for each, of any size.
struct WatchedHost {
    /// The first reading of a host parses it. So a watch adds at most this number of hosts in each update, or the
    /// driver would take its own work for a pause of the node.
    static constexpr size_t maxFirstReadings = 10'000;

    ResourcePath path;
    QByteArray service{}; ///< Its name.
    std::string site{}; ///< Its label; may be empty.
    size_t wave = RolloutSite::lastWave;
    int step = 1;
    bool takesTurns = false;
    bool isSkipped = false;

    RecordPointer record{}; ///< Null while it is not registered, or does not pass its WriterCheck.
    bool isAlive = false; ///< It is registered, and has not expired.
    QByteArray used{}; ///< HostReport::usedVersion of the record.
    QByteArray reportedTrial{}; ///< Its HostReport::trialId.
    std::shared_ptr<const HostReport> refusing{}; ///< Its attributes; null unless it has refused a version.
    HybridTime lastSign{}; ///< The time of the last known heartbeat, also if the host is deleted.
    bool hasNewSign = false; ///< A heartbeat has arrived between the last two readings.
    std::optional<qint64> ttl{}; ///< Of its last record.
    RecordPointer reportRecord{}; ///< /srv/SERVICE/HOST/report
    std::shared_ptr<const HostReport> report{};
    WriterCheck writerOfHost{};
    WriterCheck writerOfReport{};

    /// Returns the hosts in the order of the steps. Call read() for each.
    [[nodiscard]] static std::vector<WatchedHost> allOf(const Rollout &rollout);

    void read(const Store &store, const IsHostAlive &hasNotExpired, const ResourcePath &application);

    [[nodiscard]] const QByteArray &usedVersion() const { return used; }
    [[nodiscard]] std::optional<RolloutHost> refusalOf(const QByteArray &version) const;
    /// Returns whether it has a report, and has sent no heartbeat since.
    [[nodiscard]] bool isReportLatest() const { return report && lastSign < reportRecord->time; }
    /// Returns whether it was told to stop during this rollout or a later one, and has not registered again.
    [[nodiscard]] bool hasStopped(const QByteArray &version) const;
};

/// Fills one batch, in which the hosts of a rollout change their version.
class TurnBudget
{
public:
    /// A host must be healthy for this time before the next batch, so that load balancers have noticed it.
    static constexpr qint64 settleTime = 2'000'000;

    /// Returns the limit for a service in all its sites together, if it has one.
    using LimitOfService = std::function<std::optional<size_t>(const ResourcePath &service)>;

    TurnBudget(InstanceShare limit, LimitOfService limitOfService);

    /// Call it first for each host that belongs to its service and site. isDown: it is unavailable already.
    void count(const WatchedHost &host, bool isDown);
    /// Returns false if the host must wait for a later batch.
    [[nodiscard]] bool take(const WatchedHost &host);

private:
    struct Service {
        size_t size = 0;
        size_t unavailable = 0;
    };

    InstanceShare m_limit;
    LimitOfService m_limitOfService;
    std::map<QByteArray, size_t> m_unavailable; ///< For each service, in all sites.
    std::map<std::pair<QByteArray, std::string>, Service> m_services; ///< In each site.
};

} // namespace nesoi
