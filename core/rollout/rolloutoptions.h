// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "config/rolloutturns.h"
#include "resource/problem.h"
#include "result.h"

#include <QByteArray>

#include <optional>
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
    };

    /// How many instances have the candidate after each step. A last step with all instances is implied.
    std::vector<InstanceShare> sizes{};
    QByteArray label{}; ///< If not empty, the instances with this label are a step before all others.
    qint64 bake = 30'000'000;
    std::optional<qint64> timeout{};
    std::optional<InstanceShare> maxUnavailable = InstanceShare{25, true}; ///< Rollout::maxUnavailable
    InstanceShare tolerate{};

    /// Returns the options, or a 400 Problem.
    [[nodiscard]] static Result<RolloutOptions, Problem> parse(const Parameters &parameters);
};

} // namespace nesoi
