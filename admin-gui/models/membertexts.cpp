// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "models/membertexts.h"

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

QString MemberTexts::state(MemberStatus::State state)
{
    switch (state) {
    case MemberStatus::State::Alive:
        //: State of a member of the cluster
        return tr("alive");
    case MemberStatus::State::Suspect:
        //: State of a member of the cluster: it has sent nothing for longer than usual
        return tr("suspect");
    case MemberStatus::State::Dead:
        //: State of a member of the cluster
        return tr("dead");
    case MemberStatus::State::Left:
        //: State of a member of the cluster: it has shut down and left the cluster
        return tr("left");
    case MemberStatus::State::InMinority:
        //: State of a member of the cluster: it reaches no majority of the members
        return tr("in a minority");
    case MemberStatus::State::CutOff:
        //: State of a member of the cluster: it responds to the console, but reaches no majority of the members
        return tr("running, but cut off");
    case MemberStatus::State::OutOfReach:
        //: State of a member of the cluster: it responds to the console, but not to the connected node
        return tr("running, but out of reach");
    }
    return {};
}

QString MemberTexts::leader()
{
    //: Mark of the leader of the cluster
    return tr("leader");
}

QString MemberTexts::entry()
{
    //: Mark of the member to which this program is connected
    return tr("connected here");
}

QString MemberTexts::vote(const MemberStatus &member, const ClusterStatus &cluster)
{
    if (cluster.voters && cluster.voters->contains(member.id))
        //: Mark of a node that counts towards the majority
        return tr("voter");
    //: Mark of a node that counts towards the majority until the change of the voters is complete
    return cluster.outgoingVoters.contains(member.id) ? tr("outgoing voter") : QString();
}

QString MemberTexts::voters(const ClusterStatus &cluster)
{
    if (cluster.areVotersChanging)
        return tr("The last change of the voters is not complete. Keep the former voters running.");
    if (!cluster.voters)
        return {};
    if (cluster.voters->isEmpty())
        return tr("No voters are declared, so all nodes that have not left count towards the majority.");
    const auto live = std::ranges::count_if(cluster.members, [&cluster](const MemberStatus &member) {
        return member.isLive() && cluster.voters->contains(member.id);
    });
    //: %1 to %3 are numbers of nodes.
    return tr("Live voters: %L1 of %L2. A majority needs %L3.")
        .arg(live)
        .arg(cluster.voters->size())
        .arg(cluster.voters->size() / 2 + 1);
}

QStringList MemberTexts::roles(const MemberStatus &member, const ClusterStatus &cluster)
{
    QStringList words;
    if (member.id == cluster.leader)
        words << leader();
    if (const QString text = vote(member, cluster); !text.isEmpty())
        words << text;
    if (member.id == cluster.self)
        words << entry();
    return words;
}

QString MemberTexts::freshness(const MemberStatus &member, Comparison comparison, const QLocale &locale)
{
    switch (comparison) {
    case Comparison::Old:
        //: Of a member of the cluster: it may lack changes since then; %1 is a number of seconds. Must be as short as
        //: possible.
        return tr("lags by %1 s").arg(locale.toString(*member.comparedAgoS, 'f', 0));
    case Comparison::Unknown:
        //: Of a member of the cluster: it is not known whether it has all changes. Must be as short as possible.
        return tr("lag unknown");
    case Comparison::NotNeeded:
        if (!member.isLive())
            return {};
        break;
    case Comparison::Recent:
        break;
    }
    //: Of a member of the cluster: it has all changes. Must be as short as possible.
    return tr("up to date");
}

QString MemberTexts::age(std::chrono::seconds age)
{
    using namespace std::chrono;
    if (age < minutes(2))
        return tr("%Ln second(s)", nullptr, static_cast<int>(age.count()));
    if (age < hours(2))
        return tr("%Ln minute(s)", nullptr, static_cast<int>(duration_cast<minutes>(age).count()));
    if (age < days(2))
        return tr("%Ln hour(s)", nullptr, static_cast<int>(duration_cast<hours>(age).count()));
    return tr("%Ln day(s)", nullptr, static_cast<int>(duration_cast<days>(age).count()));
}

QString MemberTexts::isolated(const QString &address)
{
    return u"\u2066"_s + address + u"\u2069"_s; // LEFT-TO-RIGHT ISOLATE … POP DIRECTIONAL ISOLATE
}

QString MemberTexts::sentence(const MemberStatus &member, const ClusterStatus &cluster, const QLocale &locale)
{
    QStringList words = QStringList{state(member.state)} + roles(member, cluster);
    if (cluster.mayLag(member))
        words << freshness(member, cluster.comparisonOf(member), locale);
    return isolated(member.address) + u": "_s + words.join(u", "_s);
}

} // namespace nesoi
