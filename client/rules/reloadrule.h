// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <chrono>
#include <optional>

namespace nesoi::client
{

/// Decides whether a failed reload command says anything about the files, and when to repeat it. It has no I/O and no
/// clock.
///
/// No reload succeeds while the service is down. So failures are excused while it may be starting: at first, and with
/// the old files after a version that may have brought it down.
class ReloadRule
{
public:
    using Time = std::chrono::steady_clock::time_point;
    using Duration = std::chrono::steady_clock::duration;

    struct Options {
        bool interrupts = false; ///< The command is a restart, which needs no running service.
        bool hasChecks = false;
        Duration fallback{}; ///< 0 if `nesoi run` would see the exit of the program, or without --fallback
    };
    enum class Retry {
        Skip,
        Run,
        Reexamine, ///< The command may work again, so a failure is a reason to try the old files once more.
    };

    explicit ReloadRule(Options options)
        : m_options(options)
    {
    }

    /// isOwed: the command follows at once.
    void expectStart(bool isOwed, Time now);
    void processCheck(bool isHealthy, Time now);

    void commandStarted(Time now) { m_isExcused = now < m_startEnd; }
    /// Returns whether the service has just come up with the old files.
    [[nodiscard]] bool succeed();
    /// Returns whether the failure is excused. hasOldFiles: a new version has failed just before.
    [[nodiscard]] bool fail(bool hasOldFiles, Time now);

    /// Call it after each command and each retry(). isNeeded: something new is still not loaded.
    void scheduleRetry(bool isNeeded, Time now);
    [[nodiscard]] std::optional<Time> retryAt() const { return m_retryAt; }
    /// Call it at retryAt().
    [[nodiscard]] Retry retry();
    /// Returns whether a failure without an excuse has outlasted the first retries.
    [[nodiscard]] bool keepsFailing() const { return m_hasFailed && m_retries >= (m_options.interrupts ? 1 : 2); }

private:
    enum class Health {
        Unknown, ///< The health check fails, or there is none.
        Recovered, ///< It has begun to pass since the last retry.
        Healthy,
    };

    Options m_options;
    Time m_startEnd; ///< Until then, the service may be starting.
    bool m_isExcused = false; ///< The last command has begun before that.
    bool m_awaitsRecovery = false; ///< That start is with the old files.
    Health m_health = Health::Unknown;
    int m_retries = 0;
    bool m_hasFailed = false; ///< A command has failed without an excuse, and something is still not loaded.
    std::optional<Time> m_retryAt;
};

} // namespace nesoi::client
