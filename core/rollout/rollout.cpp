// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/rollout.h"

#include "config/formats/format.h"
#include "resource/policy.h"
#include "rollout/recordmembers.h"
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
using ValueType = ConfigValue::Type;

constexpr std::array<QByteArrayView, 26> rolloutMembers{
    "application", "approved_by", "metrics",         "proposal", "bake",        "base",      "base_tag",   "client",
    "ended_at",    "failure",     "max_unavailable", "now",      "old_clients", "reached",   "reason",     "skipped",
    "state",       "step",        "steps",           "timeout",  "tolerate",    "tolerated", "turns_step", "unproven",
    "updated_at",  "version"};

std::optional<qint64> durationIn(const CanonicalObject &object, QByteArrayView key)
{
    const JsonMember *member = object.find(key);
    const double duration = member && member->type == JsonType::Number ? member->text.toDouble() * 1e6 : -1;
    return duration >= 0 && duration <= double(Rollout::maxDuration) ? std::optional(qint64(std::llround(duration)))
                                                                     : std::nullopt;
}

RolloutHost parseRolloutHost(const ConfigValue &object)
{
    const auto text = [&object](std::string_view key) {
        const ConfigValue *member = object.find(key);
        return member ? toByteArray(member->text) : QByteArray();
    };
    return {text("host"), text("cause"), text("detail")};
}

/// Returns no steps if one of them is invalid.
RolloutSteps parseRolloutSteps(const ConfigValue &array)
{
    RolloutSteps steps;
    std::set<std::string_view> seen;
    for (const ConfigValue &step : array.children) {
        if (array.type != ValueType::Array || step.type != ValueType::Array || step.children.empty())
            return {};
        std::vector<ResourcePath> &hosts = steps.emplace_back();
        for (const ConfigValue &host : step.children) {
            auto path = ResourcePath::fromKnownRecordText(QByteArrayView(host.text));
            if (!path || path->kind() != ResourceKind::Host || !seen.insert(host.text).second)
                return {};
            hosts.push_back(*std::move(path));
        }
    }
    return steps;
}

void parsePace(const CanonicalObject &object, Rollout &rollout)
{
    if (rollout.maxUnavailable)
        rollout.tolerate = InstanceShare::parse(asStd(stringIn(object, "tolerate"))).value_or(InstanceShare());
    const ConfigValue tolerated = valueIn(object, "tolerated");
    std::ranges::transform(tolerated.children, std::back_inserter(rollout.tolerated), parseRolloutHost);
    rollout.oldClients = stringsIn(object, "old_clients");
    rollout.unproven = stringsIn(object, "unproven");
    if (const JsonMember *reached = object.find("reached"))
        rollout.reached = reached->text.toUInt();
    rollout.returnsNow = valueIn(object, "now").text == "true";
}

/// Returns whether all metrics are valid.
bool parseProtection(const CanonicalObject &object, Rollout &rollout)
{
    rollout.proposal = stringIn(object, "proposal");
    const std::vector<QByteArray> approvers = stringsIn(object, "approved_by");
    rollout.approvedBy = {approvers.begin(), approvers.end()};
    const ConfigValue metrics = valueIn(object, "metrics");
    for (const ConfigValue &metric : metrics.children) {
        auto gate = MetricGate::parse(metric);
        if (!gate)
            return false;
        rollout.metrics.push_back(*std::move(gate));
    }
    return rollout.approvedBy.size() <= Policy::maxApprovals
        && std::ranges::all_of(approvers, [](const QByteArray &name) { return name.size() <= Record::maxClientSize; });
}

/// Reads all but the candidate and `max_unavailable`. Returns whether it is valid.
bool parseProgress(const CanonicalObject &object, Rollout &rollout)
{
    const auto startedAt = momentIn(object, "version");
    const auto endedAt = momentIn(object, "ended_at");
    const auto base = parseRecordTag(stringIn(object, "base_tag"));
    const auto bake = durationIn(object, "bake");
    const JsonMember *step = object.find("step");
    if (!startedAt || !base || !bake || !step || rollout.hasEnded() != endedAt.has_value())
        return false;
    rollout.startedAt = *startedAt;
    rollout.endedAt = endedAt.value_or(0);
    rollout.base = *base;
    rollout.bake = *bake;
    rollout.timeout = durationIn(object, "timeout");
    rollout.step = step->text.toInt();
    rollout.steps = parseRolloutSteps(valueIn(object, "steps"));
    rollout.client = stringIn(object, "client");
    rollout.reason = stringIn(object, "reason");
    const ConfigValue skipped = valueIn(object, "skipped");
    std::ranges::transform(skipped.children, std::back_inserter(rollout.skipped), parseRolloutHost);
    parsePace(object, rollout);
    if (object.find("failure"))
        rollout.failure = parseRolloutHost(valueIn(object, "failure"));
    return rollout.step >= 1 && rollout.step <= std::ssize(rollout.steps)
        && std::ssize(rollout.steps) <= Rollout::maxSteps && rollout.client.size() <= Record::maxClientSize
        && rollout.base.time < HybridTime::fromMicroseconds(rollout.startedAt);
}

QByteArray printRolloutHost(const RolloutHost &host)
{
    const QByteArray detail = host.detail.isEmpty() ? QByteArray() : R"(,"detail":)" + jsonString(host.detail);
    return R"({"cause":)" + jsonString(host.cause) + detail + R"(,"host":)" + jsonString(host.path) + '}';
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
    const std::string_view name = rolloutStateNames.at(size_t(state));
    return {name.data(), qsizetype(name.size())};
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
    auto document = object ? candidateIn(*object, record) : std::nullopt;
    if (!document)
        return std::nullopt;
    Rollout rollout{.candidate = *std::move(document), .state = *knownState};
    rollout.maxUnavailable = rolloutTurnLimitOf(record.body());
    if (!parseProgress(*object, rollout) || !parseProtection(*object, rollout))
        return std::nullopt;
    for (const QByteArrayView member : rolloutMembers)
        object->remove(member);
    rollout.otherMembers = *std::move(object);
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
    if (maxUnavailable) {
        setString(object, "max_unavailable", toByteArray(maxUnavailable->toText()));
        setString(object, "tolerate", toByteArray(tolerate.toText()));
        setCompact(object, "turns_step", JsonType::Number, QByteArray::number(step));
    }
    if (!tolerated.empty())
        setCompact(object, "tolerated", JsonType::Array, printCompactArray(tolerated, printRolloutHost));
    if (!oldClients.empty())
        setCompact(object, "old_clients", JsonType::Array, printCompactArray(oldClients, jsonString));
    if (!unproven.empty())
        setCompact(object, "unproven", JsonType::Array, printCompactArray(unproven, jsonString));
    if (reached)
        setCompact(object, "reached", JsonType::Number, QByteArray::number(qint64(*reached)));
    if (returnsNow)
        setCompact(object, "now", JsonType::Boolean, "true");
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

qint64 momentAfterRanks(const RecordPointer &record)
{
    return record ? record->time.toMicroseconds() + Rollout::rankSpan : 0;
}

RolloutTurns turnsIn(const RecordPointer &record)
{
    const auto value = parseStrictJson(record ? asStd(record->body()) : "");
    return value ? RolloutTurns::parse(*value) : RolloutTurns();
}

Document printTurns(const ResourcePath &rollout, const RolloutTurns &turns)
{
    return printDocument(rollout.part(ResourceKind::Turns), *parseCanonicalObject(toByteArray(turns.print()), 3));
}

} // namespace nesoi
