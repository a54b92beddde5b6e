// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "history/historyservice.h"

#include "history/historyloop.h"

#include <QMetaObject>

#include <sys/resource.h>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr int maxWaitingReaders = 64;
constexpr int lowPriority = 10; ///< A nice value.
constexpr qint64 maxReservedBytes = 64 * 1024 * 1024; ///< For all states in flight. A single one may need more.

Problem tooManyReaders()
{
    return {503, "overloaded", "Too many clients are reading the history: try again in a second."};
}

} // namespace

HistoryService::HistoryService(const QString &dataFile, const Store &store, const GossipService &gossip,
                               PeerSecurity &security, Writer &writer)
    : m_store(store)
    , m_loop(std::make_unique<HistoryLoop>(dataFile, store, gossip, security, writer, m_isCopied))
{
    m_thread.setObjectName(u"history"_s); // Becomes the thread's name.
    m_loop->moveToThread(&m_thread);
    // Reading can take long. On a busy machine, writes come first. (On Linux, each thread has its own priority.)
    QObject::connect(&m_thread, &QThread::started, m_loop.get(), [this] {
        setpriority(PRIO_PROCESS, 0, lowPriority);
        m_loop->start();
    });
    QObject::connect(
        &m_thread, &QThread::finished, &m_thread, [this] { m_loop.reset(); }, Qt::DirectConnection);
}

HistoryService::~HistoryService()
{
    m_thread.quit();
    m_thread.wait();
}

void HistoryService::start()
{
    m_thread.start();
}

/// Runs work on the thread, or refuses it if too much is waiting there. waiting: counts the work of its kind.
template <typename Answer, typename Work>
void HistoryService::run(std::atomic<int> &waiting, const std::function<void(Answer &&)> &answer, const Answer &refusal,
                         const Work &work)
{
    const bool isRefused = ++waiting > maxWaitingReaders;
    const auto begin = [&waiting, answer, refusal, work, isRefused] {
        --waiting;
        if (isRefused)
            answer(Answer(refusal));
        else
            work();
    };
    QMetaObject::invokeMethod(m_loop.get(), begin, Qt::QueuedConnection);
}

void HistoryService::find(const HistoryQuery &query, const std::function<void(Found &&)> &answer)
{
    run<Found>(m_waiting, answer, tooManyReaders(), [this, query, answer] { m_loop->find(query, answer); });
}

void HistoryService::describe(const HistoryQuery &query, bool findsKeys, const std::function<void(Found &&)> &answer)
{
    run<Found>(m_waiting, answer, tooManyReaders(), [=, this] { m_loop->describe(query, findsKeys, answer); });
}

void HistoryService::read(const VersionName &version, const std::function<void(Text &&)> &answer)
{
    run<Text>(m_waiting, answer, tooManyReaders(), [this, version, answer] { m_loop->read(version, answer); });
}

void HistoryService::rebuild(const StateQuery &query, const std::function<void(Rebuilt &&)> &answer)
{
    const Store::Size size = m_store.size();
    const qint64 bytes
        = StateSearch::memoryFor(size.of(ResourceKind::Application) + size.of(ResourceKind::Schema)
                                 + size.of(ResourceKind::Host) + size.of(ResourceKind::Hook) + size.tombstones);
    const qint64 before = m_reservedBytes->fetch_add(bytes);
    std::shared_ptr<void> reservation(nullptr, [reserved = m_reservedBytes, bytes](void *) { *reserved -= bytes; });
    if (before > 0 && before + bytes > maxReservedBytes)
        reservation.reset();
    run<Rebuilt>(m_waiting, answer, tooManyReaders(), [this, query, reservation, answer] {
        if (reservation.use_count() == 0)
            answer(tooManyReaders());
        else
            m_loop->rebuild(query, reservation, answer);
    });
}

void HistoryService::print(const std::shared_ptr<StatePrinter> &printer, const StatePrinter::Done &done)
{
    QMetaObject::invokeMethod(
        m_loop.get(), [printer, done] { printer->print(done); }, Qt::QueuedConnection);
}

void HistoryService::respondToPeer(const QByteArray &request,
                                   const std::function<void(std::optional<QByteArray> &&)> &answer)
{
    run<std::optional<QByteArray>>(m_waitingPeers, answer, std::nullopt,
                                   [this, request, answer] { answer(m_loop->respondToPeer(request)); });
}

} // namespace nesoi
