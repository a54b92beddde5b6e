// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/apipath.h"
#include "base/output.h"
#include "base/progress.h"
#include "commands/common/options.h"
#include "commands/common/requester.h"
#include "common/files/formats/configfile.h"
#include "common/files/formats/folder.h"
#include "common/files/formats/outline.h"
#include "common/text/encoding.h"
#include "common/text/linenumbers.h"
#include "common/text/textfinder.h"
#include "net/resourcechanges.h"

#include <algorithm>
#include <map>
#include <memory>
#include <ranges>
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

/// What is searched, and in which resource
struct SearchScope {
    const TextFinder &finder;
    bool showsSecrets = false;
    std::string path;
    std::vector<ConfigValue> schemas{};
};

std::string withoutOuterBlanks(const std::string &line)
{
    const std::size_t begin = line.find_first_not_of(" \t");
    return begin == std::string::npos ? "" : line.substr(begin, line.find_last_not_of(" \t") + 1 - begin);
}

/// Finds the keys, values and lines that contain the text. A line is not listed again if its key is.
class HitCollector
{
public:
    /// secrets: those of the values that it gets.
    HitCollector(const SearchScope &scope, const Secrets &secrets)
        : m_scope(scope)
        , m_secrets(secrets)
    {
    }

    void searchValue(const ConfigValue &value, const std::string &key, const std::string &place);
    /// source: null if the file is invalid.
    void searchFile(const ConfigFile &file, const ParsedSource *source);

    std::vector<SearchHit> hits;

private:
    [[nodiscard]] bool matches(const std::string &text) const { return m_scope.finder.isIn(text); }
    [[nodiscard]] bool matchesInside(const ConfigValue &value) const;
    void searchLinesOfValue(const ConfigValue &value, const std::string &masked, const std::string &key,
                            const std::string &place);
    void noteLinesOf(const ConfigValue &value);
    [[nodiscard]] std::vector<std::size_t> findUnlistedLines(const std::string &text);
    [[nodiscard]] std::string maskedText(const ConfigFile &file, const ParsedSource *source) const;

    const SearchScope &m_scope;
    const Secrets &m_secrets;
    std::set<std::size_t> m_listedLines; ///< The lines of the file for which a hit stands
    std::multimap<std::string, std::size_t> m_hitsInStrings; ///< The indexes of hits in strings, by their lines' texts
};

bool HitCollector::matchesInside(const ConfigValue &value) const
{
    return matches(value.text) || std::ranges::any_of(value.children, [this](const ConfigValue &child) {
               return matches(child.key) || matchesInside(child);
           });
}

/// A secret counts as one value, because the keys below it can be secrets, too.
void HitCollector::searchValue(const ConfigValue &value, const std::string &key, const std::string &place)
{
    const bool showsSecrets = m_scope.showsSecrets;
    const bool isSecret = !showsSecrets && m_secrets.contains(value);
    const bool isKeyFound = matches(key) || matches(value.key);
    if (!value.children.empty() && !isSecret) {
        if (matches(key)) // So all keys below it are listed.
            m_listedLines.insert(value.line);
        for (std::size_t i = 0; i < value.children.size(); ++i) {
            const ConfigValue &child = value.children[i];
            searchValue(child,
                        value.type == ConfigValue::Type::Array
                            ? key + '[' + std::to_string(i) + ']'
                            : keyOfMember(key, showsSecrets ? child.key : m_secrets.maskedKey(child), false),
                        place);
        }
        return;
    }
    if (!isKeyFound && !matchesInside(value))
        return;
    ConfigValue shown = showsSecrets ? value : m_secrets.masked(value);
    if (!isKeyFound && !isSecret && value.text.contains('\n'))
        return searchLinesOfValue(value, shown.text, key, place.empty() ? "" : place + ", ");
    noteLinesOf(value);
    hits.push_back({m_scope.path, key, place, std::move(shown), value.line});
}

/// masked: has the same lines as the value.
void HitCollector::searchLinesOfValue(const ConfigValue &value, const std::string &masked, const std::string &key,
                                      const std::string &place)
{
    const std::vector<std::string> lines = linesOfText(value.text);
    const std::vector<std::string> shown = linesOfText(masked);
    for (std::size_t i = 0; i < lines.size(); ++i) {
        if (!matches(lines[i]))
            continue;
        m_hitsInStrings.emplace(withoutOuterBlanks(lines[i]), hits.size());
        hits.push_back({m_scope.path, key, place + "line " + std::to_string(i + 1),
                        jsonString(i < shown.size() ? shown[i] : std::string(secretMask)), value.line});
    }
}

void HitCollector::noteLinesOf(const ConfigValue &value)
{
    m_listedLines.insert(value.line);
    for (const ConfigValue &child : value.children)
        noteLinesOf(child);
}

/// Returns the numbers of the lines that match, and for which no hit stands. Hits in strings get their exact lines.
std::vector<std::size_t> HitCollector::findUnlistedLines(const std::string &text)
{
    std::vector<std::size_t> numbers;
    std::size_t number = 0;
    for (const std::string &line : linesOfText(text)) {
        ++number;
        if (!matches(line))
            continue;
        if (const auto [hit, end] = m_hitsInStrings.equal_range(withoutOuterBlanks(line)); hit != end)
            hits[m_hitsInStrings.extract(hit).mapped()].line = number;
        else
            numbers.push_back(number);
    }
    for (const auto &[line, index] : m_hitsInStrings) // Such a string is written in one line.
        m_listedLines.insert(hits[index].line);
    if (!hasOtherLineBreaks(text))
        std::erase_if(numbers, [this](std::size_t line) { return m_listedLines.contains(line); });
    return numbers;
}

std::string HitCollector::maskedText(const ConfigFile &file, const ParsedSource *source) const
{
    if (m_scope.showsSecrets)
        return file.text;
    if (source != nullptr && (file.format != ConfigFormat::Text || m_secrets.contains(source->values)))
        return m_secrets.maskedFile(file, source->values, source->outline);
    return m_secrets.maskedFile(file.text, nullptr, m_scope.schemas);
}

void HitCollector::searchFile(const ConfigFile &file, const ParsedSource *source)
{
    if (source != nullptr && file.format != ConfigFormat::Text)
        searchValue(source->values, {}, {});
    const std::vector<std::size_t> numbers = findUnlistedLines(file.text);
    const std::vector<std::string> shown = linesOfText(numbers.empty() ? "" : maskedText(file, source));
    for (const std::size_t number : numbers)
        hits.push_back({m_scope.path,
                        {},
                        "line " + std::to_string(number),
                        jsonString(number <= shown.size() ? shown[number - 1] : std::string(secretMask)),
                        number});
    std::ranges::stable_sort(hits, {}, &SearchHit::line);
}

/// secrets: those that the rest of the document has. path: of the file, if it is in a folder.
std::vector<SearchHit> hitsInFile(const SearchScope &scope, const ConfigFile &file, Secrets secrets,
                                  const std::string &path = {})
{
    const auto source = parseSource(file.format, file.text);
    if (source)
        secrets.findInConfig(source->values, scope.schemas, nameInPath(scope.path), path);
    HitCollector collector(scope, secrets);
    collector.searchFile(file, source ? &*source : nullptr);
    return std::move(collector.hits);
}

/// A file without any hit is listed if its path matches. place: stands before the path.
std::vector<SearchHit> hitsInFolder(const SearchScope &scope, const ConfigValue &entries, const std::string &place)
{
    std::vector<SearchHit> all;
    for (const ConfigValue &entry : entries.children) {
        std::vector<SearchHit> hits
            = hitsInFile(scope, fileOfEntry(entry).value_or(ConfigFile{ConfigFormat::Text}), {}, entry.key);
        if (hits.empty() && scope.finder.isIn(entry.key))
            hits.push_back(
                {scope.path, {}, {}, entry.type == ConfigValue::Type::Null ? ConfigValue() : jsonString({})});
        for (SearchHit &hit : hits) {
            hit.file = entry.key;
            hit.place = place + hit.file + (hit.line > 0 ? ", line " + std::to_string(hit.line) : "");
            all.push_back(std::move(hit));
        }
    }
    return all;
}

std::vector<SearchHit> hitsInDocument(const SearchScope &scope, const ConfigValue &document)
{
    Secrets secrets;
    secrets.findInConfig(document);
    HitCollector collector(scope, secrets);
    collector.searchValue(document, {}, {});
    return std::move(collector.hits);
}

std::vector<SearchHit> hitsInApplication(const SearchScope &scope, const ConfigValue &document)
{
    Secrets secrets;
    secrets.findInApplication(document, scope.schemas);
    HitCollector collector(scope, secrets);
    const std::optional<EffectiveFile> effective = isFolder(document) ? std::nullopt : effectiveFile(document);
    const bool hasFile = effective
        && (effective->source == EffectiveFile::Source::File || effective->file.format == ConfigFormat::Text);
    if (hasFile)
        collector.hits = hitsInFile(scope, effective->file, secrets);
    if (isFolder(document))
        collector.hits = hitsInFolder(scope, document.at("config"), {});
    else if (!hasFile || contradictsConfig(*effective, document))
        collector.searchValue(document.at("config"), {}, {});
    for (const ConfigValue &field : document.children) {
        if (field.key == "for" && field.type == ConfigValue::Type::Object) {
            for (const ConfigValue &patch : field.children) {
                if (isFolder(document))
                    collector.hits.append_range(hitsInFolder(scope, patch, "for " + patch.key + ", "));
                else
                    collector.searchValue(patch, {}, "for " + patch.key);
            }
        } else if (field.key != "config" && field.key != spellingMember && !hasFileMarker(field)
                   && (field.key != "config_file" || !isFolder(document))) {
            collector.searchValue(field, keyOfMember({}, secrets.maskedKey(field), false), "of the document");
        }
    }
    return std::move(collector.hits);
}

/// Returns the texts that a node must look for, so that it finds each resource with a hit. It sees only JSON, where
/// server.ports[1] is in the key "ports", and where the files of a folder are not parsed.
std::set<std::string> queriesFor(const std::string &text)
{
    const std::size_t tail = text.find_last_not_of("[].0123456789") + 1;
    std::string stem = tail == 0 && text.contains(']') ? "" : text.substr(0, text.find('[', tail));
    if (stem.ends_with('.'))
        stem.pop_back();
    std::set<std::string> queries{stem.empty() ? "\"" : stem, R"("nesoi_folder")"};
    for (std::size_t dot = stem.find('.'); dot != std::string::npos; dot = stem.find('.', dot + 1))
        queries.insert((stem[dot + 1] == '"' ? "" : "\"") + stem.substr(dot + 1));
    return queries;
}

/// Compat(0.5.0): These nodes ignore only the case of ASCII. Returns the longest part of a query that is in ASCII.
std::string asciiPartOf(std::string_view query)
{
    const auto isAscii = [](char byte) { return static_cast<unsigned char>(byte) < 0x80; };
    std::string longest;
    for (const auto part : std::views::chunk_by(query, [&](char a, char b) { return isAscii(a) == isAscii(b); })) {
        if (isAscii(part.front()) && part.size() > longest.size())
            longest.assign(part.begin(), part.end());
    }
    return longest.empty() ? "\"" : longest;
}

/// Returns the resources that may have a hit, or logs why they are unknown.
std::optional<std::set<std::string>> findSearchCandidates(Requester &requester, const SearchOptions &options)
{
    std::set<std::string> paths;
    for (std::string query : queriesFor(options.text)) {
        std::string next;
        for (bool hasMore = true; hasMore;) {
            const auto page
                = requester.readJson("/search?limit=1000&q=" + percentEncoded(query) + "&path="
                                     + percentEncoded(options.path) + (options.isCaseSensitive ? "&case=true" : "")
                                     + (next.empty() ? "" : "&after=" + percentEncoded(next)));
            if (!page)
                return std::nullopt;
            if (!options.isCaseSensitive && !flagMember(*page, "folds_unicode") && asciiPartOf(query) != query) {
                query = asciiPartOf(query);
                continue;
            }
            for (const ConfigValue &resource : page->at("resources").children)
                paths.insert(resource.at("path").text);
            next = page->at("next").text;
            hasMore = !next.empty();
        }
    }
    return paths;
}

/// Returns a value for the table. Of a long one, it is the part around the text.
std::string cellOfHit(const ConfigValue &value, const TextFinder &finder)
{
    const std::string whole = value.type == ConfigValue::Type::String ? value.text : printCompact(value);
    const std::optional<TextFinder::Place> found = finder.find(whole);
    return shownPart(whole, found ? std::string(whole).erase(found->begin, found->size) : whole);
}

void printHitsAsTable(const std::vector<SearchHit> &hits, const TextFinder &finder)
{
    std::vector<std::vector<std::string>> rows{{"PATH", "KEY", "VALUE"}};
    for (const SearchHit &hit : hits) {
        const std::string place = hit.place.empty() ? "" : (hit.key.empty() ? "(" : " (") + hit.place + ')';
        rows.push_back(
            {hit.path, hit.key.empty() && place.empty() ? "." : hit.key + place, cellOfHit(hit.value, finder)});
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
    const TextFinder finder(options.text, options.isCaseSensitive);
    std::vector<SearchHit> hits;
    Progress progress;
    std::size_t done = 0;
    for (const std::string &path : *paths) {
        progress.show("reading " + std::to_string(++done) + " of " + std::to_string(paths->size()) + " resources");
        const std::optional<ConfigValue> stored = requester.readJson(path, true); // It may be deleted by now.
        if (!stored)
            return failure();
        const ConfigValue document = withoutAddedMembers(path, *stored);
        if (namesApplication(path)) {
            const ResourceChanges masks(common.nodes, path, options.showsSecrets, ResourceChanges::Schemas::Current,
                                        &requester.loop());
            hits.append_range(
                hitsInApplication({finder, options.showsSecrets, path, masks.options().schemas}, document));
        } else {
            hits.append_range(hitsInDocument({finder, options.showsSecrets, path}, document));
        }
    }
    progress.clear();
    if (common.printsJson)
        printHitsAsJson(hits);
    else if (!hits.empty())
        printHitsAsTable(hits, finder);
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
    command.summary = "Finds a text in the keys, values and files of applications and hosts";
    Option path = pathArgument(options->path, "Such as /app or /srv/shop. Default: everywhere", {"/app/*", "/srv/*"});
    path.synopsis = "[PATH]";
    command.options = {
        {"TEXT", &options->text, "A part of a line, of a value, or of a key such as\nserver.port or hosts[1]"},
        path,
        {"--case-sensitive", &options->isCaseSensitive, "Tells upper case from lower case"},
        showSecretsOption(options->showsSecrets),
    };
    command.examples = {
        {"Find all that still names an old database", "nesoi search db1.example"},
        {"Compare one key in all applications", "nesoi search pool.max /app"},
        {"Find a text that begins with a hyphen", "nesoi search -- -Xmx2g"},
    };
    command.outputFailure = WrongUsage; // 1 means that nothing was found.
    command.check = [options]() -> std::optional<Error> {
        constexpr std::size_t maxCharacters = 200; // Of GET /search
        if (options->text.empty() || countCharacters(options->text) > maxCharacters || options->text.contains('\n'))
            return Error{"TEXT must be one line of 1 to 200 characters."};
        if (!isUtf8(options->text))
            return Error{"TEXT must be UTF-8. Check the encoding of your terminal or script."};
        return normalizeResourcePath("search", options->path);
    };
    command.run = [options, &common] { return runSearch(common, *options); };
    return command;
}

} // namespace nesoi::client
