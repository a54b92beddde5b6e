// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/rollouts/rolloutrecord.h"
#include "common/values/value.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace nesoi
{

/// What a client may read of the earlier changes of an application.
struct ApplicationPast {
    static constexpr unsigned maxEntries = 20;

    std::optional<RolloutRecord> rollout; ///< The latest one
    std::vector<ConfigValue> entries; ///< The latest ones of /app/NAME/history
    std::function<ConfigValue(const std::string &etag)> readVersion; ///< Returns a JSON null if it cannot.
    std::function<std::vector<ConfigValue>()> readSchemas; ///< The current one and all earlier ones
};

/// Returns a sentence for each recent emergency write that a change undoes, and for each reverted or rolled back change
/// that it repeats. It says nothing about versions that it cannot read.
///
/// subject: the beginning of each sentence. next: the document that the application would get.
std::vector<std::string> describeEarlierChanges(const std::string &subject, const ConfigValue &next,
                                                const ApplicationPast &past);

} // namespace nesoi
