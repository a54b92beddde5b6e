// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/earlierchanges.h"
#include "base/apipath.h"
#include "base/document.h"
#include "base/output.h"
#include "common/api/rollouts/rolloutrecord.h"
#include "net/resourcechanges.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <vector>

namespace nesoi::client
{

namespace
{

/// Returns whether an entry of the history is one that git probably does not know.
bool isEmergencyOrRevert(const ConfigValue &entry)
{
    return flagMember(entry, "emergency") || flagMember(entry, "revert");
}

std::string timeAndReason(const std::string &time, const std::string &reason)
{
    return " at " + shortTime(time) + " UTC" + (reason.empty() ? "." : ": " + reason);
}

/// The keys of an earlier write that a change affects.
struct LostKeys {
    std::vector<std::string> changed; ///< They still have the value of the write, and get another one now.
    std::vector<std::string> undone; ///< Those of them that return to their value from before the write
};

LostKeys findLostKeys(const ResourceChanges &changes, const ConfigValue &before, const ConfigValue &written,
                      const ConfigValue &current, const ConfigValue &next)
{
    // If a whole object is added or removed, its key stands for all below it.
    const auto differsIn = [&changes](const ConfigValue &a, const ConfigValue &b) {
        return [keys = changes.changedKeys(a, b)](const std::string &key) {
            return std::ranges::any_of(keys, [&key](const std::string &other) {
                return (key + '.').starts_with(other + '.') || other.starts_with(key + '.');
            });
        };
    };
    LostKeys keys{changes.changedKeys(before, written), {}};
    std::erase_if(keys.changed, differsIn(written, current));
    std::erase_if(keys.changed, std::not_fn(differsIn(current, next)));
    keys.undone = keys.changed;
    std::erase_if(keys.undone, differsIn(before, next));
    return keys;
}

void pointOutWrite(const std::string &subject, const ConfigValue &entry, const LostKeys &keys)
{
    const std::string end = timeAndReason(entry.at(flagMember(entry, "revert") ? "reverted_at" : "updated_at").text,
                                          entry.at("reason").text);
    if (flagMember(entry, "revert") && !keys.undone.empty())
        log(subject + " (" + listOf(keys.undone) + ") repeats one that was reverted" + end);
    else if (!flagMember(entry, "revert") && !keys.changed.empty())
        log(subject + " (" + listOf(keys.changed) + (keys.undone.empty() ? ") overwrites" : ") undoes")
            + " an emergency write by " + entry.at("by").text + end);
}

} // namespace

void pointOutEarlierChanges(EventLoop &loop, Nodes &nodes, const std::string &path, const ConfigValue &next)
{
    const auto get = [&](const std::string &part) {
        const HttpResponse response = sendAndWait(loop, nodes, commandRequest("GET", path + part));
        return response.status == 200 ? response.body : std::string();
    };
    const auto version = [&get](const ConfigValue &etag) {
        return parseResponse(get("/history/" + versionName(etag.text).value_or("unknown")));
    };
    const std::string subject = "Note: the change of " + path;
    const std::optional<RolloutRecord> rollout = RolloutRecord::parse(get("/rollout"));
    if (rollout && rollout->isRolledBack()
        && ResourceChanges(nodes, path, true).changedKeys(parseResponse(rollout->text).at("application"), next).empty())
        log(subject + " repeats one that was rolled back" + timeAndReason(rollout->endedAt, rollout->failure.detail));

    const std::vector<ConfigValue> entries = parseResponse(get("/history?limit=20")).children;
    if (std::ranges::none_of(entries, isEmergencyOrRevert))
        return;
    if (const ConfigValue &last = entries.front(); last.at("event").text == "deleted") {
        if (isEmergencyOrRevert(last))
            pointOutWrite(subject, last, {{"its creation"}, {"its creation"}});
        return;
    }
    const ResourceChanges changes(nodes, path, false, ResourceChanges::Schemas::WithHistory);
    const ConfigValue current = version(entries.front().at("etag"));
    for (const ConfigValue &entry : entries) {
        if (entry.at("event").text != "replaced")
            break;
        if (!isEmergencyOrRevert(entry))
            continue;
        const ConfigValue before = version(entry.at("replaces"));
        const ConfigValue written = version(entry.at("etag"));
        if (!before.children.empty() && !written.children.empty())
            pointOutWrite(subject, entry, findLostKeys(changes, before, written, current, next));
    }
}

void pointOutEarlierChanges(Nodes &nodes, const std::string &path, const ConfigValue &next)
{
    EventLoop loop;
    pointOutEarlierChanges(loop, nodes, path, next);
}

} // namespace nesoi::client
