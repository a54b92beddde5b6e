// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/secretkeyservice.h"
#include "rest/jsontext.h"
#include "rest/transfer/transfers.h"
#include "secrets/secretversion.h"

#include <QJsonArray>
#include <QJsonObject>

#include <algorithm>
#include <chrono>
#include <future>
#include <set>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

QJsonObject describeMemberKeys(const MemberKeys &one)
{
    QJsonArray keys;
    for (const QByteArray &key : one.keys.value_or(QByteArrayList()))
        keys.append(QString::fromLatin1(key));
    return {{u"address"_s, QString::fromLatin1(one.member.address.toText())},
            {u"error"_s, one.error.isEmpty() ? QJsonValue() : QJsonValue(QString::fromLatin1(one.error))},
            {u"id"_s, QString::fromLatin1(one.member.id.toHex())},
            {u"keys"_s, one.keys ? QJsonValue(keys) : QJsonValue()},
            {u"state"_s, QString::fromLatin1(toText(one.member.state))}};
}

Response describeSecretKeys(const std::vector<MemberKeys> &survey)
{
    bool isComplete = true;
    std::map<QByteArray, qint64> versions;
    std::set<QByteArray> encrypting;
    QJsonArray members;
    for (const MemberKeys &one : survey) {
        members.append(describeMemberKeys(one));
        isComplete = isComplete && one.error.isEmpty();
        for (const auto &[key, count] : one.versions)
            versions[key] = std::max(versions[key], count);
        for (const QByteArray &key : one.keys.value_or(QByteArrayList()))
            versions.try_emplace(key);
        if (one.keys && !one.keys->isEmpty())
            encrypting.insert(one.keys->first());
    }
    QJsonArray keys;
    for (const auto &[key, count] : versions) {
        const QString state = encrypting.contains(key) ? u"encrypting"_s
            : count > 0                                ? u"needed"_s
            : isComplete                               ? u"unused"_s
                                                       : u"unknown"_s;
        keys.append(QJsonObject{{u"id"_s, QString::fromLatin1(key)}, {u"state"_s, state}, {u"versions"_s, count}});
    }
    return {.body = toText(QJsonObject{{u"complete"_s, isComplete}, {u"keys"_s, keys}, {u"members"_s, members}})};
}

/// Refuses a key with which another member does not encrypt: that one may lack it, or this node may have the old file.
std::optional<Problem> checkFirstKeyOfMembers(const NodeContext &node, const QByteArray &key, Pass &pass)
{
    const auto promise = std::make_shared<std::promise<std::vector<MemberKeys>>>();
    auto survey = promise->get_future();
    node.secretKeyService->survey([promise](std::vector<MemberKeys> all) { promise->set_value(std::move(all)); });
    while (survey.wait_for(std::chrono::milliseconds(50)) != std::future_status::ready) {
        if (auto problem = pass.checkCancelled()) // The main thread may be waiting for this one.
            return problem;
    }
    for (const MemberKeys &one : survey.get()) {
        const QByteArray name = "Node " + one.member.address.toText();
        if (!one.keys && !one.error.isEmpty())
            pass.warn("unconfirmed-key", name + ' ' + one.error + ": make sure that it has the key " + key + '.');
        if (one.keys && !one.keys->isEmpty() && one.keys->first() != key)
            return Problem{409, "secret-keys-differ",
                           name + " encrypts with the key " + one.keys->first() + ", and this node with " + key
                               + ": put the new key at the top of each node's secrets key file, and repeat this."};
    }
    return std::nullopt;
}

std::optional<Problem> reencryptAllSecrets(const NodeContext &node, const SecretKeys &keys, Pass &pass)
{
    const QByteArray &key = keys.ids().first();
    if (auto problem = checkFirstKeyOfMembers(node, key, pass))
        return problem;
    const NodeId author = randomNodeId();
    const std::vector<RecordPointer> records = node.store.liveRecords(ResourceKind::SecretVersion);
    qint64 done = 0;
    for (const RecordPointer &record : records) {
        auto problem = pass.advance(++done, std::ssize(records));
        if (!problem && SecretVersion::of(record).key != key) {
            const auto replacement = reencryptSecret(keys, record, author);
            problem = pass.list(record->pathText(), replacement ? "reencrypted" : "unreadable");
            if (!problem && replacement)
                problem = pass.merge(*replacement);
        }
        if (problem)
            return problem;
    }
    return std::nullopt;
}

} // namespace

std::optional<Response> getSecretKeys(const ApiCall &call)
{
    call.node.secretKeyService->survey(call.request.reply().then(describeSecretKeys));
    return std::nullopt;
}

/// Runs like a restore, because it may take long and writes records with their own versions.
std::optional<Response> postReencryption(const ApiCall &call)
{
    const auto keys = call.node.secretKeys.get();
    if (keys->isEmpty())
        return Response::of({503, "no-secrets-key",
                             "This node has no secrets key: ask another node, or start it with --secrets-key-file."});
    const auto read = [&node = call.node, keys](Spool &, Pass &pass) { return reencryptAllSecrets(node, *keys, pass); };
    return call.worker.transfers.begin(call, PendingWrite::Way::Restore, read);
}

} // namespace nesoi
