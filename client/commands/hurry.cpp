// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/hurry.h"
#include "base/apipath.h"
#include "base/document.h"
#include "base/output.h"
#include "base/versions.h"
#include "net/affectedinstances.h"
#include "net/refusedapplications.h"
#include "net/resourcechanges.h"

#include <unistd.h>

#include <algorithm>
#include <vector>

namespace nesoi::client
{

namespace
{

constexpr int comparedVersions = 20;

std::string updatedAtOf(const HttpResponse &version)
{
    return stringMember(parseResponse(version.body), "updated_at");
}

bool isRefused(Nodes &nodes, const std::string &path)
{
    const auto refused = findRefusedApplications(nodes, path);
    return (refused && refused->contains(path)) || overridesHold(nodes, path);
}

/// Returns whether the application had the stored text before its previous one. history: the newest entry first.
bool repeatsEarlierText(Nodes &nodes, const std::string &path, const std::vector<ConfigValue> &history,
                        const HttpResponse &stored, const HttpResponse &previous)
{
    const auto textOf = [&path](const HttpResponse &version) {
        return printCompact(withoutAddedMembers(path, parseResponse(version.body)));
    };
    const std::string text = textOf(stored);
    const std::string end = updatedAtOf(previous);
    return std::ranges::any_of(history, [&](const ConfigValue &entry) {
        const std::optional<std::string> name = versionName(entry.at("etag").text);
        return name && entry.at("updated_at").text < end && entry.at("size").text == history.front().at("size").text
            && textOf(sendAndWait(nodes, comparisonRequest(path + "/history/" + *name))) == text;
    });
}

} // namespace

bool canBeHurried(Nodes &nodes, const std::string &path, const HttpResponse &stored)
{
    AffectedInstances instances(nodes, {path});
    return !instances.areAllKnown() || instances.waitFor(path, updatedAtOf(stored)) || isRefused(nodes, path);
}

std::optional<HttpResponse> chooseEmergencyUndo(Nodes &nodes, const std::string &path, const HttpResponse &stored,
                                                const HttpResponse &previous)
{
    AffectedInstances instances(nodes, {path});
    const bool isWaiting = instances.waitFor(path, updatedAtOf(stored));
    if (!isWaiting && instances.areAllKnown())
        return previous;
    const HttpResponse list
        = sendAndWait(nodes, comparisonRequest(path + "/history?limit=" + std::to_string(comparedVersions)));
    const std::vector<ConfigValue> history = (list.status == 200 ? parseResponse(list.body) : ConfigValue()).children;
    const std::string reason = history.empty() ? "" : history.front().at("reason").text;
    const bool isUndo = reason.starts_with(undoReasonPrefix) || reason.starts_with(singleUndoReasonPrefix);
    if (!isUndo && !(isWaiting && repeatsEarlierText(nodes, path, history, stored, previous)))
        return previous;

    const auto commandFor = [&path](const HttpResponse &version) {
        return "nesoi undo " + path + ' ' + shownVersionOfTag(version.etag).value_or("VERSION")
            + " --emergency --reason TEXT";
    };
    if (isUndo && isWaiting && !isRefused(nodes, path)) {
        log("The last change of " + path
            + " is an undo that still takes turns, so this hurries it. To reverse it instead: " + commandFor(previous));
        return stored;
    }
    // An undo with a reason of its own looks like a switch that was turned back, and that may be the bad change.
    const std::string doubt = "last change of " + path
        + " went back to an earlier text, and may not have reached all instances. To hurry that change: "
        + commandFor(stored);
    if (isatty(STDOUT_FILENO) != 0) {
        log("The " + doubt + ". To reverse it: " + commandFor(previous));
        return std::nullopt;
    }
    log("Warning: this may reverse an undo. The " + doubt); // Compat(0.5.0): The rollback of a script must not fail.
    return previous;
}

} // namespace nesoi::client
