// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "live/changefeed.h"
#include "live/liveness.h"

#include <condition_variable>
#include <mutex>
#include <stop_token>
#include <thread>

namespace nesoi
{

/// The thread "expiry". It calls ChangeFeed::processExpirations() when it is due.
///
/// Threads: created, stopped and destroyed on the main thread; wake() can be called from any thread.
class ExpiryThread
{
public:
    ExpiryThread(ChangeFeed &feed, Liveness &liveness);

    void start(); ///< After Liveness::start().
    void stop() { m_thread = {}; } ///< Afterwards no host dies.
    void wake(); ///< Calls processExpirations() now.

private:
    void run(const std::stop_token &stop);

    ChangeFeed &m_feed;
    Liveness &m_liveness;
    std::mutex m_mutex; ///< Guards what follows. Not locked during processExpirations().
    std::condition_variable_any m_call;
    bool m_isCalled = false;
    std::jthread m_thread; ///< Destroyed first, which stops it.
};

} // namespace nesoi
