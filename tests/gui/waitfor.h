// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "../patience.h"

#include <QTest>

#include <functional>

namespace nesoi
{

/// Processes events until the condition is true. Returns false if it is still false after testPatienceMs.
[[nodiscard]] inline bool waitFor(const std::function<bool()> &condition)
{
    return QTest::qWaitFor(condition, testPatienceMs);
}

} // namespace nesoi
