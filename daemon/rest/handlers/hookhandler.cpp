// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "hooks/hookservice.h"
#include "resource/canonicaljson.h"
#include "resource/hookregistration.h"
#include "rest/handlers/collectionhandler.h"
#include "rest/handlers/handlers.h"
#include "rest/handlers/readhandler.h"
#include "rest/jsontext.h"
#include "rest/streams/longpolls.h"
#include "store/hybridclock.h"

#include <QCryptographicHash>
#include <QJsonObject>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr qsizetype hashDigits = 16;

bool isHttpStatus(QByteArrayView status)
{
    return status.size() == 3 && std::ranges::all_of(status, [](char c) { return c >= '0' && c <= '9'; });
}

/// Returns a JSON string, or null if the text is empty.
JsonMember textMember(const QByteArray &key, const QByteArray &text)
{
    if (text.isEmpty())
        return {key, JsonMember::Type::Null, "null"};
    return {key, JsonMember::Type::String, jsonString(text), text};
}

/// Returns a number for an HTTP status, otherwise the word as a string.
JsonMember statusMember(const QByteArray &key, const QByteArray &status)
{
    if (isHttpStatus(status))
        return {key, JsonMember::Type::Number, status};
    return textMember(key, status);
}

QString timeOf(qint64 msSinceEpoch)
{
    return QString::fromLatin1(HybridTime::fromMicroseconds(msSinceEpoch * 1000).toUpdatedAt());
}

QJsonObject shownAttempt(const HookAttempt &attempt)
{
    const HookResponse &response = attempt.response;
    QJsonObject object{{u"at"_s, timeOf(response.startedAtMs)},
                       {u"duration_ms"_s, double(response.durationUs) / 1000},
                       {u"id"_s, QString::fromUtf8(attempt.id)},
                       {u"node"_s, QString::fromLatin1(attempt.node.toHex())},
                       {u"outcome"_s, QString::fromLatin1(toText(response.kind))},
                       {u"response"_s, QString::fromUtf8(response.excerpt)},
                       {u"status"_s, response.status != 0 ? QJsonValue(response.status) : QJsonValue()}};
    if (!response.reason.isEmpty())
        object[u"reason"_s] = response.reason;
    if (!attempt.application.isEmpty())
        object[u"application"_s] = QString::fromLatin1(attempt.application);
    if (attempt.isTest)
        object[u"test"_s] = true;
    return object;
}

/// Returns the text of a web-hook for GET: its stored text without secrets (shownHook()), and its delivery state.
QByteArray withState(const Record &hook, const ShownHookStates &states)
{
    QByteArray shown = shownHook(hook.body());
    const auto found = states.find(hook.path());
    if (found == states.end())
        return shown;
    const ShownHookState &state = found->second;
    auto object = parseCanonicalObject(shown, maxStoredDepth);
    if (!object)
        return shown;
    object->set({"failures", JsonMember::Type::Number, QByteArray::number(state.failures)});
    object->set(textMember("last_delivery", state.lastDelivery));
    object->set(statusMember("last_status", state.lastStatus));
    object->set(textMember("next_try", state.nextTry));
    if (state.isFailing)
        object->set({"failing", JsonMember::Type::Boolean, "true"});
    return object->print();
}

/// Returns the entity tag of a response with delivery states: "TAG+HASH". tag: the entity tag of the stored text.
/// states: of the hooks in the response; if there are none, the tag stays the same.
QByteArray entityTagWith(const QByteArray &tag, const ShownHookStates &states)
{
    if (states.empty())
        return tag;
    QCryptographicHash hash(QCryptographicHash::Sha256);
    for (const auto &[hook, state] : states) {
        for (const QByteArray &part : {hook.text(), state.lastDelivery, state.lastStatus, state.nextTry,
                                       QByteArray::number(state.failures), QByteArray::number(int(state.isFailing))}) {
            hash.addData(part);
            hash.addData("\n");
        }
    }
    return tag.chopped(1) + '+' + hash.result().toHex().first(hashDigits) + '"';
}

ShownHookStates statesOf(const std::vector<RecordPointer> &records, const ShownHookStates &states)
{
    ShownHookStates found;
    found.reservation = states.reservation;
    for (const RecordPointer &record : records) {
        if (const auto state = states.find(record->path()); state != states.end())
            found.insert(*state);
    }
    return found;
}

Response answerOne(const Store &store, const Read &read, const ShownHookStates &states)
{
    const RecordPointer record = store.find(read.path); // It may have been deleted or changed in the meantime.
    if (!record)
        return notFound(read.path);
    QByteArray tag = entityTagWith(entityTag(*record), statesOf({record}, states));
    if (auto answer = answerConditions(read.conditions, tag))
        return *std::move(answer);
    return {.body = withState(*record, states), .entityTag = std::move(tag)};
}

Response answerAll(const Store &store, const Read &read, const ShownHookStates &states)
{
    Members found = read.members(store);
    const auto own = std::make_shared<const ShownHookStates>(statesOf(found.records, states));
    found.entityTag = entityTagWith(found.entityTag, *own);
    return pageResponse(read, found, [own](const Record &hook) { return withState(hook, *own); });
}

} // namespace

Response getHooks(const Store &store, const Read &read, const ShownHookStates &states)
{
    if (!read.isSeen(store))
        return LongPolls::notSeenYet();
    if (states.refusal)
        return Response::refusal(*states.refusal);
    return read.path.isRecord() ? answerOne(store, read, states) : answerAll(store, read, states);
}

std::optional<Response> getDeliveries(const ApiCall &call)
{
    if (!call.node.store.holds(*call.resource))
        return notFound(*call.resource);
    call.node.hooks.attempts(*call.resource, call.request.reply().then([](const std::vector<HookAttempt> &attempts) {
        QByteArrayList texts;
        for (const HookAttempt &attempt : attempts)
            texts.append(toText(shownAttempt(attempt)));
        return Response{.body = toArray(texts)};
    }));
    return std::nullopt;
}

std::optional<Response> testHook(const ApiCall &call)
{
    if (!call.node.store.holds(*call.resource))
        return notFound(*call.resource);
    call.node.hooks.test(*call.resource, call.request.reply().then([](const Result<HookAttempt, Problem> &outcome) {
        return outcome ? Response{.body = toText(shownAttempt(*outcome))} : Response::refusal(outcome.error());
    }));
    return std::nullopt;
}

} // namespace nesoi
