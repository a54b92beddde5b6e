// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "live/liveness.h"
#include "rollout/leader/rolloutdriver.h"
#include "rollout/rolloutparts.h"
#include "storage/writer.h"
#include "store/store.h"
#include "turns/latecomers.h"

#include <array>
#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <stop_token>
#include <thread>
#include <vector>

namespace nesoi
{

class GossipService;
class HistoryService;
class PrometheusClient;
struct PrometheusServer;

/// The thread "rollout". It runs the RolloutDriver, and logs this node's rollouts, proposals, reverts and emergency
/// writes. It sleeps unless the driver is busy, which it can be only on the leader.
///
/// Threads: created, started and destroyed on the main thread; everything else can be called from any thread. The
/// Writer must have stopped before this is destroyed.
class RolloutService final : public CommitListener
{
public:
    RolloutService(const Store &store, Writer &writer, GossipService &gossip, HistoryService &history,
                   Liveness &liveness, const PrometheusServer &prometheus, CheckCandidate check);
    ~RolloutService();

    void start();
    void stop() { m_thread = {}; }
    void wake(); ///< Call it after GossipService::leadingChanged().

    void committed(const Commit &commit) override;

    struct Statistics {
        qint64 running = 0; ///< Rollouts that have not ended, on any node.
        std::array<quint64, size_t(RolloutState::Promoted) + 1> written{}; ///< By this node, for each RolloutState.
    };
    [[nodiscard]] Statistics statistics() const;
    [[nodiscard]] const RolloutParts &parts() const { return m_parts; }
    /// See Latecomers::placeOf() and placeInService().
    [[nodiscard]] std::optional<TurnPlace> latePlaceOf(const ResourcePath &application, const ResourcePath &host,
                                                       bool isInService) const;
    /// See ServiceTurns::placeForHosts().
    [[nodiscard]] std::optional<TurnPlace> placeForHosts(const ResourcePath &host) const;
    [[nodiscard]] std::vector<BlockedRevert> blockedReverts() const; ///< Only the leader knows them.

private:
    [[nodiscard]] std::unique_lock<std::mutex> lockQueues() const;
    void count(const Change &rollout);
    void post(std::function<void()> task); ///< Runs it on the thread, before the next advance().
    void askMetric(const QByteArray &query, const std::function<void(MetricReading)> &done);
    void run(const std::stop_token &stop);
    [[nodiscard]] std::optional<qint64> advance();

    const Store &m_store;
    Writer &m_writer;
    GossipService &m_gossip;
    Liveness &m_liveness;
    RolloutDriver m_driver;
    RolloutParts m_parts;
    mutable std::mutex m_latecomersMutex;
    mutable Latecomers m_latecomers;

    mutable std::mutex m_mutex; ///< Guards what follows.
    std::condition_variable_any m_call;
    std::vector<std::function<void()>> m_tasks;
    Statistics m_statistics;
    std::vector<BlockedRevert> m_blockedReverts;

    std::unique_ptr<PrometheusClient> m_prometheus; ///< Null without a URL. It calls post() until it is destroyed.
    std::jthread m_thread; ///< Destroyed first, which stops it.
};

} // namespace nesoi
