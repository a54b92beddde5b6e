// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/member.h"

#include <optional>

namespace nesoi
{

/// Decides whether a disk is too slow for a leader, which must answer a conditional write within a second. A commit may
/// be slow because it is large, so it only starts a series of probes: commits of the smallest size.
class DiskSpeed
{
public:
    void noteCommit(MonotonicMs durationMs, MonotonicMs now);
    void noteProbe(MonotonicMs durationMs, MonotonicMs now);

    /// Returns when the next probe is due. A fast disk gets none.
    [[nodiscard]] std::optional<MonotonicMs> nextProbe() const { return m_nextProbe; }
    [[nodiscard]] bool isSlow() const { return m_isSlow; }

private:
    bool m_isSlow = false;
    int m_contraryProbes = 0; ///< Probes in a row that have contradicted m_isSlow.
    std::optional<MonotonicMs> m_nextProbe;
};

} // namespace nesoi
