// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/writeresponder.h"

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

struct CallInProgress {
    WriteCall call;
    WriteResponder::Respond respond; ///< Empty once it was called. Not for the job.
    RecordPointer later{};
    std::vector<RecordPointer> added{};
    bool isHeld = true;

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

} // namespace

WriteResponder::WriteResponder(const WriteEnvironment &environment, const ConditionalWrites &ownWrites)
    : m_environment(environment)
    , m_ownWrites(ownWrites)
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
    if (call.condition && m_ownWrites.isBusyWith(call.condition->path))
        return respond(std::nullopt);
    if (m_inProgress.size() >= maxCallsInProgress || m_bytesInProgress >= maxCallBytesInProgress
        || !m_inProgress.insert(number).second)
        return respond(std::nullopt);

    qint64 bytes = 0;
    for (const RecordPointer &record : call.records)
        bytes += record->body().size();
    m_bytesInProgress += bytes;
    const auto work
        = std::make_shared<CallInProgress>(CallInProgress{.call = std::move(call), .respond = std::move(respond)});
    const bool isDraft = work->call.condition && !work->call.records.empty();
    const auto accept = [this, work, number, isDraft] {
        if (isDraft)
            remember(number);
        std::exchange(work->respond, {})(WriteAnswer{.number = number});
    };
    const auto job = [this, work, isDraft, accept](Batch &batch) {
        work->applyTo(batch);
        if (isDraft && !work->later && work->isHeld && batch.promise(work->call.records))
            m_environment.post(accept); // The caller responds to its client only after its own commit.
    };
    m_environment.addToBatch(job, [this, work, number, bytes, accept](bool isOnDisk) {
        m_inProgress.erase(number);
        m_bytesInProgress -= bytes;
        if (work->respond && (!isOnDisk || !work->isHeld))
            work->respond(std::nullopt);
        else if (work->later)
            work->respond(WriteAnswer{.number = number, .kind = WriteAnswer::Kind::Later, .later = work->later});
        else if (work->respond)
            accept();
        // The caller's push will not be new here, so it ends here. Among three members, it reaches all directly.
        if (isOnDisk && m_environment.roster().peers.size() > 2) {
            for (const RecordPointer &record : work->added)
                m_environment.push(record);
        }
    });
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
