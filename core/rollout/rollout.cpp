// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rollout/rollout.h"

#include "config/format.h"
#include "config/jsonsyntax.h"
#include "store/entitytag.h"
#include "store/version.h"

#include <QDate>

#include <algorithm>
#include <array>
#include <cmath>
#include <set>

namespace nesoi
{

namespace
{

using JsonType = JsonMember::Type;
using ValueType = ConfigValue::Type;

constexpr std::array<QByteArrayView, 23> rolloutMembers{
    "application", "bake",        "base",      "base_tag",   "client",   "ended_at",   "failure", "max_unavailable",
    "now",         "old_clients", "reached",   "reason",     "skipped",  "state",      "step",    "steps",
    "timeout",     "tolerate",    "tolerated", "turns_step", "unproven", "updated_at", "version"};

QByteArray momentText(qint64 moment)
{
    return HybridTime::fromMicroseconds(moment).toUpdatedAt();
}

QByteArray stringIn(const CanonicalObject &object, QByteArrayView key)
{
    const JsonMember *member = object.find(key);
    return member ? member->string : QByteArray();
}

std::optional<qint64> momentIn(const CanonicalObject &object, QByteArrayView key)
{
    const QByteArray text = stringIn(object, key);
    const auto number = [&text](qsizetype at, qsizetype size) { return text.mid(at, size).toInt(); };
    const qint64 days = QDate(1970, 1, 1).daysTo(QDate(number(0, 4), number(5, 2), number(8, 2)));
    const qint64 seconds = ((days * 24 + number(11, 2)) * 60 + number(14, 2)) * 60 + number(17, 2);
    const qint64 moment = seconds * 1'000'000 + number(20, 6);
    const bool hasRoom = moment > 0 && moment + 2 * Rollout::rankSpan < HybridTime::max.toMicroseconds();
    return hasRoom && momentText(moment) == text ? std::optional(moment) : std::nullopt;
}

std::optional<qint64> durationIn(const CanonicalObject &object, QByteArrayView key)
{
    const JsonMember *member = object.find(key);
    const double duration = member && member->type == JsonType::Number ? member->text.toDouble() * 1e6 : -1;
    return duration >= 0 && duration <= double(Rollout::maxDuration) ? std::optional(qint64(std::llround(duration)))
                                                                     : std::nullopt;
}

/// Returns null, as JSON, if the member is missing.
ConfigValue valueIn(const CanonicalObject &object, QByteArrayView key)
{
    const JsonMember *member = object.find(key);
    auto value = parseStrictJson(member ? asStd(member->text) : "null");
    return value ? *std::move(value) : ConfigValue();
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

std::vector<QByteArray> pathsIn(const CanonicalObject &object, QByteArrayView key)
{
    const ConfigValue array = valueIn(object, key);
    std::vector<QByteArray> paths;
    paths.reserve(array.children.size());
    for (const ConfigValue &path : array.children)
        paths.push_back(toByteArray(path.text));
    return paths;
}

void parsePace(const CanonicalObject &object, Rollout &rollout)
{
    if (rollout.maxUnavailable)
        rollout.tolerate = InstanceShare::parse(asStd(stringIn(object, "tolerate"))).value_or(InstanceShare());
    const ConfigValue tolerated = valueIn(object, "tolerated");
    std::ranges::transform(tolerated.children, std::back_inserter(rollout.tolerated), parseRolloutHost);
    rollout.oldClients = pathsIn(object, "old_clients");
    rollout.unproven = pathsIn(object, "unproven");
    if (const JsonMember *reached = object.find("reached"))
        rollout.reached = reached->text.toUInt();
    rollout.returnsNow = valueIn(object, "now").text == "true";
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

template <typename Element, typename Print>
QByteArray printCompactArray(const std::vector<Element> &elements, Print print)
{
    QByteArray text = "[";
    for (const Element &element : elements)
        text.append(text.size() > 1 ? "," : "").append(print(element));
    return text + ']';
}

QByteArray printStep(const std::vector<ResourcePath> &hosts)
{
    return printCompactArray(hosts, [](const ResourcePath &host) { return jsonString(host.text()); });
}

QByteArray printDuration(qint64 duration)
{
    return QByteArray::number(double(duration) / 1e6, 'g', 15);
}

/// Returns the candidate as a member, without its updated_at.
QByteArray printCandidate(const Document &candidate)
{
    const qsizetype begin = candidate.text.lastIndexOf(",\n", candidate.updatedAtOffset); // `name` comes before it.
    const qsizetype end = candidate.text.indexOf('"', candidate.updatedAtOffset) + 1;
    QByteArray member;
    appendIndented(member, QByteArray(candidate.text).remove(begin, end - begin));
    return member;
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
    const QByteArray limit = topLevelMember(text, "max_unavailable").toByteArray().replace('"', "");
    return turnLimitOf(asStd(limit), asStd(topLevelMember(text, "step")), asStd(topLevelMember(text, "turns_step")));
}

std::optional<Rollout> Rollout::parse(const Record &record)
{
    const std::optional<RolloutState> knownState = rolloutStateOf(record.body());
    if (!knownState)
        return std::nullopt;
    auto object = parseCanonicalObject(record.body(), maxStoredDepth + 1, KeyOrder::Kept);
    const JsonMember *application = object ? object->find("application") : nullptr;
    if (!application)
        return std::nullopt;
    auto document = parseDocument(record.path().subject(), application->text, storedLimits);
    if (!document)
        return std::nullopt;
    Rollout rollout{.candidate = *std::move(document), .state = *knownState};
    rollout.maxUnavailable = rolloutTurnLimitOf(record.body());
    if (!parseProgress(*object, rollout))
        return std::nullopt;
    for (const QByteArrayView member : rolloutMembers)
        object->remove(member);
    rollout.otherMembers = *std::move(object);
    return rollout;
}

Document Rollout::print() const
{
    CanonicalObject object = otherMembers;
    const auto setString = [&object](const char *key, QByteArrayView text) {
        object.set({key, JsonType::String, jsonString(text)});
    };
    const auto setCompact = [&object](const char *key, JsonType type, const QByteArray &json) {
        object.set({key, type, toByteArray(indentJson(asStd(json), 1))});
    };
    object.set({"application", JsonType::Object, printCandidate(candidate)});
    setString("version", version());
    setString("base", base.time.toUpdatedAt());
    setString("base_tag", entityTag(base));
    setString("state", rolloutStateName(state));
    setString("client", client);
    setCompact("step", JsonType::Number, QByteArray::number(step));
    setCompact("steps", JsonType::Array, printCompactArray(steps, printStep));
    setCompact("skipped", JsonType::Array, printCompactArray(skipped, printRolloutHost));
    setCompact("bake", JsonType::Number, printDuration(bake));
    if (timeout)
        setCompact("timeout", JsonType::Number, printDuration(*timeout));
    if (maxUnavailable) {
        setString("max_unavailable", toByteArray(maxUnavailable->toText()));
        setString("tolerate", toByteArray(tolerate.toText()));
        setCompact("turns_step", JsonType::Number, QByteArray::number(step));
    }
    if (!tolerated.empty())
        setCompact("tolerated", JsonType::Array, printCompactArray(tolerated, printRolloutHost));
    const auto printPath = [](const QByteArray &host) { return jsonString(host); };
    if (!oldClients.empty())
        setCompact("old_clients", JsonType::Array, printCompactArray(oldClients, printPath));
    if (!unproven.empty())
        setCompact("unproven", JsonType::Array, printCompactArray(unproven, printPath));
    if (reached)
        setCompact("reached", JsonType::Number, QByteArray::number(qint64(*reached)));
    if (returnsNow)
        setCompact("now", JsonType::Boolean, "true");
    if (!reason.isEmpty())
        setString("reason", reason);
    if (failure)
        setCompact("failure", JsonType::Object, printRolloutHost(*failure));
    if (hasEnded())
        setString("ended_at", momentText(endedAt));

    Document document = printDocument(path(), std::move(object));
    const int rank = state == RolloutState::Running ? step - 1 : maxSteps + int(state);
    document.ticks = HybridTime::fromMicroseconds(startedAt + rank).ticks;
    return document;
}

QByteArray Rollout::version() const
{
    return momentText(startedAt);
}

size_t Rollout::turnsGiven(const RolloutTurns &turns) const
{
    size_t passed = 0;
    size_t all = 0;
    for (size_t i = 0; i < steps.size(); ++i) {
        passed += i + 1 < size_t(step) ? steps[i].size() : 0;
        all += steps[i].size();
    }
    return turns.isTrying(asStd(version()), size_t(step)) ? std::clamp(turns.count, passed, all) : passed;
}

void Rollout::cutShort(RolloutState later, const RolloutTurns &turns)
{
    if (maxUnavailable && state == RolloutState::Running)
        reached = turnsGiven(turns);
    state = later;
}

bool Rollout::isCandidate(const Record &application) const
{
    return application.body().size() == candidate.text.size()
        && textHashOf(candidate.path, application.body()) == textHashOf(candidate.path, candidate.text);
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
