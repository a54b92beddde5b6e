// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/options/runarguments.h"
#include "base/output.h"
#include "base/proxy.h"
#include "common/api/instances/hostattributes.h"
#include "common/text/names.h"
#include "run/files/writetarget.h"
#include "run/options/verifycommand.h"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <filesystem>
#include <map>
#include <set>
#include <utility>

namespace nesoi::client
{

namespace
{

/// Splits "NAME=VALUE".
std::optional<std::pair<std::string, std::string>> splitPair(const std::string &text)
{
    const std::size_t sign = text.find('=');
    if (sign == std::string::npos || sign == 0 || sign + 1 == text.size())
        return std::nullopt;
    return std::pair(text.substr(0, sign), text.substr(sign + 1));
}

/// Returns 0 if the text names no signal for a change.
int parseSignal(const std::string &text)
{
    static const std::map<std::string, int> signals{{"HUP", SIGHUP}, {"USR1", SIGUSR1}, {"USR2", SIGUSR2}};
    const auto signal = signals.find(text.starts_with("SIG") ? text.substr(3) : text);
    return signal == signals.end() ? 0 : signal->second;
}

std::optional<Error> readOnChange(const std::string &text, RunOptions &run)
{
    if (text.empty())
        return std::nullopt;
    if (text == "restart") {
        run.onChange = RunOptions::OnChange::Restart;
        return std::nullopt;
    }
    run.signal = parseSignal(text);
    if (run.signal == 0)
        return Error{"--on-change must be HUP, USR1, USR2 or restart, not \"" + text
                     + "\". To run a command, use --reload."};
    run.onChange = RunOptions::OnChange::Signal;
    return std::nullopt;
}

std::optional<Error> readReloadCommand(RunArguments &arguments)
{
    RunOptions &run = arguments.run;
    const std::optional<std::string> &text
        = arguments.restartCommand ? arguments.restartCommand : arguments.reloadCommand;
    if (!text && run.reloadTimeout > 0)
        return Error{"--reload-timeout needs --reload or --restart."};
    if (!text)
        return std::nullopt;
    run.reloadInterrupts = arguments.restartCommand.has_value();
    if (run.reloadInterrupts && run.hasProgram())
        return Error{"--restart is for a service that something else has started. Use --on-change restart."};
    if (run.renderings.empty()
        && std::ranges::all_of(run.applications, &std::string::empty, &RunOptions::Application::file))
        return Error{run.reloadOption() + " needs a file: add --app NAME=FILE or --template IN=OUT."};
    Result<std::vector<std::string>, Error> words = parseCommand(*text, run.reloadOption());
    if (!words)
        return words.error();
    run.reloadCommand = *std::move(words);
    if (run.reloadTimeout <= 0)
        run.reloadTimeout = run.reloadInterrupts ? 120 + run.startTimeout : 30; // A restart may wait for the start.
    return std::nullopt;
}

std::optional<Error> readStopSignal(RunArguments &arguments)
{
    if (!arguments.stopSignal)
        return std::nullopt;
    const std::string &text = *arguments.stopSignal;
    const std::string name = text.starts_with("SIG") ? text.substr(3) : text;
    const auto *const signal = std::ranges::find(stopSignals, std::string_view(name), &NamedSignal::name);
    if (signal == stopSignals.end())
        return Error{"--stop-signal must be TERM, INT, QUIT, HUP, USR1, USR2 or WINCH, not \"" + text + "\"."
                     + (name == "KILL" ? " To kill the program sooner, use --stop-timeout." : "")};
    arguments.run.stop.signal = *signal;
    return std::nullopt;
}

std::optional<Error> checkWithoutProgram(const RunArguments &arguments, bool hasDashes)
{
    const std::string advice = "Name the program after \"--\": nesoi run [OPTION]... -- PROGRAM [ARGUMENT]...";
    if (hasDashes)
        return Error{advice};
    if (arguments.run.environmentPrefix || arguments.run.elects)
        return Error{std::string(arguments.run.elects ? "--elect" : "--env") + " needs a program. " + advice};
    if (!arguments.onChange.empty())
        return Error{"--on-change needs a program after \"--\". Without one, use --reload or --restart."};
    if (arguments.stopSignal || arguments.run.stop.timeout > 0)
        return Error{std::string(arguments.stopSignal ? "--stop-signal" : "--stop-timeout")
                     + " needs a program after \"--\". For a service of systemd, set "
                     + (arguments.stopSignal ? "KillSignal=" : "TimeoutStopSec=") + " in its unit."};
    std::set<std::string> files;
    for (const std::string &text : arguments.applications) {
        if (isName(text))
            return Error{"Without a program after \"--\", an application needs a file: use --app " + text + "=FILE."};
        if (const auto application = splitPair(text);
            application && !files.insert(application->second).second && !namesFolder(application->second))
            return Error{"--app names " + application->second + " twice. Give each application its own file."};
    }
    if (arguments.applications.empty() && arguments.templates.empty() && arguments.service.empty())
        return Error{"There is nothing to do. Add --app, --template or --srv, or name a program after \"--\"."};
    return std::nullopt;
}

std::optional<Error> readAttributes(const std::vector<std::string> &texts, ConfigValue &attributes)
{
    static constexpr std::array reserved{"endpoints",         "labels", "name", "reap", "ttl", "updated_at",
                                         host_attribute::used};
    for (const std::string &text : texts) {
        const auto attribute = splitPair(text);
        if (!attribute)
            return Error{"--attribute must be KEY=VALUE, not \"" + text + "\"."};
        if (std::find(reserved.begin(), reserved.end(), attribute->first) != reserved.end())
            return Error{"--attribute cannot set \"" + attribute->first + "\": nesoi sets it itself."};
        attributes.set(attribute->first, parseAttributeValue(attribute->second));
    }
    return std::nullopt;
}

std::optional<Error> readEndpoints(const std::vector<std::string> &texts, std::map<std::string, std::string> &endpoints)
{
    for (const std::string &text : texts) {
        const auto endpoint = splitPair(text);
        if (!endpoint)
            return Error{"--endpoint must be NAME=URI, such as http=http://:8080/, not \"" + text + "\"."};
        const std::optional<std::string> url = addMissingBrackets(endpoint->second);
        if (!url)
            log("Warning: DNS and templates ignore the endpoint " + endpoint->first
                + ". Put its IPv6 address into brackets, as in http://[fd00::5]:8080/.");
        endpoints[endpoint->first] = url.value_or(endpoint->second);
    }
    return std::nullopt;
}

/// Returns the applications and the results of templates.
std::vector<RunOptions::Application *> outputsOf(RunOptions &run)
{
    std::vector<RunOptions::Application *> outputs;
    outputs.reserve(run.applications.size() + run.renderings.size());
    for (RunOptions::Application &application : run.applications)
        outputs.push_back(&application);
    for (RunOptions::Rendering &rendering : run.renderings)
        outputs.push_back(&rendering.output);
    return outputs;
}

std::optional<Error> readTemplates(const std::vector<std::string> &texts, const std::vector<std::string> &labels,
                                   RunOptions &run)
{
    for (const std::string &text : texts) {
        const auto files = splitPair(text);
        if (!files)
            return Error{"--template must be IN=OUT, such as nginx.conf.mustache=nginx.conf, not \"" + text + "\"."};
        Result<Template, Error> source = loadTemplate(files->first, labels);
        if (std::error_code error;
            !source && files->second.contains('=') && !std::filesystem::exists(files->first, error))
            return Error{source.error().text + " In --template IN=OUT, only OUT can contain \"=\"."};
        if (!source)
            return source.error();
        run.renderings.push_back(
            {*std::move(source), {std::filesystem::path(files->second).filename().string(), files->second}});
    }
    return std::nullopt;
}

/// Returns whether writes to both paths reach the same file, which need not exist.
bool reachSameFile(const std::string &first, const std::string &second)
{
    namespace fs = std::filesystem;
    if (first.empty() || second.empty())
        return false;
    const fs::path a = WriteTarget::of(first).path;
    const fs::path b = WriteTarget::of(second).path;
    std::error_code error;
    const fs::path resolved = fs::weakly_canonical(a, error);
    return (!resolved.empty() && resolved == fs::weakly_canonical(b, error))
        || fs::equivalent(a, b, error) // A hard link or a bind mount
        || (a.filename() == b.filename() && fs::equivalent(a.parent_path(), b.parent_path(), error));
}

/// Refuses options that would overwrite the file of another one. Applications and the role can share a stream, and
/// applications a folder.
std::optional<Error> checkDistinctFiles(const RunOptions &run)
{
    struct Use {
        std::string option;
        std::string file;
    };
    std::vector<Use> uses; // The templates, and then all that is written
    uses.reserve(2 * run.renderings.size() + run.applications.size() + 1);
    for (const RunOptions::Rendering &rendering : run.renderings)
        uses.push_back({"--template", rendering.source.path});
    for (const RunOptions::Application &application : run.applications)
        uses.push_back({"--app " + application.name, application.file});
    uses.push_back({"--role-file", run.roleFile});
    for (const RunOptions::Rendering &rendering : run.renderings)
        uses.push_back({"--template", rendering.output.file});
    for (auto use = uses.begin() + std::ssize(run.renderings); use != uses.end(); ++use) {
        if (use->option != "--template" && namesStream(use->file))
            continue;
        const bool isFolder = use->option.starts_with("--app") && namesFolder(use->file);
        const auto other = std::find_if(uses.begin(), use, [&](const Use &one) {
            return (!isFolder || one.option == use->option) && reachSameFile(one.file, use->file);
        });
        if (other != use)
            return Error{use->option + " cannot write " + use->file + ": it is the same file as " + other->file + " of "
                         + other->option + ". Give each option its own file."};
    }
    return std::nullopt;
}

/// Refuses templates that would restart the program without end.
std::optional<Error> checkTemplates(const RunArguments &arguments)
{
    const RunOptions &run = arguments.run;
    const std::string &service = arguments.registration.service;
    for (const auto &[source, output] : run.renderings) {
        const bool restarts = run.onChange == RunOptions::OnChange::Restart || run.reloadInterrupts;
        if (restarts && !service.empty() && source.usesService(service))
            return Error{source.path
                         + " lists the service of --srv, so each restart would cause the next one. Use a signal for "
                           "--on-change, or --reload."};
    }
    return std::nullopt;
}

std::optional<Error> readApplications(const std::vector<std::string> &texts, RunOptions &run)
{
    for (const std::string &text : texts) {
        const auto application = isName(text) ? std::pair(text, std::string()) : splitPair(text);
        if (!application || !isName(application->first))
            return Error{"--app must be NAME or NAME=FILE, such as shop=/etc/shop.json, not \"" + text + "\"."};
        run.applications.push_back({application->first, application->second});
    }
    const std::string prefix = run.environmentPrefix.value_or("");
    const bool lacksSource = run.onChange != RunOptions::OnChange::Nothing && run.renderings.empty();
    if (run.applications.empty() && (!prefix.empty() || lacksSource))
        return Error{std::string("--env and --on-change need an application: add --app NAME, or --app NAME=FILE.")
                     + (run.elects ? " For a change of the role, use --on-role." : "")};
    if (!prefix.empty() && (!isName(prefix) || prefix.find_first_of(".-") != std::string::npos || prefix[0] <= '9'))
        return Error{"--env must be a prefix for variable names, such as SHOP_, not \"" + prefix + "\"."};
    return std::nullopt;
}

struct VerifyCommand {
    std::vector<std::string> words;
    bool isInPlace = false;
};
using VerifyCommands = std::map<std::string, VerifyCommand>; ///< By the name of the output, which may be empty

std::optional<Error> parseVerifyCommands(RunArguments &arguments, bool isInPlace, VerifyCommands &commands)
{
    const std::string option = isInPlace ? "--verify-in-place" : "--verify";
    for (const std::string &text : isInPlace ? arguments.inPlaceCommands : arguments.verifyCommands) {
        const std::size_t sign = text.find('=');
        const std::string name = sign != std::string::npos && isName(text.substr(0, sign)) ? text.substr(0, sign) : "";
        if (!name.empty() && std::ranges::count(outputsOf(arguments.run), name, &RunOptions::Application::name) == 0)
            return Error{
                std::string(option)
                    .append(" names \"")
                    .append(name)
                    .append(
                        "\", but no --app does, and no --template writes such a file. To set a variable, use env.")};
        Result<std::vector<std::string>, Error> words = parseCommand(text.substr(name.empty() ? 0 : sign + 1), option);
        if (!words)
            return words.error();
        if (!commands.emplace(name, VerifyCommand{*std::move(words), isInPlace}).second)
            return Error{"An application can have only one --verify. Name the application in each one: --verify "
                         "'shop=COMMAND'."};
    }
    return std::nullopt;
}

std::optional<Error> readVerifyCommands(RunArguments &arguments)
{
    VerifyCommands commands;
    for (const bool isInPlace : {false, true}) {
        if (std::optional<Error> problem = parseVerifyCommands(arguments, isInPlace, commands))
            return problem;
    }
    if (commands.empty() && arguments.verifyTimeout > 0)
        return Error{"--verify-timeout needs --verify or --verify-in-place."};
    if (arguments.verifyTimeout > 0)
        arguments.run.verifyTimeout = arguments.verifyTimeout;
    if (!commands.empty() && outputsOf(arguments.run).empty())
        return Error{"--verify needs an application or a template: add --app NAME=FILE or --template IN=OUT."};
    for (RunOptions::Application *output : outputsOf(arguments.run)) {
        RunOptions::Application &application = *output;
        const auto command = commands.find(commands.contains(application.name) ? application.name : "");
        if (command == commands.end())
            continue;
        const auto &[words, isInPlace] = command->second;
        const bool needsFile
            = isInPlace || !arguments.run.environmentPrefix || std::ranges::any_of(words, isPathPlaceholder);
        if (needsFile && application.file.empty())
            return Error{"--verify needs a file: use --app " + application.name
                         + "=FILE, or name another application: --verify 'NAME=COMMAND'."};
        if (std::error_code error; isInPlace && std::filesystem::is_other(application.file, error))
            return Error{"--verify-in-place needs a regular file, which " + application.file
                         + " is not. Use --verify."};
        application.verifyCommand = words;
        application.verifiesInPlace = isInPlace;
    }
    return std::nullopt;
}

/// Adds the applications that only templates name.
void addApplicationsOfTemplates(RunOptions &run)
{
    for (const RunOptions::Rendering &rendering : run.renderings) {
        for (const std::string &name : rendering.source.applications) {
            if (std::ranges::count(run.applications, name, &RunOptions::Application::name) == 0)
                run.applications.push_back({.name = name, .file = {}, .isOnlyInTemplates = true});
        }
    }
}

std::optional<Error> readCheckCommand(RunArguments &arguments)
{
    HostOptions &host = arguments.registration;
    if (arguments.checkCommand) {
        Result<std::vector<std::string>, Error> words = parseCommand(*arguments.checkCommand, "--check-command");
        if (!words)
            return words.error();
        host.check.command = *std::move(words);
    }
    if (arguments.provesReload && host.check.isEmpty())
        return Error{"--check-proves-reload needs a health check: add --check or --check-command."};
    if (arguments.run.startTimeout > 0 && host.check.isEmpty())
        return Error{"--start-timeout needs a health check: add --srv with --check or --check-command."};
    const bool seesFailedRestart = arguments.run.onChange == RunOptions::OnChange::Restart
        || (arguments.run.reloadInterrupts && !host.check.isEmpty());
    host.isUnproven = !seesFailedRestart && !arguments.provesReload;
    return std::nullopt;
}

std::string machineName()
{
    std::array<char, 256> name{};
    gethostname(name.data(), name.size() - 1);
    return name.data();
}

/// Sets the names of the service and of the host.
std::optional<Error> readService(RunArguments &arguments)
{
    const std::size_t slash = arguments.service.find('/');
    HostOptions &host = arguments.registration;
    host.service = arguments.service.substr(0, slash);
    host.name = slash == std::string::npos ? machineName() : arguments.service.substr(slash + 1);
    arguments.run.instance = {arguments.labels, host.name};
    if (arguments.service.empty())
        return std::nullopt;
    if (!isName(host.service) || !isName(host.name))
        return Error{"--srv must be SERVICE or SERVICE/HOST, with letters, digits and \"._-\", not \"" + host.service
                     + '/' + host.name + "\"."};
    const std::string &check = host.check.url;
    const bool isKnown = check.starts_with("http://") || check.starts_with("https://") || check.starts_with("tcp://");
    if (!check.empty() && !isKnown)
        return Error{"--check must be a URL with http, https or tcp, such as tcp://127.0.0.1:5432, not \""
                     + withoutPassword(check) + "\"."};
    return std::nullopt;
}

std::optional<Error> readElection(RunArguments &arguments)
{
    RunOptions &run = arguments.run;
    run.roleSignal = parseSignal(arguments.onRole);
    if (run.roleSignal == 0 && !arguments.onRole.empty())
        return Error{"--on-role must be HUP, USR1 or USR2, not \"" + arguments.onRole + "\"."};
    for (const std::string key : {"election", "master"}) {
        if (run.elects && arguments.registration.attributes.find(key) != nullptr)
            return Error{"--attribute cannot set \"" + key + "\": --elect sets it."};
    }
    return std::nullopt;
}

/// Returns 1 if the program tries the candidates of all its applications, 0 if of none, or else the paths of those.
ConfigValue rolloutSupportOf(const RunOptions &run)
{
    std::set<std::string> used;
    std::set<std::string> tried;
    for (const RunOptions::Application &application : run.applications) {
        used.insert("/app/" + application.name);
        if (run.triesCandidates(application))
            tried.insert("/app/" + application.name);
    }
    if (used.empty())
        return {};
    if (tried.empty())
        return jsonNumber(0);
    return tried == used ? jsonNumber(1) : jsonArray(std::vector(tried.begin(), tried.end()));
}

} // namespace

std::optional<Error> readRunOptions(RunArguments &arguments, const std::vector<std::string> &command, bool hasDashes)
{
    arguments.run.command = command;
    std::optional<Error> problem = command.empty() ? checkWithoutProgram(arguments, hasDashes) : std::nullopt;
    if (!problem)
        problem = readOnChange(arguments.onChange, arguments.run);
    if (!problem)
        problem = readStopSignal(arguments);
    if (!problem)
        problem = readTemplates(arguments.templates, arguments.labels, arguments.run);
    if (!problem)
        problem = readApplications(arguments.applications, arguments.run);
    if (!problem)
        problem = readReloadCommand(arguments);
    if (!problem)
        problem = readVerifyCommands(arguments);
    if (!problem)
        problem = readService(arguments);
    if (!problem)
        problem = readCheckCommand(arguments);
    if (!problem)
        problem = checkDistinctFiles(arguments.run);
    if (!problem)
        problem = checkTemplates(arguments);
    if (!problem)
        problem = readEndpoints(arguments.endpoints, arguments.registration.endpoints);
    if (!problem)
        problem = readAttributes(arguments.attributes, arguments.registration.attributes);
    if (!problem)
        problem = readElection(arguments);
    if (problem)
        return problem;
    addApplicationsOfTemplates(arguments.run);
    if (arguments.run.fallback > 0 && arguments.run.applications.empty())
        return Error{"--fallback needs an application: add --app NAME=FILE, or a --template that names one."};
    const bool hasNoFile
        = std::ranges::all_of(outputsOf(arguments.run), &std::string::empty, &RunOptions::Application::file);
    if (arguments.run.keepsEdits && hasNoFile)
        return Error{"--keep-edits needs a file: add --app NAME=FILE or --template IN=OUT."};
    if (arguments.writesInPlace) {
        if (arguments.run.roleFile.empty() && hasNoFile)
            return Error{"--in-place needs a file: add --app NAME=FILE or --template IN=OUT."};
        arguments.run.overwrite = Overwrite::Always;
    }
    arguments.registration.labels = arguments.labels;
    arguments.registration.rolloutSupport = rolloutSupportOf(arguments.run);
    if (!arguments.service.empty())
        arguments.run.host = arguments.registration;
    if (const RunOptions &run = arguments.run;
        command.empty() && !run.hasHealthCheck() && (run.host || run.fallback > 0))
        log(std::string("Warning: Without a health check, nesoi cannot see whether the service works. Add ")
            + (run.host ? "" : "--srv with ") + "--check or --check-command.");
    return std::nullopt;
}

} // namespace nesoi::client
