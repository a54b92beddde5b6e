// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <string>

namespace nesoi
{

/// Returns why a test with these needs cannot run, or an empty text. Spaces separate the names.
[[nodiscard]] std::string findSkipReason(const std::string &needs);

} // namespace nesoi

/// Declares the needs of a test function, or in initTestCase() those of its class. tests/support/needs.py lists them.
#define NEEDS(names)                                                                                                   \
    do {                                                                                                               \
        static const std::string skipReason = nesoi::findSkipReason(names);                                            \
        if (!skipReason.empty())                                                                                       \
            QSKIP(skipReason.c_str());                                                                                 \
    } while (false)
