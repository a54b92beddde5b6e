// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QElapsedTimer>
#include <QEventLoop>
#include <QTimer>

#include <functional>
#include <stdexcept>

namespace nesoi
{

/// Runs the event loop until the condition is true. Returns the time that this took, in ms, and throws after the
/// timeout. QTest::qWaitFor() would slow the console down, because it sleeps.
inline double waitUntil(const std::function<bool()> &condition, int timeoutMs = 100'000)
{
    QElapsedTimer clock;
    clock.start();
    QEventLoop loop;
    QTimer checks;
    QObject::connect(&checks, &QTimer::timeout, &loop, [&] {
        if (condition())
            loop.exit(0);
        else if (clock.hasExpired(timeoutMs))
            loop.exit(1);
    });
    checks.start(1);
    if (loop.exec() != 0)
        throw std::runtime_error("The console has not finished in time.");
    return static_cast<double>(clock.elapsed());
}

} // namespace nesoi
