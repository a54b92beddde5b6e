// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "status/nodechecks.h"

#include "backup/backupservice.h"
#include "gossip/secretkeyservice.h"
#include "history/historyservice.h"
#include "http/tlsserver.h"
#include "resource/token.h"
#include "storage/writer.h"

#include <algorithm>
#include <cmath>
#include <set>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr qint64 maxUncomparedMs = 60'000;
constexpr qint64 maxVoterChangeMs = 10'000;
constexpr double maxClockErrorMs = 1000;
constexpr qint64 maxTimestampLeadUs = 60'000'000;
constexpr qint64 minSpareDiskBytes = qint64(256) * 1024 * 1024; ///< Beyond the room for a copy of the data file.
constexpr qsizetype maxIssuerLength = 300; ///< The report to the leader has a limited size.
constexpr double maxStorageRatio = 0.8;

StatusEntry entryAbout(const Member &member, StatusType type)
{
    return {type, pathOfMember(member.id), {{u"address"_s, QString::fromLatin1(member.address.toText())}}};
}

/// Returns 0 if it is unknown.
qint64 uptimeMsOf(const Member &member, qint64 now)
{
    const auto ownNowMs = double(now) / 1000 + member.clockOffsetMs.value_or(0);
    return member.startedAtMs == 0 ? 0 : qint64(std::clamp(ownNowMs - double(member.startedAtMs), 0.0, 1e15));
}

bool areBackupsLate(const BackupService::Status &backups, qint64 uptimeMs)
{
    return backups.isFailing
        || backups.ageSeconds.value_or(double(uptimeMs) / 1000) > 2 * double(backups.intervalSeconds);
}

std::vector<StatusEntry> checkVoters(const ClusterView &view, qint64 now)
{
    const auto spare = std::ranges::find_if(
        view.members, [&view](const Member &member) { return member.isLive() && !view.voters.contains(member.id); });
    std::vector<StatusEntry> entries;
    for (const NodeId id : view.voters.latest()) {
        const auto voter = std::ranges::find(view.members, id, &Member::id);
        const bool isKnown = voter != view.members.end();
        const bool hasSpare = spare != view.members.end();
        if (isKnown && (voter->isLive() || !hasSpare)) // If it is absent, it is listed as dead or as having left.
            continue;
        entries.push_back(isKnown ? entryAbout(*voter, StatusType::VoterAbsent)
                                  : StatusEntry{StatusType::VoterAbsent, pathOfMember(id)});
        if (hasSpare)
            entries.back().specify(StatusSituation::SpareNode, u"spare", QString::fromLatin1(spare->address.toText()));
    }
    const VoterList &latest = view.voters.lists().back();
    const bool isStuck = view.voters.isChanging() && std::abs(now / 1000 - qint64(latest.edition)) > maxVoterChangeMs;
    if (isStuck || (view.voters.isDeclared() && latest.ids.size() < VoterList::minSize))
        entries.push_back({StatusType::VotersIncomplete,
                           "/cluster",
                           {{u"changing"_s, isStuck}},
                           0,
                           isStuck ? StatusSituation::ChangeStuck : StatusSituation::Usual});
    return entries;
}

} // namespace

QByteArray pathOfMember(NodeId id)
{
    return "/cluster/members/" + id.toHex();
}

std::vector<StatusEntry> MemberChecks::check(const ClusterView &view, qint64 now)
{
    noteLiveMembers(view);
    std::vector<StatusEntry> entries = checkVoters(view, now);
    for (StatusEntry &entry : entries) {
        if (view.isCutOff && entry.situation != StatusSituation::ChangeStuck)
            entry.situation = StatusSituation::InMinority;
    }
    std::set<QByteArray> releases;
    const bool canCompare = std::ranges::count(view.members, MemberState::Alive, &Member::state) > 1;
    for (const Member &member : view.members) {
        if (!member.isLive()) {
            entries.push_back(describeAbsence(member, view));
            continue;
        }
        if (member.state == MemberState::Suspect)
            entries.push_back(entryAbout(member, StatusType::NodeSuspect));
        else if ((member.id == view.self && view.isBehind)
                 || (canCompare && member.comparedAgoMs.value_or(uptimeMsOf(member, now)) > maxUncomparedMs))
            entries.push_back(entryAbout(member, StatusType::NodeBehind));
        if (!member.version.isEmpty())
            releases.insert(member.version);
    }
    if (view.leader == NodeId())
        entries.push_back({StatusType::NoLeader, "/cluster"});
    if (releases.size() > 1) {
        const QByteArray list = QByteArrayList(releases.begin(), releases.end()).join(", ");
        entries.push_back({StatusType::MixedReleases, "/cluster", {{u"releases"_s, QString::fromUtf8(list)}}});
    }
    return entries;
}

void MemberChecks::noteLiveMembers(const ClusterView &view)
{
    const quint64 edition = view.voters.lists().back().edition;
    std::set<NodeId> informed;
    for (const Member &member : view.members) {
        if (member.isLive() || (edition == m_edition && m_informed.contains(member.id)))
            informed.insert(informed.end(), member.id);
    }
    m_edition = edition;
    m_informed = std::move(informed);
}

StatusEntry MemberChecks::describeAbsence(const Member &member, const ClusterView &view) const
{
    StatusEntry entry
        = entryAbout(member, member.state == MemberState::Dead ? StatusType::NodeDead : StatusType::NodeLeft);
    if (view.voters.contains(member.id))
        entry.specify(StatusSituation::Voter, u"voter");
    else if (view.voters.wasEverDeclared() && !m_informed.contains(member.id))
        entry.situation = StatusSituation::MaybeFormerVoter;
    if (view.isCutOff)
        entry.situation = StatusSituation::InMinority;
    return entry;
}

std::vector<StatusEntry> checkTimestamps(const RecordPointer &latest, qint64 now)
{
    if (!latest || latest->updatedAt().toMicroseconds() <= now + maxTimestampLeadUs)
        return {};
    const QJsonObject details{{u"until"_s, QString::fromLatin1(latest->updatedAt().toUpdatedAt())},
                              {u"resource"_s, QString::fromLatin1(latest->pathText())}};
    return {{StatusType::TimestampsAhead, "/cluster", details}};
}

std::vector<StatusEntry> checkOwnNode(const OwnParts &parts, const ClusterView &view, qint64 now)
{
    const auto self = std::ranges::find(view.members, view.self, &Member::id);
    if (self == view.members.end())
        return {};
    std::vector<StatusEntry> entries;
    const auto addIf = [&](bool holds, StatusType type) {
        if (holds)
            entries.push_back(entryAbout(*self, type));
    };
    const Writer &writer = parts.writer;
    addIf(view.isCutOff, StatusType::NodeCutOff);
    if (const qint64 voters = std::ssize(view.voters.lists().front().ids); view.isCutOff && voters > 0)
        entries.back().specify(StatusSituation::VotersUnreachable, u"voters", voters);
    if (view.isCutOff && view.hasUnnamedMembers)
        entries.back().specify(StatusSituation::Upgraded, u"upgraded");
    addIf(std::abs(view.clockOffsetMs) > maxClockErrorMs, StatusType::NodeClockWrong);
    addIf(writer.storageError().has_value(), StatusType::NodeDiskFailing);
    addIf(writer.isDiskSlow(), StatusType::NodeDiskSlow);
    addIf(writer.diskFreeBytes() < writer.statistics().fileBytes + minSpareDiskBytes, StatusType::NodeDiskLow);
    const bool lacksMemory = writer.memory().isHigh();
    addIf(lacksMemory || double(parts.store.size().stored) > maxStorageRatio * double(writer.maxStorage()),
          StatusType::NodeStorageFull);
    if (lacksMemory)
        entries.back().specify(StatusSituation::MemoryLow, u"memory");
    addIf(parts.history.isDamaged(), StatusType::NodeFileDamaged);
    addIf(parts.secretKeys.lacksKeys(), StatusType::SecretsKeyMissing);
    addIf(parts.backups != nullptr && areBackupsLate(parts.backups->status(), uptimeMsOf(*self, now)),
          StatusType::BackupOld);

    if (const auto token = parts.findTokenWithoutKeys()) {
        QJsonObject &details = entries.emplace_back(entryAbout(*self, StatusType::IssuerKeysMissing)).details;
        details[u"token"] = QString::fromLatin1(QByteArray("/tokens/" + token->name));
        details[u"issuer"] = token->trust.value().issuer.left(maxIssuerLength);
    }
    if (const auto valid = parts.tls.validity()) {
        const bool hasExpired = valid->until <= now;
        StatusEntry entry
            = entryAbout(*self, hasExpired ? StatusType::CertificateExpired : StatusType::CertificateExpiring);
        entry.details[u"expires"] = QString::fromLatin1(printExpiry(valid->until));
        // A new CA needs a whole year, however young the certificate is.
        const qint64 warnsAt = valid->endsWithAuthority ? startOfExpiryWarning(0, valid->until, 365)
                                                        : startOfExpiryWarning(valid->from, valid->until);
        entry.since = hasExpired ? valid->until : warnsAt;
        if (entry.since <= now)
            entries.push_back(entry);
    }
    return entries;
}

} // namespace nesoi
