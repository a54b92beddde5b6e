// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/batchhandler.h"

#include "common/files/formats/format.h"
#include "http/httpworker.h"
#include "resource/canonicaljson.h"
#include "rest/access/accesscontrol.h"
#include "rest/access/requestnote.h"
#include "rest/handlers/readhandler.h"
#include "rest/schemas/schemachecker.h"
#include "rest/writes/httpwrite.h"
#include "rest/writes/parsebody.h"
#include "rest/writes/writeentrance.h"
#include "store/batch.h"

#include <algorithm>
#include <memory>
#include <set>
#include <utility>

namespace nesoi
{

namespace
{

constexpr size_t maxBatchRequests = 100;
constexpr qint64 maxBatchTextBytes = 16 * 1024 * 1024; ///< Of the resources that a batch reads and writes.
constexpr qint64 copiesOfBatchText = 4; ///< While the response is put together

/// One request of a batch.
struct BatchEntry {
    QByteArray method;
    ResourcePath path;
    Precondition conditions{};
    QByteArray body{};
};

/// The responses to the requests of a batch.
struct BatchResponses {
    Reply reply;
    QByteArrayList texts{};
    size_t missing = 0;
    ApiWarnings warnings{}; ///< Of all writes, with their paths.

    [[nodiscard]] Response print() const
    {
        Response response{.body = "{\"responses\": [\n" + texts.join(",\n") + "\n]}\n"};
        response.addWarnings(warnings);
        return response;
    }
};

Problem badBatch(const QByteArray &detail, const QByteArray &pointer)
{
    return {400, "bad-batch", detail, pointer};
}

/// Refuses unknown members. Otherwise a misspelt condition would overwrite changes that the client has never seen.
std::optional<Problem> parseBatchMember(const ConfigValue &member, BatchEntry &entry)
{
    const QByteArray pointer = pointerStep(toByteArray(member.key));
    if (member.type != ConfigValue::Type::String)
        return badBatch("All fields of a request must be strings, including its body.", pointer);
    if (member.key == "if_match" || member.key == "if_none_match") {
        auto &list = member.key == "if_match" ? entry.conditions.ifMatch : entry.conditions.ifNoneMatch;
        list = EntityTagList::parse(toByteArray(member.text));
        if (!list)
            return badBatch("A condition is * or a list of ETags in double quotes, as in responses.", pointer);
    } else if (member.key == "body" && entry.method == "PUT") {
        entry.body = toByteArray(member.text);
    } else if (member.key != "method" && member.key != "path") {
        return badBatch("A request has only `method`, `path`, `if_match`, `if_none_match`, and for a PUT `body`.",
                        pointer);
    }
    return std::nullopt;
}

Result<BatchEntry, Problem> parseBatchEntry(const ConfigValue &request)
{
    const auto textOf = [&request](std::string_view key) {
        const ConfigValue *member = request.find(key);
        return member ? toByteArray(member->text) : QByteArray();
    };
    const QByteArray method = textOf("method");
    if (method != "GET" && method != "PUT" && method != "DELETE")
        return badBatch("The method must be GET, PUT or DELETE.", "/method");
    const auto path = ResourcePath::fromKnownRecordText(textOf("path"));
    if (!path || !path->traits().isExported || path->isOfHooks())
        return badBatch("The path must be that of an application, a schema, a host or its maintenance.", "/path");
    BatchEntry entry{method, *path};
    for (const ConfigValue &member : request.children) {
        if (auto problem = parseBatchMember(member, entry))
            return *std::move(problem);
    }
    return entry;
}

/// Returns an empty value if the body is no JSON or has far too many values. Their tree would need much memory.
ConfigValue parseBatchJson(QByteArrayView body)
{
    size_t commas = 0;
    bool isInString = false;
    for (qsizetype i = 0; i < body.size(); i += body[i] == '\\' ? 2 : 1) {
        isInString = isInString != (body[i] == '"');
        commas += !isInString && body[i] == ',' ? 1U : 0U;
    }
    if (commas > 100 * maxBatchRequests)
        return {};
    return parseJsonOrNull(asStd(body), {.maxDepth = 8});
}

Result<std::vector<BatchEntry>, Problem> parseBatch(const ApiCall &call)
{
    // A client that sends these expects less to be written.
    if (call.request.field("If-Match") || call.request.field("If-None-Match"))
        return Problem{400, "bad-condition", "A batch has no condition: give each of its requests one."};
    const auto isKnown = [](const auto &parameter) {
        return parameter.first == "copies" || parameter.first == "pin" || parameter.first == "force";
    };
    if (!std::ranges::all_of(call.target.query, isKnown))
        return Problem{400, "bad-query", "A batch has only the parameters ?copies, ?pin and ?force."};

    const ConfigValue json = parseBatchJson(call.request.body);
    const ConfigValue *requests = json.children.size() == 1 ? json.find("requests") : nullptr;
    if (!requests || requests->type != ConfigValue::Type::Array || requests->children.size() > maxBatchRequests) {
        return badBatch(R"(Send JSON such as {"requests": [{"method": "GET", "path": "/app/shop"}]}, with at most )"
                            + QByteArray::number(maxBatchRequests) + " requests.",
                        "");
    }
    std::vector<BatchEntry> entries;
    std::set<ResourcePath> paths;
    for (const ConfigValue &request : requests->children) {
        const QByteArray pointer = "/requests/" + QByteArray::number(entries.size());
        auto entry = parseBatchEntry(request);
        if (!entry)
            return badBatch(entry.error().detail, pointer + entry.error().pointer);
        if (!paths.insert(entry->path).second)
            return badBatch("The requests of a batch have no order, so each path may occur once.", pointer + "/path");
        entries.push_back(*std::move(entry));
    }
    return entries;
}

/// textBytes: of the earlier requests of the batch.
std::optional<Problem> checkBatchEntry(const BatchEntry &entry, const TokenPointer &access, qint64 textBytes)
{
    if (textBytes >= maxBatchTextBytes)
        return Problem{413, "body-too-large", "The resources of this batch are too large: send this request again."};
    const auto missing
        = access && entry.method == "GET" ? missingRightTo(Right::Read, access->rules, entry.path) : std::nullopt;
    return missing ? std::optional(forbidden(*access, *missing)) : std::nullopt;
}

/// Returns the texts of the schemas that a batch gives applications, by the paths of the applications.
std::map<ResourcePath, QByteArrayView> newSchemasOf(const std::vector<BatchEntry> &entries)
{
    std::map<ResourcePath, QByteArrayView> schemas;
    for (const BatchEntry &entry : entries) {
        if (entry.path.kind() == ResourceKind::Schema && entry.method != "GET")
            schemas[entry.path.subject()] = entry.method == "PUT" ? QByteArrayView(entry.body) : QByteArrayView("true");
    }
    return schemas;
}

/// newSchema: empty if the stored one stays.
Result<PendingWrite, Problem> prepareBatchWrite(const ApiCall &call, const BatchEntry &entry, QByteArrayView newSchema)
{
    using enum WriteRequest::Operation;
    const bool isPut = entry.method == "PUT";
    PendingWrite write = beginWrite(call, PendingWrite::Way::Batch, entry.path, isPut ? Put : Delete);
    if (auto problem = write.check(PendingWrite::Stage::Path))
        return *std::move(problem);
    auto document
        = isPut ? parseBody(call.node, entry.path, entry.body, documentLimits(call.node)) : Document{entry.path, {}};
    if (auto problem = completeWrite(call, write, std::move(document), newSchema))
        return *std::move(problem);
    write.request.precondition = entry.conditions;
    if (auto problem = write.check(PendingWrite::Stage::Pins)) // A refused application makes no pair with its schema.
        return *std::move(problem);
    return write;
}

QByteArray printBatchResponse(const Response &response)
{
    QByteArray text = R"({"status": )" + QByteArray::number(response.status);
    if (!response.entityTag.isEmpty())
        text += R"(, "etag": )" + jsonString(response.entityTag);
    for (const auto &[name, value] : response.fields) {
        if (name == "Nesoi-Decided-By")
            text += R"(, "decided_by": )" + jsonString(value);
        else if (name == "Nesoi-Copies")
            text += R"(, "copies": )" + value;
        else if (name == "Nesoi-Warning")
            text += R"(, "warning": )" + jsonString(value);
        else if (name == "Nesoi-Warning-Fields")
            text += R"(, "warning_fields": )" + value;
    }
    if (response.hasBody())
        text += R"(, "body": )" + jsonString(response.body);
    return text + '}';
}

/// Returns the guard of an application that only its new schema has checked. It refuses the application if the
/// condition of the schema does not hold, because the old schema would stay.
auto requireConditionOf(const WriteRequest &schema)
{
    return [path = schema.document.path,
            conditions = schema.precondition](const Document &, const Batch &batch) -> std::optional<Problem> {
        const RecordPointer current = batch.current(path);
        if (conditions.allowsWrite(current && !current->isTombstone() ? entityTag(*current) : QByteArray()))
            return std::nullopt;
        return preconditionFailed(path, RefusedRequest::DependentWrite);
    };
}

} // namespace

RequestBatches::RequestBatches(const NodeContext &node, HttpWorker &worker)
    : m_node(node)
    , m_worker(worker)
{
}

std::optional<Response> RequestBatches::begin(const ApiCall &call)
{
    const auto entries = parseBatch(call);
    if (!entries)
        return Response::of(entries.error());
    const auto responses = std::make_shared<BatchResponses>(BatchResponses{call.request.reply()});
    std::map<ResourcePath, QByteArrayView> newSchemas = newSchemasOf(*entries);
    std::map<ResourcePath, Write> writes;
    qint64 textBytes = 0;
    MemoryReservation memory(m_node.memory);
    for (const BatchEntry &entry : *entries) {
        const auto note = std::make_shared<RequestNote>(m_node.audit, call.request, call.identity(),
                                                        entry.method == "GET" ? RequestNote::Kind::Other
                                                                              : RequestNote::Kind::Write);
        note->setEntry(entry.method, entry.path.text());
        const auto finish = [note](const Response &response) {
            note->finish(response);
            return printBatchResponse(response);
        };
        const auto done = [responses, finish, index = responses->texts.size()](const WriteOutcome &outcome) {
            responses->texts[index] = finish(responseTo(outcome));
            for (const ApiWarning &warning : outcome.warnings)
                responses->warnings.push_back(warning.about(asStd(outcome.record->pathText())));
            if (--responses->missing == 0)
                responses->reply.send(responses->print());
        };
        QByteArray &text = responses->texts.emplace_back();
        const RecordPointer stored = entry.method == "GET" ? m_node.store.find(entry.path) : RecordPointer();
        const qint64 ownBytes = stored ? stored->body().size() : entry.body.size();
        if (const auto problem = checkBatchEntry(entry, call.access, textBytes)) {
            text = finish(Response::of(*problem));
        } else if (const auto noRoom = memory.growTo(copiesOfBatchText * (textBytes + ownBytes))) {
            text = finish(Response::of(*noRoom));
        } else if (entry.method == "GET") {
            text = printBatchResponse(getRecord(m_node.store, {.path = entry.path, .conditions = entry.conditions}));
            textBytes += text.size();
        } else if (auto write = prepareBatchWrite(call, entry, newSchemas[entry.path])) {
            textBytes += write->request.document.text.size();
            writes.emplace(entry.path, Write{*std::move(write), done});
        } else {
            text = finish(Response::of(write.error()));
        }
    }
    if (writes.empty())
        return responses->print();
    responses->missing = writes.size();
    submitAll(std::move(writes));
    return std::nullopt;
}

void RequestBatches::submitAll(std::map<ResourcePath, Write> &&writes)
{
    while (!writes.empty()) { // An application comes before its schema.
        auto first = writes.extract(writes.begin());
        const bool isApplication = first.key().kind() == ResourceKind::Application;
        if (auto schema = isApplication ? writes.extract(first.key().part(ResourceKind::Schema)) : decltype(first)())
            submitPair(std::move(first.mapped()), std::move(schema.mapped()));
        else
            submit(std::move(first.mapped()));
    }
}

/// Writes an application and its schema in such a way that only the state after both has to be valid.
void RequestBatches::submitPair(Write &&application, Write &&schema)
{
    schema.pending.request.warnings.clear(); // They are about the stored application.
    if (application.pending.request.isDeletion())
        return submitInOrder(std::move(application), std::move(schema));
    if (schema.pending.request.isDeletion())
        return submitInOrder(std::move(schema), std::move(application));
    const SchemaCheck check
        = SchemaCheck::ofPair(schema.pending.request.document, application.pending.request.document);
    const auto decide = [this, application = std::move(application),
                         schema = std::move(schema)](const std::optional<Problem> &problem) {
        if (problem && problem->status == 503) { // Single writes would blame a pair that was not checked.
            application.done({.problem = problem});
            return schema.done({.problem = problem});
        }
        if (problem) // The checks of the single writes say why.
            return submitInOrder(schema, application);
        Write checked = application;
        checked.pending.fitsSchema = true;
        checked.pending.request.addGuard(requireConditionOf(schema.pending.request));
        submitInOrder(std::move(checked), schema);
    };
    const auto done = [mailbox = m_worker.mailbox(), decide](const std::optional<Problem> &problem) {
        mailbox->post([decide, problem] { decide(problem); });
    };
    if (const auto problem = m_node.schemaChecker->runLater(check.path.subject().text(), check, done))
        done(problem);
}

void RequestBatches::submitInOrder(Write first, Write second)
{
    first.done = [this, done = std::move(first.done), second = std::move(second)](const WriteOutcome &outcome) {
        done(outcome);
        submit(second);
    };
    submit(std::move(first));
}

void RequestBatches::submit(Write write)
{
    write.pending.request.listener = this;
    std::unique_lock lock(m_mutex);
    write.pending.request.token = ++m_lastToken;
    m_inFlight.emplace(m_lastToken, std::move(write.done));
    lock.unlock();
    if (auto outcome = m_node.writes.submit(std::move(write.pending)))
        written({*std::move(outcome)});
}

void RequestBatches::written(std::vector<WriteOutcome> &&outcomes)
{
    m_worker.mailbox()->post([this, outcomes = std::move(outcomes)] {
        for (const WriteOutcome &outcome : outcomes) {
            std::unique_lock lock(m_mutex);
            const auto write = m_inFlight.extract(outcome.token);
            lock.unlock();
            write.mapped()(outcome);
        }
    });
}

std::optional<Response> postBatch(const ApiCall &call)
{
    return call.worker.batches.begin(call);
}

} // namespace nesoi
