// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/transport/clusterparser.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

MemberStatus::State stateOf(const QString &text)
{
    using State = MemberStatus::State;
    if (text == "alive"_L1)
        return State::Alive;
    if (text == "suspect"_L1)
        return State::Suspect;
    return text == "left"_L1 ? State::Left : State::Dead;
}

MemberStatus parseMember(const QJsonObject &object)
{
    MemberStatus member;
    member.id = object.value("id"_L1).toString().toLatin1();
    member.address = object.value("address"_L1).toString();
    member.state = stateOf(object.value("state"_L1).toString());
    member.phi = object.value("phi"_L1).toDouble();
    if (const QJsonValue compared = object.value("compared_s"_L1); compared.isDouble())
        member.comparedAgoS = compared.toDouble();
    if (const QJsonValue offset = object.value("clock_offset_ms"_L1); offset.isDouble())
        member.clockOffsetMs = offset.toDouble();
    member.heartbeat = object.value("heartbeat"_L1).toInteger();
    member.generation = object.value("generation"_L1).toInteger();
    member.priority = object.value("priority"_L1).toInt();
    member.version = object.value("version"_L1).toString();
    member.level = object.value("level"_L1).toInt();
    return member;
}

QList<QByteArray> parseMemberIds(const QJsonValue &array)
{
    QList<QByteArray> ids;
    for (const QString &id : array.toVariant().toStringList())
        ids << id.toLatin1();
    return ids;
}

} // namespace

std::optional<ClusterStatus> parseClusterStatus(const QByteArray &json)
{
    const QJsonObject object = QJsonDocument::fromJson(json).object();
    const QByteArray self = object.value("self"_L1).toObject().value("id"_L1).toString().toLatin1();
    if (self.isEmpty() || !object.value("members"_L1).isArray())
        return std::nullopt;
    ClusterStatus status{object.value("cluster"_L1).toString(), self, object.value("leader"_L1).toString().toLatin1()};
    status.isCutOff = object.value("cut_off"_L1).toBool();
    if (status.isCutOff)
        status.leader.clear(); // The majority may have another one.
    const QJsonArray members = object.value("members"_L1).toArray();
    for (const auto &value : members) {
        MemberStatus member = parseMember(value.toObject());
        if (status.isCutOff && member.isAlive())
            member.state = MemberStatus::State::InMinority;
        if (!member.id.isEmpty())
            status.members.append(std::move(member));
    }
    status.isOpen = object.value("open"_L1).toBool();
    status.isStale = object.value("stale"_L1).toBool();
    if (object.contains("voters"_L1))
        status.voters = parseMemberIds(object.value("voters"_L1));
    status.outgoingVoters = parseMemberIds(object.value("voters_outgoing"_L1));
    status.areVotersChanging = object.value("voters_changing"_L1).toBool();
    std::ranges::sort(status.members, {}, &MemberStatus::id);
    return status;
}

} // namespace nesoi
