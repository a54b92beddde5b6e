// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/sparenodes.h"
#include "base/output.h"
#include "base/proxy.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace nesoi::client
{

namespace
{

constexpr std::chrono::seconds firstSpareCheck{5};
constexpr std::chrono::seconds spareCheckInterval{60}; ///< On average

} // namespace

SpareNodes::SpareNodes(EventLoop &loop, Nodes &nodes)
    : m_nodes(nodes)
    , m_probe(loop)
    , m_timer(loop, [this] { beginCheck(); })
{
    m_timer.start(firstSpareCheck + randomDelay(firstSpareCheck));
}

void SpareNodes::beginCheck()
{
    m_timer.start(spareCheckInterval * 3 / 4 + randomDelay(spareCheckInterval / 2));
    m_nodes.updateTargets();
    m_nodes.names.refresh();
    m_hadSeveral |= m_nodes.count() > 1;
    m_reached.clear();
    if (m_nodes.hasResponded)
        m_reached.push_back(m_nodes.target(m_nodes.current));
    if (m_hadSeveral)
        check(m_nodes.current, m_nodes.count());
}

/// Tries the nodes in turn until two are known to be there. So a healthy cluster costs one connection.
void SpareNodes::check(std::size_t node, std::size_t remaining)
{
    for (; remaining > 0 && std::ranges::count(m_reached, m_nodes.target(node)) > 0; --remaining)
        node = (node + 1) % m_nodes.count();
    if (remaining == 0 || m_reached.size() > 1)
        return conclude();
    const NodeTarget target = m_nodes.target(node);
    HttpRequest request;
    request.node = "spare";
    request.addresses = target.addresses;
    request.timeout = std::chrono::seconds(3);
    if (usesProxy(target.url)) {
        request.url = target.url + "/livez";
        if (m_nodes.certificates.isOpen())
            request.certificates = m_nodes.certificates.text();
    } else { // The handshakes of TLS would be too costly for a large fleet.
        request.url = "http://" + hostAndPortOf(target.url);
        request.purpose = HttpRequest::Purpose::Connect;
    }
    m_probe.send(std::move(request), [this, node, remaining, target](const HttpResponse &response) {
        if (response.error.empty() && !isUnavailable(response))
            m_reached.push_back(target);
        check((node + 1) % m_nodes.count(), remaining - 1);
    });
}

void SpareNodes::conclude()
{
    const bool isLast = m_reached.size() == 1;
    if (m_reached.empty() || isLast == std::exchange(m_hasWarned, isLast)) // Requests report that none is left.
        return;
    if (isLast)
        log("Warning: of the nodes that this client knows, only " + m_reached.front().name()
            + " is left. If nodes have been replaced, update --node, the addresses of its name, or the context file.");
    else
        log("This client can reach a second node again.");
}

} // namespace nesoi::client
