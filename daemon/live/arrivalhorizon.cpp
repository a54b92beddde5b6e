// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "live/arrivalhorizon.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

ArrivalHorizon::ArrivalHorizon(std::function<qint64()> steady, std::vector<Queue> queues)
    : m_steady(std::move(steady))
    , m_queues(std::move(queues))
    , m_untilUs(m_steady())
{
}

qint64 ArrivalHorizon::untilUs() const
{
    return std::max(m_untilUs.load(), m_steady() - maxLagUs);
}

void ArrivalHorizon::advance()
{
    if (!m_isInFlight.exchange(true))
        pass(0, m_steady());
}

void ArrivalHorizon::pass(size_t queue, qint64 sentUs)
{
    if (queue < m_queues.size()) {
        m_queues[queue]([this, queue, sentUs] { pass(queue + 1, sentUs); });
        return;
    }
    m_untilUs = sentUs;
    m_isInFlight = false;
}

} // namespace nesoi
