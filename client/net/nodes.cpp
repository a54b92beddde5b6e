// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/nodes.h"
#include "base/apipath.h"
#include "base/document.h"
#include "base/output.h"
#include "base/proxy.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace nesoi::client
{

using namespace std::chrono_literals;

namespace
{

constexpr std::chrono::seconds longPoll = 15s; ///< Short, because only its end shows that a machine was switched off
constexpr std::chrono::seconds longPollJitter = 5s; ///< A long poll is shorter by less than this.
constexpr std::chrono::milliseconds pollPhaseJitter = 200ms; ///< After a long poll, whose length is whole seconds
constexpr std::chrono::seconds reconnectJitter = 1s;
constexpr std::chrono::milliseconds maxSearchTime = 3s; ///< For a node that is neither cut off nor stale
constexpr std::chrono::seconds searchPause = 5s; ///< After a search that has found no such node
constexpr std::chrono::milliseconds headStart = 250ms; ///< Of each node over the next one in a race, as in RFC 8305
constexpr std::chrono::seconds commandPatience = 2s; ///< Then a command probes the node that has its request.
constexpr std::chrono::seconds commandHeadStart = 3s; ///< Of that probe over those of the other nodes
constexpr std::chrono::milliseconds lookupInterval = 2ms; ///< At first; a request checks this often for addresses.
constexpr std::chrono::milliseconds otherLookupsTime = 100ms; ///< A request waits this long for later nodes' addresses.
constexpr int maxProbeBudget = 10;
constexpr std::chrono::seconds maxCatchUpTime = 30s;
constexpr std::chrono::milliseconds catchUpInterval = 200ms;
constexpr int maxTokenRetries = 4; ///< For one request
constexpr std::chrono::milliseconds issuerKeysInterval = 500ms;

bool hasFailed(const HttpResponse &response)
{
    // "not-stored-here": The disk of the node has refused a write that other nodes may have stored.
    return response.status == 0 || isUnavailable(response) || hasProblemType(response, "not-stored-here");
}

std::string outdatedText(const std::string &node, Freshness freshness)
{
    return node
        + (freshness == Freshness::Stale
               ? " is stale (its disk refuses writes, or it is catching up with the other nodes)"
               : " is cut off from the majority of its cluster");
}

} // namespace

Freshness freshnessOf(const HttpResponse &response)
{
    if (response.isStale)
        return Freshness::Stale;
    return response.isCutOff ? Freshness::CutOff : Freshness::Current;
}

std::string describe(Freshness freshness)
{
    if (freshness == Freshness::Stale)
        return "stale";
    return freshness == Freshness::CutOff ? "cut off" : "current";
}

bool isUnavailable(const HttpResponse &response)
{
    return response.status >= 502 && response.status <= 504;
}

bool isRefusedAccess(const HttpResponse &response)
{
    return response.status == 401 || response.status == 403;
}

bool isUnknownRoute(const HttpResponse &response)
{
    return hasProblemType(response, "unknown-path");
}

bool isProblemOfNode(const HttpResponse &response)
{
    return !ApiProblem::parse(response.body).type.empty();
}

bool hasProblemType(const HttpResponse &response, ProblemName type)
{
    return response.status >= 400 && ApiProblem::parse(response.body).is(type);
}

void Nodes::updateTargets()
{
    if (hasFixedTargets)
        return;
    const std::vector<NodeTarget> found = names.targetsOf(urls, spreadKey);
    const NodeTarget used = target(current);
    auto place = std::ranges::find(found, used.key(), &NodeTarget::key);
    if (place == found.end())
        place = std::ranges::find(found, used.url, &NodeTarget::url);
    // Requests in flight refer to nodes by their index. So a shorter list is repeated to fill all places.
    targets.resize(std::max(targets.size(), found.size()));
    for (std::size_t node = 0; node < targets.size(); ++node)
        targets[node] = found[node % found.size()];
    if (targets[current].key() != used.key())
        current = place == found.end() ? 0 : static_cast<std::size_t>(place - found.begin());
}

NodeTarget Nodes::target(std::size_t node) const
{
    return targets.empty() ? NodeTarget{urls[node]} : targets[node];
}

Nodes Nodes::only(std::size_t node) const
{
    Nodes nodes = *this;
    nodes.targets = {target(node)};
    nodes.hasFixedTargets = true;
    nodes.current = 0;
    return nodes;
}

std::optional<std::string> Nodes::currentToken(bool isRefused)
{
    followContextFile(*this);
    if (login)
        return login->currentToken();
    return tokenCommand ? tokenCommand(isRefused) : tokenFile.currentToken();
}

std::string Nodes::tokenHint() const
{
    if (login)
        return login->hint();
    return tokenCommand ? "The token is from --token-command." : tokenFile.tokenHint();
}

std::vector<std::string> Nodes::cacheKeys() const
{
    return contextFile.path.empty() ? urls : std::vector{contextFile.path};
}

std::string problemOf(const HttpResponse &response)
{
    if (response.status == 0 || !response.error.empty())
        return response.error;
    const std::string hint = response.hint.empty() ? "" : ' ' + response.hint;
    const ApiProblem problem = ApiProblem::parse(response.body);
    if (problem.detail.empty())
        return "The node responded with HTTP status " + std::to_string(response.status) + '.' + hint;
    const std::string place = problem.pointer.value_or("");
    const bool isUnsafe = problem.is("too-few-copies") && !problem.is("not-stored-here");
    return (isUnsafe ? "The change is stored, but not safe. " : "") + problem.detail.substr(0, 1000)
        + (place.empty() ? "" : " (at " + place.substr(0, 200) + ')') + hint;
}

NodeRequest::NodeRequest(EventLoop &loop, Nodes &nodes)
    : m_loop(loop)
    , m_nodes(nodes)
    , m_lookupTimer(loop, [this] { awaitAddresses(); })
    , m_catchUpTimer(loop, [this] { awaitStaleNode(); })
    , m_failoverTimer(loop, [this] { tryNode(); })
    , m_raceTimer(loop, [this] { extendRace(); })
    , m_silentNodeProbe(loop)
{
}

void NodeRequest::send(HttpRequest request, HttpTransfer::Done done)
{
    m_done = std::move(done);
    m_failures = Failures();
    m_catchUpEnd.reset();
    prepare(std::move(request), [this] {
        m_choice = NodeChoice(m_nodes.count(), m_nodes.current);
        m_loop.keepConnectionsTo(m_nodes.target(m_nodes.current).key());
        tryNode();
    });
}

void NodeRequest::sendTo(std::size_t node, HttpRequest request, HttpTransfer::Done done)
{
    prepare(std::move(request), [this, node, done = std::move(done)] { sendToNode(node, done); });
}

void NodeRequest::cancel()
{
    std::ranges::for_each(m_transfers, &HttpTransfer::cancel);
    m_lookupTimer.stop();
    m_catchUpTimer.stop();
    m_failoverTimer.stop();
    stopRace();
}

bool NodeRequest::isInFlight() const
{
    return m_lookupTimer.isActive() || m_catchUpTimer.isActive() || m_failoverTimer.isActive()
        || std::ranges::any_of(m_transfers, &HttpTransfer::isInFlight);
}

void NodeRequest::prepare(HttpRequest request, std::function<void()> begin)
{
    cancel();
    m_request = std::move(request);
    if (isConfigPath(m_request.url))
        m_request.contentType = "application/octet-stream"; // It names no format.
    if (m_request.method != "GET" && !m_nodes.reason.empty())
        m_request.fields.push_back("Nesoi-Reason: " + m_nodes.reason);
    if (m_request.method != "GET" && m_nodes.isEmergency)
        m_request.fields.emplace_back("Nesoi-Emergency: true");
    if (m_nodes.isEmergency) // A node stays stale if it has lost all other nodes.
        m_request.needsCurrentData = false;
    m_token = m_nodes.currentToken();
    m_tokenRetries = 0;
    m_nodes.certificates.refresh();
    if (m_nodes.certificates.isOpen())
        m_request.certificates = m_nodes.certificates.text();
    m_begin = std::move(begin);
    m_preparedAt = Clock::now();
    awaitAddresses();
}

/// Waits for the first look-up of the names. One that takes long delays a request only while there is no other node.
void NodeRequest::awaitAddresses()
{
    m_nodes.updateTargets();
    const auto isAwaited = [this](const NodeTarget &target) { return m_nodes.names.isAwaited(target.url); };
    Clock::duration limit{};
    if (std::ranges::all_of(m_nodes.targets, isAwaited))
        limit = m_request.timeout;
    else if (isAwaited(m_nodes.target(m_nodes.current)))
        limit = std::min(maxSearchTime, m_request.timeout);
    else if (std::ranges::any_of(m_nodes.targets, isAwaited))
        limit = otherLookupsTime;
    if (const Clock::duration waited = Clock::now() - m_preparedAt; waited < limit && !m_nodes.hasFixedTargets) {
        m_lookupTimer.start(lookupInterval + waited / 20);
        return;
    }
    while (m_transfers.size() < m_nodes.count())
        m_transfers.emplace_back(m_loop);
    std::exchange(m_begin, {})();
}

bool NodeRequest::isWriteOfCommand() const
{
    return m_nodes.isCommand && m_request.method != "GET" && !m_request.isRepeatable // Checks are repeatable.
        && !m_request.url.contains("dry_run=");
}

/// Returns whether another node may get the request after one has responded.
bool NodeRequest::canBeRepeated() const
{
    return m_request.isRepeatable || (m_request.method == "GET" && !m_request.consume);
}

bool NodeRequest::isTooStale(const HttpResponse &response) const
{
    return m_request.needsCurrentData && response.isStale && !hasFailed(response) && response.status != 401;
}

void NodeRequest::proceed(NodeChoice::Step step)
{
    using enum NodeChoice::Step;
    switch (step) {
    case Try:
        return tryNode();
    case Search:
        return searchBetterNode();
    case UseOutdated:
        return useOutdatedNode();
    case AwaitStale:
        return awaitStaleNode();
    case Fail:
        return fail();
    }
}

void NodeRequest::tryNode()
{
    // A stale node may carry out a write. If its response would be of no use, it must not get the request.
    if (canBeRepeated() || (m_choice.acceptsOutdated() && !m_request.needsCurrentData)) {
        sendAndReceive();
        return;
    }
    m_isProbing = true;
    if (racesAsCommand())
        startRace();
    probe(m_choice.node(), "/livez", m_request.timeout, [this](HttpResponse response) {
        stopRace();
        const bool isRefusedByProxy = response.isForeign && !response.wasSent; // It may let only the request pass.
        if ((hasFailed(response) && !isRefusedByProxy) || isTooStale(response))
            skipNode(std::move(response));
        else if (response.mayBeOutdated() && !m_choice.acceptsOutdated())
            avoidNode(std::move(response), true);
        else
            sendAndReceive();
    });
}

/// Returns a request that only shows whether a node responds, and whether it is cut off or stale.
HttpRequest NodeRequest::probeRequest(std::size_t node, const char *path, std::chrono::milliseconds timeout) const
{
    const NodeTarget target = m_nodes.target(node);
    HttpRequest request;
    request.node = target.key();
    request.url = target.url + path;
    request.addresses = target.addresses;
    request.timeout = timeout;
    request.certificates = m_request.certificates;
    return request;
}

void NodeRequest::probe(std::size_t node, const char *path, std::chrono::milliseconds timeout, HttpTransfer::Done done)
{
    m_transfers[node].send(probeRequest(node, path, timeout), std::move(done));
}

void NodeRequest::sendToNode(std::size_t node, HttpTransfer::Done done)
{
    const NodeTarget target = m_nodes.target(node);
    HttpRequest request = m_request;
    request.node = target.key();
    request.url = target.url + m_request.url;
    request.addresses = target.addresses;
    request.mustNotBeLate |= isWriteOfCommand() && m_nodes.count() > 1; // Later commands may write to another node.
    if (m_token)
        request.fields.push_back("Authorization: Bearer " + *m_token);
    if (const std::string name = m_nodes.tokenName.value_or(""); !name.empty())
        request.fields.push_back("Nesoi-Token-Name: " + name);
    m_transfers[node].send(std::move(request), std::move(done));
}

void NodeRequest::sendAndReceive()
{
    m_isProbing = false;
    startRace();
    sendToNode(m_choice.node(), [this, sentAt = Clock::now()](HttpResponse response) {
        stopRace();
        if (m_request.patience)
            noteResponseTime(response, Clock::now() - sentAt);
        if (response.status == 204 && response.cacheControl.empty())
            confirmOrigin(response);
        else if (response.foreignStatus == 404 && m_request.method == "GET")
            confirmAbsence(response);
        else
            receive(std::move(response));
    });
}

/// A response without a body has no other mark of a node than Cache-Control. If that is missing, it still comes from a
/// node if a proxy removes this header from all responses.
void NodeRequest::confirmOrigin(const HttpResponse &response)
{
    probe(m_choice.node(), "/livez", maxSearchTime, [this, response](const HttpResponse &other) {
        receive(other.status == 200 && other.cacheControl.empty() ? response : response.asForeign());
    });
}

/// Some proxies replace each 404 with a page of their own. That status counts if a node is behind the proxy.
void NodeRequest::confirmAbsence(const HttpResponse &response)
{
    probe(m_choice.node(), "/livez", maxSearchTime, [this, response](const HttpResponse &other) {
        if (other.status != 200)
            return receive(response);
        HttpResponse missing = other; // It says whether the node is cut off or stale.
        missing.status = 404;
        missing.body.clear();
        missing.error = "A proxy has responded with HTTP status 404, so "
            + m_request.url.substr(0, m_request.url.find('?')) + " probably does not exist.";
        receive(std::move(missing));
    });
}

void NodeRequest::noteResponseTime(const HttpResponse &response, Clock::duration time)
{
    if (!hasFailed(response) && time < *m_request.patience + m_nodes.responseTime)
        m_nodes.probeBudget = std::min(m_nodes.probeBudget + 1, maxProbeBudget);
    // It rises only slowly, because a node often stalls before it fails.
    m_nodes.responseTime = std::min(time, m_nodes.responseTime + *m_request.patience / 2);
}

void NodeRequest::startRace()
{
    if (m_nodes.count() > 1 && m_request.patience)
        m_raceTimer.start(*m_request.patience + m_nodes.responseTime);
    else if (m_nodes.count() > 1 && m_nodes.isCommand)
        m_raceTimer.start(commandPatience);
}

/// Probes one more node while the response is overdue. The first is the node that has the request: if it wins the race,
/// it is only waiting for its disk or its leader, and another node would do the same work again.
void NodeRequest::extendRace()
{
    if (!racesAsCommand() && m_nodes.probeBudget == 0)
        return;
    m_nodes.probeBudget -= racesAsCommand() ? 0 : 1;
    const std::size_t node = (m_choice.node() + m_racingNodes) % m_transfers.size();
    if (++m_racingNodes < m_transfers.size())
        m_raceTimer.start(racesAsCommand() && m_racingNodes == 1 ? commandHeadStart : headStart);
    if (node == m_choice.node()) {
        HttpRequest request = probeRequest(node, "/livez", m_request.timeout);
        request.node += "/livez"; // A pool of its own, so that the additional connection does not stay open.
        m_silentNodeProbe.send(std::move(request), [this](const HttpResponse &response) {
            const bool mayHang = racesAsCommand() && response.isStale && !m_choice.acceptsOutdated(); // On its disk
            if (mayHang || (hasFailed(response) && !isProblemOfNode(response)))
                return;
            stopRace();
            if (racesAsCommand()) // The node may still freeze, long before the request times out.
                startRace();
        });
    } else if (!m_choice.isTried(node)) {
        probe(node, "/livez", m_request.timeout, [this, node](const HttpResponse &response) {
            if (!hasFailed(response) && (!response.mayBeOutdated() || racesAsCommand()))
                leaveSilentNode(node, response.mayBeOutdated());
        });
    }
}

void NodeRequest::stopRace()
{
    m_raceTimer.stop();
    m_racingNodes = 0;
    m_silentNodeProbe.cancel();
    for (std::size_t node = 0; node < m_transfers.size(); ++node) {
        if (node != m_choice.node())
            m_transfers[node].cancel();
    }
}

void NodeRequest::leaveSilentNode(std::size_t next, bool isOutdated)
{
    if (m_request.consume && m_transfers[m_choice.node()].hasBegunResponse()) // A part of it may have been used.
        return;
    cancel();
    log(nameOf(m_choice.node()) + " does not respond, so " + nameOf(next) + " is tried.");
    m_failures.isRepeated |= !m_isProbing;
    m_failures.errors += (m_failures.errors.empty() ? "" : "; ") + nameOf(m_choice.node()) + ": It does not respond";
    ++m_failures.count;
    m_choice.select(next);
    if (isOutdated)
        tryNode();
    else
        sendAndReceive();
}

void NodeRequest::receive(HttpResponse response)
{
    m_failures.isRepeated |= response.isRepeated;
    if (retryForToken(response))
        return;
    if (hasFailed(response) && response.isFinal) {
        if (!response.hasUnreadableFile)
            response.error = "The response of " + nameOf(m_choice.node())
                + describeProxy(m_nodes.target(m_choice.node()).url) + " was interrupted: " + response.error + '.';
        finish(std::move(response));
    } else if (hasFailed(response) || isTooStale(response) || response.status == 401
               || (isConfigPath(m_request.url) && isUnknownRoute(response))) { // Compat(0.1.0): No /config there.
        // A node says itself that it has written nothing. Other errors may come from a proxy.
        m_failures.isRepeated |= (hasFailed(response) && response.wasSent && !isProblemOfNode(response))
            || hasProblemType(response, "not-stored-here") || (isTooStale(response) && !canBeRepeated());
        skipNode(std::move(response));
    } else if (response.mayBeOutdated() && !m_choice.acceptsOutdated() && canBeRepeated()) {
        avoidNode(std::move(response), false);
    } else {
        accept(std::move(response));
    }
}

/// Sends the request to the same node again if its token has been replaced or edited in the meantime, or if the node is
/// fetching the keys for a JWT. Returns false for all other responses.
bool NodeRequest::retryForToken(const HttpResponse &response)
{
    const bool lacksKeys = hasProblemType(response, "issuer-keys");
    const bool isAboutToken = response.status == 401 || lacksKeys || hasProblemType(response, "token-changed");
    if (!isAboutToken || m_tokenRetries == maxTokenRetries)
        return false;
    const std::optional<std::string> sent = std::exchange(m_token, m_nodes.currentToken(response.status == 401));
    if (response.status == 401 && m_token == sent)
        return false;
    ++m_tokenRetries;
    m_failures.isRepeated |= response.status == 403; // The token has changed while the node was writing.
    if (lacksKeys)
        m_failoverTimer.start(issuerKeysInterval);
    else
        sendAndReceive();
    return true;
}

/// Goes on with the next node after a failure.
void NodeRequest::skipNode(HttpResponse response)
{
    const NodeTarget target = m_nodes.target(m_choice.node());
    if (hasFailed(response)) // The node may have moved, or may have been replaced.
        m_nodes.names.refresh();
    if (response.isForeign && m_nodes.localAddress.empty())
        m_nodes.localAddress = response.localAddress;
    m_failures.hasForeignResponse |= response.isForeign && !isUnavailable(response);
    const bool isOld = isUnknownRoute(response); // Compat(0.1.0): These nodes know no configuration files.
    const bool isStale = isTooStale(response);
    if (isOld || isStale || (hasFailed(response) && isProblemOfNode(response)))
        m_failures.kind = std::max(m_failures.kind, isOld ? Failures::Kind::TooOld : Failures::Kind::Unavailable);
    if (isStale) {
        response.error = outdatedText("It", Freshness::Stale)
            + ", so this command cannot compare with its data. Name another node in --node, or check the disk.";
    }
    m_failures.errors += (m_failures.errors.empty() ? "" : "; ") + target.name() + describeProxy(target.url) + ": "
        + (isOld ? "too old" : problemOf(response));
    ++m_failures.count;
    if (response.status == 401 && ++m_failures.refusals == 1)
        m_failures.refusal = std::move(response);
    if (m_failures.refusals == m_failures.count && m_token == m_nodes.refusedToken
        && Clock::now() < m_nodes.refusedUntil)
        return fail();
    const NodeChoice::Step step = m_choice.skip(isStale, m_nodes.current);
    if (step == NodeChoice::Step::Try && m_failures.count == 1 && m_request.maxFailoverDelay > 0ms)
        m_failoverTimer.start(randomDelay(m_request.maxFailoverDelay));
    else
        proceed(step);
}

/// Sends the request to the stale node once it has caught up, as after a restart. Does not wait for a faulty disk.
void NodeRequest::awaitStaleNode()
{
    const bool isFirst = !m_catchUpEnd;
    const Clock::time_point end = m_catchUpEnd.value_or(Clock::now() + maxCatchUpTime);
    m_catchUpEnd = end;
    probe(m_choice.node(), "/readyz", maxSearchTime, [this, isFirst, end](const HttpResponse &response) {
        if (response.status == 200) {
            sendAndReceive();
        } else if (hasProblemType(response, "starting") && Clock::now() < end) {
            if (isFirst)
                log("Waiting for " + nameOf(m_choice.node()) + " to catch up with the other nodes.");
            m_catchUpTimer.start(catchUpInterval);
        } else {
            fail();
        }
    });
}

/// Ends a request that no node could serve.
void NodeRequest::fail()
{
    m_choice.select(m_choice.first());
    HttpResponse result;
    if (m_failures.refusal) {
        result = *std::move(m_failures.refusal);
        result.hint = m_nodes.tokenHint();
        if (result.isForeign)
            result.error += ". A proxy in front of the node may have refused the request. " + result.hint;
        if (m_failures.refusals == m_nodes.count()) {
            m_nodes.refusedToken = m_token;
            m_nodes.refusedUntil = Clock::now() + 30s + randomDelay(30s);
        }
        m_nodes.localAddress = result.localAddress;
    } else if (m_failures.kind == Failures::Kind::TooOld) { // Compat(0.1.0): These nodes know no configuration files.
        result.status = 501; // Not 404, which would mean that the application does not exist.
        result.error = "No node supports configuration files (" + m_failures.errors
            + "). Upgrade nesoid, or use the JSON document /app/" + nameInPath(m_request.url) + '.';
    } else {
        result.error
            = (m_failures.kind == Failures::Kind::Unavailable ? "No node is available (" : "Cannot reach any node (")
            + m_failures.errors + ").";
        if (m_failures.hasForeignResponse)
            result.error += " Check --node, and any proxy in front of the node.";
        if (m_failures.isRepeated && isWriteOfCommand())
            result.error += " The write may have been stored, so check that before you repeat the command.";
    }
    finish(std::move(result));
}

/// Looks for another node, because this one is cut off or stale. isProbe: it has not received the request.
void NodeRequest::avoidNode(HttpResponse response, bool isProbe)
{
    const bool maySearch = Clock::now() >= m_nodes.nextSearch;
    proceed(m_choice.avoid({m_choice.node(), std::move(response), isProbe}, m_nodes.current, maySearch));
}

/// Probes all remaining nodes at once, so that those that are switched off delay the request only once.
void NodeRequest::searchBetterNode()
{
    const auto giveUpIfLast = [this] {
        if (isInFlight())
            return;
        m_nodes.nextSearch = Clock::now() + searchPause;
        useOutdatedNode();
    };
    for (std::size_t node = 0; node < m_transfers.size(); ++node) {
        if (m_choice.isTried(node))
            continue;
        probe(node, "/livez", std::min(m_request.timeout / 3, maxSearchTime), [=, this](const HttpResponse &response) {
            if (hasFailed(response) || response.mayBeOutdated()) {
                giveUpIfLast();
                return;
            }
            cancel();
            if (awaitsRejoining())
                return giveUpIfLast();
            const NodeChoice::Outdated &outdated = m_choice.outdated();
            if (m_nodes.freshness == Freshness::Current && m_nodes.current != node)
                log(outdatedText(nameOf(outdated.node), freshnessOf(outdated.response)) + ", so " + nameOf(node)
                    + " is tried.");
            m_nodes.current = node;
            m_choice.select(node);
            sendAndReceive();
        });
    }
    giveUpIfLast();
}

/// If this client was cut off with its node, that one rejoins in a moment, too. Until then, the others take the hosts
/// of this site for expired.
bool NodeRequest::awaitsRejoining()
{
    if (m_nodes.freshness != Freshness::CutOff)
        return false;
    m_nodes.linkBackAt = m_nodes.linkBackAt.value_or(Clock::now());
    return Clock::now() < *m_nodes.linkBackAt + searchPause;
}

void NodeRequest::useOutdatedNode()
{
    NodeChoice::Outdated outdated = m_choice.takeOutdated();
    m_nodes.current = outdated.node;
    if (outdated.isProbe)
        sendAndReceive();
    else
        accept(std::move(outdated.response));
}

void NodeRequest::accept(HttpResponse response)
{
    const std::string node = nameOf(m_choice.node());
    if (hasProblemType(response, "bad-syntax") && isConfigPath(m_request.url))
        response.hint = "With nesoi, use --format.";
    m_nodes.localAddress = response.localAddress;
    const Freshness freshness = freshnessOf(response);
    const Freshness earlier = std::exchange(m_nodes.freshness, freshness);
    if (freshness != earlier)
        m_nodes.linkBackAt.reset();
    if (freshness != earlier && freshness == Freshness::Current)
        log(node + " is now in use, and it is not " + describe(earlier) + '.');
    else if (freshness != earlier)
        log("Warning: " + outdatedText(node, freshness) + ". Its data may be out of date"
            + (response.isStale ? "." : ", and changes reach the other nodes only later."));
    if (response.isDecidedAlone && response.status / 100 == 2 && isWriteOfCommand()
        && !std::exchange(m_nodes.hasWarnedOfLeader, true))
        log("Warning: " + node
            + " could not ask the leader, and has decided this write alone. It may overwrite a "
              "change on another node, or be overwritten. See `nesoi status`.");
    finish(std::move(response));
}

void NodeRequest::finish(HttpResponse response)
{
    if (m_choice.node() != m_choice.first()) // Otherwise another request may have chosen a better node meanwhile.
        m_nodes.current = m_choice.node();
    m_loop.keepConnectionsTo(m_nodes.target(m_nodes.current).key());
    m_nodes.hasResponded = response.status != 0;
    response.isRepeated = m_failures.isRepeated;
    response.failedNodes = m_failures.count;
    const HttpTransfer::Done done = std::exchange(m_done, {}); // It may send the next request.
    done(std::move(response));
}

HttpResponse sendAndWait(EventLoop &loop, Nodes &nodes, HttpRequest request, const int &signal)
{
    std::optional<HttpResponse> result;
    NodeRequest nodeRequest(loop, nodes);
    if (signal == 0)
        nodeRequest.send(std::move(request), [&](HttpResponse response) { result = std::move(response); });
    while (!result && signal == 0)
        loop.processEvents();
    if (!result)
        result.emplace().error = "A signal has interrupted the request.";
    return *std::move(result);
}

HttpResponse sendAndWait(Nodes &nodes, HttpRequest request)
{
    EventLoop loop;
    return sendAndWait(loop, nodes, std::move(request));
}

HttpResponse sendToNodesInTurn(EventLoop &loop, Nodes &nodes, const HttpRequest &request,
                               bool (*needsOtherNode)(const HttpResponse &))
{
    HttpResponse response = sendAndWait(loop, nodes, request);
    for (std::size_t tried = 1; tried < nodes.count() && needsOtherNode(response); ++tried) {
        nodes.current = (nodes.current + 1) % nodes.count();
        response = sendAndWait(loop, nodes, request);
    }
    return response;
}

ResourceWatch::ResourceWatch(EventLoop &loop, Nodes &nodes, std::string path,
                             std::function<void(const HttpResponse &)> function)
    : m_path(std::move(path))
    , m_function(std::move(function))
    , m_request(loop, nodes)
    , m_timer(loop, [this] { sendRequest(); })
{
}

std::string ResourceWatch::withQuery(const std::string &path) const
{
    return m_companion ? withParameter(path, m_companion->query()) : path;
}

void ResourceWatch::stop()
{
    m_request.cancel();
    m_timer.stop();
    if (m_companion)
        m_companion->observe({});
}

void ResourceWatch::resume(const std::optional<std::string> &etag)
{
    m_request.cancel();
    m_hasResponse = etag.has_value();
    m_etag = etag.value_or("");
    scheduleRequest();
}

void ResourceWatch::skipPause()
{
    if (!m_timer.isActive() || !m_problem.empty() || Clock::now() < m_skippedAt + 1s)
        return;
    m_skippedAt = Clock::now();
    m_timer.start({});
}

void ResourceWatch::scheduleRequest(Clock::duration maxJitter)
{
    // At most one request per second, also if a proxy does not let the node wait.
    m_timer.start(std::max<Clock::duration>(m_sentAt + 1s - Clock::now(), 0s) + randomDelay(maxJitter));
}

void ResourceWatch::sendRequest()
{
    HttpRequest request;
    request.url = withQuery(m_path);
    request.maxResponse = m_maxResponse;
    if (m_hasResponse) { // The first response comes at once, also if the resource does not exist.
        const auto wait = std::chrono::ceil<std::chrono::seconds>(longPoll - randomDelay(longPollJitter));
        request.fields.push_back("Prefer: wait=" + std::to_string(wait.count()));
        request.timeout = wait + 5s;
        request.maxFailoverDelay = reconnectJitter;
    }
    if (!m_etag.empty())
        request.fields.push_back("If-None-Match: " + m_etag);
    m_sentAt = Clock::now();
    m_request.send(std::move(request), [this](const HttpResponse &response) { receive(response); });
}

void ResourceWatch::receive(const HttpResponse &response)
{
    const bool hadVersion = !m_etag.empty();
    const std::string problem = response.status == 200 || response.status == 304 || response.status == 404
        ? std::string()
        : problemOf(response);
    scheduleRequest(!problem.empty() ? reconnectJitter : response.status == 200 ? 0ms : pollPhaseJitter);
    m_servesCompanion = m_companion && m_companion->observe(response);
    const bool isNewProblem = problem != std::exchange(m_problem, problem);
    const bool isDeletion = response.status == 404 && (hadVersion || !m_hasResponse);
    if (problem.empty()) {
        m_hasResponse = true;
        if (response.status != 304)
            m_etag = response.status == 200 ? response.etag : std::string();
    }
    if (response.status == 200 || isDeletion || (!problem.empty() && isNewProblem))
        m_function(response);
}

HttpRequest commandRequest(std::string method, std::string path, std::string body)
{
    HttpRequest request;
    request.method = std::move(method);
    request.url = std::move(path);
    request.body = std::move(body);
    request.timeout = commandTimeout;
    request.progressRestartsTimeout = true;
    request.maxResponse = maxBodyBytes;
    return request;
}

HttpRequest comparisonRequest(std::string path)
{
    HttpRequest request = commandRequest("GET", std::move(path));
    request.needsCurrentData = true;
    return request;
}

} // namespace nesoi::client
