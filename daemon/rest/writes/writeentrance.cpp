// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/writes/writeentrance.h"

#include "gossip/writeservice.h"

#include <QSemaphore>

#include <memory>
#include <tuple>
#include <utility>

namespace nesoi
{

namespace
{

constexpr int maxWaitForWriteMs = 1000; ///< A write that takes longer waits for another member, or for the disk.

bool isViolation(const Problem &problem)
{
    return problem.type == "schema-violation";
}

/// Makes a document again whose base has been replaced. If that fails, the Batch will say why.
void deriveFromLatest(WriteRequest &write, const Store &store)
{
    const RecordPointer latest = store.find(write.document.path);
    if (!write.derivation || write.derivation->base == latest)
        return;
    if (auto document = write.derivation->derive(latest)) {
        write.document = *std::move(document);
        write.derivation
            = std::make_shared<WriteRequest::Derivation>(WriteRequest::Derivation{latest, write.derivation->derive});
    }
}

} // namespace

WriteEntrance::WriteEntrance(const Store &store, SchemaChecker &checker, WriteService &service, Writer &writer)
    : m_store(store)
    , m_checker(checker)
    , m_service(service)
    , m_writer(writer)
{
}

std::optional<WriteOutcome> WriteEntrance::submit(PendingWrite &&write, Writer::SubmitMode mode)
{
    WriteRequest &request = write.request;
    if (auto problem = write.check(write.isBulk() ? PendingWrite::Stage::Schema : PendingWrite::Stage::Policy))
        return WriteOutcome{.token = request.token, .problem = std::move(problem)};
    if (write.isBulk())
        return m_writer.submit(std::move(request));
    if (write.fitsSchema || request.isDeletion() || !SchemaCheck::appliesTo(write.path()))
        return m_service.submit(std::move(request), mode);
    request.hasHiddenCounterpart = hasHiddenCounterpart(write.access, write.path());
    return checkAndSubmit(std::move(request), mode);
}

std::optional<Problem> WriteEntrance::restoreRecords(std::vector<PendingWrite> &&writes, Done done)
{
    std::vector<RecordPointer> records;
    for (PendingWrite &write : writes) {
        if (auto problem = write.check(PendingWrite::Stage::Schema))
            return problem;
        records.push_back(std::move(write.restored));
    }
    m_writer.merge(std::move(records), std::move(done));
    return std::nullopt;
}

void WriteEntrance::restoreHistory(std::vector<RecordPointer> &&records, Done done)
{
    m_writer.addHistory(std::move(records), std::move(done));
}

void WriteEntrance::restoreHistoryBounds(const HistoryBounds &bounds, Done done)
{
    m_writer.mergeHistoryBounds(bounds, std::move(done));
}

std::optional<WriteOutcome> WriteEntrance::checkAndSubmit(WriteRequest &&write, Writer::SubmitMode mode)
{
    const SchemaCheck check = SchemaCheck::of(write.document, m_store, write.hasHiddenCounterpart);
    const auto problem = m_checker.run(check, Effort::Quick);
    if (SchemaChecker::needsFullEffort(problem))
        return enqueue(write);
    if (!write.buildsOnLatest)
        return submitWithGuard(std::move(write), check, problem, mode, Effort::Quick);

    // The patch may meet an application or a schema that this node did not have, and that needs a slow check.
    std::unique_lock lock(m_patchesMutex);
    const quint64 token = ++m_lastToken;
    m_patches.emplace(token, write);
    lock.unlock();
    write.listener = this;
    write.token = token;
    auto outcome = submitWithGuard(std::move(write), check, problem, mode, Effort::Quick);
    return outcome ? finishOrEnqueue(takePatch(token), *std::move(outcome)) : std::nullopt;
}

void WriteEntrance::written(std::vector<WriteOutcome> &&outcomes)
{
    for (WriteOutcome &outcome : outcomes) {
        const WriteRequest patch = takePatch(outcome.token);
        if (auto last = finishOrEnqueue(patch, std::move(outcome)))
            patch.listener->written({*std::move(last)});
    }
}

WriteRequest WriteEntrance::takePatch(quint64 token)
{
    const std::lock_guard lock(m_patchesMutex);
    return std::move(m_patches.extract(token).mapped());
}

std::optional<WriteOutcome> WriteEntrance::finishOrEnqueue(const WriteRequest &patch, WriteOutcome &&outcome)
{
    if (outcome.problem && SchemaChecker::guardNeedsFullEffort(*outcome.problem))
        return enqueue(patch);
    outcome.token = patch.token;
    return std::move(outcome);
}

/// Returns an outcome only if the queue has no room.
std::optional<WriteOutcome> WriteEntrance::enqueue(const WriteRequest &write)
{
    const auto task = [this, write](std::optional<Problem> refusal) {
        if (refusal)
            write.listener->written({WriteOutcome{.token = write.token, .problem = std::move(refusal)}});
        else
            submitSlowly(write);
    };
    auto refusal = m_checker.queue().add(write.document.path.subject().text(), write.document.text.size(), task);
    return refusal ? std::optional(WriteOutcome{.token = write.token, .problem = std::move(refusal)}) : std::nullopt;
}

/// Runs in the CheckQueue. If the result depends on the present application, the guard may have to repeat the whole
/// check. Then this thread waits for the end of the write, so that such checks cannot pile up before the Writer.
void WriteEntrance::submitSlowly(WriteRequest write)
{
    deriveFromLatest(write, m_store);
    const SchemaCheck check = SchemaCheck::of(write.document, m_store, write.hasHiddenCounterpart);
    const std::optional<Problem> problem = m_checker.runWithinMemory(check);
    const bool mayRepeat = (write.derivation || check.isOfSchema()) && (!problem || isViolation(*problem));
    const auto ended = std::make_shared<QSemaphore>();
    if (mayRepeat) {
        const std::shared_ptr<void> lifetime(nullptr, [ended](void *) { ended->release(); });
        write.addGuard([lifetime](const Document &, const Batch &) { return std::optional<Problem>(); });
    }
    WriteListener *listener = write.listener;
    if (auto outcome = submitWithGuard(std::move(write), check, problem, Writer::SubmitMode::Queued,
                                       mayRepeat ? Effort::Full : Effort::Quick))
        listener->written({*std::move(outcome)});
    else if (mayRepeat)
        std::ignore = ended->tryAcquire(1, maxWaitForWriteMs);
}

std::optional<WriteOutcome> WriteEntrance::submitWithGuard(WriteRequest &&write, const SchemaCheck &check,
                                                           const std::optional<Problem> &problem,
                                                           Writer::SubmitMode mode, Effort ofGuard)
{
    // A patch that violates the schema here may be right for a newer version of the application.
    if (problem && (!write.buildsOnLatest || !isViolation(*problem)))
        return WriteOutcome{.token = write.token, .problem = problem};
    m_checker.addGuard(write, check, problem, ofGuard);
    return m_service.submit(std::move(write), mode);
}

} // namespace nesoi
