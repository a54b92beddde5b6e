// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "faultinjector.h"

#include "brokenlinks.h"

#include <algorithm>
#include <set>

namespace nesoi::simulation
{

namespace
{

constexpr VirtualTime contactTime = 12 * second; // On a bad network, comparisons may fail for this time.
constexpr VirtualTime operatorTime = 8 * second; // Until an operator notices that no node has the data.
constexpr int manyNodes = 10; // Maximum number of nodes.
constexpr VirtualTime year = 365 * 24 * 60 * minute;

} // namespace

FaultInjector::FaultInjector(Cluster &cluster, Faults faults)
    : m_cluster(cluster)
    , m_random(cluster.random().split())
    , m_healingRandom(m_random.split())
    , m_faults(faults)
{
    for (const FaultName &each : faultNames) {
        if (faults.testFlag(each.fault) && each.fault != Fault::WrongClock)
            m_kinds.push_back(each.fault);
    }
    cluster.world().dropped
        = [this](const SimulatedNode &node, const RecordPointer &tombstone) { dropped(node, tombstone); };
}

void FaultInjector::start(const std::optional<Schedule> &schedule)
{
    watchContacts();
    watchForTotalLoss(0);
    if (m_faults.testFlag(Fault::WrongClock))
        breakClock();
    if (m_faults.testFlag(Fault::Backup))
        takeBackups();
    if (schedule) {
        for (const ScheduledFault &step : *schedule)
            later(step.at - m_cluster.timeline().now(), [this, step] { inject(step); });
        return;
    }
    // The odd times keep these apart from periodic events, so that a replay has the same order.
    if (!m_kinds.empty())
        later(5 * second + 1, [this] { injectOne(); });
    if (m_operator)
        later(m_random.between(5 * second, 20 * second), [this] { changeVoters(); });
}

void FaultInjector::later(VirtualTime delay, std::function<void()> event)
{
    m_cluster.timeline().after(delay, [this, random = m_random.split(), event = std::move(event)] {
        m_random = random;
        if (!m_healed)
            event();
        m_cluster.world().linksChanged();
    });
}

void FaultInjector::injectOne()
{
    later(m_random.between(500 * millisecond, 6 * second), [this] { injectOne(); });
    chooseNodeFor(m_kinds[m_random.below(m_kinds.size())]);
}

/// Some changes follow each other faster than a datagram travels.
void FaultInjector::changeVoters()
{
    later(m_random.between(1, m_random.chance(0.3) ? 100 : 15 * second), [this] { changeVoters(); });
    chooseNodeFor(std::nullopt);
}

void FaultInjector::chooseNodeFor(std::optional<Fault> fault)
{
    const auto nodes = m_cluster.live();
    const bool fewLeft = nodes.size() * 2 <= static_cast<size_t>(m_cluster.size());
    if (nodes.empty() || (fewLeft && m_random.chance(0.8)))
        return;
    SimulatedNode *leader = m_cluster.leader();
    SimulatedNode &node = leader && m_random.chance(0.3) ? *leader : *nodes[m_random.below(nodes.size())];
    inject(
        {.at = m_cluster.timeline().now(), .fault = fault, .node = node.number(), .seed = m_random.below(1'000'000)});
}

void FaultInjector::inject(const ScheduledFault &step)
{
    if (!m_cluster.world().nodeAt(step.node) || (!step.fault && !m_operator))
        return;
    m_injected.push_back(step);
    m_random = Random(step.seed);
    SimulatedNode &node = m_cluster.node(step.node);
    if (!step.fault)
        return m_operator->change(node, m_random);
    switch (*step.fault) {
    case Fault::Loss:
        return worsen(&NetworkConditions::loss, 0.01, m_faults == Fault::Loss ? 0.05 : 0.3);
    case Fault::Duplicate:
        return worsen(&NetworkConditions::duplication, 0.05, 0.5);
    case Fault::Reorder:
        return worsen(&NetworkConditions::reordering, 0.05, 0.5);
    case Fault::Delay:
        return delayAll();
    case Fault::Partition:
        return partition();
    case Fault::OneWay:
        return cutOneWay();
    case Fault::Link:
        return cutLinks();
    case Fault::Crash:
        return crash(node, second, 20 * second);
    case Fault::Restart:
        return crash(node, 10 * millisecond, second);
    case Fault::Backup:
        return restoreBackup(node);
    case Fault::Absence:
        return removeForLong(node);
    case Fault::Skew:
        return skewClock(node);
    case Fault::Jump:
        return setClock(node);
    case Fault::Join:
        return join();
    case Fault::Leave:
        return leave(node);
    case Fault::Disk:
        return breakDisk(node);
    case Fault::SlowDisk: {
        const VirtualTime syncTime = m_random.between(200 * millisecond, 3 * second);
        return node.slowDownDisk(syncTime, m_random.between(5 * second, 30 * second));
    }
    case Fault::BlockedTcp:
        return blockTcp(node);
    case Fault::Replace:
        return replace(node, 5 * second);
    case Fault::Turnover:
        return turnOver(node);
    case Fault::Blackout:
        return blackOut();
    case Fault::Copy: { // Rows that the disk is about to refuse are not in the file.
        const SimulatedNode::DataFile &file = node.dataFile();
        return join({file.begin(), node.isHealthy() ? file.end() : file.begin() + qsizetype(node.synced())});
    }
    case Fault::Remove:
        return removeMember(node);
    case Fault::WrongClock:
        return; // Active from the start.
    }
}

void FaultInjector::worsen(double NetworkConditions::*part, double least, double most)
{
    NetworkConditions conditions = m_cluster.network().conditions();
    conditions.*part = least + m_random.unit() * (most - least);
    conditions.breaking = 0.1; // On a bad network, connections break, too.
    m_cluster.network().setConditions(conditions);
    m_cluster.trace().add(TraceLog::noNode, [&] {
        return "the network loses " + QByteArray::number(conditions.loss, 'f', 2) + ", duplicates "
            + QByteArray::number(conditions.duplication, 'f', 2) + ", reorders "
            + QByteArray::number(conditions.reordering, 'f', 2);
    });
    later(m_random.between(2 * second, 15 * second), [this, part] {
        NetworkConditions better = m_cluster.network().conditions();
        better.*part = 0;
        m_cluster.network().setConditions(better);
    });
}

void FaultInjector::delayAll()
{
    NetworkConditions conditions = m_cluster.network().conditions();
    conditions.extraDelay = m_random.between(20 * millisecond, 2 * second);
    m_cluster.network().setConditions(conditions);
    m_cluster.trace().add(TraceLog::noNode, [&] {
        return "everything is late by " + QByteArray::number(conditions.extraDelay / millisecond) + " ms";
    });
    later(m_random.between(second, 10 * second), [this] {
        NetworkConditions better = m_cluster.network().conditions();
        better.extraDelay = 0;
        m_cluster.network().setConditions(better);
    });
}

void FaultInjector::partition()
{
    const int groups = static_cast<int>(m_random.between(2, 3));
    QByteArray sides;
    for (int number = 0; number < m_cluster.size(); ++number) {
        const int group = static_cast<int>(m_random.below(static_cast<quint64>(groups)));
        m_cluster.network().setGroup(number, group);
        sides += " n" + QByteArray::number(number) + ':' + QByteArray::number(group);
    }
    m_cluster.trace().add(TraceLog::noNode, [&] { return "the network falls apart:" + sides; });
    later(m_random.between(second, 20 * second), [this] {
        m_cluster.network().joinGroups();
        m_cluster.trace().add(TraceLog::noNode, [] { return QByteArray("the network is whole again"); });
    });
}

void FaultInjector::cutOneWay()
{
    if (m_random.chance(0.7) && m_cluster.network().hasCuts())
        return; // Otherwise the links would change faster than nodes can find out.
    const auto anyNumber = [this] { return static_cast<int>(m_random.below(static_cast<quint64>(m_cluster.size()))); };
    std::set<int> senders{anyNumber()};
    std::set<int> receivers{anyNumber()};
    if (m_random.chance(0.6)) {
        for (int number = 0; number < m_cluster.size(); ++number)
            (senders.contains(number) || m_random.chance(0.2) ? senders : receivers).insert(number);
        if (m_random.chance(0.5))
            std::swap(senders, receivers);
    }
    const VirtualTime duration = m_random.between(second, 25 * second);
    for (const int from : senders) {
        for (const int to : receivers) {
            m_cluster.network().cut(from, to);
            m_cluster.trace().add(from, [&] { return "no longer reaches n" + QByteArray::number(to); });
        }
    }
    later(duration, [this] { mendLinks(m_cluster); });
}

void FaultInjector::cutLinks()
{
    if (m_cluster.network().hasCuts())
        return;
    breakSomeLinks(m_cluster, m_random);
    later(m_random.between(second, 25 * second), [this] { mendLinks(m_cluster); });
}

void FaultInjector::crash(SimulatedNode &node, VirtualTime least, VirtualTime most)
{
    node.crash(m_random.chance(0.5) ? SimulatedNode::Tail::Lost : SimulatedNode::Tail::Kept);
    later(m_random.between(least, most), [this, number = node.number()] { comeBack(number); });
}

void FaultInjector::comeBack(int number)
{
    const bool staysDown = number == m_absent && !m_cluster.network().isIsolated(number);
    if (!m_cluster.node(number).isUp() && !m_cluster.isRetired(number) && !staysDown)
        m_cluster.node(number).start();
}

void FaultInjector::takeBackups()
{
    if (const SimulatedNode *node = m_cluster.anyLive())
        m_backups[node->number()].push_back({node->synced(), m_cluster.timeline().now()});
    later(m_random.between(second, 10 * second), [this] { takeBackups(); });
}

void FaultInjector::restoreBackup(SimulatedNode &node)
{
    std::vector<Backup> &backups = m_backups[node.number()];
    if (backups.empty())
        return;
    backups.erase(backups.begin() + qsizetype(1 + m_random.below(backups.size())), backups.end());
    const auto [rows, at] = backups.back(); // Later backups contain rows that no longer exist.
    crash(node, 100 * millisecond, 5 * second);
    exchangeDataFile(node, {node.dataFile().begin(), node.dataFile().begin() + qsizetype(rows)});
    for (auto &[pair, contact] : m_contacts) {
        if (pair.first == node.number() || pair.second == node.number())
            contact = {.last = std::min(contact.last, at)};
    }
    for (const auto &[path, writes] : m_cluster.writeChecker().writes()) {
        if (const RecordPointer record = node.store().findIncludingTombstone(writes.front()->path()))
            m_cluster.writeChecker().mayHaveOutlived(*record);
    }
}

void FaultInjector::replace(SimulatedNode &node, VirtualTime maxDownTime)
{
    crash(node, 100 * millisecond, maxDownTime);
    m_backups.erase(node.number());
    exchangeDataFile(node, m_cluster.newDataFile());
}

void FaultInjector::turnOver(SimulatedNode &node)
{
    replace(node, 500 * millisecond);
    later(m_random.between(500 * millisecond, 3 * second), [this, &node] {
        if (!node.isUp())
            return;
        switch (m_random.below(4)) {
        case 0:
            return crash(node, 10 * millisecond, second);
        case 1:
            return leave(node);
        case 2:
            return blackOut();
        default:
            return turnOver(node);
        }
    });
}

void FaultInjector::exchangeDataFile(SimulatedNode &node, SimulatedNode::DataFile file)
{
    m_cluster.trace().add(node.number(), [&] {
        return "has a data file of " + QByteArray::number(file.size()) + " rows instead of "
            + QByteArray::number(node.dataFile().size());
    });
    const SimulatedNode::DataFile before = node.dataFile();
    node.replaceDataFile(std::move(file));
    accountForLoss(before);
}

/// Tells the checkers what no other node has, because a disk was lost.
void FaultInjector::accountForLoss(const SimulatedNode::DataFile &file)
{
    for (const Row &row : file) {
        if (!row.written || isHeld(*row.written))
            continue;
        m_cluster.trace().add(TraceLog::noNode, [&] { return "no disk has " + WriteChecker::toText(*row.written); });
        // It had replaced earlier writes, which other nodes may have dropped because of it.
        for (const RecordPointer &write : m_cluster.writeChecker().writes().at(row.written->path().text())) {
            if (!supersedes(*write, *row.written) && !isHeld(*write))
                m_cluster.writeChecker().lost(*write);
        }
    }
    m_cluster.receivers().accountForLoss([this](const Checkpoint &checkpoint) {
        return anyNode([&](const SimulatedNode &node) {
            const Checkpoint *known = node.keptCheckpoints().find(checkpoint.hook); // A crash may follow.
            return known && known->includes(checkpoint);
        });
    });
}

/// Returns whether a node has this record or a later one.
bool FaultInjector::isHeld(const Record &record)
{
    return anyNode([&](const SimulatedNode &node) {
        const RecordPointer current = node.store().findIncludingTombstone(record.path());
        return current && !supersedes(record, *current);
    });
}

bool FaultInjector::anyNode(const std::function<bool(const SimulatedNode &)> &condition)
{
    return std::ranges::any_of(m_cluster.remaining(), [&](const SimulatedNode *node) { return condition(*node); });
}

void FaultInjector::removeForLong(SimulatedNode &node)
{
    if (m_absent >= 0) // Only one at a time, so that the others keep working.
        return;
    const int number = node.number();
    m_absent = number;
    const VirtualTime away = m_random.between(60 * second, 90 * second); // Grace and forgetting: 40 s.
    if (m_random.chance(0.5)) {
        node.crash(SimulatedNode::Tail::Kept);
        later(away, [this, number] {
            m_absent = -1;
            comeBack(number);
        });
        return;
    }
    m_cluster.network().isolate(number);
    m_cluster.trace().add(number, [] { return QByteArray("is cut off for long"); });
    later(away, [this, number] {
        m_absent = -1;
        m_cluster.network().rejoin(number);
        m_cluster.trace().add(number, [] { return QByteArray("is back among the others"); });
    });
}

void FaultInjector::skewClock(SimulatedNode &node)
{
    setClock(node);
    later(m_random.between(5 * second, 40 * second),
          [this, number = node.number()] { m_cluster.node(number).setClockOffset(0); });
}

void FaultInjector::setClock(SimulatedNode &node)
{
    const VirtualTime most = m_random.chance(0.3) ? 20 * year : 5 * second;
    node.setClockOffset(m_random.between(-most, most));
    m_cluster.trace().add(node.number(), [&] {
        return "its clock is off by " + QByteArray::number(node.clockOffset() / millisecond) + " ms";
    });
}

void FaultInjector::breakClock()
{
    setClock(m_cluster.node(0));
    later(m_random.between(5 * second, 40 * second), [this] { breakClock(); });
}

void FaultInjector::breakDisk(SimulatedNode &node)
{
    node.setDisk(false);
    later(m_random.between(5 * second, 20 * second),
          [this, number = node.number()] { m_cluster.node(number).setDisk(true); });
}

void FaultInjector::blockTcp(const SimulatedNode &node)
{
    const int number = node.number();
    m_cluster.network().blockTcp(number);
    m_cluster.trace().add(number, [] { return QByteArray("its TCP is blocked"); });
    later(m_random.between(5 * second, 40 * second), [this, number] {
        m_cluster.network().unblockTcp(number);
        m_cluster.trace().add(number, [] { return QByteArray("its TCP works again"); });
    });
}

void FaultInjector::removeMember(SimulatedNode &node)
{
    std::vector<Member> dead = node.gossip().members(node.monotonicNow());
    std::erase_if(dead, [](const Member &member) { return member.state != MemberState::Dead; });
    if (!dead.empty() && node.level() != oldLevel)
        node.remove(dead[m_random.below(dead.size())].id);
}

void FaultInjector::blackOut()
{
    m_cluster.trace().add(TraceLog::noNode, [] { return QByteArray("all nodes go down"); });
    for (SimulatedNode *node : m_cluster.live())
        crash(*node, second, 10 * second);
}

void FaultInjector::join(SimulatedNode::DataFile file)
{
    if (m_cluster.size() < manyNodes)
        m_cluster.addNode(std::move(file));
}

void FaultInjector::leave(SimulatedNode &node)
{
    node.leave([this, &node, random = m_random.split()] {
        m_random = random;
        const int number = node.number();
        if (std::ssize(m_cluster.remaining()) == m_cluster.size() && m_cluster.world().seeds.size() > 2
            && m_random.chance(0.3)) {
            m_cluster.trace().add(number, [] { return QByteArray("has left for good"); });
            m_cluster.retire(number);
            accountForLoss(node.dataFile());
            return;
        }
        const VirtualTime away = m_healed ? 0 : m_random.between(2 * second, 30 * second);
        m_cluster.timeline().after(away, [this, number] { comeBack(number); });
    });
}

void FaultInjector::watchContacts()
{
    const VirtualTime now = m_cluster.timeline().now();
    // Nodes that lack the cluster's data do not copy from each other.
    const auto compares = [this, now](int node) {
        return m_cluster.node(node).isServing() && m_cluster.node(node).fastSince() <= now
            && m_cluster.network().hasTcp(node);
    };
    for (int left = 0; left < m_cluster.size(); ++left) {
        for (int right = 0; right < left; ++right) {
            const auto &network = m_cluster.network();
            const bool touch = compares(left) && compares(right) && network.reaches(left, right)
                && network.reaches(right, left) && network.canAnswerInTime();
            Contact &contact = m_contacts[{right, left}];
            if (!touch)
                contact.since = -1;
            else if (contact.since < 0)
                contact.since = now;
            if (touch && now - contact.since >= contactTime)
                contact.last = now;
        }
    }
    m_cluster.timeline().after(500 * millisecond, [this] { watchContacts(); });
}

/// Does what an operator must do if all complete copies are lost. since: when a data file last had the cluster's data.
void FaultInjector::watchForTotalLoss(VirtualTime since)
{
    const VirtualTime now = m_cluster.timeline().now();
    if (anyNode(&SimulatedNode::hasData))
        since = now;
    for (SimulatedNode *node : m_cluster.live()) {
        if (now - since < operatorTime || node->isLeaving())
            continue;
        since = now;
        node->crash(SimulatedNode::Tail::Kept);
        node->setBeginAlone(BeginAlone::Always);
        node->start();
    }
    m_cluster.timeline().after(second, [this, since] { watchForTotalLoss(since); });
}

bool FaultInjector::areStrangers(int left, int right, const Record &tombstone) const
{
    const auto contact = m_contacts.find({std::min(left, right), std::max(left, right)});
    const TombstoneGrace &grace = m_cluster.world().grace;
    const qint64 periods = tombstone.kind == Record::Kind::ShortLivedTombstone ? grace.shortGrace : grace.grace;
    return contact != m_contacts.end()
        && m_cluster.timeline().now() - contact->second.last >= periods * grace.periodUs * 3 / 4;
}

void FaultInjector::dropped(const SimulatedNode &node, const RecordPointer &tombstone)
{
    m_cluster.writeChecker().dropped(tombstone);
    for (int other = 0; other < m_cluster.size(); ++other) {
        const RecordPointer held = m_cluster.node(other).store().findIncludingTombstone(tombstone->path());
        if (!held || !supersedes(*tombstone, *held))
            continue;
        const bool mayReturn = areStrangers(node.number(), other, *tombstone);
        m_cluster.trace().add(other, [&] {
            return "still has " + WriteChecker::toText(*held)
                + (mayReturn ? ", which may return" : ", which must not return");
        });
        if (mayReturn)
            m_cluster.writeChecker().mayReturn(*held);
    }
}

void FaultInjector::heal()
{
    m_healed = true;
    m_absent = -1;
    m_cluster.trace().add(TraceLog::noNode, [] { return QByteArray("all faults are over"); });
    m_cluster.network().setConditions({});
    m_cluster.network().joinGroups();
    m_cluster.network().mend();
    for (int number = 0; number < m_cluster.size(); ++number) {
        SimulatedNode &node = m_cluster.node(number);
        m_cluster.network().rejoin(number);
        node.setClockOffset(m_healingRandom.between(-50 * millisecond, 50 * millisecond));
        m_cluster.network().unblockTcp(number);
        if (node.slowUntil() > m_cluster.timeline().now())
            node.slowDownDisk(0, 0);
        if (!node.isHealthy())
            node.setDisk(true);
        comeBack(number);
    }
}

} // namespace nesoi::simulation
