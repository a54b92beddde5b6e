// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/hookhandler.h"

#include "hooks/hookservice.h"
#include "resource/canonicaljson.h"
#include "resource/hookregistration.h"
#include "rest/handlers/collectionhandler.h"
#include "rest/handlers/recordhandler.h"
#include "rest/jsontext.h"
#include "store/hybridclock.h"

#include <QCryptographicHash>
#include <QHttpServerRequest>
#include <QJsonObject>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

using Kind = ResourcePath::Kind;

Response answerOne(const Store &store, const Read &read, const ShownHookStates &states)
{
    const RecordPointer record = store.find(read.path); // It may have been deleted or changed in the meantime.
    if (!record)
        return notFound(read.path);
    const auto state = states.find(read.path);
    const bool isStated = state != states.end();
    QByteArray tag = entityTagWith(entityTag(*record), isStated ? ShownHookStates{*state} : ShownHookStates());
    if (auto answer = answerConditions(read.conditions, tag))
        return *std::move(answer);
    return {.body = isStated ? toText(record->body(), state->second) : shownHook(record->body()),
            .entityTag = std::move(tag)};
}

ShownHookStates statesOf(const std::vector<RecordPointer> &records, const ShownHookStates &states)
{
    ShownHookStates found;
    for (const RecordPointer &record : records) {
        if (const auto state = states.find(record->path()); state != states.end())
            found.insert(*state);
    }
    return found;
}

/// Returns the records of a collection with the texts that clients see.
std::vector<RecordPointer> shown(const std::vector<RecordPointer> &records, const ShownHookStates &states)
{
    std::vector<RecordPointer> result;
    result.reserve(records.size());
    for (const RecordPointer &record : records) {
        const auto state = states.find(record->path());
        result.emplace_back(
            record->copy(state != states.end() ? toText(record->body(), state->second) : shownHook(record->body())));
    }
    return result;
}

Response answerAll(const Store &store, const Read &read, const ShownHookStates &states)
{
    const Members found = read.members(store);
    QByteArray tag = entityTagWith(found.entityTag, statesOf(found.records, states));
    Response response;
    if (auto answer = answerConditions(read.conditions, tag))
        response = *std::move(answer);
    else
        response = {.body = printRecords(read.path, shown(found.records, states)), .entityTag = std::move(tag)};
    if (found.more)
        addNextLink(response, read, read.path.keyOf(found.records.back()->pathText()));
    return response;
}

Response answerOutcome(const Result<HookAttempt, Problem> &outcome)
{
    if (!outcome)
        return Response::refusal(outcome.error());
    return {.body = toText(*outcome)};
}

// ---- The texts of web-hooks and attempts

constexpr int deepest = 1000; ///< Stored texts were accepted with this depth at most (--max-depth).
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
    if (attempt.isTest)
        object[u"test"_s] = true;
    return object;
}

} // namespace

HookHandler::HookHandler(const NodeContext &node, HttpWorker &worker, std::shared_ptr<WorkerInbox> inbox)
    : m_node(node)
    , m_worker(worker)
    , m_inbox(std::move(inbox))
{
}

std::optional<Response> HookHandler::answerWithoutStates(const Read &read) const
{
    return m_node.store.holds(read.path) ? std::nullopt : std::optional(answer(read, {}));
}

Response HookHandler::answer(const Read &read, const ShownHookStates &states) const
{
    return read.path.kind() == Kind::Hook ? answerOne(m_node.store, read, states)
                                          : answerAll(m_node.store, read, states);
}

void HookHandler::requestStates(const HookSelection &hooks, std::function<void(const ShownHookStates &)> received) const
{
    m_node.hooks.states(hooks, [inbox = m_inbox, received = std::move(received)](ShownHookStates &&states) {
        inbox->put([received, states = std::move(states)] { received(states); });
    });
}

std::optional<Response> HookHandler::deliveries(const ResourcePath &hook, const Request &request,
                                                const QByteArray &fields) const
{
    if (!m_node.store.holds(hook))
        return notFound(hook);
    const auto answer = [this, token = request.token, fields](const std::vector<HookAttempt> &attempts) {
        m_worker.answer(token, {.body = toText(attempts), .fields = fields});
    };
    m_node.hooks.attempts(hook, [inbox = m_inbox, answer](std::vector<HookAttempt> &&attempts) {
        inbox->put([answer, attempts = std::move(attempts)] { answer(attempts); });
    });
    return std::nullopt;
}

std::optional<Response> HookHandler::test(const ResourcePath &hook, const Request &request) const
{
    if (!m_node.store.holds(hook))
        return notFound(hook);
    const auto answer = [this, token = request.token](const Result<HookAttempt, Problem> &outcome) {
        m_worker.answer(token, answerOutcome(outcome));
    };
    m_node.hooks.test(hook, [inbox = m_inbox, answer](Result<HookAttempt, Problem> &&outcome) {
        inbox->put([answer, outcome = std::move(outcome)] { answer(outcome); });
    });
    return std::nullopt;
}

// ---- The texts of web-hooks and attempts

QByteArray toText(QByteArrayView hook, const ShownHookState &state)
{
    QByteArray shown = shownHook(hook);
    auto object = parseCanonicalObject(shown, deepest);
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

QByteArray toText(const HookAttempt &attempt)
{
    return toText(shownAttempt(attempt));
}

QByteArray toText(const std::vector<HookAttempt> &attempts)
{
    QByteArrayList texts;
    for (const HookAttempt &attempt : attempts)
        texts.append(toText(attempt));
    return toArray(texts);
}

} // namespace nesoi
