// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/orderedwatch.h"
#include "base/document.h"
#include "base/output.h"

#include <chrono>
#include <utility>

namespace nesoi::client
{

namespace
{

/// A node that is behind the others has their versions after this time. A node that was restored from a backup has not.
constexpr std::chrono::seconds olderVersionDelay{10};
constexpr std::chrono::seconds roundInterval{2};
constexpr std::chrono::seconds otherNodeInterval{15};
constexpr std::chrono::seconds otherNodeIntervalOfFleet{300};

bool showsState(const HttpResponse &response)
{
    return response.status == 200 || response.status == 404;
}

std::string etagOfState(const HttpResponse &response)
{
    return response.status == 200 ? response.etag : std::string();
}

} // namespace

OrderedWatch::OrderedWatch(EventLoop &loop, Nodes &nodes, const std::string &path, Function function,
                           std::function<void()> blocked)
    : m_nodes(nodes)
    , m_path(path)
    , m_function(std::move(function))
    , m_blocked(std::move(blocked))
    , m_position(path)
    , m_watch(loop, nodes, path, [this](const HttpResponse &response) { receive(response); })
    , m_request(loop, nodes)
    , m_roundTimer(loop, [this] { startRound(); })
    , m_checkTimer(loop, [this] { checkOtherNode(); })
{
    if (HostDifferences::existFor(path))
        m_watch.setPath(m_hosts.emplace().nextPath(path));
}

void OrderedWatch::setMaxResponse(std::size_t bytes)
{
    m_maxResponse = bytes;
    m_watch.setMaxResponse(bytes);
}

void OrderedWatch::start(const std::string &position)
{
    m_position = WatchPosition(m_path, position);
    m_watch.start();
}

void OrderedWatch::receive(const HttpResponse &response)
{
    if (!showsState(response)) {
        m_function(response);
        return;
    }
    const ConfigValue body = m_hosts && response.status == 200 ? parseResponse(response.body) : ConfigValue();
    if (HostDifferences::isDifference(body))
        receiveDifference(response, body);
    else
        receiveState(response, m_position.versionsIn(response), false);
}

void OrderedWatch::receiveDifference(HttpResponse response, const ConfigValue &difference)
{
    if (!m_hosts)
        return;
    const bool fits = m_hosts->apply(difference);
    m_watch.setPath(m_hosts->nextPath(m_path));
    if (fits) {
        response.body = m_hosts->printList();
        receiveState(response, m_hosts->versions(), true);
        return;
    }
    m_watch.resume(std::nullopt);
    HttpResponse failure;
    failure.error = "The response does not fit the request. If a proxy caches responses, it must respect their query.";
    m_function(failure);
}

void OrderedWatch::receiveState(const HttpResponse &response, const MemberVersions &members, bool hasAllHosts)
{
    if (m_position.isOlder(members, false) || undoesRemoval(m_nodes.current, response, members)) {
        if (skipIfVetoed(m_nodes.current, response))
            return;
        m_watch.stop();
        m_checkTimer.stop();
        startRound();
        return;
    }
    if (!m_checkTimer.isActive())
        m_checkTimer.start({});
    passOn(m_nodes.current, response, members, hasAllHosts);
}

/// A live host can return with its old version. But another node that is cut off or stale has more likely missed its
/// removal.
bool OrderedWatch::undoesRemoval(std::size_t node, const HttpResponse &response, const MemberVersions &members) const
{
    return response.mayBeOutdated() && node != m_lastNode && m_position.hasReturnedMember(members);
}

void OrderedWatch::passOn(std::size_t node, const HttpResponse &response, const MemberVersions &members,
                          bool hasAllHosts)
{
    m_hasAllHosts = hasAllHosts;
    m_lastNode = node;
    m_position.advance(members);
    m_etag = etagOfState(response);
    m_function(response);
}

bool OrderedWatch::skipIfVetoed(std::size_t node, const HttpResponse &older)
{
    if (!m_veto || !m_veto(older))
        return false;
    m_nodes.current = node;
    m_etag = etagOfState(older);
    resume();
    return true;
}

void OrderedWatch::startRound()
{
    m_round = {.firstNode = m_nodes.current};
    askNextNode();
}

void OrderedWatch::askNextNode()
{
    if (m_round.askedNodes == m_nodes.count()) {
        finishRound();
        return;
    }
    const std::size_t node = (m_round.firstNode + m_round.askedNodes++) % m_nodes.count();
    // The state is read afterwards, because the node may receive the version while this request waits.
    m_request.sendTo(node, requestFor(m_position.seenPath()), [this, node](const HttpResponse &seen) {
        const bool hasSeen = showsState(seen);
        if (seen.status == 0) {
            receiveInRound(node, seen, false);
            return;
        }
        m_request.sendTo(node, requestFor(m_watch.withQuery(m_path)),
                         [this, node, hasSeen](const HttpResponse &state) { receiveInRound(node, state, hasSeen); });
    });
}

void OrderedWatch::receiveInRound(std::size_t node, const HttpResponse &response, bool hasSeenNewest)
{
    const NodeTarget target = m_nodes.target(node);
    const std::string url = target.name();
    if (!showsState(response)) {
        m_round.obstacles[target.url] = url + (response.status == 0 ? " does not respond" : " refuses the request");
        askNextNode();
        return;
    }
    const MemberVersions members = m_position.versionsIn(response);
    const bool isOlder = m_position.isOlder(members, hasSeenNewest) || undoesRemoval(node, response, members);
    if (isOlder && skipIfVetoed(node, response))
        return;
    if (!isOlder && m_etag != etagOfState(response))
        passOn(node, response, members);
    if (!isOlder && !response.mayBeOutdated()) {
        if (!m_round.olderNode.empty())
            log(m_round.olderNode + " has an older version of " + m_path + ", so " + url + " is used.");
        else if (!m_message.empty())
            log(url + " has the known version of " + m_path + " again, or a later one.");
        m_nodes.current = node;
        resume();
        return;
    }
    if (response.mayBeOutdated())
        m_round.obstacles[target.url] = url + " is " + describe(freshnessOf(response));
    else
        m_round.currentUrls.insert(target.url);
    if (isOlder && m_round.olderNode.empty())
        m_round.olderNode = url;
    if (isOlder && (!m_round.older || newestVersion(members) > m_round.olderVersion)) {
        m_round.older = response;
        m_round.olderVersion = newestVersion(members);
    }
    askNextNode();
}

void OrderedWatch::finishRound()
{
    if (!m_round.older) {
        resume();
        return;
    }
    const std::string delay = std::to_string(olderVersionDelay.count()) + " s";
    m_roundTimer.start(roundInterval - randomDelay(roundInterval / 2));
    for (const std::string &url : m_round.currentUrls)
        m_round.obstacles.erase(url);
    if (!m_round.obstacles.empty()) {
        m_olderSince.reset();
        logOnce(m_round.olderNode + " has an older version of " + m_path + ". It is not used while "
                + m_round.obstacles.begin()->second + ". To use it anyway, write it again.");
        if (m_blocked)
            m_blocked();
    } else if (!m_olderSince) {
        m_olderSince = Clock::now();
        logOnce("All nodes have an older version of " + m_path + ". It will be used if they keep it for " + delay
                + '.');
    } else if (Clock::now() - *m_olderSince >= olderVersionDelay) {
        log("The older version of " + m_path + " is used, because all nodes have kept it for " + delay
            + ", which can happen after a restore.");
        m_position = WatchPosition(m_path);
        passOn(m_nodes.current, *m_round.older, m_position.versionsIn(*m_round.older));
        resume();
    }
}

/// Ends the rounds, and returns to long polling.
void OrderedWatch::resume()
{
    m_round = {};
    m_roundTimer.stop();
    m_olderSince.reset();
    m_message.clear();
    m_watch.resume(m_etag);
    scheduleCheck();
}

/// Each check opens a connection, which is too costly for a large fleet. A node that announces rollouts also says when
/// it is stale, so its instances check rarely.
void OrderedWatch::scheduleCheck()
{
    const std::chrono::seconds interval = m_watch.servesCompanion() ? otherNodeIntervalOfFleet : otherNodeInterval;
    m_checkTimer.start(interval - randomDelay(interval / 3));
}

/// Asks one of the other nodes for a later version. A node can be behind without saying so, for example if it is of an
/// earlier release and its disk is full.
void OrderedWatch::checkOtherNode()
{
    if (m_nodes.count() == 1 || !m_position.isSingleResource())
        return;
    scheduleCheck();
    do
        m_checkedNode = (m_checkedNode + 1) % m_nodes.count();
    while (m_checkedNode == m_nodes.current);
    HttpRequest request = requestFor(m_watch.withQuery(m_path));
    if (m_etag && !m_etag->empty())
        request.fields.push_back("If-None-Match: " + *m_etag);
    m_request.sendTo(m_checkedNode, std::move(request), [this](const HttpResponse &response) {
        const MemberVersions members = m_position.versionsIn(response);
        if (response.mayBeOutdated() || !m_position.isLater(members))
            return;
        log(m_nodes.target(m_checkedNode).name() + " has a later version of " + m_path + ", so it is used.");
        m_nodes.current = m_checkedNode;
        passOn(m_checkedNode, response, members);
        resume();
    });
}

void OrderedWatch::logOnce(const std::string &message)
{
    if (message != std::exchange(m_message, message))
        log(message);
}

HttpRequest OrderedWatch::requestFor(const std::string &path) const
{
    HttpRequest request;
    request.url = path;
    request.maxResponse = m_maxResponse;
    return request;
}

} // namespace nesoi::client
