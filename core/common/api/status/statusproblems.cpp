// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/status/statusproblems.h"

#include <algorithm>
#include <map>

namespace nesoi
{

namespace
{

/// The types that one outage can have, from its cause to its effects.
constexpr auto typesOfOutage = [] {
    using enum StatusType;
    return std::array{SecretDestroyed, TokenRefused,   ServiceUnhealthy, InstancesUnhealthy, ApplicationDeleted,
                      RevertBlocked,   VersionRefused, InstancesWaiting, HealthFlapping,     FloorHolding,
                      HostsMissing,    ServiceDown,    ServiceGone,      MasterLost,         HostsExpired};
}();

/// Returns the position in typesOfOutage, or its size.
std::size_t rankInOutage(const ConfigValue &entry)
{
    const std::string &obstacle = entry.at("details").at("obstacle").text;
    if (obstacle == "revert" || obstacle == "other-version") // They do not keep a user from undoing the change.
        return typesOfOutage.size() - 1;
    const std::optional<StatusType> type = parseStatusType(entry.at("type").text);
    return type ? std::size_t(std::ranges::find(typesOfOutage, *type) - typesOfOutage.begin()) : typesOfOutage.size();
}

} // namespace

std::vector<StatusProblem> findStatusProblems(const ConfigValue &status)
{
    std::vector<const ConfigValue *> entries;
    std::map<std::string, std::string> blamed; // The applications by the paths of their services.
    for (const char *list : {"related", "entries"}) {
        for (const ConfigValue &entry : status.at(list).children) {
            entries.push_back(&entry);
            for (const char *key : {"application", "action_application"}) {
                if (const ConfigValue *application = entry.at("details").find(key))
                    blamed.try_emplace(entry.at("path").text, application->text);
            }
        }
    }
    std::ranges::stable_partition(entries,
                                  [](const ConfigValue *one) { return one->at("severity").text == "critical"; });

    std::vector<StatusProblem> problems;
    std::map<std::string, std::size_t> outages; // Their positions by their subjects.
    for (const ConfigValue *entry : entries) {
        const std::string &path = entry->at("path").text;
        std::size_t position = problems.size();
        if (rankInOutage(*entry) < typesOfOutage.size())
            position = outages.try_emplace(blamed.contains(path) ? blamed.at(path) : path, position).first->second;
        if (position == problems.size())
            problems.push_back({{}, entry});
        StatusProblem &problem = problems[position];
        problem.entries.push_back(entry);
        if (rankInOutage(*entry) < rankInOutage(*problem.cause))
            problem.cause = entry;
    }
    return problems;
}

} // namespace nesoi
