// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/deletionplan.h"
#include "base/apipath.h"
#include "base/document.h"
#include "commands/common/folderfile.h"
#include "common/api/rollouts/rolloutrecord.h"
#include "common/files/formats/folder.h"
#include "common/files/patches/patches.h"
#include "common/text/names.h"
#include "net/affectedinstances.h"

#include <cstddef>
#include <optional>
#include <set>
#include <utility>

namespace nesoi::client
{

namespace
{

/// Collects the lines about one resource.
class DeletionPlan
{
public:
    DeletionPlan(Nodes &nodes, std::string path)
        : m_nodes(nodes)
        , m_path(std::move(path))
    {
    }

    std::vector<std::string> describe();

private:
    HttpResponse read(const std::string &path) { return sendAndWait(m_loop, m_nodes, comparisonRequest(path)); }
    HttpResponse readPart(const std::string &part);
    void add(const std::string &heading, const std::string &text) { m_lines.push_back("  " + heading + ": " + text); }
    void describeApplication(const ConfigValue &application);
    void describeInstances();
    void describeHost(const ConfigValue &host);
    void describeToken();

    EventLoop m_loop;
    Nodes &m_nodes;
    std::string m_path;
    std::vector<std::string> m_lines;
};

std::vector<std::string> DeletionPlan::describe()
{
    const HttpResponse current = read(m_path);
    if (current.status != 200)
        return {};
    m_lines = {"delete " + m_path};
    if (matchesPath(m_path, {"/app/*"})) {
        describeApplication(parseResponse(current.body));
        describeInstances();
    } else if (matchesPath(m_path, {"/srv/*/*"})) {
        describeHost(parseResponse(current.body));
    } else if (matchesPath(m_path, {"/tokens/*"})) {
        describeToken();
    }
    return m_lines;
}

/// Reads what belongs to the resource, and adds a line if that is not possible.
HttpResponse DeletionPlan::readPart(const std::string &part)
{
    HttpResponse response = read(m_path + part);
    if (response.status != 200 && response.status != 404)
        add("Unknown", m_path + part + " cannot be read");
    return response;
}

void DeletionPlan::describeApplication(const ConfigValue &application)
{
    if (isFolder(application))
        add("Goes with it", "the files " + listOfFiles(application.at("config")));
    const ConfigValue patches = patchesOf(application);
    for (const ConfigValue &patch : patches.children)
        add("Goes with it", "the patch for " + patch.key);
    if (const auto rollout = RolloutRecord::parse(readPart("/rollout").body); rollout && !rollout->hasEnded())
        add("Goes with it", "the running rollout");
    if (const auto proposal = ProposalRecord::parse(readPart("/rollout/proposal").body);
        proposal && proposal->isWaiting())
        add("Goes with it", "the waiting proposal by " + proposal->client);
    if (readPart("/schema").status == 200)
        add("Stays", m_path + "/schema");
    const HttpResponse response = readPart("/web-hooks");
    const ConfigValue hooks = response.status == 200 ? parseResponse(response.body) : ConfigValue();
    for (const ConfigValue &hook : hooks.children)
        add("Stays", m_path + "/web-hooks/" + hook.key);
}

void DeletionPlan::describeInstances()
{
    constexpr std::size_t maxListedInstances = 20;
    AffectedInstances affected(m_nodes, {m_path});
    const std::set<std::string> &hosts = affected.hostsOf(m_path);
    if (!hosts.empty())
        add("Used by", listOf({hosts.begin(), hosts.end()}, maxListedInstances));
    if (!affected.areAllKnown())
        add("Unknown", "instances may be missing here, because " + affected.doubt());
    else if (hosts.empty())
        add("Used by", "no live instance with --srv");
    m_lines.emplace_back("  Nodes do not know the programs that run without --srv.");
}

void DeletionPlan::describeHost(const ConfigValue &host)
{
    if (readPart("/maintenance").status == 200)
        add("Stays", m_path + "/maintenance");
    if (host.find("ttl") != nullptr)
        m_lines.emplace_back("  If its instance is running, the host comes back with the next heartbeat.");
}

void DeletionPlan::describeToken()
{
    const HttpResponse response = read("/leftovers?token=" + nameInPath(m_path));
    if (response.status != 200)
        return add("Unknown", "what the token has written cannot be listed");
    const ConfigValue leftovers = parseResponse(response.body).at(nameInPath(m_path));
    if (const std::string &count = leftovers.at("hosts").text; !count.empty() && count != "0")
        add("Used by", count + (count == "1" ? " host" : " hosts"));
    for (const char *kind : {"web_hooks", "rollouts", "proposals"}) {
        for (const ConfigValue &path : leftovers.at(kind).children)
            add("Stays", path.text);
    }
    for (const ConfigValue &host : leftovers.at("maintenance").children)
        add("Stays", host.text + "/maintenance");
}

} // namespace

std::vector<std::string> describeDeletion(Nodes &nodes, const std::string &path)
{
    return DeletionPlan(nodes, path).describe();
}

} // namespace nesoi::client
