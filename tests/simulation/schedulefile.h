// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "simulation.h"

#include <QByteArray>

#include <optional>

namespace nesoi::simulation
{

/// Returns a scenario with a schedule as text: one line for each parameter, and one for each fault.
[[nodiscard]] QByteArray toScheduleFile(const Scenario &scenario);
/// Returns nothing if a line is not valid. Lines that begin with # are comments.
[[nodiscard]] std::optional<Scenario> parseScheduleFile(const QByteArray &text);

/// Returns a failing scenario with a schedule, without the faults that its kind of violation does not need.
[[nodiscard]] Scenario shrink(Scenario scenario);

} // namespace nesoi::simulation
