// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/apipath.h"
#include "base/configuration.h"
#include "base/localfolder.h"
#include "base/membersplitter.h"
#include "base/output.h"
#include "base/versions.h"
#include "commands/assignment.h"
#include "commands/common/clusterpaths.h"
#include "commands/common/folderfile.h"
#include "commands/common/options.h"
#include "commands/common/requester.h"
#include "common/api/instances/hostattributes.h"
#include "common/api/instances/instancestate.h"
#include "common/api/rollouts/hostcause.h"
#include "common/api/status/statustype.h"
#include "common/text/names.h"
#include "net/clustertime.h"
#include "net/historypages.h"
#include "net/instancelist.h"
#include "net/refusal.h"

#include <algorithm>
#include <ctime>
#include <functional>
#include <map>
#include <memory>
#include <string_view>
#include <utility>

#include <unistd.h>

namespace nesoi::client
{

namespace
{

struct GetOptions {
    std::string path;
    Instance instance;
    std::optional<std::string> keyText;
    std::vector<KeyPart> key; ///< Parsed from keyText
    std::string folder; ///< The value of --into
    std::optional<FolderFilePath> file; ///< Follows from the path
    bool listsFiles = false; ///< The path is /app/NAME/files.
};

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

std::string versionOfApplication(const std::string &application, const std::string &version)
{
    return application + ' ' + shownVersion(version, "of " + shortTime(version));
}

/// Returns the versions that `nesoi run` has refused, with the reasons. A member `refused` of another form is the
/// user's.
std::string describeRefusedVersions(const ConfigValue &host)
{
    constexpr std::size_t maxDetail = 200;
    std::vector<ConfigValue> entries = host.at(host_attribute::refused).children;
    std::ranges::sort(entries, {}, &ConfigValue::key);
    std::string text;
    for (const ConfigValue &entry : entries) {
        if (const RefusedVersion refusal = RefusedVersion::parse(entry);
            isVersionOfApplication(entry.key, refusal.version))
            text += (text.empty() ? "" : " ") + versionOfApplication(entry.key, refusal.version) + ": "
                + refusal.detail.substr(0, maxDetail);
    }
    return text;
}

/// Returns whether a state says more than the list of hosts does.
bool isWorthShowing(const std::string &state)
{
    return state != "serving" && state != "stopped" && state != "silent" && state != "disabled";
}

/// Returns whether an entry of the status says why instances do not serve.
bool namesCauseOfOutage(const ConfigValue &entry)
{
    using enum StatusType;
    const std::optional<StatusType> type = parseStatusType(entry.at("type").text);
    return type == ServiceUnhealthy || type == InstancesUnhealthy || type == TokenRefused;
}

bool isAboutInstances(const ConfigValue &entry)
{
    const std::string &type = entry.at("type").text;
    return namesCauseOfOutage(entry) || parseStatusType(type) == StatusType::InstancesWaiting
        || parseEnumName<InstanceCondition>(instanceConditionNames, type);
}

/// Returns whether a restart takes longer than on a slow machine. While others serve, the status does not list that.
bool hasStuckInstance(Nodes &nodes, const InstanceList &list)
{
    constexpr std::time_t maxSeconds = 300;
    std::vector<std::time_t> beginnings;
    for (const ConfigValue &instance : list.instances()) {
        std::tm since{};
        if (instance.at("state").text == "restarting"
            && strptime(instance.at("since").text.c_str(), "%Y-%m-%d %H:%M:%S", &since) != nullptr)
            beginnings.push_back(timegm(&since));
    }
    return !beginnings.empty() && requestClusterTime(nodes).value_or(0) > std::ranges::min(beginnings) + maxSeconds;
}

bool servesOutdatedVersion(const ConfigValue &instance)
{
    const auto isOutdated = [](const ConfigValue &application) { return application.at("status").text == "outdated"; };
    return instance.at("state").text == "serving"
        && std::ranges::any_of(instance.at("applications").children, isOutdated);
}

void logEmptyService(Nodes &nodes, const std::string &path)
{
    const std::string suggestion = suggestSimilarPath(nodes, path);
    log("Found no host in " + path + ". " + (suggestion.empty() ? "To list all services: nesoi get /srv" : suggestion));
}

/// Prints resources, and collections as tables. Functions that return an int return an exit code.
class ResourcePrinter
{
public:
    explicit ResourcePrinter(CommonOptions &common)
        : m_common(common)
        , m_requester(common)
    {
    }

    int print(const std::string &path);
    /// Prints the configuration of an application for one instance, or one value of any resource.
    int printPart(const GetOptions &options);

private:
    std::optional<int> forEachMember(const std::string &path, std::function<void(const ConfigValue &)> function);
    int printCollection(const std::string &path);
    std::optional<int> markDisabledHosts(const std::string &path, std::vector<std::vector<std::string>> &rows);
    std::string markOfVersion(const std::string &application, const std::string &version);
    std::vector<std::string> markUnhealthyHosts(const std::string &path, const InstanceList &list,
                                                const ConfigValue &status, std::vector<std::vector<std::string>> &rows);
    int printHosts(const std::string &path);
    [[nodiscard]] int printValue(const ConfigValue &values, const std::vector<KeyPart> &key) const;
    [[nodiscard]] int printFolder(const GetOptions &options, const ConfigValue &entries) const;

    CommonOptions &m_common;
    Requester m_requester;
    /// The current version and the candidate of each application that markOfVersion() has read
    std::map<std::string, std::pair<std::string, std::string>> m_versions;
};

/// Calls the function with each member of a collection of any size. Returns the exit code if there is no table to
/// print: after an error, or after it has printed a response that is no object.
std::optional<int> ResourcePrinter::forEachMember(const std::string &path,
                                                  std::function<void(const ConfigValue &)> function)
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
    const std::optional<std::string> rest = m_requester.send(std::move(request));
    if (!rest)
        return m_requester.exitCode();
    if (!isObject) {
        printBody(*rest);
        return Success;
    }
    if (splitter.add(*rest) && splitter.isComplete())
        return std::nullopt;
    return logError("The response is not a complete JSON object. Repeat the command.", NoNode);
}

int ResourcePrinter::print(const std::string &path)
{
    const std::string resource = withoutQuery(path);
    if (isConfigPath(path))
        return m_requester.printResponse(path, maxBodyBytes, false);
    if (!m_common.printsJson && matchesPath(path, {"/srv/*"}) && !resource.ends_with('/'))
        return printHosts(path);
    if (!m_common.printsJson && (resource == "/app" || resource == "/srv"))
        return printCollection(path);
    if (!m_common.printsJson && matchesPath(path, {"/app", "/srv", "/srv/*"}))
        log("For a table, leave out the last slash: nesoi get " + resourceOfPath(path));
    return m_requester.printResponse(path, HttpRequest().maxResponse, !m_common.printsJson);
}

/// Prints /app or /srv as a table.
int ResourcePrinter::printCollection(const std::string &path)
{
    const bool isApp = withoutQuery(path) == "/app";
    std::vector<std::vector<std::string>> rows{isApp ? std::vector<std::string>{"APPLICATION", "UPDATED (UTC)"}
                                                     : std::vector<std::string>{"SERVICE", "HOSTS"}};
    const auto addRow = [&](const ConfigValue &value) {
        rows.push_back({value.key, isApp ? shortTime(value.at("updated_at").text) : joinedArray(value.at("hosts"))});
    };
    if (const std::optional<int> exitCode = forEachMember(path, addRow))
        return *exitCode;
    printTable(rows);
    return Success;
}

/// Corrects the state of the hosts that seem expired because they are out of service. Returns the exit code of an
/// error.
std::optional<int> ResourcePrinter::markDisabledHosts(const std::string &path,
                                                      std::vector<std::vector<std::string>> &rows)
{
    if (std::ranges::none_of(rows, [](const auto &row) { return row[1] == "expired"; }))
        return std::nullopt;
    const std::string prefix = "/srv/" + nameInPath(path) + '/';
    const HttpResponse response
        = sendAndWait(m_requester.loop(), m_common.nodes, commandRequest("GET", "/maintenance?prefix=" + prefix));
    if (response.status != 200 && response.status != 404) // Compat(0.1.0): these nodes do not have the list.
        return logRefusal(response);
    std::map<std::string, std::string> reasons;
    for (const ConfigValue &entry : parseResponse(response.body).children)
        reasons[entry.key] = entry.at("reason").text;
    for (auto row = rows.begin() + 1; row != rows.end(); ++row) {
        if (const auto reason = reasons.find(prefix + row->front() + "/maintenance"); reason != reasons.end()) {
            (*row)[1] = "out of service";
            row->back() = reason->second;
        }
    }
    return std::nullopt;
}

/// Marks the instances in trouble, and adds those without a host. Returns what the status says about the cause.
std::vector<std::string> ResourcePrinter::markUnhealthyHosts(const std::string &path, const InstanceList &list,
                                                             const ConfigValue &status,
                                                             std::vector<std::vector<std::string>> &rows)
{
    std::map<std::string, std::pair<std::string, std::string>> details; // The state and the reason of each host
    for (const ConfigValue &instance : status.at("unhealthy").children) // Compat(0.4.0): These nodes have no list.
        details[hostNameOf(instance)] = {"unhealthy", instance.at("detail").text};
    for (const ConfigValue &instance : list.instances()) {
        if (isWorthShowing(instance.at("state").text))
            details[hostNameOf(instance)] = {instance.at("state").text, instance.at("reason").text};
    }
    for (auto row = rows.begin() + 1; row != rows.end(); ++row) {
        if (const auto detail = details.extract(row->front())) {
            (*row)[1] = (*row)[1] == "expired" ? detail.mapped().first : (*row)[1];
            row->back() = detail.mapped().second;
        }
    }
    if (path != withoutQuery(path)) // The user has asked only for some hosts.
        return {};
    for (const auto &[host, detail] : details)
        rows.push_back({host, detail.first, {}, {}, {}, {}, detail.second});
    std::vector<std::string> lines;
    for (const ConfigValue &entry : status.at("entries").children) {
        if (namesCauseOfOutage(entry))
            lines.insert(lines.end(), {std::string(), entry.at("summary").text});
    }
    return lines;
}

/// Returns how the version of an instance differs from the stored one, such as " (outdated)".
std::string ResourcePrinter::markOfVersion(const std::string &application, const std::string &version)
{
    const auto read = [this](const std::string &path) {
        return parseResponse(sendAndWait(m_requester.loop(), m_common.nodes, commandRequest("GET", path)).body);
    };
    const auto [known, isNew] = m_versions.try_emplace(application);
    auto &[current, candidate] = known->second;
    if (isNew && namesApplication(application) && hasOwnHistory(application)) {
        const ConfigValue rollout = read(application + "/rollout");
        candidate = rollout.find("ended_at") == nullptr ? rollout.at("version").text : "";
        current = read(application).at("updated_at").text;
    }
    if (current.empty())
        return " (not compared)";
    if (version > current && version != candidate)
        return " (not stored)";
    return version == current ? "" : version == candidate ? " (candidate)" : " (outdated)";
}

int ResourcePrinter::printHosts(const std::string &path)
{
    std::vector<std::vector<std::string>> rows{{"HOST", "STATE", "ENDPOINTS", "LABELS", "USING", "REFUSED", "REASON"}};
    std::vector<std::map<std::string, std::string>> used(1); // For each row
    const auto addRow = [&](const ConfigValue &host) {
        used.push_back(usedApplications(host));
        const std::string refusals = describeRefusedVersions(host);
        rows.push_back({host.key, {}, joined(host.at("endpoints")), joinedArray(host.at("labels")), {}, refusals, {}});
    };
    if (const std::optional<int> exitCode = forEachMember(path, addRow))
        return *exitCode;
    const bool hasMarks = isatty(STDOUT_FILENO) != 0; // Compat(0.2.0): Scripts read this column.
    for (std::size_t i = 1; i < rows.size(); ++i) {
        for (const auto &[application, version] : used[i])
            rows[i][4] += (rows[i][4].empty() ? "" : ", ") + versionOfApplication(application, version)
                + (hasMarks ? markOfVersion(application, version) : "");
    }
    std::map<std::string, const char *> listed;
    const auto addAlive = [&](const ConfigValue &host) { listed[host.key] = isHeldHost(host) ? "held" : "alive"; };
    if (const std::optional<int> exitCode = forEachMember(withParameter(path, "alive=true"), addAlive))
        return *exitCode;
    for (auto row = rows.begin() + 1; row != rows.end(); ++row)
        (*row)[1] = listed.contains(row->front()) ? listed[row->front()] : "expired";
    if (const std::optional<int> exitCode = markDisabledHosts(path, rows))
        return *exitCode;
    const int limit = hasMarks ? 100'000 : 1000;
    const InstanceList list(m_common.nodes, withoutQuery(path), limit);
    const HttpRequest request
        = commandRequest("GET", "/status?limit=" + std::to_string(limit) + "&path=" + withoutQuery(path));
    const ConfigValue status = hasMarks || !list.instances().empty()
        ? parseResponse(sendAndWait(m_requester.loop(), m_common.nodes, request).body)
        : ConfigValue();
    const std::vector<std::string> causes
        = hasMarks ? markUnhealthyHosts(path, list, status, rows) : std::vector<std::string>();
    for (const std::size_t column : {6U, 5U, 4U, 3U}) { // Most services do not have them.
        if (std::all_of(rows.begin() + 1, rows.end(), [&](const auto &row) { return row[column].empty(); })) {
            for (std::vector<std::string> &row : rows)
                row.erase(row.begin() + static_cast<std::ptrdiff_t>(column));
        }
    }
    printTable(rows);
    printLines(causes);
    // Compat(0.4.0): These nodes have a status, but no list of instances to which the note could point.
    const bool hasFailures
        = !list.instances().empty() && std::ranges::any_of(status.at("entries").children, isAboutInstances);
    if (hasFailures || hasStuckInstance(m_common.nodes, list))
        log("Some instances need attention. To see why: nesoi instances " + withoutQuery(path));
    else if (std::ranges::any_of(list.instances(), servesOutdatedVersion))
        log("Some instances do not run the stored version. To see which: nesoi instances " + withoutQuery(path));
    else if (rows.size() == 1 && path == withoutQuery(path))
        logEmptyService(m_common.nodes, path);
    return Success;
}

int ResourcePrinter::printValue(const ConfigValue &values, const std::vector<KeyPart> &key) const
{
    using enum ConfigValue::Type;
    const Result<const ConfigValue *, Error> found = findValue(values, key);
    if (!found)
        return logError(found.error().text);
    const ConfigValue &value = **found;
    const bool isBare = !m_common.printsJson && value.type != Object && value.type != Array && value.type != Null;
    printBody(isBare ? variableValue(value) + '\n' : printIndented(value));
    return Success;
}

int ResourcePrinter::printFolder(const GetOptions &options, const ConfigValue &entries) const
{
    const Result<FolderFiles, FolderError> files = filesOfFolder(entries);
    if (!files)
        return logError(files.error().detail);
    const std::string application = "/app/" + nameInPath(options.path);
    if (!options.folder.empty()) {
        const std::optional<Error> problem = writeLocalFolder(options.folder, *files);
        return problem ? logError(problem->text) : Success;
    }
    if (options.file || !options.key.empty()) {
        const FolderFilePath path = options.file.value_or(FolderFilePath{application, options.keyText.value_or("")});
        const auto file = files->find(path.name);
        if (file == files->end())
            return logError(path.missingIn(entries).text);
        if (options.file && options.keyText)
            return printValue(withParsedFiles(entries).at(path.name), options.key);
        printBody(file->second.bytes());
    } else if (m_common.printsJson || options.keyText || (!options.listsFiles && isatty(STDOUT_FILENO) == 0)) {
        printBody(printIndented(entries));
    } else {
        for (const auto &file : *files)
            printLines({file.first});
        if (!options.listsFiles)
            log("These are the files of a folder. To print one: nesoi get " + application
                + "/files/PATH. To save all of them, add --into FOLDER.");
    }
    return Success;
}

int ResourcePrinter::printPart(const GetOptions &options)
{
    const std::string &path = options.path;
    const Instance &instance = options.instance;
    const bool namesFiles = options.file || options.listsFiles;
    std::string document = namesFiles ? "/app/" + nameInPath(path) : path; // Only the document has the patches.
    if (isConfigPath(path))
        document.erase(("/app/" + nameInPath(path)).size(), std::string_view("/config").size());
    const bool isApplication = matchesPath(document, {"/app/*", "/app/*/history/*"});
    if (!isApplication && (!instance.labels.empty() || !instance.host.empty()))
        return logError("--label and --host need an application, such as /app/shop.");
    if (!isApplication && !options.folder.empty())
        return logError("--into needs an application, such as /app/web/config.", WrongUsage);
    const std::optional<std::string> text = m_requester.read(document);
    if (!text)
        return m_requester.exitCode();
    if (!isApplication)
        return printValue(parseResponse(*text), options.key);
    const Result<Configuration, Error> configuration
        = configurationFor(withRegisteredLabels(m_common.nodes, instance, "/app/" + nameInPath(path)), *text);
    if (!configuration)
        return logError(configuration.error().text);
    if (!configuration->warning.empty())
        log("Warning: " + configuration->warning);
    if (configuration->format == ConfigFormat::Folder)
        return printFolder(options, configuration->values);
    if (namesFiles || !options.folder.empty())
        return logError(notAFolder("/app/" + nameInPath(path)).text);
    if (options.keyText)
        return printValue(configuration->values, options.key);
    printBody(configuration->bytes);
    return Success;
}

} // namespace

Command makeGetCommand(CommonOptions &common)
{
    const auto options = std::make_shared<GetOptions>();
    Command command;
    command.name = "get";
    command.synonyms = {"cat", "describe", "inspect", "list", "ls", "read", "show"};
    command.summary = "Shows applications, services, a file, or a single value";
    command.options = {
        pathArgument(options->path, "Such as /app, /app/shop, /app/shop/config, /srv\nor /srv/shop",
                     readablePatterns()),
        {"[KEY]", &options->keyText,
         "Prints only this value, such as server.port.\nA dot alone prints all values as JSON. In a folder,\nKEY is "
         "the path of a file"},
        labelsOption(options->instance.labels, "Shows the configuration for instances with this label"),
        {"--host HOST", &options->instance.host, "Shows the configuration for the instance on this host"},
        {.synopsis = "--into FOLDER",
         .target = &options->folder,
         .help = "Saves the files of an application that is a folder.\nFOLDER must be new or empty",
         .completion = {Completion::Kind::Folders},
         .excludes = {"KEY"},
         .refusesEmptyValue = true},
    };
    command.examples = {
        {"List all applications", "nesoi get /app"},
        {"Print one value", "nesoi get /app/shop server.port"},
        {"List the hosts of a service", "nesoi get /srv/shop"},
        {"Save a configuration file", "nesoi get /app/shop/config >application.yml"},
        {"Save all files of a folder", "nesoi get /app/web/config --into conf.d"},
        {"Print one of them", "nesoi get /app/web/files/site.conf"},
        {"Show the file of an earlier version", "nesoi get /app/shop/config/history/3f9c2ab"},
        {"Show what instances with a label get", "nesoi get /app/shop --label canary"},
    };
    command.check = [options]() -> std::optional<Error> {
        Result<std::vector<KeyPart>, Error> key = parseKey(options->keyText.value_or("."));
        if (!key)
            return key.error();
        options->key = *std::move(key);
        options->file = FolderFilePath::parse(options->path);
        options->listsFiles = matchesPath(options->path, {"/app/*/files"});
        if (options->file && !options->folder.empty())
            return wrongValue("--into needs the whole folder, such as /app/web/config", options->path);
        return std::nullopt;
    };
    command.run = [options, &common] {
        if (const int code = resolveVersionInPath(common.nodes, options->path); code != Success)
            return code;
        const bool isWhole = !options->keyText && options->instance.labels.empty() && options->instance.host.empty();
        const bool mayBeFolder = options->file || options->listsFiles || !options->folder.empty()
            || (isConfigPath(options->path) && options->path == withoutQuery(options->path) && !common.printsJson
                && isatty(STDOUT_FILENO) != 0);
        ResourcePrinter printer(common);
        return isWhole && !mayBeFolder ? printer.print(options->path) : printer.printPart(*options);
    };
    return command;
}

} // namespace nesoi::client
