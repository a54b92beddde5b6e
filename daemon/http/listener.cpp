// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/listener.h"

#include "http/channel.h"
#include "logging.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <utility>

namespace nesoi
{

namespace
{

constexpr int backlog = 4096;
constexpr int retryMs = 100;
constexpr int firstBytesMs = 1000; ///< A client beyond the limit that stays silent for this long is refused.
constexpr int decisionsMs = 20;
constexpr int limitWarningMs = 60'000;
constexpr int maxAtOnce = 256; ///< Number of connections to accept before the main thread handles other events.

} // namespace

Listener::Listener(HttpBudget &budget, std::vector<HttpWorker *> workers, QObject *parent)
    : QObject(parent)
    , m_budget(budget)
    , m_workers(std::move(workers))
{
    m_server.setListenBacklogSize(backlog);
    m_retry.setSingleShot(true);
    m_retry.setInterval(retryMs);
    connect(&m_retry, &QTimer::timeout, this, [this] {
        if (m_notifier)
            m_notifier->setEnabled(true);
    });
    m_decisions.setInterval(decisionsMs);
    connect(&m_decisions, &QTimer::timeout, this, &Listener::decideAll);
}

Listener::~Listener()
{
    for (auto &[id, waiting] : m_waiting) {
        waiting.notifier.reset();
        ::close(waiting.descriptor);
    }
}

bool Listener::listen(const QHostAddress &address, quint16 port)
{
    if (!m_server.listen(address, port))
        return false;
    m_server.pauseAccepting();
    m_notifier = std::make_unique<QSocketNotifier>(m_server.socketDescriptor(), QSocketNotifier::Read);
    connect(m_notifier.get(), &QSocketNotifier::activated, this, [this] { accept(maxAtOnce); });
    return true;
}

void Listener::close()
{
    m_notifier.reset();
    m_server.close();
    while (!m_waiting.empty())
        decide(m_waiting.begin()->first, true);
}

void Listener::acceptWaiting()
{
    if (m_notifier)
        accept(backlog + 1);
}

void Listener::accept(int maxCount)
{
    const auto listening = static_cast<int>(m_server.socketDescriptor());
    for (int i = 0; i < maxCount; ++i) {
        const int descriptor = accept4(listening, nullptr, nullptr, SOCK_NONBLOCK | SOCK_CLOEXEC);
        if (descriptor >= 0)
            deal(descriptor);
        else if (errno == EMFILE || errno == ENFILE || errno == ENOBUFS || errno == ENOMEM)
            return pause(errno);
        else if (errno == EAGAIN)
            return;
        // Any other error concerns one connection that is already closed.
    }
}

/// Leaves new clients in the kernel's queue for a while, until other descriptors are closed.
void Listener::pause(int error)
{
    if (!std::exchange(m_exhausted, true))
        qCWarning(lcHttp, "Cannot accept connections (%ls) and will try again. Raise the limit on open files.",
                  qUtf16Printable(qt_error_string(error)));
    m_notifier->setEnabled(false);
    m_retry.start();
}

void Listener::deal(int descriptor)
{
    m_exhausted = false;
    if (const auto place = takePlace(descriptor))
        handOver(descriptor, *place);
    else
        wait(descriptor);
}

/// Lets a connection wait for a place. If necessary, it displaces the oldest one that is no prober, so idle clients
/// cannot block others.
void Listener::wait(int descriptor)
{
    while (!m_budget.reserve.take(Place::Undecided)) {
        const auto oldest = std::ranges::find_if(m_waiting, [](const auto &one) { return !one.second.isProber; });
        decide((oldest != m_waiting.end() ? oldest : m_waiting.begin())->first, true);
    }
    const quint64 id = ++m_lastId;
    auto notifier = std::make_unique<QSocketNotifier>(descriptor, QSocketNotifier::Read);
    connect(notifier.get(), &QSocketNotifier::activated, this, [this, id] {
        m_waiting.at(id).notifier->setEnabled(false); // The bytes stay unread. If they do not suffice, the timer helps.
        decide(id, false);
    });
    m_waiting.emplace(id,
                      Waiting{descriptor, std::move(notifier), QDeadlineTimer(firstBytesMs),
                              m_budget.reserve.isProber(clientAddress(descriptor))});
    if (!m_decisions.isActive())
        m_decisions.start();
}

/// Hands a waiting connection over if it gets a place. mustLeave: it is refused otherwise.
void Listener::decide(quint64 id, bool mustLeave)
{
    const int descriptor = m_waiting.at(id).descriptor;
    const auto place = takePlace(descriptor);
    if (!place && !mustLeave)
        return;
    m_waiting.erase(id);
    m_budget.reserve.release(Place::Undecided);
    handOver(descriptor, place.value_or(Place::Refused));
}

void Listener::decideAll()
{
    for (auto next = m_waiting.begin(); next != m_waiting.end();) {
        const auto &[id, waiting] = *next++;
        const bool isLate = waiting.deadline.hasExpired();
        if (isLate || !waiting.notifier->isEnabled())
            decide(id, isLate);
    }
    if (m_waiting.empty())
        m_decisions.stop();
}

/// Takes a place for a connection, or returns Place::Refused without taking it. Returns nothing if it has to wait.
std::optional<Place> Listener::takePlace(int descriptor)
{
    constexpr int harmlessConnections = 256;
    const int connections = m_budget.connections.load(std::memory_order_relaxed);
    const bool lacksMemory = connections >= harmlessConnections && m_budget.memory.isExhausted();
    if (connections < m_budget.limits.maxConnections && !lacksMemory) {
        m_budget.connections.fetch_add(1, std::memory_order_relaxed);
        return Place::Client;
    }
    if (m_limitWarning.hasExpired()) {
        m_limitWarning.setRemainingTime(limitWarningMs);
        qCWarning(lcHttp,
                  "This node has reached its connection limit of %d, and refuses further clients. %s, or spread the "
                  "clients over more nodes.",
                  lacksMemory ? connections : m_budget.limits.maxConnections,
                  lacksMemory ? "Give it more memory" : "Raise --max-connections and the limit on open files");
    }
    std::array<char, 64> first{};
    const ssize_t size = recv(descriptor, first.data(), first.size(), MSG_PEEK);
    if (size <= 0)
        return size < 0 && errno == EAGAIN ? std::nullopt : std::optional(Place::Refused);
    Reserve &reserve = m_budget.reserve;
    if (first.front() == tlsHandshakeRecord && m_budget.tls.isLoaded()) {
        if (reserve.isProber(clientAddress(descriptor)) && reserve.take(Place::KnownTls))
            return Place::KnownTls;
        return reserve.take(Place::OtherTls) ? Place::OtherTls : Place::Refused;
    }
    const auto place = reserve.placeFor({first.data(), size});
    return place && (*place == Place::Refused || reserve.take(*place)) ? place : std::nullopt;
}

/// Gives a connection to a worker. If too many are being refused, it is closed without a response.
void Listener::handOver(int descriptor, Place place)
{
    HttpWorker &worker = nextWorker();
    if (place == Place::Refused && !m_budget.reserve.take(place)) {
        ::close(descriptor);
        worker.noteTurnedAway();
        return;
    }
    const int on = 1;
    setsockopt(descriptor, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    worker.adopt(descriptor, place);
}

/// Returns the next worker in turn; one that hangs only if all do.
HttpWorker &Listener::nextWorker()
{
    for (size_t i = 0; i < m_workers.size(); ++i) {
        m_next = (m_next + 1) % m_workers.size();
        if (!m_workers[m_next]->hangs())
            break;
    }
    return *m_workers[m_next];
}

} // namespace nesoi
