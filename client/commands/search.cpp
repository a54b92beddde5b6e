// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/apipath.h"
#include "base/output.h"
#include "base/progress.h"
#include "commands/common/options.h"
#include "commands/common/requester.h"
#include "common/files/formats/configfile.h"
#include "common/files/formats/folder.h"
#include "common/text/encoding.h"
#include "common/text/spelling.h"
#include "net/resourcechanges.h"

#include <algorithm>
#include <memory>
#include <set>
#include <utility>

namespace nesoi::client
{

namespace
{

struct SearchOptions {
    std::string text;
    std::string path = "/";
    bool isCaseSensitive = false;
    bool showsSecrets = false;
};

struct SearchHit {
    std::string path;
    std::string key; ///< As `nesoi get` takes it; empty for a line of a file
    std::string place; ///< Such as "for eu" or "line 3", if the key does not say enough
    ConfigValue value; ///< With its secrets masked
    std::size_t line = 0; ///< In its file, from 1. It is 0 if that is unknown.
    std::string file{}; ///< Its path, if the application is a folder
};

/// Finds the keys and values of one resource that contain the text.
class ResourceSearch
{
public:
    ResourceSearch(const SearchOptions &options, std::string path, std::vector<SearchHit> &hits)
        : m_options(options)
        , m_path(std::move(path))
        , m_hits(hits)
        , m_wanted(folded(options.text))
    {
    }

    void searchDocument(const ConfigValue &document);
    void searchApplication(const ConfigValue &document, const std::vector<ConfigValue> &schemas);

private:
    [[nodiscard]] std::string folded(const std::string &text) const
    {
        return m_options.isCaseSensitive ? text : toLowerCase(text);
    }
    [[nodiscard]] bool matches(const std::string &text) const { return folded(text).contains(m_wanted); }
    [[nodiscard]] bool matchesInside(const ConfigValue &value) const;
    void searchValue(const ConfigValue &value, const std::string &key, const std::string &place);
    void searchLines(const std::string &text, const std::string &masked, const std::string &key,
                     const std::string &place);
    void searchFile(const ConfigFile &file, const std::vector<ConfigValue> &schemas, const std::string &path = {});
    void searchFolder(const ConfigValue &entries, const std::vector<ConfigValue> &schemas, const std::string &place);

    const SearchOptions &m_options;
    std::string m_path;
    std::vector<SearchHit> &m_hits;
    std::string m_wanted;
    Secrets m_secrets;
};

void ResourceSearch::searchDocument(const ConfigValue &document)
{
    if (!m_options.showsSecrets)
        m_secrets.findInConfig(document);
    searchValue(document, {}, {});
}

void ResourceSearch::searchApplication(const ConfigValue &document, const std::vector<ConfigValue> &schemas)
{
    if (!m_options.showsSecrets)
        m_secrets.findInApplication(document, schemas);
    const std::size_t earlierHits = m_hits.size();
    const std::optional<EffectiveFile> effective = effectiveFile(document);
    const bool isText = effective && effective->file.format == ConfigFormat::Text;
    if (isFolder(document))
        searchFolder(document.at("config"), schemas, {});
    else if (!isText)
        searchValue(document.at("config"), {}, {});
    if (effective && hasFileMarker(document.at("config_file")) && m_hits.size() == earlierHits)
        searchFile(effective->file, schemas); // Otherwise each value would be found twice.
    for (const ConfigValue &field : document.children) {
        if (field.key == "for" && field.type == ConfigValue::Type::Object) {
            for (const ConfigValue &patch : field.children) {
                if (isFolder(document))
                    searchFolder(patch, schemas, "for " + patch.key + ", ");
                else
                    searchValue(patch, {}, "for " + patch.key);
            }
        } else if (field.key != "config" && field.key != spellingMember && !hasFileMarker(field)
                   && (field.key != "config_file" || !isFolder(document))) {
            searchValue(field, keyOfMember({}, m_secrets.maskedKey(field), false), "of the document");
        }
    }
}

bool ResourceSearch::matchesInside(const ConfigValue &value) const
{
    return matches(value.text) || std::ranges::any_of(value.children, [this](const ConfigValue &child) {
               return matches(child.key) || matchesInside(child);
           });
}

/// A secret counts as one value, because the keys below it can be secrets, too.
void ResourceSearch::searchValue(const ConfigValue &value, const std::string &key, const std::string &place)
{
    const bool isSecret = m_secrets.contains(value);
    if (!value.children.empty() && !isSecret) {
        for (std::size_t i = 0; i < value.children.size(); ++i) {
            const ConfigValue &child = value.children[i];
            searchValue(child,
                        value.type == ConfigValue::Type::Array
                            ? key + '[' + std::to_string(i) + ']'
                            : keyOfMember(key, m_options.showsSecrets ? child.key : m_secrets.maskedKey(child), false),
                        place);
        }
        return;
    }
    const bool isKeyFound = matches(key) || matches(value.key);
    if (!isKeyFound && !matchesInside(value))
        return;
    ConfigValue shown = m_options.showsSecrets ? value : m_secrets.masked(value);
    if (!isKeyFound && !isSecret && value.text.contains('\n'))
        searchLines(value.text, shown.text, key, place.empty() ? "" : place + ", ");
    else
        m_hits.push_back({m_path, key, place, std::move(shown), value.line});
}

/// masked: has the same lines as the text.
void ResourceSearch::searchLines(const std::string &text, const std::string &masked, const std::string &key,
                                 const std::string &place)
{
    const std::vector<std::string> lines = linesOfText(text);
    const std::vector<std::string> shown = linesOfText(masked);
    for (std::size_t i = 0; i < lines.size(); ++i) {
        if (matches(lines[i]))
            m_hits.push_back({m_path, key, place + "line " + std::to_string(i + 1),
                              jsonString(i < shown.size() ? shown[i] : std::string(secretMask)),
                              key.empty() ? i + 1 : 0});
    }
}

void ResourceSearch::searchFile(const ConfigFile &file, const std::vector<ConfigValue> &schemas,
                                const std::string &path)
{
    if (m_options.showsSecrets || !matches(file.text))
        return searchLines(file.text, file.text, {}, {});
    const auto values = parseConfig(file.format, file.text); // Only these know their lines.
    Secrets secrets;
    if (values)
        secrets.findInConfig(*values, schemas, nameInPath(m_path), path);
    searchLines(file.text, secrets.maskedFile(file.text, values ? &*values : nullptr, schemas), {}, {});
}

/// Searches the lines of each file, or else its keys, or else its path. place: stands before the path.
void ResourceSearch::searchFolder(const ConfigValue &entries, const std::vector<ConfigValue> &schemas,
                                  const std::string &place)
{
    for (const ConfigValue &entry : entries.children) {
        std::vector<SearchHit> hits;
        ResourceSearch search(m_options, m_path, hits);
        const ConfigFile file = fileOfEntry(entry).value_or(ConfigFile{ConfigFormat::Text});
        search.searchFile(file, schemas, entry.key);
        if (const auto values = parseConfig(file.format, file.text); values && hits.empty()) {
            if (!m_options.showsSecrets)
                search.m_secrets.findInConfig(*values, schemas, nameInPath(m_path), entry.key);
            search.searchValue(*values, {}, {});
        }
        if (hits.empty() && matches(entry.key))
            hits.push_back({m_path, {}, {}, entry.type == ConfigValue::Type::Null ? ConfigValue() : jsonString({})});
        for (SearchHit &hit : hits) {
            hit.file = entry.key;
            hit.place = place + hit.file + (hit.line > 0 ? ", line " + std::to_string(hit.line) : "");
            m_hits.push_back(std::move(hit));
        }
    }
}

/// Returns the texts that a node must look for. It sees only JSON, where server.port may be the key "port".
std::vector<std::string> queriesFor(const std::string &text)
{
    std::vector<std::string> queries{text};
    for (std::size_t dot = text.find('.'); dot < text.size() - 1; dot = text.find('.', dot + 1))
        queries.push_back('"' + text.substr(dot + 1));
    if (queries.size() > 1) // The keys of a folder's files are not in its JSON.
        queries.emplace_back(R"("nesoi_folder")");
    return queries;
}

/// Returns the resources that may have a hit, or logs why they are unknown.
std::optional<std::set<std::string>> findSearchCandidates(Requester &requester, const SearchOptions &options)
{
    std::set<std::string> paths;
    for (const std::string &query : queriesFor(options.text)) {
        const std::string target = "/search?limit=1000&q=" + percentEncoded(query)
            + "&path=" + percentEncoded(options.path) + (options.isCaseSensitive ? "&case=true" : "");
        std::string next;
        do {
            const auto page = requester.readJson(target + (next.empty() ? "" : "&after=" + percentEncoded(next)));
            if (!page)
                return std::nullopt;
            for (const ConfigValue &resource : page->at("resources").children)
                paths.insert(resource.at("path").text);
            next = page->at("next").text;
        } while (!next.empty());
    }
    return paths;
}

/// Returns a value for the table. Of a long one, it is the part around the text.
std::string cellOfHit(const ConfigValue &value, const std::string &text)
{
    const std::string whole = value.type == ConfigValue::Type::String ? value.text : printCompact(value);
    const std::size_t found = toLowerCase(whole).find(toLowerCase(text));
    return shownPart(whole, found == std::string::npos ? whole : std::string(whole).erase(found, text.size()));
}

void printHitsAsTable(const std::vector<SearchHit> &hits, const std::string &text)
{
    std::vector<std::vector<std::string>> rows{{"PATH", "KEY", "VALUE"}};
    for (const SearchHit &hit : hits) {
        const std::string place = hit.place.empty() ? "" : (hit.key.empty() ? "(" : " (") + hit.place + ')';
        rows.push_back(
            {hit.path, hit.key.empty() && place.empty() ? "." : hit.key + place, cellOfHit(hit.value, text)});
    }
    printTable(rows);
}

void printHitsAsJson(const std::vector<SearchHit> &hits)
{
    ConfigValue list{ConfigValue::Type::Array};
    for (const SearchHit &hit : hits) {
        JsonMembers fields{{"path", jsonString(hit.path)}, {"key", jsonString(hit.key)}, {"value", hit.value}};
        if (!hit.place.empty())
            fields["place"] = jsonString(hit.place);
        if (!hit.file.empty())
            fields["file"] = jsonString(hit.file);
        if (!hit.file.empty() && hit.line > 0)
            fields["line"] = jsonNumber(hit.line);
        list.children.push_back(jsonObject(fields));
    }
    printBody(printIndented(list));
}

/// Returns the exit codes of grep, and NoNode.
int runSearch(CommonOptions &common, const SearchOptions &options)
{
    Requester requester(common);
    const auto failure = [&requester] { return requester.exitCode() == NoNode ? NoNode : WrongUsage; };
    const std::optional<std::set<std::string>> paths = findSearchCandidates(requester, options);
    if (!paths)
        return failure();
    std::vector<SearchHit> hits;
    Progress progress;
    std::size_t done = 0;
    for (const std::string &path : *paths) {
        progress.show("reading " + std::to_string(++done) + " of " + std::to_string(paths->size()) + " resources");
        const std::optional<ConfigValue> stored = requester.readJson(path, true); // It may be deleted by now.
        if (!stored)
            return failure();
        const ConfigValue document = withoutAddedMembers(path, *stored);
        ResourceSearch search(options, path, hits);
        if (namesApplication(path)) {
            const ResourceChanges masks(common.nodes, path, options.showsSecrets, ResourceChanges::Schemas::Current,
                                        &requester.loop());
            search.searchApplication(document, masks.options().schemas);
        } else {
            search.searchDocument(document);
        }
    }
    progress.clear();
    if (common.printsJson)
        printHitsAsJson(hits);
    else if (!hits.empty())
        printHitsAsTable(hits, options.text);
    if (hits.empty())
        return logError("Nothing" + (options.path == "/" ? "" : " in " + options.path)
                        + " that you can read contains this text.");
    return Success;
}

} // namespace

Command makeSearchCommand(CommonOptions &common)
{
    const auto options = std::make_shared<SearchOptions>();
    Command command;
    command.name = "search";
    command.synonyms = {"find", "grep"};
    command.summary = "Finds a text in the keys and values of applications and hosts";
    Option path = pathArgument(options->path, "Such as /app or /srv/shop. Default: everywhere", {"/app/*", "/srv/*"});
    path.synopsis = "[PATH]";
    command.options = {
        {"TEXT", &options->text, "A part of a value, or of a key such as server.port"},
        path,
        {"--case-sensitive", &options->isCaseSensitive, "Tells upper case from lower case"},
        showSecretsOption(options->showsSecrets),
    };
    command.examples = {
        {"Find all that still names an old database", "nesoi search db1.example"},
        {"Compare one key in all applications", "nesoi search pool.max /app"},
    };
    command.outputFailure = WrongUsage; // 1 means that nothing was found.
    command.check = [options]() -> std::optional<Error> {
        constexpr std::size_t maxCharacters = 200; // Of GET /search
        if (options->text.empty() || countCharacters(options->text) > maxCharacters || options->text.contains('\n'))
            return Error{"TEXT must be one line of 1 to 200 characters."};
        return normalizeResourcePath("search", options->path);
    };
    command.run = [options, &common] { return runSearch(common, *options); };
    return command;
}

} // namespace nesoi::client
