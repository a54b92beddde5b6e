// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/diskspeed.h"

namespace nesoi
{

namespace
{

constexpr MonotonicMs slowCommitMs = 500; // A call may wait for two commits.
constexpr MonotonicMs fastCommitMs = 250; // The gap keeps a disk near the limit from changing back and forth.
constexpr int probesUntilSlow = 3;
constexpr int probesUntilFast = 6;
constexpr MonotonicMs suspectDiskPauseMs = 1000;
constexpr MonotonicMs slowDiskPauseMs = 10'000;

} // namespace

void DiskSpeed::noteCommit(MonotonicMs durationMs, MonotonicMs now)
{
    if (durationMs >= slowCommitMs && !m_nextProbe)
        m_nextProbe = now + suspectDiskPauseMs;
}

void DiskSpeed::noteProbe(MonotonicMs durationMs, MonotonicMs now)
{
    const bool isContrary = m_isSlow ? durationMs < fastCommitMs : durationMs >= slowCommitMs;
    m_contraryProbes = isContrary ? m_contraryProbes + 1 : 0;
    if (m_contraryProbes == (m_isSlow ? probesUntilFast : probesUntilSlow)) {
        m_isSlow = !m_isSlow;
        m_contraryProbes = 0;
    }
    if (m_isSlow)
        m_nextProbe = now + slowDiskPauseMs;
    else if (m_contraryProbes > 0)
        m_nextProbe = now + suspectDiskPauseMs;
    else
        m_nextProbe.reset();
}

} // namespace nesoi
