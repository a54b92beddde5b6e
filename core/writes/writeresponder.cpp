// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "writes/writeresponder.h"

#include <memory>
#include <utility>

namespace nesoi
{

namespace
{

constexpr MonotonicMs verdictLifetime = 60'000;
constexpr size_t maxVerdicts = 250'000; // Still many seconds at the highest rate. Callers give up after one.
constexpr size_t maxCallsInProgress = 16'384;
constexpr qint64 maxCallBytesInProgress = 128 * 1024 * 1024;
constexpr MonotonicMs maxSilentWait = 250;

} // namespace

struct WriteResponder::Call {
    WriteCall call;
    Respond respond; ///< Empty once it was called. Not for the job.
    MonotonicMs receivedAt = 0; ///< When respond was set.
    qint64 bytes = 0;
    RecordPointer later{};
    std::vector<RecordPointer> added{};
    bool isHeld = true;
    bool isAccepted = false;

    [[nodiscard]] bool isDraft() const { return call.condition && !call.records.empty(); }
    [[nodiscard]] quint64 caller() const { return call.condition ? call.condition->caller : 0; }

    void answer(const std::optional<WriteAnswer> &given)
    {
        if (respond)
            std::exchange(respond, {})(given);
    }

    void applyTo(Batch &batch)
    {
        const RecordPointer current = call.condition ? batch.current(call.condition->path) : RecordPointer();
        if (current && current->version() > call.condition->replaced) {
            later = current;
            return;
        }
        for (const RecordPointer &record : call.records) {
            const RecordPointer before = batch.current(record->path());
            batch.add(record);
            const RecordPointer after = batch.current(record->path());
            if (after != before)
                added.push_back(record);
            isHeld = isHeld && after && after->version() >= record->version();
        }
    }
};

WriteResponder::WriteResponder(const WriteEnvironment &environment, const ConditionalWrites &ownWrites,
                               WriteTurns &turns)
    : m_environment(environment)
    , m_ownWrites(ownWrites)
    , m_turns(turns)
{
}

void WriteResponder::receive(const WritePeer &addressee, WriteCall &&call, Respond respond)
{
    const WritePeer &self = m_environment.roster().self;
    const quint64 number = call.number;
    if (addressee.id != self.id || addressee.startedAtMs != self.startedAtMs)
        return respond(std::nullopt);
    if (hasAccepted(number))
        return respond(WriteAnswer{.number = number});
    if (const auto waiting = m_waiting.find(number); waiting != m_waiting.end() && !waiting->second->respond) {
        waiting->second->respond = std::move(respond);
        waiting->second->receivedAt = m_environment.now();
        return;
    }
    if (m_inProgress.size() >= maxCallsInProgress || m_bytesInProgress >= maxCallBytesInProgress
        || !m_inProgress.insert(number).second)
        return respond(std::nullopt);

    const auto work = std::make_shared<Call>(
        Call{.call = std::move(call), .respond = std::move(respond), .receivedAt = m_environment.now()});
    for (const RecordPointer &record : work->call.records)
        work->bytes += record->body().size();
    m_bytesInProgress += work->bytes;
    begin(work);
}

void WriteResponder::tick()
{
    for (const auto &[number, work] : m_waiting) {
        if (m_environment.now() >= work->receivedAt + maxSilentWait)
            work->answer(WriteAnswer{.number = number, .kind = WriteAnswer::Kind::Waiting});
    }
}

/// Stores a call, at once or when it is its turn.
void WriteResponder::begin(const CallPointer &work)
{
    if (!work->call.condition)
        return store(work);
    const QByteArray path = work->call.condition->path.text();
    if (m_ownWrites.isBusyWith(work->call.condition->path))
        return end(*work);
    if (work->isDraft() && m_turns.blocks(path, work->caller())) {
        m_waiting.emplace(work->call.number, work);
        return m_turns.wait(path, [this, work] {
            m_waiting.erase(work->call.number);
            begin(work);
        });
    }
    store(work);
    if (work->caller() == 0)
        return;
    if (!work->isDraft())
        m_turns.end(path, work->caller());
    else if (m_environment.now() < work->receivedAt + WriteTurns::duration) // A caller that still waits repeats it.
        m_turns.take(path, work->caller(), m_environment.now());
}

void WriteResponder::store(const CallPointer &work)
{
    const auto job = [this, work](Batch &batch) {
        work->applyTo(batch);
        // The caller responds to its client only after its own commit.
        if (work->isDraft() && !work->later && work->isHeld && batch.promise(work->call.records))
            m_environment.post([this, work] { accept(*work); });
    };
    m_environment.addToBatch(job, [this, work](bool isOnDisk) {
        if (isOnDisk && work->later) {
            if (work->caller() != 0)
                m_turns.prolong(work->call.condition->path.text(), work->caller(), m_environment.now());
            work->answer(
                WriteAnswer{.number = work->call.number, .kind = WriteAnswer::Kind::Later, .later = work->later});
        } else if (isOnDisk && work->isHeld && !work->isAccepted) {
            accept(*work);
        } else if (!work->isAccepted && work->caller() != 0) {
            // The caller gets no answer, and repeats its call until it gives up. Others must not wait for that.
            m_turns.end(work->call.condition->path.text(), work->caller());
        }
        end(*work);
        // The caller's push will not be new here, so it ends here. Among three members, it reaches all directly.
        if (isOnDisk && m_environment.roster().peers.size() > 2) {
            for (const RecordPointer &record : work->added)
                m_environment.push(record);
        }
    });
}

void WriteResponder::accept(Call &work)
{
    work.isAccepted = true;
    if (work.isDraft())
        remember(work.call.number);
    work.answer(WriteAnswer{.number = work.call.number, .clusterTimeUs = m_environment.clusterTime()});
    if (work.isDraft() && work.caller() != 0)
        m_turns.end(work.call.condition->path.text(), work.caller());
}

/// Forgets a call. If it has got no answer so far, it gets none.
void WriteResponder::end(Call &work)
{
    m_inProgress.erase(work.call.number);
    m_bytesInProgress -= work.bytes;
    work.answer(std::nullopt);
}

bool WriteResponder::hasAccepted(quint64 number) const
{
    return m_accepted[0].contains(number) || m_accepted[1].contains(number);
}

void WriteResponder::remember(quint64 number)
{
    const MonotonicMs now = m_environment.now();
    if (now - m_acceptedSince >= verdictLifetime || m_accepted[0].size() >= maxVerdicts) {
        m_accepted[1] = std::exchange(m_accepted[0], {});
        m_acceptedSince = now;
    }
    m_accepted[0].insert(number);
}

} // namespace nesoi
