// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "access/peersecurity.h"
#include "clocks.h"
#include "gossip/comparecodec.h"
#include "gossip/gossipservice.h"
#include "gossip/hostaddress.h"
#include "gossip/secretkeyservice.h"
#include "gossip/wirecodec.h"
#include "gossip/writeservice.h"
#include "history/historyservice.h"
#include "hooks/hookservice.h"
#include "rest/handlers/handlers.h"
#include "status/statusservice.h"

#include <QHostAddress>

#include <algorithm>

namespace nesoi
{

namespace
{

/// Returns the limit for the response to a comparison, unless it has a single larger record.
qint64 maxComparisonBytes(const NodeContext &node)
{
    return std::clamp<qint64>(node.writer.memory().limit / 256, 1 << 20, 4 << 20);
}

Response binary(const QByteArray &body, int status = 200)
{
    return {.status = status, .contentType = "application/octet-stream", .body = body};
}

/// content: empty if the request is not valid. type: of the Problem.
Response respond(const PeerSecurity::IncomingRequest &request, const std::optional<QByteArray> &content,
                 const QByteArray &type)
{
    if (content)
        return binary(PeerSecurity::sealResponse(request, *content));
    return Response::of({400, type,
                         "This is not a valid request from a node of this cluster: only nodes with compatible releases "
                         "and the same --cluster name use this path."});
}

/// Opens the request of another member, and passes it to a function that handles it.
template <typename Handle>
std::optional<Response> openRequest(const ApiCall &call, Handle handle)
{
    const NetworkAddress client = toNetworkAddress(QHostAddress(QString::fromLatin1(call.request.client)), 0);
    const auto opened = call.node.security.openRequest(client, call.request.body, monotonicMilliseconds());
    if (!opened.refusal.isEmpty())
        return binary(opened.refusal, opened.error ? 403 : 200);
    if (opened.error)
        return Response::of({403, "forbidden",
                             "Only other nodes of the cluster may send this request: use the paths of the REST API."});
    return handle(opened);
}

/// Lets a service respond on its own thread. type: of the Problem if the request is not valid.
template <typename Service>
std::optional<Response> passTo(Service &service, const ApiCall &call, const char *type)
{
    return openRequest(call, [&](const PeerSecurity::IncomingRequest &opened) {
        const auto seal = [opened, type](const auto &content) { return respond(opened, content, type); };
        service.respondToPeer(opened.content, call.request.reply().then(seal));
        return std::nullopt;
    });
}

/// Returns the response to a node that compares its data with this node's (docs/internals/wire-format.md). Returns
/// nothing if the request is malformed, of another version, or from a node of another cluster.
std::optional<QByteArray> compareWithPeer(const NodeContext &node, QByteArrayView request)
{
    const auto view = node.gossip.view();
    const quint64 cluster = clusterHash(view->cluster);
    const auto decoded = decodeCompareRequest(request, cluster);
    if (!decoded)
        return std::nullopt;
    CompareResponse response
        = respondToComparison(*decoded, node.store, maxComparisonBytes(node), monotonicMilliseconds());
    response.lacksData = !view->hasData;
    return encode(response, cluster);
}

} // namespace

std::optional<Response> postComparison(const ApiCall &call)
{
    return openRequest(call, [&](const PeerSecurity::IncomingRequest &opened) {
        return respond(opened, compareWithPeer(call.node, opened.content), "bad-comparison");
    });
}

std::optional<Response> postHookRequest(const ApiCall &call)
{
    return passTo(call.node.hooks, call, "bad-hook-question");
}

std::optional<Response> postHistoryRequest(const ApiCall &call)
{
    return passTo(call.node.history, call, "bad-history-request");
}

std::optional<Response> postWriteRequest(const ApiCall &call)
{
    return passTo(call.node.gossip.writes(), call, "bad-write-request");
}

std::optional<Response> postSecretKeysRequest(const ApiCall &call)
{
    return openRequest(call, [&](const PeerSecurity::IncomingRequest &opened) {
        return binary(PeerSecurity::sealResponse(opened, call.node.secretKeyService->respondToPeer()));
    });
}

std::optional<Response> postStatusReport(const ApiCall &call)
{
    return openRequest(call, [&](const PeerSecurity::IncomingRequest &opened) {
        return respond(opened, call.node.status->respondToPeer(opened.content), "bad-status-report");
    });
}

} // namespace nesoi
