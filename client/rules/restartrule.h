// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

namespace nesoi
{

/// Decides whether the program starts again when it has exited, and whether its failure may be blamed on its
/// configuration. It has no I/O.
///
/// A program that the user has asked to exit is not blamed, and is not restarted for an earlier change.
class RestartRule
{
public:
    enum class State {
        Waiting, ///< For the configuration
        Running,
        Stopping, ///< From the deletion of the host until all processes have exited
    };

    void programStarted()
    {
        m_state = State::Running;
        m_restarts = false;
        m_isAskedToExit = false;
    }
    /// The running program gets a new configuration. So it has outlived any signal to exit.
    void configurationChanged() { m_isAskedToExit = false; }
    /// The program gets a signal such as SIGINT. It may handle the signal and keep running.
    void askedToExit()
    {
        m_isAskedToExit = true;
        m_restarts = false;
    }
    /// The program has exited, or is being stopped. A restart that is planned still happens.
    void stop() { m_state = State::Stopping; }
    /// Like stop(), but the program starts again.
    void restart()
    {
        stop();
        m_restarts = true;
    }
    void cancelRestart() { m_restarts = false; }

    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] bool isRunning() const { return m_state == State::Running; }
    /// Returns whether an exit or a failing health check counts against the configuration.
    [[nodiscard]] bool blamesConfiguration() const { return isRunning() && !m_isAskedToExit; }
    /// Returns whether the program starts again when all its processes have exited.
    [[nodiscard]] bool restarts() const { return m_restarts; }

private:
    State m_state = State::Waiting;
    bool m_restarts = false;
    bool m_isAskedToExit = false; ///< The program has got a signal such as SIGINT since its last change.
};

} // namespace nesoi
