// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "gossip/seedresolver.h"

#include "endpoint.h"
#include "gossip/hostaddress.h"
#include "logging.h"

#include <QHostAddress>

#include <netdb.h>
#include <sys/socket.h>

#include <algorithm>
#include <system_error>
#include <thread>

namespace nesoi
{

namespace
{

constexpr int roundMs = 1000;
constexpr int roundsForKnownNames = 30;

QString hostOf(const QString &seed)
{
    return seed.left(seed.lastIndexOf(u':'));
}

quint16 portOf(const QString &seed)
{
    return QStringView(seed).mid(seed.lastIndexOf(u':') + 1).toUShort();
}

} // namespace

SeedResolver::SeedResolver(QObject *parent)
    : QObject(parent)
    , m_receiver(std::make_shared<Receiver>())
    , m_again(this)
{
    m_receiver->resolver = this;
    connect(&m_again, &QTimer::timeout, this, &SeedResolver::lookUp);
}

SeedResolver::~SeedResolver()
{
    const std::lock_guard lock(m_receiver->mutex);
    m_receiver->resolver = nullptr;
}

void SeedResolver::start(const QStringList &seeds)
{
    for (const QString &seed : seeds) {
        if (const auto endpoint = parseEndpoint(seed))
            m_numeric.push_back(toNetworkAddress(endpoint->address, endpoint->port));
        else
            m_names.append(seed);
    }
    if (m_names.isEmpty())
        return;
    m_again.start(roundMs);
    lookUp();
}

std::vector<NetworkAddress> SeedResolver::addresses() const
{
    std::vector<NetworkAddress> all = m_numeric;
    for (const QString &name : m_names) {
        const std::vector<NetworkAddress> found = m_found.value(name);
        all.insert(all.end(), found.begin(), found.end());
    }
    return all;
}

bool SeedResolver::hasUnresolved() const
{
    return !std::ranges::all_of(m_names, [this](const QString &name) { return m_found.contains(name); });
}

void SeedResolver::lookUp()
{
    m_rounds = (m_rounds + 1) % roundsForKnownNames;
    for (const QString &name : std::as_const(m_names)) {
        if ((m_found.contains(name) && m_rounds != 0 && !m_isUrgent) || !m_inFlight.insert(name).second)
            continue;
        const auto look = [name, receiver = m_receiver] {
            Found result = find(name);
            const std::lock_guard lock(receiver->mutex);
            if (SeedResolver *resolver = receiver->resolver)
                QMetaObject::invokeMethod(
                    resolver, [resolver, name, result = std::move(result)] { resolver->found(name, result); },
                    Qt::QueuedConnection);
        };
        try {
            std::thread(look).detach();
        } catch (const std::system_error &error) { // The system has refused another thread.
            found(name, {.error = QString::fromLocal8Bit(error.what())});
        }
    }
}

/// Looks up a seed. Blocks until the name server responds, so it is called on a thread of its own.
SeedResolver::Found SeedResolver::find(const QString &seed)
{
    addrinfo hints{};
    hints.ai_socktype = SOCK_DGRAM;
    addrinfo *list = nullptr;
    if (const int error = getaddrinfo(hostOf(seed).toLatin1().constData(), nullptr, &hints, &list); error != 0)
        return {.error = QString::fromLocal8Bit(gai_strerror(error))};
    Found result;
    for (const addrinfo *entry = list; entry; entry = entry->ai_next)
        result.addresses.push_back(toNetworkAddress(QHostAddress(entry->ai_addr), portOf(seed)));
    freeaddrinfo(list);
    return result;
}

void SeedResolver::found(const QString &seed, const Found &result)
{
    m_inFlight.erase(seed);
    const std::vector<NetworkAddress> &addresses = result.addresses;
    if (addresses.empty()) {
        if (m_complaints.insert(seed).second)
            qCWarning(lcGossip, "The seed %ls was not found (%ls). It is looked up again every %d s.",
                      qUtf16Printable(seed), qUtf16Printable(result.error),
                      m_found.contains(seed) && !m_isUrgent ? roundsForKnownNames : 1);
        return;
    }
    m_complaints.erase(seed);
    if (m_found.value(seed) == addresses)
        return;
    m_found.insert(seed, addresses);
    Q_EMIT changed();
}

bool KnownAddresses::update(std::span<const NetworkAddress> members)
{
    std::vector<NetworkAddress> strangers;
    for (const NetworkAddress &member : members) {
        if (std::ranges::find(m_addresses, member) == m_addresses.end()
            && std::ranges::find(strangers, member) == strangers.end())
            strangers.push_back(member);
    }
    const size_t room = maxAddresses - std::min(maxAddresses, m_addresses.size());
    // In a cluster with more members than this, they must not replace each other again and again.
    std::erase_if(m_addresses,
                  [&, surplus = strangers.size() - std::min(strangers.size(), room)](const auto &address) mutable {
                      const bool goes = surplus > 0 && std::ranges::find(members, address) == members.end();
                      surplus -= goes ? 1 : 0;
                      return goes;
                  });
    strangers.resize(std::min(strangers.size(), maxAddresses - std::min(maxAddresses, m_addresses.size())));
    m_addresses.insert(m_addresses.begin(), strangers.begin(), strangers.end());
    return !strangers.empty();
}

} // namespace nesoi
