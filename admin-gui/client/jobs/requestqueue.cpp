// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/jobs/requestqueue.h"

#include "client/transport/clusterclient.h"
#include "common/files/formats/format.h"
#include "resource/canonicaljson.h"

#include <QHash>

#include <algorithm>
#include <utility>

namespace nesoi
{

namespace
{

constexpr int maxQueueRequestsInFlight = 4;
constexpr qsizetype maxBatchEntries = 50; // Nodes take twice as many, so each application can bring its schema.
constexpr qsizetype maxBatchBodyBytes = 256 << 10;

/// Returns the path of the request if a batch can have it.
std::optional<ResourcePath> pathInBatch(const ApiRequest &request)
{
    const auto path = ResourcePath::fromKnownRecordText(request.path);
    const bool isPossible = path && path->traits().isExported && !path->isOfHooks() && request.query.isEmpty()
        && request.method != ApiRequest::Method::Post && request.method != ApiRequest::Method::Head;
    return isPossible ? path : std::nullopt;
}

QByteArray printInBatch(const ApiRequest &request)
{
    const auto member = [](const QByteArray &key, const QByteArray &value) {
        return value.isEmpty() ? QByteArray() : ",\"" + key + "\":" + jsonString(value);
    };
    return R"({"method":)" + jsonString(request.methodName()) + member("path", request.path)
        + member("if_match", request.ifMatch) + member("if_none_match", request.ifNoneMatch)
        + member("body", request.body) + '}';
}

ApiResponse parseInBatch(const ConfigValue &value, const ApiResponse &batch)
{
    const auto text = [&value](std::string_view key) {
        const ConfigValue *member = value.find(key);
        return member ? toByteArray(member->text) : QByteArray();
    };
    ApiResponse response{
        .status = text("status").toInt(), .etag = text("etag"), .body = text("body"), .node = batch.node};
    response.risk = std::max(batch.risk, text("decided_by") == "node" ? WriteRisk::DecidedAlone : WriteRisk::None);
    response.warnings = WarningHeaders{value.at("warning").text, printCompact(value.at("warning_fields"))}.parse();
    if (!response.ok())
        response.problem = parseProblem(response.body);
    return response;
}

} // namespace

RequestQueue::RequestQueue(ClusterClient &client, QObject *parent)
    : QObject(parent)
    , m_client(client)
{
}

void RequestQueue::add(ApiRequest request, HttpClient::Callback callback)
{
    if (m_added.isEmpty())
        QMetaObject::invokeMethod(this, &RequestQueue::makeBatches, Qt::QueuedConnection);
    m_added.append({std::move(request), std::move(callback)});
    m_isDropped = false;
}

void RequestQueue::dropPending()
{
    m_added.clear();
    m_pending.clear();
    m_isDropped = true;
}

void RequestQueue::makeBatches()
{
    QHash<ResourcePath, size_t> batchOfApplication; // Also for its schema.
    std::optional<size_t> open;
    qsizetype bytes = 0;
    for (Entry &entry : std::exchange(m_added, {})) {
        const auto path = pathInBatch(entry.request);
        const auto partner = path ? batchOfApplication.constFind(path->subject()) : batchOfApplication.cend();
        if (!path) {
            m_pending.push_back({std::move(entry)});
        } else if (partner != batchOfApplication.cend()) {
            addToBatch(m_pending.at(*partner), std::move(entry));
        } else {
            bytes += entry.request.body.size();
            if (!open || m_pending.at(*open).size() >= maxBatchEntries || bytes > maxBatchBodyBytes
                || m_pending.at(*open).first().request.reason != entry.request.reason
                || m_pending.at(*open).first().request.isEmergency != entry.request.isEmergency) {
                open = m_pending.size();
                m_pending.emplace_back();
                bytes = entry.request.body.size();
            }
            if (path->kind() != ResourceKind::Host)
                batchOfApplication.insert(path->subject(), *open);
            m_pending.at(*open).append(std::move(entry));
        }
    }
    sendPending();
}

/// A batch may have each path once, so equal reads share their response.
void RequestQueue::addToBatch(Batch &batch, Entry entry)
{
    const auto same = std::ranges::find(batch, entry.request, &Entry::request);
    if (same == batch.end() || !entry.request.isReading())
        return batch.append(std::move(entry));
    same->callback = [first = same->callback, second = entry.callback](const ApiResponse &response) {
        first(response);
        second(response);
    };
}

void RequestQueue::sendPending()
{
    while (m_inFlight < maxQueueRequestsInFlight && !m_pending.empty()) {
        Batch batch = std::move(m_pending.front());
        m_pending.pop_front();
        while (!m_usesBatches && batch.size() > 1) // Compat(0.1.0): sends the requests one by one.
            m_pending.push_front({batch.takeLast()});
        ApiRequest request = batch.first().request;
        if (batch.size() > 1) {
            QByteArrayList texts;
            for (const Entry &entry : std::as_const(batch))
                texts.append(printInBatch(entry.request));
            request = {.method = ApiRequest::Method::Post,
                       .path = "/batch",
                       .body = R"({"requests":[)" + texts.join(',') + "]}",
                       .reason = request.reason,
                       .isBatchOfReads = std::ranges::all_of(batch, &ApiRequest::isReading, &Entry::request),
                       .isEmergency = request.isEmergency};
        }
        ++m_inFlight;
        const auto received = [this, batch](const ApiResponse &response) {
            receive(batch, response);
            --m_inFlight;
            sendPending();
        };
        (m_node ? m_client.sendTo(*m_node, request, this, received) : m_client.send(request, this, received)).detach();
    }
    if (isIdle())
        Q_EMIT finished();
}

void RequestQueue::receive(const Batch &batch, const ApiResponse &response)
{
    if (batch.size() == 1)
        return batch.first().callback(response);
    // A proxy may refuse a batch for its size or its path, and still pass single requests on.
    const int status = response.error ? response.error->foreignStatus : response.status;
    const bool isRefused = status >= 400 && status < 500;
    m_usesBatches = m_usesBatches && status != 404; // Compat(0.1.0): such nodes have no batches.
    const auto json = parseStrictJson(asStd(response.body));
    const ConfigValue *list = json ? json->find("responses") : nullptr;
    const bool isComplete = list && std::ssize(list->children) == batch.size();
    ApiResponse failure = response;
    if (response.ok() && !isComplete)
        failure = {.error = NetworkError{NetworkError::Kind::Lost, tr("The response of the node is incomplete.")}};
    for (qsizetype i = 0; i < batch.size(); ++i) {
        const ApiResponse one = isComplete ? parseInBatch(list->children.at(size_t(i)), response) : failure;
        // Only a single PUT may exceed the limits with a text that the resource once had.
        if (!isRefused && one.status != 400 && one.status != 413)
            batch.at(i).callback(one);
        else if (!m_isDropped)
            m_pending.push_front({batch.at(i)});
    }
}

} // namespace nesoi
