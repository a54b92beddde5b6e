// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "process/changesignal.h"
#include "base/output.h"

#include <utility>

namespace nesoi::client
{

using namespace std::chrono_literals;

namespace
{

/// After this time, a program gets the signal although it shows no handler.
constexpr std::chrono::seconds maxHandlerWait = 10s;

} // namespace

ChangeSignal::ChangeSignal(EventLoop &loop, const ProcessTree &tree, int signal, std::string subject,
                           std::function<void()> sent)
    : m_tree(tree)
    , m_signal(signal)
    , m_subject(std::move(subject))
    , m_sent(std::move(sent))
    , m_retry(loop, [this] { send(); })
{
}

void ChangeSignal::send()
{
    if (!m_tree.sendToHandlers(m_signal)) {
        if (!m_due) {
            log("The " + m_subject
                + " has changed, but the program has no handler for the signal yet. It gets the signal within "
                + std::to_string(maxHandlerWait.count()) + " s.");
            m_due = Clock::now() + maxHandlerWait;
        }
        if (Clock::now() < *m_due) {
            m_retry.start(500ms);
            return;
        }
        m_tree.sendToProgram(m_signal);
    }
    cancel();
    m_riskEnd = Clock::now() + StopOptions::defaultTimeout; // Also with a handler: that of Java exits.
    m_sent();
}

void ChangeSignal::cancel()
{
    m_retry.stop();
    m_due.reset();
}

bool ChangeSignal::mayHaveCaused(int exitCode) const
{
    return exitCode == 128 + m_signal && Clock::now() < m_riskEnd;
}

} // namespace nesoi::client
