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

} // namespace

std::vector<std::string> Instance::labels() const
{
    return labelsOfInstance(host ? *host : *report);
}

std::string Instance::siteAmong(const WaveLabels &sites) const
{
    return use && !sites.entries.empty() ? sites.siteOf(labels()).label : std::string();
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

bool Instance::readUse(const ResourcePath &application)
{
    // Only a host says what it supports.
    std::optional<HostReport> parsed = HostReport::parse(host ? *host : *report, application);
    use = parsed ? std::make_shared<const HostReport>(*std::move(parsed)) : nullptr;
    versions = ReportedVersions::of(attributes(), application);
    return use || versions != ReportedVersions();
}

bool Instance::checkTrust(const Store &store, const ResourcePath &application, WriterCheck &writer) const
{
    return writer.passes(store, host ? *host : *report, path, application) && (!report || mayRead(store, application));
}

std::optional<Instance> instanceAt(const Store &store, const IsHostAlive &isAlive, const ResourcePath &host, qint64 now,
                                   const IsPartVisible &isVisible)
{
    const auto isShown = [&isVisible](const RecordPointer &part) { return part && (!isVisible || isVisible(*part)); };
    const RecordPointer latest = store.findIncludingTombstone(host);
    const RecordPointer maintenance = store.maintenanceOf(host);
    Instance instance{.path = host,
                      .host = latest && !latest->isTombstone() ? latest : RecordPointer(),
                      .isOutOfService = bool(maintenance)};
    RecordPointer report = store.find(host.part(ResourceKind::Health));
    if (!isShown(report) || endOfHealthReport(*report) <= now)
        report.reset();
    if (report && conditionsIn(*report).contains(InstanceCondition::NameShared))
        instance.rival.swap(report);
    if (const qint64 end = report ? endOfCrashLoop(*report) : 0; end > now)
        instance.crashLoopEnd = end;

    if (instance.host && isAlive(host)) {
        instance.state = maintenance ? InstanceState::Disabled : InstanceState::Serving;
        instance.since = (isShown(maintenance) ? maintenance : latest)->changedAt.toMicroseconds();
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

InstanceRange::InstanceRange(const Store &store, IsHostAlive isAlive, ResourcePath subject, InstanceQuery query)
    : m_store(store)
    , m_isAlive(std::move(isAlive))
    , m_subject(std::move(subject))
    , m_query(std::move(query))
    , m_hosts(store, m_subject, m_query.filter, m_query.after)
{
    advance();
}

std::optional<Instance> InstanceRange::find(const ResourcePath &host) const
{
    std::optional<Instance> instance = instanceAt(m_store, m_isAlive, host, m_query.now, m_query.isVisible);
    if (!instance || (m_query.filter && !m_query.filter(instance->host ? *instance->host : *instance->report)))
        return std::nullopt;
    if (m_subject.kind() != ResourceKind::Application || !m_query.readsUse)
        return instance;
    if (!instance->readUse(m_subject))
        return std::nullopt;
    WriterCheck writer;
    instance->isTrusted = instance->checkTrust(m_store, m_subject, writer);
    return instance;
}

void InstanceRange::advance()
{
    m_current.reset();
    while (!m_current) {
        const std::optional<ResourcePath> host = m_hosts.takeNext();
        if (!host)
            return;
        m_current = find(*host);
    }
}

InstanceRange instancesOf(const Store &store, const IsHostAlive &isAlive, const ResourcePath &subject,
                          const InstanceQuery &query)
{
    return {store, isAlive, subject, query};
}

void forEachServiceUsing(const Store &store, const ResourcePath &application,
                         const std::function<void(const ResourcePath &service)> &visit)
{
    const IsHostAlive isNeverAlive = [](const ResourcePath &) { return false; }; // So a refused token shows at once.
    std::optional<ResourcePath> last;
    InstanceHosts hosts(store, application);
    while (const std::optional<ResourcePath> host = hosts.takeNext()) {
        auto instance = host->collection() == last ? std::nullopt : instanceAt(store, isNeverAlive, *host);
        WriterCheck writer;
        if (instance && instance->readUse(application)
            && (instance->tokenRefusal || instance->checkTrust(store, application, writer)))
            visit(last.emplace(host->collection()));
    }
}

qint64 endOfHealthReport(const Record &report)
{
    return report.time.toMicroseconds() + ttlOfHealthReport(report.body());
}

} // namespace nesoi
