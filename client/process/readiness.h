// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <string>

namespace nesoi::client
{

/// Tells systemd that this process is ready. It does without libsystemd, which the static client cannot link.
class Readiness
{
public:
    /// Takes NOTIFY_SOCKET out of the environment, so that commands do not speak for this process.
    Readiness();

    /// Has an effect only once, and only under systemd.
    void announce();

private:
    std::string m_socket;
};

} // namespace nesoi::client
