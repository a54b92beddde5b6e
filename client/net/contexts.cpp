// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/contexts.h"
#include "base/output.h"
#include "base/regularfile.h"
#include "base/temporaryfile.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <thread>
#include <utility>

namespace nesoi::client
{

namespace
{

constexpr std::size_t maxSettingsBytes = 16U << 20U;
constexpr std::chrono::seconds maxLockWait{15}; ///< Longer than a request to an issuer, during which the lock is held
constexpr std::chrono::milliseconds lockInterval{20};

constexpr std::array contextTexts{std::pair("ca", &Context::certificates),
                                  std::pair("ca_text", &Context::certificateText),
                                  std::pair("token_file", &Context::tokenFile),
                                  std::pair("token", &Context::token),
                                  std::pair("token_command", &Context::tokenCommand),
                                  std::pair("token_name", &Context::tokenName)};
constexpr std::array loginTexts{std::pair("issuer", &Login::issuer),
                                std::pair("issuer_ca", &Login::certificates),
                                std::pair("client_id", &Login::clientId),
                                std::pair("client_secret", &Login::clientSecret),
                                std::pair("scope", &Login::scope),
                                std::pair("token_endpoint", &Login::tokenEndpoint),
                                std::pair("id_token", &Login::idToken),
                                std::pair("refresh_token", &Login::refreshToken),
                                std::pair("secret_method", &Login::secretMethod)};

/// Returns an empty path if no variable names a folder.
std::filesystem::path settingsPath()
{
    for (const auto &[variable, rest] : {std::pair("XDG_CONFIG_HOME", ""), std::pair("HOME", "/.config")}) {
        if (const char *folder = std::getenv(variable); folder != nullptr && *folder == '/')
            return std::string(folder) + rest + "/nesoi/contexts.json";
    }
    return {};
}

Context parseContext(const ConfigValue &object)
{
    Context context;
    for (const ConfigValue &node : object.at("nodes").children)
        context.nodes.push_back(node.text);
    for (const auto &[key, text] : contextTexts)
        context.*text = stringMember(object, key);
    for (const auto &[key, text] : loginTexts)
        context.login.*text = stringMember(object, key);
    context.login.renewAt = std::strtoll(object.at("renew_at").text.c_str(), nullptr, 10);
    return context;
}

ConfigValue contextAsJson(const Context &context)
{
    JsonMembers members;
    for (const auto &[key, text] : contextTexts)
        members[key] = jsonString(context.*text);
    for (const auto &[key, text] : loginTexts)
        members[key] = jsonString(context.login.*text);
    std::erase_if(members, [](const auto &member) { return member.second.text.empty(); });
    if (!context.login.idToken.empty())
        members["renew_at"] = {ConfigValue::Type::Number, std::to_string(context.login.renewAt)};
    members["nodes"] = jsonArray(context.nodes);
    return jsonObject(members);
}

std::optional<Error> writeSettings(const std::filesystem::path &path, const ClientSettings &settings)
{
    JsonMembers contexts;
    for (const auto &[name, context] : settings.contexts)
        contexts[name] = contextAsJson(context);
    const ConfigValue json
        = jsonObject({{"current", jsonString(settings.current)}, {"contexts", jsonObject(contexts)}});
    std::error_code error;
    const std::filesystem::path target = std::filesystem::canonical(path, error); // It may be a symbolic link.
    removeAbandonedFiles((error ? path : target).parent_path());
    const Result<std::string, Error> warning = writeRegularFile(error ? path : target, printIndented(json));
    if (!warning)
        return warning.error();
    if (!warning->empty())
        log("Warning: " + *warning);
    return std::nullopt;
}

/// Returns the descriptor of the locked file. The settings file cannot be locked itself, because it is replaced.
Result<int, Error> lockSettings(const std::filesystem::path &settings)
{
    const std::filesystem::path folder = settings.parent_path();
    std::error_code error;
    std::filesystem::create_directories(folder.parent_path(), error);
    mkdir(folder.c_str(), 0700);
    const std::string path = folder / "contexts.lock";
    const int file = open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (file < 0)
        return writeProblem(path, errno);
    const auto end = std::chrono::steady_clock::now() + maxLockWait;
    while (flock(file, LOCK_EX | LOCK_NB) != 0) {
        if (errno != EWOULDBLOCK || std::chrono::steady_clock::now() >= end) {
            close(file);
            return Error{path + " cannot be locked. Try again when the other nesoi commands have finished."};
        }
        std::this_thread::sleep_for(lockInterval);
    }
    return file;
}

} // namespace

Context Context::of(const ContextFile &file)
{
    Context context;
    context.nodes = file.nodes;
    context.certificateText = file.certificates;
    context.token = file.token;
    context.tokenName = file.tokenName;
    return context;
}

bool Context::hasNodes(const std::vector<std::string> &urls) const
{
    return std::ranges::all_of(urls, [this](const std::string &url) { return std::ranges::count(nodes, url) > 0; });
}

void Context::forgetCredentials()
{
    for (std::string *text : {&tokenFile, &tokenCommand, &token, &login.idToken, &login.refreshToken})
        text->clear();
}

Result<ClientSettings, Error> readSettings()
{
    const std::string path = settingsPath();
    using Status = struct stat;
    Status status{};
    if (stat(path.c_str(), &status) != 0) // A service may have no home, or that of another user.
        return ClientSettings();
    if (!S_ISREG(status.st_mode) || status.st_uid != geteuid() || (status.st_mode & 077U) != 0)
        return Error{path
                     + " holds credentials, so it must be a file of this user with the mode 600. Correct this "
                       "with chown or chmod, or use --node."};
    const Result<std::string, Error> text = readFile(path, maxSettingsBytes);
    if (!text)
        return text.error();
    const ConfigValue json = parseResponse(*text);
    const ConfigValue &contexts = json.at("contexts");
    if (contexts.type != ConfigValue::Type::Object)
        return Error{path + " is not JSON with the field `contexts`. Correct or remove it."};
    ClientSettings settings{stringMember(json, "current"), {}};
    for (const ConfigValue &context : contexts.children)
        settings.contexts[context.key] = parseContext(context);
    return settings;
}

std::optional<Error> changeSettings(const std::function<std::optional<Error>(ClientSettings &)> &change)
{
    const std::filesystem::path path = settingsPath();
    if (path.empty())
        return Error{"There is no folder for the settings. Set HOME or XDG_CONFIG_HOME."};
    const Result<int, Error> lock = lockSettings(path);
    if (!lock)
        return lock.error();
    // Ctrl+C must not lose a new refresh token, because the old one may be used up.
    sigset_t all;
    sigset_t earlier;
    sigfillset(&all);
    sigprocmask(SIG_BLOCK, &all, &earlier);
    Result<ClientSettings, Error> settings = readSettings();
    std::optional<Error> problem = settings ? change(*settings) : settings.error();
    if (!problem)
        problem = writeSettings(path, *settings);
    close(*lock);
    sigprocmask(SIG_SETMASK, &earlier, nullptr);
    return problem;
}

Error unknownContext(const std::string &name)
{
    return {"There is no context \"" + name + "\". `nesoi context list` shows all, and `nesoi context set` adds one."};
}

} // namespace nesoi::client
