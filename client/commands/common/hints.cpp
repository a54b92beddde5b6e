// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/common/hints.h"
#include "common/text/spelling.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace nesoi::client
{

namespace
{

/// What other tools have taught users to type, and what Nesoi has instead.
struct Habit {
    std::string_view guesses; ///< With commas between them
    const char *instead;

    [[nodiscard]] bool has(const std::string &guess) const
    {
        return (',' + std::string(guesses) + ',').find(',' + guess + ',') != std::string::npos;
    }
};

constexpr auto commandHabits = std::to_array<Habit>({
    {"version", "Did you mean --version?"},
    {"move,mv,rename",
     "To rename an application, use nesoi copy and then nesoi delete. Its history and web-hooks stay with the old "
     "name."},
    {"apply --dry-run", "To see and check what apply would change: nesoi diff FOLDER"},
    {"unset,delete PATH KEY", "To remove a key: nesoi set /app/NAME KEY=null"},
    {"history PATH KEY", "To see the changes of one key: nesoi history PATH --key KEY"},
    {"revert",
     "To take back one change, and keep the later ones: nesoi undo PATH --change VERSION. To return to a version, "
     "which drops the later changes: nesoi undo PATH VERSION"},
    {"reload,restart,rollout restart",
     "Nesoi restarts or reloads a program only when its configuration changes, as nesoi run --on-change says. To do "
     "that in steps, change a value: nesoi set /app/NAME KEY=VALUE --rollout"},
    {"clean,cleanup,gc,prune",
     "To delete the applications that your folder no longer has: nesoi apply FOLDER --prune /app/PREFIX. To list them "
     "first: nesoi diff FOLDER --prune /app/PREFIX"},
    {"register", "To register a host, use nesoi run --srv NAME, or nesoi put /srv/NAME/HOST."},
    {"schema", "To store a schema: nesoi put /app/NAME/schema FILE"},
    {"app,apps,applications,get app,get apps,get applications", "To list the applications: nesoi get /app"},
    {"catalog,service,services,srv,get services,get srv,get svc", "To list the services: nesoi get /srv"},
    {"get hosts,get instances,get pods", "To list the instances: nesoi instances"},
    {"get --at,get --rev,get --revision,get --version",
     "For an earlier version: nesoi get /app/NAME/config/history/VERSION"},
    {"get members,get nodes", "To list the nodes: nesoi members"},
    {"rollout show,rollout status,rollout watch", "To see or follow a rollout: nesoi rollout /app/NAME"},
    {"rollout history,rollout list", "To list the rollouts: nesoi rollouts"},
    {"rollout start", "To start a rollout: nesoi rollout /app/NAME FILE"},
    {"promote,rollout promote", "To skip the remaining steps: nesoi rollout /app/NAME --promote"},
    {"abort,cancel,rollout abort,rollout cancel,rollout stop,rollout undo",
     "To roll back a running rollout: nesoi rollout /app/NAME --abort. After its end: nesoi undo /app/NAME"},
});

constexpr auto optionHabits = std::to_array<Habit>({
    {"-o,-ojson,--format,--output", "--json"},
    {"--addr,--address,--endpoints,--port,--server,--url", "--node"},
    {"--cacert", "--ca"},
    {"-m,--comment,--message", "--reason"},
    {"-n,--last,--tail", "--limit"},
    {"-n,--check,--preview", "--dry-run"},
    {"--for", "--label"},
    {"--host", "--for"},
    {"-y", "--yes"},
    {"-v,-V", "--version"},
});

} // namespace

std::string hintForPhrase(const std::string &phrase)
{
    for (const Habit &habit : commandHabits) {
        if (habit.has(phrase))
            return habit.instead;
    }
    return {};
}

std::string hintForOption(const std::vector<std::string> &unexpected, const std::vector<Option> &known)
{
    const auto word
        = std::ranges::find_if(unexpected, [](const std::string &one) { return one.size() > 1 && one[0] == '-'; });
    if (word == unexpected.end())
        return {};
    const std::string guess = word->substr(0, word->find('='));
    std::vector<std::string> names{"--help", "--version"};
    for (const Option &option : known)
        names.push_back(option.name());
    for (const Habit &habit : optionHabits) {
        if (habit.has(guess) && std::ranges::count(names, habit.instead) > 0)
            return "Did you mean " + std::string(habit.instead) + '?';
    }
    const std::vector<std::string> similar = similarNames(guess, names);
    return similar.empty() || guess.size() == 2 ? "" : "Did you mean " + similar.front() + '?';
}

} // namespace nesoi::client
