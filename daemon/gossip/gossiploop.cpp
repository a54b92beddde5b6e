// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/gossiploop.h"

#include "access/peersecurity.h"
#include "buildversion.h"
#include "clocks.h"
#include "gossip/comparecodec.h"
#include "gossip/wirecodec.h"
#include "logging.h"

#include <QRandomGenerator>

#include <algorithm>

namespace nesoi
{

namespace
{

constexpr int ticksAnInterval = 10;
constexpr int maxTickMs = 50; // Keep-alives wait for the next tick.
constexpr int minLingerMs = 250; // A leader that has left still answers calls for this time.
constexpr int maxLingerMs = 2000;
constexpr int maintenanceMs = 1000;
constexpr MonotonicMs viewLifetime = 100;
constexpr MonotonicMs handOverLimit = 10'000;
constexpr size_t maxCommitted = 32'768; // Records that wait to be pushed. Comparisons bring the rest.
constexpr int comparisonSilenceMs = 10'000;
constexpr int comparisonTimeoutMs = 60'000; // A slow member must not delay comparisons with others.

/// Decodes a member's response to a comparison, or logs why there is no valid one.
std::optional<CompareResponse> decodeOrLog(const Result<QByteArray, QString> &response, const NetworkAddress &member,
                                           quint64 cluster)
{
    if (!response) {
        qCInfo(lcGossip, "Comparing with %s failed (%ls). It will be repeated.", member.toText().constData(),
               qUtf16Printable(response.error()));
        return std::nullopt;
    }
    auto decoded = decodeCompareResponse(*response, cluster);
    if (!decoded)
        qCWarning(lcGossip, "%s responded to a comparison in a way that this release does not understand.",
                  member.toText().constData());
    return decoded;
}

} // namespace

GossipLoop::GossipLoop(GossipSetup setup, std::unique_ptr<UdpTransport> transport, const Store &store, Writer &writer,
                       ClusterClock &clock)
    : m_setup(std::move(setup))
    , m_store(store)
    , m_writer(writer)
    , m_clock(clock)
    , m_startedAtMs(wallMicroseconds() / 1000)
    , m_startedAt(monotonicMilliseconds())
    , m_id(writer.nodeId())
    , m_hasData(writer.hadData())
    , m_roster(writer.savedRoster())
    , m_gossip(newNode())
    , m_transport(transport.release())
    , m_seeds(new SeedResolver(this))
    , m_tick(new QTimer(this))
    , m_maintenance(new QTimer(this))
    , m_client(new PeerClient(m_setup.security, this))
    , m_format1(new Format1Detector(this))
    , m_writes(newWriteService())
    , m_knownAddresses(writer.savedMemberAddresses())
{
    m_transport->setParent(this);
    connect(m_transport, &UdpTransport::received, this, &GossipLoop::receive);
    // Compat(preview): Counts and logs datagrams of wire format 1.
    connect(m_transport, &UdpTransport::format1Received, this, [this](const NetworkAddress &from) {
        ++m_format1Datagrams;
        m_format1->report(from);
    });
    connect(m_transport, &UdpTransport::paused, m_writes, &WriteService::flush);
    connect(m_transport, &UdpTransport::paused, this, &GossipLoop::flush);
    connect(m_seeds, &SeedResolver::changed, this, &GossipLoop::useSeeds);
    connect(m_tick, &QTimer::timeout, this, &GossipLoop::tick);
    connect(m_maintenance, &QTimer::timeout, this, &GossipLoop::maintain);
    m_gossip->setSeeds({}, !m_setup.seeds.isEmpty()); // Also the first view must say whether the node is cut off.
    publish();
}

GossipLoop::~GossipLoop() = default;

void GossipLoop::start()
{
    m_seeds->start(m_setup.seeds);
    useSeeds();
    m_transport->start();
    m_maintenance->start(maintenanceMs);
    m_tick->setTimerType(Qt::PreciseTimer);
    m_tick->start(std::clamp(m_setup.settings.intervalMs / ticksAnInterval, 1, maxTickMs));
    tick();
}

void GossipLoop::handOver()
{
    m_handsOverBy = monotonicMilliseconds() + (m_tick->isActive() ? handOverLimit : 0);
    handOverWhenPossible();
}

void GossipLoop::handOverWhenPossible()
{
    const bool isWritten = m_writes->isIdle() && m_writer.statistics().queued == 0;
    pushCommitted();
    const bool isDone = isWritten && m_gossip->isHandedOver();
    if (!isDone && monotonicMilliseconds() < *m_handsOverBy) {
        if (isWritten)
            m_gossip->handOver(monotonicMilliseconds());
        flush();
        return;
    }
    m_handsOverBy.reset();
    Q_EMIT handedOver();
}

void GossipLoop::askToCompare()
{
    m_gossip->askToCompare(monotonicMilliseconds());
    flush();
}

void GossipLoop::setAddress(const NetworkAddress &address)
{
    m_gossip->setAddress(address);
    publish();
}

void GossipLoop::leave()
{
    if (std::exchange(m_hasLeft, true))
        return;
    m_tick->stop();
    m_maintenance->stop();
    m_client->stop();
    rememberMembers();
    m_gossip->leave(monotonicMilliseconds());
    for (const OutgoingDatagram &datagram : m_gossip->takeDatagrams())
        m_transport->send(datagram);
    publish();
    const auto close = [this] {
        m_isClosed = true;
        m_transport->close();
        Q_EMIT left();
    };
    // The others notice at their next tick that the leader has left. Without an answer, they would decide alone.
    if (m_gossip->leader() == m_id && m_gossip->hasPeers())
        QTimer::singleShot(std::clamp(3 * m_setup.settings.intervalMs / ticksAnInterval, minLingerMs, maxLingerMs),
                           this, close);
    else
        close();
}

void GossipLoop::finish()
{
    saveRoster();
    if (m_gossip->hasLoneWrites())
        qCWarning(lcGossip,
                  "No other node is known to have the last writes of this node. Keep its data file, and start it again "
                  "where it can reach the cluster: otherwise these writes may be lost.");
}

void GossipLoop::advanceHorizon()
{
    m_gossip->advanceHorizon(monotonicMilliseconds());
    flush();
    publish(); // With the responses to earlier probes.
}

void GossipLoop::afterReading(std::function<void()> done)
{
    m_transport->afterReading(std::move(done));
}

GossipNode::Removal GossipLoop::remove(NodeId member)
{
    const GossipNode::Removal removal = m_gossip->remove(member, monotonicMilliseconds());
    saveRoster();
    publish();
    return removal;
}

std::optional<Problem> GossipLoop::declareVoters(std::vector<NodeId> ids, VoterChange change)
{
    std::optional<Problem> problem = m_gossip->declareVoters(std::move(ids), change, monotonicMilliseconds());
    flush();
    return problem;
}

/// Called on the thread that writes. All commits until this thread runs are pushed together.
void GossipLoop::committed(const Commit &commit)
{
    const NodeId author = m_writer.author();
    const auto isOwnWrite = [author](const Change &change) {
        return change.after->author == author && change.isVisible() && !isRefresh(change);
    };
    if (std::ranges::any_of(commit.changes, isOwnWrite))
        m_lastWrite.store(monotonicMilliseconds(), std::memory_order_relaxed);
    if (!m_wantsCommits.load(std::memory_order_relaxed))
        return;
    {
        const std::lock_guard lock(m_mutex);
        const bool wasEmpty = m_committed.empty();
        for (const Change &change : commit.changes) {
            if (change.after->author == author && m_committed.size() < maxCommitted)
                m_committed.push_back(change.after);
        }
        for (const RecordPointer &record : commit.derived) {
            if (record->author != author && m_committed.size() < maxCommitted)
                m_committed.push_back(record);
        }
        if (!wasEmpty || m_committed.empty())
            return;
    }
    const auto push = [this] {
        pushCommitted();
        flush();
    };
    QMetaObject::invokeMethod(this, push, Qt::QueuedConnection);
}

void GossipLoop::pushCommitted()
{
    std::vector<RecordPointer> records;
    {
        const std::lock_guard lock(m_mutex);
        records.swap(m_committed);
    }
    m_gossip->push(records, monotonicMilliseconds());
}

std::shared_ptr<const ClusterView> GossipLoop::view() const
{
    const std::lock_guard lock(m_mutex);
    return m_view;
}

std::unique_ptr<GossipNode> GossipLoop::newNode() const
{
    GossipIdentity identity{.id = m_id,
                            .generation = m_writer.generation(),
                            .startedAtMs = m_startedAtMs,
                            .address = m_setup.address,
                            .isAdvertised = m_setup.isAdvertised,
                            .version = buildVersion(),
                            .hasData = m_hasData};
    auto node = std::make_unique<GossipNode>(std::move(identity), m_setup.settings, m_store,
                                             [] { return QRandomGenerator::global()->generate64(); });
    node->restore(m_roster, m_writer.notedTime(), monotonicMilliseconds(), wallMicroseconds());
    return node;
}

WriteService *GossipLoop::newWriteService()
{
    const auto send = [this](const OutgoingDatagram &datagram) {
        if (!m_isClosed)
            m_transport->send(datagram);
    };
    const auto push = [this](std::span<const RecordPointer> records) {
        m_gossip->push(records, monotonicMilliseconds());
        flush();
    };
    return new WriteService({.settings = m_setup.settings,
                             .security = m_setup.security,
                             .writer = m_writer,
                             .clock = m_clock,
                             .send = send,
                             .push = push,
                             .measureClocks = [this] { m_gossip->measureClocks(); }},
                            this);
}

/// Takes a new id. Another process has the same one, because one data file is a copy of the other, and that process was
/// started first.
void GossipLoop::changeId()
{
    rememberMembers();
    m_id = {QRandomGenerator::system()->generate64() | 1};
    m_writer.changeNodeId(m_id);
    m_client->stop();
    m_gossip = newNode();
    useSeeds();
    qCWarning(lcGossip,
              "Another node runs with a copy of this node's data file. This node continues with the new id %s.",
              m_id.toHex().constData());
}

void GossipLoop::useSeeds()
{
    std::vector<NetworkAddress> seeds = m_seeds->addresses();
    const std::vector<NetworkAddress> &others = m_knownAddresses.addresses();
    seeds.insert(seeds.end(), others.begin(), others.end());
    m_gossip->setSeeds(std::move(seeds), m_seeds->hasUnresolved());
}

// ---- What the socket and the clock bring

void GossipLoop::tick()
{
    watchDisk();
    m_writer.publishKeepAlives();
    m_gossip->tick(monotonicMilliseconds(), wallMicroseconds());
    if (m_gossip->timeJumpedAt() != view()->timeJumpedAt)
        publish(); // No host may age by the new time before the expiry is held.
    setClusterClock();
    flush();
    if (m_gossip->takeIdConflict())
        changeId();
    if (monotonicMilliseconds() >= m_published + viewLifetime || m_gossip->leader() != view()->leader
        || m_gossip->isReady() != view()->isReady || m_gossip->isCutOff() != view()->isCutOff)
        publish();
    if (m_handsOverBy)
        handOverWhenPossible();
}

void GossipLoop::watchDisk()
{
    const bool isHealthy = m_writer.watchDisk();
    m_gossip->setHealthy(isHealthy);
    m_gossip->setDiskSlow(m_writer.isDiskSlow());
    if (std::exchange(m_isDiskHealthy, isHealthy) != isHealthy)
        publish();
}

void GossipLoop::setClusterClock()
{
    m_clock.set(wallMicroseconds() - steadyMicroseconds() + m_gossip->clusterOffsetUs());
}

void GossipLoop::receive(const NetworkAddress &from, const QByteArray &datagram)
{
    if (isWriteMessage(datagram))
        m_writes->receive(from, datagram);
    else
        m_gossip->receive(from, datagram, monotonicMilliseconds(), wallMicroseconds());
}

void GossipLoop::flush()
{
    if (m_hasLeft)
        return;
    for (const OutgoingDatagram &datagram : m_gossip->takeDatagrams())
        m_transport->send(datagram);
    if (std::vector<RecordPointer> records = m_gossip->takeRecords(); !records.empty())
        m_writer.merge(std::move(records));
    for (const OutgoingComparison &comparison : m_gossip->takeComparisons())
        compare(comparison);
    if (m_gossip->takeVotersToSave()) {
        saveRoster();
        publish();
    }
    if (m_gossip->takeDataToMark())
        markData();
    m_wantsCommits.store(m_gossip->hasPeers(), std::memory_order_relaxed);
}

/// Sends the request, writes the records of the response, and continues with the next request.
void GossipLoop::compare(const OutgoingComparison &comparison)
{
    const quint64 cluster = clusterHash(m_setup.settings.cluster);
    const PeerClient::Request request{.member = comparison.address,
                                      .path = "/cluster/compare",
                                      .content = encode(comparison.request, cluster),
                                      .timeoutMs = comparisonTimeoutMs,
                                      .silenceTimeoutMs = comparisonSilenceMs};
    const NodeId peer = comparison.to;
    const NetworkAddress member = comparison.address;
    m_client->send(request, [this, cluster, peer, member](const Result<QByteArray, QString> &bytes) {
        std::optional<CompareResponse> response = decodeOrLog(bytes, member, cluster);
        std::vector<RecordPointer> records
            = m_gossip->receiveComparison(peer, std::move(response), monotonicMilliseconds());
        const auto written = [this, peer, id = m_id](bool isOnDisk) {
            const auto goOn = [this, peer, id, isOnDisk] {
                if (id == m_id)
                    m_gossip->written(peer, isOnDisk, monotonicMilliseconds());
                flush();
            };
            QMetaObject::invokeMethod(this, goOn, Qt::QueuedConnection);
        };
        if (records.empty())
            written(true);
        else
            m_writer.merge(std::move(records), written);
        flush();
    });
}

/// The node serves only after the mark is on disk. Otherwise a restart would take writes of clients for a partial copy.
void GossipLoop::markData()
{
    m_writer.markData([this, id = m_id](bool isOnDisk) {
        const auto goOn = [this, id, isOnDisk] {
            m_hasData = m_hasData || isOnDisk;
            if (id != m_id || m_hasLeft)
                return;
            m_gossip->dataMarked(isOnDisk);
            publish();
        };
        QMetaObject::invokeMethod(this, goOn, Qt::QueuedConnection);
    });
}

void GossipLoop::publish()
{
    const MonotonicMs now = monotonicMilliseconds();
    auto view = std::make_shared<ClusterView>();
    view->cluster = m_setup.settings.cluster;
    view->self = m_id;
    view->generation = m_writer.generation();
    view->leader = m_gossip->leader();
    view->hasData = m_gossip->hasData();
    view->isReady = m_gossip->isReady();
    view->isBehind = m_gossip->isBehind();
    view->hasCaughtUp = m_gossip->hasCaughtUp();
    view->members = m_gossip->members(now);
    m_setup.security.noteOldKeys(view->members, m_id, now);
    view->isOpen = m_setup.isIsolated || m_setup.security.keys()->isEmpty();
    view->gossip = m_gossip->statistics();
    view->gossip.refusedVersion += m_format1Datagrams;
    view->clockOffsetMs = static_cast<double>(m_gossip->clusterOffsetUs()) / 1000;
    view->timeJumpedAt = m_gossip->timeJumpedAt();
    view->upSince = std::min(m_startedAt, m_gossip->upSince());
    view->majority = m_gossip->majority();
    view->isCutOff = m_gossip->isCutOff();
    view->hasUnnamedMembers = m_roster.past == Roster::Past::Unnamed;
    view->voters = m_gossip->voters();
    view->areVotersChanging = m_gossip->areVotersChanging();
    view->horizon = m_gossip->expiryHorizon();
    if (m_setup.isCutOff)
        m_setup.isCutOff->store(view->isCutOff, std::memory_order_relaxed);
    noteStaleness(*view, now);
    const bool changesStale = m_view && m_view->isStale() != view->isStale();
    if (m_view && m_view->majority != view->majority)
        saveRoster();
    m_writes->setRoster(WriteRoster::of({.members = view->members,
                                         .self = m_id,
                                         .leader = view->leader,
                                         .majority = view->majority,
                                         .isCutOff = view->isCutOff,
                                         .isReady = view->isReady,
                                         .voters = view->voters}));
    m_published = now;
    m_logger.note(*view, *m_gossip, now);
    const bool isReady = view->isReady;
    const bool isFirst = isReady && !m_hasBeenReady;
    m_hasBeenReady = m_hasBeenReady || isReady;
    const bool changesLead = m_view && m_view->isLeadingMajority() != view->isLeadingMajority();
    {
        const std::lock_guard lock(m_mutex);
        m_view = std::move(view);
    }
    if (isFirst)
        Q_EMIT ready();
    if (changesLead)
        Q_EMIT leadingChanged();
    if (changesStale)
        Q_EMIT staleChanged();
}

/// Completes a new view. A node without other members is never stale, because it has all the data there is.
void GossipLoop::noteStaleness(ClusterView &view, MonotonicMs now) const
{
    bool hasOthers = false;
    for (const Member &member : view.members) {
        if (member.id == m_id || member.state == MemberState::Left)
            continue;
        hasOthers = true;
        const bool isKnown = member.startedAtMs != 0;
        view.hasReadyPeer |= isKnown && member.state == MemberState::Alive && member.priority > minPriority;
    }
    const bool wasStale = m_view && m_view->isStale();
    if (hasOthers && view.hasData && !view.isReady && (wasStale || !m_isDiskHealthy || view.hasReadyPeer))
        view.staleSince = wasStale ? m_view->staleSince : now;
    if (m_setup.isStale)
        m_setup.isStale->store(view.isStale(), std::memory_order_relaxed);
}

// ---- Once a second

void GossipLoop::maintain()
{
    watchDisk();
    m_seeds->setUrgent(!m_gossip->hasPeers() || !m_gossip->hasData() || m_gossip->isCutOff());
    m_format1->checkSeeds(m_gossip->silentSeeds()); // Compat(preview): A silent seed may speak wire format 1.
    rememberMembers();
}

void GossipLoop::saveRoster()
{
    if (const MonotonicMs at = m_lastWrite.load(std::memory_order_relaxed); at >= 0)
        m_gossip->noteWrite(at);
    Roster roster = m_gossip->roster();
    // A roster that the disk has refused is saved again.
    const bool mayBeLost = std::exchange(m_hadStorageError, m_writer.storageError().has_value());
    if (m_hadStorageError || (roster == m_roster && !mayBeLost))
        return;
    m_roster = std::move(roster);
    const auto saved = [this, voters = m_roster.voters] {
        m_gossip->votersSaved(voters);
        flush();
    };
    const auto written = [this, saved](bool isOnDisk) {
        if (isOnDisk)
            QMetaObject::invokeMethod(this, saved, Qt::QueuedConnection);
    };
    m_writer.saveRoster(m_roster, written);
}

void GossipLoop::rememberMembers()
{
    saveRoster();
    if (m_knownAddresses.update(m_gossip->addressesToKeep()))
        m_writer.saveMemberAddresses(m_knownAddresses.addresses());
}

} // namespace nesoi
