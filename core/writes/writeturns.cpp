// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "writes/writeturns.h"

#include <utility>
#include <vector>

namespace nesoi
{

bool WriteTurns::blocks(const QByteArray &path, quint64 caller) const
{
    const auto turn = m_turns.find(path);
    return turn != m_turns.end() && turn->second.caller != 0 && turn->second.caller != caller;
}

void WriteTurns::take(const QByteArray &path, quint64 caller, MonotonicMs now)
{
    if (Turn &turn = m_turns[path]; turn.caller == 0)
        turn.caller = caller;
    prolong(path, caller, now);
}

void WriteTurns::prolong(const QByteArray &path, quint64 caller, MonotonicMs now)
{
    if (const auto turn = m_turns.find(path); turn != m_turns.end() && turn->second.caller == caller)
        turn->second.until = now + duration;
}

void WriteTurns::end(const QByteArray &path, quint64 caller)
{
    const auto found = m_turns.find(path);
    if (found == m_turns.end() || found->second.caller != caller)
        return;
    Turn &turn = found->second;
    for (turn.caller = 0; turn.caller == 0 && !turn.waiting.empty();) {
        const std::function<void()> resume = std::move(turn.waiting.front());
        turn.waiting.pop_front();
        resume();
    }
    if (turn.caller == 0)
        m_turns.erase(found);
}

void WriteTurns::wait(const QByteArray &path, std::function<void()> resume)
{
    m_turns.at(path).waiting.push_back(std::move(resume));
}

void WriteTurns::tick(MonotonicMs now)
{
    std::vector<std::pair<QByteArray, quint64>> over;
    for (const auto &[path, turn] : m_turns) {
        if (now >= turn.until)
            over.emplace_back(path, turn.caller);
    }
    for (const auto &[path, caller] : over)
        end(path, caller);
}

} // namespace nesoi
