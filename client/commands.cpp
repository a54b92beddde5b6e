// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands.h"
#include "output.h"
#include "program.h"

#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <utility>

namespace nesoi
{

using namespace std::chrono_literals;

namespace
{

constexpr std::size_t maxText = 256U << 20U; ///< Upper limit for files and responses in bytes

void print(std::string_view text)
{
    std::fwrite(text.data(), 1, text.size(), stdout);
    std::fflush(stdout);
}

/// Returns what is left of a path without its query.
std::string withoutQuery(const std::string &path)
{
    return path.substr(0, path.find('?'));
}

/// Returns the names and values of an object: "http=http://10.0.0.7:8080/ metrics=…".
std::string joined(const Json &object)
{
    std::string text;
    for (const auto &[name, value] : object.items())
        text += (text.empty() ? "" : " ") + name + '=' + (value.is_string() ? value.get<std::string>() : value.dump());
    return text;
}

std::string joinedArray(const Json &array)
{
    std::string text;
    for (const Json &value : array) {
        if (!value.is_string())
            continue;
        if (!text.empty())
            text += ',';
        text += value.get<std::string>();
    }
    return text;
}

/// Returns a member, or null if there is none.
Json member(const Json &object, std::string_view name)
{
    const auto found = object.find(name);
    return found != object.end() ? *found : Json();
}

/// Returns the time without fractions of a second.
std::string shortTime(const std::string &time)
{
    return time.substr(0, time.find('.'));
}

/// Removes the times that heartbeats change, from a resource or the members of a collection.
void removeTimes(Json &json)
{
    if (!json.is_object())
        return;
    if (!stringMember(json, "updated_at").empty())
        json.erase("updated_at");
    for (Json &value : json) {
        if (value.is_object() && !stringMember(value, "updated_at").empty())
            value.erase("updated_at");
    }
}

/// Runs a command with a text as its standard input, and waits for its end.
void runWithInput(const std::vector<std::string> &command, std::string_view text)
{
    const int file = memfd_create("nesoi", MFD_CLOEXEC);
    const bool isWritten = write(file, text.data(), text.size()) == static_cast<ssize_t>(text.size());
    if (!isWritten || lseek(file, 0, SEEK_SET) != 0) {
        log("There is not enough memory for the input of " + command.front() + '.');
    } else if (const Result<pid_t, StartFailure> program
               = startProgram({.command = command, .variables = {}, .input = file})) {
        int status = 0;
        waitpid(*program, &status, 0);
        if (status != 0)
            log(command.front() + " has failed with exit code " + std::to_string(exitCode(status)) + '.');
    }
    close(file);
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
    request.timeout = 60s;
    request.maxResponse = maxText;
    HttpResponse response = sendAndWait(m_loop, m_nodes, std::move(request));
    m_status = response.status;
    if (response.status / 100 == 2)
        return std::move(response.body);
    if (m_printsJson)
        print(response.body);
    log(problemOf(response));
    return std::nullopt;
}

int Commands::get(const std::string &path)
{
    const std::optional<std::string> text = request("GET", path);
    if (!text)
        return failure();
    const std::optional<Json> json = parseJson(*text);
    const std::string resource = withoutQuery(path);
    if (m_printsJson || !json || !json->is_object()) {
        print(*text);
        return Success;
    }
    if (resource.starts_with("/srv/") && std::count(resource.begin(), resource.end(), '/') == 2)
        return printHosts(path, *json);
    if (resource != "/app" && resource != "/srv") {
        print(toText(*json));
        return Success;
    }
    std::vector<std::vector<std::string>> rows{resource == "/app"
                                                   ? std::vector<std::string>{"APPLICATION", "UPDATED (UTC)"}
                                                   : std::vector<std::string>{"SERVICE", "HOSTS"}};
    for (const auto &[name, value] : json->items())
        rows.push_back(
            {name,
             resource == "/app" ? shortTime(stringMember(value, "updated_at")) : joinedArray(member(value, "hosts"))});
    printTable(rows);
    return Success;
}

int Commands::printHosts(const std::string &path, const Json &hosts)
{
    const std::optional<std::string> text
        = request("GET", path + (path.find('?') == std::string::npos ? '?' : '&') + "alive=true");
    const std::optional<Json> alive = text ? parseJson(*text) : std::nullopt;
    if (!alive)
        return failure();
    std::vector<std::vector<std::string>> rows{{"HOST", "STATE", "ENDPOINTS", "LABELS", "USING"}};
    for (const auto &[name, host] : hosts.items()) {
        std::string versions;
        const Json used = member(host, "using");
        for (const auto &[application, version] : used.items()) {
            if (version.is_string())
                versions
                    += (versions.empty() ? "" : ", ") + application + " of " + shortTime(version.get<std::string>());
        }
        rows.push_back({name, alive->contains(name) ? "alive" : "expired", joined(member(host, "endpoints")),
                        joinedArray(member(host, "labels")), versions});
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
    const std::optional<std::string> text = request("GET", path);
    if (!text)
        return failure();
    const Result<Configuration, Problem> configuration = configurationFor(instance, *text);
    if (!configuration) {
        log(configuration.error().text);
        return Failure;
    }
    print(configuration->bytes);
    return Success;
}

int Commands::put(const std::string &path, const std::string &file)
{
    Result<std::string, Problem> body = readFile(file, maxText);
    if (!body) {
        log(body.error().text);
        return WrongUsage;
    }
    const std::optional<std::string> text = request("PUT", path, *std::move(body));
    if (!text)
        return failure();
    if (m_printsJson) {
        print(*text);
        return Success;
    }
    std::printf("%s %s\n", m_status == 201 ? "created" : "replaced", path.c_str());
    const std::optional<Json> resource = parseJson(*text);
    if (const std::string token = resource ? stringMember(*resource, "token") : std::string(); !token.empty())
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
    const std::optional<Json> cluster = parseJson(*text);
    if (m_printsJson || !cluster) {
        print(*text);
        return Success;
    }
    const std::string leader = stringMember(*cluster, "leader");
    const std::string self = stringMember(member(*cluster, "self"), "id");
    std::vector<std::vector<std::string>> rows{{"ADDRESS", "STATE", "VERSION", "ROLE"}};
    const Json members = member(*cluster, "members");
    for (const Json &node : members) {
        const std::string id = stringMember(node, "id");
        rows.push_back({stringMember(node, "address"), stringMember(node, "state"), stringMember(node, "version"),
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
    print(*text);
    return Success;
}

int Commands::importResources(const std::string &file, bool isDryRun)
{
    Result<std::string, Problem> body = readFile(file, maxText);
    if (!body) {
        log(body.error().text);
        return WrongUsage;
    }
    const std::optional<std::string> text
        = request("POST", isDryRun ? "/import?dry_run=true" : "/import", *std::move(body));
    if (!text)
        return failure();
    const std::optional<Json> changes = parseJson(*text);
    if (m_printsJson || !changes || !changes->is_object()) {
        print(*text);
        return Success;
    }
    for (const auto &[path, change] : changes->items())
        std::printf("%s %s\n", printable(change.is_string() ? change.get<std::string>() : "?").c_str(),
                    printable(path).c_str());
    if (changes->empty())
        std::puts("Nothing differs.");
    return Success;
}

int Commands::watch(const std::string &path, const std::vector<std::string> &command)
{
    std::optional<int> exitCode;
    bool isFirst = true;
    Json last;
    const auto receive = [&](const HttpResponse &response) {
        const bool isFailure = std::exchange(isFirst, false) && response.status >= 400 && response.status != 404;
        if (response.status == 404) {
            log(path + " does not exist.");
            last = Json();
            return;
        }
        if (response.status != 200) {
            log(problemOf(response));
            if (isFailure)
                exitCode = Failure;
            return;
        }
        Json json = parseJson(response.body).value_or(Json());
        removeTimes(json);
        if (json == std::exchange(last, json))
            return; // Only heartbeats
        if (!command.empty())
            runWithInput(command, response.body);
        else if (print(response.body); std::ferror(stdout) != 0)
            exitCode = Failure;
    };
    ResourceWatch watch(m_loop, m_nodes, path, receive);
    watch.start();
    while (!exitCode)
        m_loop.processEvents();
    return *exitCode;
}

} // namespace nesoi
