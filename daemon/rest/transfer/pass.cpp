// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/transfer/pass.h"

#include "rest/schemas/schemachecker.h"

#include <algorithm>
#include <iterator>
#include <string>
#include <vector>

namespace nesoi
{

namespace
{

Problem doesNotFit(qint64 maxStorage)
{
    return {507, "storage-full",
            "With this file, the stored data would exceed --max-storage, which is " + QByteArray::number(maxStorage)
                + " bytes. Nothing was changed: delete what is not needed, or raise the limit on every node."};
}

} // namespace

Pass::Pass(Phase phase, const NodeContext &node, const Origin &origin, ResultingState &state, TransferMemory &memory,
           const Progress &progress)
    : m_phase(phase)
    , m_node(node)
    , m_origin(origin)
    , m_state(state)
    , m_memory(memory)
    , m_progress(progress)
    , m_report{std::make_shared<Spool>(node.dataFile)}
{
}

Result<TransferReport, Problem> Pass::run(const NodeContext &node, const Origin &origin, bool isDryRun, Spool &file,
                                          const Read &read, const Progress &progress)
{
    ResultingState state;
    TransferMemory memory(node.memory, node.store);
    if (auto problem = memory.prepare(0))
        return *std::move(problem);
    Pass checking(Phase::Checking, node, origin, state, memory, progress);
    if (auto problem = read(file, checking))
        return *std::move(problem);
    if (Pass again(Phase::Schemas, node, origin, state, memory, progress);
        auto problem = state.needsApplications(node.store) ? read(file, again) : std::nullopt)
        return *std::move(problem);
    if (auto problem = checking.finishSchemas())
        return *std::move(problem);
    StorageLimits limits(node.store, node.writer.maxStorage(), node.writer.memory(), node.tokens.isOpen());
    if (auto problem = limits.check(origin.client, checking.m_growth, WritePurpose::NewResource)) {
        problem->detail.prepend("Nothing was changed, because the file does not fit. ");
        return *std::move(problem);
    }
    ApiWarnings losses = checking.m_protection.describeLosses(node.store, node.liveness.now());
    std::ranges::copy(checking.m_protection.describeWiderTokens(node.store), std::back_inserter(losses));
    std::ranges::copy(losses, std::back_inserter(checking.m_report.warnings));
    if (isDryRun || !checking.m_hasWrites)
        return checking.m_report;
    if (auto problem = memory.beginWriting(checking.m_size + checking.m_historySize))
        return *std::move(problem);
    checking.m_report = {};

    BulkWriter writer(node.writes, node.writer);
    Pass writing(Phase::Writing, node, origin, state, memory, progress);
    writing.m_writer = &writer;
    writing.m_total = checking.m_done;
    auto problem = read(file, writing);
    if (!problem)
        problem = writing.finishSchemas();
    std::ranges::copy(losses, std::back_inserter(writing.m_report.warnings));
    if (!problem)
        return writing.m_report;
    problem->detail.prepend("Not all changes were written. Repeat the request to write the rest. ");
    return *std::move(problem);
}

std::optional<Problem> Pass::advance(qint64 done, qint64 total)
{
    m_done = done;
    m_total = total > 0 ? total : m_total;
    if (m_progress(isWriting(), done, m_total))
        return std::nullopt;
    return Problem{503, "stopping",
                   "The work was stopped, because the client has disconnected or the node is stopping."};
}

std::optional<Problem> Pass::list(QByteArrayView path, QByteArrayView change, QByteArrayView document)
{
    QByteArray line = path.toByteArray().append(' ').append(change);
    if (!document.isEmpty())
        line.append('\t').append(document.toByteArray().replace('\n', ' '));
    return m_report.changes->append(line.append('\n'));
}

bool Pass::hasSchemaFor(const ResourcePath &path) const
{
    return path.kind() == ResourceKind::Application && m_state.schemas().contains(path.part(ResourceKind::Schema));
}

void Pass::warn(WarningKind kind, const QByteArray &sentence)
{
    m_report.warnings.push_back(warningOf(kind, sentence));
}

PendingWrite Pass::begin(WriteRequest &&request) const
{
    request.client = m_origin.client;
    request.fields = m_origin.fields;
    return {m_node, m_origin.way, m_origin.access, std::move(request)};
}

std::optional<Problem> Pass::write(PendingWrite &&change)
{
    const bool isRestore = m_origin.way == PendingWrite::Way::Restore;
    change.isForced = isRestore && isWriting(); // An instance that registers now must not stop a restore halfway.
    if (auto problem = change.check(PendingWrite::Stage::Policy))
        return problem;
    if (m_phase == Phase::Schemas) {
        const auto problem = m_state.checkApplication(change);
        return problem ? problem : checkCancelled();
    }
    m_state.note(change);
    if (m_phase == Phase::Checking)
        return count(change);
    if (!isRestore && change.stores(ResourceKind::Schema))
        return std::nullopt; // finishSchemas() writes it, after its application.
    // The others are checked once more, because other clients may have written since the first pass.
    change.fitsSchema = isRestore
        || (change.stores(ResourceKind::Application)
            && m_state.schemas().contains(change.path().part(ResourceKind::Schema)));
    return submit(std::move(change));
}

std::optional<Problem> Pass::submit(PendingWrite &&change)
{
    if (const auto problem = change.check(PendingWrite::Stage::Schema))
        return inFile(*problem, change.path().text());
    const auto problem = checkCancelled();
    return problem ? problem : m_writer->write(std::move(change));
}

/// Checks the changed schemas in the first pass, and writes those of an import in the last.
std::optional<Problem> Pass::finishSchemas()
{
    if (auto problem = flush(); problem || (m_writer && m_origin.way == PendingWrite::Way::Restore))
        return problem;
    for (const auto &[path, schema] : m_state.schemas()) {
        auto problem = checkCancelled();
        if (!problem && schema.changesContent())
            problem = m_writer ? submit(PendingWrite(schema)) : m_state.checkSchema(schema);
        if (problem)
            return problem;
    }
    if (!m_state.unchecked().isEmpty())
        warn("skipped-rules",
             "The schema's rules for keys did not apply to " + m_state.unchecked().toText()
                 + R"(, because `config` is no object. Add "type": "object" to the schema.)");
    return flush();
}

std::optional<Problem> Pass::merge(const RecordPointer &record)
{
    using enum WriteRequest::Operation;
    PendingWrite change = begin({record->isTombstone() ? Delete : Put, {record->path(), record->body().toByteArray()}});
    change.restored = record;
    return write(std::move(change));
}

std::optional<Problem> Pass::addHistory(const RecordPointer &record)
{
    m_hasWrites = true;
    m_historySize += storedSizeOf(*record);
    return m_writer ? m_writer->addHistory(record) : std::nullopt;
}

std::optional<Problem> Pass::mergeBounds(const HistoryBounds &bounds)
{
    return m_writer ? m_writer->mergeBounds(bounds) : std::nullopt;
}

std::optional<Problem> Pass::count(const PendingWrite &change)
{
    const ResourcePath &path = change.path();
    const QByteArray &body = change.request.document.text;
    const QByteArrayView ownFields = change.request.isDeletion() ? QByteArrayView() : m_origin.fields;
    const QByteArrayView fields = change.restored ? change.restored->fields() : ownFields;
    if (auto problem = body.isEmpty() ? std::nullopt : m_node.schemaChecker->checkDialect(path, body))
        return problem;
    m_hasWrites = true;
    const bool isKept = m_protection.add(change.request) || path.kind() == ResourceKind::Schema;
    if (auto problem = isKept ? m_memory.keep(2 * (qint64(sizeof change) + body.size())) : std::nullopt)
        return problem;
    const RecordPointer current = m_node.store.findIncludingTombstone(path);
    m_growth.add(m_origin.client, change.request.document, fields, current);
    m_size += storedSize(path.text(), body) + fields.size();
    // The rest of the file need not be read if this much alone is too much.
    const bool isTooMuch = m_growth.total > 0 && m_size > m_node.writer.maxStorage();
    return isTooMuch ? std::optional(doesNotFit(m_node.writer.maxStorage())) : std::nullopt;
}

} // namespace nesoi
