// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/restapi.h"

#include "discovery/missingservices.h"
#include "live/serviceindex.h"
#include "rest/access/requestnote.h"
#include "rest/dryrun.h"
#include "rest/handlers/checkhandler.h"
#include "rest/handlers/differencehandler.h"
#include "rest/handlers/handlers.h"
#include "rest/handlers/readhandler.h"
#include "rest/handlers/rollouthandler.h"
#include "rest/handlers/statuslisthandler.h"
#include "rest/handlers/webpagehandler.h"
#include "rest/largerequests.h"
#include "rest/requestmemory.h"
#include "rest/writes/httpwrite.h"
#include "rest/writes/uploadslips.h"
#include "rollout/rolloutservice.h"
#include "status/statusservice.h"
#include "store/recovery.h"

#include <algorithm>
#include <functional>
#include <utility>

namespace nesoi
{

namespace
{

/// How long a client may still wait after its token has changed.
constexpr auto accessCheckInterval = std::chrono::milliseconds(500);
constexpr qint64 addedToResponses = 1024; ///< Bytes of a web-hook's delivery state, at most.

/// Returns whether the request is a notification that would change something. Such a web-hook would cause another
/// change with each change.
bool isFromWebHook(const Request &request)
{
    return !request.head.isReading() && !request.field("webhook-id").value_or(QByteArray()).isEmpty();
}

bool isList(const RouteMatch &match)
{
    const Route::Handler handler = match.route->handler;
    if (match.resource)
        return !match.resource->isRecord();
    return handler == getPrometheusTargets || handler == getHistory || handler == getSearch || handler == getStatus;
}

/// Returns whether a GET asks for hosts or services, also in Consul's view. An election does not count, because a
/// service without a master should not have to wait.
bool listsHosts(const Request &request, const RouteMatch &match)
{
    if (!match.resource)
        return match.route->handler == getPrometheusTargets;
    const ResourceKind kind = match.resource->kind();
    return kind == ResourceKind::Services || (kind == ResourceKind::Service && !request.target.value("election"));
}

/// Returns a refusal if the request is for hosts that have not registered again after a recovery.
std::optional<Response> withholdHosts(const NodeContext &node, const Request &request, const RouteMatch &match)
{
    if (!listsHosts(request, match))
        return std::nullopt;
    if (withholdsHosts(node.store))
        return Response::refusal(
            {503, "recovering",
             "The cluster was restored from a backup, and its instances are registering again: keep "
             "the hosts that you know, and try again in 30 seconds."});
    const bool discoversService = match.resource && match.resource->kind() == ResourceKind::Service
        && (match.consulQuery || request.target.value("alive") == "true");
    if (discoversService && node.missingServices.isWithheld(match.resource->name(), Qt::CaseSensitive))
        return Response::refusal({503, "recovering",
                                  "The cluster was restored from a backup, and no host of this service has registered "
                                  "again: keep the hosts that you know, and see nesoi status."});
    return std::nullopt;
}

/// Returns what a request is for the audit log. The requests of a batch have their own notes.
RequestNote::Kind auditKindOf(const ApiCall &call, const Route &route)
{
    using enum RequestNote::Kind;
    if (route.method != Route::Method::Get) {
        const bool isDryRun = isDryRunPath(call.target.path)
            || (route.handler == postRollout && call.target.value("dry_run") == "true");
        const bool changesNothing = isDryRun || call.handling.isHeartbeat || route.handler == postKeepAlive
            || route.handler == postCheck || route.handler == postDifferences;
        if (route.handler == postBatch)
            return BulkRead;
        return changesNothing ? Other : Write;
    }
    if (const auto &path = call.resource) // Services are left out, because each instance follows them.
        return path->isRecord() || path->text().startsWith("/srv") ? Other : BulkRead;
    const bool isBulk = route.access == Access::Selection || route.access == Access::WholeSelection
        || route.access == Access::History;
    return isBulk ? BulkRead : Other;
}

/// Returns whether a late response of a route can show what others have written after the request was allowed.
bool showsStoredData(const Route &route)
{
    if (route.method == Route::Method::Get)
        return route.access != Access::Everybody && route.access != Access::EverybodyWithoutTls;
    return route.method == Route::Method::Patch || route.access == Access::Reading || route.handler == postBatch
        || QByteArrayView(route.pattern).contains("/rollout");
}

Problem tokenEndedMeanwhile(bool isReading)
{
    if (isReading)
        return tokenChanged();
    return {
        403, "token-changed",
        "The token of this request changed or expired while it ran. A write may have been stored: read the resource."};
}

Response hookLoop()
{
    return Response::of(
        {403, "hook-loop",
         "A web-hook must not point at Nesoi: a request with a webhook-id header cannot change anything."});
}

} // namespace

RestApi::RestApi(const NodeContext &node, HttpWorker &worker)
    : m_node(node)
    , m_worker(worker)
    , m_crossOrigin(node.corsOrigins)
    , m_transfers(node)
    , m_searches(node.store)
    , m_waiting(node.events, *node.live.at(&worker), longPollCallbacks())
    , m_streams(node.events, *node.live.at(&worker), streamCallbacks())
{
}

LongPolls::Callbacks RestApi::longPollCallbacks()
{
    const auto requestStates = [this](const HookSelection &hooks) {
        m_node.hooks.states(hooks, [this, mailbox = m_worker.mailbox(), hooks](const ShownHookStates &states) {
            mailbox->post([this, hooks, states] { m_waiting.receiveStates(hooks, states, Clock::now()); });
        });
    };
    return {.evaluate = [this](const Read &read) { return evaluateRead(m_node, read); },
            .evaluateWith
            = [this](const Read &read, const auto &states) { return getHooks(m_node.store, read, states); },
            .requestStates = requestStates,
            .answer = [this](quint64 token, Response &&response) { m_worker.answer(token, std::move(response)); },
            .hasSeveralMasters
            = [this](const ResourcePath &service) { return m_node.services.hasSeveralMasters(service.name()); },
            .hostsBetween = std::bind_front(&RolloutParts::hostsBetween, &m_node.rollouts.parts()),
            .hasTime = [this] { return m_worker.hasTime(); }};
}

EventStreams::Callbacks RestApi::streamCallbacks()
{
    return {.stream = [this](quint64 token, const QByteArray &bytes) { return m_worker.stream(token, bytes); },
            .endStream = [this](quint64 token) { m_worker.endStream(token); },
            .hasTime = [this] { return m_worker.hasTime(); },
            .isCurrent = [this](const TokenPointer &token) { return m_authenticator.isCurrent(token); }};
}

/// Returns whether the node lacks the cluster's data, and the request needs it. Tokens are data, too.
bool RestApi::lacksDataFor(const Request &request, const RouteMatch &match)
{
    if (m_gate.isOpen())
        return false;
    if (request.rule && match.route && DataGate::needsData(*match.route))
        return true;
    const auto access
        = m_access.authorize(request, match.route ? match.route->access : Access::AnyToken, match.resource);
    return !access && access.error().status == 401;
}

std::optional<RestApi::Clock::time_point> RestApi::postpone(const Request &request)
{
    const RouteMatch match = matchRoute(request);
    if (lacksDataFor(request, match))
        return m_gate.endOfWait();
    return request.rule && match.route ? m_gate.endOfCatchingUp(request, *match.route) : std::nullopt;
}

bool RestApi::prepare(const Request &request)
{
    return m_authenticator.verify(request, [this, token = request.token] { m_worker.resume(token); });
}

Allowance RestApi::allowance(const Request &request) const
{
    if (!request.rule)
        return {};
    const Route &route = routes()[*request.rule];
    if (route.maxBody == Route::upload)
        return {.maxBody = maxTransferBytes(m_node), .spoolBeside = m_node.dataFile};
    Allowance allowed{route.maxBody, route.access == Access::Members || route.access == Access::EverybodyWithoutTls};
    // What a GET returns can be sent back, also if it came from an import or from a node with higher limits.
    const auto path = route.method == Route::Method::Put ? matchRoute(request).resource : std::nullopt;
    if (const RecordPointer current = path ? m_node.store.find(*path) : RecordPointer())
        allowed.maxBody = std::max(allowed.maxBody, current->body().size() + addedToResponses);
    return allowed;
}

std::optional<Response> RestApi::refuse(const Request &request)
{
    const auto access = checkAccess(request, matchRoute(request));
    const auto problem = access ? checkKindOfBody(request) : std::optional(access.error());
    return problem ? std::optional(responseToRefusal(request, *problem)) : std::nullopt;
}

Response RestApi::responseToRefusal(const Request &request, const Problem &problem) const
{
    Response response = Response::refusal(problem);
    if (m_node.webPage.isEnabled)
        avoidPasswordDialog(request, response);
    return response;
}

void RestApi::noteUnhandled(const Request &request, const Response &response)
{
    if (!m_node.audit || request.head.isReading())
        return;
    if (const auto token = m_access.authorize(request, Access::AnyToken, std::nullopt))
        RequestNote(m_node.audit, request, *token ? (*token)->client() : QByteArray(), RequestNote::Kind::Write)
            .finish(response);
}

Result<TokenPointer, Problem> RestApi::checkAccess(const Request &request, const RouteMatch &match)
{
    if (lacksDataFor(request, match))
        return DataGate::problem();
    auto access = m_access.authorize(request, match.route ? match.route->access : Access::AnyToken, match.resource);
    if (!access) {
        const QByteArray authorization = authorizationOf(request);
        const auto token = m_authenticator.findToken(request, authorization);
        const bool isKnown = token && !authorization.isEmpty();
        RequestNote(m_node.audit, request, isKnown ? (*token)->client() : m_authenticator.findName(authorization),
                    RequestNote::Kind::Other)
            .finish(Response::of(access.error()));
    }
    return access;
}

/// Logs a request that a handler has got. If the response follows later, its token is checked again before it is sent.
/// isLarge: the handler has not run yet, and may still refuse the client.
void RestApi::review(const ApiCall &call, const RouteMatch &match, const std::optional<Response> &response,
                     bool isLarge)
{
    if (match.route->access == Access::Members) // Refusals are a part of the nodes' protocol.
        return;
    const bool isTransfer = match.route->maxBody == Route::upload || match.route->handler == postReencryption;
    if (isTransfer && (!response || response->source))
        return; // The transfer logs its own result, which follows the status of a response with progress.
    const auto kind = m_node.audit ? auditKindOf(call, *match.route) : RequestNote::Kind::Other;
    if (response) {
        if (kind != RequestNote::Kind::Other || isAccessRefusal(response->status))
            RequestNote(m_node.audit, call.request, call.identity(), kind).finish(*response);
        return;
    }
    const TokenPointer token = call.access && showsStoredData(*match.route) ? call.access : nullptr;
    const auto note = kind != RequestNote::Kind::Other || isLarge
        ? std::make_shared<RequestNote>(m_node.audit, call.request, call.identity(), kind)
        : nullptr;
    if (!token && !note)
        return;
    call.handling.review = [this, token, note, isReading = call.request.head.isReading()](Response &late) {
        const bool isCurrent = m_authenticator.isCurrent(token);
        if (note && (isCurrent || !isReading))
            note->finish(late, m_auditLines);
        if (!isCurrent)
            late = Response::refusal(tokenEndedMeanwhile(isReading));
    };
}

std::optional<Response> RestApi::handle(const Request &request, Handling &handling)
{
    const RouteMatch match = matchRoute(request);
    handling.route = match.label;
    if (request.head.method == "GET" || request.head.method == "HEAD")
        handling.fields = m_crossOrigin.fields(*request.message);
    if (request.rule && request.target.path == "/" && m_node.webPage.isEnabled && isNavigation(request))
        return redirectToWebPage();
    const auto access = checkAccess(request, match);
    if (!access)
        return responseToRefusal(request, access.error());
    if (isFromWebHook(request)) {
        RequestNote(m_node.audit, request, *access ? (*access)->client() : QByteArray(), RequestNote::Kind::Other)
            .finish(hookLoop());
        return hookLoop();
    }
    if (!request.rule || !match.route) {
        Response response = respondWithoutRoute(request, match);
        noteUnhandled(request, response);
        return response;
    }
    if (const auto problem = checkKindOfBody(request)) {
        noteUnhandled(request, Response::of(*problem));
        return Response::of(*problem);
    }
    if (match.route->method == Route::Method::Get) {
        if (auto refusal = withholdHosts(m_node, request, match))
            return refusal;
        handling.isList = isList(match);
        handling.isRepeatable = match.route->handler != getExport;
    }
    if (handling.isList && request.listsMustWait)
        return std::nullopt;
    const ApiCall call{m_node,         m_context, request,  request.target,
                       match.resource, *access,   handling, match.consulQuery ? &*match.consulQuery : nullptr};
    const bool isLarge = m_node.largeRequests->takes(call, *match.route);
    auto response = isLarge ? std::nullopt : handleWithinMemory(call, *match.route);
    review(call, match, response, isLarge);
    if (isLarge)
        m_node.largeRequests->add(call, *match.route);
    if (handling.isLongPoll) // The duration of a wait says nothing about the node's speed.
        handling.route = waitingLabel;
    if (handling.isLongPoll && request.isRepeated)
        m_waiting.shortenWait(request.token, Clock::now());
    return response;
}

/// Returns the response to OPTIONS, to an unknown path, or to a method that the path does not take.
Response RestApi::respondWithoutRoute(const Request &request, const RouteMatch &match) const
{
    const QByteArray &path = request.target.path;
    const bool isOptions = request.head.method == "OPTIONS";
    if (match.problem && (!isOptions || path != "*"))
        return Response::of(*match.problem);
    Response response = isOptions
        ? Response{.status = 204}
        : Response::of({405, "method-not-allowed", path + " takes " + match.allowed + ": use one of these."});
    response.addField("Allow", match.allowed);
    if (isOptions)
        m_crossOrigin.addPreflight(response, *request.message);
    return response;
}

/// Posts one task for all replies of a batch.
void RestApi::written(std::vector<WriteOutcome> &&outcomes)
{
    m_worker.mailbox()->post([this, outcomes = std::move(outcomes)] { respondToWrites(outcomes); });
}

/// Waits for the audit log only once for many responses.
void RestApi::respondToWrites(const std::vector<WriteOutcome> &outcomes)
{
    constexpr qsizetype maxHeldBytes = 256 * 1024;
    for (auto outcome = outcomes.begin(); outcome != outcomes.end();) {
        std::vector<std::pair<quint64, Response>> responses;
        responses.reserve(outcomes.size());
        std::string lines;
        m_auditLines = &lines;
        for (qsizetype bytes = 0; outcome != outcomes.end() && bytes < maxHeldBytes; ++outcome) {
            auto &[token, response] = responses.emplace_back(outcome->token, responseTo(*outcome));
            m_worker.review(token, response);
            bytes += response.body.size();
        }
        m_auditLines = nullptr;
        if (!lines.empty()) {
            m_node.audit->add(lines);
            m_node.audit->flush();
        }
        for (auto &[token, response] : responses)
            m_worker.answer(token, std::move(response));
    }
}

void RestApi::woken()
{
    const auto now = Clock::now();
    m_streams.eventsAdded(now);
    m_waiting.noteStatus(m_node.status->announcedRevision());
    m_waiting.eventsAdded(now);
    // The clients would wait for changes that do not come. Only a new response can tell them.
    const bool isStale = m_node.budget.isStale.load(std::memory_order_relaxed);
    if (!std::exchange(m_wasStale, isStale) && isStale) {
        m_streams.endAll();
        m_waiting.endAllWaits(now);
    }
}

void RestApi::clientDisconnected(quint64 token)
{
    m_waiting.clientDisconnected(token);
    m_streams.clientDisconnected(token);
    m_transfers.clientDisconnected(token);
}

void RestApi::clientHalfClosed(quint64 token)
{
    m_waiting.endWait(token, Clock::now());
}

void RestApi::writable(quint64 token)
{
    m_streams.writable(token, Clock::now());
}

std::optional<RestApi::Clock::time_point> RestApi::nextDeadline() const
{
    auto next = m_waiting.nextDeadline();
    if (const auto stream = m_streams.nextDeadline())
        next = std::min(next.value_or(*stream), *stream);
    if (next && !m_node.tokens.isOpen())
        next = std::min(*next, m_nextAccessCheck);
    return next;
}

void RestApi::deadlineReached(Clock::time_point now)
{
    if (!m_node.tokens.isOpen() && now >= m_nextAccessCheck) {
        m_nextAccessCheck = now + accessCheckInterval;
        const auto isCurrent = [this](const TokenPointer &token) { return m_authenticator.isCurrent(token); };
        m_waiting.endOutdated(isCurrent);
        m_streams.endOutdated(isCurrent);
    }
    m_areStreamsFirst = !m_areStreamsFirst; // The first may use up the time.
    if (m_areStreamsFirst)
        m_streams.deadlineReached(now);
    m_waiting.deadlineReached(now);
    if (!m_areStreamsFirst)
        m_streams.deadlineReached(now);
}

void RestApi::drain()
{
    m_waiting.drain();
    m_streams.drain();
}

} // namespace nesoi
