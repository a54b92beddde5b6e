// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "apply/apply.h"
#include "commands/common/command.h"
#include "rollout/rollout.h"

#include <initializer_list>
#include <optional>
#include <string>
#include <vector>

namespace nesoi::client
{

// The options and checks that several commands share.

/// Returns the options that all commands have. They can stand before or after the command.
std::vector<Option> generalOptions(CommonOptions &common);

/// Returns the argument PATH. patterns: as in Completion::words.
Option pathArgument(std::string &path, std::string help, std::vector<std::string> patterns);
/// Returns the arguments that limit an export or a restore.
Option pathsArgument(std::vector<std::string> &paths);

/// Returns the patterns of all resources that a user writes, and these other ones.
std::vector<std::string> resourcePatterns(std::initializer_list<std::string> others = {});
/// Returns the patterns of everything that a user reads.
std::vector<std::string> readablePatterns();

Option reasonOption(CommonOptions &common);
/// Put it after reasonOption(). excludes: as in Option.
Option emergencyOption(CommonOptions &common, std::vector<std::string> excludes = {});
Option copiesOption(CommonOptions &common);
Option showSecretsOption(bool &showsSecrets);
/// Returns --dry-run for a command that writes. The command must end with the exit code of the real one, which
/// checkWrite() tells. CommandLine::run() says that nothing was written.
Option dryRunOption(bool &isDryRun, std::string help = "Only shows what would change");
Option labelsOption(std::vector<std::string> &labels, std::string help);
/// defaultHelp: says what holds without the option. needs: as in Option.
Option formatOption(std::string &format, const std::string &defaultHelp, std::string needs = {});

/// Returns the options that say how a rollout runs. Each of them needs another option.
std::vector<Option> rolloutOptions(CommonOptions &common, RolloutOptions &options, const std::string &needs);
Option retryOption(RolloutOptions &options, const std::string &needs);
Option noWaitOption(RolloutOptions &options, const std::string &needs);
/// Prints a warning if the query of --metric is not limited to the time of the bake.
void warnOfOldSamples(const std::string &query);

/// Returns --reason, --emergency, --copies, --rollout, rolloutOptions() and --no-wait, for a command that changes one
/// application. hasShowSecrets: adds --show-secrets.
std::vector<Option> changeOptions(CommonOptions &common, ChangeOptions &options, bool hasShowSecrets = true);
/// Returns FOLDER, --environment, --prefix, --prune and --strict. The command must call loadEnvironment().
std::vector<Option> folderOptions(ApplyOptions &options);

std::vector<Option> joinOptions(std::initializer_list<std::vector<Option>> groups);

// Functions for Option::checkValue
std::string checkInstanceShare(const std::string &value, int min);
std::string checkNumber(const std::string &value); ///< Accepts the numbers of JSON.

/// Refuses a path with parameters, and removes a slash at its end. A configuration file stands for its application.
std::optional<Error> normalizeResourcePath(const std::string &command, std::string &path);
/// Like normalizeResourcePath(), and refuses all paths but those of an application, its rollout and its proposal. They
/// become the path of the application.
std::optional<Error> normalizeRolloutPath(const std::string &command, std::string &path);
[[nodiscard]] bool namesApplication(const std::string &path);
[[nodiscard]] bool namesHost(const std::string &path);
/// Returns the error "EXPECTATION, not "VALUE".".
Error wrongValue(const std::string &expectation, const std::string &value);

/// Refuses --copies together with the same parameter in the path.
std::optional<Error> checkCopies(const CommonOptions &common, const std::string &path);
/// Refuses the standard input as a file if --token-file or --ca has read it. argument: its name in the help.
std::optional<Error> checkInput(const CommonOptions &common, const std::string &file, const std::string &argument);

} // namespace nesoi::client
