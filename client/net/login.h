// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/contexts.h"
#include "net/eventloop.h"

#include <optional>
#include <string>
#include <vector>

namespace nesoi::client
{

/// Signs the user in with the device flow of OAuth (RFC 8628), and waits until the user has confirmed it in a browser.
/// Reads the options in `login`, and sets its other members.
std::optional<Error> signIn(Login &login);

/// Provides the ID token of a context. It renews the token shortly before its end, and shares it with other processes
/// through the settings file. A renewal blocks the caller for up to ten seconds.
class LoginSession
{
public:
    /// urls: the nodes that get the token
    LoginSession(std::string context, std::vector<std::string> urls, Login login);

    [[nodiscard]] std::string currentToken();
    /// Returns what to do if a node refuses the token.
    [[nodiscard]] std::string hint() const;

private:
    [[nodiscard]] Login *findLogin(ClientSettings &settings) const;
    void renew();

    std::string m_context;
    std::vector<std::string> m_urls;
    Login m_login;
    std::optional<Error> m_problem; ///< Of the last renewal
    Clock::time_point m_nextRenewal; ///< The earliest time for another attempt
};

} // namespace nesoi::client
