// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "status/absenceindex.h"

#include "config/formats/format.h"
#include "config/instances/instanceconfig.h"
#include "config/rollout/rolloutstate.h"
#include "resource/statusrecords.h"
#include "resource/token.h"
#include "store/rotation.h"

#include <algorithm>

namespace nesoi
{

namespace
{

constexpr qint64 justBeforeUs = 300'000'000;

/// suspect: that of the previous report, which a later change has perhaps replaced without curing the instance.
AbsenceIndex::Report parseHealthReport(const Store &store, const Record &record, const RecordPointer &suspect)
{
    const ConfigValue document = parseJsonOrNull(asStd(record.body()));
    const qint64 written = record.time.toMicroseconds();
    const qint64 durationMs = toByteArray(document.at("duration_ms").text).toLongLong();
    const qint64 since = written - 1000 * std::clamp<qint64>(durationMs, 0, written / 1000);
    AbsenceIndex::Report report{
        {record.path().collection().text(), QString::fromStdString(document.at("detail").text), since},
        written + ttlOfHealthReport(record.body()),
        laterSuspect({}, suspect, since)};
    for (const ConfigValue &used : document.at(host_attribute::used).children) {
        if (isVersionOfApplication(used.key, used.text))
            report.instance.versions.insert(toByteArray(used.key), QString::fromStdString(used.text));
        const auto path = ResourcePath::fromKnownRecordText(toByteArray(used.key));
        const auto change = path && path->kind() == ResourceKind::Application ? store.find(*path) : RecordPointer();
        if (change && change->time.toUpdatedAt() == toByteArray(used.text))
            report.change = laterSuspect(report.change, change, since);
    }
    return report;
}

/// Returns what is wrong with the token of an expired host, or null. What has happened after the expiry is no cause.
const char *findTokenRefusal(const Store &store, const Record &host)
{
    const auto path = ResourcePath::tokens().member(tokenNameOf(host.client()));
    const RecordPointer record = path ? store.findIncludingTombstone(*path) : RecordPointer();
    if (!record)
        return nullptr;
    const qint64 expiry = endOfTtl(host);
    const bool wasInForce = record->time.toMicroseconds() <= expiry;
    const auto token = store.accountOf(path->name()).token;
    if (!token)
        return wasInForce ? "revoked" : nullptr;
    if (token->expires <= expiry)
        return "expired";
    if (wasInForce && !token->rules.usesClaims() && !token->rules.allows(Right::Write, host.pathText()))
        return "unauthorized";
    const RecordPointer rotation = store.firstWithSameSecret(*path);
    HybridTime endOfOldSecrets = rotation ? rotation->time : HybridTime();
    for (const PreviousSecret &secret : previousSecretsOf(*record))
        endOfOldSecrets = std::max(endOfOldSecrets, HybridTime::fromMicroseconds(secret.until));
    return host.updatedAt() < endOfOldSecrets && endOfOldSecrets.toMicroseconds() <= expiry ? "rotated" : nullptr;
}

} // namespace

RecordPointer laterSuspect(const RecordPointer &suspect, const RecordPointer &change, qint64 failedAt)
{
    if (!change || (suspect && change->time <= suspect->time))
        return suspect;
    const qint64 age = failedAt - change->time.toMicroseconds();
    return age >= 0 && age < justBeforeUs ? change : suspect;
}

AbsenceIndex::AbsenceIndex(const Store &store, const Liveness &liveness)
    : m_store(store)
    , m_liveness(liveness)
{
}

void AbsenceIndex::noteHost(const ResourcePath &host)
{
    const ResourcePath service = host.collection();
    auto &[reports, refusals] = m_services[service];
    const auto previous = reports.extract(host.text());
    const RecordPointer suspect = previous ? previous.mapped().change : RecordPointer();
    if (const auto before = refusals.extract(host.text())) {
        const QByteArray &token = before.mapped().token;
        m_refusedHosts[token].remove(host);
        if (m_refusedHosts[token].isEmpty())
            m_refusedHosts.remove(token);
    }

    const RecordPointer record = m_store.findIncludingTombstone(host);
    const bool exists = record && !record->isTombstone();
    if (!(exists && m_liveness.isAlive(host)) && !m_store.maintenanceOf(host)) {
        // An instance that was killed leaves its report behind, and the next one may have been healthy since.
        const RecordPointer report = m_store.find(host.part(ResourceKind::Health));
        if (report && (!record || (exists ? record->time : record->replaces) < report->time))
            reports.emplace(host.text(), parseHealthReport(m_store, *report, suspect));
        const bool hasWorkingToken = exists && report && report->time.toMicroseconds() > endOfTtl(*record);
        if (const char *state = exists && !hasWorkingToken ? findTokenRefusal(m_store, *record) : nullptr) {
            const QByteArray token = tokenNameOf(record->client()).toByteArray();
            refusals.emplace(host.text(), Refusal{token, state, endOfTtl(*record)});
            m_refusedHosts[token].insert(host);
        }
    }
    if (reports.empty() && refusals.empty())
        m_services.remove(service);
}

void AbsenceIndex::noteToken(const ResourcePath &token, QSet<ResourcePath> &concerned)
{
    const QSet<ResourcePath> hosts = m_refusedHosts.value(token.name().toByteArray());
    for (const ResourcePath &host : hosts) {
        noteHost(host);
        concerned.insert(host.collection());
    }
}

const AbsenceIndex::Absences &AbsenceIndex::of(const ResourcePath &service) const
{
    static const Absences none;
    const auto found = m_services.find(service);
    return found == m_services.end() ? none : *found;
}

} // namespace nesoi
