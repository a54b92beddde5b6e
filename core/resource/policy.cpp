// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/policy.h"

#include "common/api/rollouts/rolloutwaves.h"
#include "common/api/rollouts/stepsizes.h"
#include "common/files/formats/format.h"
#include "resource/token.h"

#include <algorithm>
#include <cmath>

namespace nesoi
{

namespace
{

constexpr int maxPolicyDepth = 4;
constexpr size_t maxNamedClients = 100;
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

std::optional<Problem> parseClientNames(const JsonMember &member, const ConfigValue &value, QByteArrayList &names)
{
    if (value.type != ConfigValue::Type::Array || value.children.empty() || value.children.size() > maxNamedClients
        || !std::ranges::all_of(value.children, isClientName))
        return badPolicyMember(
            member, R"(a list of 1 to 100 tokens or people, such as ["oncall", "sso/alice"], or be left out)");
    for (const ConfigValue &name : value.children)
        names.append(toByteArray(name.text));
    return std::nullopt;
}

std::optional<Problem> parsePolicyShare(const JsonMember &member, const ConfigValue &value, int least,
                                        std::optional<InstanceShare> &share)
{
    share = InstanceShare::parse(value.text);
    if (share && share->number >= least)
        return std::nullopt;
    return badPolicyMember(
        member, "a number of instances or a percentage from " + QByteArray::number(least) + R"(, such as 2 or "25%")");
}

std::optional<Problem> parsePolicyFlag(const JsonMember &member, bool &flag)
{
    if (member.type != JsonMember::Type::Boolean)
        return badPolicyMember(member, "true or false");
    flag = member.text == "true";
    return std::nullopt;
}

std::optional<Problem> parseFloor(const JsonMember &member, int &percent)
{
    const auto share = InstanceShare::parse(asStd(member.string));
    if (!share || !share->isPercentage)
        return badPolicyMember(member, R"(a percentage from 0 to 100, such as "50%")");
    percent = share->number;
    return std::nullopt;
}

std::optional<Problem> parsePolicyWaves(const JsonMember &member, Policy &policy)
{
    const bool isOfLabels = member.key == "waves";
    if (isOfLabels && WaveLabels::parse(asStd(member.string)).entries.empty())
        return badPolicyMember(member, QByteArray("a string with ") + WaveLabels::expected);
    if (!isOfLabels && parseStepSizes(asStd(member.string)).empty())
        return badPolicyMember(member, R"(a string with growing counts or percentages of sites, such as "1,10%,100%")");
    (isOfLabels ? policy.waves : policy.waveSteps) = member.string;
    return std::nullopt;
}

/// Refuses rules that would have no effect on what a policy covers.
std::optional<Problem> checkRulesFitCovers(const CanonicalObject &object, const Policy &policy)
{
    if (policy.coversServices() && !object.find("floor") && !policy.restartBudget)
        return Problem{400, "bad-policy",
                       R"(A policy for services needs a `floor`, such as "50%", or a `restart_budget`.)"
                       " To remove its last rule, delete it.",
                       "/covers"};
    for (const JsonMember &member : object.members) {
        const bool isForServices = member.key == "floor" || member.key == "restart_budget";
        if (member.key != "name" && member.key != "covers" && isForServices != policy.coversServices())
            return badPolicyMember(member,
                                   policy.coversServices() ? R"(in a policy for applications, such as "/app/prod-*")"
                                                           : R"(in a policy for services, such as "/srv/prod-*")"
                                                             " (the preset calls it NAME-floor)");
    }
    return std::nullopt;
}

std::optional<Problem> parsePolicyMember(const JsonMember &member, Policy &policy)
{
    const ConfigValue value = parseJsonOrNull(asStd(member.text));
    const double number = member.type == JsonMember::Type::Number ? member.text.toDouble() : -1;
    if (member.key == "name") {
        policy.name = member.string;
    } else if (member.key == "covers") {
        if (!isCoverable(member.string))
            return badPolicyMember(
                member, R"(an application such as "/app/shop", a service, or a prefix such as "/app/prod-*")");
        policy.covers = member.string;
    } else if (member.key == "approvals") {
        if (number < 0 || number > Policy::maxApprovals || number != std::floor(number))
            return badPolicyMember(member, "a whole number from 0 to 10");
        policy.approvals = int(number);
    } else if (member.key == "min_bake") {
        if (number < 0 || number > maxMinBake)
            return badPolicyMember(member, "a number of seconds from 0 to 604800 (a week)");
        policy.minBake = std::llround(number * 1000) * 1000;
    } else if (member.key == "max_first_step") {
        return parsePolicyShare(member, value, 1, policy.maxFirstStep);
    } else if (member.key == "max_unavailable") {
        return parsePolicyShare(member, value, 1, policy.maxUnavailable);
    } else if (member.key == "max_tolerate") {
        return parsePolicyShare(member, value, 0, policy.maxTolerate);
    } else if (member.key == "waves" || member.key == "wave_steps") {
        return parsePolicyWaves(member, policy);
    } else if (member.key == "auto_revert") {
        return parsePolicyFlag(member, policy.autoRevert);
    } else if (member.key == "floor") {
        return parseFloor(member, policy.floor);
    } else if (member.key == "restart_budget") {
        return parsePolicyShare(member, value, 1, policy.restartBudget);
    } else if (member.key == "metric") {
        auto metric = MetricGate::parse(value);
        if (!metric)
            return Problem{400, "bad-policy", metric.error(), "/metric"};
        policy.metric = *std::move(metric);
    } else if (member.key == "forbid_untested") {
        return parsePolicyFlag(member, policy.forbidsUntested);
    } else if (member.key == "approvers") {
        return parseClientNames(member, value, policy.approvers);
    } else if (member.key == "emergency") {
        return parseClientNames(member, value, policy.emergency);
    } else {
        return Problem{400, "unknown-member",
                       "A policy has only the fields `name`, `covers`, `approvals`, `min_bake`, `max_first_step`, "
                       "`max_unavailable`, `max_tolerate`, `metric`, `forbid_untested`, `auto_revert`, `approvers`, "
                       "`emergency`, `waves`, `wave_steps`, `floor` and `restart_budget`: leave out all others.",
                       pointerStep(member.key)};
    }
    return std::nullopt;
}

} // namespace

std::optional<Policy> Policy::parse(QByteArrayView text)
{
    const auto object = parseCanonicalObject(text, maxStoredDepth);
    if (!object)
        return std::nullopt;
    // What this release understands of a later one's policy still holds.
    Policy policy;
    for (const JsonMember &member : object->members)
        parsePolicyMember(member, policy);
    return policy.covers.isEmpty() ? std::nullopt : std::optional(policy);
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
        if (auto problem = parsePolicyMember(member, policy))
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
