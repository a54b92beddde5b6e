// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <array>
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
    NamedSignal signal = stopSignals.front();
    double timeout = 0; ///< Seconds from the signal to the kill; 0 if the option is missing
};

} // namespace nesoi::client
