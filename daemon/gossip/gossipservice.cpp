// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/gossipservice.h"

#include "gossip/gossiploop.h"

using namespace Qt::StringLiterals;

namespace nesoi
{

GossipService::GossipService(GossipSetup setup, std::unique_ptr<UdpTransport> transport, const Store &store,
                             Writer &writer, ClusterClock &clock)
    : m_loop(std::make_unique<GossipLoop>(std::move(setup), std::move(transport), store, writer, clock))
{
    m_thread.setObjectName(u"gossip"_s); // Becomes the thread's name.
    m_loop->moveToThread(&m_thread);
    connect(&m_thread, &QThread::started, m_loop.get(), &GossipLoop::start);
    connect(
        &m_thread, &QThread::finished, this, [this] { m_loop.reset(); }, Qt::DirectConnection);
    connect(m_loop.get(), &GossipLoop::ready, this, &GossipService::ready);
    connect(m_loop.get(), &GossipLoop::leadingChanged, this, &GossipService::leadingChanged);
    connect(m_loop.get(), &GossipLoop::handedOver, this, &GossipService::handedOver);
    connect(m_loop.get(), &GossipLoop::staleChanged, this, &GossipService::staleChanged);
    connect(m_loop.get(), &GossipLoop::left, this, [this] {
        m_hasLeft.store(true, std::memory_order_release);
        Q_EMIT left();
    });
}

GossipService::~GossipService()
{
    m_thread.quit();
    m_thread.wait();
}

void GossipService::start()
{
    m_thread.start();
    QMetaObject::invokeMethod(
        m_loop.get(), [] {}, Qt::BlockingQueuedConnection);
}

void GossipService::handOver()
{
    QMetaObject::invokeMethod(m_loop.get(), &GossipLoop::handOver, Qt::QueuedConnection);
}

void GossipService::leave()
{
    QMetaObject::invokeMethod(m_loop.get(), &GossipLoop::leave, Qt::QueuedConnection);
}

void GossipService::finish()
{
    QMetaObject::invokeMethod(m_loop.get(), &GossipLoop::finish, Qt::BlockingQueuedConnection);
}

void GossipService::advanceHorizon()
{
    QMetaObject::invokeMethod(m_loop.get(), &GossipLoop::advanceHorizon, Qt::QueuedConnection);
}

void GossipService::afterReading(std::function<void()> done)
{
    const auto wait = [loop = m_loop.get(), done = std::move(done)] { loop->afterReading(done); };
    QMetaObject::invokeMethod(m_loop.get(), wait, Qt::QueuedConnection);
}

void GossipService::remove(NodeId member, std::function<void(GossipNode::Removal)> done)
{
    const auto remove = [loop = m_loop.get(), member, done = std::move(done)] { done(loop->remove(member)); };
    QMetaObject::invokeMethod(m_loop.get(), remove, Qt::QueuedConnection);
}

void GossipService::declareVoters(std::vector<NodeId> ids, VoterChange change,
                                  std::function<void(std::optional<Problem>)> done)
{
    const auto declare = [loop = m_loop.get(), ids = std::move(ids), change, done = std::move(done)] {
        done(loop->declareVoters(ids, change));
    };
    QMetaObject::invokeMethod(m_loop.get(), declare, Qt::QueuedConnection);
}

std::shared_ptr<const ClusterView> GossipService::view() const
{
    return m_loop->view();
}

WriteService &GossipService::writes() const
{
    return m_loop->writes();
}

void GossipService::askToCompare()
{
    QMetaObject::invokeMethod(m_loop.get(), &GossipLoop::askToCompare, Qt::QueuedConnection);
}

void GossipService::setAddress(const NetworkAddress &address)
{
    const auto set = [loop = m_loop.get(), address] { loop->setAddress(address); };
    QMetaObject::invokeMethod(m_loop.get(), set, Qt::QueuedConnection);
}

void GossipService::committed(const Commit &commit)
{
    m_loop->committed(commit);
}

} // namespace nesoi
