// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "credentials.h"
#include "eventloop.h"

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

namespace nesoi
{

/// The nodes of a cluster, and how to reach them.
struct Nodes {
    std::vector<std::string> urls; ///< Such as "http://127.0.0.1:6553"; at least one
    CredentialFile tokenFile; ///< Read for each request, so that a new token needs no restart
    CredentialFile certificates; ///< The trusted authorities. If it is not open, those of the system are trusted.
    std::size_t current = 0; ///< Index of the node that responded last
    std::string localAddress; ///< The address of this machine when a node responded last
};

/// Returns a sentence that says why a request failed.
std::string problemOf(const HttpResponse &response);

/// Returns whether a node or its proxy says that it cannot work at the moment, so that another node may be better.
bool isUnavailable(const HttpResponse &response);

/// Returns whether a node says that it does not know the path of the request.
bool isUnknownRoute(const HttpResponse &response);

/// Sends a request to one of several nodes. They are tried in turn until one responds.
class NodeRequest
{
public:
    NodeRequest(EventLoop &loop, Nodes &nodes);

    /// Sends a request, whose `url` is only a path. Cancels the previous one if it is still in flight.
    void send(HttpRequest request, HttpTransfer::Done done);
    void cancel() { m_transfer.cancel(); }
    [[nodiscard]] bool isInFlight() const { return m_transfer.isInFlight(); }

private:
    void sendToNode();
    void receive(HttpResponse response);

    Nodes &m_nodes;
    HttpTransfer m_transfer;
    HttpRequest m_request;
    HttpTransfer::Done m_done;
    std::size_t m_node = 0;
    std::size_t m_failedNodes = 0;
    bool m_hasMetOldNode = false; ///< A node has responded that it does not know configuration files.
    std::string m_errors; ///< Of the nodes that did not respond
};

/// Sends a request and waits for the response.
HttpResponse sendAndWait(EventLoop &loop, Nodes &nodes, HttpRequest request);

/// Follows a resource by long polling.
class ResourceWatch
{
public:
    /// The function gets the first response and then each one that differs: a new version (200), a deletion (404), or a
    /// problem.
    ResourceWatch(EventLoop &loop, Nodes &nodes, std::string path, std::function<void(const HttpResponse &)> function);

    void setMaxResponse(std::size_t bytes) { m_maxResponse = bytes; }
    void start() { sendRequest(); }

private:
    void sendRequest();
    void receive(const HttpResponse &response);

    std::string m_path;
    std::function<void(const HttpResponse &)> m_function;
    NodeRequest m_request;
    Timer m_timer;
    std::size_t m_maxResponse = HttpRequest().maxResponse;
    Clock::time_point m_sentAt;
    std::string m_etag; ///< Of the newest version; empty if there is none
    std::string m_problem; ///< The last one, if the last response was one
    bool m_hasResponse = false; ///< False until a node has said whether the resource exists
};

} // namespace nesoi
