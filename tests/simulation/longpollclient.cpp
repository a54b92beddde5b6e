// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "longpollclient.h"

#include "http/target.h"

namespace nesoi::simulation
{

namespace
{

constexpr VirtualTime pollSlack = 400 * millisecond; // A worker may be busy with other work for this time.

/// Creates a read like Read::of().
Read readOf(const QByteArray &text)
{
    const Target target = *Target::parse(text);
    Read read{.path = *ResourcePath::parse(target.path), .baseUrl = "http://node"};
    read.selection = *target.selection();
    read.onlyAlive = *target.flag("alive");
    return read;
}

} // namespace

LongPollClient::LongPollClient(Cluster &cluster, const QByteArray &target)
    : m_cluster(cluster)
    , m_random(cluster.random().split())
    , m_target(target)
    , m_read(readOf(target))
{
}

void LongPollClient::start()
{
    askLater(second);
}

void LongPollClient::askLater(VirtualTime max)
{
    m_token = 0;
    m_cluster.timeline().after(m_random.between(0, max), [this] { ask(); });
}

void LongPollClient::ask()
{
    if (!m_node || !m_node->isServing() || m_random.chance(0.1))
        m_node = m_cluster.anyLive();
    if (!m_node) {
        askLater(second);
        return;
    }
    m_read.conditions = {};
    if (!m_known.isNull())
        m_read.conditions.ifNoneMatch = EntityTagList::parse(m_known);
    m_read.wait = std::chrono::seconds(m_random.between(0, 20));
    m_life = m_node->life();
    m_deadline = m_cluster.timeline().now() + m_read.wait->count() * second;
    m_differsSince.reset();
    const auto waiting = m_node->live().wait(Read(m_read), [this](Response &&response) { answered(response); });
    m_token = waiting.token;
    if (waiting.response) {
        answered(*waiting.response);
        return;
    }
    if (m_random.chance(0.1)) {
        m_cluster.timeline().after(m_random.between(0, 5 * second), [this, token = m_token, life = m_life] {
            if (token != m_token || life != m_life || !isConnected())
                return;
            m_node->live().clientDisconnected(m_token);
            askLater(second);
        });
    }
}

bool LongPollClient::isConnected() const
{
    return m_token != 0 && m_node->isUp() && m_node->life() == m_life;
}

void LongPollClient::answered(const Response &response)
{
    const VirtualTime now = m_cluster.timeline().now();
    if (m_read.isUnchanged(response)) {
        if (now < m_deadline && !m_node->isLeaving())
            m_cluster.writeChecker().violated(description() + " ended early without a change");
        if (!m_read.isUnchanged(m_node->live().evaluate(m_read)))
            m_cluster.writeChecker().violated(description() + " received a 304 although something has changed");
    }
    if (response.status != 304)
        m_known = response.status == 200 ? response.entityTag : QByteArray();
    if (now > m_deadline + pollSlack)
        m_cluster.writeChecker().violated(description() + " lasted too long");
    askLater(m_random.chance(0.1) ? 5 * second : 100 * millisecond);
}

void LongPollClient::check()
{
    if (m_token == 0)
        return;
    if (!isConnected()) {
        askLater(2 * second);
        return;
    }
    const VirtualTime now = m_cluster.timeline().now();
    if (now > m_deadline + pollSlack)
        m_cluster.writeChecker().violated(description() + " lasts past its time");
    if (m_read.isUnchanged(m_node->live().evaluate(m_read)))
        m_differsSince.reset();
    else if (now - m_differsSince.value_or(now) > pollSlack)
        m_cluster.writeChecker().violated(description() + " misses a change");
    else if (!m_differsSince)
        m_differsSince = now;
}

QByteArray LongPollClient::description() const
{
    return "a read of " + m_target + " that waits at n" + QByteArray::number(m_node->number());
}

} // namespace nesoi::simulation
