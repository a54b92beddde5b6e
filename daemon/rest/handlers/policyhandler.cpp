// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/policy.h"
#include "rest/handlers/handlers.h"
#include "rest/writes/httpwrite.h"
#include "rest/writes/parsebody.h"

#include <utility>

namespace nesoi
{

namespace
{

/// Returns why a valid policy would not work in this cluster.
std::optional<Problem> checkNewPolicy(const NodeContext &node, const Document &document)
{
    if (topLevelMember(document.text, "approvals").toDouble() > 0 && node.tokens.isOpen())
        return Problem{403, "open-mode",
                       "This node runs in open mode, in which clients have no identity, so it cannot count approvals: "
                       "start the nodes with a cluster key first, or leave out `approvals`.",
                       "/approvals"};
    const QByteArrayView covers = topLevelMember(document.text, "covers");
    for (const RecordPointer &other : node.store.members(ResourcePath::policies(), {}).records) {
        if (other->name() != document.path.name() && topLevelMember(other->body(), "covers") == covers)
            return Problem{409, "conflict",
                           other->pathText().toByteArray()
                               + " has the same `covers`, and only one policy can count: change that one instead.",
                           "/covers"};
    }
    return std::nullopt;
}

} // namespace

std::optional<Response> putPolicy(const ApiCall &call)
{
    auto document = parseBody(call.node, *call.resource, call.request.body, documentLimits(call.node));
    if (const auto problem = document ? checkNewPolicy(call.node, *document) : std::nullopt)
        return Response::of(*problem);
    return submitWrite(call.node, prepareWrite(call, WriteRequest::Operation::Put, std::move(document)),
                       call.request.isAlone);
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
