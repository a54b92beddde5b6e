// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/historypages.h"
#include "base/apipath.h"
#include "base/document.h"
#include "base/exitcode.h"
#include "base/output.h"
#include "base/versions.h"
#include "common/text/versionname.h"
#include "net/refusal.h"
#include "net/watchposition.h"

#include <utility>

namespace nesoi::client
{

namespace
{

ApplicationVersions::Document documentOrProblem(const HttpResponse &response)
{
    if (response.status != 200)
        return Error{problemOf(response)};
    return parseResponse(response.body);
}

} // namespace

int forEachHistoryEntry(Nodes &nodes, const std::string &path, const std::string &parameters,
                        const std::string &attribute, const std::function<bool(const ConfigValue &)> &function)
{
    EventLoop loop;
    const std::string target = "/history?limit=1000&path=" + percentEncoded(path) + parameters;
    std::string position;
    bool hasWarned = false;
    while (true) {
        const HttpResponse response = sendAndWait(loop, nodes, commandRequest("GET", target + position));
        if (response.status != 200)
            return logRefusal(response);
        if (response.lacksHistory && !std::exchange(hasWarned, true))
            log(incompleteHistoryWarning);
        const ConfigValue page = parseResponse(response.body);
        if (page.type != ConfigValue::Type::Array)
            break;
        if (page.children.empty())
            return Success;
        for (const ConfigValue &entry : page.children) {
            if (!attribute.empty() && entry.find(attribute) == nullptr) // Compat(0.2.0): It ignores the parameters.
                return logError("The node is too old for this search. Upgrade nesoid.");
            if (!function(entry))
                return Success;
        }
        std::string next = "&before=" + versionName(page.children.back().at("etag").text).value_or("");
        if (!position.empty() && next >= position)
            break;
        position = std::move(next);
    }
    return logUnexpectedResponse("is not a history");
}

Result<std::string, int> resolveShortVersion(Nodes &nodes, const std::string &path, const std::string &name)
{
    std::vector<std::string> found;
    const int code = forEachHistoryEntry(nodes, path, {}, {}, [&](const ConfigValue &entry) {
        if (entry.at("path").text == path && shortVersionOf(entry.at("updated_at").text) == name)
            found.push_back(versionName(entry.at("etag").text).value_or("?"));
        return true;
    });
    if (code != Success)
        return code;
    if (found.empty())
        return logError("The history of " + path + " has no version " + name + ". To list the versions: nesoi history "
                        + path);
    if (found.size() > 1)
        return logError("Several versions of " + path + " have the name " + name
                        + ". Use one of these instead: " + listOf(found));
    return found.front();
}

int resolveVersionInPath(Nodes &nodes, std::string &path)
{
    constexpr std::string_view history = "/history/";
    const std::size_t end = path.rfind(history);
    if (end == std::string::npos)
        return Success;
    const std::string resource = resourceOfPath(path.substr(0, end));
    const std::size_t begin = end + history.size();
    const std::string name = path.substr(begin, path.find('?', begin) - begin);
    if (!hasOwnHistory(resource) || !isShortVersionName(name))
        return Success;
    const Result<std::string, int> version = resolveShortVersion(nodes, resource, name);
    if (!version)
        return version.error();
    path.replace(begin, name.size(), *version);
    return Success;
}

std::string historyTargetAt(const std::string &path, const std::string &time)
{
    const std::string least = versionOfTime(time);
    const std::string endOfMillisecond = least.substr(0, 12) + "ffff-ffffffffffffffff";
    return least.empty() ? std::string() : path + "/history?limit=1000&before=" + endOfMillisecond;
}

std::string versionTargetIn(const HttpResponse &list, const std::string &path, const std::string &time)
{
    for (const ConfigValue &entry : parseResponse(list.body).children) {
        if (const auto name = versionName(entry.at("etag").text); name && entry.at("updated_at").text == time)
            return path + "/history/" + *name;
    }
    return {};
}

std::optional<HttpResponse> readVersionAt(Nodes &nodes, const std::string &path, const std::string &time)
{
    const std::string history = historyTargetAt(path, time);
    if (history.empty())
        return std::nullopt;
    HttpResponse list = sendAndWait(nodes, comparisonRequest(history));
    if (list.status != 200 && list.status != 404)
        return list;
    const std::string version = versionTargetIn(list, path, time);
    return version.empty() ? std::nullopt : std::optional(sendAndWait(nodes, comparisonRequest(version)));
}

ApplicationVersions::ApplicationVersions(Nodes &nodes, std::string path)
    : m_nodes(nodes)
    , m_path(std::move(path))
    , m_stored(documentOrProblem(sendAndWait(nodes, comparisonRequest(m_path))))
{
}

const ApplicationVersions::Document &ApplicationVersions::at(const std::string &time)
{
    if (m_stored && m_stored->at("updated_at").text == time)
        return m_stored;
    if (!m_versions.contains(time))
        m_versions.emplace(time, read(time));
    return m_versions.at(time);
}

ApplicationVersions::Document ApplicationVersions::read(const std::string &time)
{
    constexpr std::size_t maxVersions = 64; // Hosts can name any number of them.
    if (m_versions.size() >= maxVersions)
        return Error{"The instances have too many versions. Ask for one host."};
    if (const std::optional<HttpResponse> version = readVersionAt(m_nodes, m_path, time))
        return documentOrProblem(*version);
    const std::string path = m_path + "/rollout";
    const std::optional<HttpResponse> start = readVersionAt(m_nodes, path, time);
    const ConfigValue rollout = parseResponse(start ? start->body : sendAndWait(m_nodes, comparisonRequest(path)).body);
    if (rollout.at("version").text == time && rollout.find("application") != nullptr)
        return rollout.at("application");
    return Error{start && start->status != 200 ? problemOf(*start) : "The history does not have this version."};
}

} // namespace nesoi::client
