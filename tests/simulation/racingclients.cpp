// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "racingclients.h"

#include "resource/canonicaljson.h"
#include "resource/mergepatch.h"

#include <algorithm>

#include <memory>

namespace nesoi::simulation
{

namespace
{

constexpr double meanRacePause = 2 * second;
constexpr VirtualTime responseLimit = 5 * second;
constexpr double meanPatchPause = 60 * second;
constexpr int patchesInARow = 4;
constexpr VirtualTime patchResponseLimit = 15 * second; // Each member that has failed may hold a turn for a second.
constexpr VirtualTime firstElectionTime = 10 * second;
constexpr VirtualTime shortestMemory = 30 * second; // Later, a node may have dropped the tombstone of a winner.
constexpr NodeId wholeCluster{2}; // Authors are odd.

ResourcePath patchedPath()
{
    return *ResourcePath::fromRecordText("/app/patched");
}

QByteArray memberOfPatcher(size_t patcher)
{
    return "patcher" + QByteArray::number(qulonglong(patcher));
}

} // namespace

RacingClients::RacingClients(Cluster &cluster, bool isHealthy, double pace)
    : m_cluster(cluster)
    , m_random(cluster.random().split())
    , m_isHealthy(isHealthy)
    , m_pace(pace)
{
    cluster.world().racerStored
        = [this](const SimulatedNode &node, const Record &record, bool isSynced) { stored(node, record, isSynced); };
}

void RacingClients::start()
{
    m_isRunning = true;
    race();
    m_cluster.timeline().after(firstElectionTime + second, [this] { beginPatches(); });
}

/// Some clients have read the same version, on any node, and write at about the same time.
void RacingClients::race()
{
    if (!m_isRunning)
        return;
    if (const SimulatedNode *node = m_cluster.anyLive()) {
        const ResourcePath path = *ResourcePath::fromRecordText(m_random.chance(0.5) ? "/app/race0" : "/app/race1");
        Precondition condition;
        if (const RecordPointer seen = node->store().find(path))
            condition.ifMatch = EntityTagList::parse(m_random.chance(0.1) ? "*" : entityTag(*seen));
        else
            condition.ifNoneMatch = EntityTagList::parse("*");
        for (qint64 racers = m_random.between(1, 3); racers > 0; --racers) {
            const VirtualTime delay = m_random.between(0, m_random.chance(0.8) ? millisecond : 500 * millisecond);
            m_cluster.timeline().after(delay,
                                       [=, this] { write(path, m_random.chance(0.8) ? condition : Precondition()); });
        }
    }
    m_cluster.timeline().after(static_cast<VirtualTime>(m_random.exponential(meanRacePause / m_pace)),
                               [this] { race(); });
}

SimulatedNode *RacingClients::anyWritable()
{
    SimulatedNode *node = m_cluster.anyLive();
    return m_isRunning && node && node->level() != oldLevel && !node->isLeaving() && node->gossip().hasData() ? node
                                                                                                              : nullptr;
}

/// Creates the application unless it exists. The patches follow at once, also through nodes that do not have it yet.
void RacingClients::beginPatches()
{
    if (!m_isRunning)
        return;
    m_cluster.timeline().after(static_cast<VirtualTime>(m_random.exponential(meanPatchPause / m_pace)),
                               [this] { beginPatches(); });
    SimulatedNode *node = anyWritable();
    if (!node || (m_isHealthy && m_patchersAtWork > 0))
        return;
    const QByteArray body
        = R"({"name": "patched", "config": ")" + QByteArray(m_random.chance(0.5) ? 2000 : 10, 'x') + "\"}";
    WriteRequest request{.document = *parseDocument(patchedPath(), body, {}),
                         .precondition = {.ifNoneMatch = EntityTagList::parse("*")}};
    m_patchersAtWork = int(m_patched.size());
    submit(*node, std::move(request), [this](const WriteOutcome &) {
        for (size_t patcher = 0; patcher < m_patched.size(); ++patcher)
            m_cluster.timeline().after(0, [=, this] { patch(patcher, patchesInARow); });
    });
}

void RacingClients::patch(size_t patcher, int remaining)
{
    SimulatedNode *node = remaining > 0 ? anyWritable() : nullptr;
    if (!node) {
        --m_patchersAtWork;
        return;
    }
    Counts expected = m_patched;
    const QByteArray text
        = '{' + jsonString(memberOfPatcher(patcher)) + ':' + QByteArray::number(++expected[patcher]) + '}';
    const auto derive = [text](const RecordPointer &base) -> Result<Document, Problem> {
        if (!base)
            return Problem{404, "not-found", "It is not there."};
        return patchDocument(patchedPath(), base->body(), text, {});
    };
    WriteRequest request{.document = {patchedPath(), QByteArray()},
                         .derivation = std::make_shared<WriteRequest::Derivation>(WriteRequest::Derivation{{}, derive}),
                         .buildsOnLatest = true};
    submit(*node, std::move(request), [=, this](const WriteOutcome &outcome) {
        m_patched[patcher] = expected[patcher];
        if (m_isHealthy)
            checkPatch(expected, outcome);
        m_cluster.timeline().after(0, [=, this] { patch(patcher, remaining - 1); });
    });
}

void RacingClients::checkPatch(const Counts &expected, const WriteOutcome &outcome)
{
    if (outcome.problem)
        return m_cluster.writeChecker().violated("a patch has got " + outcome.problem->type + " in a healthy cluster");
    for (size_t patcher = 0; patcher < expected.size(); ++patcher) {
        if (topLevelMember(outcome.record->body(), memberOfPatcher(patcher)).toInt() < expected[patcher])
            violated(outcome.record->client().toByteArray(), "has lost a patch of " + memberOfPatcher(patcher));
    }
}

void RacingClients::write(const ResourcePath &path, const Precondition &condition)
{
    SimulatedNode *node = anyWritable();
    if (!node)
        return;
    WriteRequest request{.document = {path, QByteArray()}, .precondition = condition};
    if (m_random.chance(0.2)) {
        request.operation = WriteRequest::Operation::Delete;
    } else {
        const QByteArray config(m_random.chance(0.15) ? 2000 : 10, 'x');
        const QByteArray body = R"({"config": ")" + config + R"(", "name": )" + jsonString(path.name()) + '}';
        request.document = *parseDocument(path, body, {});
    }
    const Copies copies{!request.isConditional() || m_random.chance(0.3) ? (m_random.chance(0.5) ? 2 : 0) : 1};
    if (copies.count != 1) {
        const auto required = node->writes().roster().require(copies);
        if (!required)
            return;
        required->addTo(request);
    }
    if (node->world().mutant == Mutant::CopyToAnyNode)
        request.needsVoters = false;
    submit(*node, std::move(request), {}, copies);
}

void RacingClients::submit(SimulatedNode &node, WriteRequest &&request,
                           const std::function<void(const WriteOutcome &)> &next, Copies copies)
{
    const QByteArray client = racerPrefix + QByteArray::number(qulonglong(m_writes.size()));
    request.client = client;
    m_writes[client] = {.begun = m_cluster.timeline().now(),
                        .isConditional = request.isConditional(),
                        .required = request.copies,
                        .voters = copies.count == 0 ? node.voterLists() : VoterLists()};
    for (int number = 0; number < m_cluster.size(); ++number)
        m_writes[client].ids[number] = m_cluster.node(number).id();
    m_cluster.timeline().after(request.document.path == patchedPath() ? patchResponseLimit : responseLimit,
                               node.whileAlive([this, client] {
                                   if (!m_writes.at(client).isFinished && !hasMetSlowDisk(m_writes.at(client)))
                                       violated(client, "has got no response in time");
                               }));
    node.writes().write(std::move(request), [this, &node, client, next](WriteOutcome &&outcome) {
        finished(node, client, outcome);
        if (next)
            next(outcome);
    });
}

bool RacingClients::hasMetSlowDisk(const Write &write) const
{
    return std::ranges::any_of(m_cluster.remaining(),
                               [&write](const SimulatedNode *node) { return node->slowUntil() > write.begun; });
}

void RacingClients::finished(const SimulatedNode &node, const QByteArray &client, const WriteOutcome &outcome)
{
    Write &write = m_writes.at(client);
    write.isFinished = true;
    m_cluster.trace().add(node.number(), [&] {
        return "responds to " + client + ": "
            + (outcome.problem ? outcome.problem->type : WriteChecker::toText(*outcome.record))
            + (outcome.decidedBy == DecidedBy::Node ? ", decided alone" : "");
    });
    const bool isInTrouble
        = outcome.decidedBy == DecidedBy::Node || (outcome.problem && outcome.problem->status >= 500);
    if (isInTrouble && m_isHealthy && m_cluster.size() > 1 && write.begun > firstElectionTime)
        violated(client, "was decided alone or has failed in a healthy cluster");
    if (outcome.problem) {
        write.isRefused = outcome.problem->status != 500;
        if (write.isRefused && write.isOnDisk)
            violated(client, "is stored, and was refused");
        return;
    }
    m_cluster.writeChecker().issued(outcome.record); // If it is already outdated, perhaps no node has stored it.
    m_cluster.writeChecker().acknowledged(*outcome.record);
    checkCopies(node, client, outcome);
    if (write.isConditional)
        checkOnlyOne(node.author(), client, outcome);
    if (write.isConditional && m_isHealthy && write.begun > firstElectionTime)
        checkOnlyOne(wholeCluster, client, outcome);
    if (outcome.decidedBy == DecidedBy::Leader)
        checkOnlyOne(write.firstStoredBy, client, outcome);
}

void RacingClients::stored(const SimulatedNode &node, const Record &record, bool isSynced)
{
    const QByteArray client = record.client().toByteArray();
    Write &write = m_writes.at(client);
    write.isOnDisk = write.isOnDisk || isSynced;
    if (write.isRefused)
        violated(client, "was refused, and " + node.name() + " has stored it");
    if (write.firstStoredBy == NodeId())
        write.firstStoredBy = node.author();
}

void RacingClients::checkOnlyOne(NodeId process, const QByteArray &client, const WriteOutcome &outcome)
{
    const RecordVersion version = outcome.replaced ? outcome.replaced->version() : RecordVersion();
    QByteArray &winner = m_replacedBy[{process, outcome.record->path().text(), version}];
    if (!winner.isEmpty() && winner != client
        && m_cluster.timeline().now() - m_writes.at(winner).begun < shortestMemory)
        violated(client, "has replaced the same version as " + winner + ", and one process has accepted both");
    winner = client;
}

void RacingClients::checkCopies(const SimulatedNode &node, const QByteArray &client, const WriteOutcome &outcome)
{
    const Write &write = m_writes.at(client);
    std::vector<NodeIds> holders; // Each disk, with the ids that it may have had.
    for (int number = 0; number < m_cluster.size(); ++number) {
        const SimulatedNode &other = m_cluster.node(number);
        const RecordPointer held = other.store().findIncludingTombstone(outcome.record->path());
        // A disk that was lost meanwhile may have had it.
        if (other.fileReplacedAt() >= write.begun)
            holders.emplace_back(other.ids().begin(), other.ids().end());
        else if (held && held->version() >= outcome.record->version())
            holders.push_back({other.id(), write.ids.contains(number) ? write.ids.at(number) : other.id()});
    }
    const qint64 disks = std::ssize(holders);
    if (!haveMostOfEach(write.voters, holders) && !haveMostOfEach(node.voterLists(), holders))
        violated(client, "is not on the disks of most voters");
    if (outcome.copies < write.required || disks < outcome.copies)
        violated(client,
                 "is on " + QByteArray::number(disks) + " disks, and its response says "
                     + QByteArray::number(outcome.copies) + " of " + QByteArray::number(write.required));
}

void RacingClients::violated(const QByteArray &client, const QByteArray &what)
{
    m_cluster.writeChecker().violated("the write of " + client + ' ' + what);
}

} // namespace nesoi::simulation
