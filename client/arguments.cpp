// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "arguments.h"
#include "base/apipath.h"
#include "base/output.h"
#include "base/proxy.h"
#include "config/encoding.h"
#include "config/names.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace nesoi
{

namespace
{

std::optional<Error> readNodes(Arguments &arguments)
{
    Nodes &nodes = arguments.nodes;
    if (nodes.urls.empty())
        nodes.urls = {"http://127.0.0.1:6553"};
    for (std::string &url : nodes.urls) {
        const std::size_t scheme = url.starts_with("https://") ? 8 : 7;
        if ((!url.starts_with("http://") && scheme == 7) || url.size() == scheme
            || url.find_first_of("?# ") != std::string::npos)
            return Error{"--node must be a URL such as http://127.0.0.1:6553, not \"" + withoutPassword(url) + "\"."};
        url.erase(url.find_last_not_of('/') + 1);
    }
    for (const auto &[option, path, file] : {std::tuple("--token-file", arguments.tokenFile, &nodes.tokenFile),
                                             std::tuple("--ca", arguments.certificates, &nodes.certificates)}) {
        if (const std::optional<Error> problem = path.empty() ? std::nullopt : file->open(path))
            return Error{std::string(option) + ": " + problem->text};
    }
    return std::nullopt;
}

std::optional<Error> readPaths(const Arguments &arguments)
{
    std::vector<std::string> paths = arguments.paths;
    if (!arguments.path.empty())
        paths.push_back(arguments.path);
    for (const std::string &path : paths) {
        const bool isPrintable = std::all_of(path.begin(), path.end(), [](char c) { return c > ' ' && c < 0x7f; });
        if (!path.starts_with('/') || !isPrintable)
            return Error{"The path must begin with a slash, such as /app/shop, not \"" + path + "\"."};
    }
    return std::nullopt;
}

/// Checks the arguments of put, edit, restore and rollout.
std::optional<Error> checkFileArguments(const std::string &command, const Arguments &arguments)
{
    const std::string &path = arguments.path;
    const bool isApplication
        = matchesPath(path, {"/app/*", "/app/*/config", "/app/*/schema"}) && isName(nameInPath(path));
    if (command == "edit" && (!isApplication || path.find('?') != std::string::npos))
        return Error{"edit needs an application, such as /app/shop, not \"" + path + "\"."};
    if (!arguments.nodes.copies.empty() && hasParameter(path, "copies"))
        return Error{"Use either --copies or ?copies= in the path, not both."};
    const bool readsInput = (command == "put" && arguments.file == "-") || arguments.rolloutFile == "-";
    if (readsInput && (arguments.tokenFile == "-" || arguments.certificates == "-"))
        return Error{"The standard input can be read only once: name a FILE."};
    if (command == "restore" && arguments.file == "-" && (arguments.tokenFile == "-" || arguments.certificates == "-"))
        return Error{"The standard input can be read only once: name a BACKUP."};
    if (arguments.format.empty())
        return std::nullopt;
    if (!parseFormat(arguments.format))
        return Error{"--format must be " + formatNames() + ", not \"" + arguments.format + "\"."};
    if (isSchemaPath(path) || (command == "put" && (!isConfigPath(path) || hasParameter(path, "format"))))
        return Error{"--format needs a path such as /app/shop/config, not \"" + path + "\"."};
    return std::nullopt;
}

/// Removes the blanks at the ends, as HTTP does. A line end would begin another field of the request.
std::optional<Error> readReason(std::string &reason)
{
    constexpr std::size_t maxReasonBytes = 1000;
    reason.erase(reason.find_last_not_of(" \t\r\n") + 1);
    reason.erase(0, reason.find_first_not_of(" \t\r\n"));
    if (!isUtf8(reason) || printable(reason) != reason || reason.size() > maxReasonBytes)
        return Error{"--reason must be one line of UTF-8 without control characters, with at most 1000 bytes."};
    return std::nullopt;
}

/// Checks the path of the commands that need a certain kind of resource. A file stands for its application.
std::optional<Error> readResourcePath(const std::string &command, std::string &path)
{
    const bool needsHost = command == "disable" || command == "enable";
    if (!needsHost && command != "set" && command != "rollout" && command != "history" && command != "undo")
        return std::nullopt;
    if (path.find_first_of("?#") != std::string::npos)
        return Error{command + " needs a path without parameters, such as /app/shop."};
    if (path.size() > 1 && path.ends_with('/'))
        path.pop_back();
    if (matchesPath(path, {"/app/*/config"}) || (command == "rollout" && matchesPath(path, {"/app/*/rollout"})))
        path.erase(path.rfind('/'));
    const bool isApplication = matchesPath(path, {"/app/*"}) && isName(nameInPath(path));
    const std::string given = ", not \"" + path + "\".";
    if (command == "rollout" && !isApplication)
        return Error{"rollout needs an application, such as /app/shop" + given};
    const bool isHost = matchesPath(path, {"/srv/*/*"}) && hasOwnHistory(path);
    if (needsHost && !isHost)
        return Error{command + " needs a host, such as /srv/shop/web1" + given};
    if (command == "set" && !isApplication && !isHost)
        return Error{"set needs an application or a host, such as /app/shop or /srv/shop/web1" + given};
    if (command == "undo" && !hasOwnHistory(path))
        return Error{"undo needs one application, schema, host, web-hook or token, such as /app/shop" + given};
    return std::nullopt;
}

/// Checks the other arguments of set, rollout and undo.
std::optional<Error> readChangeArguments(Arguments &arguments)
{
    for (const std::string &text : arguments.assignmentTexts) {
        Result<Assignment, Error> assignment = Assignment::parse(text);
        if (!assignment)
            return assignment.error();
        arguments.assignments.push_back(*std::move(assignment));
    }
    if (!arguments.version.empty()) {
        const std::optional<std::string> name = versionName(arguments.version);
        if (!name)
            return Error{"VERSION must be one that `nesoi history` shows, not \"" + arguments.version + "\"."};
        arguments.version = *name;
    }
    arguments.rollout.showsSecrets = arguments.showsSecrets;
    arguments.rollout.printsJson = arguments.printsJson;
    return arguments.rollout.label.empty() ? std::nullopt : checkLabels({arguments.rollout.label});
}

/// Checks the arguments of diff and apply.
std::optional<Error> readFolderArguments(Arguments &arguments)
{
    ApplyOptions &apply = arguments.apply;
    apply.printsJson = arguments.printsJson;
    apply.plan.showsSecrets = arguments.showsSecrets;
    if (arguments.rollsOut)
        apply.rollout = arguments.rollout;
    if (!arguments.prunedPrefix)
        return std::nullopt;
    apply.plan.prunedPrefix = parsePrunedPrefix(*arguments.prunedPrefix);
    if (!apply.plan.prunedPrefix)
        return Error{"--prune needs the beginning of paths, such as /app/shop-, or /app/ for all applications, not \""
                     + *arguments.prunedPrefix + "\"."};
    return std::nullopt;
}

} // namespace

std::optional<Error> readArguments(const std::string &command, Arguments &arguments)
{
    if (std::optional<Error> problem = checkLabels(arguments.labels))
        return problem;
    if (!arguments.command.empty() && command != "run" && command != "watch")
        return Error{"Only run and watch have a \"--\" and a command after it."};
    std::optional<Error> problem = readNodes(arguments);
    if (!problem)
        problem = readPaths(arguments);
    if (!problem)
        problem = checkFileArguments(command, arguments);
    if (!problem)
        problem = readReason(arguments.nodes.reason);
    if (!problem)
        problem = readResourcePath(command, arguments.path);
    if (!problem)
        problem = readChangeArguments(arguments);
    if (!problem)
        problem = readFolderArguments(arguments);
    if (!problem && command == "run")
        problem = readRunOptions(arguments.run, arguments.command);
    return problem;
}

} // namespace nesoi
