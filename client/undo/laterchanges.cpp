// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "undo/laterchanges.h"

#include "base/apipath.h"
#include "base/output.h"
#include "base/versions.h"
#include "common/files/formats/format.h"
#include "common/text/names.h"
#include "common/text/webencoding.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <utility>

namespace nesoi::client
{

namespace
{

/// Returns the changed keys of the versions up to this one, by their ETags. It lacks those that the node cannot tell.
std::map<std::string, std::string> readChangedKeys(Nodes &nodes, const std::string &path, const ConfigValue &newest)
{
    constexpr std::size_t timeSize = 16;
    const std::string time = versionName(newest.at("etag").text).value_or("").substr(0, timeSize);
    const HttpResponse response = sendAndWait(nodes,
                                              commandRequest("GET",
                                                             "/history?keys=true&limit=20&path=" + percentEncoded(path)
                                                                 + "&before=" + time + "-ffffffffffffffff"));
    const ConfigValue entries = response.status == 200 ? parseResponse(response.body) : ConfigValue();
    std::map<std::string, std::string> keys;
    for (const ConfigValue &entry : entries.children) {
        std::vector<std::string> names = elementTexts(entry.at("keys"));
        std::erase(names, "config"); // The only key of a text
        if (entry.at("path").text == path && entry.at("event").text == "replaced" && !names.empty())
            keys[entry.at("etag").text] = "changed " + listOf(names, 3);
    }
    return keys;
}

} // namespace

Result<LaterChanges, HttpResponse> LaterChanges::read(Nodes &nodes, const std::string &path, const std::string &version)
{
    LaterChanges changes;
    const std::string firstPage = path + "/history?limit=1000";
    for (std::string position;;) {
        HttpResponse response = sendAndWait(nodes, comparisonRequest(firstPage + position));
        if (response.status != 200)
            return response;
        const ConfigValue page = parseResponse(response.body);
        std::string next;
        for (const ConfigValue &entry : page.children) {
            const std::string name = versionName(entry.at("etag").text).value_or("");
            if (name == version || entry.at("updated_at").text == version) {
                changes.own = entry;
                return changes;
            }
            if (!flagMember(entry, "overwritten"))
                changes.later.push_back(entry);
            next = "&before=" + name;
        }
        if (next.empty() || (!position.empty() && next >= position))
            return changes;
        position = std::move(next);
    }
}

std::string versionOfEntry(const ConfigValue &entry)
{
    return shownVersion(entry.at("updated_at").text, versionName(entry.at("etag").text).value_or("?"));
}

void logHistoryEntries(Nodes &nodes, const std::string &path, const std::vector<ConfigValue> &entries)
{
    if (entries.empty())
        return;
    const std::map<std::string, std::string> keys = readChangedKeys(nodes, path, entries.front());
    for (const ConfigValue &entry : entries | std::views::take(maxListedNames)) {
        const std::string &client = entry.at("by").text;
        const std::string &reason = entry.at("reason").text;
        const auto change = keys.find(entry.at("etag").text);
        log("  " + versionOfEntry(entry) + ", " + shortTime(entry.at("updated_at").text)
            + " UTC: " + (client.empty() ? "unknown" : client) + ' '
            + (change != keys.end() ? change->second : entry.at("event").text + ' ' + path)
            + (reason.empty() ? "" : " (" + reason + ')'));
    }
    if (entries.size() > maxListedNames)
        log("  and " + std::to_string(entries.size() - maxListedNames) + " more. See: nesoi history " + path);
}

void logDroppedChanges(Nodes &nodes, const std::string &path, const std::string &etag)
{
    const auto changes = LaterChanges::read(nodes, path, versionName(etag).value_or(""));
    const bool isListed = changes && changes->own;
    if (isListed && changes->later.empty())
        return;
    const std::string start
        = "Note: this returns to the version " + shownVersionOfTag(etag).value_or("?") + ", so it drops ";
    if (!isListed) {
        log(start + "all later changes. They cannot be listed now.");
    } else {
        const std::size_t count = changes->later.size();
        const bool hasGap
            = std::ranges::any_of(changes->later, [](const auto &entry) { return flagMember(entry, "follows_gap"); });
        log(start + (count == 1 ? "this later change" : "these " + std::to_string(count) + " later changes")
            + (hasGap ? ", and others that the history lacks:" : ":"));
        logHistoryEntries(nodes, path, changes->later);
    }
    log("To take back only one change, and keep the later ones: nesoi undo " + path + " --change VERSION");
}

} // namespace nesoi::client
