// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/policy.h"
#include "rest/handlers/handlers.h"
#include "rest/writes/httpwrite.h"
#include "rest/writes/parsebody.h"

#include <algorithm>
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

/// Returns the warnings for a policy that has probably a typo. It would show only when it is too late.
ApiWarnings warnOfPolicy(const Store &store, const Policy &policy)
{
    ApiWarnings warnings;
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
    if (const auto policy = write ? Policy::parse(write->request.document.text) : std::nullopt)
        write->request.warnings = warnOfPolicy(call.node.store, *policy);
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
