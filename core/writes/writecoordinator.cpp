// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "writes/writecoordinator.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace nesoi
{

namespace
{

constexpr size_t maxCoordinatedWrites = 65'536;
constexpr qint64 maxCoordinatedBytes = 256 * 1024 * 1024;
constexpr MonotonicMs askMoreAfter = 200;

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
                           .begun = m_environment.now()});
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
    const Write &write = m_writes.at(id);
    if (write.outcome && write.copies() >= write.required
        && (!write.needsVoters || m_environment.roster().hasVotersWith(write.holders)))
        finish(id, *write.outcome);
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
            = m_caller.call(peer, {.records = write.records}, [this, id, peer](const RecordPointer &later) {
                  if (!later)
                      addHolder(id, peer);
              });
    }
    write.askMoreAt = m_environment.now() + askMoreAfter;
}

void WriteCoordinator::addHolder(quint64 id, const WritePeer &peer)
{
    Write &write = m_writes.at(id);
    // The member may have been restarted, or have taken a new id.
    const auto hasSameDisk
        = [&peer](const WritePeer &other) { return other.id == peer.id || other.address == peer.address; };
    if (std::ranges::none_of(write.holders, hasSameDisk))
        write.holders.push_back(peer);
    finishIfCopied(id);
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
    std::vector<quint64> late;
    for (auto &[id, write] : m_writes) {
        if (write.required > 1 && now >= write.begun + copiesPatience)
            late.push_back(id);
        else if (!write.records.empty() && now >= write.askMoreAt)
            askForCopies(id, write);
    }
    for (const quint64 id : late) {
        const Write &write = m_writes.at(id);
        Problem problem = tooFewCopies(write.copies(), write.required);
        if (write.outcome && !write.outcome->newSecret.isEmpty()) // A repeated write would not show the secret.
            problem.detail = describeTooFewDisks(write.copies(), write.required)
                + " have confirmed the new token. It exists, but its secret cannot be shown: see /cluster, "
                + (write.outcome->created ? "then delete the token and create it again." : "then rotate the token.");
        finish(
            id,
            {.problem = std::move(problem), .decidedBy = write.outcome ? write.outcome->decidedBy : DecidedBy::None});
    }
    m_turns.tick(now);
    m_responder.tick();
    m_conditional.tick();
    m_caller.tick();
}

// ---- Messages

void WriteCoordinator::receive(const NetworkAddress &from, QByteArrayView datagram)
{
    std::optional<WriteMessage> message = decodeWriteMessage(datagram, m_environment.cluster);
    if (!message)
        return;
    for (const WriteAnswer &answer : message->answers)
        m_caller.receive(answer);
    for (WriteCall &call : message->calls) {
        m_responder.receive(message->to, std::move(call), [this, from](const std::optional<WriteAnswer> &answer) {
            if (!answer)
                return;
            const bool mayFit = !answer->later || answer->later->body().size() < m_environment.mtu;
            QByteArray bytes = mayFit ? encode(*answer) : QByteArray();
            if (!mayFit || headOfAnswers(m_environment.cluster).size() + bytes.size() > m_environment.mtu)
                bytes = encode(WriteAnswer{.number = answer->number, .kind = WriteAnswer::Kind::TooLarge});
            m_answers[from].push_back(std::move(bytes));
        });
    }
}

void WriteCoordinator::respond(QByteArrayView request,
                               const std::function<void(const std::optional<QByteArray> &)> &respond)
{
    std::optional<WriteMessage> message = decodeWriteMessage(request, m_environment.cluster);
    if (!message || message->calls.size() != 1)
        return respond(std::nullopt);
    m_responder.receive(message->to, std::move(message->calls.front()),
                        [this, respond](const std::optional<WriteAnswer> &answer) {
                            respond(headOfAnswers(m_environment.cluster) + (answer ? encode(*answer) : QByteArray()));
                        });
}

void WriteCoordinator::receiveResponse(quint64 number, QByteArrayView response)
{
    m_caller.requestEnded(number);
    if (const auto message = decodeWriteMessage(response, m_environment.cluster); message && !message->answers.empty())
        m_caller.receive(message->answers.front());
}

WriteCoordinator::Outgoing WriteCoordinator::takeOutgoing()
{
    Outgoing outgoing;
    for (const auto &[to, answers] : std::exchange(m_answers, {})) {
        for (QByteArray &bytes : packWriteMessages(headOfAnswers(m_environment.cluster), answers, m_environment.mtu))
            outgoing.datagrams.push_back({to, std::move(bytes)});
    }
    m_caller.take(outgoing.datagrams, outgoing.requests);
    return outgoing;
}

} // namespace nesoi
