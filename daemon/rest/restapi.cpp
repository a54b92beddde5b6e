// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/restapi.h"

#include "rest/handlers/metricspage.h"
#include "rest/handlers/prometheustargets.h"

#include <QHttpServerRequest>

#include <algorithm>
#include <iterator>
#include <utility>

namespace nesoi
{

namespace
{

using Method = QHttpServerRequest::Method;

/// How long a client may still receive changes after its token has changed.
constexpr auto accessCheckInterval = std::chrono::milliseconds(500);

Response methodNotAllowed(Route route, const QByteArray &path)
{
    const QByteArrayView allowed = methodsOf(route);
    Response response
        = Response::of({405, "method-not-allowed", path + " takes " + allowed.toByteArray() + ": use one of these."});
    response.addField("Allow", allowed);
    return response;
}

/// Returns whether the request is a notification that would change something. Such a web-hook would cause another
/// change with each change.
bool isFromWebHook(const Request &request)
{
    return !request.head.isReading() && !request.message.value("webhook-id").isEmpty();
}

Response hookLoop()
{
    return Response::of(
        {403, "hook-loop", "A web-hook must not point at Nesoi: a request with a webhook-id changes nothing here."});
}

} // namespace

RestApi::RestApi(const NodeContext &node, HttpWorker &worker)
    : m_node(node)
    , m_worker(worker)
    , m_access(node)
    , m_inbox(std::make_shared<WorkerInbox>(worker))
    , m_records(node, *this)
    , m_applications(node, m_records, worker, m_inbox)
    , m_collections(node.store, node.liveness, node.representations)
    , m_hooks(node, worker, m_inbox)
    , m_history(node, worker, m_inbox)
    , m_imports(node, worker, m_inbox)
    , m_searches(node.store, worker)
    , m_status(node)
    , m_cluster(node)
    , m_peers(node, worker, m_inbox)
    , m_crossOrigin(node.corsOrigins)
    , m_waiting(node.events, *node.live.at(&worker), longPollCallbacks())
    , m_streams(node.events, *node.live.at(&worker), streamCallbacks())
{
}

RestApi::~RestApi()
{
    m_inbox->close();
}

LongPolls::Callbacks RestApi::longPollCallbacks()
{
    return {.evaluate = [this](const Read &read) { return evaluate(read); },
            .evaluateWith
            = [this](const Read &read, const ShownHookStates &states) { return evaluateWith(read, states); },
            .requestStates =
                [this](const HookSelection &hooks) {
                    m_hooks.requestStates(hooks, [this, hooks](const ShownHookStates &states) {
                        m_waiting.receiveStates(hooks, states, Clock::now());
                    });
                },
            .answer = [this](quint64 token, Response &&response) { m_worker.answer(token, std::move(response)); }};
}

EventStreams::Callbacks RestApi::streamCallbacks()
{
    return {.stream = [this](quint64 token, const QByteArray &bytes) { return m_worker.stream(token, bytes); },
            .endStream = [this](quint64 token) { m_worker.endStream(token); }};
}

std::optional<Problem> RestApi::refuse(const RequestHead &head, const QByteArray &client)
{
    const auto target = Target::parse(head.target);
    if (!target) // handle() answers this.
        return std::nullopt;
    const auto access = m_access.check(head, *target, matchRoute(target->path), client);
    return access ? std::nullopt : std::optional(access.error());
}

std::optional<Response> RestApi::handle(const Request &request, Route &route)
{
    const auto target = Target::parse(request.head.target);
    if (!target)
        return Response::of(target.error());
    const RouteMatch match = matchRoute(target->path);
    route = match.route;
    const auto access = m_access.check(request.head, *target, match, request.client);
    auto response = access ? dispatch({request, *target, match, *access}, route)
                           : std::optional(Response::refusal(access.error()));
    const Method method = request.message.method();
    if (response && (method == Method::Get || method == Method::Head))
        response->fields += m_crossOrigin.fields(request.message);
    return response;
}

std::optional<Response> RestApi::dispatch(const Call &call, Route &route)
{
    const Request &request = call.request;
    const Method method = request.message.method();
    if (call.target.path == "*" && method == Method::Options)
        return options(Route::Other, request);
    if (isFromWebHook(request))
        return hookLoop();
    if (call.match.problem)
        return Response::of(*call.match.problem);
    if (method == Method::Options)
        return options(route, request);
    return request.head.isReading() ? read(call, route) : write(call);
}

Response RestApi::options(Route route, const Request &request) const
{
    Response response{.status = 204};
    response.addField("Allow", methodsOf(route));
    m_crossOrigin.addPreflight(response, request.message);
    return response;
}

std::optional<Response> RestApi::read(const Call &call, Route &route)
{
    const Request &request = call.request;
    switch (route) {
    case Route::Index:
        return StatusHandler::index(call.access);
    case Route::Cluster:
        return m_cluster.get();
    case Route::Discovery:
        return prometheusTargets(m_node, call.target, call.access);
    case Route::Events:
        return events(call);
    case Route::Livez:
        return StatusHandler::livez();
    case Route::Readyz:
        return m_status.readyz();
    case Route::Metrics:
        return metricsPage(m_node);
    case Route::HookDeliveries:
        return m_hooks.deliveries(*call.match.path, request, m_crossOrigin.fields(request.message));
    case Route::History:
    case Route::AllHistory:
        return readHistory(call);
    case Route::Export:
        return m_history.exportFile(call.target);
    case Route::Search:
        return m_searches.begin(request, call.target, call.access, m_crossOrigin.fields(request.message));
    case Route::HookTest:
    case Route::Import:
    case Route::Compare:
    case Route::HookPeers:
    case Route::HistoryPeers:
        return methodNotAllowed(route, call.target.path);
    default:
        return readResource(call, route);
    }
}

std::optional<Response> RestApi::write(const Call &call)
{
    const auto &[request, target, match, access] = call;
    const Method method = request.message.method();
    const Route route = match.route;
    const bool isOfPeer = route == Route::Compare || route == Route::HookPeers || route == Route::HistoryPeers;
    if (method == Method::Post && isOfPeer)
        return m_peers.handle(request, route);
    if (method == Method::Post && route == Route::HookTest)
        return m_hooks.test(*match.path, request);
    const QByteArray client = access ? access->name : request.client;
    if (method == Method::Post && route == Route::Import)
        return m_imports.handle(request, target, access, client);
    if (method == Method::Post && route == Route::Hooks)
        return m_records.post(*match.path, request, client);
    if (method == Method::Put && route == Route::Application)
        return m_applications.put(*match.path, request, target, client);
    if (method == Method::Put && route == Route::ConfigFile)
        return m_applications.putFile(*match.path, request, target, client);
    const bool isRecord
        = route == Route::Application || route == Route::Host || route == Route::Hook || route == Route::Token;
    if (method == Method::Put && isRecord)
        return m_records.put(*match.path, request, client);
    if (method == Method::Delete && isRecord)
        return m_records.remove(*match.path, request, client);
    return methodNotAllowed(route, target.path);
}

std::optional<Response> RestApi::readHistory(const Call &call) const
{
    const auto &[request, target, match, access] = call;
    const HistoryHandler::Call ofHistory{request, target, access, m_crossOrigin.fields(request.message),
                                         match.isOfFile};
    if (match.route == Route::AllHistory)
        return m_history.allVersions(ofHistory);
    return match.version.isEmpty() ? m_history.versionsOf(*match.path, ofHistory)
                                   : m_history.text(*match.path, match.version, ofHistory);
}

std::optional<Response> RestApi::readResource(const Call &call, Route &route)
{
    const auto &[request, target, match, access] = call;
    const ResourcePath &path = *match.path;
    auto read = Read::of(path, target, request);
    if (!read)
        return Response::of(read.error());
    read->baseUrl = baseUrl(request, m_node);
    read->access = access;
    read->isOfFile = match.isOfFile;
    const bool mayWait = read->wait || !read->isSeen(m_node.store);
    if (!mayWait) {
        auto answer = evaluate(*read);
        if (answer)
            return answer;
    }
    read->crossOrigin = m_crossOrigin.fields(request.message);
    if (mayWait) {
        auto answer = m_waiting.begin(request.token, *std::move(read), Clock::now());
        if (!answer) // The duration of a wait says nothing about the node's speed.
            route = Route::Waiting;
        return answer;
    }
    const auto answer = [this, token = request.token, asked = *read](const ShownHookStates &states) {
        Response response = m_hooks.answer(asked, states);
        response.fields += asked.crossOrigin;
        m_worker.answer(token, std::move(response));
    };
    m_hooks.requestStates(hooksOf(*read), answer);
    return std::nullopt;
}

/// Returns nothing if delivery states are needed first.
std::optional<Response> RestApi::evaluate(const Read &read) const
{
    if (!read.isSeen(m_node.store))
        return LongPolls::notSeenYet();
    if (read.path.isOfHooks())
        return m_hooks.answerWithoutStates(read);
    return read.path.isRecord() ? getRecord(m_node.store, read) : m_collections.get(read);
}

Response RestApi::evaluateWith(const Read &read, const ShownHookStates &states) const
{
    return read.isSeen(m_node.store) ? m_hooks.answer(read, states) : LongPolls::notSeenYet();
}

Response RestApi::events(const Call &call)
{
    const Request &request = call.request;
    auto filter = EventFilter::of(call.target);
    if (!filter)
        return Response::of(filter.error());
    if (request.message.method() == Method::Head)
        return EventStreams::head();
    filter->access = call.access;
    return m_streams.begin(request.token,
                           {.filter = *std::move(filter),
                            .baseUrl = baseUrl(request, m_node),
                            .lastEventId = request.message.value("Last-Event-ID")},
                           Clock::now());
}

void RestApi::written(std::vector<WriteOutcome> &&outcomes)
{
    {
        const std::lock_guard lock(m_mutex);
        if (m_outcomes.empty())
            m_outcomes = std::move(outcomes);
        else
            std::ranges::move(outcomes, std::back_inserter(m_outcomes));
    }
    m_worker.wake();
}

void RestApi::woken()
{
    std::vector<WriteOutcome> outcomes;
    {
        const std::lock_guard lock(m_mutex);
        outcomes.swap(m_outcomes);
    }
    for (const WriteOutcome &outcome : outcomes)
        m_worker.answer(outcome.token, RecordHandler::written(outcome));
    for (const WorkerInbox::Task &task : m_inbox->take())
        task();
    m_searches.continueFirst();
    const auto now = Clock::now();
    m_streams.eventsAdded(now);
    m_waiting.eventsAdded(now);
}

void RestApi::clientDisconnected(quint64 token)
{
    m_searches.clientDisconnected(token);
    m_waiting.clientDisconnected(token);
    m_streams.clientDisconnected(token);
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
        const auto isCurrent = [this](const TokenPointer &token) { return m_access.isCurrent(token); };
        m_waiting.endOutdated(isCurrent);
        m_streams.endOutdated(isCurrent);
    }
    m_waiting.deadlineReached(now);
    m_streams.deadlineReached(now);
}

void RestApi::drain()
{
    m_waiting.drain();
    m_streams.drain();
}

} // namespace nesoi
