// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "instances/instances.h"

#include "common/api/instances/hostattributes.h"
#include "common/files/formats/format.h"
#include "instances/crashloop.h"
#include "resource/statusrecords.h"
#include "resource/token.h"
#include "rollout/records/recordmembers.h"
#include "store/absence.h"
#include "store/expiryindex.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

Instance::Conditions conditionsIn(const Record &record)
{
    Instance::Conditions conditions;
    for (const ConfigValue &entry : entriesOf(record, host_attribute::conditions)) {
        if (const auto condition = parseEnumName<InstanceCondition>(instanceConditionNames, entry.key))
            conditions[*condition] = shortenDetail(entry.text);
    }
    return conditions;
}

/// Returns 0 unless the attribute is a whole number, because any client may write it. record: may be null.
qint64 startTimeoutIn(const RecordPointer &record)
{
    constexpr qint64 maxSeconds = qint64(24) * 3600;
    const qint64 seconds = record ? topLevelMember(record->body(), host_attribute::startTimeout).toLongLong() : 0;
    return std::clamp<qint64>(seconds, 0, maxSeconds) * 1'000'000;
}

/// Returns a sentence if the program of a live host had to be killed before its last start.
QString explainKill(const Record &host)
{
    const ConfigValue sentence = parseJsonOrNull(asStd(topLevelMember(host.body(), host_attribute::killed)));
    return sentence.type == ConfigValue::Type::String ? shortenDetail("Last restart: " + sentence.text) : QString();
}

/// Returns the hosts of a subject, or their health reports. Some may only mention an application.
std::vector<RecordPointer> recordsOfInstances(const Store &store, const ResourcePath &subject, ResourceKind kind)
{
    if (subject.kind() == ResourceKind::Application)
        return store.recordsMentioning(subject, kind);
    if (subject.kind() == ResourceKind::Service && kind == ResourceKind::Host)
        return store.members(subject, {}).records;
    return store.liveRecords(kind, subject.text() + '/');
}

std::vector<ResourcePath> findHostPaths(const Store &store, const ResourcePath &subject, const InstanceQuery &query)
{
    if (subject.kind() == ResourceKind::Host)
        return {subject};
    std::vector<ResourcePath> paths;
    for (const ResourceKind kind : {ResourceKind::Host, ResourceKind::Health}) {
        for (const RecordPointer &record : recordsOfInstances(store, subject, kind)) {
            if (!query.filter || query.filter(*record))
                paths.push_back(kind == ResourceKind::Host ? record->path() : record->path().collection());
        }
    }
    std::ranges::sort(paths, {}, [](const ResourcePath &path) {
        return std::pair(asStd(QByteArrayView(path.text()).chopped(path.name().size() + 1)), asStd(path.name()));
    });
    paths.erase(std::unique(paths.begin(), paths.end()), paths.end());
    return paths;
}

bool hasSameRecords(const Instance &left, const Instance &right)
{
    const auto changedAt = [](const RecordPointer &host) { return host ? host->changedAt : HybridTime(); };
    return left.report == right.report && changedAt(left.host) == changedAt(right.host);
}

/// Returns false if the instance has nothing to do with the application. earlier: may be null.
bool readUseOfApplication(const Store &store, const ResourcePath &application, const Instance *earlier,
                          Instance &instance)
{
    const Record &record = instance.host ? *instance.host : *instance.report; // Only a host says what it supports.
    if (earlier && hasSameRecords(*earlier, instance)) {
        instance.use = earlier->use;
        instance.versions = earlier->versions;
        instance.writer = earlier->writer;
    } else {
        instance.use = HostReport::parse(record, application);
        instance.versions = ReportedVersions::parse(instance.attributes())[application];
    }
    instance.isTrusted = instance.writer.passes(store, record, instance.path, application)
        && (!instance.report || instance.mayRead(store, application));
    return instance.use || instance.versions != ReportedVersions();
}

} // namespace

std::string Instance::siteAmong(const WaveLabels &labels) const
{
    return use ? labels.siteOf(use->labels).label : std::string();
}

const Record &Instance::attributes() const
{
    return !host || (report && report->body().contains("\"/app/")) ? *report : *host;
}

bool Instance::mayRead(const Store &store, const ResourcePath &application) const
{
    return WriterCheck().passes(store, attributes(), path, application);
}

QString Instance::reason() const
{
    if (report) {
        const QByteArrayView quoted
            = topLevelMember(report->body(), state == InstanceState::Unhealthy ? "detail" : "reason");
        return QString::fromStdString(parseJsonOrNull(asStd(quoted)).text);
    }
    if (state == InstanceState::TokenRefused)
        return u"Its token %1 is refused (%2)."_s.arg(QLatin1StringView(tokenNameOf(host->client())),
                                                      QLatin1StringView(tokenRefusal));
    if (state == InstanceState::Silent)
        return u"Its heartbeats have stopped."_s;
    if (state == InstanceState::Disabled)
        return u"It was taken out of service."_s;
    return explainKill(*host);
}

Instance::Conditions Instance::conditions() const
{
    Conditions all = rival ? conditionsIn(*rival) : Conditions();
    if (isAlive() || (report && !hasExited(state)))
        all.merge(conditionsIn(report ? *report : *host));
    if (crashLoopEnd)
        all[InstanceCondition::HealthFlapping] = u"The program keeps crashing and being started again."_s;
    return all;
}

qint64 Instance::startTimeout() const
{
    return std::max({Rollout::defaultTimeout, startTimeoutIn(host), startTimeoutIn(report)});
}

std::optional<Instance> instanceAt(const Store &store, const IsHostAlive &isAlive, const ResourcePath &host, qint64 now)
{
    const RecordPointer latest = store.findIncludingTombstone(host);
    const RecordPointer maintenance = store.maintenanceOf(host);
    Instance instance{.path = host,
                      .host = latest && !latest->isTombstone() ? latest : RecordPointer(),
                      .isOutOfService = bool(maintenance)};
    RecordPointer report = store.find(host.part(ResourceKind::Health));
    if (report && endOfHealthReport(*report) <= now)
        report.reset();
    if (report && conditionsIn(*report).contains(InstanceCondition::NameShared))
        instance.rival.swap(report);
    if (const qint64 end = report ? endOfCrashLoop(*report) : 0; end > now)
        instance.crashLoopEnd = end;

    if (instance.host && isAlive(host)) {
        instance.state = maintenance ? InstanceState::Disabled : InstanceState::Serving;
        instance.since = (maintenance ? maintenance : latest)->changedAt.toMicroseconds();
        return instance;
    }
    if (instance.host) {
        instance.since = endOfTtl(*latest);
        const bool hasWorkingToken = report && report->time.toMicroseconds() > instance.since;
        instance.tokenRefusal = hasWorkingToken ? nullptr : findTokenRefusal(store, *latest);
        instance.state = instance.tokenRefusal ? InstanceState::TokenRefused : InstanceState::Silent;
    }
    if (report && isNewerThanHost(*report, latest)) {
        instance.report = report;
        instance.state = stateOfHealthReport(report->body());
        instance.since = timeBefore(report->time.toMicroseconds(), report->body(), "duration_ms");
    }
    return instance.host || instance.report ? std::optional(instance) : std::nullopt;
}

std::vector<Instance> instancesOf(const Store &store, const IsHostAlive &isAlive, const ResourcePath &subject,
                                  const InstanceQuery &query)
{
    std::vector<Instance> instances;
    for (const ResourcePath &path : findHostPaths(store, subject, query)) {
        std::optional<Instance> instance = instanceAt(store, isAlive, path, query.now);
        if (!instance || (query.filter && !query.filter(instance->host ? *instance->host : *instance->report)))
            continue;
        const Instance *earlier = query.earlier ? query.earlier(path) : nullptr;
        if (subject.kind() != ResourceKind::Application || !query.readsUse
            || readUseOfApplication(store, subject, earlier, *instance))
            instances.push_back(*std::move(instance));
    }
    return instances;
}

std::set<ResourcePath> servicesUsing(const Store &store, const ResourcePath &application)
{
    const IsHostAlive isNeverAlive = [](const ResourcePath &) { return false; }; // So a refused token shows at once.
    std::set<ResourcePath> services;
    for (const ResourcePath &host : findHostPaths(store, application, {})) {
        auto instance = services.contains(host.collection()) ? std::nullopt : instanceAt(store, isNeverAlive, host);
        if (instance && readUseOfApplication(store, application, nullptr, *instance)
            && (instance->isTrusted || instance->tokenRefusal))
            services.insert(host.collection());
    }
    return services;
}

qint64 endOfHealthReport(const Record &report)
{
    return report.time.toMicroseconds() + ttlOfHealthReport(report.body());
}

} // namespace nesoi
