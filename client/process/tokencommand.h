// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"
#include "net/eventloop.h"

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

namespace nesoi::client
{

/// The shell command of --token-command, and the token that it has printed. A run blocks the caller for up to 30 s.
class TokenCommand
{
public:
    /// The command has this variable. If it calls `nesoi`, that must not start it again.
    static constexpr const char *markerVariable = "NESOI_IN_TOKEN_COMMAND";

    explicit TokenCommand(std::string script)
        : m_script(std::move(script))
    {
    }

    /// Runs the command. If that fails, the previous token stays.
    std::optional<Error> run();
    /// Runs the command first if its JWT expires soon, or if a node has refused the token.
    [[nodiscard]] std::string currentToken(bool isRefused);

private:
    std::string m_script;
    std::string m_token;
    std::optional<std::int64_t> m_renewAt; ///< In seconds since 1970; nothing if the token is no JWT
    Clock::time_point m_nextRun; ///< The earliest time for another run
};

} // namespace nesoi::client
