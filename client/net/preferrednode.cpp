// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/preferrednode.h"
#include "base/output.h"

#include <chrono>
#include <utility>

namespace nesoi::client
{

PreferredNode::PreferredNode(EventLoop &loop, Nodes &nodes, Clock::duration interval)
    : m_nodes(nodes)
    , m_interval(interval)
    , m_request(loop, nodes)
    , m_timer(loop, [this] { check(0); })
{
    scheduleCheck();
}

void PreferredNode::scheduleCheck()
{
    m_timer.start(m_interval / 2 + randomDelay(m_interval));
}

void PreferredNode::check(std::size_t node)
{
    if (node >= m_nodes.current) {
        scheduleCheck();
        return;
    }
    HttpRequest request;
    request.url = "/readyz";
    request.timeout = std::chrono::seconds(3);
    m_request.sendTo(node, std::move(request), [this, node](const HttpResponse &response) {
        if (response.status == 200 && !response.mayBeOutdated() && node < m_nodes.current) {
            log(m_nodes.target(node).name() + " is ready, so it is used again.");
            m_nodes.current = node;
        }
        check(node + 1);
    });
}

} // namespace nesoi::client
