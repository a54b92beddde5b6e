// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/progress.h"
#include "base/output.h"

#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <utility>

namespace nesoi::client
{

namespace
{

constexpr std::chrono::milliseconds terminalInterval{200};
constexpr std::chrono::milliseconds logInterval{10'000};

} // namespace

Progress::Progress()
    : m_isTerminal(isatty(STDERR_FILENO) != 0)
    , m_due(std::chrono::steady_clock::now() + (m_isTerminal ? terminalInterval : logInterval))
{
}

Progress::~Progress()
{
    clear();
}

void Progress::show(const std::string &state)
{
    const auto now = std::chrono::steady_clock::now();
    if (now < m_due)
        return;
    m_due = now + (m_isTerminal ? terminalInterval : logInterval);
    if (!m_isTerminal) {
        log(state);
        return;
    }
    std::string line = "nesoi: " + printable(state);
    m_width = std::max(m_width, line.size());
    line.resize(m_width, ' ');
    std::fputs(('\r' + line).c_str(), stderr);
}

void Progress::clear()
{
    if (m_width > 0)
        std::fputs(('\r' + std::string(std::exchange(m_width, 0), ' ') + '\r').c_str(), stderr);
}

std::string megabytes(std::uint64_t bytes)
{
    return std::to_string((bytes + 500'000) / 1'000'000) + " MB";
}

} // namespace nesoi::client
