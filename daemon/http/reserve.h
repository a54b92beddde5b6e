// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>
#include <QByteArrayList>
#include <QByteArrayView>
#include <QCache>

#include <array>
#include <atomic>
#include <mutex>
#include <optional>

namespace nesoi
{

/// What a connection counts as. All but Client are beyond HttpLimits::maxConnections. Each of those has its own share
/// of the Reserve, so that a flood of one kind cannot displace the others.
enum class Place : quint8 {
    Client,
    Undecided, ///< It waits in the Listener until its first bytes show what it wants.
    Refused, ///< It stays open until the client has read its last response.
    Probe, ///< An essential GET or HEAD.
    Node, ///< An essential POST.
    KnownTls, ///< TLS hides the request, but the address is that of a prober.
    OtherTls,
    Count
};

/// Returns how many descriptors all connections beyond the limit may use together.
[[nodiscard]] int reservedDescriptors();

/// The room that a full node keeps for essential requests: probes, metrics and requests of other nodes. A connection in
/// the reserve is closed after one request.
///
/// Threads: any, except for setEssential().
class Reserve
{
public:
    /// How far essential requests may exceed each of the budgets for input and output.
    static constexpr qint64 extraBytes = 16 * 1024 * 1024;

    /// requests: method and path, such as "GET /livez". Call it before the first connection.
    void setEssential(QByteArrayList requests);
    /// Returns Probe, Node or Refused for the beginning of a request; nothing if it is too short to tell.
    [[nodiscard]] std::optional<Place> placeFor(QByteArrayView request) const;
    [[nodiscard]] bool isEssential(QByteArrayView request) const;

    /// Takes a place, unless all of this kind are taken. Precondition: it is not Client.
    [[nodiscard]] bool take(Place place);
    void release(Place place);

    /// Notes an IP address that probes this node or collects its metrics. Only the most recent ones are kept.
    void addProber(const QByteArray &address);
    [[nodiscard]] bool isProber(const QByteArray &address) const;

private:
    static constexpr qsizetype maxProbers = 1024;

    QByteArrayList m_essential;
    std::array<std::atomic<int>, static_cast<size_t>(Place::Count)> m_taken{};
    mutable std::mutex m_mutex; ///< For m_probers.
    QCache<QByteArray, bool> m_probers{maxProbers};
};

} // namespace nesoi
