// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "stopsignals.h"

#include <array>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdint>

#include <sys/eventfd.h>
#include <unistd.h>

namespace nesoi
{

namespace
{

constexpr std::array stopSignals{SIGTERM, SIGINT};
constexpr int terminalCheckMs = 500;
constexpr int maxHangUpDelayMs = 5000; ///< Between the end of a terminal and its SIGHUP, in either order.

// Global, because a signal handler has no argument for it.
volatile std::sig_atomic_t wakeUp = -1; ///< An eventfd.
std::atomic_flag wasAsked; ///< Two threads may receive signals at the same time.
std::atomic_flag wantsReload;

/// Async-signal-safe, as every signal handler must be.
void onSignal(int number)
{
    const int savedErrno = errno;
    if (number == SIGHUP)
        wantsReload.test_and_set();
    else if (wasAsked.test_and_set())
        _exit(128 + number);
    const std::uint64_t one = 1;
    [[maybe_unused]] const ssize_t written = ::write(wakeUp, &one, sizeof one);
    errno = savedErrno;
}

int openWakeUp()
{
    wasAsked.clear();
    wakeUp = ::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    return wakeUp;
}

void setHandler(void (*handler)(int))
{
    struct sigaction action = {};
    action.sa_handler = handler;
    action.sa_flags = SA_RESTART;
    for (const int number : stopSignals)
        sigaction(number, &action, nullptr);
}

} // namespace

StopSignals::StopSignals()
    : m_notifier(openWakeUp(), QSocketNotifier::Read)
{
    connect(&m_notifier, &QSocketNotifier::activated, this, &StopSignals::forward);
    setHandler(onSignal);
    if (std::signal(SIGHUP, onSignal) != SIG_IGN) {
        connect(&m_terminalTimer, &QTimer::timeout, this, &StopSignals::checkTerminal);
        m_terminalTimer.start(terminalCheckMs);
        checkTerminal();
    }
}

StopSignals::~StopSignals()
{
    setHandler(SIG_DFL);
    std::signal(SIGHUP, SIG_IGN);
    m_notifier.setEnabled(false);
    ::close(wakeUp);
}

void StopSignals::forward()
{
    std::uint64_t count = 0;
    [[maybe_unused]] const ssize_t read = ::read(wakeUp, &count, sizeof count);
    if (wantsReload.test()) {
        wantsReload.clear();
        m_recentHangUp.setRemainingTime(maxHangUpDelayMs);
        Q_EMIT reloadRequested();
    }
    if (wasAsked.test()) {
        m_notifier.setEnabled(false);
        Q_EMIT stopRequested();
    }
}

/// Requests a shutdown if the terminal ends together with a SIGHUP. The sender says nothing, because the shell passes
/// the signal on. The end alone is not enough either: after `disown`, the node must go on.
void StopSignals::checkTerminal()
{
    if (isatty(STDIN_FILENO) != 0)
        m_recentTerminal.setRemainingTime(maxHangUpDelayMs);
    else if (!m_recentHangUp.hasExpired())
        Q_EMIT stopRequested();
    else if (m_recentTerminal.hasExpired())
        m_terminalTimer.stop();
}

} // namespace nesoi
