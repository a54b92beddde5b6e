// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/member.h"

#include <QByteArray>

#include <deque>
#include <functional>
#include <map>

namespace nesoi
{

/// Lets the leader reserve a path for one member, until that member has built its write on the latest version
/// (docs/internals/replication.md#turns). Other conditional writes of the path wait, and continue in the order of their
/// arrival.
///
/// Turns only prevent starvation. No verdict depends on them.
class WriteTurns
{
public:
    /// A turn ends after this time without a call, because its member may have failed.
    static constexpr MonotonicMs duration = 1000;

    /// Returns whether a member other than this caller has the turn. caller: WriteCall::Condition::caller, or 0.
    [[nodiscard]] bool blocks(const QByteArray &path, quint64 caller) const;
    [[nodiscard]] bool isEmpty() const { return m_turns.empty(); }

    /// Begins or prolongs the turn of a caller, unless another one has it.
    void take(const QByteArray &path, quint64 caller, MonotonicMs now);
    /// Prolongs the turn of a caller, if it still has it.
    void prolong(const QByteArray &path, quint64 caller, MonotonicMs now);
    /// Ends the turn of a caller, if it has it. Resumes the waiting writes until one of them takes the turn.
    void end(const QByteArray &path, quint64 caller);
    /// Adds a write that blocks() has stopped. resume: called once, when the path is free.
    void wait(const QByteArray &path, std::function<void()> resume);
    void tick(MonotonicMs now);

private:
    struct Turn {
        quint64 caller = 0; ///< 0 only during end().
        MonotonicMs until = 0;
        std::deque<std::function<void()>> waiting{};
    };

    std::map<QByteArray, Turn> m_turns; ///< By path.
};

} // namespace nesoi
