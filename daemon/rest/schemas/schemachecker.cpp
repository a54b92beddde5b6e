// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/schemas/schemachecker.h"

#include "gossip/gossipservice.h"
#include "gossip/level.h"
#include "resource/schemaviolations.h"
#include "store/batch.h"
#include "store/store.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace nesoi
{

namespace
{

constexpr qint64 maxCachedSchemaBytes = 64 * 1024 * 1024;
constexpr quint64 quickCheckSteps = 50'000; ///< About half a millisecond.

Problem unusableSchema(const Record &schema, const Problem &cause)
{
    return {
        409, "unusable-schema",
        "This node cannot use " + schema.pathText().toByteArray()
            + ", which another release of nesoid may have stored: upgrade this node, or replace or delete the schema. "
            + cause.detail};
}

/// A client gets it only from a guard, which has no time for more.
Problem quickCheckNotEnough()
{
    return {
        503, "overloaded",
        "Nothing was stored, because the application or its schema has changed during the schema check: try again."};
}

/// Returns a Problem of a check without all that it says about the schema.
Problem withoutSchemaDetails(const Problem &problem, const ResourcePath &path)
{
    const QByteArray schema = path.part(ResourceKind::Schema).text();
    const char *result = problem.type == "schema-violation" ? " violates " : " could not be checked against ";
    return {.status = problem.status,
            .type = problem.type,
            .detail = "The configuration of " + path.subject().text() + result + schema
                + ". To see why, use a token with read permission on the schema.",
            .errors = problem.errors.isEmpty() ? "" : "[]"};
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

/// Returns what the trees of both sides need. Compiling a schema takes about as much again.
qint64 memoryForCheck(const SchemaCheck &check)
{
    qint64 ofOthers = 0;
    for (const RecordPointer &other : check.counterparts)
        ofOthers = std::max(ofOthers, MemoryCost::parsingOf(other->body()));
    const qint64 own = MemoryCost::parsingOf(check.text);
    return own + ofOthers + (check.isOfSchema() ? own : ofOthers);
}

} // namespace

SchemaChecker::SchemaChecker(const Store &store, const GossipService &gossip, WorkingMemory &memory)
    : m_store(store)
    , m_gossip(gossip)
    , m_memory(memory)
    , m_cache(std::min(maxCachedSchemaBytes, memory.limit() / 32))
    , m_queue({.name = "schema",
               .threads = 2,
               .maxLaneBytes = 16 << 20,
               .maxDelay = std::chrono::seconds(5),
               .tasks = "slow schema checks"})
{
}

std::optional<Problem> SchemaChecker::prepare(WriteRequest &write)
{
    if (!SchemaCheck::appliesTo(write.document.path))
        return std::nullopt;
    const SchemaCheck check = SchemaCheck::of(write.document, m_store, write.hasHiddenCounterpart);
    auto problem = run(check, Effort::Full);
    addGuard(write, check, problem, Effort::Quick);
    return problem;
}

void SchemaChecker::addGuard(WriteRequest &write, const SchemaCheck &checked, const std::optional<Problem> &problem,
                             Effort effort)
{
    write.addGuard([this, checked, problem, effort, hasHiddenCounterpart = write.hasHiddenCounterpart,
                    draft = write.isConditional() ? std::make_shared<Draft>() : nullptr](const Document &document,
                                                                                         const Batch &batch) {
        const SchemaCheck check = checkInBatch(document, batch, hasHiddenCounterpart);
        std::optional<Problem> result = check == checked ? problem : run(check, effort);
        if (draft && !result) {
            *draft = {unversionedRecord(document), batch.current(document.path)};
            noteDraft(draft);
        }
        return result;
    });
}

SchemaCheck SchemaChecker::checkInBatch(const Document &document, const Batch &batch, bool hasHiddenCounterpart) const
{
    std::vector<RecordPointer> drafts;
    const auto find = [&](const ResourcePath &path) {
        const RecordPointer current = batch.current(path);
        if (const auto draft = m_drafts.value(path).lock(); draft && draft->replaces == current)
            drafts.push_back(draft->record);
        return current && !current->isTombstone() ? current : RecordPointer();
    };
    SchemaCheck check = SchemaCheck::of(document, find, hasHiddenCounterpart);
    if (!drafts.empty()) {
        check.text = document.text;
        check.hasHiddenCounterpart = hasHiddenCounterpart;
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
        if (auto problem = schema->isPlainDraft7() ? std::nullopt : findOldNodes(check.path, check.text))
            return problem;
        for (const RecordPointer &other : check.counterparts) {
            if (auto problem = findViolationsWith(effort, check.text.size(), *schema, other->path(), other->body()))
                return problem;
        }
        return std::nullopt;
    }
    auto problem = checkAgainstSchemas(check, effort);
    if (problem && check.hasHiddenCounterpart && !needsFullEffort(problem))
        return withoutSchemaDetails(*problem, check.path);
    return problem;
}

std::optional<Problem> SchemaChecker::checkAgainstSchemas(const SchemaCheck &check, Effort effort)
{
    for (const RecordPointer &stored : check.counterparts) {
        const auto schema = compile(stored->body(), effort);
        if (!schema)
            return needsFullEffort(schema.error()) ? schema.error() : unusableSchema(*stored, schema.error());
        if (auto problem = findViolationsWith(effort, check.text.size(), *schema, check.path, check.text))
            return problem;
    }
    return std::nullopt;
}

std::optional<Problem> SchemaChecker::checkDialect(const ResourcePath &path, QByteArrayView text)
{
    auto problem = path.kind() == ResourceKind::Schema ? findOldNodes(path, text) : std::nullopt;
    if (!problem)
        return std::nullopt;
    const auto schema = compile(text, Effort::Full);
    return schema && !schema->isPlainDraft7() ? std::move(problem) : std::nullopt;
}

/// Returns why this schema cannot be written if it is not plain draft 7.
/// Compat(0.2.0): These nodes would refuse all writes to its application.
std::optional<Problem> SchemaChecker::findOldNodes(const ResourcePath &path, QByteArrayView text) const
{
    constexpr int levelOfLaterDrafts = 2;
    if (const RecordPointer stored = m_store.find(path); stored && stored->body() == text)
        return std::nullopt;
    return checkLevel(m_gossip.view()->members, levelOfLaterDrafts,
                      path.text() + " goes beyond draft 7 of JSON Schema, which");
}

bool SchemaChecker::guardNeedsFullEffort(const Problem &problem)
{
    return problem == quickCheckNotEnough();
}

std::optional<Problem> SchemaChecker::runWithinMemory(const SchemaCheck &check)
{
    std::optional<Problem> violation;
    auto refusal = m_memory.runWith(memoryForCheck(check), [&] { violation = run(check, Effort::Full); });
    return refusal ? refusal : violation;
}

std::optional<Problem> SchemaChecker::runLater(const QByteArray &lane, const SchemaCheck &check, Done done)
{
    return m_queue.add(lane, check.text.size(), [this, check, done = std::move(done)](std::optional<Problem> refusal) {
        done(refusal ? std::move(refusal) : runWithinMemory(check));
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
