// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/offer.h"
#include "net/eventloop.h"
#include "process/keeper.h"
#include "run/filetoverify.h"
#include "run/run.h"

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace nesoi
{

/// Runs the command of --verify for one application, in the background.
class Verifier
{
public:
    using Done = std::function<void(std::optional<RefusedVersion>)>;

    /// done: gets nothing if the command has succeeded. start() never calls it itself.
    Verifier(EventLoop &loop, const RunOptions::Application &application, double timeout, Done done);
    ~Verifier();
    Verifier(const Verifier &) = delete;
    Verifier &operator=(const Verifier &) = delete;

    /// Cancels the command in flight, and starts it for this file and these additional variables.
    void start(std::string_view bytes, std::vector<std::string> variables);
    /// Kills the command and its descendants, and removes its file.
    void cancel();

    /// Handles SIGCHLD.
    void collectResult();

private:
    void failAfter(Clock::duration delay, RefusedVersion refusal);
    void finish(std::optional<RefusedVersion> refusal);

    std::vector<std::string> m_command;
    std::chrono::duration<double> m_timeout;
    Done m_done;
    std::optional<FileToVerify> m_file; ///< Not set if the application has no file
    Keeper m_keeper;
    Timer m_failureTimer;
    RefusedVersion m_failure; ///< The result if m_failureTimer expires
};

} // namespace nesoi
