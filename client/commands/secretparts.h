// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "commands/common/command.h"
#include "result.h"

#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <vector>

// What the commands for secrets share.

namespace nesoi::client
{

inline constexpr const char *secretValueAdvice
    = "The value of a secret comes from the standard input, because other users can see a command line. "
      "`nesoi help secret` lists the commands, and --help lists their options.";

/// acceptsApplication: the argument is optional, and can also be the path of an application.
Option secretNameArgument(std::string &name, bool acceptsApplication = false);

Option exactOption(bool &isExact);

/// For Option::checkValue
std::string checkSecretVersionOrLatest(const std::string &value);

/// Refuses --token-file and --ca if they have read the standard input.
std::optional<Error> checkSecretInput(const CommonOptions &common);

/// Reads a value from the standard input, and stores it as a new version. Returns the node's description of the
/// version, or reports why there is none and returns the exit code.
Result<ConfigValue, int> storeSecretFromInput(CommonOptions &common, const std::string &name, bool isExact);

/// Like sendAndWait(), but goes on to the next node after a 404. A node may lack a secret because it is behind.
HttpResponse sendToNodeWithSecret(Nodes &nodes, const HttpRequest &request);

/// The applications of which a node says that their instances have another version of a secret than the pinned one.
struct OldSecretUses {
    explicit OldSecretUses(const ConfigValue &secret);

    std::set<std::string> running;
    std::set<std::string> unconfirmed;
};

/// The hosts that have, or may have, another version of a secret than their application pins.
struct OldSecretHosts {
    /// If the hosts cannot be read, the uses decide, and "its instances" stands for the names.
    OldSecretHosts(Nodes &nodes, std::string secret, std::string path, const OldSecretUses &uses);

    [[nodiscard]] bool isEmpty() const { return running.empty() && unconfirmed.empty(); }
    void warn() const;

    std::string name;
    std::string application;
    std::vector<std::string> running;
    std::vector<std::string> unconfirmed;
};

} // namespace nesoi::client
