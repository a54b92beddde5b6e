// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/instances/instanceaction.h"
#include "instances/instances.h"

// What Nesoi does to an instance, and why (docs/reference/instances.md).

namespace nesoi
{

struct ActionOnInstance {
    InstanceAction cause = InstanceAction::Change;
    std::optional<ResourcePath> application{};
    /// Set if the instance has been without this version, the stored one, and Nesoi withholds or retries it.
    RecordPointer withheld{};
};

[[nodiscard]] std::optional<DoubtState> doubtOf(const Instance &instance);

/// Returns what matters most if the instance fails. It leaves out the applications that its token may not read.
[[nodiscard]] std::optional<ActionOnInstance> mainActionOn(const Store &store, const Instance &instance,
                                                           const ReportedVersions::Map &reported);
/// Returns whether the instance has got the stored version only because it is not healthy with the earlier one.
[[nodiscard]] bool isRetrying(const Instance &instance, const Record &application, const ReportedVersions &versions);

/// Returns Instance::reason(), followed by a sentence for each action. mayName: whether the reader may know of an
/// application.
[[nodiscard]] QString explainInstance(const Store &store, const Instance &instance,
                                      const ReportedVersions::Map &reported,
                                      const std::function<bool(const ResourcePath &)> &mayName);

} // namespace nesoi
