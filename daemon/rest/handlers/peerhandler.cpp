// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/handlers/peerhandler.h"

#include "access/peersecurity.h"
#include "clocks.h"
#include "gossip/compareserver.h"
#include "gossip/hostaddress.h"
#include "history/historyservice.h"
#include "hooks/hookservice.h"

#include <QHostAddress>
#include <QHttpServerRequest>

#include <utility>

namespace nesoi
{

namespace
{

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
                         "This is not what a member of this cluster asks: nodes of one version and --cluster name send "
                         "it to each other."});
}

} // namespace

PeerHandler::PeerHandler(const NodeContext &node, HttpWorker &worker, std::shared_ptr<WorkerInbox> inbox)
    : m_node(node)
    , m_worker(worker)
    , m_inbox(std::move(inbox))
{
}

std::optional<Response> PeerHandler::handle(const Request &request, Route route) const
{
    const QHostAddress client(QString::fromLatin1(request.client));
    const auto opened = m_node.security.openRequest(toNetworkAddress(client, 0), request.body, monotonicMilliseconds());
    if (!opened.refusal.isEmpty())
        return binary(opened.refusal, opened.error ? 403 : 200);
    if (opened.error)
        return Response::of({403, "forbidden", "Only other members may send this: use the paths of the REST API."});
    if (route == Route::Compare)
        return respond(opened, m_node.compare.respond(opened.content), "bad-comparison");
    const bool isOfHooks = route == Route::HookPeers;
    const QByteArray problem = isOfHooks ? "bad-hook-question" : "bad-history-request";
    const auto answer = [this, token = request.token, opened, problem](const std::optional<QByteArray> &content) {
        m_worker.answer(token, respond(opened, content, problem));
    };
    const auto forward = [inbox = m_inbox, answer](std::optional<QByteArray> &&content) {
        inbox->put([answer, content = std::move(content)] { answer(content); });
    };
    if (isOfHooks)
        m_node.hooks.respondToPeer(opened.content, forward);
    else
        m_node.history.respondToPeer(opened.content, forward);
    return std::nullopt;
}

} // namespace nesoi
