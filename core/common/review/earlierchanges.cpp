// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/review/earlierchanges.h"

#include "common/review/changedmembers.h"
#include "common/text/names.h"
#include "common/text/printable.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <vector>

namespace nesoi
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

LostKeys findLostKeys(const DifferenceOptions &options, const ConfigValue &before, const ConfigValue &written,
                      const ConfigValue &current, const ConfigValue &next)
{
    // If a whole object is added or removed, its key stands for all below it.
    const auto differsIn = [&options](const ConfigValue &a, const ConfigValue &b) {
        return [keys = changedKeysOfApplication(a, b, options)](const std::string &key) {
            return std::ranges::any_of(keys, [&key](const std::string &other) {
                return (key + '.').starts_with(other + '.') || other.starts_with(key + '.');
            });
        };
    };
    LostKeys keys{changedKeysOfApplication(before, written, options), {}};
    std::erase_if(keys.changed, differsIn(written, current));
    std::erase_if(keys.changed, std::not_fn(differsIn(current, next)));
    keys.undone = keys.changed;
    std::erase_if(keys.undone, differsIn(before, next));
    return keys;
}

void noteLostWrite(std::vector<std::string> &notes, const std::string &subject, const ConfigValue &entry,
                   const LostKeys &keys)
{
    const std::string end = timeAndReason(entry.at(flagMember(entry, "revert") ? "reverted_at" : "updated_at").text,
                                          entry.at("reason").text);
    if (flagMember(entry, "revert") && !keys.undone.empty())
        notes.push_back(subject + " (" + listOf(keys.undone) + ") repeats one that was reverted" + end);
    else if (!flagMember(entry, "revert") && !keys.changed.empty())
        notes.push_back(subject + " (" + listOf(keys.changed) + (keys.undone.empty() ? ") overwrites" : ") undoes")
                        + " an emergency write by " + entry.at("by").text + end);
}

} // namespace

std::vector<std::string> describeEarlierChanges(const std::string &subject, const ConfigValue &next,
                                                const ApplicationPast &past)
{
    std::vector<std::string> notes;
    const std::optional<RolloutRecord> &rollout = past.rollout;
    if (rollout && rollout->isRolledBack()
        && changedKeysOfApplication(parseResponse(rollout->text).at("application"), next, {.showsSecrets = true})
               .empty())
        notes.push_back(subject + " repeats one that was rolled back"
                        + timeAndReason(rollout->endedAt, rollout->failure.detail));

    if (std::ranges::none_of(past.entries, isEmergencyOrRevert))
        return notes;
    if (const ConfigValue &last = past.entries.front(); last.at("event").text == "deleted") {
        if (isEmergencyOrRevert(last))
            noteLostWrite(notes, subject, last, {{"its creation"}, {"its creation"}});
        return notes;
    }
    const DifferenceOptions options{.schemas = past.readSchemas()};
    const ConfigValue current = past.readVersion(past.entries.front().at("etag").text);
    for (const ConfigValue &entry : past.entries) {
        if (entry.at("event").text != "replaced")
            break;
        if (!isEmergencyOrRevert(entry))
            continue;
        const ConfigValue before = past.readVersion(entry.at("replaces").text);
        const ConfigValue written = past.readVersion(entry.at("etag").text);
        if (!before.children.empty() && !written.children.empty())
            noteLostWrite(notes, subject, entry, findLostKeys(options, before, written, current, next));
    }
    return notes;
}

} // namespace nesoi
