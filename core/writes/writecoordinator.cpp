// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "writes/writecoordinator.h"

#include <algorithm>
#include <cstdlib>
#include <memory>
#include <utility>

namespace nesoi
{

namespace
{

constexpr size_t maxCoordinatedWrites = 65'536;
constexpr qint64 maxCoordinatedBytes = 256 * 1024 * 1024;
constexpr MonotonicMs askMoreAfter = 200;
constexpr MonotonicMs timeToMeasureClocks = 1000;

QByteArray headOfAnswersOn(const Way &way, quint64 cluster)
{
    return way.head(cluster) + headOfAnswers(cluster);
}

} // namespace

WriteCoordinator::WriteCoordinator(WriteEnvironment environment)
    : m_environment(std::move(environment))
{
}

void WriteCoordinator::write(WriteRequest &&request, Finished finished)
{
    const qint64 bytes = request.document.text.size();
    if (m_writes.size() >= maxCoordinatedWrites || m_bytes + bytes > maxCoordinatedBytes)
        return finished({.token = request.token,
                         .problem = Problem{503, "overloaded",
                                            "Too many writes are waiting for other nodes: try again in a second."}});
    const quint64 id = ++m_lastId;
    m_bytes += bytes;
    m_writes.emplace(id,
                     Write{.finished = std::move(finished),
                           .token = request.token,
                           .required = request.copies,
                           .needsVoters = request.needsVoters,
                           .bytes = bytes,
                           .begun = m_environment.now(),
                           .clusterAheadUs = clusterAheadUs()});
    if (!request.isConditional())
        return storeHere(id, std::move(request));
    m_conditional.add(std::move(request), [this, id](WriteOutcome &&outcome) { stored(id, std::move(outcome)); });
}

void WriteCoordinator::storeHere(quint64 id, WriteRequest &&request)
{
    const auto work = std::make_shared<std::pair<WriteRequest, WriteOutcome>>(std::move(request), WriteOutcome());
    const auto job = [this, id, work](Batch &batch) {
        work->second = batch.decide(work->first);
        const std::vector<RecordPointer> records = recordsOf(work->second);
        if (work->first.copies > 1 && !records.empty() && batch.promise(records))
            m_environment.post([this, id, records] { beginCopies(id, records); });
    };
    m_environment.addToBatch(job, [this, id, work](bool isOnDisk) {
        WriteOutcome outcome = isOnDisk ? work->second : WriteOutcome{.problem = m_environment.storageProblem()};
        if (outcome.record)
            m_environment.push(outcome.record);
        stored(id, std::move(outcome));
    });
}

void WriteCoordinator::stored(quint64 id, WriteOutcome &&outcome)
{
    const auto found = m_writes.find(id);
    if (found == m_writes.end())
        return; // Its time is over.
    Write &write = found->second;
    if (outcome.problem && !write.records.empty())
        outcome.problem = notStoredHere(*outcome.problem);
    if (outcome.problem)
        return finish(id, std::move(outcome));
    write.outcome = std::move(outcome);
    if (write.required > 1 && write.records.empty())
        beginCopies(id, recordsOf(*write.outcome));
    finishIfCopied(id);
}

void WriteCoordinator::beginCopies(quint64 id, std::vector<RecordPointer> records)
{
    if (const auto found = m_writes.find(id); found != m_writes.end()) {
        found->second.records = std::move(records);
        askForCopies(id, found->second);
    }
}

void WriteCoordinator::finishIfCopied(quint64 id)
{
    Write &write = m_writes.at(id);
    if (!write.outcome)
        return;
    if (write.required > 1 && isMisdated(write)) {
        write.holders.clear();
        return failCopies(id, misdatedWrite());
    }
    if (write.doubtsUntil > m_environment.now())
        return m_environment.measureClocks();
    if (write.copies() >= write.required && (!write.needsVoters || m_environment.roster().hasVotersWith(write.holders)))
        finish(id, *write.outcome);
}

/// Returns the cluster's time minus the steady clock.
qint64 WriteCoordinator::clusterAheadUs() const
{
    return m_environment.clusterTime() - m_environment.now() * 1000;
}

/// Returns whether the cluster's time has jumped during a write, and its record has the time from before.
bool WriteCoordinator::isMisdated(const Write &write) const
{
    const qint64 ahead = clusterAheadUs();
    if (std::abs(ahead - write.clusterAheadUs) <= timeJumpUs)
        return false;
    const qint64 datedAt = write.outcome->record->time.toMicroseconds() - ahead;
    return datedAt < write.begun * 1000 - timeJumpUs || datedAt > m_environment.now() * 1000 + timeJumpUs;
}

/// Calls one member more than needed, so that a slow one causes no delay. Each further time, it doubles the calls.
void WriteCoordinator::askForCopies(quint64 id, Write &write)
{
    const WriteRoster &roster = m_environment.roster();
    const size_t alive = roster.peers.size() - roster.suspects;
    const bool asksOnlyVoters = write.needsVoters && !roster.hasVotersWith(write.holders);
    const size_t wanted = std::max(static_cast<size_t>(write.required), 2 * write.calls.size());
    for (size_t i = 0; i < roster.peers.size() && write.calls.size() < wanted; ++i) {
        const WritePeer &peer = roster.peers[i < alive ? (id + i) % alive : i];
        if (write.calls.contains(peer) || (asksOnlyVoters && !roster.voters.contains(peer.id)))
            continue;
        write.calls[peer]
            = m_caller.call(peer, {.records = write.records}, [this, id, peer](const WriteAnswer &answer) {
                  if (!answer.later)
                      addHolder(id, peer, answer.clusterTimeUs);
              });
    }
    write.askMoreAt = m_environment.now() + askMoreAfter;
}

void WriteCoordinator::addHolder(quint64 id, const WritePeer &peer, qint64 timeOfPeer)
{
    Write &write = m_writes.at(id);
    // Either machine may have the wrong time, so this only delays the response.
    if (!write.doubtsUntil && timeOfPeer > m_environment.clusterTime() + timeJumpUs)
        write.doubtsUntil = std::min(m_environment.now() + timeToMeasureClocks, write.begun + copiesPatience);
    // The member may have been restarted, or have taken a new id.
    const auto hasSameDisk
        = [&peer](const WritePeer &other) { return other.id == peer.id || other.address == peer.address; };
    if (std::ranges::none_of(write.holders, hasSameDisk))
        write.holders.push_back(peer);
    finishIfCopied(id);
}

void WriteCoordinator::failCopies(quint64 id, Problem problem)
{
    const Write &write = m_writes.at(id);
    if (write.outcome && !write.outcome->newSecret.isEmpty()) // A repeated write would not show the secret.
        problem.detail = describeTooFewDisks(write.copies(), write.required)
            + " have confirmed the new token. It exists, but its secret cannot be shown: see /cluster, "
            + (write.outcome->created ? "then delete the token and create it again." : "then rotate the token.");
    finish(id,
           {.problem = std::move(problem), .decidedBy = write.outcome ? write.outcome->decidedBy : DecidedBy::None});
}

void WriteCoordinator::finish(quint64 id, WriteOutcome outcome)
{
    const Write write = std::move(m_writes.extract(id).mapped());
    m_bytes -= write.bytes;
    for (const auto &[peer, call] : write.calls)
        m_caller.cancel(call);
    outcome.token = write.token;
    outcome.copies = write.required > 0 ? write.copies() : 0;
    write.finished(std::move(outcome));
}

void WriteCoordinator::tick()
{
    const MonotonicMs now = m_environment.now();
    std::vector<quint64> doubted;
    for (const auto &[id, write] : m_writes) {
        if (write.doubtsUntil)
            doubted.push_back(id);
    }
    for (const quint64 id : doubted)
        finishIfCopied(id);
    std::vector<quint64> late;
    for (auto &[id, write] : m_writes) {
        if (write.required > 1 && now >= write.begun + copiesPatience)
            late.push_back(id);
        else if (!write.records.empty() && now >= write.askMoreAt)
            askForCopies(id, write);
    }
    for (const quint64 id : late) {
        const Write &write = m_writes.at(id);
        failCopies(id, tooFewCopies(write.copies(), write.required));
    }
    m_turns.tick(now);
    m_responder.tick();
    m_conditional.tick();
    m_caller.tick();
}

// ---- Messages

void WriteCoordinator::receive(const NetworkAddress &from, QByteArrayView datagram)
{
    std::optional<DetourMessage> detour = decodeDetourMessage(datagram, m_environment.cluster);
    if (!detour)
        receiveMessage({from}, datagram);
    else if (m_detours.endsHere(*detour))
        receiveMessage({from, NodeRoute(detour->route.rbegin(), detour->route.rend())}, detour->content);
    else
        m_detours.receive(*std::move(detour));
}

void WriteCoordinator::receiveMessage(const Way &back, QByteArrayView bytes)
{
    std::optional<WriteMessage> message = decodeWriteMessage(bytes, m_environment.cluster);
    if (!message)
        return;
    for (const WriteAnswer &answer : message->answers)
        m_caller.receive(answer);
    for (WriteCall &call : message->calls) {
        m_responder.receive(message->to, std::move(call), [this, back](const std::optional<WriteAnswer> &answer) {
            if (!answer)
                return;
            const qsizetype room = m_environment.mtu - headOfAnswersOn(back, m_environment.cluster).size();
            const bool mayFit = !answer->later || answer->later->body().size() < room;
            QByteArray item = mayFit ? encode(*answer) : QByteArray();
            if (!mayFit || item.size() > room)
                item = encode(WriteAnswer{.number = answer->number, .kind = WriteAnswer::Kind::TooLarge});
            m_answers[back].push_back(std::move(item));
        });
    }
}

void WriteCoordinator::respond(QByteArrayView request, const Detours::Respond &respond)
{
    const std::optional<DetourMessage> detour = decodeDetourMessage(request, m_environment.cluster);
    if (detour && !m_detours.endsHere(*detour))
        return m_detours.passOn(*detour, respond);
    std::optional<WriteMessage> message = decodeWriteMessage(detour ? detour->content : request, m_environment.cluster);
    if (!message || message->calls.size() != 1)
        return respond(std::nullopt);
    m_responder.receive(message->to, std::move(message->calls.front()),
                        [this, respond](const std::optional<WriteAnswer> &answer) {
                            respond(headOfAnswers(m_environment.cluster) + (answer ? encode(*answer) : QByteArray()));
                        });
}

OutgoingWrites WriteCoordinator::takeOutgoing()
{
    OutgoingWrites outgoing;
    for (const auto &[way, answers] : std::exchange(m_answers, {})) {
        const QByteArray head = headOfAnswersOn(way, m_environment.cluster);
        for (QByteArray &bytes : packWriteMessages(head, answers, m_environment.mtu))
            outgoing.datagrams.push_back({way.next, std::move(bytes)});
    }
    m_caller.take(outgoing);
    m_detours.take(outgoing);
    return outgoing;
}

} // namespace nesoi
