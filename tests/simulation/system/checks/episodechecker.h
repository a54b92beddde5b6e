// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "system/model/systemworld.h"

namespace nesoi::simulation
{

/// What the checkers of a run with episodes have in common. They judge by the SystemWorld.
class EpisodeChecker : public SystemObserver
{
public:
    EpisodeChecker(const SystemWorld &world, SystemVerdict &verdict)
        : m_world(world)
        , m_verdict(verdict)
    {
    }

protected:
    void count(Check check, const QByteArray &text) { ++m_verdict.cases[checkNames.at(size_t(check)) + (": " + text)]; }

    void violated(Check check, const Machine &machine, const QByteArray &text)
    {
        violated(check, machine.host.name().toByteArray() + ' ' + text);
    }

    void violated(Check check, const QByteArray &sentence)
    {
        if (m_verdict.violations.emplace(check, "at " + inSeconds(m_world.now()) + ", " + sentence).second)
            m_world.trace.add(TraceLog::noNode, [&] { return "VIOLATION: " + sentence; });
    }

    const SystemWorld &m_world;

private:
    SystemVerdict &m_verdict;
};

/// Checks that no successful job runs twice.
class JobChecker final : public EpisodeChecker
{
public:
    using EpisodeChecker::EpisodeChecker;

    void started(const Machine &machine) override
    {
        if (!m_world.script.isJob())
            return;
        count(Check::Jobs, "a job starts");
        if (machine.succeededAt >= machine.runsSince)
            violated(Check::Jobs, machine, "runs a successful job again");
    }
};

} // namespace nesoi::simulation
