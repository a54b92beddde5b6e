// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "status/suspects.h"

#include "resource/policy.h"
#include "rollout/records/recordmembers.h"
#include "status/statusentry.h"
#include "store/recordfields.h"
#include "store/version.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace nesoi
{

RecordPointer laterSuspect(const RecordPointer &suspect, const RecordPointer &change, qint64 failedAt)
{
    constexpr qint64 justBeforeUs = 300'000'000;
    if (!change || change->replaces == HybridTime() || (suspect && change->time <= suspect->time))
        return suspect;
    const qint64 age = failedAt - change->time.toMicroseconds();
    return age >= 0 && age < justBeforeUs ? change : suspect;
}

QJsonObject Suspects::blameRefusal(const Record &application, qint64 working)
{
    Suspect &suspect = m_suspects[application.path()];
    if (suspect.working != working)
        suspect = suspectOf(application, working);
    suspect.isRepaired = false;
    suspect.repairedAt.reset();
    return detailsOf(suspect, application.path());
}

QJsonObject Suspects::blameFailure(const Record &application, bool isOutage)
{
    const ResourcePath path = application.path();
    Suspect suspect = m_suspects.value(path, {.isRepaired = true});
    if (suspect.isRepaired && application.time.toMicroseconds() < suspect.repairedWith)
        return {}; // This failure is left over from the last outage.
    if (suspect.isRepaired)
        suspect = suspectOf(application, application.replaces.toMicroseconds());
    if (isOutage)
        m_suspects[path] = suspect;
    if (const quint64 hash = hashOf(path, suspect.working); hash != 0 && hash == m_hashes[path].back().hash)
        return {};
    QJsonObject details = detailsOf(suspect, path);
    details[u"application"] = QString::fromLatin1(path.text());
    return details;
}

std::optional<qint64> Suspects::noteRunning(const Record &application, qint64 version, qint64 now)
{
    constexpr qint64 repairTimeUs = 10'000'000; // Without a health check, a program that keeps crashing serves briefly.
    if (application.isTombstone()) {
        m_suspects.remove(application.path());
        m_hashes.remove(application.path());
    } else if (version != 0) {
        rememberHash(application);
    }
    const auto suspect = m_suspects.find(application.path());
    if (suspect == m_suspects.end() || suspect->isRepaired)
        return std::nullopt;
    if (version < suspect->version) {
        suspect->repairedAt.reset();
    } else {
        suspect->repairedAt = suspect->repairedAt.value_or(now + repairTimeUs);
        suspect->repairedWith = version;
        suspect->isRepaired = now >= suspect->repairedAt;
    }
    return suspect->repairedAt;
}

void Suspects::noteChange(const ResourcePath &application)
{
    if (const auto suspect = m_suspects.find(application); suspect != m_suspects.end() && suspect->repairedAt)
        suspect->isRepaired = true;
    if (const RecordPointer stored = m_hashes.contains(application) ? m_store.find(application) : RecordPointer())
        rememberHash(*stored);
}

quint64 Suspects::hashOf(const ResourcePath &application, qint64 version) const
{
    const auto hashes = m_hashes.find(application);
    if (hashes == m_hashes.end())
        return 0;
    const auto found = std::ranges::find(*hashes, version, &VersionHash::version);
    return found == hashes->end() ? 0 : found->hash;
}

void Suspects::rememberHash(const Record &application)
{
    constexpr size_t maxVersions = 16;
    const qint64 version = application.time.toMicroseconds();
    std::vector<VersionHash> &hashes = m_hashes[application.path()];
    if (std::ranges::count(hashes, version, &VersionHash::version) > 0)
        return;
    if (hashes.size() == maxVersions)
        hashes.erase(hashes.begin());
    hashes.insert(std::ranges::lower_bound(hashes, version, {}, &VersionHash::version),
                  {version, textHashOf(application.path(), application.body())});
}

Suspects::Suspect Suspects::suspectOf(const Record &application, qint64 working)
{
    Suspect suspect{application.time.toMicroseconds(), working};
    if (application.replaces.toMicroseconds() == working)
        suspect.change = withAuthor({{u"changed_at"_s, QString::fromLatin1(application.time.toUpdatedAt())}},
                                    application.client(), reasonOf(application));
    return suspect;
}

QJsonObject Suspects::detailsOf(const Suspect &suspect, const ResourcePath &application) const
{
    QJsonObject details = suspect.change;
    details[u"working_version"] = QString::fromLatin1(momentText(suspect.working));
    if (const PolicyPointer policy = m_store.policyOf(application))
        details[u"policy"] = QString::fromLatin1(policy->name);
    return details;
}

} // namespace nesoi
