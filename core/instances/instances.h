// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "instances/hostreport.h"
#include "instances/instancehosts.h"

#include <functional>
#include <iterator>
#include <map>
#include <memory>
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
    std::shared_ptr<const HostReport> use{}; ///< Null if it only waits for the application.
    ReportedVersions versions{};
    bool isTrusted = false; ///< Its token may read the application.

    [[nodiscard]] bool isAlive() const { return state == InstanceState::Serving || state == InstanceState::Disabled; }
    /// Returns whether it is a live instance that counts for the application.
    [[nodiscard]] bool runs() const { return isAlive() && isTrusted && use; }
    [[nodiscard]] std::vector<std::string> labels() const;
    [[nodiscard]] std::string siteAmong(const WaveLabels &sites) const; ///< Empty if it is in none.

    /// Returns the record that has the latest word on its applications.
    [[nodiscard]] const Record &attributes() const;
    [[nodiscard]] bool mayRead(const Store &store, const ResourcePath &application) const;
    [[nodiscard]] QString reason() const; ///< A sentence; usually empty if it serves.
    [[nodiscard]] Conditions conditions() const;
    /// Returns how long its restart may take, in microseconds. That is never less than Rollout::defaultTimeout.
    [[nodiscard]] qint64 startTimeout() const;

    /// Sets `use` and `versions`. Returns false if the instance has nothing to do with the application.
    [[nodiscard]] bool readUse(const ResourcePath &application);
    /// Returns the value for `isTrusted`. writer: keep it to save work in the next call for this host and application.
    [[nodiscard]] bool checkTrust(const Store &store, const ResourcePath &application, WriterCheck &writer) const;
};

/// Returns whether a reader may see the health report or the maintenance of a host.
using IsPartVisible = std::function<bool(const Record &part)>;

struct InstanceQuery {
    qint64 now = 0; ///< Without it, a report counts until the leader has deleted it.
    /// Selects instances before they are parsed. It gets the host, or the report of an instance without one.
    InstanceHosts::Filter filter{};
    bool readsUse = true; ///< Otherwise an application has all instances that mention it, and they are not parsed.
    std::optional<ResourcePath> after{}; ///< Only the instances after this host.
    IsPartVisible isVisible{}; ///< May be null.
};

/// Instances to be read once, in order. It has only one at a time, and reads it when the loop gets there. The Store
/// must outlive it. Not thread-safe.
class InstanceRange
{
public:
    struct Iterator {
        // NOLINTBEGIN(readability-identifier-naming): what std::input_iterator asks for.
        using value_type = Instance;
        using difference_type = ptrdiff_t;
        // NOLINTEND(readability-identifier-naming)

        InstanceRange *range = nullptr;

        Instance &operator*() const { return *range->m_current; }
        Iterator &operator++()
        {
            range->advance();
            return *this;
        }
        void operator++(int) { ++*this; }
        bool operator==(std::default_sentinel_t) const { return range->isEmpty(); }
    };

    InstanceRange(const Store &store, IsHostAlive isAlive, ResourcePath subject, InstanceQuery query);

    [[nodiscard]] bool isEmpty() const { return !m_current; }
    [[nodiscard]] Iterator begin() { return {this}; }
    [[nodiscard]] static std::default_sentinel_t end() { return {}; }
    /// Returns the instance of a host if the subject has it. This does not move the range.
    [[nodiscard]] std::optional<Instance> find(const ResourcePath &host) const;

private:
    void advance();

    const Store &m_store;
    IsHostAlive m_isAlive;
    ResourcePath m_subject;
    InstanceQuery m_query;
    InstanceHosts m_hosts;
    std::optional<Instance> m_current;
};

/// Returns the instances of an application, a service, all Services or one host, ordered by service and name.
[[nodiscard]] InstanceRange instancesOf(const Store &store, const IsHostAlive &isAlive, const ResourcePath &subject,
                                        const InstanceQuery &query = {});
/// Visits the services with an instance of the application, in any state, whose token may read it or is refused. It
/// usually parses one host of each.
void forEachServiceUsing(const Store &store, const ResourcePath &application,
                         const std::function<void(const ResourcePath &service)> &visit);
/// Returns nothing if there is neither a host nor a report that counts. A hidden report does not count. A hidden
/// maintenance has its effect, as in discovery, but does not give its time away.
[[nodiscard]] std::optional<Instance> instanceAt(const Store &store, const IsHostAlive &isAlive,
                                                 const ResourcePath &host, qint64 now = 0,
                                                 const IsPartVisible &isVisible = {});

[[nodiscard]] qint64 endOfHealthReport(const Record &report); ///< Unless it is repeated.

} // namespace nesoi
