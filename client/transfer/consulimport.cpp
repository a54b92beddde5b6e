// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "transfer/consulimport.h"
#include "base/document.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "base/progress.h"
#include "common/files/formats/configfile.h"
#include "common/files/formats/folder.h"
#include "net/refusal.h"
#include "transfer/consulexport.h"
#include "transfer/consulmapping.h"
#include "transfer/upload.h"

#include <algorithm>
#include <cstddef>
#include <cstdio>
#include <iterator>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace nesoi::client
{

namespace
{

constexpr std::size_t applicationsPerBatch = 50; ///< A batch has at most 100 requests, and each one needs two.

std::string countedKeys(std::size_t count)
{
    return std::to_string(count) + (count == 1 ? " key" : " keys");
}

/// resources: members of a JSON object
std::string exportWith(const std::string &resources)
{
    return R"({"nesoi_export":1,"resources":{)" + resources + "}}";
}

/// Returns the member of an export that gives an application its new configuration. Its other members stay.
std::string exportedResource(const MappedApplication &application, ConfigValue document)
{
    document.type = ConfigValue::Type::Object;
    document.remove("config");
    document.remove("updated_at");
    if (hasFileMarker(document.at("config_file")))
        document.remove("config_file");
    document.set("name", ConfigValue::string(application.name));
    // Without `config`, the node parses the file and checks that it fits the other members.
    const ConfigValue *file = application.members.find("config_file");
    const ConfigValue &member = file != nullptr ? *file : application.members.at("config");
    document.set(member.key, member);
    return "\"/app/" + application.name + "\":" + printCompact(document);
}

/// Returns why a node refuses an application, with each place that violates its schema.
std::string describeRefusal(const std::string &path, const HttpResponse &response)
{
    const std::vector<ApiProblem::Finding> errors = ApiProblem::parse(response.body).errors;
    if (errors.empty())
        return "The node refuses " + path + ". " + problemOf(response) + " This concerns";
    std::string places;
    for (const ApiProblem::Finding &error : errors)
        places += (places.empty() ? "" : "; ") + error.pointer.substr(0, 200) + ' ' + error.detail.substr(0, 200);
    return path + " would violate its schema (" + places
        + "). The value of a key is always a string. Change the keys or " + path + "/schema";
}

/// Compares the mapped applications with those of the cluster, and collects those that have to be written.
class ImportComparison
{
public:
    ImportComparison(Nodes &nodes, const ImportOptions &options, RefusedKeys &refused)
        : m_nodes(nodes)
        , m_options(options)
        , m_refused(refused)
    {
    }

    /// Removes the applications whose keys are refused. Returns the response that has ended the comparison, if any.
    std::optional<HttpResponse> run(std::vector<MappedApplication> &applications);
    [[nodiscard]] std::string toExport() const { return exportWith(m_resources); }
    [[nodiscard]] const std::vector<std::string> &warnings() const { return m_warnings; }

private:
    std::vector<ConfigValue> fetchAll(std::span<const MappedApplication> applications);
    ConfigValue fetch(const std::string &path, const ConfigValue &batched);
    std::optional<std::string> compare(const MappedApplication &application, ConfigValue stored, bool hasSchema);
    HttpResponse post(const std::string &path, std::string body);

    EventLoop m_loop;
    Nodes &m_nodes;
    const ImportOptions &m_options;
    RefusedKeys &m_refused;
    std::string m_resources;
    std::vector<std::string> m_warnings;
    std::optional<HttpResponse> m_failure;
};

std::optional<HttpResponse> ImportComparison::run(std::vector<MappedApplication> &applications)
{
    Progress progress;
    std::vector<MappedApplication> accepted;
    for (std::size_t first = 0; first < applications.size() && !m_failure; first += applicationsPerBatch) {
        progress.show("comparing " + std::to_string(first) + " of " + std::to_string(applications.size()));
        const auto part
            = std::span(applications).subspan(first, std::min(applicationsPerBatch, applications.size() - first));
        std::vector<ConfigValue> stored = fetchAll(part);
        for (std::size_t i = 0; i < part.size() && !m_failure; ++i) {
            const bool hasSchema = stored[2 * i + 1].type != ConfigValue::Type::Null;
            if (const auto reason = compare(part[i], std::move(stored[2 * i]), hasSchema))
                std::ranges::move(part[i].keys(), std::back_inserter(m_refused[*reason]));
            else
                accepted.push_back(std::move(part[i]));
        }
    }
    applications = std::move(accepted);
    return m_failure;
}

/// Returns the document and the schema of each application. What does not exist is null.
std::vector<ConfigValue> ImportComparison::fetchAll(std::span<const MappedApplication> applications)
{
    std::vector<std::string> paths;
    std::string requests;
    for (const MappedApplication &application : applications) {
        for (const char *end : {"", "/schema"}) {
            paths.push_back("/app/" + application.name + end);
            requests.append(requests.empty() ? "" : ",").append(R"({"method":"GET","path":")" + paths.back() + "\"}");
        }
    }
    HttpResponse response = post("/batch", R"({"requests":[)" + requests + "]}");
    std::vector<ConfigValue> results = parseResponse(response.body).at("responses").children;
    if (response.status == 0)
        m_failure = std::move(response);
    results.resize(paths.size());
    for (std::size_t i = 0; i < paths.size() && !m_failure; ++i)
        results[i] = fetch(paths[i], results[i]);
    return results;
}

/// batched: the response in a batch. The request is repeated if that is missing or an error, as after 16 MiB.
ConfigValue ImportComparison::fetch(const std::string &path, const ConfigValue &batched)
{
    const std::string &status = batched.at("status").text;
    if (status == "404")
        return {};
    HttpResponse response;
    response.status = 200;
    response.body = batched.at("body").text;
    if (status != "200")
        response = sendAndWait(m_loop, m_nodes, comparisonRequest(path));
    ConfigValue value = response.status == 200 ? parseResponse(response.body) : ConfigValue();
    if (value.type == ConfigValue::Type::Null && response.status != 404)
        m_failure = std::move(response);
    return value;
}

/// Returns why the keys of this application are refused.
std::optional<std::string> ImportComparison::compare(const MappedApplication &application, ConfigValue stored,
                                                     bool hasSchema)
{
    const std::string path = "/app/" + application.name;
    const bool exists = stored.type != ConfigValue::Type::Null;
    const std::vector<std::string> losses = exists ? application.lossesOf(stored) : std::vector<std::string>();
    if (application.isContainedIn(stored) && (losses.empty() || !m_options.replaces))
        return std::nullopt;
    if (isFolder(stored))
        return path + " is a folder of files, which keys cannot replace. Rename the keys, or delete it first";
    if (!losses.empty() && !m_options.replaces) {
        const std::string more = losses.size() > 1 ? " and " + std::to_string(losses.size() - 1) + " more" : "";
        return path + " exists, and would lose " + losses.front() + more
            + ". --replace allows this, and lists all losses with --dry-run";
    }
    const bool mayBeRefused = hasSchema || stored.find("for") != nullptr;
    const std::string resource = exportedResource(application, std::move(stored));
    if (mayBeRefused) { // The refusal of a whole file would name only one application.
        HttpResponse response = post("/import?dry_run=true", exportWith(resource));
        if (response.status == 400 || response.status == 422)
            return describeRefusal(path, response);
        if (response.status != 200)
            m_failure = std::move(response);
    }
    for (const std::string &loss : losses)
        m_warnings.push_back((path + " loses ").append(loss).append("."));
    m_resources.append(m_resources.empty() ? "" : ",\n").append(resource);
    return std::nullopt;
}

/// Sends a POST that changes nothing.
HttpResponse ImportComparison::post(const std::string &path, std::string body)
{
    HttpRequest request = commandRequest("POST", path, std::move(body));
    request.isRepeatable = true;
    request.needsCurrentData = true;
    return sendAndWait(m_loop, m_nodes, std::move(request));
}

/// Prints where each prefix goes.
void printMapping(const ConsulMapping &mapping)
{
    std::vector<std::vector<std::string>> rows{{"IN CONSUL", "KEYS", "APPLICATION", "STORED AS", "IN /v1/kv"}};
    for (const MappedApplication &application : mapping.applications) {
        const std::string &format = application.members.at("config_file").at("format").text;
        const auto addRow = [&](const std::string &before, std::size_t count, const std::string &after) {
            rows.push_back({before, std::to_string(count), "/app/" + application.name,
                            format.empty() ? "strings" : format + " file", before == after ? "the same" : after});
        };
        if (application.file)
            addRow("app/" + application.name, 1, "app/" + application.name);
        if (application.values.empty())
            continue;
        const std::string end = application.values.begin()->first.empty() ? "" : "/";
        addRow(application.prefix + end, application.values.size(), application.newPrefix() + end);
    }
    if (rows.size() > 1)
        printTable(rows);
    if (mapping.folders > 0)
        std::printf("Folder keys that have no value and are not stored: %zu\n", mapping.folders);
    if (rows.size() > 1 || mapping.folders > 0)
        std::puts("");
    std::fflush(stdout);
}

void warnOfMovedKeys(const std::vector<MappedApplication> &applications)
{
    const auto moves
        = [](const MappedApplication &one) { return !one.values.empty() && one.prefix != one.newPrefix(); };
    if (const auto first = std::ranges::find_if(applications, moves); first != applications.end())
        log("Warning: keys outside of config/ move into it, such as " + first->prefix + " to " + first->newPrefix()
            + ". Change the prefix in the programs that read them.");
}

/// Returns their number.
std::size_t logRefusedKeys(const RefusedKeys &refused)
{
    std::size_t count = 0;
    for (const auto &[reason, keys] : refused) {
        log(reason + ':');
        for (const std::string &key : keys)
            log("  " + key);
        count += keys.size();
    }
    return count;
}

} // namespace

int importConsulExport(Nodes &nodes, const UploadFile &file, const ImportOptions &options, bool printsJson)
{
    Result<std::vector<ConsulKey>, Error> keys = readConsulExport(file);
    if (!keys)
        return logError(keys.error().text);
    if (keys->empty())
        log("Warning: the file has no keys. Check the prefix and the token of `consul kv export`.");
    ConsulMapping mapping = mapConsulKeys(*std::move(keys));
    ImportComparison comparison(nodes, options, mapping.refused);
    if (const std::optional<HttpResponse> failure = comparison.run(mapping.applications))
        return reportRefusal(*failure, printsJson, "Nothing was imported.");

    if (!printsJson)
        printMapping(mapping);
    warnOfMovedKeys(mapping.applications);
    for (const std::string &warning : comparison.warnings())
        log("Warning: " + warning);
    if (const std::size_t refused = logRefusedKeys(mapping.refused); refused > 0) {
        if (!options.isPartial)
            return logError("Nothing was imported because of " + countedKeys(refused)
                            + ". --partial imports all others.");
        log("Warning: the import leaves out " + countedKeys(refused) + '.');
    }
    UploadFile converted;
    converted.assign(comparison.toExport());
    return sendAndPrintChanges(
        nodes, converted, {.target = "/import", .isDryRun = options.isDryRun, .printsJson = printsJson, .changed = {}});
}

} // namespace nesoi::client
