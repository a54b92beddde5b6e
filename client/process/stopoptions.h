// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <array>
#include <chrono>
#include <csignal>
#include <string_view>

namespace nesoi::client
{

struct NamedSignal {
    std::string_view name; ///< Without "SIG"
    int number = 0;
};

/// The signals with which programs are told to stop. The first one is the default.
inline constexpr std::array<NamedSignal, 7> stopSignals{{{"TERM", SIGTERM},
                                                         {"INT", SIGINT},
                                                         {"QUIT", SIGQUIT},
                                                         {"HUP", SIGHUP},
                                                         {"USR1", SIGUSR1},
                                                         {"USR2", SIGUSR2},
                                                         {"WINCH", SIGWINCH}}};

/// How `nesoi run` stops its program.
struct StopOptions {
    static constexpr std::chrono::seconds defaultTimeout{30}; ///< It does not apply when `nesoi` itself is stopped.

    NamedSignal signal = stopSignals.front();
    double timeout = 0; ///< Seconds from the signal to the kill; 0 if the option is missing

    [[nodiscard]] std::chrono::milliseconds timeoutOrDefault() const
    {
        const auto given = std::chrono::ceil<std::chrono::milliseconds>(std::chrono::duration<double>(timeout));
        return timeout > 0 ? given : defaultTimeout;
    }
};

} // namespace nesoi::client
