// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "hooks/hookpeers.h"

#include <QJsonDocument>

#include <algorithm>
#include <array>
#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr qint64 maxPeerResponseBytes = 16 * 1024 * 1024;

std::optional<QJsonObject> parseObject(const QByteArray &text)
{
    const QJsonDocument document = QJsonDocument::fromJson(text);
    return document.isObject() ? std::optional(document.object()) : std::nullopt;
}

using ResponseKind = HookResponse::Kind;

constexpr std::array kinds{ResponseKind::Received,    ResponseKind::Refused,   ResponseKind::TimedOut,
                           ResponseKind::Unreachable, ResponseKind::TlsFailed, ResponseKind::Forbidden};

QString toHex(quint64 number)
{
    return QString::fromLatin1(NodeId{number}.toHex());
}

std::optional<quint64> readHex(const QJsonValue &value)
{
    const QString text = value.toString();
    bool isNumber = false;
    const quint64 number = text.toULongLong(&isNumber, 16);
    return isNumber && text.size() == 16 ? std::optional(number) : std::nullopt;
}

std::optional<ResourcePath> readHookPath(const QString &text)
{
    const auto path = ResourcePath::fromRecordText(text.toLatin1());
    return path && isHookKind(path->kind()) ? path : std::nullopt;
}

QByteArray bytesOf(const QJsonValue &value)
{
    return value.toString().toUtf8();
}

} // namespace

HookPeers::HookPeers(QByteArray cluster, PeerSecurity &security, QObject *parent)
    : m_cluster(std::move(cluster))
    , m_client(security, parent)
{
}

void HookPeers::send(const NetworkAddress &member, QJsonObject request, int timeoutMs, Received received)
{
    request.insert(u"cluster"_s, QString::fromLatin1(m_cluster));
    m_client.send({.member = member,
                   .path = "/cluster/hooks",
                   .content = toText(request),
                   .timeoutMs = timeoutMs,
                   .maxResponseBytes = maxPeerResponseBytes},
                  [received = std::move(received)](const Result<QByteArray, QString> &response) {
                      received(response ? parseObject(*response) : std::nullopt);
                  });
}

std::optional<QJsonObject> HookPeers::parse(const QByteArray &request) const
{
    auto json = parseObject(request);
    if (json && json->value("cluster"_L1).toString() != QLatin1StringView(m_cluster))
        return std::nullopt;
    return json;
}

QByteArray HookPeers::toText(const QJsonObject &response)
{
    return QJsonDocument(response).toJson(QJsonDocument::Compact);
}

QJsonObject toJson(const Checkpoint &checkpoint)
{
    return {{u"hook"_s, QString::fromLatin1(checkpoint.hook.text())},
            {u"registered_at"_s, toHex(checkpoint.registration.time.ticks)},
            {u"registered_by"_s, toHex(checkpoint.registration.author.value)},
            {u"state"_s, toHex(checkpoint.state)},
            {u"accepted"_s, checkpoint.isAccepted},
            {u"given_up"_s, checkpoint.isGivenUp},
            {u"pending_ms"_s, checkpoint.pendingMs},
            {u"time"_s, toHex(checkpoint.time.ticks)},
            {u"leader"_s, toHex(checkpoint.leader.value)},
            {u"others"_s, QString::fromLatin1(toText(checkpoint.others))}};
}

std::optional<Checkpoint> parseCheckpoint(const QJsonObject &json)
{
    const auto hook = parseSubscription(json["hook"_L1].toString().toLatin1());
    const auto registeredAt = readHex(json["registered_at"_L1]);
    const auto registeredBy = readHex(json["registered_by"_L1]);
    const auto state = readHex(json["state"_L1]);
    const auto time = readHex(json["time"_L1]);
    const auto leader = readHex(json["leader"_L1]);
    const auto others = parseLeaderTimes(json["others"_L1].toString().toLatin1());
    if (!hook || !registeredAt || !registeredBy || !state || !time || *time > HybridTime::max.ticks || !leader
        || !others)
        return std::nullopt;
    return Checkpoint{.hook = *hook,
                      .registration = {{*registeredAt}, {*registeredBy}},
                      .state = *state,
                      .isAccepted = json["accepted"_L1].toBool(),
                      .isGivenUp = json["given_up"_L1].toBool(),
                      .pendingMs = json["pending_ms"_L1].toInteger(),
                      .time = {*time},
                      .leader = {*leader},
                      .others = *others};
}

QJsonObject toJson(const ShownHookStates &states)
{
    QJsonObject json;
    for (const auto &[hook, state] : states) {
        json.insert(QString::fromLatin1(hook.text()),
                    QJsonObject{{u"last_delivery"_s, QString::fromLatin1(state.lastDelivery)},
                                {u"last_status"_s, QString::fromLatin1(state.lastStatus)},
                                {u"failures"_s, state.failures},
                                {u"next_try"_s, QString::fromLatin1(state.nextTry)},
                                {u"failing"_s, state.isFailing}});
    }
    return json;
}

ShownHookStates parseStates(const QJsonObject &json)
{
    ShownHookStates states;
    for (auto entry = json.begin(); entry != json.end(); ++entry) {
        const QJsonObject state = entry->toObject();
        if (const auto hook = readHookPath(entry.key()))
            states[*hook] = {.lastDelivery = bytesOf(state["last_delivery"_L1]),
                             .lastStatus = bytesOf(state["last_status"_L1]),
                             .failures = state["failures"_L1].toInt(),
                             .nextTry = bytesOf(state["next_try"_L1]),
                             .isFailing = state["failing"_L1].toBool()};
    }
    return states;
}

QJsonObject toJson(const HookAttempt &attempt)
{
    return {{u"id"_s, QString::fromLatin1(attempt.id)},
            {u"node"_s, toHex(attempt.node.value)},
            {u"test"_s, attempt.isTest},
            {u"application"_s, QString::fromLatin1(attempt.application)},
            {u"kind"_s, QString::fromLatin1(toText(attempt.response.kind))},
            {u"status"_s, attempt.response.status},
            {u"excerpt"_s, QString::fromLatin1(attempt.response.excerpt.toBase64())},
            {u"reason"_s, attempt.response.reason},
            {u"started_ms"_s, attempt.response.startedAtMs},
            {u"duration_us"_s, attempt.response.durationUs}};
}

std::optional<HookAttempt> parseAttempt(const QJsonObject &json)
{
    const auto node = readHex(json["node"_L1]);
    const QByteArray kindText = json["kind"_L1].toString().toLatin1();
    const auto kind = std::ranges::find(kinds, QByteArrayView(kindText), [](ResponseKind one) { return toText(one); });
    if (!node || kind == kinds.end())
        return std::nullopt;
    HookAttempt attempt{
        .id = bytesOf(json["id"_L1]), .node = {*node}, .isTest = json["test"_L1].toBool(), .response = {}};
    attempt.application = bytesOf(json["application"_L1]);
    attempt.response = {.kind = *kind,
                        .status = json["status"_L1].toInt(),
                        .excerpt = QByteArray::fromBase64(bytesOf(json["excerpt"_L1])).left(HookResponse::maxExcerpt),
                        .reason = json["reason"_L1].toString(),
                        .startedAtMs = json["started_ms"_L1].toInteger(),
                        .durationUs = json["duration_us"_L1].toInteger()};
    return attempt;
}

} // namespace nesoi
