// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rollout/records/metricreading.h"
#include "rollout/records/rollout.h"
#include "store/store.h"
#include "store/writerequest.h"

#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace nesoi
{

/// The hosts that the placeholders of a query stand for.
struct MetricHosts {
    std::vector<ResourcePath> candidates{};
    std::vector<ResourcePath> others{}; ///< Those without the candidate.
    std::vector<ResourcePath> earlier{}; ///< The candidates of earlier steps. They stand in if there are no others.
};

/// Returns a query without placeholders. elapsed: in microseconds.
[[nodiscard]] QByteArray fillQuery(const QByteArray &query, const MetricHosts &hosts, qint64 elapsed);

/// Reads the metrics of a rollout during one step, or for the trial before its start.
///
/// Times are microseconds of a steady clock. Not thread-safe.
class MetricWatch
{
public:
    static constexpr int trialStep = 0; ///< It passes with any value, because the change may be the repair.
    /// This many good or bad readings in a row decide. The first one after a restart may rest on a single request.
    static constexpr int decisiveReadings = 3;

    struct Verdict {
        bool hasPassed = false;
        std::optional<RolloutHost> failure{};
    };

    /// step: that of the rollout, or trialStep.
    MetricWatch(const Rollout &rollout, int step, AskMetric ask);

    /// Call it several times a second. bakingSince: nothing while the step does not bake. clusterNow: since 1970.
    [[nodiscard]] Verdict update(std::optional<qint64> bakingSince, const std::function<MetricHosts()> &hosts,
                                 qint64 now, qint64 clusterNow);
    /// Returns the write that adds the readings since the last call to those of the rollout, if there are any.
    [[nodiscard]] std::optional<WriteRequest> takeReadings(const Store &store, const Rollout &rollout);

private:
    struct Gate : MetricGate {
        std::shared_ptr<std::optional<MetricReading>> answer{}; ///< Null unless a query is on its way.
        std::shared_ptr<bool> hasValueInLongRange = std::make_shared<bool>(); ///< Only the trial asks for that.
        qint64 askedAt = 0;
        qint64 dueAt = 0;
        MetricReading last{};
        int badReadings = 0; ///< Since the last good one.
        int goodReadings = 0; ///< In this bake, since the last bad one.
        bool isProven = false; ///< Enough readings are good, and the last one was asked for after the bake.
    };

    void ask(Gate &gate, const MetricHosts &hosts, qint64 now);
    void note(Gate &gate, MetricReading reading, qint64 clusterNow);
    [[nodiscard]] RolloutHost failureOf(const Gate &gate) const;
    [[nodiscard]] qint64 elapsedInTrial(const Gate &gate) const;
    [[nodiscard]] qint64 longRange() const;
    [[nodiscard]] qint64 bakeEnd() const { return m_bakingSince.value_or(0) + m_bake; }

    AskMetric m_ask;
    int m_step;
    QByteArray m_firstHost; ///< Of the step. A failure must name a host.
    qint64 m_bakeOfSteps;
    qint64 m_bake; ///< 0 in the trial.
    qint64 m_timeout;
    qint64 m_interval;
    std::vector<Gate> m_gates;
    std::optional<qint64> m_bakingSince;
    QByteArrayList m_readings; ///< As compact JSON.
};

} // namespace nesoi
