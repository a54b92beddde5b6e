// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/leader/sitewatch.h"

#include "common/files/formats/format.h"
#include "instances/countingservices.h"
#include "instances/instances.h"
#include "rollout/records/recordmembers.h"

#include <algorithm>
#include <ranges>
#include <string_view>
#include <unordered_set>
#include <utility>

namespace nesoi
{

SiteWatch::SiteWatch(const Rollout &rollout)
    : m_application(rollout.candidate.path)
    , m_version(rollout.version())
    , m_labels(WaveLabels::parse(rollout.waves.labels))
    , m_timeout(rollout.healthTimeout())
    , m_tolerance(rollout.waves.tolerate.of(rollout.waves.sites.size()))
{
    if (rollout.waves.isEmpty())
        return;
    std::unordered_set<std::string_view> planned;
    std::unordered_set<std::string_view> cutOff;
    for (const ResourcePath &host : rollout.steps | std::views::join)
        planned.insert(asStd(host.text()));
    for (const RolloutHost &host : rollout.skipped) {
        if (host.cause == HostCause::CutOff)
            cutOff.insert(host.path);
    }
    for (const RolloutSite &given : rollout.waves.sites) {
        Site &site = m_sites[given.label] = {.wave = given.wave};
        for (const std::string &host : given.hosts) {
            if (cutOff.contains(host))
                site.state = State::LeftOut;
            if (site.firstHost.empty())
                site.firstHost = host;
            const auto path
                = planned.contains(host) ? std::nullopt : ResourcePath::fromKnownRecordText(QByteArrayView(host));
            if (path && path->kind() == ResourceKind::Host && site.state != State::LeftOut)
                m_bystanders.push_back({.path = *path, .site = given.label, .isSkipped = true});
        }
        m_leftOut += site.state == State::LeftOut ? 1 : 0;
    }
}

SiteWatch::Site *SiteWatch::find(const std::string &label)
{
    const auto found = m_sites.find(label);
    return found == m_sites.end() ? nullptr : &found->second;
}

void SiteWatch::count(Site &site, const WatchedHost &host, qint64 now) const
{
    if (host.hasNewSign)
        site.heardAt = now;
    if (host.isAlive && !host.ttl) { // It never expires, so the site is never lost.
        site.heardAt = now;
        site.tally.lastSign = std::numeric_limits<qint64>::max();
    }
    if (host.hasStopped(m_version))
        return;
    Tally &tally = site.tally;
    tally.takesPart = tally.takesPart || !host.isSkipped;
    tally.isAlive = tally.isAlive || host.isAlive;
    tally.lastSign = std::max(tally.lastSign, host.lastSign.toMicroseconds());
    tally.longestTtl = std::max(tally.longestTtl, host.ttl.value_or(0));
    if (!host.record || host.isAlive)
        return;
    const qint64 expiry = host.lastSign.toMicroseconds() + host.ttl.value_or(0);
    tally.lastExpiry = std::max(tally.lastExpiry, expiry);
    if (host.usedVersion() != m_version)
        tally.lastExpiryWithout = std::max(tally.lastExpiryWithout, expiry);
}

SiteWatch::Verdict SiteWatch::update(const Store &store, const IsHostAlive &isAlive, size_t wave, qint64 now)
{
    for (WatchedHost &host : m_bystanders) {
        host.read(store, isAlive, m_application);
        count(m_sites.at(host.site), host, now);
    }
    const qint64 elapsed = now - std::exchange(m_updatedAt, now).value_or(now);
    Verdict verdict;
    for (auto &[label, site] : m_sites) {
        site.state = judge(site, wave, now);
        site.lastSign = site.tally.lastSign;
        const bool takesPart = std::exchange(site.tally, {}).takesPart;
        if (site.state == State::Lost)
            site.lostAt = now;
        if (site.state != State::Lost || site.wave > wave || !takesPart) // A later wave may still find it back.
            continue;
        site.awaitedFor += elapsed;
        if (site.awaitedFor < m_timeout) {
            verdict.awaited.push_back(label);
        } else if (m_leftOut < m_tolerance) {
            ++m_leftOut;
            site.state = State::LeftOut;
        } else {
            verdict.failure = lossOf(label);
        }
    }
    if (!verdict.awaited.empty() && now >= m_searchAt) {
        m_searchAt = now + m_timeout / 4;
        findNewcomers(store, isAlive);
    }
    return verdict;
}

/// An instance that has started during the rollout also shows that its site is not lost.
void SiteWatch::findNewcomers(const Store &store, const IsHostAlive &isAlive)
{
    std::unordered_set<const Site *> found;
    const CountingServices counting(store, m_application, CountingServices::Purpose::Rollouts);
    const auto isInLostSite = [&](const Record &host) {
        const Site *site = find(m_labels.siteOf(labelsOfInstance(host)).label);
        return site && site->state == State::Lost;
    };
    for (const Instance &instance : instancesOf(store, isAlive, m_application, {.filter = isInLostSite})) {
        const std::string label = instance.siteAmong(m_labels);
        if (const Site *site = find(label);
            site && instance.runs() && counting.includesHost(instance.path) && found.insert(site).second)
            m_bystanders.push_back({.path = instance.path, .site = label, .isSkipped = true});
    }
}

SiteWatch::State SiteWatch::judge(const Site &site, size_t wave, qint64 now)
{
    const Tally &tally = site.tally;
    if (site.state == State::LeftOut || (site.state == State::Lost && !tally.isAlive))
        return site.state;
    if (tally.isAlive)
        return State::Alive;
    if (tally.lastExpiry == never) // As in a site with one instance, all hosts are deleted.
        return tally.isOverdue ? State::Lost : State::Down;
    // A host that had expired before the last heartbeat of another one has not fallen silent together with it.
    const bool isAnyExpiryEnough = site.wave < wave || tally.isRestarting;
    const bool isTogether = (isAnyExpiryEnough ? tally.lastExpiry : tally.lastExpiryWithout) >= tally.lastSign;
    const bool wasHardlyBack = site.lostAt > now - 2 * tally.longestTtl; // Only some heartbeats have got through.
    return isTogether || wasHardlyBack ? State::Lost : State::Down;
}

std::optional<RolloutHost> SiteWatch::failureWithoutHosts() const
{
    for (const auto &[label, site] : m_sites) {
        if (site.state == State::LeftOut)
            return lossOf(label);
    }
    return std::nullopt;
}

RolloutHost SiteWatch::lossOf(const std::string &label) const
{
    return {m_sites.at(label).firstHost, HostCause::SiteLost,
            "The site " + label + " has been out of reach for "
                + QByteArray::number(double(m_timeout) / 1e6).toStdString() + " s."};
}

} // namespace nesoi
