// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "instances/hostreport.h"

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace nesoi
{

/// One instance, as its host, its health report and this node describe it (docs/reference/instances.md). Times are the
/// cluster's, in microseconds since 1970.
struct Instance {
    using Conditions = std::map<InstanceCondition, QString>; ///< With their sentences.

    ResourcePath path; ///< Of its host.
    RecordPointer host{}; ///< Null while it is not registered.
    RecordPointer report{}; ///< The health report that gives its state; null if there is none.
    RecordPointer rival{}; ///< The health report of another instance with the same name; may be null.
    InstanceState state = InstanceState::Serving;
    qint64 since = 0;
    std::optional<qint64> crashLoopEnd{}; ///< Set while it keeps crashing.
    bool isOutOfService = false;
    const char *tokenRefusal = nullptr; ///< What is wrong with the token of its expired host, such as "revoked".

    // Only for the instances of an application:
    std::optional<HostReport> use{}; ///< Nothing if it only waits for the application.
    ReportedVersions versions{};
    bool isTrusted = false; ///< Its token may read the application.
    WriterCheck writer{};

    [[nodiscard]] bool isAlive() const { return state == InstanceState::Serving || state == InstanceState::Disabled; }
    /// Returns whether it is a live instance that counts for the application.
    [[nodiscard]] bool runs() const { return isAlive() && isTrusted && use; }
    [[nodiscard]] std::string siteAmong(const WaveLabels &labels) const; ///< Empty if it is in none.

    /// Returns the record that has the latest word on its applications.
    [[nodiscard]] const Record &attributes() const;
    [[nodiscard]] bool mayRead(const Store &store, const ResourcePath &application) const;
    [[nodiscard]] QString reason() const; ///< A sentence; usually empty if it serves.
    [[nodiscard]] Conditions conditions() const;
    /// Returns how long its restart may take, in microseconds. That is never less than Rollout::defaultTimeout.
    [[nodiscard]] qint64 startTimeout() const;
};

struct InstanceQuery {
    qint64 now = 0; ///< Without it, a report counts until the leader has deleted it.
    /// Selects instances before they are parsed. It gets the host, or the report of an instance without one.
    std::function<bool(const Record &)> filter{};
    /// Returns an instance from an earlier call for the same application, or null. This saves parsing it again.
    std::function<const Instance *(const ResourcePath &host)> earlier{};
    bool readsUse = true; ///< Otherwise an application has all instances that mention it, and they are not parsed.
};

/// Returns the instances of an application, a service, all Services or one host, ordered by service and name.
[[nodiscard]] std::vector<Instance> instancesOf(const Store &store, const IsHostAlive &isAlive,
                                                const ResourcePath &subject, const InstanceQuery &query = {});
/// Returns the services with an instance of the application, in any state, whose token may read it or is refused. It
/// usually parses one host of each.
[[nodiscard]] std::set<ResourcePath> servicesUsing(const Store &store, const ResourcePath &application);
/// Returns nothing if there is neither a host nor a report that counts.
[[nodiscard]] std::optional<Instance> instanceAt(const Store &store, const IsHostAlive &isAlive,
                                                 const ResourcePath &host, qint64 now = 0);

[[nodiscard]] qint64 endOfHealthReport(const Record &report); ///< Unless it is repeated.

} // namespace nesoi
