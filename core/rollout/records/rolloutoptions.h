// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/rollouts/rolloutturns.h"
#include "common/api/rollouts/rolloutwaves.h"
#include "resource/metricgate.h"
#include "resource/problem.h"
#include "result.h"

#include <QByteArray>

#include <array>
#include <optional>
#include <utility>
#include <vector>

namespace nesoi
{

/// What a client chooses when it starts a rollout. Times are microseconds.
struct RolloutOptions {
    /// The decoded parameters of the request. Nothing: the client has not sent it.
    struct Parameters {
        std::optional<QByteArray> steps{};
        std::optional<QByteArray> label{};
        std::optional<QByteArray> bake{};
        std::optional<QByteArray> timeout{};
        std::optional<QByteArray> maxUnavailable{};
        std::optional<QByteArray> tolerate{};
        std::optional<QByteArray> metric{};
        std::optional<QByteArray> metricLimit{};
        std::optional<QByteArray> metricName{};
        std::optional<QByteArray> allowUntested{};
        std::optional<QByteArray> urgent{};
        std::optional<QByteArray> retry{};
        std::optional<QByteArray> waves{};
        std::optional<QByteArray> waveSteps{};
        std::optional<QByteArray> tolerateSites{};

        bool operator==(const Parameters &) const = default;
    };
    /// The name of each parameter in a request and in a proposal.
    static const std::array<std::pair<const char *, std::optional<QByteArray> Parameters::*>, 15> names;

    /// How many instances have the candidate after each step. A last step with all instances is implied.
    std::vector<InstanceShare> sizes{};
    QByteArray label{}; ///< If not empty, the instances with this label are a step before all others.
    qint64 bake = 30'000'000;
    std::optional<qint64> timeout{};
    std::optional<InstanceShare> maxUnavailable = InstanceShare{25, true}; ///< Rollout::maxUnavailable
    InstanceShare tolerate{};
    RolloutWaves waves{}; ///< Without what the plan adds.
    std::optional<MetricGate> metric{};
    bool allowsUntested = false; ///< If no instance can try the change, the leader stores it without a rollout.
    bool isUrgent = false; ///< Skips the approvals, the metric and the minimum bake time of a policy.
    bool retries = false; ///< The candidate may be the stored version, if instances have refused that.
    Parameters given{}; ///< For those that are missing, a policy may choose other defaults.

    /// Returns the options, or a 400 Problem.
    [[nodiscard]] static Result<RolloutOptions, Problem> parse(const Parameters &parameters);
};

} // namespace nesoi
