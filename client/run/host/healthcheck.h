// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/eventloop.h"
#include "process/backgroundcommand.h"

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace nesoi::client
{

/// Runs the health check of a program: first --check, and then --check-command. Without either, it always passes.
class HealthCheck
{
public:
    struct Options {
        std::string url; ///< With http, https or tcp; may be empty
        std::vector<std::string> command; ///< May be empty

        [[nodiscard]] bool isEmpty() const { return url.empty() && command.empty(); }
    };
    struct Fault {
        std::string sentence; ///< For the log
        std::string detail; ///< For the nodes, so it has neither the URL nor any output
        bool isResponse = false; ///< The program has sent an HTTP status, so it is running.
    };
    /// Gets nothing after a success.
    using Done = std::function<void(const std::optional<Fault> &failure)>;

    /// timeout: for the request, and again for the command.
    HealthCheck(EventLoop &loop, Options options, std::chrono::milliseconds timeout, Done done);

    /// Sets the additional environment variables of the command.
    void setVariables(std::vector<std::string> variables) { m_variables = std::move(variables); }
    void start();
    void cancel();
    /// Handles SIGCHLD.
    void collectResult() { m_command.collectResult(); }

private:
    void processResponse(const HttpResponse &response);
    void startCommand();

    Options m_options;
    std::chrono::milliseconds m_timeout;
    Done m_done;
    std::vector<std::string> m_variables;
    HttpTransfer m_request;
    BackgroundCommand m_command;
};

} // namespace nesoi::client
