// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/leader/metricwatch.h"

#include "common/files/formats/format.h"
#include "common/text/duration.h"
#include "rollout/records/recordmembers.h"

#include <algorithm>
#include <chrono>
#include <set>
#include <utility>

namespace nesoi
{

namespace
{

constexpr size_t maxHostsInQuery = 100;
constexpr qsizetype maxKeptReadings = 100;
constexpr int readingsPerBake = 5;
constexpr qint64 minReadingInterval = 1'000'000;
constexpr qint64 maxReadingInterval = 30'000'000;
constexpr qint64 maxIntervalAfterBake = 5'000'000;
constexpr qint64 answerPatience = 15'000'000;
constexpr qint64 usualElapsedInTrial = 60'000'000;
constexpr qint64 minLongRange = 300'000'000; ///< Five of Prometheus' default scrape intervals.

bool hasRangeOfBake(const MetricGate &gate)
{
    return gate.query.simplified().replace("[ ", "[").contains('[' + MetricGate::elapsedPlaceholder.toByteArray());
}

QByteArray rangeText(qint64 microseconds)
{
    return toByteArray(formatDuration(std::chrono::seconds(microseconds / 1'000'000)));
}

std::set<QByteArray> hostNamesOf(const std::vector<ResourcePath> &hosts)
{
    std::set<QByteArray> names;
    for (const ResourcePath &host : hosts)
        names.insert(host.name().toByteArray());
    return names;
}

/// Returns a regular expression for an even sample of the names. Of their characters, only "." has a meaning. It is
/// escaped without a backslash, which each kind of quotes in PromQL would treat differently.
QByteArray patternOfHosts(const std::set<QByteArray> &names)
{
    QByteArrayList sample;
    size_t index = 0;
    for (const QByteArray &name : names) {
        if (index++ * maxHostsInQuery >= size_t(sample.size()) * names.size())
            sample.append(name);
    }
    // An empty pattern would match all series without the label.
    return sample.isEmpty() ? QByteArray("/") : sample.join('|').replace('.', "[.]");
}

Document appendReadings(const ResourcePath &path, const RecordPointer &stored, const QByteArray &version,
                        const QByteArrayList &added)
{
    QByteArrayList readings;
    const auto before = parseStrictJson(stored ? asStd(stored->body()) : "");
    if (before && before->at("version").text == asStd(version)) {
        for (const ConfigValue &reading : before->at("readings").children)
            readings.append(toByteArray(printCompact(reading)));
    }
    readings += added;
    CanonicalObject object;
    setString(object, "version", version);
    setCompact(object, "readings", JsonMember::Type::Array,
               '[' + readings.last(std::min(readings.size(), maxKeptReadings)).join(',') + ']');
    return printDocument(path, std::move(object));
}

} // namespace

QByteArray fillQuery(const QByteArray &query, const MetricHosts &hosts, qint64 elapsed)
{
    const std::set<QByteArray> candidates = hostNamesOf(hosts.candidates);
    std::set<QByteArray> others = hostNamesOf(hosts.others);
    std::erase_if(others, [&candidates](const QByteArray &name) { return candidates.contains(name); });
    return QByteArray(query)
        .replace(MetricGate::candidatesPlaceholder, patternOfHosts(candidates))
        .replace(MetricGate::othersPlaceholder, patternOfHosts(others.empty() ? hostNamesOf(hosts.earlier) : others))
        .replace(MetricGate::elapsedPlaceholder, QByteArray::number(elapsed / 1000) + "ms");
}

MetricWatch::MetricWatch(const Rollout &rollout, int step, AskMetric ask)
    : m_ask(std::move(ask))
    , m_step(step)
    , m_firstHost(rollout.steps.at(size_t(rollout.step) - 1).front().text())
    , m_bakeOfSteps(std::max(rollout.bake, decisiveReadings * minReadingInterval))
    , m_bake(step == trialStep ? 0 : m_bakeOfSteps)
    , m_timeout(rollout.healthTimeout())
    , m_interval(std::clamp(m_bake / readingsPerBake, minReadingInterval, maxReadingInterval))
{
    for (const MetricGate &gate : rollout.metrics)
        m_gates.push_back({gate});
}

MetricWatch::Verdict MetricWatch::update(std::optional<qint64> bakingSince, const std::function<MetricHosts()> &hosts,
                                         qint64 now, qint64 clusterNow)
{
    const bool isNewBake = std::exchange(m_bakingSince, bakingSince) != bakingSince;
    for (Gate &gate : m_gates) {
        if (isNewBake) {
            gate.answer.reset();
            gate.goodReadings = 0;
            gate.isProven = false;
            gate.dueAt = bakingSince.value_or(0) + std::min(m_interval, m_bake);
        }
        if (gate.answer && (gate.answer->has_value() || now >= gate.askedAt + answerPatience))
            note(gate, gate.answer->value_or(MetricReading{.problem = "Prometheus has not responded."}), clusterNow);
        if (m_step == trialStep ? gate.last.isHopeless : gate.badReadings >= decisiveReadings)
            return {.failure = failureOf(gate)};
        if (bakingSince && !gate.answer && now >= gate.dueAt)
            ask(gate, hosts(), now);
    }
    const auto unproven = std::ranges::find(m_gates, false, &Gate::isProven);
    if (unproven == m_gates.end())
        return {.hasPassed = true};
    return {.failure
            = bakingSince && now >= bakeEnd() + m_timeout ? std::optional(failureOf(*unproven)) : std::nullopt};
}

void MetricWatch::ask(Gate &gate, const MetricHosts &hosts, qint64 now)
{
    gate.answer = std::make_shared<std::optional<MetricReading>>();
    gate.askedAt = now;
    gate.dueAt
        = now < bakeEnd() ? std::min(now + m_interval, bakeEnd()) : now + std::min(m_interval, maxIntervalAfterBake);
    const qint64 elapsed = m_step == trialStep ? elapsedInTrial(gate) : now - m_bakingSince.value_or(0);
    m_ask(fillQuery(gate.query, hosts, elapsed),
          [answer = gate.answer](MetricReading reading) { *answer = std::move(reading); });
    if (m_step == trialStep && gate.last.lacksSamples && hasRangeOfBake(gate))
        m_ask(fillQuery(gate.query, hosts, longRange()),
              [hasValue = gate.hasValueInLongRange](const MetricReading &reading) {
                  *hasValue = reading.value.has_value();
              });
}

/// The trial must not pass with a range that no step can reach.
qint64 MetricWatch::elapsedInTrial(const Gate &gate) const
{
    const qint64 elapsed = std::max(m_bakeOfSteps, usualElapsedInTrial);
    return hasRangeOfBake(gate) ? std::min(elapsed, m_bakeOfSteps + m_timeout) : elapsed;
}

/// Returns the range that tells a short bake from a query that matches nothing.
qint64 MetricWatch::longRange() const
{
    return std::max(4 * m_bakeOfSteps, minLongRange);
}

void MetricWatch::note(Gate &gate, MetricReading reading, qint64 clusterNow)
{
    gate.answer.reset();
    gate.last = std::move(reading);
    if (gate.last.highestOfPart > gate.limit)
        gate.last.value = gate.last.highestOfPart;
    const std::optional<double> value = gate.last.value;
    const bool isGood = value && *value <= gate.limit;
    if (value) {
        gate.badReadings = isGood ? 0 : gate.badReadings + 1;
        gate.goodReadings = isGood ? gate.goodReadings + 1 : 0;
    }
    const bool provesStep = isGood && gate.goodReadings >= decisiveReadings && gate.askedAt >= bakeEnd();
    gate.isProven = m_step == trialStep ? value.has_value() : provesStep;

    const QByteArray result = value ? R"("value":)" + QByteArray::number(std::min(*value, 1e308), 'g', 15)
                                    : R"("problem":)" + jsonString(gate.last.problem);
    m_readings.append(R"({"at":)" + jsonString(momentText(clusterNow)) + R"(,"limit":)"
                      + QByteArray::number(gate.limit, 'g', 15) + R"(,"name":)" + jsonString(gate.name) + R"(,"step":)"
                      + QByteArray::number(m_step) + ',' + result + R"(,"verdict":)"
                      + jsonString(isGood      ? "good"
                                       : value ? "bad"
                                               : "missing")
                      + '}');
}

RolloutHost MetricWatch::failureOf(const Gate &gate) const
{
    const auto failure = [this](HostCause::Kind cause, const QByteArray &detail) {
        return RolloutHost{m_firstHost.toStdString(), cause, detail.toStdString()};
    };
    const std::optional<double> value = gate.last.value;
    if (value && *value > gate.limit)
        return failure(HostCause::Metric,
                       gate.name + ' ' + QByteArray::number(*value, 'g', 4) + ", limit "
                           + QByteArray::number(gate.limit, 'g', 15) + '.');
    if (value && gate.goodReadings < decisiveReadings)
        return failure(HostCause::NoData, "There are too few good readings of " + gate.name + '.');
    QByteArray why = gate.last.problem.isEmpty() ? "Prometheus has not responded in time." : gate.last.problem;
    if (gate.last.lacksSamples && *gate.hasValueInLongRange)
        why = "The bake is too short for the data: the query has a value over " + rangeText(longRange())
            + ", but none over " + rangeText(elapsedInTrial(gate)) + ". Raise --bake, or scrape more often.";
    return failure(HostCause::NoData, "There is no reading of " + gate.name + ". " + why);
}

std::optional<WriteRequest> MetricWatch::takeReadings(const Store &store, const Rollout &rollout)
{
    if (m_readings.isEmpty())
        return std::nullopt;
    const ResourcePath path = rollout.path().part(ResourceKind::Readings);
    const auto derive = [path, version = rollout.version(), added = std::exchange(m_readings, {})](
                            const RecordPointer &stored) { return appendReadings(path, stored, version, added); };
    const RecordPointer stored = store.find(path);
    return WriteRequest{.document = derive(stored),
                        .client = "nesoi",
                        .derivation
                        = std::make_shared<const WriteRequest::Derivation>(WriteRequest::Derivation{stored, derive})};
}

} // namespace nesoi
