// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/clockfilter.h"

#include <algorithm>
#include <cstdlib>

namespace nesoi
{

namespace
{

constexpr size_t sampleCount = 8;
constexpr qint64 clockStepUs = 20'000; // Clocks drift apart less than this within a few samples.
constexpr qint64 congestionUs = 100'000; // Of a round trip, beyond the shortest one.
constexpr qint64 timePerDrift = 1000; // NTP slews a clock by half of this rate at most.
constexpr qint64 maxRoundTripUs = 10'000'000; // A longer time cannot be that of one exchange.

} // namespace

void ClockFilter::add(qint64 requestSent, qint64 requestReceived, qint64 responseSent, qint64 responseReceived)
{
    const qint64 roundTrip = (responseReceived - requestSent) - (responseSent - requestReceived);
    if (roundTrip < 0 || roundTrip > maxRoundTripUs)
        return;
    const Sample sample{roundTrip, (requestReceived - requestSent) / 2 + (responseSent - responseReceived) / 2,
                        responseReceived};
    const auto last = m_samples.empty() ? m_samples.end() : m_samples.begin() + static_cast<ptrdiff_t>(m_last);
    if (last != m_samples.end()
        && std::abs(last->offsetUs - sample.offsetUs) > (last->roundTripUs + roundTrip) / 2 + clockStepUs) {
        m_samples.clear(); // The other clock was set.
        m_last = 0;
    }
    const auto isMuchBetter = [&sample](const Sample &earlier) {
        return sample.roundTripUs - earlier.roundTripUs
            > congestionUs + (sample.takenAtUs - earlier.takenAtUs) / timePerDrift;
    };
    if (std::ranges::any_of(m_samples, isMuchBetter))
        return;
    if (m_samples.empty())
        m_sinceUs = responseReceived;
    if (m_samples.size() < sampleCount) {
        m_samples.push_back(sample);
        m_last = m_samples.size() - 1;
    } else {
        m_last = (m_last + 1) % sampleCount;
        m_samples[m_last] = sample;
    }
}

void ClockFilter::discountPause(qint64 pauseUs, qint64 afterUs)
{
    if (m_sinceUs > afterUs)
        return;
    for (Sample &sample : m_samples)
        sample.offsetUs += pauseUs;
}

std::optional<qint64> ClockFilter::offsetUs() const
{
    const auto best = std::ranges::min_element(m_samples, {}, &Sample::roundTripUs);
    return best == m_samples.end() ? std::nullopt : std::optional(best->offsetUs);
}

qint64 ClockFilter::maxErrorUs() const
{
    return m_samples.empty() ? 0 : std::ranges::min(m_samples, {}, &Sample::roundTripUs).roundTripUs / 2;
}

} // namespace nesoi
