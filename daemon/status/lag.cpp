// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "status/lag.h"

#include <utility>

namespace nesoi
{

bool Lag::isInTurns(const ReportedVersions &versions, const Record &application)
{
    // An instance finishes its trial although a newer version is stored.
    const std::optional<TurnState> turn = versions.turnFor(application);
    return turn ? turn != TurnState::Held : versions.turnState == TurnState::Trying;
}

void Lag::update(const Record &application, qint64 candidate, const InstanceIndex::Groups &groups, qint64 now)
{
    const qint64 version = application.time.toMicroseconds();
    const std::map<qint64, Backlog> last = std::exchange(m_backlogs, {});
    qint64 passed = 0;
    for (const auto &[versions, hosts] : groups) {
        passed += versions.used == version ? std::ssize(hosts) : 0;
        // A hold has its own entry, and the write that ends it needs its time.
        const bool isHeld = versions.turnState == TurnState::Held || versions.lateState == LateState::HeldBack
            || (versions.refused > versions.used && !versions.lateState);
        if (isHeld || versions.compareWith(&application, candidate) != VersionStatus::Outdated)
            continue;
        const auto known = last.find(versions.used);
        m_backlogs[versions.used] = known != last.end() ? known->second : Backlog{version, now};
    }
    if (std::exchange(m_version, version) != version || passed > m_passed) {
        m_passed = passed;
        m_progressAt = now;
    }
}

std::optional<Lag::Backlog> Lag::backlogOf(qint64 used) const
{
    const auto found = m_backlogs.find(used);
    return found != m_backlogs.end() && found->second.version != m_version ? std::optional(found->second)
                                                                           : std::nullopt;
}

} // namespace nesoi
