// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/policy.h"

#include "common/api/rollouts/rolloutwaves.h"
#include "common/api/rollouts/stepsizes.h"
#include "common/files/formats/format.h"
#include "resource/somenames.h"
#include "resource/token.h"

#include <algorithm>
#include <cmath>

namespace nesoi
{

namespace
{

constexpr int maxPolicyDepth = 4;
constexpr size_t maxNamedClients = 100;
constexpr size_t maxNamedServices = 100;
constexpr double maxMinBake = 7 * 24 * 3600;

Problem badPolicyMember(const JsonMember &member, const QByteArray &expected)
{
    return {400, "bad-policy", '`' + member.key + "` must be " + expected + '.', pointerStep(member.key)};
}

bool isCoverable(const QByteArray &covers)
{
    const QByteArray example = covers.endsWith('*') ? covers.chopped(1) + 'x' : covers;
    const auto path = ResourcePath::parse(example);
    return path && (path->kind() == ResourceKind::Application || path->kind() == ResourceKind::Service)
        && path->text() == example;
}

bool isClientName(const ConfigValue &value)
{
    const QByteArrayView client(value.text);
    const auto isVisible = [](char c) { return c > ' ' && c <= '~'; };
    return value.type == ConfigValue::Type::String && ResourcePath::isName(tokenNameOf(client))
        && client != anonymousToken && !client.endsWith('/') && std::ranges::all_of(client, isVisible);
}

// ---- Parsers

using ParseProblem = std::optional<Problem>;

ParseProblem parsePolicyName(const JsonMember &member, Policy &policy)
{
    policy.name = member.string;
    return std::nullopt;
}

ParseProblem parseCovers(const JsonMember &member, Policy &policy)
{
    if (!isCoverable(member.string))
        return badPolicyMember(member,
                               R"(an application such as "/app/shop", a service, or a prefix such as "/app/prod-*")");
    policy.covers = member.string;
    return std::nullopt;
}

ParseProblem parsePolicyServices(const JsonMember &member, Policy &policy)
{
    const auto namesServices = [](const ConfigValue &entry) {
        return entry.text.starts_with("/srv/") && isCoverable(toByteArray(entry.text));
    };
    const ConfigValue value = parseJsonOrNull(asStd(member.text));
    if (value.type != ConfigValue::Type::Array || value.children.empty() || value.children.size() > maxNamedServices
        || !std::ranges::all_of(value.children, namesServices))
        return badPolicyMember(
            member, R"(a list of 1 to 100 services or prefixes, such as ["/srv/shop", "/srv/prod-*"], or be left out)");
    for (const std::string &pattern : elementTexts(value))
        policy.services.append(toByteArray(pattern));
    std::ranges::sort(policy.services);
    return std::nullopt;
}

ParseProblem parseApprovals(const JsonMember &member, Policy &policy)
{
    const double number = member.type == JsonMember::Type::Number ? member.text.toDouble() : -1;
    if (number < 0 || number > Policy::maxApprovals || number != std::floor(number))
        return badPolicyMember(member, "a whole number from 0 to 10");
    policy.approvals = int(number);
    return std::nullopt;
}

ParseProblem parseMinBake(const JsonMember &member, Policy &policy)
{
    const double number = member.type == JsonMember::Type::Number ? member.text.toDouble() : -1;
    if (number < 0 || number > maxMinBake)
        return badPolicyMember(member, "a number of seconds from 0 to 604800 (a week)");
    policy.minBake = std::llround(number * 1000) * 1000;
    return std::nullopt;
}

ParseProblem parseFloor(const JsonMember &member, Policy &policy)
{
    const auto share = InstanceShare::parse(asStd(member.string));
    if (!share || !share->isPercentage)
        return badPolicyMember(member, R"(a percentage from 0 to 100, such as "50%")");
    policy.floor = share->number;
    return std::nullopt;
}

ParseProblem parsePolicyWaves(const JsonMember &member, Policy &policy)
{
    if (WaveLabels::parse(asStd(member.string)).entries.empty())
        return badPolicyMember(member, QByteArray("a string with ") + WaveLabels::expected);
    policy.waves = member.string;
    return std::nullopt;
}

ParseProblem parsePolicyWaveSteps(const JsonMember &member, Policy &policy)
{
    if (parseStepSizes(asStd(member.string)).empty())
        return badPolicyMember(member, R"(a string with growing counts or percentages of sites, such as "1,10%,100%")");
    policy.waveSteps = member.string;
    return std::nullopt;
}

ParseProblem parsePolicyMetric(const JsonMember &member, Policy &policy)
{
    auto metric = MetricGate::parse(parseJsonOrNull(asStd(member.text)));
    if (!metric)
        return Problem{400, "bad-policy", metric.error(), "/metric"};
    policy.metric = *std::move(metric);
    return std::nullopt;
}

PolicyField::Parse clientsParser(QByteArrayList Policy::*names)
{
    return [names](const JsonMember &member, Policy &policy) -> ParseProblem {
        const ConfigValue value = parseJsonOrNull(asStd(member.text));
        if (value.type != ConfigValue::Type::Array || value.children.empty() || value.children.size() > maxNamedClients
            || !std::ranges::all_of(value.children, isClientName))
            return badPolicyMember(
                member, R"(a list of 1 to 100 tokens or people, such as ["oncall", "sso/alice"], or be left out)");
        for (const ConfigValue &name : value.children)
            (policy.*names).append(toByteArray(name.text));
        return std::nullopt;
    };
}

PolicyField::Parse shareParser(std::optional<InstanceShare> Policy::*field, int least)
{
    return [field, least](const JsonMember &member, Policy &policy) -> ParseProblem {
        const auto &share = policy.*field = InstanceShare::parse(parseJsonOrNull(asStd(member.text)).text);
        if (share && share->number >= least)
            return std::nullopt;
        return badPolicyMember(member,
                               "a number of instances or a percentage from " + QByteArray::number(least)
                                   + R"(, such as 2 or "25%")");
    };
}

PolicyField::Parse flagParser(bool Policy::*flag)
{
    return [flag](const JsonMember &member, Policy &policy) -> ParseProblem {
        if (member.type != JsonMember::Type::Boolean)
            return badPolicyMember(member, "true or false");
        policy.*flag = member.text == "true";
        return std::nullopt;
    };
}

// ---- Which direction is weaker

using RuleLoss = std::optional<QByteArray>;

RuleLoss lossIf(bool isWeaker, const QByteArray &clause)
{
    return isWeaker ? RuleLoss(clause) : std::nullopt;
}

RuleLoss neverWeaker(const Policy &, const Policy &)
{
    return std::nullopt;
}

/// perUnit: the value of the field for one unit.
template <typename Number>
PolicyField::FindLoss weakerIfLower(Number Policy::*field, const char *falls, const char *unit, double perUnit = 1)
{
    return [=](const Policy &before, const Policy &after) {
        const auto text
            = [&](const Policy &one) { return QByteArray::number(double(one.*field) / perUnit).append(unit); };
        return lossIf(after.*field < before.*field, QByteArray(falls) + " from " + text(before) + " to " + text(after));
    };
}

PolicyField::FindLoss weakerIfHigher(std::optional<InstanceShare> Policy::*field, const std::string &what)
{
    return [field, what](const Policy &before, const Policy &after) -> RuleLoss {
        const std::optional<InstanceShare> from = before.*field;
        const std::optional<InstanceShare> to = after.*field;
        // Whether a count or a percentage is stricter depends on the number of instances.
        if (!from || (to && to->number <= from->number && (to->isPercentage == from->isPercentage || to->number == 0)))
            return std::nullopt;
        return toByteArray("the limit for " + what + " changes from " + from->toText() + " to "
                           + (to ? to->toText() : "none"));
    };
}

PolicyField::FindLoss weakerIfOff(bool Policy::*flag, const char *clause)
{
    return [=](const Policy &before, const Policy &after) { return lossIf(before.*flag && !(after.*flag), clause); };
}

RuleLoss findLossOfCover(const Policy &before, const Policy &after)
{
    return lossIf(after.covers.isEmpty() && !before.coversServices(), "every writer may change it without a rollout");
}

/// A service that is added can decide about the others, and one that is removed gets changes untested.
RuleLoss findLossOfServices(const Policy &before, const Policy &after)
{
    if (before.services.isEmpty() || before.services == after.services)
        return std::nullopt;
    if (after.covers.isEmpty())
        return QByteArray();
    if (after.services.isEmpty())
        return "other services than " + firstFewOf(before.services) + " can decide about rollouts and reverts";
    return "the services that count change from " + firstFewOf(before.services) + " to " + firstFewOf(after.services);
}

/// It also compares their steps.
RuleLoss findLossOfWaves(const Policy &before, const Policy &after)
{
    return lossIf(!before.waves.isEmpty() && (before.waves != after.waves || before.waveSteps != after.waveSteps),
                  after.waves.isEmpty() ? "rollouts no longer need waves"
                                        : "rollouts have other waves, which may be larger");
}

RuleLoss findLossOfMetric(const Policy &before, const Policy &after)
{
    if (!before.metric || !after.metric)
        return lossIf(before.metric.has_value(), "the metric is no longer checked");
    QByteArrayList clauses;
    if (before.metric->query != after.metric->query)
        clauses << "the metric has another query, which may be weaker";
    if (before.metric->limit < after.metric->limit)
        clauses << "the limit of the metric rises to " + QByteArray::number(after.metric->limit);
    return lossIf(!clauses.isEmpty(), clauses.join("; "));
}

RuleLoss findLossOfApprovers(const Policy &before, const Policy &after)
{
    if (before.approvers.isEmpty())
        return std::nullopt;
    if (after.covers.isEmpty())
        return QByteArray();
    if (after.approvers.isEmpty())
        return "every writer may approve, not only " + firstFewOf(before.approvers);
    const QByteArrayList added = clientsBeyond(after.approvers, before.approvers);
    return lossIf(!added.isEmpty(), firstFewOf(added) + " may approve");
}

RuleLoss findLossOfEmergency(const Policy &before, const Policy &after)
{
    const QByteArrayList added = clientsBeyond(after.emergency, before.emergency);
    return lossIf(!added.isEmpty(), firstFewOf(added) + " may write in an emergency");
}

// ---- Documents

Problem unknownPolicyMember(const JsonMember &member)
{
    QByteArrayList names;
    for (const PolicyField &field : policyFields())
        names << '`' + field.name + '`';
    const QByteArray last = names.takeLast();
    return {400, "unknown-member",
            "A policy has only the fields " + names.join(", ") + " and " + last + ": leave out all others.",
            pointerStep(member.key)};
}

/// Refuses rules that would have no effect on what a policy covers. object: has only known fields.
std::optional<Problem> checkRulesFitCovers(const CanonicalObject &object, const Policy &policy)
{
    using enum PolicyField::Scope;
    const auto memberFor = [&object](PolicyField::Scope scope) {
        const auto found = std::ranges::find(object.members, scope,
                                             [](const JsonMember &one) { return findPolicyField(one.key)->scope; });
        return found == object.members.end() ? nullptr : &*found;
    };
    if (policy.coversServices() && !memberFor(Services))
        return Problem{400, "bad-policy",
                       R"(A policy for services needs a `floor`, such as "50%", or a `restart_budget`.)"
                       " To remove its last rule, delete it.",
                       "/covers"};
    if (const JsonMember *member = memberFor(policy.coversServices() ? Applications : Services))
        return badPolicyMember(*member,
                               policy.coversServices() ? R"(in a policy for applications, such as "/app/prod-*")"
                                                       : R"(in a policy for services, such as "/srv/prod-*")"
                                                         " (the preset calls it NAME-floor)");
    return std::nullopt;
}

} // namespace

std::span<const PolicyField> policyFields()
{
    using enum PolicyField::Scope;
    static const std::vector<PolicyField> fields{
        {"name", parsePolicyName, All, 0, neverWeaker},
        {"covers", parseCovers, All, 0, findLossOfCover},
        {"services", parsePolicyServices, Applications, 5, findLossOfServices},
        {"approvals", parseApprovals, Applications, 0, weakerIfLower(&Policy::approvals, "approvals fall", "")},
        {"min_bake", parseMinBake, Applications, 0,
         weakerIfLower(&Policy::minBake, "the minimum bake time falls", " s", 1e6)},
        {"max_first_step", shareParser(&Policy::maxFirstStep, 1), Applications, 0,
         weakerIfHigher(&Policy::maxFirstStep, "the first step")},
        {"max_unavailable", shareParser(&Policy::maxUnavailable, 1), Applications, 0,
         weakerIfHigher(&Policy::maxUnavailable, "unavailable instances")},
        {"max_tolerate", shareParser(&Policy::maxTolerate, 0), Applications, 0,
         weakerIfHigher(&Policy::maxTolerate, "tolerated failures")},
        {"waves", parsePolicyWaves, Applications, 3, findLossOfWaves},
        {"wave_steps", parsePolicyWaveSteps, Applications, 3, neverWeaker},
        {"metric", parsePolicyMetric, Applications, 0, findLossOfMetric},
        {"forbid_untested", flagParser(&Policy::forbidsUntested), Applications, 3,
         weakerIfOff(&Policy::forbidsUntested, "untested changes are allowed")},
        {"auto_revert", flagParser(&Policy::autoRevert), Applications, 3,
         weakerIfOff(&Policy::autoRevert, "refused versions are no longer reverted")},
        {"approvers", clientsParser(&Policy::approvers), Applications, 0, findLossOfApprovers},
        {"emergency", clientsParser(&Policy::emergency), Applications, 0, findLossOfEmergency},
        {"floor", parseFloor, Services, 3, weakerIfLower(&Policy::floor, "the floor falls", "%")},
        {"restart_budget", shareParser(&Policy::restartBudget, 1), Services, 4,
         weakerIfHigher(&Policy::restartBudget, "simultaneous restarts")},
    };
    return fields;
}

const PolicyField *findPolicyField(QByteArrayView name)
{
    const auto found = std::ranges::find_if(
        policyFields(), [name](const PolicyField &one) { return QByteArrayView(one.name) == name; });
    return found == policyFields().end() ? nullptr : &*found;
}

std::optional<Policy> Policy::parse(QByteArrayView text)
{
    const auto object = parseCanonicalObject(text, maxStoredDepth);
    if (!object)
        return std::nullopt;
    // What this release understands of a later one's policy still holds.
    Policy policy;
    for (const JsonMember &member : object->members) {
        if (const PolicyField *field = findPolicyField(member.key))
            field->parse(member, policy);
    }
    return policy.covers.isEmpty() ? std::nullopt : std::optional(policy);
}

bool matchesPolicyPattern(QByteArrayView pattern, const ResourcePath &path)
{
    return pattern.endsWith('*') ? path.text().startsWith(pattern.chopped(1)) : pattern == QByteArrayView(path.text());
}

QByteArrayList clientsBeyond(QByteArrayList clients, const QByteArrayList &list)
{
    clients.removeIf(
        [&list](const QByteArray &client) { return list.contains(client) || namesClient(list, client, {}); });
    return clients;
}

bool namesClient(const QByteArrayList &list, QByteArrayView client, const Person &person)
{
    const auto namesSubject = [client](const QByteArray &entry) { // It may be percent-encoded or not.
        return QByteArrayView(entry.contains('%') ? entry : entry.toPercentEncoding(plainSubjectCharacters)) == client;
    };
    return list.contains(tokenNameOf(client)) || (!person.hasUnprovenName && std::ranges::any_of(list, namesSubject));
}

QByteArray explainUnprovenName(const QByteArrayList &list, QByteArrayView client)
{
    if (!namesClient(list, client, {}))
        return {};
    return " Your name does not count, because your JWT lacks the token's subject claim, or has an unverified `email`.";
}

Result<Document, Problem> parsePolicyDocument(const ResourcePath &path, QByteArrayView body,
                                              const DocumentLimits &limits, const DocumentContext &)
{
    auto object = parseCanonicalObject(body, std::min(limits.maxDepth, maxPolicyDepth));
    if (auto problem = object ? checkName(*object, path) : object.error())
        return *std::move(problem);
    object->remove("updated_at");
    Policy policy;
    for (const JsonMember &member : object->members) {
        const PolicyField *field = findPolicyField(member.key);
        if (auto problem = field ? field->parse(member, policy) : unknownPolicyMember(member))
            return *std::move(problem);
    }
    if (policy.covers.isEmpty())
        return missingMember("covers", R"(the applications to protect, such as "/app/prod-*")");
    if (policy.waves.isEmpty() && !policy.waveSteps.isEmpty())
        return missingMember("waves", R"(the sites that `wave_steps` groups, such as "shop-*")");
    if (auto problem = checkRulesFitCovers(*object, policy))
        return *std::move(problem);
    return printDocument(path, *std::move(object));
}

} // namespace nesoi
