// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "history/historyaccess.h"

#include "gossip/gossipservice.h"
#include "gossip/wirecodec.h"
#include "logging.h"

#include <QMetaObject>

#include <algorithm>
#include <memory>
#include <utility>

namespace nesoi
{

namespace
{

constexpr qint64 maxHistoryBytes = 128 * 1024 * 1024;
constexpr int historyIdleMs = 60'000;

} // namespace

HistoryAccess::HistoryAccess(QString dataFile, const Store &nodeStore, const GossipService &nodeGossip,
                             PeerSecurity &security, Writer &nodeWriter, WorkingMemory &nodeMemory,
                             std::atomic<bool> &isDamaged)
    : store(nodeStore)
    , gossip(nodeGossip)
    , writer(nodeWriter)
    , memory(nodeMemory)
    , cluster(clusterHash(nodeGossip.view()->cluster))
    , m_dataFile(std::move(dataFile))
    , m_isDamaged(isDamaged)
    , m_client(security, this)
    , m_idle(this)
{
    m_idle.setSingleShot(true);
    m_idle.setInterval(historyIdleMs);
    connect(&m_idle, &QTimer::timeout, this, [this] { m_reader.reset(); });
}

HistoryAccess::~HistoryAccess()
{
    m_client.stop();
}

Result<HistoryReader *, StorageError> HistoryAccess::reader()
{
    m_idle.start();
    if (!m_reader) {
        auto opened = HistoryReader::open(m_dataFile, [this](const QString &what) { reportDamage(what); });
        if (!opened)
            return opened.error();
        m_reader = *std::move(opened);
    }
    return &*m_reader;
}

void HistoryAccess::reportDamage(const QString &what)
{
    if (!m_isDamaged)
        qCCritical(lcStorage,
                   "%ls is damaged (%ls), so this node may not start again. Check its disk, and replace the file: see "
                   "Damage while a node runs in docs/reference/data-file.md.",
                   qUtf16Printable(m_dataFile), qUtf16Printable(what));
    m_isDamaged = true;
}

HistoryMembers HistoryAccess::members() const
{
    const std::shared_ptr<const ClusterView> view = gossip.view();
    HistoryMembers members;
    for (const Member &member : view->members) {
        const auto isSuccessor
            = [&member](const Member &other) { return other.address == member.address && other.state < member.state; };
        if (member.id == view->self || member.state == MemberState::Left || member.address.port == 0)
            continue;
        if (member.state == MemberState::Alive || std::ranges::none_of(view->members, isSuccessor))
            (member.state == MemberState::Dead ? members.dead : members.reachable).push_back(member);
    }
    std::ranges::stable_sort(members.reachable, {},
                             [](const Member &member) { return std::pair(member.state, -qint64(member.priority)); });
    return members;
}

bool HistoryAccess::hasCompared() const
{
    const std::shared_ptr<const ClusterView> view = gossip.view();
    const auto self = std::ranges::find(view->members, view->self, &Member::id);
    return view->isReady && self != view->members.end() && self->comparedAgoMs;
}

void HistoryAccess::ask(const Member &member, const HistoryRequest &request, int timeoutMs,
                        const std::function<void(std::optional<QByteArray> &&)> &received)
{
    m_client.send({.member = member.address,
                   .path = "/cluster/history",
                   .content = encode(request, cluster, historyFormatFor(member.level)),
                   .timeoutMs = timeoutMs,
                   .maxResponseBytes = maxHistoryBytes},
                  [received](Result<QByteArray, QString> &&response) {
                      received(response ? std::optional(*std::move(response)) : std::nullopt);
                  });
}

void HistoryAccess::post(std::function<void()> &&function)
{
    QMetaObject::invokeMethod(this, std::move(function), Qt::QueuedConnection);
}

} // namespace nesoi
