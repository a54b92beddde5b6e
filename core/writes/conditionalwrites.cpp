// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "writes/conditionalwrites.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

constexpr MonotonicMs leaderPatience = 1000;
constexpr MonotonicMs patchPatience = 3000; // Deciding alone may lose the patches of other clients.
constexpr MonotonicMs heartbeatPatience = 300; // Clients give a heartbeat only a second, or a third of the ttl.
constexpr MonotonicMs lastAnswerPatience = 250; // A leader that has left still answers for a moment.
constexpr int maxLaterVersions = 50;
constexpr int maxLaterValues = 5;

MonotonicMs patienceOf(const WriteRequest &request)
{
    if (request.buildsOnLatest)
        return patchPatience;
    return request.isHeartbeat ? heartbeatPatience : leaderPatience;
}

Problem contended(const ResourcePath &path)
{
    return {503, "overloaded", "Nothing was stored, because " + path.text() + " keeps changing: try again."};
}

} // namespace

/// While a job has it, only the job may use request, later, outcome and isOutdated.
struct ConditionalWrites::Write {
    WriteRequest request;
    Decided decided;
    const QByteArray path;
    const MonotonicMs begun;
    const MonotonicMs patience;
    bool hasBegun = false; ///< It has the turn, and is being drafted or decided.
    WritePeer leader{};
    std::optional<quint64> call{};
    MonotonicMs calledAt = 0;
    RecordPointer later{}; ///< The leader's last answer.
    int laterVersions = 0; ///< All such answers.
    int laterValues = 0; ///< Those that were no tombstones.
    WriteOutcome outcome{};
    bool isOutdated = false; ///< A later version has arrived before the draft was stored.

    void addLater(Batch &batch) const
    {
        if (later)
            batch.add(later);
    }
};

ConditionalWrites::ConditionalWrites(const WriteEnvironment &environment, WriteCaller &caller, WriteTurns &turns)
    : m_environment(environment)
    , m_caller(caller)
    , m_turns(turns)
{
}

void ConditionalWrites::add(WriteRequest &&request, Decided decided)
{
    const QByteArray path = request.document.path.text();
    const MonotonicMs patience = patienceOf(request);
    m_queues[path].writes.push_back(std::make_shared<Write>(Write{.request = std::move(request),
                                                                  .decided = std::move(decided),
                                                                  .path = path,
                                                                  .begun = m_environment.now(),
                                                                  .patience = patience}));
    advance(path);
}

void ConditionalWrites::tick()
{
    std::vector<WritePointer> first;
    first.reserve(m_queues.size());
    for (auto &[path, queue] : m_queues) {
        const WritePointer &write = first.emplace_back(queue.writes.front());
        if (write->call)
            queue.waitsSince = std::max(queue.waitsSince, m_caller.seenWaitingAt(*write->call));
    }
    for (const WritePointer &write : first) {
        if (!write->hasBegun)
            advance(write->path);
        else if (write->call && (hasWaitedEnough(m_queues.at(write->path), *write) || hasLostLeader(*write)))
            giveUp(write);
    }
}

bool ConditionalWrites::isBusyWith(const ResourcePath &path) const
{
    const auto queue = m_queues.find(path.text());
    return queue != m_queues.end() && queue->second.writes.front()->hasBegun;
}

bool ConditionalWrites::hasLostLeader(const Write &write) const
{
    const WriteRoster &roster = m_environment.roster();
    return m_environment.now() >= write.calledAt + lastAnswerPatience && roster.leader != write.leader
        && std::ranges::count(roster.peers, write.leader) == 0;
}

/// Begins the next writes of a path, until one of them has to wait.
void ConditionalWrites::advance(const QByteArray &path)
{
    Queue &queue = m_queues.at(path);
    const WriteRoster &roster = m_environment.roster();
    for (; !queue.writes.empty(); queue.writes.pop_front()) {
        const WritePointer write = queue.writes.front();
        if (write->hasBegun)
            return;
        if (roster.decidesHere && m_turns.blocks(path, 0))
            return waitForTurn(path);
        // A condition such as If-Match: * holds for each new value, so the write might be overtaken for ever.
        const bool isOvertaken = write->laterValues >= maxLaterValues && !write->request.buildsOnLatest;
        const bool isAlone = hasWaitedEnough(queue, *write) || isOvertaken;
        if (roster.decidesHere || isAlone) {
            decideHere(write, roster.decidesHere.value_or(DecidedBy::Node));
        } else if (roster.leader) {
            write->leader = *roster.leader;
            return draft(write);
        } else {
            queue.waitsSince = queue.waitsSince.value_or(m_environment.now());
            return;
        }
    }
    m_queues.erase(path);
}

void ConditionalWrites::waitForTurn(const QByteArray &path)
{
    if (std::exchange(m_queues.at(path).waitsForTurn, true))
        return;
    m_turns.wait(path, [this, path] {
        if (const auto queue = m_queues.find(path); queue != m_queues.end()) {
            queue->second.waitsForTurn = false;
            advance(path);
        }
    });
}

void ConditionalWrites::endTurn(const Write &write)
{
    m_queues.at(write.path).writes.pop_front();
    advance(write.path);
}

bool ConditionalWrites::hasWaitedEnough(const Queue &queue, const Write &write) const
{
    return queue.waitsSince && m_environment.now() >= std::max(*queue.waitsSince, write.begun) + write.patience;
}

void ConditionalWrites::draft(const WritePointer &write)
{
    write->hasBegun = true;
    const auto job = [write](Batch &batch) {
        write->addLater(batch);
        write->outcome = batch.draft(write->request);
    };
    m_environment.addToBatch(job, [this, write](bool isOnDisk) {
        const std::optional<Problem> &problem = write->outcome.problem;
        const bool isAboutState = problem
            && (write->request.buildsOnLatest || problem->status == 404 || problem->status == 409
                || problem->status == 412);
        if (!isOnDisk)
            refuse(write, m_environment.storageProblem(), DecidedBy::None);
        else if (problem && (write->later || !isAboutState))
            refuse(write, *problem, isAboutState ? DecidedBy::Leader : DecidedBy::None);
        else if (write->laterVersions >= maxLaterVersions)
            refuse(write, contended(write->request.document.path), DecidedBy::None);
        else
            ask(write);
    });
}

void ConditionalWrites::ask(const WritePointer &write)
{
    Queue &queue = m_queues.at(write->path);
    queue.waitsSince = queue.waitsSince.value_or(m_environment.now());
    WriteCall call{.condition = conditionOf(*write), .records = recordsOf(write->outcome)};
    write->calledAt = m_environment.now();
    write->call = m_caller.call(write->leader, std::move(call),
                                [this, write](const WriteAnswer &answer) { receive(write, answer.later); });
}

WriteCall::Condition ConditionalWrites::conditionOf(const Write &write) const
{
    const RecordPointer &replaced = write.outcome.replaced;
    return {.path = write.request.document.path,
            .replaced = replaced ? replaced->version() : RecordVersion(),
            .caller = write.request.buildsOnLatest ? m_environment.firstNumber | 1 : 0};
}

void ConditionalWrites::receive(const WritePointer &write, const RecordPointer &later)
{
    write->call.reset();
    m_queues.at(write->path).waitsSince.reset();
    if (later) {
        write->later = later;
        ++write->laterVersions;
        write->laterValues += later->isTombstone() ? 0 : 1;
        write->hasBegun = false;
        advance(write->path);
    } else if (write->outcome.problem) {
        refuse(write, *write->outcome.problem, DecidedBy::Leader);
    } else {
        storeDraft(write, DecidedBy::Leader);
        endTurn(*write);
    }
}

void ConditionalWrites::giveUp(const WritePointer &write)
{
    m_caller.cancel(*std::exchange(write->call, std::nullopt));
    if (write->outcome.problem) { // No draft was sent, so another leader may decide, if there is time left.
        write->hasBegun = false;
        advance(write->path);
    } else {
        storeDraft(write, DecidedBy::Node);
        endTurn(*write);
    }
}

void ConditionalWrites::refuse(const WritePointer &write, Problem problem, DecidedBy decidedBy)
{
    m_refused += problem.status == 503 ? 0 : 1;
    if (write->request.buildsOnLatest && write->later) // The leader keeps the turn for this node.
        m_caller.call(write->leader, {.condition = conditionOf(*write)}, {});
    write->decided({.problem = std::move(problem), .decidedBy = decidedBy});
    endTurn(*write);
}

void ConditionalWrites::storeDraft(const WritePointer &write, DecidedBy decidedBy)
{
    const auto job = [write](Batch &batch) {
        const Record &record = *write->outcome.record;
        const RecordPointer current = batch.current(record.path());
        write->isOutdated = current && current->version() > record.version();
        batch.addDraft(write->outcome);
    };
    m_environment.addToBatch(job, [this, write, decidedBy](bool isOnDisk) {
        if (!isOnDisk)
            return write->decided({.problem = notStoredHere(m_environment.storageProblem())});
        if (!write->isOutdated)
            m_environment.push(write->outcome.record);
        else if (decidedBy == DecidedBy::Node && !write->outcome.record->isRefresh()) // Perhaps no disk has it.
            m_environment.keepInHistory(write->outcome.record);
        write->outcome.decidedBy = decidedBy;
        write->decided(std::move(write->outcome));
    });
}

void ConditionalWrites::decideHere(const WritePointer &write, DecidedBy decidedBy)
{
    write->request.decidedBy = decidedBy;
    const auto job = [write](Batch &batch) {
        write->addLater(batch);
        write->outcome = batch.decide(write->request);
    };
    m_environment.addToBatch(job, [this, write](bool isOnDisk) {
        if (!isOnDisk)
            write->outcome = {.problem = m_environment.storageProblem()};
        else if (write->outcome.record)
            m_environment.push(write->outcome.record);
        write->decided(std::move(write->outcome));
    });
}

} // namespace nesoi
