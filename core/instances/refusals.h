// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "instances/countingservices.h"
#include "instances/hostreport.h"

#include <map>
#include <set>
#include <vector>

namespace nesoi
{

/// Decides which refusals of an application's stored version count for a revert.
struct RefusalRule {
    using Cache = std::map<ResourcePath, RefusalRule>; ///< By application.

    CountingServices counting{};
    bool isBlamed = false; ///< A second trial has failed, and none has succeeded.
};

/// What the live instances of an application report about its stored version. From `instances` on, it has only those
/// that count under the RefusalRule.
struct RefusalTally {
    struct Restart {
        qint64 since = 0;
        qint64 timeout = 0; ///< Instance::startTimeout()
    };

    bool isOpen = false; ///< A host has refused this version or a later one, even if it does not count.
    qint64 hosts = 0; ///< How many were read.
    qint64 refused = 0;
    RefusalRule rule{};
    qint64 instances = 0; ///< Only counted if one has refused the version.
    qint64 blaming = 0; ///< Those that have refused it.
    /// The hosts that have refused it, and run the version that it has replaced.
    std::vector<RecordPointer> returned{};
    HostCause cause{}; ///< Of one that has returned.
    std::set<ResourcePath> services{}; ///< Of the instances.
    std::vector<Restart> restarts{};

    [[nodiscard]] static RefusalTally of(const Store &store, const IsHostAlive &isAlive, const Record &application);
    /// Returns the applications that were refused together with it: by most of the returned instances that use them.
    [[nodiscard]] std::vector<ResourcePath> findCompanions(const Store &store, const IsHostAlive &isAlive,
                                                           const Record &application, RefusalRule::Cache &rules) const;
    /// Returns whether instances that may be restarting with the version could outvote those that have returned. now:
    /// in microseconds since 1970.
    [[nodiscard]] bool awaitsRestarts(const Store &store, const Record &application, qint64 now) const;
};

/// Returns false if a host has refused nothing. It does not parse the host.
[[nodiscard]] bool mayHaveRefusals(const Record &host);

} // namespace nesoi
