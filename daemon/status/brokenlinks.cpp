// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "status/brokenlinks.h"

#include "clocks.h"

#include <QJsonArray>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr MonotonicMs minLinkSilenceMs = 10'000;
constexpr quint64 minLinkSilenceRounds = 20;
constexpr quint64 maxUnansweredTurns = 6; ///< A node gossips with one live member in each round, in turn.
constexpr qsizetype maxNamedLinks = 10;

} // namespace

void LinkWatch::update(const ClusterView &view, const std::set<NodeId> &withoutReports)
{
    const Member *self = findMemberIn(view, view.self);
    const Moment now{monotonicMilliseconds(), self != nullptr ? self->heartbeat : 0};
    const auto isLongAgo = [&now](const Moment &moment, quint64 rounds) {
        return now.time >= moment.time + minLinkSilenceMs && now.round >= moment.round + rounds;
    };
    const auto live = quint64(std::ranges::count_if(view.members, &Member::isLive));
    const quint64 roundsWithoutDatagram = std::max(minLinkSilenceRounds, maxUnansweredTurns * live);
    std::map<NodeId, Contact> contacts;
    m_unreached.clear();
    for (const Member &member : view.members) {
        if (&member == self || !member.isLive() || member.address.port == 0)
            continue;
        Contact &contact = contacts[member.id];
        const auto known = m_contacts.find(member.id);
        contact = known != m_contacts.end() ? known->second : Contact{now, now};
        if (!withoutReports.contains(member.id))
            contact.byReport = now;
        if (member.respondedAt > contact.byDatagram.time)
            contact.byDatagram = {member.respondedAt, now.round};
        if (isLongAgo(contact.byReport, minLinkSilenceRounds) || isLongAgo(contact.byDatagram, roundsWithoutDatagram))
            m_unreached.push_back(member.id);
    }
    m_contacts = std::move(contacts);
}

std::vector<StatusEntry> checkLinks(const ClusterView &view, const NodePairs &broken)
{
    std::set<std::pair<QByteArray, QByteArray>> pairs;
    for (const auto &[first, second] : broken) {
        const Member *one = findMemberIn(view, first);
        const Member *other = findMemberIn(view, second);
        if (one != nullptr && other != nullptr && one->isLive() && other->isLive())
            pairs.emplace(std::minmax({one->address.toText(), other->address.toText()}, std::less()));
    }
    if (pairs.empty())
        return {};
    QJsonArray links;
    for (auto pair = pairs.begin(); pair != pairs.end() && links.size() < maxNamedLinks; ++pair)
        links.append(QJsonArray{QString::fromLatin1(pair->first), QString::fromLatin1(pair->second)});
    return {{StatusType::LinkBroken, "/cluster", {{u"links"_s, links}, {u"count"_s, qint64(pairs.size())}}}};
}

const Member *findMemberIn(const ClusterView &view, NodeId id)
{
    const auto member = std::ranges::lower_bound(view.members, id, {}, &Member::id);
    return member != view.members.end() && member->id == id ? &*member : nullptr;
}

} // namespace nesoi
