// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/exitcode.h"
#include "commands/common/command.h"
#include "net/nodes.h"

#include <cstddef>
#include <optional>
#include <string>

namespace nesoi::client
{

inline constexpr std::size_t heldBytes = 1U << 20U; ///< Of a large response, this much is collected before it is used.

/// Sends the requests of a command one after the other, and prints warnings and refusals.
class Requester
{
public:
    explicit Requester(CommonOptions &common)
        : m_common(common)
    {
    }

    /// Returns the body of the response, or prints why there is none. accepts404: that status is a success, too.
    std::optional<std::string> send(HttpRequest request, bool accepts404 = false);
    std::optional<std::string> read(const std::string &path) { return send(commandRequest("GET", path)); }
    /// Returns the current version of a resource, or a JSON null if it does not exist and that is accepted.
    std::optional<ConfigValue> readDocument(const std::string &path, bool accepts404 = false);
    /// Like readDocument(), but it also accepts a stale node, because no write depends on the result.
    std::optional<ConfigValue> readJson(const std::string &path, bool accepts404 = false);
    /// Like send(), and asks for --copies.
    std::optional<std::string> write(const std::string &method, const std::string &path, std::string body = {});

    /// Prints a response of any size, and returns the exit code. Up to maxHeld bytes are printed only when all have
    /// arrived, so that another node can take over. Larger ones are printed while they arrive, and as they are.
    int printResponse(const std::string &path, std::size_t maxHeld, bool indents);

    /// Returns the exit code that follows from the last request.
    [[nodiscard]] int exitCode() const { return m_exitCode; }
    /// Returns the status of the last response, or 0 if there was none.
    [[nodiscard]] long status() const { return m_status; }
    [[nodiscard]] const std::string &etag() const { return m_etag; } ///< Of the last response
    /// Returns the loop, for requests whose responses the caller judges itself.
    EventLoop &loop() { return m_loop; }

private:
    std::optional<ConfigValue> parse(const std::optional<std::string> &text);

    CommonOptions &m_common;
    EventLoop m_loop;
    ExitCode m_exitCode = Success;
    long m_status = 0;
    std::string m_etag;
};

} // namespace nesoi::client
