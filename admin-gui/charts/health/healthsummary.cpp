// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "healthsummary.h"

#include "charts/health/nodehints.h"
#include "charts/membertexts.h"
#include "models/agetext.h"

#include <QLocale>

#include <algorithm>
#include <cmath>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

using Severity = HealthIssue::Severity;
using Page = HealthIssue::Page;

QStringList addresses(const QList<MemberStatus> &members)
{
    QStringList list;
    for (const MemberStatus &member : members.first(std::min(members.size(), HealthSummary::maxPerKind)))
        list << MemberTexts::isolated(member.address);
    return list;
}

/// Adds one entry per member, or a single entry for all if there are many.
template <typename One, typename All>
void addMembers(QList<HealthIssue> &list, Severity severity, const QList<MemberStatus> &members, One one, All all)
{
    if (members.size() > HealthSummary::maxPerKind) {
        list << HealthIssue{severity, all(static_cast<int>(members.size()), addresses(members).join(u", "_s) + u"…"_s),
                            Page::Members};
        return;
    }
    for (const MemberStatus &member : members)
        list << HealthIssue{severity, one(member), Page::Members, member.id};
}

template <typename Condition>
QList<MemberStatus> membersThat(const ClusterStatus &cluster, Condition condition)
{
    QList<MemberStatus> members;
    std::copy_if(cluster.members.begin(), cluster.members.end(), std::back_inserter(members), condition);
    return members;
}

} // namespace

QString HealthSummary::noIssuesText()
{
    return tr("All is well.");
}

void HealthSummary::addFromMetrics(QList<HealthIssue> &list, const HealthFacts &facts)
{
    const auto shown = [](const MemberStatus &member) { return MemberTexts::isolated(member.address); };
    const auto liveWith = [&](bool (*condition)(const NodeMetrics &)) {
        return membersThat(*facts.cluster, [&](const MemberStatus &member) {
            return member.isLive() && condition(facts.metrics.value(member.id));
        });
    };
    addMembers(
        list, Severity::Critical, liveWith([](const NodeMetrics &node) { return !node.isStorageReady; }),
        [&](const MemberStatus &member) {
            return tr("%1 cannot write to its disk. See its log.", "a member").arg(shown(member));
        },
        [](int count, const QString &names) {
            //: %1 is a list of the first members
            return tr("%n node(s) cannot write to their disks: %1", nullptr, count).arg(names);
        });
    addMembers(
        list, Severity::Critical, liveWith([](const NodeMetrics &node) { return node.isCutOff; }),
        [&](const MemberStatus &member) {
            return tr("%1 is cut off from the majority of the nodes. Its data may be out of date.", "a member")
                .arg(shown(member));
        },
        [](int count, const QString &names) {
            //: %1 is a list of the first members
            return tr("%Ln node(s) are cut off from the majority: %1", nullptr, count).arg(names);
        });
    // All members store the same data, so one entry is enough.
    const auto fullest
        = std::max_element(facts.metrics.begin(), facts.metrics.end(),
                           [](const NodeMetrics &a, const NodeMetrics &b) { return a.storageUsed < b.storageUsed; });
    if (fullest != facts.metrics.end() && fullest->storageUsed > NodeHints::maxStorageUsed) {
        //: %1: a number. --max-storage is an option of the node.
        const QString text = tr("%1 % of --max-storage is used. Writes that exceed the limit are refused.");
        list << HealthIssue{Severity::Warning, text.arg(QLocale().toString(fullest->storageUsed * 100, 'f', 0)),
                            Page::Members, fullest.key()};
    }
    addMembers(
        list, Severity::Warning,
        liveWith([](const NodeMetrics &node) { return node.backupAgeS > 2 * node.backupIntervalS; }),
        [&](const MemberStatus &member) {
            const double age = facts.metrics.value(member.id).backupAgeS;
            const qint64 now = nowMicroseconds();
            return age * 1e6 > static_cast<double>(now)
                ? tr("%1 has not finished any backup. See its log.", "a member").arg(shown(member))
                //: %1 is a member, %2 a date or an age such as "14 h ago"
                : tr("The last backup of %1 is old (%2). See its log.")
                      .arg(shown(member), ageText(now - static_cast<qint64>(age * 1e6), now));
        },
        [](int count, const QString &names) {
            //: %1 is a list of the first members
            return tr("%Ln node(s) have no recent backup: %1", nullptr, count).arg(names);
        });
}

void HealthSummary::addVersions(QList<HealthIssue> &list, const ClusterStatus &cluster)
{
    QStringList versions;
    for (const MemberStatus &member : cluster.members) {
        if (member.isLive() && !member.version.isEmpty() && !versions.contains(member.version))
            versions << member.version;
    }
    versions.sort();
    if (versions.size() > 1) {
        //: %1 is a list of software versions
        list << HealthIssue{Severity::Warning,
                            tr("The nodes run different releases: %1. Finish the upgrade.").arg(versions.join(u", "_s)),
                            Page::Members};
    }
}

QList<HealthIssue> HealthSummary::of(const HealthFacts &facts)
{
    if (!facts.connected && facts.needsToken)
        return {{Severity::Critical, tr("The cluster needs a valid token. Sign in."), Page::SignIn}};
    if (!facts.connected)
        return {{Severity::Critical, tr("Cannot reach any node. The console keeps trying."), Page::Connection}};

    QList<HealthIssue> list;
    if (facts.cluster) {
        const ClusterStatus &cluster = *facts.cluster;
        const auto shown = [](const MemberStatus &member) { return MemberTexts::isolated(member.address); };
        if (cluster.leader.isEmpty()) {
            list << HealthIssue{Severity::Critical,
                                tr("The nodes have not agreed on a leader. Until they do, web-hooks are not called."),
                                Page::Members};
        }
        addMembers(
            list, Severity::Critical,
            membersThat(cluster, [](const auto &member) { return member.state == MemberStatus::State::Dead; }),
            [&](const MemberStatus &member) { return tr("%1 is dead.", "a member").arg(shown(member)); },
            //: %1 is a list of the first members
            [](int count, const QString &names) { return tr("%Ln node(s) are dead: %1", nullptr, count).arg(names); });
        addFromMetrics(list, facts);
        addVersions(list, cluster);
        addMembers(
            list, Severity::Warning,
            membersThat(cluster, [](const auto &member) { return member.state == MemberStatus::State::Suspect; }),
            [&](const MemberStatus &member) {
                return tr("%1 is suspect: it has been silent for longer than usual.", "a member").arg(shown(member));
            },
            [](int count, const QString &names) {
                //: %1 is a list of the first members
                return tr("%Ln node(s) are suspect, because they have been silent for longer than usual: %1", nullptr,
                          count)
                    .arg(names);
            });
        addMembers(
            list, Severity::Warning,
            membersThat(cluster,
                        [](const auto &member) {
                            return member.isLive() && std::abs(member.clockOffsetMs.value_or(0)) > clockToleranceMs;
                        }),
            [&](const MemberStatus &member) {
                const QString away = QLocale().toString(std::abs(*member.clockOffsetMs) / 1000, 'f', 1);
                return *member.clockOffsetMs > 0
                    //: %1 is a member, %2 a number of seconds
                    ? tr("The clock of %1 is %2 s fast.").arg(shown(member), away)
                    //: %1 is a member, %2 a number of seconds
                    : tr("The clock of %1 is %2 s slow.").arg(shown(member), away);
            },
            [](int count, const QString &names) {
                //: %1 is a list of the first members
                return tr("The clocks of %Ln node(s) are off by more than a second: %1", nullptr, count).arg(names);
            });
        addMembers(
            list, Severity::Warning,
            membersThat(cluster, [&](const auto &member) { return cluster.comparisonOf(member) == Comparison::Old; }),
            [&](const MemberStatus &member) {
                //: %1 is a member of the cluster, %2 a number of seconds
                return tr("%1 is lagging: its last comparison with another node began %2 s ago.")
                    .arg(shown(member), QLocale().toString(*member.comparedAgoS, 'f', 0));
            },
            [](int count, const QString &names) {
                //: %1 is a list of the first members
                return tr("%Ln node(s) are lagging, and last compared their data more than a minute ago: %1", nullptr,
                          count)
                    .arg(names);
            });
        addMembers(
            list, Severity::Warning,
            membersThat(cluster,
                        [&](const auto &member) { return cluster.comparisonOf(member) == Comparison::Unknown; }),
            [&](const MemberStatus &member) {
                //: %1 is a member of the cluster
                return tr("It is unknown whether %1 is up to date: it has not finished a comparison with another node "
                          "since it started.")
                    .arg(shown(member));
            },
            [](int count, const QString &names) {
                //: %1 is a list of the first members
                return tr("It is unknown whether %Ln node(s) are up to date: %1", nullptr, count).arg(names);
            });
    }
    if (facts.isOpenToOthers) {
        list << HealthIssue{Severity::Warning,
                            tr("The cluster is open: anyone who can reach a node can read and change everything."),
                            Page::Tokens};
    }
    if (facts.isIncomplete) {
        list << HealthIssue{Severity::Warning,
                            tr("Your token does not have permission to read everything, so some problems may not be "
                               "shown. Use another token."),
                            Page::SignIn};
    }
    if (facts.failingHooks > 0) {
        list << HealthIssue{Severity::Warning,
                            tr("%Ln web-hook(s) are failing: their receivers do not accept notifications.", nullptr,
                               facts.failingHooks),
                            Page::WebHooks};
    }
    if (facts.expiredHosts > 0) {
        list << HealthIssue{Severity::Warning,
                            tr("%Ln host(s) expired: they missed their heartbeats.", nullptr, facts.expiredHosts),
                            Page::Services};
    }
    std::stable_sort(list.begin(), list.end(),
                     [](const HealthIssue &a, const HealthIssue &b) { return a.severity > b.severity; });
    return list;
}

} // namespace nesoi
