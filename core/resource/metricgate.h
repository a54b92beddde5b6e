// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"
#include "result.h"

#include <QByteArray>
#include <QByteArrayView>

namespace nesoi
{

/// A PromQL query whose result must not exceed a limit during a rollout (docs/reference/policies.md).
struct MetricGate {
    static constexpr QByteArrayView candidatesPlaceholder{"{{candidates}}"};
    static constexpr QByteArrayView othersPlaceholder{"{{others}}"};
    static constexpr QByteArrayView elapsedPlaceholder{"{{elapsed}}"};

    QByteArray name; ///< For people, such as "error ratio".
    QByteArray query;
    double limit = 0;

    /// Returns the gate, or a sentence that says what is wrong. An empty name gives the default one.
    [[nodiscard]] static Result<MetricGate, QByteArray> make(const QByteArray &name, const QByteArray &query,
                                                             const QByteArray &limit);
    /// The same for an object with the members `name`, `query` and `limit`.
    [[nodiscard]] static Result<MetricGate, QByteArray> parse(const ConfigValue &object);
    [[nodiscard]] QByteArray print() const; ///< As compact JSON.

    bool operator==(const MetricGate &) const = default;
};

} // namespace nesoi
