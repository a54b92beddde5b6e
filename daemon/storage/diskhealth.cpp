// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "storage/diskhealth.h"

#include "clocks.h"
#include "logging.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;
using SteadyClock = std::chrono::steady_clock;

constexpr auto hangsAfter = 5s;
constexpr auto probeInterval = 1s;
/// A longer time between two calls of watch() means that the process was paused, for example by SIGSTOP.
constexpr SteadyClock::duration maxWatchInterval = 1500ms;

} // namespace

DiskHealth::DiskHealth(SqliteLog &log)
    : m_log(log)
{
}

std::optional<StorageError> DiskHealth::run(const Operation &operation)
{
    m_operationBegan = SteadyClock::now().time_since_epoch();
    const MonotonicMs began = monotonicMilliseconds();
    std::optional<StorageError> error = operation();
    const MonotonicMs ended = monotonicMilliseconds();
    m_speed.noteCommit(ended - began, ended);
    if (m_operationBegan.exchange({}) == m_hangingOperation.load())
        qCWarning(lcStorage, "The disk has finished the write.");
    record(error);
    return error;
}

/// Records the result of an operation, and logs when writes begin to fail or succeed again. A small write may still
/// fit on a full disk, so its success proves nothing.
void DiskHealth::record(const std::optional<StorageError> &error)
{
    if (!error && (!m_failingSince || m_log.mayLackSpace()))
        return;
    const auto now = SteadyClock::now();
    if (!error) {
        const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(now - *m_failingSince);
        qCWarning(lcStorage, "Writes succeed again after %lld s.", qlonglong(seconds.count()));
        m_failingSince.reset();
    } else if (!m_failingSince) {
        qCWarning(lcStorage, "Writes are refused: %ls", qUtf16Printable(error->sentence));
        m_failingSince = now;
        m_nextProbe = now + probeInterval;
    }
    if (error)
        m_hasFailed = true;
    const std::lock_guard lock(m_mutex);
    m_error = error;
}

void DiskHealth::probeWhenDue()
{
    if (!m_failingSince || SteadyClock::now() < m_nextProbe)
        return;
    m_nextProbe = SteadyClock::now() + probeInterval;
    run([this] { return m_log.probe(); });
}

void DiskHealth::probeSpeed(const Operation &commit)
{
    const MonotonicMs began = monotonicMilliseconds();
    if (run(commit))
        return;
    const MonotonicMs ended = monotonicMilliseconds();
    m_speed.noteProbe(ended - began, ended);
    if (m_speed.isSlow() && !m_isSlow)
        qCWarning(lcStorage, "The disk is slow: a small write took %lld ms. This node leads only if no faster one can.",
                  qlonglong(ended - began));
    else if (!m_speed.isSlow() && m_isSlow)
        qCInfo(lcStorage, "The disk is fast again.");
    m_isSlow = m_speed.isSlow();
}

DiskHealth::Time DiskHealth::nextSpeedProbe() const
{
    const std::optional<MonotonicMs> due = m_speed.nextProbe();
    return due ? Time(std::chrono::milliseconds(*due)) : Time::max();
}

std::optional<StorageError> DiskHealth::errorIfHanging() const
{
    const SteadyClock::duration began = m_operationBegan;
    if (began == SteadyClock::duration() || began != m_hangingOperation.load())
        return std::nullopt;
    const auto time = std::chrono::duration_cast<std::chrono::seconds>(SteadyClock::now().time_since_epoch() - began);
    return StorageError{u"The disk has not finished a write for %1 s: check it; writes are refused until then."_s.arg(
        qint64(time.count()))};
}

std::optional<StorageError> DiskHealth::error() const
{
    if (auto error = errorIfHanging())
        return error;
    const std::lock_guard lock(m_mutex);
    return m_error;
}

bool DiskHealth::watch()
{
    const auto now = SteadyClock::now();
    const SteadyClock::duration began = m_operationBegan;
    m_watchedTime += std::min(now - std::exchange(m_watchedAt, now), maxWatchInterval);
    if (began != std::exchange(m_watchedOperation, began) || began == SteadyClock::duration())
        m_watchedTime = {};
    if (m_watchedTime >= hangsAfter && m_hangingOperation.exchange(began) != began) {
        if (const auto hanging = errorIfHanging())
            qCWarning(lcStorage, "%ls", qUtf16Printable(hanging->sentence));
    }
    if (m_hasFailed.exchange(false))
        m_unhealthyUntil = now + probeInterval;
    return now >= m_unhealthyUntil && !error();
}

} // namespace nesoi
