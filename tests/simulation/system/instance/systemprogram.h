// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "random.h"
#include "system/model/systemworld.h"

#include <optional>

namespace nesoi::simulation
{

/// The child of `nesoi run`. It decides when the program is ready and when it exits, and notes that in the Machine.
class SystemProgram
{
public:
    SystemProgram(SystemWorld &world, Machine &machine);

    void start(const Machine::Configs &configs);
    /// The program gets SIGTERM after this time.
    void terminateAfter(VirtualTime delay);
    /// Returns the exit code if the program has exited just now.
    [[nodiscard]] std::optional<int> tick();
    void kill();

    [[nodiscard]] bool isRunning() const { return m_machine.readyAt.has_value(); }

private:
    [[nodiscard]] VirtualTime drawStartTime();
    [[nodiscard]] VirtualTime endOfWork() const;
    [[nodiscard]] std::optional<int> exitCode() const;

    SystemWorld &m_world;
    Machine &m_machine;
    Random m_random;
    VirtualTime m_finishesAt = farAhead;
    VirtualTime m_terminatedAt = farAhead;
    VirtualTime m_stopTime = 0; ///< What the program needs after that
};

} // namespace nesoi::simulation
