// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "system/model/registry.h"

#include <array>
#include <vector>

namespace nesoi::simulation
{

/// The requests to the service. A proxy in each site spreads them evenly over the hosts that discovery has listed up to
/// a second ago. It has no health checks and no retries. Requests are a flow, so that chance adds no noise.
///
/// A job has no requests. Each period without a successful run counts like the requests of that period.
class Traffic
{
public:
    static constexpr double requestsPerSecond = 100;

    Traffic(const SystemWorld &world, Registry &registry);

    /// Sends the requests for this length of time.
    void send(VirtualTime length);
    [[nodiscard]] qint64 sent() const { return qRound64(m_sent); }
    [[nodiscard]] qint64 failed() const { return qRound64(m_failed); }

private:
    void countJobs();
    void readDiscovery();
    void spread(double share, bool needsMaster, std::vector<double> &shares) const;
    [[nodiscard]] double servedShare() const;

    const SystemWorld &m_world;
    Registry &m_registry;
    std::array<std::vector<size_t>, Script::maxSites> m_backends;
    VirtualTime m_readAt = longAgo;
    VirtualTime m_periodEnd = 0; ///< Of a job
    double m_sent = 0;
    double m_failed = 0;
    int m_tracedPercent = 0;
};

} // namespace nesoi::simulation
