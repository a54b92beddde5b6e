// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "simulatedwrites.h"

#include "gossip/wirecodec.h"
#include "simulatednode.h"

#include <memory>
#include <utility>

namespace nesoi::simulation
{

namespace
{

constexpr VirtualTime writeTickInterval = 20 * millisecond;
constexpr VirtualTime writeRequestTimeout = 4 * second;

} // namespace

SimulatedWrites::SimulatedWrites(World &world, SimulatedNode &node, quint64 firstNumber)
    : m_world(world)
    , m_node(node)
    , m_cluster(clusterHash(world.gossip.cluster))
    , m_coordinator(environment(firstNumber))
{
}

WriteEnvironment SimulatedWrites::environment(quint64 firstNumber)
{
    return {.cluster = m_cluster,
            .mtu = m_world.gossip.mtu,
            .firstNumber = firstNumber,
            .now = [this] { return m_node.monotonicNow(); },
            .clusterTime = [this] { return m_node.clusterMicroseconds(); },
            .measureClocks = [this] { m_node.measureClocks(); },
            .roster = [this]() -> const WriteRoster & { return roster(); },
            .addToBatch
            = [this](Batch::Job job, WriteEnvironment::Done done) { m_node.submit(std::move(job), std::move(done)); },
            .post =
                [this](std::function<void()> task) {
                    m_world.timeline.after(0, m_node.whileAlive([this, task = std::move(task)] {
                        task();
                        flush();
                    }));
                },
            .storageProblem =
                [] {
                    return Problem{503, "storage", "The disk refuses writes."};
                },
            .push = [this](const RecordPointer &record) { m_node.push(record); },
            .keepInHistory = [](const RecordPointer &) {}}; // Simulated nodes have no history.
}

const WriteRoster &SimulatedWrites::roster()
{
    if (!m_roster) {
        const GossipNode &gossip = m_node.gossip();
        const std::vector<Member> members = gossip.members(m_node.monotonicNow());
        m_roster = WriteRoster::of({.members = members,
                                    .self = m_node.id(),
                                    .leader = gossip.leader(),
                                    .majority = gossip.majority(),
                                    .isCutOff = gossip.isCutOff(),
                                    .isReady = gossip.isReady(),
                                    .voters = gossip.voters()});
        if (m_world.mutant == Mutant::NoDetours)
            m_roster->relays.clear();
    }
    return *m_roster;
}

void SimulatedWrites::write(WriteRequest &&request, WriteCoordinator::Finished finished)
{
    m_coordinator.write(std::move(request), std::move(finished));
    flush();
}

void SimulatedWrites::tick()
{
    m_coordinator.tick();
    m_isTicking = false;
    flush();
}

void SimulatedWrites::receive(int from, const QByteArray &datagram)
{
    m_coordinator.receive(SimulatedNetwork::addressOf(from), mutateCalls(datagram));
    flush();
}

void SimulatedWrites::flush()
{
    if (m_coordinator.needsTick() && !std::exchange(m_isTicking, true))
        m_world.timeline.after(writeTickInterval, m_node.whileAlive([this] { tick(); }));
    const OutgoingWrites outgoing = m_coordinator.takeOutgoing();
    for (const OutgoingDatagram &datagram : outgoing.datagrams)
        m_node.send({datagram.to, mutateAnswers(datagram.bytes)});
    for (const OutgoingWriteRequest &each : outgoing.requests)
        request(each);
}

/// The response waits for the other node's disk, so it travels like a request in the other direction.
void SimulatedWrites::request(const OutgoingWriteRequest &outgoing)
{
    const int self = m_node.number();
    const int peer = SimulatedNetwork::nodeAt(outgoing.to);
    const std::function<void(QByteArray)> end = m_node.whileAlive(
        [this, ended = outgoing.ended, isOver = std::make_shared<bool>(false)](const QByteArray &response) {
            if (!std::exchange(*isOver, true))
                ended(response);
            flush();
        });
    const auto sendBack = [=, &world = m_world](const std::optional<QByteArray> &response) {
        world.network.request(
            peer, self, [size = response.value().size()] { return size; },
            [=](bool hasSucceeded) { end(hasSucceeded ? *response : QByteArray()); });
    };
    const auto respond = [=, bytes = outgoing.bytes, &world = m_world] {
        SimulatedWrites &writes = world.nodeAt(peer)->writes();
        writes.m_coordinator.respond(bytes, sendBack);
        writes.flush();
        return bytes.size();
    };
    m_world.network.request(self, peer, respond, [end](bool hasSucceeded) {
        if (!hasSucceeded)
            end({});
    });
    m_world.timeline.after(writeRequestTimeout, [end] { end({}); });
}

QByteArray SimulatedWrites::mutateCalls(const QByteArray &bytes)
{
    std::optional<WriteMessage> message
        = m_world.mutant == Mutant::None ? std::nullopt : decodeWriteMessage(bytes, m_cluster);
    if (!message || message->calls.empty())
        return bytes;
    QByteArray mutated = headOfCalls(m_cluster, message->to);
    for (WriteCall &call : message->calls) {
        if (m_world.mutant == Mutant::LeaderAgrees && call.condition)
            call.condition->replaced.time = HybridTime::max;
        if (m_world.mutant == Mutant::ConfirmWithoutCopy && !call.condition)
            call.records.clear();
        if (m_world.mutant == Mutant::ForgetVerdicts) {
            const quint64 number = m_trueNumbers.size();
            m_trueNumbers[number] = std::exchange(call.number, number);
        }
        mutated += encode(call);
    }
    return mutated;
}

QByteArray SimulatedWrites::mutateAnswers(const QByteArray &bytes) const
{
    const bool hidesTime = m_world.mutant == Mutant::HideTime;
    std::optional<WriteMessage> message
        = m_trueNumbers.empty() && !hidesTime ? std::nullopt : decodeWriteMessage(bytes, m_cluster);
    if (!message || message->answers.empty())
        return bytes;
    QByteArray mutated = headOfAnswers(m_cluster);
    for (WriteAnswer &answer : message->answers) {
        if (hidesTime)
            answer.clusterTimeUs = 0;
        else
            answer.number = m_trueNumbers.at(answer.number);
        mutated += encode(answer);
    }
    return mutated;
}

} // namespace nesoi::simulation
