// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"
#include "common/api/signin/contextfile.h"
#include "common/api/signin/loginflow.h"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace nesoi::client
{

/// The nodes of a cluster, and the credentials for them. It has at most one of tokenFile, tokenCommand, token and
/// Login::idToken.
struct Context {
    std::vector<std::string> nodes;
    std::string certificates; ///< An absolute path, or empty
    std::string certificateText; ///< Takes the place of that file
    std::string tokenFile; ///< An absolute path, or empty
    std::string tokenCommand;
    std::string token;
    std::string tokenName;
    Login login;

    [[nodiscard]] static Context of(const ContextFile &file);
    /// Returns whether all these URLs are nodes of the context. No other nodes may get its credentials.
    [[nodiscard]] bool hasNodes(const std::vector<std::string> &urls) const;
    void forgetCredentials();
};

/// The content of the user's settings file.
struct ClientSettings {
    std::string current; ///< The name of a context, or empty
    std::map<std::string, Context> contexts;
};

/// Returns empty settings if this user has no settings file. Refuses a file to which other users have access.
Result<ClientSettings, Error> readSettings();

/// Reads the settings, lets a function change them, and replaces the file in one step unless the function fails.
/// Other processes wait in the meantime, and so do signals.
std::optional<Error> changeSettings(const std::function<std::optional<Error>(ClientSettings &)> &change);

Error unknownContext(const std::string &name);

} // namespace nesoi::client
