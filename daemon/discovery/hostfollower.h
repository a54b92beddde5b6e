// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "live/serviceindex.h"

#include <QByteArray>
#include <QByteArrayView>

#include <chrono>
#include <functional>
#include <vector>

namespace nesoi
{

/// The time between two calls of each dropUnused(). It is longer than the longest wait of a blocking query.
inline constexpr std::chrono::minutes unusedViewInterval{6};

/// Reports the changes of the hosts of one service, a few at a time. If the ServiceIndex has forgotten what has
/// changed, it reports all hosts again. It keeps nothing for each host, so the receiver must recognize those that it
/// knows.
///
/// Threads: one at a time.
class HostFollower
{
public:
    struct Receiver {
        /// Takes a host that may have changed or was deleted. Returns the size of the text that it has parsed.
        std::function<qsizetype(const ServiceIndex::Host &)> update;
        /// Forgets the hosts whose names are between these two. An empty name is no limit.
        std::function<void(QByteArrayView after, QByteArrayView before)> removeBetween;
    };

    /// since: the receiver has all changes up to this stamp.
    HostFollower(const ServiceIndex &index, QByteArray service, ServiceIndex::Stamp since = 0);

    [[nodiscard]] const QByteArray &service() const { return m_service; }
    /// Reports the next changes, and subtracts the work from a budget: the parsed bytes, and a few for each step.
    /// Returns whether it has reported all changes that happened before this call.
    [[nodiscard]] bool advance(qsizetype &budget, const Receiver &receiver);

private:
    void fetchChanges(const Receiver &receiver);
    void fetchPage(const Receiver &receiver);

    const ServiceIndex &m_index;
    const QByteArray m_service;
    ServiceIndex::Stamp m_stamp; ///< Of the last fetchChanges().
    std::vector<ServiceIndex::Host> m_pending; ///< The last one is next.
    bool m_reportsAll = false;
    QByteArray m_lastName; ///< The last one that was reported while m_reportsAll.
};

} // namespace nesoi
