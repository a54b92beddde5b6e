// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "simulatednetwork.h"

#include <memory>
#include <utility>

namespace nesoi::simulation
{

namespace
{

constexpr VirtualTime leastDelay = 100; // Microseconds, as in one data centre.
constexpr double meanExtraDelay = 150;
constexpr qint64 bytesPerMicrosecond = 50; // TCP: 50 MB/s.
constexpr VirtualTime requestTimeout = 2 * second;

} // namespace

SimulatedNetwork::SimulatedNetwork(Timeline &timeline, Random random)
    : m_timeline(timeline)
    , m_random(random)
{
}

NetworkAddress SimulatedNetwork::addressOf(int node)
{
    NetworkAddress address{.port = 6553};
    address.ip = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff, 10, 0, quint8(node >> 8), quint8(node & 0xff)};
    return address;
}

int SimulatedNetwork::nodeAt(const NetworkAddress &address)
{
    const int node = address.ip[14] << 8 | address.ip[15];
    return address == addressOf(node) ? node : -1;
}

void SimulatedNetwork::listen(int node, Receiver receiver)
{
    m_receivers[node] = std::move(receiver);
}

void SimulatedNetwork::stopListening(int node)
{
    m_receivers.erase(node);
}

bool SimulatedNetwork::reaches(int from, int to) const
{
    const auto groupOf = [this](int node) {
        const auto found = m_groups.find(node);
        return found == m_groups.end() ? 0 : found->second;
    };
    return groupOf(from) == groupOf(to) && !m_isolated.contains(from) && !m_isolated.contains(to)
        && !m_cut.contains({from, to});
}

bool SimulatedNetwork::canAnswerInTime() const
{
    return 2 * m_conditions.extraDelay < requestTimeout;
}

VirtualTime SimulatedNetwork::delay()
{
    return leastDelay + static_cast<VirtualTime>(m_random.exponential(meanExtraDelay)) + m_conditions.extraDelay;
}

void SimulatedNetwork::send(int from, int to, const QByteArray &datagram)
{
    const int copies = m_random.chance(m_conditions.duplication) ? 2 : 1;
    for (int copy = 0; copy < copies; ++copy) {
        if (!reaches(from, to) || m_random.chance(m_conditions.loss))
            continue;
        VirtualTime later = delay();
        if (m_random.chance(m_conditions.reordering))
            later += m_random.between(0, 300 * millisecond);
        m_timeline.after(later, [this, from, to, datagram] { deliver(from, to, datagram); });
    }
}

void SimulatedNetwork::deliver(int from, int to, const QByteArray &datagram)
{
    const auto receiver = m_receivers.find(to);
    if (receiver != m_receivers.end())
        receiver->second(from, datagram);
}

bool SimulatedNetwork::isConnected(int from, int to)
{
    return reaches(from, to) && reaches(to, from) && m_receivers.contains(to)
        && !m_random.chance(m_conditions.breaking);
}

void SimulatedNetwork::request(int from, int to, std::function<qint64()> respond,
                               std::function<void(bool hasSucceeded)> ended)
{
    const auto end = [ended = std::move(ended), isOver = std::make_shared<bool>(false)](bool hasSucceeded) {
        if (!std::exchange(*isOver, true))
            ended(hasSucceeded);
    };
    m_timeline.after(requestTimeout, [end] { end(false); });
    if (!hasTcp(from) || !hasTcp(to) || (m_cut.contains({from, to}) && m_cut.contains({to, from})))
        return;
    m_timeline.after(delay(), [this, from, to, end, respond = std::move(respond)] {
        if (!isConnected(from, to)) {
            end(false);
            return;
        }
        m_timeline.after(delay() + respond() / bytesPerMicrosecond,
                         [this, from, to, end] { end(isConnected(from, to)); });
    });
}

} // namespace nesoi::simulation
