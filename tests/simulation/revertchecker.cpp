// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "revertchecker.h"

#include "rollout/records/proposal.h"

#include <QByteArrayList>

#include <algorithm>
#include <iterator>

namespace nesoi::simulation
{

namespace
{

bool isRevertRecord(const Record &version)
{
    return version.client() == "nesoi";
}

qint64 momentOfVersion(const RecordPointer &version)
{
    return version ? version->time.toMicroseconds() : 0;
}

bool hasRefusedStored(const RevertChecker::Claim &claim, const RecordPointer &stored)
{
    const qint64 moment = momentOfVersion(stored);
    const qint64 refused = momentOfVersion(claim.refused);
    return refused == moment || (refused > moment && momentOfVersion(claim.used) < moment);
}

/// base: the time of the stored version.
bool awaitsChange(const RecordPointer &rollout, const RecordPointer &proposal, HybridTime base)
{
    const bool isRunning = rollout && rolloutStateOf(rollout->body()) == RolloutState::Running
        && rolloutBaseOf(rollout->body()).value().time == base;
    return isRunning || (proposal && proposalStateOf(proposal->body()) == ProposalState::Waiting);
}

} // namespace

RevertChecker::RevertChecker(Cluster &cluster)
    : m_cluster(cluster)
{
}

const std::array<ResourcePath, 2> &RevertChecker::applications()
{
    static const std::array paths{*ResourcePath::parse("/app/shop"), *ResourcePath::parse("/app/base")};
    return paths;
}

ResourcePath RevertChecker::service()
{
    return *ResourcePath::parse("/srv/web");
}

Document RevertChecker::add(size_t application, const Config &config)
{
    const ResourcePath &path = applications().at(application);
    const QByteArray text
        = R"({"name": )" + jsonString(path.name()) + R"(, "config": )" + QByteArray::number(m_configs.size()) + '}';
    m_configs.push_back(config);
    return *parseDocument(path, text, {});
}

const RevertChecker::Config &RevertChecker::configIn(QByteArrayView text) const
{
    return m_configs.at(topLevelMember(text, "config").toUInt());
}

QByteArray RevertChecker::attributesOf(const Claims &claims)
{
    QByteArrayList used;
    QByteArrayList refused;
    for (const Claim &claim : claims) {
        if (claim.used)
            used.append(jsonString(claim.used->pathText()) + ": " + jsonString(claim.used->time.toUpdatedAt()));
        if (claim.refused)
            refused.append(jsonString(claim.refused->pathText()) + R"(: {"cause": "exit", "version": )"
                           + jsonString(claim.refused->time.toUpdatedAt()) + '}');
    }
    return R"("nesoi_rollout": 1, "using": {)" + used.join(',') + (refused.isEmpty() ? "" : R"(}, "refused": {)")
        + refused.join(',') + '}';
}

QByteArray RevertChecker::print(const ResourcePath &host, const Claims &claims)
{
    m_claims.push_back(claims);
    return R"({"endpoints": {}, "reap": 3600, "ttl": 3, "name": )" + jsonString(host.name()) + R"(, "claims": )"
        + QByteArray::number(m_claims.size() - 1) + ", " + attributesOf(claims) + '}';
}

RecordPointer RevertChecker::versionAt(const ResourcePath &application, HybridTime time) const
{
    const auto &versions = m_history.at(application);
    const auto next = versions.lower_bound({{time.ticks + 1}, {}});
    return next == versions.begin() ? RecordPointer() : std::prev(next)->second;
}

void RevertChecker::committed(const SimulatedNode &node, const Commit &commit)
{
    for (const Change &change : commit.changes) {
        const RecordPointer &version = change.after;
        if (!change.isVisible() || version->pathKind() != ResourceKind::Application)
            continue;
        m_storedAt[{node.number(), version->path()}] = m_cluster.timeline().now();
        auto &versions = m_history[version->path()];
        if (!versions.emplace(version->version(), version).second)
            continue;
        for (const auto &[name, other] : versions) {
            checkOrder(*version, *other);
            checkOrder(*other, *version);
        }
    }
}

/// Two writes that do not know each other have no order within a microsecond.
void RevertChecker::checkOrder(const Record &revert, const Record &write)
{
    const bool isLater
        = write.replaces == revert.replaces || write.time.toMicroseconds() > revert.replaces.toMicroseconds() + 1;
    if (isRevertRecord(revert) && !isRevertRecord(write) && isLater && write.version() < revert.version())
        violated(write.path(), "is reverted over the later write " + WriteChecker::toText(write));
}

RevertChecker::Census RevertChecker::censusOf(const SimulatedNode &node, size_t application) const
{
    const RecordPointer stored = node.store().find(applications().at(application));
    const RecordPointer otherStored = node.store().find(applications().at(1 - application));
    Census census;
    for (const RecordPointer &host : node.store().members(service(), {}).records) {
        const Claims &claims = m_claims.at(topLevelMember(host->body(), "claims").toUInt());
        const Claim &own = claims.at(application);
        if (!stored || !own.used || !node.live().liveness().isAlive(host->path()))
            continue;
        ++census.live;
        if (!hasRefusedStored(own, stored) || momentOfVersion(own.used) != stored->replaces.toMicroseconds())
            continue;
        ++census.returned;
        if (const Claim &other = claims.at(1 - application); other.used && otherStored)
            ++(hasRefusedStored(other, otherStored) ? census.withOther : census.withoutOther);
    }
    return census;
}

const char *RevertChecker::objection(const SimulatedNode &node, size_t application) const
{
    if (const Census census = censusOf(node, application); 2 * census.returned <= census.live)
        return "without most of its instances";
    const RecordPointer stored = node.store().find(applications().at(application));
    if (!node.store().policyOf(stored->path()))
        return "without a policy";
    return isRevertRecord(*stored) ? "after a revert" : nullptr;
}

void RevertChecker::decided(const SimulatedNode &leader, const LeaderWrites &reverts)
{
    for (const WriteRequest &write : reverts.writes) {
        const ResourcePath &path = write.document.path;
        const size_t application = path == applications().front() ? 0 : 1;
        if (const char *why = objection(leader, application))
            return violated(path, "is reverted " + QByteArray(why));
        const HybridTime replaced = leader.store().find(path)->replaces;
        const Config &config = configIn(write.document.text);
        const auto isSource = [&](const auto &version) {
            return version.first.time == replaced && &configIn(version.second->body()) == &config;
        };
        if (std::ranges::none_of(m_history.at(path), isSource))
            violated(path, "is reverted to another version than the replaced one");
        if (config.isInvalid)
            violated(path, "is reverted to an invalid version");
        if (censusOf(leader, application).needsOther() && reverts.writes.size() == 1)
            violated(path, "is reverted without the other application");
        if (!m_reach.mayHaveHeardMajority(leader, m_storedAt[{leader.number(), path}] + RevertWatch::settleTime))
            violated(path, "is reverted by " + leader.name() + ", which no majority has reached");
    }
}

void RevertChecker::written(const Batch &batch, const Record &revert)
{
    ++m_count;
    const ResourcePath path = revert.path();
    if (awaitsChange(batch.current(path.part(ResourceKind::Rollout)), batch.current(path.part(ResourceKind::Proposal)),
                     revert.replaces))
        violated(path, "is reverted while a change is under way");
}

std::optional<QByteArray> RevertChecker::trouble() const
{
    const SimulatedNode &node = *m_cluster.live().front();
    const Store &store = node.store();
    const auto isDue = [&](size_t application) {
        if (objection(node, application))
            return false;
        const ResourcePath &path = applications().at(application);
        const RecordPointer stored = store.find(path);
        const Config &previous = configIn(versionAt(path, stored->replaces)->body());
        return !previous.isInvalid && !previous.isForgotten
            && !awaitsChange({}, store.find(path.part(ResourceKind::Proposal)), stored->time);
    };
    for (size_t application = 0; application < applications().size(); ++application) {
        if (isDue(application) && (!censusOf(node, application).needsOther() || isDue(1 - application)))
            return applications().at(application).text() + " is not reverted";
    }
    return {};
}

void RevertChecker::violated(const ResourcePath &application, const QByteArray &what)
{
    m_cluster.writeChecker().violated(application.text() + ' ' + what);
}

} // namespace nesoi::simulation
