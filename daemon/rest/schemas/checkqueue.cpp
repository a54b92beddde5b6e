// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/schemas/checkqueue.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace nesoi
{

namespace
{

constexpr int checkThreads = 2;
constexpr qint64 minCheckBytes = 128 * 1024; ///< So the limits of bytes also limit the number of tasks.
constexpr qint64 maxLaneBytes = 16 * 1024 * 1024;
constexpr qint64 maxQueuedCheckBytes = 128 * 1024 * 1024;
constexpr auto maxCheckDelay = std::chrono::seconds(5);

Problem tooManyChecks()
{
    return {503, "overloaded", "Nothing was stored, because too many slow schema checks are waiting: try again later."};
}

} // namespace

CheckQueue::CheckQueue()
{
    m_pool.setObjectName(QStringLiteral("schema"));
    m_pool.setMaxThreadCount(checkThreads);
}

std::optional<Problem> CheckQueue::add(const QByteArray &lane, qint64 bytes, Task &&task)
{
    const std::lock_guard lock(m_mutex);
    const auto found = m_lanes.find(lane);
    const bool isNew = found == m_lanes.end();
    if (m_isStopped || m_bytes >= maxQueuedCheckBytes || (!isNew && found->second.bytes >= maxLaneBytes))
        return tooManyChecks();
    bytes = std::max(bytes, minCheckBytes);
    Lane &chosen = m_lanes[lane];
    chosen.entries.push_back({std::move(task), bytes, QDeadlineTimer(maxCheckDelay)});
    chosen.bytes += bytes;
    m_bytes += bytes;
    if (isNew)
        m_pool.start([this, lane] { runNext(lane); });
    return std::nullopt;
}

void CheckQueue::stop()
{
    {
        const std::lock_guard lock(m_mutex);
        m_isStopped = true;
    }
    m_pool.waitForDone();
}

void CheckQueue::runNext(const QByteArray &name)
{
    std::unique_lock lock(m_mutex);
    Lane &lane = m_lanes.at(name);
    const Entry entry = std::move(lane.entries.front());
    lane.entries.pop_front();
    const bool isRefused = m_isStopped || entry.deadline.hasExpired();
    lock.unlock();
    entry.task(isRefused ? std::optional(tooManyChecks()) : std::nullopt);
    lock.lock();
    lane.bytes -= entry.bytes;
    m_bytes -= entry.bytes;
    if (lane.entries.empty())
        m_lanes.erase(name);
    else
        m_pool.start([this, name] { runNext(name); });
}

} // namespace nesoi
