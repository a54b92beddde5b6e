// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "nodes.h"
#include "apipath.h"
#include "document.h"
#include "proxy.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace nesoi
{

using namespace std::chrono_literals;

namespace
{

constexpr std::chrono::seconds longPoll = 15s; ///< Short, because only its end shows that a machine was switched off

} // namespace

bool isUnavailable(const HttpResponse &response)
{
    return response.status >= 502 && response.status <= 504;
}

bool isUnknownRoute(const HttpResponse &response)
{
    return response.status == 404
        && memberOf(parseResponse(response.body), "detail").text.starts_with("Nothing is here");
}

std::string problemOf(const HttpResponse &response)
{
    if (response.status == 0 || !response.error.empty())
        return response.error;
    const std::string hint = response.hint.empty() ? "" : ' ' + response.hint;
    const std::optional<Json> problem = parseJson(response.body);
    const std::string detail = problem && problem->is_object() ? stringMember(*problem, "detail") : std::string();
    if (detail.empty())
        return "The node responded with HTTP status " + std::to_string(response.status) + '.' + hint;
    const std::string place = stringMember(*problem, "pointer");
    return detail.substr(0, 1000) + (place.empty() ? "" : " (at " + place.substr(0, 200) + ')') + hint;
}

NodeRequest::NodeRequest(EventLoop &loop, Nodes &nodes)
    : m_nodes(nodes)
    , m_transfer(loop)
{
}

void NodeRequest::send(HttpRequest request, HttpTransfer::Done done)
{
    m_request = std::move(request);
    if (isConfigPath(m_request.url))
        m_request.contentType = "application/octet-stream"; // It names no format.
    m_nodes.certificates.refresh();
    if (m_nodes.certificates.isOpen())
        m_request.certificates = m_nodes.certificates.text();
    m_nodes.tokenFile.refresh();
    if (m_nodes.tokenFile.isOpen())
        m_request.fields.push_back("Authorization: Bearer " + m_nodes.tokenFile.token());
    m_done = std::move(done);
    m_node = m_nodes.current;
    m_failedNodes = 0;
    m_hasMetOldNode = false;
    m_errors.clear();
    sendToNode();
}

void NodeRequest::sendToNode()
{
    HttpRequest request = m_request;
    request.url = m_nodes.urls[m_node] + m_request.url;
    m_transfer.send(std::move(request), [this](HttpResponse response) { receive(std::move(response)); });
}

void NodeRequest::receive(HttpResponse response)
{
    const bool hasFailed = response.status == 0 || isUnavailable(response);
    const bool isOld = isConfigPath(m_request.url) && isUnknownRoute(response);
    const std::string proxy = describeProxy(m_nodes.urls[m_node]);
    if (hasFailed && response.isFinal) {
        if (!response.hasUnreadableFile)
            response.error = "The response of " + withoutPassword(m_nodes.urls[m_node]) + proxy
                + " has broken off: " + response.error + '.';
    } else if (hasFailed || isOld) {
        m_hasMetOldNode |= isOld;
        m_errors += (m_errors.empty() ? "" : "; ") + withoutPassword(m_nodes.urls[m_node]) + proxy + ": "
            + (isOld ? "too old" : problemOf(response));
        m_node = (m_node + 1) % m_nodes.urls.size();
        if (++m_failedNodes < m_nodes.urls.size()) {
            sendToNode();
            return;
        }
        response = {};
        response.error = "No node responds (" + m_errors + ").";
        if (m_hasMetOldNode) {
            response.status = 501; // Not 404, which would mean that the application does not exist.
            response.error = "No node knows configuration files (" + m_errors
                + "). Upgrade nesoid, or use the JSON document /app/" + nameInPath(m_request.url) + '.';
        }
    } else {
        if (response.status == 401)
            response.hint = m_nodes.tokenFile.tokenHint();
        else if (response.status == 400 && response.body.find("urn:nesoi:problem:bad-syntax") != std::string::npos
                 && isConfigPath(m_request.url))
            response.hint = "With nesoi, use --format.";
        else if (response.status >= 300 && !proxy.empty() && response.body.find("urn:nesoi:") == std::string::npos)
            response.hint = "The request went" + proxy + '.';
        m_nodes.localAddress = response.localAddress;
    }
    m_nodes.current = m_node;
    const HttpTransfer::Done done = std::exchange(m_done, {}); // It may send the next request.
    done(std::move(response));
}

HttpResponse sendAndWait(EventLoop &loop, Nodes &nodes, HttpRequest request)
{
    std::optional<HttpResponse> result;
    NodeRequest nodeRequest(loop, nodes);
    nodeRequest.send(std::move(request), [&](HttpResponse response) { result = std::move(response); });
    while (!result)
        loop.processEvents();
    return *std::move(result);
}

ResourceWatch::ResourceWatch(EventLoop &loop, Nodes &nodes, std::string path,
                             std::function<void(const HttpResponse &)> function)
    : m_path(std::move(path))
    , m_function(std::move(function))
    , m_request(loop, nodes)
    , m_timer(loop, [this] { sendRequest(); })
{
}

void ResourceWatch::sendRequest()
{
    HttpRequest request;
    request.url = m_path;
    request.maxResponse = m_maxResponse;
    if (m_hasResponse) { // The first response comes at once, also if the resource does not exist.
        request.fields.push_back("Prefer: wait=" + std::to_string(longPoll.count()));
        request.timeout = longPoll + 5s;
    }
    if (!m_etag.empty())
        request.fields.push_back("If-None-Match: " + m_etag);
    m_sentAt = Clock::now();
    m_request.send(std::move(request), [this](const HttpResponse &response) { receive(response); });
}

void ResourceWatch::receive(const HttpResponse &response)
{
    // At most one request per second, also if a proxy does not let the node wait.
    m_timer.start(std::max<Clock::duration>(m_sentAt + 1s - Clock::now(), 0s));
    const bool hadVersion = !m_etag.empty();
    const std::string problem = response.status == 200 || response.status == 304 || response.status == 404
        ? std::string()
        : problemOf(response);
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

} // namespace nesoi
