// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/networkaddress.h"

#include <QHash>
#include <QObject>
#include <QStringList>
#include <QTimer>

#include <memory>
#include <mutex>
#include <set>
#include <span>
#include <vector>

namespace nesoi
{

/// Resolves --seed values to addresses. Host names are looked up again every 30 s, because their addresses may change.
/// A name that was never found is looked up each second, and so are all names while setUrgent() says so.
/// If a name is no longer found, its previous addresses stay: the failure of a name server must not split the cluster.
///
/// It asks the system instead of QHostInfo, which caches names for 60 s.
class SeedResolver : public QObject
{
    Q_OBJECT

public:
    explicit SeedResolver(QObject *parent);
    ~SeedResolver() override;

    void start(const QStringList &seeds); ///< As in Options: isSeed().
    [[nodiscard]] std::vector<NetworkAddress> addresses() const; ///< Addresses that were found so far.

    /// Returns whether a name has no address yet.
    [[nodiscard]] bool hasUnresolved() const;

    /// Sets whether the node misses its cluster, whose members may all have new addresses.
    void setUrgent(bool isUrgent) { m_isUrgent = isUrgent; }

Q_SIGNALS:
    void changed(); ///< addresses() has changed.

private:
    /// A look-up may take longer than this object lives.
    struct Receiver {
        std::mutex mutex;
        SeedResolver *resolver;
    };
    struct Found {
        std::vector<NetworkAddress> addresses{};
        QString error{};
    };
    void lookUp();
    [[nodiscard]] static Found find(const QString &seed);
    void found(const QString &seed, const Found &result);

    std::vector<NetworkAddress> m_numeric;
    QStringList m_names; ///< "HOST:PORT".
    QHash<QString, std::vector<NetworkAddress>> m_found; ///< By name.
    std::set<QString> m_complaints; ///< Names whose failed look-up was already logged.
    std::set<QString> m_inFlight; ///< Names that are being looked up.
    std::shared_ptr<Receiver> m_receiver;
    QTimer m_again;
    bool m_isUrgent = false;
    int m_rounds = 0; ///< Calls of lookUp(), modulo those between two look-ups of a known name.
};

/// The latest addresses of members, at most maxAddresses, from this run and earlier ones. They serve as additional
/// seeds, because the configured seeds may all disappear one day.
class KnownAddresses
{
public:
    static constexpr size_t maxAddresses = 100;

    KnownAddresses() = default;
    explicit KnownAddresses(std::vector<NetworkAddress> remembered) // The latest first.
        : m_addresses(std::move(remembered))
    {
    }

    /// Adds addresses. Returns whether the list has changed. Known addresses keep their places, so they do not cause
    /// writes to disk.
    bool update(std::span<const NetworkAddress> members);

    [[nodiscard]] const std::vector<NetworkAddress> &addresses() const { return m_addresses; }

private:
    std::vector<NetworkAddress> m_addresses;
};

} // namespace nesoi
