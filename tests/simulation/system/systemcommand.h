// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "mutant.h"

#include <QCommandLineParser>

namespace nesoi::simulation
{

enum ExitCode { Fine = 0, Violated = 1, BadUsage = 2 };

/// Writes to the standard output at once.
void print(const QByteArray &text);

/// Returns --system, and the options that only it has.
[[nodiscard]] QList<QCommandLineOption> systemOptions();
/// Carries out `nesoi-sim --system`.
[[nodiscard]] ExitCode simulateSystem(const QCommandLineParser &parser, Mutant mutant);

} // namespace nesoi::simulation
