// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "commands/common/command.h"

#include <initializer_list>
#include <optional>
#include <string>
#include <vector>

namespace nesoi::client
{

/// Checks the URLs of nodes, and removes the slashes at their ends. HOST:PORT stays as it is.
std::optional<Error> normalizeNodeUrls(std::vector<std::string> &urls);

/// Makes a URL of each HOST:PORT. A token leaves this machine without TLS only if the user has written http://.
void addMissingSchemes(CommonOptions &common, bool hasToken);

/// Completes the options for the nodes: first from the variables, and then from a context. A context is used only for
/// its own nodes.
std::optional<Error> chooseNodes(CommonOptions &common);

/// Reads the files of --token-file and --ca. Call it after chooseNodes().
/// Also runs the --token-command for the first time.
std::optional<Error> openCredentialFiles(CommonOptions &common);

std::optional<Error> checkTokenName(const Nodes &nodes);

/// Warns of each of these variables that is set, because it takes precedence over the current context.
void warnOfVariables(std::initializer_list<const char *> names);

/// Returns whether a path names a regular file, and will still do so later.
bool canBeReadAgain(const std::string &path);

/// Replaces the path in an option by an absolute one, which a context can remember. Refuses pipes, and files that
/// cannot be read. Keeps an empty path.
std::optional<Error> makeLastingPath(const std::string &option, std::string &path);

} // namespace nesoi::client
