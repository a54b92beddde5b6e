// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/schemas/schemachecker.h"

#include "gossip/writeservice.h"
#include "resource/schemaviolations.h"
#include "store/batch.h"

#include <QSemaphore>

#include <algorithm>
#include <tuple>
#include <utility>

namespace nesoi
{

namespace
{

constexpr qsizetype maxCachedSchemaBytes = 64 * 1024 * 1024;
constexpr quint64 quickCheckSteps = 50'000; ///< About half a millisecond.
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

Problem unusableSchema(const Record &schema, const Problem &cause)
{
    return {409, "unusable-schema",
            "This node cannot use " + schema.pathText().toByteArray()
                + ", which another version of nesoid may have stored: upgrade this node, or replace or delete the "
                  "schema. "
                + cause.detail};
}

/// A client gets it only from a guard, which has no time for more.
Problem quickCheckNotEnough()
{
    return {503, "overloaded",
            "Nothing was stored, because the application or its schema has changed during the check: try again."};
}

/// written: the size of what the client writes.
std::optional<Problem> findViolationsWith(SchemaChecker::Effort effort, qsizetype written, const JsonSchema &schema,
                                          const ResourcePath &path, QByteArrayView text)
{
    SchemaBudget budget;
    if (effort == SchemaChecker::Effort::Full)
        return findViolations(schema, path, text, budget);
    // Never more than the full budget, so the result does not depend on the effort.
    budget.steps = std::min<std::uint64_t>(budget.steps, quickCheckSteps + 2 * quint64(written));
    const bool mayParse = budget.spend(quint64(text.size()));
    auto problem = mayParse ? findViolations(schema, path, text, budget) : std::nullopt;
    return budget.steps == 0 ? quickCheckNotEnough() : std::move(problem);
}

} // namespace

SchemaChecker::SchemaChecker(const Store &store, WriteService &writes)
    : m_store(store)
    , m_writes(writes)
    , m_cache(maxCachedSchemaBytes)
{
}

std::optional<WriteOutcome> SchemaChecker::submit(WriteRequest &&write, Writer::SubmitMode mode)
{
    if (write.isDeletion() || !SchemaCheck::appliesTo(write.document.path))
        return m_writes.submit(std::move(write), mode);
    const SchemaCheck check = SchemaCheck::of(write.document, m_store);
    const auto problem = run(check, Effort::Quick);
    if (needsFullEffort(problem))
        return enqueue(write);
    if (!write.buildsOnLatest)
        return submitChecked(std::move(write), check, problem, mode, Effort::Quick);

    // The patch may meet an application or a schema that this node did not have, and that needs a slow check.
    std::unique_lock lock(m_patchesMutex);
    const quint64 token = ++m_lastToken;
    m_patches.emplace(token, write);
    lock.unlock();
    write.listener = this;
    write.token = token;
    auto outcome = submitChecked(std::move(write), check, problem, mode, Effort::Quick);
    return outcome ? finishOrEnqueue(takePatch(token), *std::move(outcome)) : std::nullopt;
}

void SchemaChecker::written(std::vector<WriteOutcome> &&outcomes)
{
    for (WriteOutcome &outcome : outcomes) {
        const WriteRequest patch = takePatch(outcome.token);
        if (auto last = finishOrEnqueue(patch, std::move(outcome)))
            patch.listener->written({*std::move(last)});
    }
}

WriteRequest SchemaChecker::takePatch(quint64 token)
{
    const std::lock_guard lock(m_patchesMutex);
    return std::move(m_patches.extract(token).mapped());
}

std::optional<WriteOutcome> SchemaChecker::finishOrEnqueue(const WriteRequest &patch, WriteOutcome &&outcome)
{
    if (outcome.problem && outcome.problem->detail == quickCheckNotEnough().detail)
        return enqueue(patch);
    outcome.token = patch.token;
    return std::move(outcome);
}

/// Returns an outcome only if the queue has no room.
std::optional<WriteOutcome> SchemaChecker::enqueue(const WriteRequest &write)
{
    const auto task = [this, write](std::optional<Problem> refusal) {
        if (refusal)
            write.listener->written({WriteOutcome{.token = write.token, .problem = std::move(refusal)}});
        else
            submitSlowly(write);
    };
    auto refusal = m_queue.add(write.document.path.subject().text(), write.document.text.size(), task);
    return refusal ? std::optional(WriteOutcome{.token = write.token, .problem = std::move(refusal)}) : std::nullopt;
}

/// Runs in the CheckQueue. If the result depends on the present application, the guard may have to repeat the whole
/// check. Then this thread waits for the end of the write, so that such checks cannot pile up before the Writer.
void SchemaChecker::submitSlowly(WriteRequest write)
{
    deriveFromLatest(write, m_store);
    const SchemaCheck check = SchemaCheck::of(write.document, m_store);
    const std::optional<Problem> problem = run(check, Effort::Full);
    const bool mayRepeat = (write.derivation || check.isOfSchema()) && (!problem || isViolation(*problem));
    const auto ended = std::make_shared<QSemaphore>();
    if (mayRepeat) {
        const std::shared_ptr<void> lifetime(nullptr, [ended](void *) { ended->release(); });
        write.guard = [lifetime, earlier = std::move(write.guard)](const Document &document, const Batch &batch) {
            return earlier ? earlier(document, batch) : std::nullopt;
        };
    }
    WriteListener *listener = write.listener;
    if (auto outcome = submitChecked(std::move(write), check, problem, Writer::SubmitMode::Queued,
                                     mayRepeat ? Effort::Full : Effort::Quick))
        listener->written({*std::move(outcome)});
    else if (mayRepeat)
        std::ignore = ended->tryAcquire(1, maxWaitForWriteMs);
}

std::optional<WriteOutcome> SchemaChecker::submitChecked(WriteRequest &&write, const SchemaCheck &check,
                                                         const std::optional<Problem> &problem, Writer::SubmitMode mode,
                                                         Effort ofGuard)
{
    // A patch that violates the schema here may be right for a newer version of the application.
    if (problem && (!write.buildsOnLatest || !isViolation(*problem)))
        return WriteOutcome{.token = write.token, .problem = problem};
    addGuard(write, check, problem, ofGuard);
    return m_writes.submit(std::move(write), mode);
}

std::optional<Problem> SchemaChecker::prepare(WriteRequest &write)
{
    if (!SchemaCheck::appliesTo(write.document.path))
        return std::nullopt;
    const SchemaCheck check = SchemaCheck::of(write.document, m_store);
    auto problem = run(check, Effort::Full);
    addGuard(write, check, problem, Effort::Quick);
    return problem;
}

/// problem: the result of the check so far. effort: for another check, if something has changed.
void SchemaChecker::addGuard(WriteRequest &write, const SchemaCheck &checked, const std::optional<Problem> &problem,
                             Effort effort)
{
    write.guard = [this, checked, problem, effort, earlier = std::move(write.guard),
                   draft = write.isConditional() ? std::make_shared<Draft>() : nullptr](const Document &document,
                                                                                        const Batch &batch) {
        if (auto refusal = earlier ? earlier(document, batch) : std::nullopt)
            return refusal;
        const SchemaCheck check = checkInBatch(document, batch);
        std::optional<Problem> result = check == checked ? problem : run(check, effort);
        if (draft && !result) {
            *draft = {unversionedRecord(document), batch.current(document.path)};
            noteDraft(draft);
        }
        return result;
    };
}

SchemaCheck SchemaChecker::checkInBatch(const Document &document, const Batch &batch) const
{
    std::vector<RecordPointer> drafts;
    SchemaCheck check = SchemaCheck::of(document, [&](const ResourcePath &path) {
        const RecordPointer current = batch.current(path);
        if (const auto draft = m_drafts.value(path).lock(); draft && draft->replaces == current)
            drafts.push_back(draft->record);
        return current && !current->isTombstone() ? current : RecordPointer();
    });
    if (!drafts.empty()) {
        check.text = document.text;
        check.counterparts.insert(check.counterparts.end(), drafts.begin(), drafts.end());
    }
    return check;
}

void SchemaChecker::noteDraft(const std::shared_ptr<Draft> &draft)
{
    constexpr qsizetype minDraftsForCleanup = 64;
    m_drafts.insert(draft->record->path(), draft);
    if (m_drafts.size() > 2 * m_draftsAfterCleanup + minDraftsForCleanup) {
        m_drafts.removeIf([](decltype(m_drafts)::iterator entry) { return entry.value().expired(); });
        m_draftsAfterCleanup = m_drafts.size();
    }
}

std::optional<Problem> SchemaChecker::run(const SchemaCheck &check, Effort effort)
{
    if (check.text.isEmpty())
        return std::nullopt;
    if (check.isOfSchema()) {
        const auto schema = compile(check.text, effort);
        if (!schema)
            return schema.error();
        for (const RecordPointer &other : check.counterparts) {
            if (auto problem = findViolationsWith(effort, check.text.size(), *schema, other->path(), other->body()))
                return problem;
        }
        return std::nullopt;
    }
    for (const RecordPointer &stored : check.counterparts) {
        const auto schema = compile(stored->body(), effort);
        if (!schema)
            return needsFullEffort(schema.error()) ? schema.error() : unusableSchema(*stored, schema.error());
        if (auto problem = findViolationsWith(effort, check.text.size(), *schema, check.path, check.text))
            return problem;
    }
    return std::nullopt;
}

std::optional<Problem> SchemaChecker::runLater(const QByteArray &lane, const SchemaCheck &check, Done done)
{
    return m_queue.add(lane, check.text.size(), [this, check, done = std::move(done)](std::optional<Problem> refusal) {
        done(refusal ? std::move(refusal) : run(check, Effort::Full));
    });
}

Result<JsonSchema, Problem> SchemaChecker::compile(QByteArrayView text, Effort effort)
{
    std::unique_lock lock(m_cacheMutex);
    if (const JsonSchema *cached = m_cache.object(QByteArray::fromRawData(text.data(), text.size())))
        return *cached;
    lock.unlock();
    if (effort == Effort::Quick)
        return quickCheckNotEnough();
    auto schema = compileSchemaText(text);
    lock.lock();
    if (schema)
        m_cache.insert(text.toByteArray(), new JsonSchema(*schema), text.size() + qsizetype(schema->memory()));
    return schema;
}

} // namespace nesoi
