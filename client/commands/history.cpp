// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/apipath.h"
#include "base/document.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "base/versions.h"
#include "commands/common/folderfile.h"
#include "commands/common/options.h"
#include "commands/historyfilter.h"
#include "common/api/rollouts/rolloutstate.h"
#include "common/files/formats/folder.h"
#include "net/clustertime.h"
#include "net/historypages.h"
#include "net/nodes.h"
#include "net/refusal.h"
#include "net/resourcechanges.h"

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace nesoi::client
{

namespace
{

struct HistoryOptions {
    std::string path = "/"; ///< Of one resource, or of all below it
    int limit = 20; ///< Upper limit for the number of versions
    bool showsDifferences = false;
    bool showsSecrets = false;
    HistoryFilter filter;
};

/// Prints the latest changes, the newest first. An entry is an element of the node's list of versions.
class HistoryCommand
{
public:
    HistoryCommand(CommonOptions &common, const HistoryOptions &options)
        : m_common(common)
        , m_options(options)
        , m_isSingle(hasOwnHistory(options.path))
        , m_isAll(options.path == "/")
    {
    }

    int run();

private:
    /// The texts before and after a change. Null stands for a resource that does not exist.
    using Texts = std::pair<ConfigValue, ConfigValue>;

    HttpResponse get(const std::string &path)
    {
        return sendAndWait(m_loop, m_common.nodes, commandRequest("GET", path));
    }
    [[nodiscard]] std::string listPath(const std::string &parameters) const;
    std::optional<ConfigValue> fetchVersion(const std::string &path, const std::string &etag);
    std::optional<Texts> fetchTexts(const ConfigValue &entry);
    const ResourceChanges &changesOf(const std::string &path);
    std::string summarize(const ConfigValue &entry);
    void logUrgentRollouts(const std::string &since);
    void logLimitsOfToken();
    int list();
    int search();
    void printAsText(const ConfigValue &entries, const std::string &ifEmpty);
    void printEntries(const ConfigValue &entries);
    void printDifferences(const ConfigValue &entries);

    CommonOptions &m_common;
    const HistoryOptions &m_options;
    bool m_isSingle; ///< The path names one resource.
    bool m_isAll; ///< The path covers all resources.
    EventLoop m_loop;
    std::map<std::string, ResourceChanges> m_changes; ///< By path
    std::pair<std::string, ConfigValue> m_lastVersion; ///< Its path and text. The next entry usually needs it again.
    std::optional<HttpResponse> m_failure; ///< The first request for a text that has failed, other than with 404
};

/// Returns what is special about an entry, such as " (overwritten)".
std::string remarksOn(const ConfigValue &entry)
{
    const std::vector<std::string> approvers = elementTexts(entry.at("approved_by"));
    const std::string &bypass = entry.at("bypass").text; // Some kinds also have a flag with their name.
    return (approvers.empty() ? "" : " (approved by " + listOf(approvers) + ')')
        + (flagMember(entry, "emergency") ? " (emergency)" : "")
        + (flagMember(entry, "urgent") ? " (urgent rollout)" : "")
        + (flagMember(entry, "untested") ? " (untested)" : "")
        + (bypass.empty() || entry.find(bypass) != nullptr ? "" : " (bypass: " + bypass + ')')
        + (flagMember(entry, "revert") ? " (automatic revert)" : "")
        + (flagMember(entry, "overwritten") ? " (overwritten)" : "")
        + (flagMember(entry, "follows_gap") ? " (after a gap)" : "");
}

bool isOfHost(const ConfigValue &entry)
{
    return namesHost(entry.at("path").text);
}

/// Returns the time, the version and the client.
std::vector<std::string> originOf(const ConfigValue &entry)
{
    const std::string &client = entry.at("by").text;
    const std::string &time = entry.at("updated_at").text;
    return {shortTime(flagMember(entry, "revert") ? entry.at("reverted_at").text : time),
            shownVersion(time, versionName(entry.at("etag").text).value_or("?")), client.empty() ? "unknown" : client};
}

std::string HistoryCommand::listPath(const std::string &parameters) const
{
    if (m_isSingle)
        return m_options.path + "/history?" + parameters;
    return "/history?" + parameters + (m_isAll ? "" : "&path=" + percentEncoded(m_options.path));
}

/// Returns nothing if the text is not kept, or cannot be read.
std::optional<ConfigValue> HistoryCommand::fetchVersion(const std::string &path, const std::string &etag)
{
    const std::optional<std::string> name = versionName(etag);
    if (!name || (m_failure && m_failure->status == 0))
        return std::nullopt;
    const std::string target = path + "/history/" + *name;
    if (target != m_lastVersion.first) {
        HttpResponse response = get(target);
        if (response.status != 200) {
            if (response.status != 404 && !m_failure)
                m_failure = std::move(response);
            return std::nullopt;
        }
        m_lastVersion = {target, parseResponse(response.body)};
    }
    return m_lastVersion.second;
}

std::optional<HistoryCommand::Texts> HistoryCommand::fetchTexts(const ConfigValue &entry)
{
    const std::string &path = entry.at("path").text;
    const std::string &event = entry.at("event").text;
    if (!hasOwnHistory(path))
        return std::nullopt;
    std::optional<ConfigValue> after = event == "deleted" ? ConfigValue() : fetchVersion(path, entry.at("etag").text);
    std::optional<ConfigValue> before
        = event == "created" ? ConfigValue() : fetchVersion(path, entry.at("replaces").text);
    if (!before || !after)
        return std::nullopt;
    return Texts(*std::move(before), *std::move(after));
}

const ResourceChanges &HistoryCommand::changesOf(const std::string &path)
{
    return m_changes
        .try_emplace(path, m_common.nodes, path, m_options.showsSecrets, ResourceChanges::Schemas::WithHistory)
        .first->second;
}

/// Returns the first keys that have changed, or else the event.
std::string HistoryCommand::summarize(const ConfigValue &entry)
{
    constexpr std::size_t maxLength = 40;
    const std::string &event = entry.at("event").text;
    if (!m_options.filter.key.empty() && event == "replaced")
        return listOf(m_options.filter.wantedKeysOf(entry), 3);
    const std::optional<Texts> texts = event == "replaced" ? fetchTexts(entry) : std::nullopt;
    if (!texts)
        return event;
    const std::vector<std::string> keys = changesOf(entry.at("path").text).changedKeys(texts->first, texts->second);
    if (keys.empty())
        return "no value";
    std::string summary;
    std::size_t count = 0;
    for (; count < keys.size() && summary.size() + keys[count].size() <= maxLength; ++count)
        summary += (count == 0 ? "" : ", ") + keys[count];
    if (summary.empty() && isFolder(texts->second)) // Without its key, the path of the file is short enough.
        summary = keys[count++].substr(0, keys.front().find(": "));
    if (summary.empty())
        return event;
    return count == keys.size() ? summary : summary + " and " + std::to_string(keys.size() - count) + " more";
}

void HistoryCommand::printAsText(const ConfigValue &entries, const std::string &ifEmpty)
{
    if (entries.children.empty())
        log(ifEmpty);
    else if (m_options.showsDifferences)
        printDifferences(entries);
    else
        printEntries(entries);
}

void HistoryCommand::printEntries(const ConfigValue &entries)
{
    std::vector<std::vector<std::string>> rows{{"TIME (UTC)", "VERSION", "BY", "CHANGE", "REASON"}};
    if (!m_isSingle)
        rows.front().insert(rows.front().begin() + 1, "PATH");
    for (const ConfigValue &entry : entries.children) {
        std::vector<std::string> &row = rows.emplace_back(originOf(entry));
        row.insert(row.end(), {summarize(entry) + remarksOn(entry), entry.at("reason").text});
        if (!m_isSingle)
            row.insert(row.begin() + 1, entry.at("path").text);
    }
    printTable(rows);
}

void HistoryCommand::printDifferences(const ConfigValue &entries)
{
    for (const ConfigValue &entry : entries.children) {
        const std::string &path = entry.at("path").text;
        const std::vector<std::string> origin = originOf(entry);
        if (&entry != &entries.children.front())
            printLines({""});
        printLines({origin[0] + " UTC: " + origin[2] + ' ' + entry.at("event").text + ' ' + path + remarksOn(entry),
                    "Version: " + origin[1]});
        if (entry.find("reason") != nullptr)
            printLines({"Reason: " + entry.at("reason").text});
        const std::optional<Texts> texts = fetchTexts(entry);
        if (!texts) {
            printLines({"  The differences are unknown, because one of the two versions is missing."});
            continue;
        }
        for (const std::string &line : changesOf(path).describePast(texts->first, texts->second))
            printLines({"  " + line});
    }
}

/// Prints the changes that the filter selects. It reads the history until it has enough of them.
int HistoryCommand::search()
{
    const HistoryFilter &filter = m_options.filter;
    const bool needsKeys = !filter.key.empty();
    ConfigValue entries{ConfigValue::Type::Array};
    int unsearched = 0;
    bool hasMore = false;
    const auto add = [&](const ConfigValue &entry) {
        if (entry.at("updated_at").text < filter.since)
            return false;
        if (!filter.admits(entry))
            return true;
        if (needsKeys && filter.wantedKeysOf(entry).empty())
            unsearched += entry.find("keys_incomplete") != nullptr ? 1 : 0;
        else if (std::ssize(entries.children) < m_options.limit)
            entries.children.push_back(entry);
        else
            hasMore = true;
        return !hasMore;
    };
    const std::string parameters
        = std::string(filter.hidesHosts ? "&hosts=false" : "&hosts=true") + (needsKeys ? "&keys=true" : "");
    if (const int code = forEachHistoryEntry(m_common.nodes, m_options.path, parameters, needsKeys ? "keys" : "", add))
        return code;
    if (m_common.printsJson)
        printBody(printIndented(entries));
    else
        printAsText(entries, "No known change of " + m_options.path + " matches.");
    if (unsearched > 0)
        log("Warning: " + std::to_string(unsearched)
            + " of the other changes may have changed this key, too. Their keys are too many, or the version before is "
              "not kept.");
    if (hasMore)
        log("Older changes match, too. To see them, use --limit or --until.");
    return Success;
}

/// Names the urgent rollouts that have stored no version, because instances may have run their files.
void HistoryCommand::logUrgentRollouts(const std::string &since)
{
    if (!matchesPath(m_options.path, {"/app", "/app/*"}) && !m_isAll)
        return;
    const ConfigValue entries
        = parseResponse(get("/history?rollouts=only&path=" + percentEncoded(m_options.path)).body);
    for (const ConfigValue &entry : entries.children) {
        const std::string &time = entry.at("updated_at").text;
        if (flagMember(entry, "urgent") && time >= since
            && parseRolloutState(entry.at("rollout").at("state").text) != RolloutState::Promoted)
            log("At " + shortTime(time) + " UTC, " + entry.at("by").text
                + " started an urgent rollout that has stored no version. See: nesoi rollouts /app/"
                + nameInPath(entry.at("path").text));
    }
}

/// Says so if the node leaves out the changes that the token may not read.
void HistoryCommand::logLimitsOfToken()
{
    const ConfigValue index = parseResponse(get("/").body);
    const ConfigValue &rules = index.at("token").at("allow");
    const auto isDenial = [](const ConfigValue &rule) { return rule.text == "none"; };
    if (!rules.children.empty() && (rules.find("/") == nullptr || std::ranges::any_of(rules.children, isDenial)))
        log("Note: this shows only the changes that your token may read. See: nesoi whoami");
}

int HistoryCommand::list()
{
    // With `hosts`, the response also tells if a node has not responded.
    const HttpResponse response
        = get(listPath("limit=" + std::to_string(m_options.limit) + (m_isAll ? "&hosts=true" : "")));
    if (response.status != 200)
        return reportRefusal(response, m_common.printsJson);
    const ConfigValue entries = parseResponse(response.body);
    if (entries.type != ConfigValue::Type::Array)
        return logUnexpectedResponse("is not a history");
    if (m_common.printsJson)
        printBody(response.body);
    else
        printAsText(entries, "No change of " + m_options.path + " is known.");
    if (!m_common.printsJson && !entries.children.empty())
        logUrgentRollouts(entries.children.back().at("updated_at").text);
    if (response.lacksHistory)
        log(m_isAll ? incompleteHistoryWarning
                    : "Warning: some versions are missing, because none of the nodes that responded has them.");
    if (std::cmp_equal(entries.children.size(), m_options.limit)) {
        const std::string oldest = versionName(entries.children.back().at("etag").text).value_or("?");
        if (!parseResponse(get(listPath("limit=1&before=" + oldest)).body).children.empty())
            log("There are older versions. --limit shows up to 1000."
                + std::string(m_isAll && std::ranges::any_of(entries.children, isOfHost)
                                  ? " To leave out the changes of hosts, use --no-hosts."
                                  : ""));
    }
    return Success;
}

int HistoryCommand::run()
{
    const int code = m_options.filter.isEmpty() ? list() : search();
    if (code == Success && m_isAll)
        logLimitsOfToken();
    return m_failure ? logRefusal(*m_failure, "Some changes are therefore shown without details.") : code;
}

} // namespace

Command makeHistoryCommand(CommonOptions &common)
{
    const auto options = std::make_shared<HistoryOptions>();
    Command command;
    command.name = "history";
    command.synonyms = {"audit", "blame", "log", "logs", "versions"};
    command.summary = "Shows who has changed what, when and why";
    Option path = pathArgument(
        options->path, "Such as /app/shop, or /app for all applications.\nDefault: all that your token may read",
        resourcePatterns({"/srv/*"}));
    path.synopsis = "[PATH]";
    path.refusesEmptyValue = true;
    command.options = {
        path,
        {"--diff", &options->showsDifferences, "Shows the values before and after each change"},
        {.synopsis = "--limit N",
         .target = &options->limit,
         .help = "Shows at most N changes. Default: 20",
         .range = {1, 1000}},
        showSecretsOption(options->showsSecrets),
    };
    command.options = joinOptions({command.options, options->filter.options()});
    command.examples = {
        {"List all that has changed since yesterday", "nesoi history --since yesterday --no-hosts"},
        {"List the latest changes of all applications", "nesoi history /app"},
        {"Find out who has changed a key this week", "nesoi history /app --key pool.max --since 7d"},
        {"Show the last change in full", "nesoi history /app/shop --diff --limit 1"},
    };
    command.check = [options] {
        const std::optional<Error> error = options->filter.normalize(std::nullopt);
        if (const std::optional<FolderFilePath> file = FolderFilePath::parse(options->path))
            return std::optional(
                Error{"The files of a folder have one history: nesoi history " + file->application + " --key PATH"});
        return error ? error : normalizeResourcePath("history", options->path);
    };
    command.run = [options, &common]() -> int {
        if (options->filter.dependsOnNow()) {
            const std::optional<std::time_t> now = requestClusterTime(common.nodes);
            if (!now)
                return NoNode;
            if (const std::optional<Error> error = options->filter.normalize(now))
                return logError(error->text, WrongUsage);
        }
        return HistoryCommand(common, *options).run();
    };
    return command;
}

} // namespace nesoi::client
