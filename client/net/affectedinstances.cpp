// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/affectedinstances.h"
#include "base/apipath.h"
#include "base/document.h"
#include "base/output.h"
#include "base/versions.h"
#include "common/api/instances/hostattributes.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <utility>

namespace nesoi::client
{

namespace
{

constexpr std::chrono::seconds maxCountingTime{2};

/// Returns an empty text if the path names neither an application nor its file.
std::string applicationOfPath(const std::string &path)
{
    return matchesPath(path, {"/app/*", "/app/*/config"}) ? "/app/" + nameInPath(path) : std::string();
}

bool mayReadAllHosts(const ConfigValue &rules)
{
    const auto hidesHosts = [](const ConfigValue &rule) {
        return rule.key.starts_with("/srv") && rule.text == "none" && !matchesPath(rule.key, {"/srv/*/web-hooks"});
    };
    return permissionOn(rules, "/srv") != "none" && std::ranges::none_of(rules.children, hidesHosts);
}

} // namespace

/// Reads from the first node that has current data, until the time is up.
class AffectedInstances::Reader
{
public:
    explicit Reader(Nodes &nodes, Clock::duration time = maxCountingTime)
        : m_nodes(nodes)
        , m_end(Clock::now() + time)
    {
    }

    /// Returns nothing if the request fails.
    std::optional<ConfigValue> read(const std::string &path)
    {
        const std::optional<HttpResponse> response = readResponse(path);
        return response ? std::optional(parseResponse(response->body)) : std::nullopt;
    }

    std::optional<HttpResponse> readResponse(const std::string &path)
    {
        for (std::size_t node = m_failedNodes; node < m_nodes.count() && hasTime(); ++node) {
            HttpResponse response = get((m_nodes.current + node) % m_nodes.count(), path);
            if (response.status == 200 && !response.mayBeOutdated())
                return response;
            if (response.status == 403 || response.status == 404)
                break;
            ++m_failedNodes;
        }
        m_hasFailed = true;
        return std::nullopt;
    }

    [[nodiscard]] bool hasTime() const { return Clock::now() < m_end; }
    [[nodiscard]] bool hasFailed() const { return m_hasFailed; }

private:
    HttpResponse get(std::size_t node, const std::string &path)
    {
        HttpRequest request;
        request.url = path;
        request.timeout = std::chrono::ceil<std::chrono::milliseconds>(
            std::max<Clock::duration>(m_end - Clock::now(), std::chrono::milliseconds(1)));
        std::optional<HttpResponse> result;
        NodeRequest nodeRequest(m_loop, m_nodes);
        m_loop.keepConnectionsTo(m_nodes.target(node).key());
        nodeRequest.sendTo(node, std::move(request), [&](HttpResponse response) { result = std::move(response); });
        while (!result)
            m_loop.processEvents();
        return *std::move(result);
    }

    Nodes &m_nodes;
    EventLoop m_loop;
    Clock::time_point m_end;
    std::size_t m_failedNodes = 0;
    bool m_hasFailed = false;
};

AffectedInstances::AffectedInstances(Nodes &nodes, const std::vector<std::string> &paths, std::string patchName)
    : m_nodes(nodes)
    , m_timeForTurns(maxCountingTime)
    , m_patchName(std::move(patchName))
{
    std::set<std::string> applications;
    for (const std::string &path : paths)
        applications.insert(path == "/app" ? "/app/" : applicationOfPath(path));
    applications.erase("");
    if (applications.empty())
        return;
    Reader reader(nodes);
    const ConfigValue index = reader.read("/").value_or(ConfigValue());
    search(reader, applications);
    if (const ConfigValue *rules = index.at("token").find("allow"); rules && !mayReadAllHosts(*rules))
        m_doubt = "the token has no permission to read all hosts";
    else if (reader.hasFailed())
        m_doubt = reader.hasTime() ? "no node could list the current hosts" : "counting would take too long";
    const std::string &first = *applications.begin();
    if (!m_users.empty())
        leaveOutForbiddenHosts(reader, applications.size() == 1 && first != "/app/" ? first : "/srv");
}

/// Reads the services whose hosts mention one of the applications.
void AffectedInstances::search(Reader &reader, const std::set<std::string> &applications)
{
    const std::string &first = *applications.begin();
    const std::string prefix(first.begin(), std::ranges::mismatch(first, *applications.rbegin()).in1);
    const bool isWholeName = applications.size() == 1 && first != "/app/";
    const std::string query
        = "/search?path=/srv&limit=1000&case=true&q=" + percentEncoded(isWholeName ? prefix + '"' : prefix);
    std::set<std::string> services;
    const auto readOnce = [&](const std::string &service) {
        if (!service.empty() && services.insert(service).second)
            readService(reader, service);
    };
    std::string after;
    while (const std::optional<ConfigValue> page
           = reader.read(after.empty() ? query : withParameter(query, "after=" + percentEncoded(after)))) {
        for (const ConfigValue &found : page->at("resources").children)
            readOnce(nameInPath(found.at("path").text));
        after = page->at("next").text;
        if (after.empty())
            return;
    }
    // Compat(0.1.0): These nodes cannot search. A service often has the name of its application.
    for (const std::string &application : applications)
        readOnce(nameInPath(application));
}

void AffectedInstances::readService(Reader &reader, const std::string &service)
{
    const std::string path = "/srv/" + service;
    ConfigValue hosts = reader.read(path + "?alive=true").value_or(ConfigValue());
    std::erase_if(hosts.children, isHeldHost);
    for (const ConfigValue &host : hosts.children) {
        if (!m_patchName.empty() && host.key != m_patchName
            && std::ranges::count(host.at("labels").children, m_patchName, &ConfigValue::text) == 0)
            continue;
        for (const auto &[application, version] : usedApplications(host)) {
            Users &users = m_users[application];
            users.hosts.insert(path + '/' + host.key);
            if (printCompact(host.at(host_attribute::fileSupport)) != "1")
                users.oldHosts.push_back(path + '/' + host.key);
            if (host.find(host_attribute::budgetSupport) == nullptr)
                continue;
            if (Laggard &laggard = users.laggards[path]; laggard.host.empty() || version < laggard.version)
                laggard = {path + '/' + host.key, version};
            users.areWaiting |= host.at(host_attribute::turn).at(application).at("state").text == "waiting";
        }
    }
}

/// No write reaches a host whose token may not read the application. If the node cannot tell, such hosts stay.
void AffectedInstances::leaveOutForbiddenHosts(Reader &reader, const std::string &subject)
{
    const std::string query = "/instances?limit=1000&path=" + subject;
    std::string after;
    do {
        const ConfigValue page
            = reader.read(after.empty() ? query : query + "&after=" + percentEncoded(after)).value_or(ConfigValue());
        for (const ConfigValue &instance : page.at("instances").children) {
            const std::string &host = instance.at("host").text;
            for (const ConfigValue &use : instance.at("applications").children) {
                if (flagMember(use, "trusted"))
                    continue;
                Users &users = m_users[use.key];
                users.hosts.erase(host);
                std::erase(users.oldHosts, host);
                if (const auto laggard = users.laggards.find(host.substr(0, host.rfind('/')));
                    laggard != users.laggards.end() && laggard->second.host == host)
                    users.laggards.erase(laggard);
            }
        }
        after = page.at("next").text;
    } while (!after.empty());
}

void AffectedInstances::logChange(const std::string &path, const std::string &etag)
{
    logCount(path, "The write of ", " reaches ", " without a rollout.");
    logTurns(path, etag);
}

void AffectedInstances::logTurns(const std::string &path, const std::string &etag)
{
    if (m_nodes.isEmergency)
        return;
    const std::string application = applicationOfPath(path);
    const std::map<std::string, Laggard> &laggards = m_users[application].laggards;
    HttpResponse stored;
    const auto service = std::ranges::find_if(laggards, [&](const auto &one) {
        stored = readAsHost(application, one.second.host);
        return stored.hasRestartBudget;
    });
    if (service != laggards.end())
        log("The write of " + application + " takes turns, because " + service->first
            + " has a restart budget. To give it to all instances at once: nesoi undo " + application + ' '
            + shownVersionOfTag(etag.empty() ? stored.etag : etag).value_or("VERSION") + " --emergency --reason TEXT");
}

bool AffectedInstances::waitFor(const std::string &application, const std::string &updatedAt)
{
    const auto needsTurn = [&](const auto &service) {
        const Laggard &laggard = service.second;
        const HttpResponse stored
            = laggard.version < updatedAt ? readAsHost(application, laggard.host) : HttpResponse();
        return stored.hasRestartBudget || stored.asksForTurns;
    };
    const Users &users = m_users[application];
    return users.areWaiting || std::ranges::any_of(users.laggards, needsTurn);
}

/// The headers of the response tell a host whether to take turns, also if the token may read no policy.
HttpResponse AffectedInstances::readAsHost(const std::string &application, const std::string &host)
{
    const Clock::time_point start = Clock::now();
    std::optional<HttpResponse> response
        = Reader(m_nodes, m_timeForTurns).readResponse(application + "?rollout_for=" + percentEncoded(host));
    m_timeForTurns -= Clock::now() - start;
    return std::move(response).value_or(HttpResponse());
}

void AffectedInstances::logPlannedChange(const std::string &path)
{
    logCount(path, "The write of ", " would reach ", " without a rollout.");
}

void AffectedInstances::logDeletion(const std::string &path)
{
    const std::string application = applicationOfPath(path);
    logCount(path, "The deletion of ", " reaches ", ". Instances keep running, but may not start again.",
             " To bring it back: nesoi undo " + application);
    if (!application.empty() && m_doubt.empty() && !std::exchange(m_hasLoggedSrvNote, true))
        log("No live instance of " + application + " is known. " + onlySrvNote);
}

void AffectedInstances::logCount(const std::string &path, const std::string &subject, const char *verb,
                                 const std::string &consequence, const std::string &advice)
{
    const std::string application = applicationOfPath(path);
    if (application.empty())
        return;
    const auto users = m_users.find(application);
    if (const std::size_t count = users == m_users.end() ? 0 : users->second.hosts.size(); count > 0)
        log(subject + application + verb + (m_doubt.empty() ? "" : "at least ") + std::to_string(count)
            + (count == 1 ? " live instance" : " live instances") + consequence
            + (std::exchange(m_hasLoggedSrvNote, true) ? "" : std::string(" ") + onlySrvNote) + advice);
    if (!m_doubt.empty() && !std::exchange(m_hasLoggedDoubt, true))
        log("The number of affected instances is unknown, because " + m_doubt + '.');
}

void AffectedInstances::warnOfOldHosts(const std::string &path)
{
    if (const std::vector<std::string> &hosts = m_users[applicationOfPath(path)].oldHosts; !hosts.empty())
        log("Warning: An old `nesoi run` writes the values as JSON instead of this file. Upgrade nesoi on "
            + listOf(hosts, 5) + '.');
}

} // namespace nesoi::client
