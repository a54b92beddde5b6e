// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/eventloop.h"
#include "process/processtree.h"

#include <functional>
#include <optional>
#include <string>

namespace nesoi::client
{

/// Tells the program of a change by a signal. Waits for its handler, because the signal would end a program that is
/// still starting.
class ChangeSignal
{
public:
    /// subject: what changes, such as "configuration". sent: called after each signal.
    ChangeSignal(EventLoop &loop, const ProcessTree &tree, int signal, std::string subject, std::function<void()> sent);

    void send();
    /// Drops a signal that waits for a handler.
    void cancel();

    /// Returns whether the last signal can be the reason for this exit code of the program.
    [[nodiscard]] bool mayHaveCaused(int exitCode) const;
    /// From now on, the last signal is no reason for the end of the program.
    void forgetLast() { m_riskEnd = {}; }

private:
    const ProcessTree &m_tree;
    int m_signal;
    std::string m_subject;
    std::function<void()> m_sent;
    Timer m_retry;
    std::optional<Clock::time_point> m_due; ///< Set while the program shows no handler
    Clock::time_point m_riskEnd; ///< Until then, the last signal may end the program.
};

} // namespace nesoi::client
