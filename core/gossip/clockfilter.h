// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QtGlobal>

#include <optional>
#include <vector>

namespace nesoi
{

/// Measures how far another node's wall clock is ahead of this node's steady clock, as NTP does it (RFC 5905, 8): of
/// the last few samples, the one with the shortest round trip counts, because a delay makes an offset wrong by at most
/// half of it. If the other clock was set, older samples do not count. Those from a congested network push out no
/// better ones, until the clocks may have drifted by as much as their delay.
class ClockFilter
{
public:
    /// Adds the times of a request and its response in microseconds. requestSent and responseReceived are times of this
    /// node's steady clock, the others of the other node's wall clock.
    void add(qint64 requestSent, qint64 requestReceived, qint64 responseSent, qint64 responseReceived);

    /// Corrects the samples after this node's steady clock has stood still for a time, at some moment after another
    /// time of that clock. If all samples may be from after that moment, they stay as they are.
    void discountPause(qint64 pauseUs, qint64 afterUs);

    [[nodiscard]] std::optional<qint64> offsetUs() const;
    /// Returns by how much offsetUs() is wrong at most, if all the delay was in one direction.
    [[nodiscard]] qint64 maxErrorUs() const;

private:
    struct Sample {
        qint64 roundTripUs;
        qint64 offsetUs;
        qint64 takenAtUs;
    };
    std::vector<Sample> m_samples; ///< At most sampleCount, written in turn.
    size_t m_last = 0; ///< The newest sample.
    qint64 m_sinceUs = 0; ///< The samples have agreed with each other since this time.
};

} // namespace nesoi
