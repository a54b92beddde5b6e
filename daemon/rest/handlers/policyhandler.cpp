// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/api/instances/hostattributes.h"
#include "common/text/names.h"
#include "instances/countingservices.h"
#include "resource/policy.h"
#include "rest/handlers/handlers.h"
#include "rest/writes/httpwrite.h"
#include "rest/writes/parsebody.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace nesoi
{

namespace
{

bool coversAnything(const Store &store, const Policy &policy)
{
    if (!policy.covers.endsWith('*'))
        return store.holds(*ResourcePath::parse(policy.covers));
    const Selection first{.prefix = policy.covers.chopped(1).split('/').constLast(), .limit = 1};
    return policy.coversServices() ? !store.services(first).services.empty()
                                   : !store.members(ResourcePath::applications(), first).records.empty();
}

/// Compat(0.4.0): Returns the live hosts that a policy covers, and whose `nesoi run` ignores a restart budget.
std::vector<std::string> findHostsWithoutTurns(const NodeContext &node, const Policy &policy)
{
    const std::vector<RecordPointer> covered = policy.covers.endsWith('*')
        ? node.store.liveRecords(ResourceKind::Host, policy.covers.chopped(1))
        : node.store.members(*ResourcePath::parse(policy.covers), {}).records;
    std::vector<std::string> hosts;
    for (const RecordPointer &host : covered) {
        if (!topLevelMember(host->body(), host_attribute::budgetSupport).isNull()
            || topLevelMember(host->body(), "using").isNull() || !node.liveness.isAlive(host->path()))
            continue;
        const PolicyPointer other = node.store.policyOf(host->path().collection());
        if (!other || other->restartBudget || other->covers.size() <= policy.covers.size())
            hosts.emplace_back(asStd(host->pathText()));
    }
    return hosts;
}

/// Returns the warnings for a policy that has probably a typo. It would show only when it is too late.
ApiWarnings warnOfPolicy(const NodeContext &node, const Policy &policy)
{
    const Store &store = node.store;
    ApiWarnings warnings;
    if (auto old = policy.restartBudget ? findHostsWithoutTurns(node, policy) : std::vector<std::string>();
        !old.empty())
        warnings.push_back(ApiWarning::of("old-instances",
                                          "Instances with nesoi 0.4.0 or older take direct writes and reverts at once, "
                                          "without regard to the restart budget. Upgrade nesoi on "
                                              + listOf(old) + '.')
                               .with("count", jsonNumber(old.size()))
                               .with("host", old.front()));
    if (!coversAnything(store, policy))
        warnings.push_back(warningOf("unused-policy",
                                     "The policy protects nothing yet, because no "
                                         + QByteArray(policy.coversServices() ? "service" : "application") + " matches "
                                         + policy.covers + '.'));
    for (const QByteArray &client : policy.approvers + policy.emergency) {
        if (client != "admin" && !store.accountOf(client).token)
            warnings.push_back(
                warningOf("unknown-token", "The policy names " + client + ", but there is no such token.")
                    .with("token", asStd(client)));
    }
    const auto standsForMany = [&store](const QByteArray &client) {
        const auto token = store.accountOf(client).token;
        return token && token->trust && !client.contains('/');
    };
    if (!policy.approvers.isEmpty() && policy.approvers.size() < policy.approvals
        && std::ranges::none_of(policy.approvers, standsForMany))
        warnings.push_back(warningOf(
            "too-few-approvers", "No change can pass, because the policy needs more approvals than it has approvers."));
    return warnings;
}

} // namespace

std::optional<Response> putPolicy(const ApiCall &call)
{
    auto document = parseBody(call.node, *call.resource, call.request.body, documentLimits(call.node));
    auto write = prepareWrite(call, WriteRequest::Operation::Put, std::move(document));
    if (const auto policy = write ? Policy::parse(write->request.document.text) : std::nullopt) {
        WriteRequest &request = write->request;
        request.warnings = warnOfPolicy(call.node, *policy);
        std::ranges::move(warnOfCountingServices(call.node.store, request.document),
                          std::back_inserter(request.warnings));
    }
    return submitWrite(std::move(write), call.request.isAlone);
}

std::optional<Response> getPolicyOfApplication(const ApiCall &call)
{
    const PolicyPointer policy = call.node.store.policyOf(*call.resource);
    const auto path = ResourcePath::policies().member(policy ? policy->name : QByteArray());
    if (const RecordPointer record = path ? call.node.store.find(*path) : RecordPointer())
        return Response{.body = record->shownBody()};
    return Response::of({.status = 404,
                         .type = "not-found",
                         .detail = "No policy covers " + call.resource->text() + '.',
                         .subtype = "no-policy"});
}

} // namespace nesoi
