// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "net/readynode.h"
#include "base/output.h"
#include "base/progress.h"
#include "base/proxy.h"
#include "common/text/duration.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <string>
#include <utility>

namespace nesoi::client
{

namespace
{

constexpr std::chrono::milliseconds readinessInterval{200};

/// Asks one node whether it is ready.
class ReadinessProbe
{
public:
    enum class State : std::uint8_t { Starting, Impaired, Ready };

    ReadinessProbe(EventLoop &loop, Nodes &nodes, std::size_t node)
        : m_request(loop, nodes)
        , m_node(node)
    {
    }

    /// Does nothing while the last request is in flight.
    void ask()
    {
        if (m_request.isInFlight())
            return;
        HttpRequest request;
        request.url = "/readyz";
        m_request.sendTo(m_node, std::move(request), [this](const HttpResponse &response) { receive(response); });
    }

    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] const std::string &problem() const { return m_problem; }

private:
    void receive(const HttpResponse &response)
    {
        const bool isAbsent = response.status == 0 || (isUnavailable(response) && !isProblemOfNode(response));
        if (isAbsent || hasProblemType(response, "starting") || hasProblemType(response, "stopping"))
            m_state = State::Starting;
        else
            m_state = response.status == 200 ? State::Ready : State::Impaired;
        m_problem = problemOf(response);
    }

    NodeRequest m_request;
    std::size_t m_node;
    State m_state = State::Starting;
    std::string m_problem = "It does not respond";
};

std::string describeUnreadyNodes(const Nodes &nodes, const std::deque<ReadinessProbe> &probes)
{
    std::string text;
    for (std::size_t node = 0; node < probes.size(); ++node) {
        const NodeTarget target = nodes.target(node);
        text += (node == 0 ? "" : "; ") + target.name() + describeProxy(target.url) + ": " + probes[node].problem();
    }
    return text;
}

} // namespace

bool awaitReadyNode(Nodes &nodes, std::optional<std::chrono::milliseconds> limit)
{
    using enum ReadinessProbe::State;
    if (!limit)
        return true;
    const Clock::time_point start = Clock::now();
    EventLoop loop;
    Timer round(loop, [] {});
    Progress progress;
    std::deque<ReadinessProbe> probes; // All nodes are asked at once, so that a silent one delays nothing.
    do {
        while (probes.size() < nodes.count()) // A name may have got more addresses.
            probes.emplace_back(loop, nodes, probes.size());
        std::ranges::for_each(probes, &ReadinessProbe::ask);
        // As in all commands, the first node is preferred.
        for (round.start(readinessInterval); round.isActive() && probes.front().state() != Ready;)
            loop.processEvents();
        if (const auto ready = std::ranges::find(probes, Ready, &ReadinessProbe::state); ready != probes.end()) {
            nodes.current = static_cast<std::size_t>(ready - probes.begin());
            return true;
        }
        nodes.names.refresh();
        progress.show("waiting for a node to become ready, "
                      + formatDuration(std::chrono::floor<std::chrono::seconds>(Clock::now() - start)) + " of "
                      + formatDuration(*limit));
    } while (Clock::now() < start + *limit && std::ranges::contains(probes, Starting, &ReadinessProbe::state));
    if (std::ranges::contains(probes, Impaired, &ReadinessProbe::state))
        return true;
    progress.clear();
    log("No node became ready within " + formatDuration(*limit) + " (" + describeUnreadyNodes(nodes, probes)
        + "). Check --node and the log of nesoid, or give --wait-ready more time.");
    return false;
}

} // namespace nesoi::client
