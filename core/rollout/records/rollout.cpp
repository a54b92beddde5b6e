// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/records/rollout.h"

#include "common/api/rollouts/rolloutrecord.h"
#include "common/files/formats/format.h"
#include "resource/policy.h"
#include "rollout/records/recordmembers.h"
#include "store/entitytag.h"
#include "store/version.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <functional>
#include <set>

namespace nesoi
{

namespace
{

using JsonType = JsonMember::Type;

constexpr std::array<QByteArrayView, 29> rolloutMembers{
    "application", "approved_by", "metrics",         "proposal", "bake",         "base",      "base_tag",   "client",
    "ended_at",    "failure",     "max_unavailable", "now",      "old_clients",  "reached",   "reason",     "skipped",
    "state",       "step",        "steps",           "timeout",  "tolerate",     "tolerated", "turns_step", "unproven",
    "updated_at",  "urgent",      "version",         "waves",    "start_timeout"};

std::optional<qint64> parseRolloutDuration(std::string_view seconds)
{
    const double duration = seconds.empty() ? -1 : toByteArray(seconds).toDouble() * 1e6;
    return duration >= 0 && duration <= double(Rollout::maxDuration) ? std::optional(qint64(std::llround(duration)))
                                                                     : std::nullopt;
}

/// Returns no steps if one of them is invalid.
RolloutSteps parseRolloutSteps(const RolloutRecord &fields)
{
    RolloutSteps steps;
    std::set<std::string_view> seen;
    for (const std::vector<std::string> &step : fields.steps) {
        if (step.empty())
            return {};
        std::vector<ResourcePath> &hosts = steps.emplace_back();
        for (const std::string &host : step) {
            auto path = ResourcePath::fromKnownRecordText(QByteArrayView(host));
            if (!path || path->kind() != ResourceKind::Host || !seen.insert(host).second)
                return {};
            hosts.push_back(*std::move(path));
        }
    }
    return steps;
}

bool isWithinRolloutLimits(const RolloutRecord &fields)
{
    const auto isClient = [](const std::string &name) { return std::ssize(name) <= Record::maxClientSize; };
    return fields.step >= 1 && fields.step <= fields.steps.size() && std::ssize(fields.steps) <= Rollout::maxSteps
        && isClient(fields.client) && std::ssize(fields.approvedBy) <= Policy::maxApprovals
        && std::ranges::all_of(fields.approvedBy, isClient);
}

/// Converts the fields to the types of a node. Returns nothing if one of them is invalid.
std::optional<Rollout> makeRollout(Document candidate, RolloutState state, const RolloutRecord &fields)
{
    const auto startedAt = parseMoment(toByteArray(fields.version));
    const auto endedAt = parseMoment(toByteArray(fields.endedAt));
    const auto base = parseRecordTag(toByteArray(fields.baseTag));
    const auto bake = parseRolloutDuration(fields.bake);
    if (!startedAt || !base || !bake || base->time >= HybridTime::fromMicroseconds(*startedAt))
        return std::nullopt;
    Rollout rollout{.candidate = std::move(candidate),
                    .startedAt = *startedAt,
                    .base = *base,
                    .state = state,
                    .step = int(fields.step),
                    .steps = parseRolloutSteps(fields),
                    .skipped = fields.skipped,
                    .bake = *bake,
                    .timeout = parseRolloutDuration(fields.timeout),
                    .startTimeout
                    = std::max(parseRolloutDuration(fields.startTimeout).value_or(0), Rollout::defaultTimeout),
                    .maxUnavailable = fields.maxUnavailable,
                    .tolerate = fields.tolerate,
                    .tolerated = fields.tolerated,
                    .waves = fields.waves,
                    .oldClients = toByteArrays<std::vector<QByteArray>>(fields.oldClients),
                    .unproven = toByteArrays<std::vector<QByteArray>>(fields.unproven),
                    .reached = fields.turnsAtEnd,
                    .returnsNow = fields.returnsNow,
                    .isUrgent = fields.isUrgent,
                    .client = toByteArray(fields.client),
                    .reason = toByteArray(fields.reason),
                    .proposal = toByteArray(fields.proposal),
                    .approvedBy = toByteArrays<QByteArrayList>(fields.approvedBy),
                    .failure = fields.failure == RolloutHost() ? std::nullopt : std::optional(fields.failure),
                    .endedAt = endedAt.value_or(0)};
    for (const ConfigValue &metric : fields.metrics) {
        auto gate = MetricGate::parse(metric);
        if (!gate)
            return std::nullopt;
        rollout.metrics.push_back(*std::move(gate));
    }
    if (!isWithinRolloutLimits(fields) || rollout.steps.empty() || rollout.hasEnded() != endedAt.has_value())
        return std::nullopt;
    return rollout;
}

QByteArray printRolloutHost(const RolloutHost &host)
{
    return toByteArray(printCompact(host.toJson()));
}

QByteArray printStep(const std::vector<ResourcePath> &hosts)
{
    return printCompactArray(hosts, [](const ResourcePath &host) { return jsonString(host.text()); });
}

QByteArray printDuration(qint64 duration)
{
    return QByteArray::number(double(duration) / 1e6, 'g', 15);
}

} // namespace

QByteArrayView rolloutStateName(RolloutState state)
{
    return rolloutStateNames.at(size_t(state));
}

std::optional<RecordVersion> rolloutBaseOf(QByteArrayView text)
{
    return parseRecordTag(topLevelMember(text, "base_tag").toByteArray().replace("\\\"", ""));
}

std::optional<InstanceShare> rolloutTurnLimitOf(QByteArrayView text)
{
    const QByteArrayView limit = plainStringIn(text, "max_unavailable");
    return turnLimitOf(asStd(limit), asStd(topLevelMember(text, "step")), asStd(topLevelMember(text, "turns_step")));
}

std::optional<Rollout> Rollout::parse(const Record &record)
{
    const std::optional<RolloutState> knownState = rolloutStateOf(record.body());
    if (!knownState)
        return std::nullopt;
    auto object = parseCanonicalObject(record.body(), maxStoredDepth + 1, KeyOrder::Kept);
    auto document = object ? takeCandidate(*object, record) : std::nullopt;
    if (!document)
        return std::nullopt;
    const RolloutRecord fields = RolloutRecord::read(parseResponse(asStd(object->print())));
    std::optional<Rollout> rollout = makeRollout(*std::move(document), *knownState, fields);
    if (!rollout)
        return std::nullopt;
    for (const QByteArrayView member : rolloutMembers)
        object->remove(member);
    rollout->otherMembers = *std::move(object);
    return rollout;
}

Document Rollout::print() const
{
    CanonicalObject object = otherMembers;
    setCandidate(object, candidate);
    setString(object, "version", version());
    setString(object, "base", base.time.toUpdatedAt());
    setString(object, "base_tag", entityTag(base));
    setString(object, "state", rolloutStateName(state));
    setString(object, "client", client);
    setCompact(object, "step", JsonType::Number, QByteArray::number(step));
    setCompact(object, "steps", JsonType::Array, printCompactArray(steps, printStep));
    setCompact(object, "skipped", JsonType::Array, printCompactArray(skipped, printRolloutHost));
    setCompact(object, "bake", JsonType::Number, printDuration(bake));
    if (timeout)
        setCompact(object, "timeout", JsonType::Number, printDuration(*timeout));
    if (startTimeout > defaultTimeout)
        setCompact(object, "start_timeout", JsonType::Number, printDuration(startTimeout));
    if (maxUnavailable) {
        setString(object, "max_unavailable", toByteArray(maxUnavailable->toText()));
        setString(object, "tolerate", toByteArray(tolerate.toText()));
        setCompact(object, "turns_step", JsonType::Number, QByteArray::number(step));
    }
    if (!tolerated.empty())
        setCompact(object, "tolerated", JsonType::Array, printCompactArray(tolerated, printRolloutHost));
    if (!waves.isEmpty())
        setCompact(object, "waves", JsonType::Object, toByteArray(waves.print()));
    if (!oldClients.empty())
        setCompact(object, "old_clients", JsonType::Array, printCompactArray(oldClients, jsonString));
    if (!unproven.empty())
        setCompact(object, "unproven", JsonType::Array, printCompactArray(unproven, jsonString));
    if (reached)
        setCompact(object, "reached", JsonType::Number, QByteArray::number(qint64(*reached)));
    if (returnsNow)
        setCompact(object, "now", JsonType::Boolean, "true");
    if (isUrgent)
        setCompact(object, "urgent", JsonType::Boolean, "true");
    if (!reason.isEmpty())
        setString(object, "reason", reason);
    if (!proposal.isEmpty())
        setString(object, "proposal", proposal);
    if (!approvedBy.isEmpty())
        setCompact(object, "approved_by", JsonType::Array, printCompactArray(approvedBy, jsonString));
    if (!metrics.empty())
        setCompact(object, "metrics", JsonType::Array, printCompactArray(metrics, std::mem_fn(&MetricGate::print)));
    if (failure)
        setCompact(object, "failure", JsonType::Object, printRolloutHost(*failure));
    if (hasEnded())
        setString(object, "ended_at", momentText(endedAt));

    Document document = printDocument(path(), std::move(object));
    const int rank = state == RolloutState::Running ? step - 1 : maxSteps + int(state);
    document.ticks = HybridTime::fromMicroseconds(startedAt + rank).ticks;
    return document;
}

QByteArray Rollout::version() const
{
    return momentText(startedAt);
}

size_t Rollout::hostCount(int firstSteps) const
{
    size_t count = 0;
    for (qsizetype i = 0; i < firstSteps && i < std::ssize(steps); ++i)
        count += steps[size_t(i)].size();
    return count;
}

size_t Rollout::turnsGiven(const RolloutTurns &turns) const
{
    const size_t passed = hostCount(step - 1);
    return turns.isTrying(asStd(version()), size_t(step)) ? std::clamp(turns.count, passed, hostCount()) : passed;
}

void Rollout::cutShort(RolloutState later, const RolloutTurns &turns)
{
    if (maxUnavailable && state == RolloutState::Running)
        reached = turnsGiven(turns);
    state = later;
}

bool hasContentOf(const Record &application, const Document &candidate)
{
    return application.body().size() == candidate.text.size()
        && textHashOf(candidate.path, application.body()) == textHashOf(candidate.path, candidate.text);
}

bool isRolloutSettled(const Record &rollout, const RecordPointer &application, const RolloutTurns &turns)
{
    if (!application || application->isTombstone())
        return false;
    const std::optional<RolloutState> state = rolloutStateOf(rollout.body());
    if (!state || state <= RolloutState::Superseded)
        return !state || state == RolloutState::Superseded;
    const std::optional<RecordVersion> base = rolloutBaseOf(rollout.body());
    if (!base || application->version() > *base)
        return true;
    const bool returnsInTurns = rolloutTurnLimitOf(rollout.body()) && topLevelMember(rollout.body(), "now").isNull();
    const QByteArrayView version = plainStringIn(rollout.body(), "version");
    return state != RolloutState::Promoted && (!returnsInTurns || turns.hasReturned(asStd(version)));
}

qint64 momentAfterRanks(const RecordPointer &record)
{
    return record ? record->time.toMicroseconds() + Rollout::rankSpan : 0;
}

RolloutTurns turnsIn(const RecordPointer &record)
{
    return RolloutTurns::parse(parseJsonOrNull(record ? asStd(record->body()) : ""));
}

Document printTurns(const ResourcePath &rollout, const RolloutTurns &turns)
{
    return printDocument(rollout.part(ResourceKind::Turns), *parseCanonicalObject(toByteArray(turns.print()), 3));
}

} // namespace nesoi
