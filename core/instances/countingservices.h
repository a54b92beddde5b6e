// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/warnings/apiwarning.h"
#include "store/store.h"

#include <functional>

namespace nesoi
{

/// The services whose instances decide about an application (docs/reference/policies.md#the-services-that-count).
///
/// Each service has a rank, and the highest rank with an instance counts. That instance need not be alive, or other
/// services would decide whenever production restarts or is cut off. For reverts, named services count even without an
/// instance: while production is stopped, a test system must not take its changes away.
/// The Store must outlive this object.
class CountingServices
{
public:
    enum class Purpose : quint8 { Rollouts, Reverts };
    using FindPolicy = std::function<PolicyPointer(const ResourcePath &subject)>;

    CountingServices() = default; ///< All services count.
    /// findPolicy: replaces the stored policies.
    CountingServices(const Store &store, const ResourcePath &application, Purpose purpose, FindPolicy findPolicy = {});

    [[nodiscard]] bool includes(const ResourcePath &service) const { return rankOf(service) >= m_rank; }
    [[nodiscard]] bool includesHost(const ResourcePath &host) const { return includes(host.collection()); }
    /// Returns whether an instance in this service would take the decision away from those that count now.
    [[nodiscard]] bool isOutrankedBy(const ResourcePath &service) const { return rankOf(service) > m_rank; }

private:
    /// Covered: it has a policy of its own, which matters only for reverts. Named: it is in Policy::services.
    enum class Rank : quint8 { Other, Covered, Named };

    [[nodiscard]] Rank rankOf(const ResourcePath &service) const;

    QByteArrayList m_named;
    FindPolicy m_findPolicy; ///< Null for rollouts.
    Rank m_rank = Rank::Other;
};

/// Returns false if the application's policy names services, but not that of this host. It reads no other host.
[[nodiscard]] bool mayCountForReverts(const Store &store, const ResourcePath &application, const ResourcePath &host);

/// Returns the warnings for a policy that is about to be stored, if its `services` match no instance, or if it covers
/// services and so changes which of them count.
[[nodiscard]] ApiWarnings warnOfCountingServices(const Store &store, const Document &policy);

} // namespace nesoi
