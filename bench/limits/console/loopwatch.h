// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QTimer>

#include <ctime>

#include <algorithm>
#include <utility>

namespace nesoi
{

/// Returns the processor time of this thread. Other processes have no influence on it.
[[nodiscard]] inline double threadMs()
{
    timespec time{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return static_cast<double>(time.tv_sec) * 1e3 + static_cast<double>(time.tv_nsec) / 1e6;
}

/// Measures the longest time during which the event loop was blocked, in processor time.
class LoopWatch
{
public:
    LoopWatch()
    {
        QObject::connect(&m_timer, &QTimer::timeout, &m_timer, [this] {
            const double now = threadMs();
            m_longestMs = std::max(m_longestMs, now - std::exchange(m_lastMs, now));
        });
        m_timer.start(1);
    }
    [[nodiscard]] double longestMs() const { return m_longestMs; }

private:
    QTimer m_timer;
    double m_lastMs = threadMs();
    double m_longestMs = 0;
};

} // namespace nesoi
