// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/checkqueue.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

constexpr qint64 minCheckBytes = 128 * 1024; ///< So the limits of bytes also limit the number of tasks.
constexpr qint64 maxQueuedCheckBytes = 128 * 1024 * 1024;

} // namespace

CheckQueue::CheckQueue(const Settings &settings)
    : m_settings(settings)
{
    m_pool.setObjectName(QString::fromLatin1(settings.name));
    m_pool.setMaxThreadCount(settings.threads);
}

Problem CheckQueue::refusal() const
{
    return {503, "overloaded",
            "Nothing was stored, because too many " + QByteArray(m_settings.tasks) + " are waiting: try again later."};
}

std::optional<Problem> CheckQueue::add(const QByteArray &lane, qint64 bytes, Task &&task)
{
    const std::lock_guard lock(m_mutex);
    const auto found = m_lanes.find(lane);
    const bool isNew = found == m_lanes.end();
    if (m_isStopped || m_bytes >= maxQueuedCheckBytes || (!isNew && found->second.bytes >= m_settings.maxLaneBytes))
        return refusal();
    bytes = std::max(bytes, minCheckBytes);
    Lane &chosen = m_lanes[lane];
    chosen.entries.push_back({std::move(task), bytes, QDeadlineTimer(m_settings.maxDelay)});
    chosen.bytes += bytes;
    m_bytes += bytes;
    if (isNew)
        m_pool.start([this, lane] { runNext(lane); });
    return std::nullopt;
}

bool CheckQueue::hasTasks(const QByteArray &lane) const
{
    const std::lock_guard lock(m_mutex);
    return m_lanes.contains(lane);
}

void CheckQueue::after(const QByteArray &lane, const std::function<void()> &done)
{
    std::unique_lock lock(m_mutex);
    if (const auto found = m_lanes.find(lane); found != m_lanes.end())
        return found->second.entries.push_back({[done](const std::optional<Problem> &) { done(); }, 0, {}});
    lock.unlock();
    done();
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
    entry.task(isRefused ? std::optional(refusal()) : std::nullopt);
    lock.lock();
    lane.bytes -= entry.bytes;
    m_bytes -= entry.bytes;
    if (lane.entries.empty())
        m_lanes.erase(name);
    else
        m_pool.start([this, name] { runNext(name); });
}

} // namespace nesoi
