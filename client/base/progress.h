// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>

namespace nesoi::client
{

/// Shows on the standard error output how far long work is. Short work shows nothing.
///
/// A terminal gets one line that changes. Anything else gets a new line every ten seconds.
class Progress
{
public:
    Progress();
    ~Progress();
    Progress(const Progress &) = delete;
    Progress &operator=(const Progress &) = delete;

    /// state: such as "writing, 40%". It can be called as often as the state changes.
    void show(const std::string &state);
    /// Removes the line from a terminal. Call this before other output.
    void clear();

private:
    bool m_isTerminal;
    std::chrono::steady_clock::time_point m_due; ///< When the next state is shown
    std::size_t m_width = 0; ///< Of the line that the terminal shows
};

/// Returns a size such as "17 MB".
std::string megabytes(std::uint64_t bytes);

} // namespace nesoi::client
