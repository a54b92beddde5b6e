// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/commands.h"
#include "base/apipath.h"
#include "base/exitcode.h"
#include "base/membersplitter.h"
#include "base/output.h"
#include "base/uploadfile.h"
#include "config/configfile.h"
#include "config/encoding.h"
#include "net/copies.h"
#include "net/hosts.h"
#include "net/refusal.h"
#include "transfer/consulexport.h"
#include "transfer/upload.h"

#include <algorithm>
#include <cstdio>
#include <map>
#include <set>
#include <string_view>
#include <utility>

namespace nesoi
{

namespace
{

constexpr std::size_t heldBytes = 1U << 20U; ///< Of a large response, this much is collected before it is used.

/// Returns the offset of the UTF-8 character that contains this byte.
std::size_t characterBegin(std::string_view text, std::size_t offset)
{
    for (int step = 0; step < 3 && offset > 0 && isUtf8Continuation(text[offset]); ++step)
        --offset;
    return offset;
}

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

std::optional<std::string> Commands::read(const std::string &path)
{
    return send(commandRequest("GET", path));
}

std::optional<std::string> Commands::write(const std::string &method, const std::string &path, std::string body)
{
    HttpRequest request = commandRequest(method, withCopies(path, m_nodes));
    request.body = std::move(body);
    return send(std::move(request));
}

/// Returns the body of the response, or prints why there is none.
std::optional<std::string> Commands::send(HttpRequest request)
{
    const std::string method = request.method;
    HttpResponse response = sendAndWait(m_loop, m_nodes, std::move(request));
    m_status = response.status;
    m_isRepeated = response.isRepeated;
    if (std::ferror(stdout) != 0) // main() reports this.
        return std::nullopt;
    if (!response.warning.empty())
        log("Warning: " + response.warning);
    const bool isDeletedAlready = method == "DELETE" && response.status == 404 && response.isRepeated;
    if (response.status / 100 == 2 || isDeletedAlready) {
        m_lacksCopies = method != "GET" && !confirmCopies(response, m_nodes);
        return std::move(response.body);
    }
    if (m_printsJson && response.status != 0)
        printBody(response.body);
    logRefusal(response, response.isFinal ? "Do not use the output; repeat the command." : "");
    return std::nullopt;
}

/// Prints a response of any size. Up to maxHeld bytes are printed only when all have arrived, so that another node can
/// take over. Larger ones are printed while they arrive, and as they are.
int Commands::printResponse(const std::string &path, std::size_t maxHeld, bool indents)
{
    constexpr std::string_view objectEnd = "\n}\n";
    bool hasPrinted = false;
    bool isIndentedObject = false;
    HttpRequest request = commandRequest("GET", path);
    request.consume = [&](HttpResponse &response) {
        if (response.contentType.starts_with("text/event-stream")) {
            response.error = "An event stream has no end; use nesoi watch";
            return false;
        }
        std::string &body = response.body;
        if (body.size() <= (hasPrinted ? heldBytes : maxHeld))
            return true;
        isIndentedObject |= !hasPrinted && body.starts_with("{\n  \"");
        hasPrinted = response.isFinal = true;
        const std::size_t end = characterBegin(body, body.size() - objectEnd.size());
        printBody(std::string_view(body).substr(0, end));
        body.erase(0, end);
        return std::ferror(stdout) == 0;
    };
    const std::optional<std::string> rest = send(std::move(request));
    if (!rest)
        return failure();
    // A proxy that speaks HTTP/1.0 with the node cannot tell a broken connection from the end of the response.
    isIndentedObject |= !hasPrinted && rest->starts_with("{\n  \"");
    if (isIndentedObject && !isConfigPath(path) && !rest->ends_with(objectEnd)) {
        log("The response has broken off. Do not use the output; repeat the command.");
        return NoNode;
    }
    const ConfigValue json = indents && !hasPrinted ? parseResponse(*rest) : ConfigValue();
    printBody(json.type == ConfigValue::Type::Object ? printIndented(json) : *rest);
    return Success;
}

/// Calls the function with each member of a collection of any size. Returns the exit code if there is no table to
/// print: after an error, or after it has printed a response that is no object.
std::optional<int> Commands::forEachMember(const std::string &path, std::function<void(const ConfigValue &)> function)
{
    bool isObject = false;
    MemberSplitter splitter(std::move(function));
    HttpRequest request = commandRequest("GET", path);
    request.consume = [&](HttpResponse &response) {
        isObject = response.isFinal || response.body.starts_with('{');
        if (!isObject || response.body.size() <= heldBytes)
            return true;
        response.isFinal = true;
        return splitter.add(std::exchange(response.body, {}));
    };
    const std::optional<std::string> rest = send(std::move(request));
    if (!rest)
        return failure();
    if (!isObject) {
        printBody(*rest);
        return Success;
    }
    if (splitter.add(*rest) && splitter.isComplete())
        return std::nullopt;
    log("The response is not a complete JSON object. Repeat the command.");
    return NoNode;
}

int Commands::get(const std::string &path)
{
    const std::string resource = withoutQuery(path);
    if (isConfigPath(path))
        return printResponse(path, maxBodyBytes, false);
    if (!m_printsJson && matchesPath(path, {"/srv/*"}) && !resource.ends_with('/'))
        return printHosts(path);
    if (!m_printsJson && (resource == "/app" || resource == "/srv"))
        return printCollection(path);
    return printResponse(path, HttpRequest().maxResponse, !m_printsJson);
}

/// Prints /app or /srv as a table.
int Commands::printCollection(const std::string &path)
{
    const bool isApp = withoutQuery(path) == "/app";
    std::vector<std::vector<std::string>> rows{isApp ? std::vector<std::string>{"APPLICATION", "UPDATED (UTC)"}
                                                     : std::vector<std::string>{"SERVICE", "HOSTS"}};
    const auto addRow = [&](const ConfigValue &value) {
        rows.push_back(
            {value.key, isApp ? shortTime(memberOf(value, "updated_at").text) : joinedArray(memberOf(value, "hosts"))});
    };
    if (const std::optional<int> exitCode = forEachMember(path, addRow))
        return *exitCode;
    printTable(rows);
    return Success;
}

/// Corrects the state of the hosts that seem expired because they are out of service. Returns the exit code of an
/// error.
std::optional<int> Commands::markDisabledHosts(const std::string &path, std::vector<std::vector<std::string>> &rows)
{
    if (std::ranges::none_of(rows, [](const auto &row) { return row[1] == "expired"; }))
        return std::nullopt;
    const std::string prefix = "/srv/" + nameInPath(path) + '/';
    const HttpResponse response = sendAndWait(m_loop, m_nodes, commandRequest("GET", "/maintenance?prefix=" + prefix));
    m_status = response.status;
    if (response.status != 200 && response.status != 404) { // Nodes of 0.1.0 do not have this list.
        logRefusal(response, "");
        return failure();
    }
    std::map<std::string, std::string> reasons;
    for (const ConfigValue &entry : parseResponse(response.body).children)
        reasons[entry.key] = memberOf(entry, "reason").text;
    for (auto row = rows.begin() + 1; row != rows.end(); ++row) {
        if (const auto reason = reasons.find(prefix + row->front() + "/maintenance"); reason != reasons.end()) {
            (*row)[1] = "out of service";
            row->back() = reason->second;
        }
    }
    return std::nullopt;
}

int Commands::printHosts(const std::string &path)
{
    std::vector<std::vector<std::string>> rows{{"HOST", "STATE", "ENDPOINTS", "LABELS", "USING", "REFUSED", "REASON"}};
    const auto addRow = [&](const ConfigValue &host) {
        std::string versions;
        for (const auto &[application, version] : usedApplications(host))
            versions += (versions.empty() ? "" : ", ") + application + " of " + shortTime(version);
        std::string refusals;
        for (const auto &[application, refusal] : refusedApplications(host))
            refusals += (refusals.empty() ? "" : " ") + application + " of " + shortTime(refusal.version) + ": "
                + refusal.detail;
        rows.push_back({host.key,
                        {},
                        joined(memberOf(host, "endpoints")),
                        joinedArray(memberOf(host, "labels")),
                        versions,
                        refusals,
                        {}});
    };
    if (const std::optional<int> exitCode = forEachMember(path, addRow))
        return *exitCode;
    std::set<std::string> alive;
    const auto addAlive = [&](const ConfigValue &host) { alive.insert(host.key); };
    if (const std::optional<int> exitCode = forEachMember(withParameter(path, "alive=true"), addAlive))
        return *exitCode;
    for (auto row = rows.begin() + 1; row != rows.end(); ++row)
        (*row)[1] = alive.contains(row->front()) ? "alive" : "expired";
    if (const std::optional<int> exitCode = markDisabledHosts(path, rows))
        return *exitCode;
    for (const std::size_t column : {6U, 5U, 4U, 3U}) { // Most services do not have them.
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
    const std::optional<std::string> text = read(document);
    if (!text)
        return failure();
    const Result<Configuration, Error> configuration = configurationFor(instance, *text);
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
    Result<std::string, Error> body = readFile(file, maxBodyBytes);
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
    const std::optional<std::string> text = write("PUT", target, *body);
    if (!text) {
        if (m_status == 400 && matchesPath(path, {"/app/*"}) && !isApplicationDocument(*body, nameInPath(path)))
            log("If this is the configuration file of your program, use: nesoi put /app/" + nameInPath(path)
                + "/config " + (isNamelessFile(file) ? "--format FORMAT" : file));
        return failure();
    }
    if (losesValues)
        log("Warning: the name " + file
            + " makes it a text, so `config` has lost its keys. To keep them, use --format.");
    if (body->empty() && isNamelessFile(file) && isConfigPath(path))
        log("Warning: the input was empty. The earlier file is in /app/" + nameInPath(path)
            + "/config/history/previous.");
    if (isConfigPath(path))
        warnOfOldHosts(m_loop, m_nodes, nameInPath(path));
    if (m_isRepeated && m_status == 200 && matchesPath(path, {"/tokens/*"}))
        log("Warning: the response of a node was lost, and with it the secret if the token is new. In that case, "
            "delete the token and create it again.");
    const int exitCode = m_lacksCopies ? Failure : Success;
    if (m_printsJson) {
        printBody(*text);
        return exitCode;
    }
    std::printf("%s %s\n", m_status == 201 ? "created" : "replaced", path.c_str());
    const std::string token = matchesPath(path, {"/tokens/*"}) ? memberOf(parseResponse(*text), "token").text : "";
    if (!token.empty())
        std::printf("Its token, which is shown only now: %s\n", printable(token).c_str());
    return exitCode;
}

int Commands::remove(const std::string &path)
{
    if (!write("DELETE", path))
        return failure();
    if (!m_printsJson)
        std::printf("deleted %s\n", path.c_str());
    return m_lacksCopies ? Failure : Success;
}

int Commands::disableHost(const std::string &path)
{
    const std::optional<std::string> text = write("PUT", path + "/maintenance", "{}");
    if (!text)
        return failure();
    if (m_printsJson)
        printBody(*text);
    else
        std::printf("%s is out of service\n", path.c_str());
    return m_lacksCopies ? Failure : Success;
}

/// Also succeeds if the host exists and was in service.
int Commands::enableHost(const std::string &path)
{
    const HttpResponse response
        = sendAndWait(m_loop, m_nodes, commandRequest("DELETE", withCopies(path + "/maintenance", m_nodes)));
    m_status = response.status;
    if (response.status / 100 != 2 && response.status != 404) {
        logRefusal(response, "");
        return failure();
    }
    if (response.status == 404 && !response.isRepeated && !read(path))
        return failure();
    if (!m_printsJson)
        std::printf("%s is back in service\n", path.c_str());
    return response.status == 404 || confirmCopies(response, m_nodes) ? Success : Failure;
}

int Commands::showMembers()
{
    const std::optional<std::string> text = read("/cluster");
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
    return printResponse(target, heldBytes, false);
}

int Commands::importResources(const std::string &path, const ImportOptions &options)
{
    UploadFile file;
    std::optional<Error> problem = file.open(path);
    if (!problem && file.isDataFile())
        problem = {(path == "-" ? "The input" : path) + " is a backup, not an export. Use: nesoi restore " + path};
    if (!problem && isConsulExport(file))
        return importConsulExport(m_nodes, file, options, m_printsJson);
    if (!problem && (options.isPartial || options.replaces))
        problem = {"--partial and --replace are only for a file of `consul kv export`."};
    if (problem) {
        log(problem->text);
        return WrongUsage;
    }
    return sendAndPrintChanges(
        m_nodes, file, {.target = "/import", .isDryRun = options.isDryRun, .printsJson = m_printsJson, .changed = {}});
}

} // namespace nesoi
