// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "system/instance/systemprogram.h"

#include <algorithm>
#include <csignal>

namespace nesoi::simulation
{

SystemProgram::SystemProgram(SystemWorld &world, Machine &machine)
    : m_world(world)
    , m_machine(machine)
    , m_random(world.scenario.seed * 100 + machine.number)
{
}

void SystemProgram::start(const Machine::Configs &configs)
{
    m_machine.configs = configs;
    m_machine.code = m_machine.installedCode;
    m_machine.keepsConnection = false;
    m_machine.readyAt = m_world.now() + drawStartTime();
    m_finishesAt = endOfWork();
    for (const VirtualTime time : {m_world.now(), *m_machine.readyAt, m_finishesAt})
        m_world.expectChange(time);
    for (const size_t config : configs) {
        if (m_world.isFlawed(config))
            m_world.expectChange(*m_machine.readyAt + m_world.script.configs[config].flawDelay);
    }
    m_world.log(m_machine, [&] {
        return "starts with shop " + QByteArray::number(configs[Script::Shop]) + " and flags "
            + QByteArray::number(configs[Script::Flags]) + ", and needs "
            + inSeconds(*m_machine.readyAt - m_world.now());
    });
    m_world.notify(&SystemObserver::started, m_machine);
}

/// In episodes, the jitter depends only on the machine and the minute. So an additional start in one run does not
/// change the later ones.
VirtualTime SystemProgram::drawStartTime()
{
    Random ofMinute(Random(m_random).next() + quint64(m_world.now() / minute));
    Random &random = m_world.script.episodes.empty() ? m_random : ofMinute;
    return m_world.startTime * random.between(100 - Script::jitterPercent, 100 + Script::jitterPercent) / 100;
}

/// Each worker recycles itself at its own fixed times. Otherwise one additional start would decide for the rest of the
/// run whether the workers are down together.
VirtualTime SystemProgram::endOfWork() const
{
    const Script &script = m_world.script;
    const VirtualTime earliest = *m_machine.readyAt + script.workTime;
    if (script.program != Script::Program::Worker)
        return script.isJob() ? earliest : farAhead;
    const VirtualTime offset = Random(m_random).between(0, script.period);
    return script.nextPeriod(earliest + offset) - offset;
}

void SystemProgram::terminateAfter(VirtualTime delay)
{
    m_terminatedAt = m_world.now() + delay;
    m_stopTime = m_terminatedAt < *m_machine.readyAt ? 0 : m_world.script.stopTime;
    for (const VirtualTime time : {m_terminatedAt, m_terminatedAt + std::min(m_stopTime, Script::maxStopTime)})
        m_world.expectChange(time);
}

std::optional<int> SystemProgram::tick()
{
    if (!isRunning())
        return std::nullopt;
    m_machine.isStopping = m_world.now() >= m_terminatedAt;
    const std::optional<int> code = exitCode();
    if (!code)
        return std::nullopt;
    if (code == 0 && !m_machine.isStopping)
        m_machine.succeededAt = m_world.now();
    m_world.log(m_machine, [&] { return "exits with " + QByteArray::number(*code); });
    m_world.notify(&SystemObserver::exits, m_machine);
    kill();
    return code;
}

std::optional<int> SystemProgram::exitCode() const
{
    if (!m_machine.isStopping && m_world.crashes(m_machine))
        return 1;
    if (!m_machine.isStopping)
        return m_world.now() >= m_finishesAt ? std::optional(0) : std::nullopt;
    if (m_stopTime == 0)
        return 128 + SIGTERM;
    if (m_world.now() < m_terminatedAt + std::min(m_stopTime, Script::maxStopTime))
        return std::nullopt;
    return m_stopTime > Script::maxStopTime ? 128 + SIGKILL : 0;
}

void SystemProgram::kill()
{
    m_world.expectChange(m_world.now());
    m_machine.readyAt.reset();
    m_machine.isStopping = false;
    m_terminatedAt = farAhead;
}

} // namespace nesoi::simulation
