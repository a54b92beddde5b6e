// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/transfer/pass.h"

#include "resource/hookregistration.h"
#include "rest/schemas/schemachecker.h"
#include "rest/writes/httpwrite.h"
#include "rollout/policyrules.h"
#include "store/version.h"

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

bool haveSameContent(const ResourcePath &path, QByteArrayView left, QByteArrayView right)
{
    if (path.kind() == ResourceKind::Hook) // Compat(preview): Its web-hooks may lack `_seen`.
        return shownHook(left) == shownHook(right) && parseHook(left).secret == parseHook(right).secret;
    return textHashOf(path, left) == textHashOf(path, right);
}

Pass::Pass(const NodeContext &node, const QByteArray &client, const QByteArray &fields, const Progress &progress)
    : m_node(node)
    , m_client(client)
    , m_fields(fields)
    , m_progress(progress)
    , m_report{std::make_shared<Spool>(node.dataFile)}
{
}

Result<TransferReport, Problem> Pass::run(const NodeContext &node, const QByteArray &client, const QByteArray &fields,
                                          bool isDryRun, Spool &file, const Read &read, const Progress &progress)
{
    Pass checking(node, client, fields, progress);
    if (auto problem = read(file, checking))
        return *std::move(problem);
    StorageLimits limits(node.store, node.writer.maxStorage(), node.tokens.isOpen());
    if (auto problem = limits.check(client, checking.m_growth)) {
        problem->detail.prepend("Nothing was changed, because the file does not fit. ");
        return *std::move(problem);
    }
    if (isDryRun || !checking.m_hasWrites)
        return checking.m_report;
    checking.m_report = {};

    BulkWriter writer(node.writes, node.writer, client);
    Pass writing(node, client, fields, progress);
    writing.m_writer = &writer;
    writing.m_total = checking.m_done;
    auto problem = read(file, writing);
    if (!problem)
        problem = writer.flush();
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

void Pass::warn(const QByteArray &sentence)
{
    m_report.warning += (m_report.warning.isEmpty() ? "" : " ") + sentence;
}

std::optional<Problem> Pass::write(WriteRequest &&request)
{
    request.fields = m_fields;
    if (m_writer)
        return m_writer->write(std::move(request));
    request.client = m_client;
    if (auto problem = enforcePolicy(m_node.store, request)) // The entrance would refuse it after other writes.
        return problem;
    return count(request.document.path, request.document.text, request.isDeletion() ? QByteArray() : m_fields);
}

std::optional<Problem> Pass::merge(const RecordPointer &record)
{
    return m_writer ? m_writer->merge(record) : count(record->path(), record->body(), record->fields());
}

std::optional<Problem> Pass::addHistory(const RecordPointer &record)
{
    m_hasWrites = true;
    return m_writer ? m_writer->addHistory(record) : std::nullopt;
}

std::optional<Problem> Pass::mergeBounds(const HistoryBounds &bounds)
{
    return m_writer ? m_writer->mergeBounds(bounds) : std::nullopt;
}

std::optional<Problem> Pass::count(const ResourcePath &path, QByteArrayView body, QByteArrayView fields)
{
    if (auto problem = path.isKnown() && !body.isEmpty() ? checkLevelFor(m_node, path) : std::nullopt)
        return problem;
    if (auto problem = body.isEmpty() ? std::nullopt : m_node.schemaChecker->checkDialect(path, body))
        return problem;
    m_hasWrites = true;
    const RecordPointer current = m_node.store.findIncludingTombstone(path);
    const qint64 size = storedSize(path.text(), body) + fields.size();
    m_growth.add(m_client, size, current);
    m_size += size;
    // The rest of the file need not be read if this much alone is too much.
    const bool isTooMuch = m_growth.total > 0 && m_size > m_node.writer.maxStorage();
    return isTooMuch ? std::optional(doesNotFit(m_node.writer.maxStorage())) : std::nullopt;
}

} // namespace nesoi
