// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "history/historyservice.h"
#include "rest/access/accesscontrol.h"
#include "rest/access/requestnote.h"
#include "rest/handlers/handlers.h"
#include "rest/lazyjson.h"
#include "rest/writes/httpwrite.h"
#include "rest/writes/pinning.h"
#include "rest/writes/secretwarnings.h"
#include "secrets/secretversion.h"

#include <QRandomGenerator>

#include <algorithm>
#include <functional>
#include <memory>

namespace nesoi
{

namespace
{

constexpr size_t maxValuesPerRequest = 50;

bool refusesSecrets(const ApiCall &call)
{
    return !call.access && !call.node.isDev;
}

Problem secretsNeedClusterKey()
{
    return {403, "open-mode",
            "This node runs in open mode, in which every client could read every secret: start the nodes with a "
            "cluster key and a secrets key first. For development, use nesoid --dev."};
}

/// Refuses conditions, too: a version is a new record each time, so they could not mean what the client expects.
std::optional<Problem> checkSecretWrite(const ApiCall &call)
{
    if (refusesSecrets(call))
        return secretsNeedClusterKey();
    if (call.request.field("If-Match") || call.request.field("If-None-Match"))
        return Problem{400, "bad-condition", "A version of a secret never changes, so its writes take no condition."};
    return checkSecretsLevel(call.node, "A secret");
}

/// Returns the records of all these versions if the keys decrypt them, and notes each one in the audit log.
Result<std::vector<RecordPointer>, Problem> readSecrets(const ApiCall &call, const SecretKeys &keys,
                                                        const SecretPins &versions)
{
    if (refusesSecrets(call))
        return secretsNeedClusterKey();
    std::vector<RecordPointer> records;
    for (const auto &[name, id] : versions) {
        const ResourcePath secret = *ResourcePath::secrets().member(QByteArrayView(name));
        const auto missing = call.access ? missingRightTo(Right::Read, call.access->rules, secret) : std::nullopt;
        const auto record = missing ? forbidden(*call.access, *missing) : findSecretVersion(call.node.store, name, id);
        const auto value = record ? decryptSecret(keys, *record) : record.error();
        if (!value) {
            // Compat(0.3.0): `nesoi run` matches "/secrets/NAME" or "he secret NAME" in the detail.
            Problem problem = value.error();
            problem.facts.secret = name;
            return problem;
        }
        records.push_back(*record);
    }
    RequestNote note(call.node.audit, call.request, call.identity(), RequestNote::Kind::BulkRead);
    for (const RecordPointer &record : records) {
        note.setEntry("GET", record->pathText().toByteArray());
        note.finish({});
    }
    return records;
}

/// Submits the destruction of a version unless live instances use it. This needs the history, which the checks of a
/// PendingWrite cannot wait for.
void destroyUnlessRunning(const ApiCall &call, const std::shared_ptr<PendingWrite> &write)
{
    const auto destroy = [write](HistoryService::Pins uses) -> std::optional<Response> {
        if (!uses)
            return Response::refusal(uses.error());
        for (const SecretUse &use : (*uses)[std::string(asStd(write->path().collection().name()))]) {
            if (use.kind == SecretUse::Kind::Unconfirmed || use.version != asStd(write->path().name()))
                continue;
            const QByteArray user = mayRead(write->access, use.path.text()) ? use.path.text() : "an application";
            const char *why = use.kind == SecretUse::Kind::Running
                ? " still run a configuration with this version, which may be the only one that works: see nesoi status"
                : " fall back to this version if their new configuration fails its probation: wait until their time of "
                  "--fallback has passed and they are healthy";
            return Response::of({409, "secret-in-use",
                                 "Live instances of " + user + why + ", or add --force (with curl, ?force=true)."});
        }
        return submitWrite(std::move(*write), false);
    };
    call.node.history.findPins({std::bind_front(&Liveness::isAlive, &call.node.liveness)},
                               call.request.reply().then(destroy));
}

} // namespace

std::optional<Response> putSecret(const ApiCall &call)
{
    const NodeContext &node = call.node;
    if (const auto problem = checkSecretWrite(call))
        return Response::of(*problem);
    auto document = newSecretVersion(node.store, *node.secretKeys.get(), *call.resource, call.request.body,
                                     QRandomGenerator::system()->generate64(), node.liveness.now());
    auto write = prepareWrite(call, WriteRequest::Operation::Create, std::move(document));
    if (write)
        write->request.warnings = warnOfNewValue(node.store, call.access, *call.resource, call.request.body);
    return submitWrite(std::move(write), false);
}

std::optional<Response> getSecretValue(const ApiCall &call)
{
    const std::string name(asStd(call.resource->collection().name()));
    const std::string_view wanted = asStd(call.resource->name());
    const std::string id = wanted == "latest" ? latestSecretVersion(call.node.store, name) : std::string(wanted);
    if (id.empty() && !refusesSecrets(call))
        return Response::of(noSecret(name));
    const auto keys = call.node.secretKeys.get();
    const auto records = readSecrets(call, *keys, {{name, id}});
    if (!records)
        return Response::refusal(records.error());
    Response response{.contentType = "text/plain; charset=utf-8",
                      .body = *decryptSecret(*keys, records->front()),
                      .fields = {{"Nesoi-Secret-Version", toByteArray(id)}},
                      .isSecret = true};
    response.forbidExecution();
    return response;
}

std::optional<Response> getSecretValues(const ApiCall &call)
{
    const auto choice = parsePinChoice(call.target.values("pin"));
    if (!choice)
        return Response::refusal(choice.error());
    const SecretPins &pins = choice->given;
    if (pins.empty() || pins.size() > maxValuesPerRequest || choice->takesLatest
        || !std::ranges::all_of(pins, isSecretVersionId, &SecretPins::value_type::second))
        return Response::of({400, "bad-pin", "Name 1 to 50 versions of secrets, each with ?pin=NAME:VERSION."});
    const auto keys = call.node.secretKeys.get();
    auto records = readSecrets(call, *keys, pins);
    if (!records)
        return Response::refusal(records.error());
    const auto print = [keys](const RecordPointer &record) { // With their escapes, all values may have 20 MB.
        return LazyJson::member(record->path().collection().name().toByteArray(),
                                {jsonString(*decryptSecret(*keys, record))});
    };
    return Response{.isSecret = true, .source = sourceOf(LazyJson::object(LazyJson::each(*std::move(records), print)))};
}

std::optional<Response> deleteSecretVersion(const ApiCall &call)
{
    const ResourcePath &path = *call.resource;
    const ResourcePath secret = path.collection();
    const auto isForced = call.target.flag("force");
    if (const auto problem = isForced ? checkSecretWrite(call) : isForced.error())
        return Response::of(*problem);
    if (const auto missing
        = *isForced && call.access ? missingRightTo(Right::Write, call.access->rules, secret) : std::nullopt)
        return Response::of(forbidden(*call.access, *missing));
    const auto record = findSecretVersion(call.node.store, asStd(secret.name()), asStd(path.name()));
    if (!record)
        return Response::of(record.error());
    PendingWrite write = beginWrite(call, PendingWrite::Way::Request, path, WriteRequest::Operation::Delete);
    write.isForced = *isForced;
    const auto problem = completeWrite(call, write, destroySecret(**record, call.node.liveness.now()));
    if (problem || *isForced)
        return problem ? Response::refusal(*problem) : submitWrite(std::move(write), false);
    destroyUnlessRunning(call, std::make_shared<PendingWrite>(std::move(write)));
    return std::nullopt;
}

} // namespace nesoi
