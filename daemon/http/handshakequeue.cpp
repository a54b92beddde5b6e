// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/handshakequeue.h"

namespace nesoi
{

quint64 HandshakeQueue::takeNext(TimePoint now)
{
    auto next = m_waiting.lower_bound({now - longWait, 0});
    if (next != m_waiting.begin())
        m_retriesEnd = now + retryTime;
    if (next == m_waiting.end()) // All have waited for long, and the newest has the most time left.
        --next;
    return m_waiting.extract(next).value().second;
}

} // namespace nesoi
