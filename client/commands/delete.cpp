// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/apipath.h"
#include "base/document.h"
#include "base/output.h"
#include "commands/common/clusterpaths.h"
#include "commands/common/folderfile.h"
#include "commands/common/options.h"
#include "commands/common/requester.h"
#include "commands/deletionplan.h"
#include "net/affectedinstances.h"
#include "net/copies.h"
#include "net/dryrun.h"
#include "net/instancelist.h"
#include "net/refusal.h"

#include <cstdio>
#include <map>
#include <memory>
#include <utility>
#include <vector>

namespace nesoi::client
{

namespace
{

int deleteResource(CommonOptions &common, const std::string &path)
{
    Requester requester(common);
    AffectedInstances affected(common.nodes, {path});
    if (!requester.write("DELETE", path))
        return requester.exitCode();
    affected.logDeletion(path);
    if (!common.printsJson)
        std::printf("deleted %s\n", path.c_str());
    return requester.exitCode();
}

/// Lets a node check the deletion of each of these paths, and ends the output of a dry run.
int checkDeletions(CommonOptions &common, const std::vector<std::string> &paths)
{
    JsonMembers outcomes; // As in the response to a restore
    for (const std::string &path : paths) {
        const HttpResponse response = checkWrite(common.nodes, commandRequest("DELETE", path));
        const std::string advice = response.status == 404 ? adviceForPath(common.nodes, path, response) : "";
        if (const int code = reportCheck(response, common.printsJson, advice); code != Success)
            return code;
        outcomes[resourceOfPath(path)] = jsonString("deleted");
    }
    if (common.printsJson)
        printBody(printIndented(jsonObject(outcomes)));
    else
        printEndOfDryRun();
    return Success;
}

int deleteDry(CommonOptions &common, const std::string &path)
{
    if (!common.printsJson)
        printLines(describeDeletion(common.nodes, resourceOfPath(path)));
    return checkDeletions(common, {path});
}

/// Deletes the expired hosts of a service. It checks their states again after it has read their versions, and deletes
/// only these versions. So a host stays if it comes back at any time.
class ExpiredHostDeleter
{
public:
    explicit ExpiredHostDeleter(CommonOptions &common)
        : m_common(common)
    {
    }

    int run(const std::string &service);
    int runDry(const std::string &service);

private:
    using Requests = std::map<std::string, JsonMembers>; ///< By their paths

    std::vector<std::string> findExpired(const std::string &service);
    std::map<std::string, ConfigValue> readExpired(const std::string &service);
    std::size_t deleteHosts(const Requests &deletions);
    std::map<std::string, ConfigValue> sendInBatches(const Requests &requests, const std::string &route);

    CommonOptions &m_common;
    EventLoop m_loop;
    bool m_isCutShort = false; ///< The node has not listed all instances.
    int m_exitCode = Success;
};

int ExpiredHostDeleter::run(const std::string &service)
{
    std::map<std::string, ConfigValue> versions = readExpired(service);
    Requests deletions;
    for (const std::string &host : versions.empty() ? std::vector<std::string>() : findExpired(service)) {
        if (versions.contains(host))
            deletions[host] = {{"method", jsonString("DELETE")}, {"if_match", versions[host].at("etag")}};
    }
    const std::size_t count = deleteHosts(deletions);
    if (!m_common.printsJson && (count > 0 || m_exitCode == Success))
        std::printf("deleted %zu expired %s of %s\n", count, count == 1 ? "host" : "hosts", service.c_str());
    if (m_exitCode == Success && m_isCutShort)
        return logError("The service has too many hosts for one list. Repeat the command.");
    return m_exitCode;
}

int ExpiredHostDeleter::runDry(const std::string &service)
{
    const std::map<std::string, ConfigValue> versions = readExpired(service);
    if (m_exitCode != Success)
        return m_exitCode;
    std::vector<std::string> hosts;
    std::vector<std::string> lines;
    lines.reserve(versions.size());
    for (const auto &[host, version] : versions)
        lines.push_back("delete " + hosts.emplace_back(host));
    if (!m_common.printsJson)
        printLines(lines.empty() ? std::vector{service + " has no expired host."} : lines);
    const int code = checkDeletions(m_common, hosts);
    return code == Success && m_isCutShort ? logError("The service has too many hosts for one list.") : code;
}

/// Returns the responses to reads of the expired hosts, by their paths.
std::map<std::string, ConfigValue> ExpiredHostDeleter::readExpired(const std::string &service)
{
    Requests reads;
    for (const std::string &host : findExpired(service))
        reads[host] = {{"method", jsonString("GET")}};
    return sendInBatches(reads, "/batch");
}

/// Also returns the instances that have no host.
std::vector<std::string> ExpiredHostDeleter::findExpired(const std::string &service)
{
    std::vector<std::string> hosts;
    const auto add = [&hosts](const ConfigValue &instance) {
        if (const std::string &state = instance.at("state").text; state != "serving" && state != "disabled")
            hosts.push_back(instance.at("host").text);
        return false;
    };
    const InstanceList list(m_common.nodes, service, {.visit = add, .needsCurrentData = true});
    if (list.response.status != 200)
        m_exitCode = reportRefusal(list.response, m_common.printsJson);
    for (const ConfigValue &gap : list.json.at("incomplete").children) {
        const std::string &reason = gap.at("reason").text;
        m_isCutShort = m_isCutShort || reason == "limit";
        if (reason == "cut-off" || reason == "not-ready") // Such a node misses heartbeats.
            m_exitCode = logError(gap.at("summary").text + " Use another node.");
        else if (reason == "permissions")
            m_exitCode = logError("--expired needs read permission on all hosts of " + service + '.');
        else if (reason == "interrupted")
            m_exitCode = logError(gap.at("summary").text);
    }
    return hosts;
}

/// Returns how many of the hosts are gone. If a batch is sent twice, its second response refuses the deletions.
std::size_t ExpiredHostDeleter::deleteHosts(const Requests &deletions)
{
    const std::map<std::string, ConfigValue> deleted = sendInBatches(deletions, withCopies("/batch", m_common.nodes));
    Requests reads;
    for (const auto &[host, deletion] : deletions) {
        if (!deleted.contains(host))
            reads[host] = {{"method", jsonString("GET")}};
    }
    const std::size_t gone = reads.size() - sendInBatches(reads, "/batch").size();
    if (m_exitCode != Success)
        return deleted.size();
    if (gone > 0)
        m_exitCode = confirmUnchangedCopies(m_common.nodes, m_common.nodes.current);
    return deleted.size() + gone;
}

/// Returns the successful responses by their paths. It sends nothing after an error.
std::map<std::string, ConfigValue> ExpiredHostDeleter::sendInBatches(const Requests &requests, const std::string &route)
{
    constexpr std::size_t batchSize = 100;
    std::map<std::string, ConfigValue> results;
    for (auto next = requests.begin(); next != requests.end() && m_exitCode == Success;) {
        std::vector<std::string> paths;
        std::string body;
        for (; next != requests.end() && paths.size() < batchSize; ++next) {
            JsonMembers request = next->second;
            request["path"] = jsonString(paths.emplace_back(next->first));
            body += (body.empty() ? "" : ",") + printCompact(jsonObject(request));
        }
        HttpRequest request = commandRequest("POST", route, R"({"requests":[)" + body + "]}");
        request.isRepeatable = requests.begin()->second.at("method").text == "GET";
        const HttpResponse response = sendAndWait(m_loop, m_common.nodes, std::move(request));
        const std::vector<ConfigValue> responses = parseResponse(response.body).at("responses").children;
        if (responses.size() != paths.size()) {
            m_exitCode = logRefusal(response);
            break;
        }
        for (std::size_t i = 0; i < paths.size(); ++i) {
            const std::string &status = responses[i].at("status").text;
            if (status.starts_with('2'))
                results[paths[i]] = responses[i];
            else if (status != "404" && status != "412" && m_exitCode == Success)
                m_exitCode = logError(paths[i] + ": " + parseResponse(responses[i].at("body").text).at("detail").text,
                                      status == "503" ? NoNode : Failure);
        }
    }
    return results;
}

} // namespace

Command makeDeleteCommand(CommonOptions &common)
{
    const auto path = std::make_shared<std::string>();
    const auto onlyExpired = std::make_shared<bool>(false);
    const auto change = std::make_shared<ChangeOptions>();
    const auto patchName = std::make_shared<std::string>();
    Command command;
    command.name = "delete";
    command.synonyms = {"del", "deregister", "remove", "rm"};
    command.summary = "Deletes an application, a host or another resource";
    const std::vector<Option> own{
        pathArgument(*path, "Such as /app/shop, or /app/web/files/old.conf\nfor one file of a folder",
                     resourcePatterns()),
        {"--expired", onlyExpired.get(), "Deletes all expired hosts of the service PATH, including held ones"},
        filePatchOption(*patchName, *path),
        dryRunOption(change->isDryRun),
    };
    command.options = joinOptions({own, changeOptions(common, *change)});
    command.examples = {{"Delete an application", "nesoi delete /app/shop --reason \"moved to /app/store\""},
                        {"Show what would go with it, and which instances use it", "nesoi delete /app/shop --dry-run"},
                        {"Remove one file of a folder in steps", "nesoi delete /app/web/files/old.conf --rollout"},
                        {"Remove hosts that are gone for good", "nesoi delete /srv/shop --expired"}};
    command.check = [path, onlyExpired, change, &common]() -> std::optional<Error> {
        const bool isOfFolder = FolderFilePath::parse(*path).has_value();
        if (change->rollsOut && !isOfFolder)
            return wrongValue("--rollout needs a file of a folder, such as /app/web/files/old.conf", *path);
        if (change->isDryRun && !isOfFolder && !*onlyExpired && !hasOwnHistory(path->substr(0, path->find('?'))))
            return wrongValue("--dry-run needs one application, file, schema, host, web-hook, token or policy", *path);
        if (!*onlyExpired)
            return checkCopies(common, *path);
        std::optional<Error> problem = normalizeResourcePath("delete --expired", *path);
        if (problem || matchesPath(*path, {"/srv/*"}))
            return problem;
        return wrongValue("--expired needs a service, such as /srv/shop", *path);
    };
    command.run = [path, onlyExpired, change, patchName, &common] {
        if (const std::optional<FolderFilePath> file = FolderFilePath::parse(*path))
            return changeFolderFile(common, {.file = *file, .patchName = *patchName}, {}, *change);
        if (change->isDryRun)
            return *onlyExpired ? ExpiredHostDeleter(common).runDry(*path) : deleteDry(common, *path);
        return *onlyExpired ? ExpiredHostDeleter(common).run(*path) : deleteResource(common, *path);
    };
    return command;
}

} // namespace nesoi::client
