// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

// Each source of a test program includes this first (cmake/NesoiTests.cmake).

#pragma once

#include <QTest>

namespace nesoi
{

/// How long a test waits for a condition. Qt's 5 seconds are too short on a busy machine.
inline constexpr int testPatienceMs = 60'000;

} // namespace nesoi

#undef QTRY_VERIFY
#undef QTRY_VERIFY2
#undef QTRY_COMPARE
#define QTRY_VERIFY(condition) QTRY_VERIFY_WITH_TIMEOUT(condition, nesoi::testPatienceMs)
#define QTRY_VERIFY2(condition, message) QTRY_VERIFY2_WITH_TIMEOUT(condition, message, nesoi::testPatienceMs)
#define QTRY_COMPARE(actual, expected) QTRY_COMPARE_WITH_TIMEOUT(actual, expected, nesoi::testPatienceMs)
