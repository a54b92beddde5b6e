// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "expirychecker.h"

#include "simulatednode.h"
#include "store/keepalive.h"

#include <algorithm>
#include <utility>

namespace nesoi::simulation
{

namespace
{

constexpr VirtualTime measuringTime = 15 * second; // Until all nodes know how wrong clocks are.

QByteArray seconds(VirtualTime time)
{
    return QByteArray::number(static_cast<double>(time) / second, 'f', 2) + " s";
}

} // namespace

ExpiryChecker::ExpiryChecker(const Timeline &timeline, WriteChecker &writeChecker)
    : m_timeline(timeline)
    , m_writeChecker(writeChecker)
{
}

void ExpiryChecker::written(const Record &record)
{
    if (record.isTombstone() || record.pathKind() != ResourcePath::Kind::Host)
        return;
    if (const Lifetime lifetime = lifetimeOf(record.body()); lifetime.ttl)
        m_hosts[fingerprintOf(record).low] = {m_timeline.now(), lifetime};
}

const ExpiryChecker::Host *ExpiryChecker::find(const Record &host) const
{
    const auto found = m_hosts.find(fingerprintOf(host).low);
    return found == m_hosts.end() ? nullptr : &found->second;
}

bool ExpiryChecker::areAgesRight(const Host &host) const
{
    return m_clocks == Clocks::Right || (m_clocks == Clocks::OneWrong && host.writtenAt > measuringTime);
}

void ExpiryChecker::died(const SimulatedNode &node, const Record &host)
{
    checkTime(node, host, false);
    const Host *known = find(host);
    const bool isDueKnown = known && areAgesRight(*known);
    m_cutOffs.died(node, host, isDueKnown ? std::optional(known->writtenAt + *known->lifetime.ttl) : std::nullopt);
}

void ExpiryChecker::reaped(const SimulatedNode &node, const Record &host)
{
    if (node.gossip().leader() != node.id())
        m_writeChecker.violated(node.name() + " deletes " + WriteChecker::toText(host) + ", and does not lead");
    checkTime(node, host, true);
    m_cutOffs.reaped(node, host);
}

void ExpiryChecker::checkTime(const SimulatedNode &node, const Record &record, bool isReaped)
{
    const Host *host = find(record);
    if (!host || !areAgesRight(*host))
        return;
    const VirtualTime due = host->writtenAt + *host->lifetime.ttl + (isReaped ? host->lifetime.reap.value_or(0) : 0);
    if (due - m_timeline.now() > accuracy)
        m_writeChecker.violated(node.name() + (isReaped ? " deletes " : " considers dead ")
                                + WriteChecker::toText(record) + ' ' + seconds(due - m_timeline.now()) + " too early");
}

void ExpiryChecker::noteCopies(const CutOffChecker::Nodes &running)
{
    for (const SimulatedNode *node : running) {
        if (std::ranges::count(running, node->id(), &SimulatedNode::id) > 1)
            m_confusedUntil = m_timeline.now() + 2 * accuracy; // The copy may last until the next round.
    }
}

void ExpiryChecker::check(const SimulatedNode &node)
{
    m_keepAlives.check(node);
    const VirtualTime now = m_timeline.now();
    const qint64 latest = node.gossip().expiryHorizon().untilUs;
    const qint64 horizon = std::min(latest, std::exchange(m_horizons[node.number()], latest));
    if (!node.gossip().isReady() || now - node.healthySince() <= Liveness::recoveryUs + accuracy)
        return;
    // Liveness notices a second later that other nodes were up before this one.
    const VirtualTime known = std::max(node.upSince(), std::exchange(m_upSince[node.number()], node.upSince()));
    const VirtualTime upSince = now <= m_confusedUntil ? node.startedAt() : known;
    if (now - m_cutOffs.heldAt(node) <= accuracy)
        return;
    for (const auto &service : node.store().services({}).services) {
        const auto path = *ResourcePath::services().member(service.name);
        for (const RecordPointer &record : node.store().members(path, {}).records) {
            const Host *host = find(*record);
            if (!host || !node.live().liveness().isAlive(record->path()))
                continue;
            VirtualTime refreshedAt = node.live().heardAt(record->path());
            if (areAgesRight(*host)) // Hosts cannot refresh themselves while no node is up.
                refreshedAt = std::min(refreshedAt,
                                       std::max(host->writtenAt, isKeptAlive(*record) ? node.startedAt() : upSince));
            const VirtualTime due = refreshedAt + *host->lifetime.ttl;
            if (now > due + accuracy && (m_isFlawless || horizon > node.toSteady(due + accuracy)))
                m_writeChecker.violated(node.name() + " considers " + WriteChecker::toText(*record) + " alive, "
                                        + seconds(now - due) + " after its death");
        }
    }
}

} // namespace nesoi::simulation
