// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/clusterhandler.h"

#include "clocks.h"
#include "gossip/format1detector.h"
#include "gossip/gossipservice.h"
#include "logging.h"
#include "rest/handlers/handlers.h"
#include "rest/jsontext.h"
#include "status/statusservice.h"

#include <QHostAddress>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <atomic>
#include <cmath>
#include <set>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr double maxPhi = 300; // The maximum of PhiDetector.

/// JSON knows neither infinity nor "not a number".
double finite(double value, double max)
{
    return std::isnan(value) ? 0 : std::clamp(value, -max, max);
}

double inThousandths(double value)
{
    return std::round(value * 1000) / 1000;
}

QJsonObject identityOf(const Member &member)
{
    return {{u"address"_s, QString::fromLatin1(member.address.toText())},
            {u"generation"_s, static_cast<qint64>(member.generation)},
            {u"id"_s, QString::fromLatin1(member.id.toHex())},
            {u"version"_s, QString::fromUtf8(member.version)}};
}

QJsonObject toJson(const Member &member, qint64 behind, bool isVoter)
{
    constexpr double maxMs = 1e12;
    QJsonObject object = identityOf(member);
    object[u"behind"_s] = behind; // Compat(preview): This attribute is deprecated.
    object[u"clock_offset_ms"_s] = member.clockOffsetMs
        ? QJsonValue(inThousandths(finite(*member.clockOffsetMs, maxMs)))
        : QJsonValue(QJsonValue::Null);
    object[u"compared_s"_s] = member.comparedAgoMs ? QJsonValue(std::floor(double(*member.comparedAgoMs) / 100) / 10)
                                                   : QJsonValue(QJsonValue::Null);
    object[u"heartbeat"_s] = static_cast<qint64>(member.heartbeat);
    object[u"level"_s] = member.level;
    object[u"old_key"_s] = member.hasOldKey;
    object[u"phi"_s] = inThousandths(finite(member.phi, maxPhi));
    object[u"priority"_s] = member.priority;
    object[u"state"_s] = QString::fromLatin1(toText(member.state));
    object[u"voter"_s] = isVoter;
    return object;
}

QJsonValue toJson(const std::optional<BackupService::Status> &backups)
{
    if (!backups)
        return QJsonValue::Null;
    const std::optional<double> age = backups->ageSeconds;
    return QJsonObject{{u"age_s"_s, age ? QJsonValue(static_cast<qint64>(*age)) : QJsonValue(QJsonValue::Null)},
                       {u"every_s"_s, backups->intervalSeconds},
                       {u"failing"_s, backups->isFailing}};
}

bool mayAskToLeave(const QHostAddress &client, const QList<Network> &leaveFrom)
{
    const QList<Network> loopback{{QHostAddress(u"127.0.0.0"_s), 8}, {QHostAddress(u"::1"_s), 128}};
    return std::ranges::any_of(loopback + leaveFrom,
                               [&client](const Network &network) { return network.contains(client); });
}

std::optional<NodeId> parseMemberId(const QByteArray &text)
{
    const NodeId id{text.toULongLong(nullptr, 16)};
    return id.toHex() == text ? std::optional(id) : std::nullopt;
}

QStringList toHexTexts(const std::vector<NodeId> &ids)
{
    QStringList texts;
    for (const NodeId id : ids)
        texts.append(QString::fromLatin1(id.toHex()));
    return texts;
}

/// Returns the nodes that still count, because the change that takes their vote is not complete.
std::vector<NodeId> outgoingVotersOf(const Voters &voters)
{
    std::set<NodeId> ids;
    for (const VoterList &list : voters.lists())
        ids.insert(list.ids.begin(), list.ids.end());
    for (const NodeId id : voters.latest())
        ids.erase(id);
    return {ids.begin(), ids.end()};
}

std::optional<Response> changeVoters(const ApiCall &call, const std::vector<NodeId> &ids)
{
    const auto isForced = call.target.flag("force");
    if (!isForced)
        return Response::of(isForced.error());
    const auto respond = [ids, isForced = *isForced, client = call.client()](const std::optional<Problem> &problem) {
        if (problem)
            return Response::refusal(*problem);
        const QStringList texts = toHexTexts(ids);
        qCInfo(lcGossip, "%s has set the voters%s: %ls.", client.constData(), isForced ? " by force" : "",
               qUtf16Printable(texts.isEmpty() ? u"none"_s : texts.join(u", ")));
        return Response{.status = 202, .body = toText(QJsonObject{{u"voters"_s, QJsonArray::fromStringList(texts)}})};
    };
    call.node.gossip.declareVoters(ids, *isForced ? VoterChange::Forced : VoterChange::Agreed,
                                   call.request.reply().then(respond));
    return std::nullopt;
}

} // namespace

std::optional<Response> getCluster(const ApiCall &call)
{
    const NodeContext &node = call.node;
    const auto backups = node.backups ? std::optional(node.backups->status()) : std::nullopt;
    Response response{.body = toText(*node.gossip.view(), *node.changes, backups)};
    const quint64 revision = node.events.lastChange() + node.status->board().revision(); // Both only grow.
    response.addField("Nesoi-Revision", node.events.run() + '-' + QByteArray::number(revision));
    return response;
}

std::optional<Response> postLeave(const ApiCall &call)
{
    const QByteArray &client = call.request.client;
    if (!mayAskToLeave(QHostAddress(QString::fromLatin1(client)), call.node.leaveFrom))
        return Response::of({403, "forbidden",
                             "Only clients on loopback or in a network of --leave-from may stop this node, and "
                                 + client + " is neither: add it there, or send SIGTERM on the node's host."});
    qCInfo(lcNode, "%s has asked this node to leave.", call.client().constData());
    call.node.leave();
    return Response{.status = 202, .body = toText(QJsonObject{{u"status"_s, u"leaving"_s}})};
}

std::optional<Response> deleteMember(const ApiCall &call)
{
    const QByteArray text = call.target.path.split('/').at(3);
    const std::optional<NodeId> id = parseMemberId(text);
    const Problem unknown{404, "not-found",
                          "There is no node with this id: nesoi members --ids and GET /cluster list the known nodes."};
    if (!id)
        return Response::of(unknown);
    const auto respond = [text, unknown, client = call.client()](GossipNode::Removal removal) {
        if (removal == GossipNode::Removal::IsUnknown)
            return Response::of(unknown);
        if (removal == GossipNode::Removal::IsLive)
            return Response::of({409, "member-alive",
                                 "Node " + text
                                     + " is alive, and only dead nodes can be removed: stop it, and it leaves the "
                                       "cluster by itself. If it has just failed, repeat this in a few seconds."});
        if (removal == GossipNode::Removal::IsVoter)
            return Response::of({409, "member-votes",
                                 "Node " + text
                                     + " is a voter, and counts until its vote is handed over: start a node in its "
                                       "place, run nesoi voters set, and then remove it."});
        qCInfo(lcGossip, "%s has removed node %s.", client.constData(), text.constData());
        return Response{.status = 204};
    };
    call.node.gossip.remove(*id, call.request.reply().then(respond));
    return std::nullopt;
}

std::optional<Response> putVoters(const ApiCall &call)
{
    const QJsonObject object = QJsonDocument::fromJson(call.request.body.toByteArray()).object();
    const QJsonArray texts = object[u"voters"].toArray();
    std::vector<NodeId> ids;
    for (const QJsonValue text : texts) {
        if (const auto id = parseMemberId(text.toString().toUtf8()))
            ids.push_back(*id);
    }
    if (object.size() != 1 || ids.empty() || std::ssize(ids) != texts.size())
        return Response::of({400, "wrong-type", R"(Send {"voters": [ID, ...]}, with ids that GET /cluster lists.)"});
    return changeVoters(call, ids);
}

std::optional<Response> deleteVoters(const ApiCall &call)
{
    return changeVoters(call, {});
}

std::optional<Response> postCatchUp(const ApiCall &call)
{
    static std::atomic<MonotonicMs> nextWarning{0}; // At most one a minute, because any host can send this.
    const MonotonicMs now = monotonicMilliseconds();
    const bool isProbe = call.request.body == QByteArrayView(Format1Detector::probe);
    if (MonotonicMs due = nextWarning; !isProbe && now >= due && nextWarning.compare_exchange_strong(due, now + 60'000))
        qCWarning(lcGossip,
                  "%s has sent a request of wire format 1, which this node does not speak. Upgrade all nodes of that "
                  "format together.",
                  call.request.client.constData());
    return Response::of({400, "bad-catch-up",
                         "This request belongs to wire format 1, which this node does not speak: upgrade all nodes of "
                         "that format together."});
}

QByteArray toText(const ClusterView &view, const ChangeCounter &changes,
                  const std::optional<BackupService::Status> &backups)
{
    QJsonArray members;
    QJsonObject self;
    for (const Member &member : view.members) {
        members.append(toJson(member, changes.behind(view, member), view.voters.lists().back().contains(member.id)));
        if (member.id == view.self)
            self = identityOf(member);
    }
    const bool isLed = view.leader != NodeId();
    return toText(QJsonObject{
        {u"backup"_s, toJson(backups)},
        {u"clock_offset_ms"_s, inThousandths(view.clockOffsetMs)},
        {u"cluster"_s, QString::fromLatin1(view.cluster)},
        {u"cut_off"_s, view.isCutOff},
        {u"leader"_s, isLed ? QJsonValue(QString::fromLatin1(view.leader.toHex())) : QJsonValue(QJsonValue::Null)},
        {u"majority"_s, view.majority},
        {u"members"_s, members},
        {u"open"_s, view.isOpen},
        {u"self"_s, self},
        {u"stale"_s, view.isStale()},
        {u"voters"_s, QJsonArray::fromStringList(toHexTexts(view.voters.latest()))},
        {u"voters_changing"_s, view.areVotersChanging},
        {u"voters_outgoing"_s, QJsonArray::fromStringList(toHexTexts(outgoingVotersOf(view.voters)))}});
}

} // namespace nesoi
