// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "undo/singlechange.h"

#include "base/apipath.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "base/versions.h"
#include "common/files/formats/format.h"
#include "common/text/names.h"
#include "net/refusal.h"
#include "net/resourcechanges.h"
#include "undo/documentundo.h"
#include "undo/laterchanges.h"

#include <algorithm>
#include <optional>
#include <ranges>
#include <utility>
#include <vector>

namespace nesoi::client
{

namespace
{

/// Functions that return an int log a refusal, and return the exit code.
class SingleUndoPlanner
{
public:
    SingleUndoPlanner(Nodes &nodes, const SingleUndoOptions &options, ConfigValue entry, std::vector<ConfigValue> later)
        : m_nodes(nodes)
        , m_options(options)
        , m_entry(std::move(entry))
        , m_later(std::move(later))
        , m_subject("the change " + versionOfEntry(m_entry) + " of " + options.path)
    {
    }

    Result<SingleUndo, int> plan(const HttpResponse &current);

private:
    HttpResponse readVersion(const std::string &etag);
    Result<SingleUndo, int> planForDeletion(HttpResponse before, const HttpResponse &current);
    Result<SingleUndo, int> planMerge(HttpResponse before, const HttpResponse &current);
    std::vector<ConfigValue> findCauses(UndoConflicts conflicts);
    int reportConflicts(const UndoConflicts &conflicts);
    [[nodiscard]] int reportMissingText(const HttpResponse &response) const;
    [[nodiscard]] int refuse(const std::string &cause) const
    {
        return logError("Cannot take back " + m_subject + ", because " + cause);
    }
    [[nodiscard]] std::string returnCommand() const
    {
        return "nesoi undo " + m_options.path + ' '
            + shownVersionOfTag(m_entry.at("replaces").text).value_or("VERSION");
    }

    Nodes &m_nodes;
    const SingleUndoOptions &m_options;
    ConfigValue m_entry; ///< Of the change
    std::vector<ConfigValue> m_later; ///< As in LaterChanges
    std::string m_subject; ///< Names the change in a message.
    UndoVersions<ConfigValue> m_documents;
};

Result<SingleUndo, int> SingleUndoPlanner::plan(const HttpResponse &current)
{
    const std::string &event = m_entry.at("event").text;
    if (flagMember(m_entry, "overwritten"))
        return refuse("another change has overwritten it, so it is not in effect.");
    if (event == "created")
        return refuse("it is its creation. To remove it with all later changes: nesoi delete " + m_options.path);
    HttpResponse before = readVersion(m_entry.at("replaces").text);
    if (before.status != 200)
        return reportMissingText(before);
    if (event == "deleted")
        return planForDeletion(std::move(before), current);
    if (current.status != 200)
        return refuse("it has been deleted since. To bring it back first: nesoi undo " + m_options.path);
    return planMerge(std::move(before), current);
}

HttpResponse SingleUndoPlanner::readVersion(const std::string &etag)
{
    const std::string name = versionName(etag).value_or("unknown");
    return sendAndWait(m_nodes, comparisonRequest(m_options.path + "/history/" + name));
}

Result<SingleUndo, int> SingleUndoPlanner::planForDeletion(HttpResponse before, const HttpResponse &current)
{
    const auto textOf = [this](const HttpResponse &version) {
        return printCompact(withoutAddedMembers(m_options.path, parseResponse(version.body)));
    };
    if (current.status == 200 ? textOf(current) == textOf(before) : m_later.empty())
        return SingleUndo{std::move(before)};
    const int code = refuse("it is a deletion, and there has been a new " + m_options.path + " since:");
    logHistoryEntries(m_nodes, m_options.path, m_later);
    log("To return to the version before it, which drops all later changes: " + returnCommand());
    return code;
}

Result<SingleUndo, int> SingleUndoPlanner::planMerge(HttpResponse before, const HttpResponse &current)
{
    const HttpResponse changed = readVersion(m_entry.at("etag").text);
    if (changed.status != 200)
        return reportMissingText(changed);
    m_documents = {parseResponse(before.body), parseResponse(changed.body), parseResponse(current.body)};
    const Undone<ConfigValue> document = undoInDocument(m_options.path, m_documents, {});
    if (!document) {
        // Only the names of conflicts depend on the schemas.
        const ResourceChanges changes(m_nodes, m_options.path, m_options.showsSecrets,
                                      ResourceChanges::Schemas::WithHistory);
        const auto masked = undoInDocument(m_options.path, m_documents, changes.options().schemas);
        return reportConflicts(masked ? document.error() : masked.error());
    }
    before.body = printIndented(*document);
    return SingleUndo{std::move(before),
                      m_later.empty() ? "" : versionName(m_later.back().at("etag").text).value_or("")};
}

/// Returns the later changes that have made the conflicts what they are. It goes back until a version has none.
std::vector<ConfigValue> SingleUndoPlanner::findCauses(UndoConflicts conflicts)
{
    constexpr std::size_t maxVersions = 1000;
    std::vector<ConfigValue> causes;
    for (const ConfigValue &entry : m_later | std::views::take(maxVersions)) {
        if (conflicts.empty() || causes.size() > maxListedNames)
            break;
        if (entry.at("event").text == "created") {
            causes.push_back(entry);
            break;
        }
        const HttpResponse replaced = readVersion(entry.at("replaces").text);
        if (replaced.status != 200)
            break;
        m_documents.current = parseResponse(replaced.body);
        const Undone<ConfigValue> document = undoInDocument(m_options.path, m_documents, {});
        const UndoConflicts older = document ? UndoConflicts() : document.error();
        if (conflicts.size() > older.size() || std::ranges::any_of(conflicts, [&older](const UndoConflict &conflict) {
                return !std::ranges::contains(older, conflict.content, &UndoConflict::content);
            }))
            causes.push_back(entry);
        conflicts = older;
    }
    return causes;
}

int SingleUndoPlanner::reportConflicts(const UndoConflicts &conflicts)
{
    std::vector<std::string> places;
    for (const UndoConflict &conflict : conflicts) {
        if (places.empty() || places.back() != conflict.place)
            places.push_back(conflict.place);
    }
    const std::vector<ConfigValue> causes = findCauses(conflicts);
    const int code = refuse((causes.size() > 1 ? "later changes have" : "a later change has")
                            + std::string(" also changed ") + listOf(places) + (causes.empty() ? "." : ":"));
    logHistoryEntries(m_nodes, m_options.path, causes);
    const std::string advice = causes.empty() ? "Edit the present version instead."
        : causes.size() == 1                  ? "Take that one back first, or edit the present version."
                                              : "Take these back first, in this order, or edit the present version.";
    log(advice + " To return to the version before the change, which drops all later ones: " + returnCommand());
    return code;
}

int SingleUndoPlanner::reportMissingText(const HttpResponse &response) const
{
    if (response.status != 404)
        return reportRefusal(response, m_options.printsJson);
    return refuse("the history no longer has both its text and the one before it. To list the versions: nesoi history "
                  + m_options.path);
}

} // namespace

Result<SingleUndo, int> planSingleUndo(Nodes &nodes, const SingleUndoOptions &options, const HttpResponse &current)
{
    Result<LaterChanges, HttpResponse> changes = LaterChanges::read(nodes, options.path, options.change);
    if (!changes)
        return reportRefusal(changes.error(), options.printsJson);
    if (!changes->own)
        return logError("The history of " + options.path + " has no version " + options.change
                        + ". To list the versions: nesoi history " + options.path);
    return SingleUndoPlanner(nodes, options, *std::move(changes->own), std::move(changes->later)).plan(current);
}

} // namespace nesoi::client
