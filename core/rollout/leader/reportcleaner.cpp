// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/leader/reportcleaner.h"

#include "common/api/instances/hostattributes.h"
#include "common/files/formats/format.h"
#include "resource/statusrecords.h"
#include "rollout/records/rollout.h"

#include <algorithm>
#include <utility>

namespace nesoi
{

ReportCleaner::ReportCleaner(const Store &store, IsWatched isWatched)
    : m_store(store)
    , m_isWatched(std::move(isWatched))
{
}

void ReportCleaner::deleteReportsOf(const ResourcePath &rollout, LeaderWrites &move) const
{
    const ResourcePath application = rollout.subject();
    for (const RecordPointer &report : m_store.recordsMentioning(application, ResourceKind::Report)) {
        if (needFor(*report, asStd(application.text())) != Need::Needed)
            move.writes.push_back(deletionAt(report->path()));
    }
}

void ReportCleaner::notice(const ResourcePath &report, qint64 now)
{
    const RecordPointer record = m_store.find(report);
    if (!record) {
        m_dueAt.erase(report);
    } else if (report.kind() == ResourceKind::Health) {
        m_dueAt[report] = now + ttlOfHealthReport(record->body());
        if (hasExited(stateOfHealthReport(record->body())))
            m_servicesWithExits.insert(report.subject());
    } else {
        m_dueAt[report] = now + grace;
    }
}

void ReportCleaner::clear()
{
    m_dueAt.clear();
    m_servicesWithExits.clear();
}

/// Instances may get a new name at each start.
void ReportCleaner::limitExitReports(const ResourcePath &service, qint64 now)
{
    std::vector<RecordPointer> reports = m_store.liveRecords(ResourceKind::Health, service.text() + '/');
    std::ranges::sort(reports, std::greater(), [](const RecordPointer &report) { return report->version(); });
    std::map<InstanceState, size_t> counts;
    for (const RecordPointer &report : reports) {
        const InstanceState state = stateOfHealthReport(report->body());
        const auto due = m_dueAt.find(report->path());
        if (hasExited(state) && ++counts[state] > maxExitReports && due != m_dueAt.end())
            due->second = std::min(due->second, now);
    }
}

void ReportCleaner::noticeEnd(const ResourcePath &rollout, qint64 now)
{
    for (const RecordPointer &report : m_store.recordsMentioning(rollout.subject(), ResourceKind::Report))
        m_dueAt.try_emplace(report->path(), now);
}

ReportCleaner::Step ReportCleaner::advance(qint64 now, qint64 heardMajorityAt)
{
    for (const ResourcePath &service : std::exchange(m_servicesWithExits, {}))
        limitExitReports(service, now);
    Step step;
    for (auto entry = m_dueAt.begin(); entry != m_dueAt.end();) {
        auto &[path, dueAt] = *entry;
        if (std::min(now, heardMajorityAt) < dueAt) {
            step.needsHorizon = step.needsHorizon || now >= dueAt;
            ++entry;
        } else if (const RecordPointer report = m_store.find(path); report && isObsolete(*report)) {
            step.deletions.push_back({.basis = {{path, report}}, .writes = {deletionAt(path)}});
            dueAt = now + grace; // A deletion is lost if the disk fails.
            ++entry;
        } else {
            entry = m_dueAt.erase(entry);
        }
    }
    return step;
}

ReportCleaner::Need ReportCleaner::needFor(const Record &report, std::string_view ended) const
{
    const ConfigValue document = parseJsonOrNull(asStd(report.body()));
    std::vector<Need> needs;
    for (const ConfigValue &refusal : document.at(host_attribute::refused).children)
        needs.push_back(refusal.key == ended ? Need::Over : needOfRollout(refusal.key, refusal.at("version").text));
    for (const ConfigValue &stop : document.at(host_attribute::stopped).children)
        needs.push_back(stop.key == ended ? Need::Over : needOfRollout(stop.key, stop.text));
    return needs.empty() ? Need::Unknown : std::ranges::max(needs);
}

ReportCleaner::Need ReportCleaner::needOfRollout(std::string_view application, std::string_view version) const
{
    const auto path = ResourcePath::parse(QByteArrayView(application));
    if (!path || path->kind() != ResourceKind::Application)
        return Need::Unknown;
    const RecordPointer rollout = m_store.findIncludingTombstone(path->part(ResourceKind::Rollout));
    if (!rollout)
        return Need::Unknown;
    const bool hasEnded = rollout->isTombstone() || rolloutStateOf(rollout->body()) > RolloutState::Promoting;
    if (!hasEnded || m_isWatched(rollout->path()))
        return Need::Needed;
    // The timestamps of a rollout lie between its own version and that of the next one.
    return version <= asStd(rollout->time.toUpdatedAt()) ? Need::Over : Need::Unknown;
}

bool ReportCleaner::isObsolete(const Record &report) const
{
    const Need need = report.pathKind() == ResourceKind::Health ? Need::Over : needFor(report);
    return need == Need::Over || (need == Need::Unknown && !m_store.holds(report.path().collection()));
}

} // namespace nesoi
