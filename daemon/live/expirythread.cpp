// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "live/expirythread.h"

#include <pthread.h>

namespace nesoi
{

namespace
{

/// If this thread is late by this time, the process or the machine was paused.
constexpr std::chrono::seconds pause(2);

} // namespace

ExpiryThread::ExpiryThread(ChangeFeed &feed, Liveness &liveness)
    : m_feed(feed)
    , m_liveness(liveness)
{
}

void ExpiryThread::start()
{
    m_thread = std::jthread([this](const std::stop_token &stop) { run(stop); });
    pthread_setname_np(m_thread.native_handle(), "expiry");
}

void ExpiryThread::wake()
{
    {
        const std::lock_guard lock(m_mutex);
        m_isCalled = true;
    }
    m_call.notify_one();
}

void ExpiryThread::run(const std::stop_token &stop)
{
    const auto isCalled = [this] { return m_isCalled; };
    std::unique_lock lock(m_mutex);
    while (!stop.stop_requested()) {
        m_isCalled = false;
        lock.unlock();
        const auto next = m_feed.processExpirations();
        lock.lock();
        if (!next) {
            m_call.wait(lock, stop, isCalled);
            continue;
        }
        const auto due = std::chrono::steady_clock::now() + *next;
        m_call.wait_until(lock, stop, due, isCalled);
        if (std::chrono::steady_clock::now() > due + pause)
            m_liveness.missedRefreshes();
    }
}

} // namespace nesoi
