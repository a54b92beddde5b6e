// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/transfer/transfers.h"

#include "clocks.h"
#include "http/requestbody.h"
#include "resource/canonicaljson.h"
#include "rest/access/requestnote.h"
#include "rest/writes/copies.h"
#include "rest/writes/httpwrite.h"
#include "storage/backupfile.h"
#include "store/recordfields.h"

#include <QElapsedTimer>

#include <atomic>
#include <mutex>
#include <utility>

namespace nesoi
{

/// What the thread of a transfer shares with the worker.
struct Transfer {
    std::atomic<bool> isCancelled{false};
    std::mutex mutex; ///< Guards what follows.
    QByteArray progress; ///< The newest line that was not sent yet.
    std::optional<Result<TransferReport, Problem>> result;
};

namespace
{

constexpr QByteArrayView jsonLines("application/x-ndjson");
constexpr int transferThreads = 2;
constexpr size_t maxTransfers = 64; ///< Of a worker, also those that wait for a thread.
constexpr int transferProgressMs = 500;

/// Prints the changes of a report as one object, or as lines of JSON.
class ChangesSource : public BodySource
{
public:
    ChangesSource(const TransferReport &report, bool isLines)
        : m_changes(report.changes)
        , m_copies(report.copies)
        , m_isLines(isLines)
    {
    }

    State read(QByteArray &part) override
    {
        const auto bytes = m_changes->read(m_position);
        if (!bytes)
            return State::Failed;
        m_position += bytes->size();
        QByteArrayList lines = bytes->split('\n');
        lines.first() = std::move(m_rest.append(lines.first()));
        m_rest = lines.takeLast();
        for (const QByteArray &entry : std::as_const(lines)) {
            const qsizetype tab = entry.indexOf('\t');
            const QByteArray line = tab < 0 ? entry : entry.first(tab);
            const qsizetype space = line.lastIndexOf(' ');
            const QByteArray path = jsonString(line.first(space));
            const QByteArray change = jsonString(line.sliced(space + 1));
            if (m_isLines)
                part += R"({"path":)" + path + R"(,"change":)" + change
                    + (tab < 0 ? QByteArray() : R"(,"document":)" + entry.sliced(tab + 1)) + "}\n";
            else
                part += (std::exchange(m_isFirst, false) ? "{\n  " : ",\n  ") + path + ": " + change;
        }
        if (m_position < m_changes->size())
            return State::More;
        const QByteArray copies = m_copies > 0 ? R"(,"copies":)" + QByteArray::number(m_copies) : QByteArray();
        part += m_isLines ? R"({"status":200)" + copies + "}\n" : m_isFirst ? "{}\n" : "\n}\n";
        return State::Complete;
    }

private:
    const std::shared_ptr<Spool> m_changes;
    const int m_copies;
    const bool m_isLines;
    qint64 m_position = 0;
    QByteArray m_rest; ///< The beginning of a line.
    bool m_isFirst = true;
};

/// Prints the progress of a transfer, and then its result, as lines of JSON.
class ProgressSource : public BodySource
{
public:
    explicit ProgressSource(std::shared_ptr<Transfer> transfer)
        : m_transfer(std::move(transfer))
    {
    }
    ~ProgressSource() override { m_transfer->isCancelled = true; }
    Q_DISABLE_COPY_MOVE(ProgressSource)

    State read(QByteArray &part) override
    {
        if (m_changes)
            return m_changes->read(part);
        const std::lock_guard lock(m_transfer->mutex);
        part += std::exchange(m_transfer->progress, {});
        if (!m_transfer->result)
            return State::Waiting;
        const Result<TransferReport, Problem> &result = *m_transfer->result;
        if (!result) {
            part += result.error().toJson().replace("\n  ", "").replace("\n}", "}");
            return State::Complete;
        }
        if (const auto warned = WarningHeaders::of(result->warnings, 10 * maxWarningHeaderBytes);
            !warned.fields.empty())
            part += R"({"warning":)" + jsonString(toByteArray(warned.sentences)) + R"(,"warning_fields":)"
                + toByteArray(warned.fields) + "}\n";
        m_changes = std::make_unique<ChangesSource>(*result, true);
        return State::More;
    }

private:
    const std::shared_ptr<Transfer> m_transfer;
    std::unique_ptr<ChangesSource> m_changes;
};

Response reportResponse(const Result<TransferReport, Problem> &result)
{
    if (!result)
        return Response::refusal(result.error());
    Response response{.source = [report = *result] { return std::make_unique<ChangesSource>(report, false); }};
    response.addWarnings(result->warnings);
    if (result->copies > 0)
        response.addField("Nesoi-Copies", QByteArray::number(result->copies));
    return response;
}

/// What a transfer needs of its request.
struct TransferRequest {
    Upload upload;
    Pass::Origin origin;
    bool isDryRun = false;
    RequiredCopies copies;
    bool wantsProgress = false;
    Pass::Read read;
    Reply reply;
    std::shared_ptr<RequestNote> note;
};

std::optional<Problem> decompressUpload(const NodeContext &node, Upload &upload, const Pass::Progress &progress)
{
    const auto compressed = std::exchange(upload.bytes, std::make_shared<Spool>(node.dataFile));
    GzipBody gzip(maxTransferBytes(node), [&](QByteArrayView bytes) { return upload.bytes->append(bytes); });
    for (qint64 position = 0; position < compressed->size() && progress(false, 0, 0);) {
        const auto bytes = compressed->read(position);
        if (auto problem = bytes ? gzip.decode(*bytes) : bytes.error())
            return problem;
        position += bytes->size();
    }
    return gzip.finish();
}

void runTransfer(const NodeContext &node, TransferRequest &request, Transfer &transfer)
{
    QElapsedTimer sinceProgress;
    sinceProgress.start();
    const Pass::Progress progress = [&](bool isWriting, qint64 done, qint64 total) {
        if (request.wantsProgress && sinceProgress.hasExpired(transferProgressMs)) {
            sinceProgress.start();
            const std::lock_guard lock(transfer.mutex);
            transfer.progress = R"({"phase":)" + jsonString(isWriting ? "writing" : "checking") + R"(,"done":)"
                + QByteArray::number(done) + R"(,"total":)" + QByteArray::number(total) + "}\n";
            request.reply.resume();
        }
        return !transfer.isCancelled;
    };
    const auto problem = request.upload.isGzip ? decompressUpload(node, request.upload, progress) : std::nullopt;
    const MonotonicMs begun = monotonicMilliseconds();
    auto result = problem
        ? *problem
        : Pass::run(node, request.origin, request.isDryRun, *request.upload.bytes, request.read, progress);
    if (result && request.isDryRun) {
        result->copies = request.copies.disks;
    } else if (result && request.copies.disks > 0) {
        const auto goOn = [&transfer] { return !transfer.isCancelled; };
        if (const auto copies = awaitCopiesOfAll(node, request.copies, request.upload.bytes->size(), begun, goOn))
            result->copies = *copies;
        else
            result = copies.error();
    }
    request.upload = {}; // The file is gone when the client gets the response.
    request.note->finish(result ? Response() : Response::of(result.error()));
    if (!request.wantsProgress)
        return request.reply.then(reportResponse)(std::move(result));
    const std::lock_guard lock(transfer.mutex);
    transfer.result = std::move(result);
    request.reply.resume();
}

} // namespace

qint64 maxTransferBytes(const NodeContext &node)
{
    return maxBytesToTransfer(node.writer.maxStorage());
}

Transfers::Transfers(const NodeContext &node)
    : m_node(node)
{
    m_pool.setObjectName(QStringLiteral("transfer"));
    m_pool.setMaxThreadCount(transferThreads);
    Spool::removeLeftovers(node.dataFile); // No client is served before all workers have started.
}

Transfers::~Transfers()
{
    while (!m_transfers.empty())
        clientDisconnected(m_transfers.begin()->first);
    m_pool.waitForDone();
}

std::optional<Response> Transfers::begin(const ApiCall &call, PendingWrite::Way way, Pass::Read read)
{
    const auto isDryRun = call.target.flag("dry_run");
    if (!isDryRun)
        return Response::of(isDryRun.error());
    const auto fields = parseRecordFields(call.request);
    if (!fields)
        return Response::of(fields.error());
    const auto copies = requiredCopies(m_node, call.target, false, isEmergency(*fields));
    if (!copies)
        return Response::refusal(copies.error());
    std::erase_if(m_transfers, [](const auto &entry) { return entry.second.expired(); });
    if (m_transfers.size() >= maxTransfers)
        return Response::refusal({503, "overloaded", "Too many imports and restores are running: try again later."});
    Upload upload = call.request.upload;
    if (!upload.bytes) {
        upload.bytes = std::make_shared<Spool>(m_node.dataFile);
        if (const auto problem = upload.bytes->append(call.request.body))
            return Response::refusal(*problem);
    }
    const bool wantsProgress = call.request.field("Accept").value_or(QByteArray()).contains(jsonLines);
    auto note = std::make_shared<RequestNote>(m_node.audit, call.request, call.identity(),
                                              *isDryRun ? RequestNote::Kind::Other : RequestNote::Kind::Write);
    const Pass::Origin origin{way, call.access, call.client(), *fields};
    TransferRequest request{std::move(upload),    origin,         *isDryRun, *copies, wantsProgress, std::move(read),
                            call.request.reply(), std::move(note)};
    const auto transfer = std::make_shared<Transfer>();
    m_transfers.emplace(call.request.token, transfer);
    m_pool.start(
        [&node = m_node, request = std::move(request), transfer]() mutable { runTransfer(node, request, *transfer); });
    if (!wantsProgress)
        return std::nullopt;
    Response response{.contentType = jsonLines.toByteArray(),
                      .source = [transfer] { return std::make_unique<ProgressSource>(transfer); }};
    response.addField("X-Accel-Buffering", "no"); // Otherwise nginx would hold the lines back.
    return response;
}

void Transfers::clientDisconnected(quint64 token)
{
    while (auto entry = m_transfers.extract(token)) {
        if (const auto transfer = entry.mapped().lock())
            transfer->isCancelled = true;
    }
}

} // namespace nesoi
