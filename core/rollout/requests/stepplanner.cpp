// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/requests/stepplanner.h"

#include "common/api/rollouts/stepsizes.h"

#include <algorithm>
#include <set>
#include <utility>

namespace nesoi
{

namespace
{

/// Sorts hosts that come in the order of their sites and paths.
void sortPlannedHosts(std::span<PlannedHost> hosts)
{
    std::ranges::stable_sort(hosts, {}, &PlannedHost::group);
    std::map<std::pair<ResourcePath, std::string>, std::vector<PlannedHost *>> services;
    for (PlannedHost &host : hosts)
        services[{host.path.collection(), host.site.label}].push_back(&host);
    for (const auto &[service, members] : services) {
        for (size_t i = 0; i < members.size(); ++i)
            members[i]->share = (double(i) + 0.5) / double(members.size());
    }
    std::ranges::stable_sort(hosts, {}, [](const PlannedHost &host) { return std::pair(host.group(), host.share); });
}

qint64 roundedUp(const InstanceShare &share, qint64 whole)
{
    return share.isPercentage ? (whole * share.number + 99) / 100 : share.number;
}

void appendSteps(std::span<const PlannedHost> hosts, const RolloutOptions &options, RolloutSteps &steps)
{
    // Percentages count the hosts that are at risk.
    const qint64 changed = std::ranges::count_if(hosts, &PlannedHost::isChanged);
    const qint64 whole = changed > 0 ? changed : std::ssize(hosts);
    std::vector<qint64> ends{std::ranges::count_if(hosts, &PlannedHost::hasLabel)};
    for (const InstanceShare &size : options.sizes) {
        if (!size.isPercentage || size.number < 100)
            ends.push_back(roundedUp(size, whole));
    }
    ends.push_back(std::ssize(hosts));

    auto next = hosts.begin();
    for (const qint64 count : ends) {
        const auto end = hosts.begin() + std::min<qint64>(count, std::ssize(hosts));
        if (next < end)
            steps.emplace_back();
        for (; next < end; ++next)
            steps.back().push_back(next->path);
    }
}

} // namespace

StepPlanner::StepPlanner(const RolloutOptions &options)
    : m_options(options)
    , m_labels(WaveLabels::parse(options.waves.labels))
    , m_waves(options.waves)
{
    m_waves.unusedLabels = m_labels.entries;
}

WaveLabels::Site StepPlanner::addInstance(const Instance &instance)
{
    const HostReport &report = *instance.use;
    WaveLabels::Site site = m_labels.entries.empty() ? WaveLabels::Site() : m_labels.siteOf(instance.labels());
    if (!m_waves.isEmpty() && !report.knowsSites && report.support == HostReport::Support::TriesCandidates)
        m_waves.oldClients.push_back(instance.path.text().toStdString());
    if (instance.isAlive() && !site.label.empty()) {
        m_liveHosts[site].push_back(instance.path.text());
        std::erase(m_waves.unusedLabels, m_labels.entries.at(site.entry));
    }
    return site;
}

Result<RolloutSteps, Problem> StepPlanner::divide(std::vector<PlannedHost> hosts)
{
    std::ranges::stable_sort(hosts, {}, &PlannedHost::site); // Those without a site come last.
    std::vector<std::span<PlannedHost>> sites;
    auto next = hosts.begin();
    while (next != hosts.end() && !next->site.label.empty()) {
        const auto end = std::ranges::upper_bound(next, hosts.end(), next->site, {}, &PlannedHost::site);
        sites.emplace_back(std::exchange(next, end), end);
    }
    std::set<qint64> ends; // The numbers of sites after which a wave ends.
    for (const InstanceShare &size : parseStepSizes(m_waves.steps))
        ends.insert(roundedUp(size, std::ssize(sites)));
    std::vector<std::span<PlannedHost>> hostsOfWaves;
    bool beginsWave = true;
    for (const std::span<PlannedHost> members : sites) {
        if (beginsWave)
            hostsOfWaves.push_back(members);
        else
            hostsOfWaves.back() = {hostsOfWaves.back().begin(), members.end()};
        addSite(members.front().site, hostsOfWaves.size(), members);
        beginsWave = ends.empty() || ends.contains(std::ssize(m_waves.sites));
    }
    if (next != hosts.end())
        hostsOfWaves.emplace_back(next, hosts.end());

    RolloutSteps steps;
    for (const std::span<PlannedHost> members : hostsOfWaves) {
        sortPlannedHosts(members);
        appendSteps(members, m_options, steps);
    }
    if (std::ssize(steps) <= Rollout::maxSteps)
        return steps;
    return Problem{400, "bad-query",
                   "These " + QByteArray::number(hostsOfWaves.size()) + " waves would have "
                       + QByteArray::number(steps.size())
                       + " steps, but a rollout can have 100: group the sites with --wave-steps, such as 1,10%,100%."};
}

void StepPlanner::addSite(const WaveLabels::Site &site, size_t wave, std::span<const PlannedHost> hosts)
{
    constexpr size_t maxBystanders = 10;
    std::set<std::string> paths;
    for (const PlannedHost &host : hosts)
        paths.insert(host.path.text().toStdString());
    for (const QByteArray &host : m_liveHosts[site]) {
        if (paths.size() < hosts.size() + maxBystanders)
            paths.insert(host.toStdString());
    }
    m_waves.sites.push_back({site.label, wave, {paths.begin(), paths.end()}});
}

} // namespace nesoi
