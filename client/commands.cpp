// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands.h"
#include "apipath.h"
#include "config/configfile.h"
#include "hosts.h"
#include "output.h"

#include <algorithm>
#include <cstdio>
#include <set>
#include <utility>

namespace nesoi
{

namespace
{

/// Returns what is left of a path without its query.
std::string withoutQuery(const std::string &path)
{
    return path.substr(0, path.find('?'));
}

/// Returns the names and values of an object: "http=http://10.0.0.7:8080/ metrics=…".
std::string joined(const ConfigValue &object)
{
    std::string text;
    for (const ConfigValue &value : object.children)
        text += (text.empty() ? "" : " ") + value.key + '=' + value.text;
    return text;
}

std::string joinedArray(const ConfigValue &array)
{
    std::string text;
    for (const ConfigValue &value : array.children) {
        if (array.type == ConfigValue::Type::Array && value.type == ConfigValue::Type::String)
            text += (text.empty() ? "" : ",") + value.text;
    }
    return text;
}

/// Returns the time without fractions of a second.
std::string shortTime(const std::string &time)
{
    return time.substr(0, time.find('.'));
}

/// Returns whether the path of a file says nothing about its content: the standard input, or <(command) of a shell.
bool isNamelessFile(const std::string &file)
{
    return file == "-" || file == "/dev/stdin" || file.starts_with("/dev/fd/") || file.starts_with("/proc/self/fd/");
}

/// Returns whether a body is JSON with the members of an application.
bool isApplicationDocument(std::string_view body, const std::string &name)
{
    const ConfigValue json = parseResponse(normalizeUnicode(body));
    return memberOf(json, "name").text == name
        && (json.find("config") != nullptr || hasFileMarker(memberOf(json, "config_file")));
}

/// Returns whether an application exists and its `config` has members or elements.
bool hasValues(EventLoop &loop, Nodes &nodes, const std::string &name)
{
    HttpRequest request;
    request.url = "/app/" + name;
    return !memberOf(parseResponse(sendAndWait(loop, nodes, std::move(request)).body), "config").children.empty();
}

} // namespace

Commands::Commands(Nodes nodes, bool printsJson)
    : m_nodes(std::move(nodes))
    , m_printsJson(printsJson)
{
}

/// Returns the body of the response, or prints why there is none.
std::optional<std::string> Commands::request(const std::string &method, const std::string &path, std::string body)
{
    HttpRequest request;
    request.method = method;
    request.url = path;
    request.body = std::move(body);
    request.timeout = commandTimeout;
    request.maxResponse = maxBodyBytes;
    HttpResponse response = sendAndWait(m_loop, m_nodes, std::move(request));
    m_status = response.status;
    if (!response.warning.empty())
        log("Warning: " + response.warning);
    if (response.status / 100 == 2)
        return std::move(response.body);
    if (m_printsJson)
        printBody(response.body);
    log(problemOf(response));
    return std::nullopt;
}

int Commands::get(const std::string &path)
{
    const std::optional<std::string> text = request("GET", path);
    if (!text)
        return failure();
    const ConfigValue json = m_printsJson || isConfigPath(path) ? ConfigValue() : parseResponse(*text);
    const std::string resource = withoutQuery(path);
    if (json.type != ConfigValue::Type::Object) {
        printBody(*text);
        return Success;
    }
    if (matchesPath(path, {"/srv/*"}) && !resource.ends_with('/'))
        return printHosts(path, json);
    if (resource != "/app" && resource != "/srv") {
        printBody(printIndented(json));
        return Success;
    }
    std::vector<std::vector<std::string>> rows{resource == "/app"
                                                   ? std::vector<std::string>{"APPLICATION", "UPDATED (UTC)"}
                                                   : std::vector<std::string>{"SERVICE", "HOSTS"}};
    for (const ConfigValue &value : json.children)
        rows.push_back({value.key,
                        resource == "/app" ? shortTime(memberOf(value, "updated_at").text)
                                           : joinedArray(memberOf(value, "hosts"))});
    printTable(rows);
    return Success;
}

int Commands::printHosts(const std::string &path, const ConfigValue &hosts)
{
    const std::optional<std::string> text = request("GET", withParameter(path, "alive=true"));
    const ConfigValue aliveHosts = parseResponse(text.value_or(""));
    if (aliveHosts.type != ConfigValue::Type::Object)
        return failure();
    std::set<std::string> alive;
    for (const ConfigValue &host : aliveHosts.children)
        alive.insert(host.key);
    std::vector<std::vector<std::string>> rows{{"HOST", "STATE", "ENDPOINTS", "LABELS", "USING"}};
    for (const ConfigValue &host : hosts.children) {
        std::string versions;
        for (const auto &[application, version] : usedApplications(host))
            versions += (versions.empty() ? "" : ", ") + application + " of " + shortTime(version);
        rows.push_back({host.key, alive.contains(host.key) ? "alive" : "expired", joined(memberOf(host, "endpoints")),
                        joinedArray(memberOf(host, "labels")), versions});
    }
    for (const std::size_t column : {4U, 3U}) { // Most services do not have them.
        if (std::all_of(rows.begin() + 1, rows.end(), [&](const auto &row) { return row[column].empty(); })) {
            for (std::vector<std::string> &row : rows)
                row.erase(row.begin() + static_cast<std::ptrdiff_t>(column));
        }
    }
    printTable(rows);
    return Success;
}

int Commands::getConfiguration(const std::string &path, const Instance &instance)
{
    std::string document = path; // Only the document has the patches.
    if (isConfigPath(path))
        document.erase(("/app/" + nameInPath(path)).size(), std::string_view("/config").size());
    if (!matchesPath(document, {"/app/*", "/app/*/history/*"})) {
        log("--label and --host need an application, such as /app/shop.");
        return Failure;
    }
    const std::optional<std::string> text = request("GET", document);
    if (!text)
        return failure();
    const Result<Configuration, Problem> configuration = configurationFor(instance, *text);
    if (!configuration) {
        log(configuration.error().text);
        return Failure;
    }
    if (!configuration->warning.empty())
        log("Warning: " + configuration->warning);
    printBody(configuration->bytes);
    return Success;
}

int Commands::put(const std::string &path, const std::string &file, std::optional<ConfigFormat> format)
{
    Result<std::string, Problem> body = readFile(file, maxBodyBytes);
    if (!body) {
        log(body.error().text);
        return WrongUsage;
    }
    bool losesValues = false;
    if (isConfigPath(path) && !format && !isNamelessFile(file) && !hasParameter(path, "format")) {
        format = formatOfFileName(file);
        losesValues = format == ConfigFormat::Text && hasValues(m_loop, m_nodes, nameInPath(path));
    }
    const std::string target = format ? withParameter(path, "format=" + std::string(formatName(*format))) : path;
    const std::optional<std::string> text = request("PUT", target, *body);
    if (!text) {
        if (m_status == 400 && matchesPath(path, {"/app/*"}) && !isApplicationDocument(*body, nameInPath(path)))
            log("If this is the configuration file of your program, use: nesoi put /app/" + nameInPath(path)
                + "/config " + (isNamelessFile(file) ? "--format FORMAT" : file));
        return failure();
    }
    if (losesValues)
        log("Warning: the name " + file
            + " makes it a text, so `config` has lost its keys. To keep them, use --format.");
    if (body->empty() && isNamelessFile(file))
        log("Warning: the input was empty. The earlier file is in /app/" + nameInPath(path)
            + "/config/history/previous.");
    if (isConfigPath(path))
        warnOfOldHosts(m_loop, m_nodes, nameInPath(path));
    if (m_printsJson) {
        printBody(*text);
        return Success;
    }
    std::printf("%s %s\n", m_status == 201 ? "created" : "replaced", path.c_str());
    const std::string token = matchesPath(path, {"/tokens/*"}) ? memberOf(parseResponse(*text), "token").text : "";
    if (!token.empty())
        std::printf("Its token, which is shown only now: %s\n", printable(token).c_str());
    return Success;
}

int Commands::remove(const std::string &path)
{
    if (!request("DELETE", path))
        return failure();
    if (!m_printsJson)
        std::printf("deleted %s\n", path.c_str());
    return Success;
}

int Commands::showMembers()
{
    const std::optional<std::string> text = request("GET", "/cluster");
    if (!text)
        return failure();
    const ConfigValue cluster = parseResponse(*text);
    if (m_printsJson || cluster.type != ConfigValue::Type::Object) {
        printBody(*text);
        return Success;
    }
    const std::string leader = memberOf(cluster, "leader").text;
    const std::string self = memberOf(memberOf(cluster, "self"), "id").text;
    std::vector<std::vector<std::string>> rows{{"ADDRESS", "STATE", "VERSION", "ROLE"}};
    for (const ConfigValue &node : memberOf(cluster, "members").children) {
        const std::string id = memberOf(node, "id").text;
        rows.push_back({memberOf(node, "address").text, memberOf(node, "state").text, memberOf(node, "version").text,
                        std::string(id == leader ? "leader" : "") + (id == leader && id == self ? ", " : "")
                            + (id == self ? "sends this list" : "")});
    }
    printTable(rows);
    return Success;
}

int Commands::exportResources(const std::vector<std::string> &paths)
{
    std::string target = "/export";
    for (const std::string &path : paths)
        target += (target == "/export" ? "?path=" : "&path=") + path;
    const std::optional<std::string> text = request("GET", target);
    if (!text)
        return failure();
    printBody(*text);
    return Success;
}

int Commands::importResources(const std::string &file, bool isDryRun)
{
    Result<std::string, Problem> body = readFile(file, maxBodyBytes);
    if (!body) {
        log(body.error().text);
        return WrongUsage;
    }
    const std::optional<std::string> text
        = request("POST", isDryRun ? "/import?dry_run=true" : "/import", *std::move(body));
    if (!text)
        return failure();
    const ConfigValue changes = parseResponse(*text);
    if (m_printsJson || changes.type != ConfigValue::Type::Object) {
        printBody(*text);
        return Success;
    }
    for (const ConfigValue &change : changes.children)
        std::printf("%s %s\n", printable(change.text).c_str(), printable(change.key).c_str());
    if (changes.children.empty())
        std::puts("Nothing differs.");
    return Success;
}

} // namespace nesoi
