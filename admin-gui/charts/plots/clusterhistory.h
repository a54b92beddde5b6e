// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "charts/plots/sample.h"
#include "client/transport/nodemetrics.h"

#include <QHash>

#include <chrono>
#include <optional>

namespace nesoi
{

/// Samples of the load of one node.
struct LoadSamples {
    QList<Sample> memory{}; ///< In MB.
    QList<Sample> file{}; ///< Size of the data file in MB.
    QList<Sample> requests{}; ///< Per second.
    QList<Sample> errors{}; ///< 5xx responses per second.
    QList<Sample> replicated{}; ///< Records from other nodes per second.

    bool operator==(const LoadSamples &) const = default;
};

/// Samples of the last ten minutes for the plots. It has no clock: times are arguments. Memory is
/// bounded, because it keeps at most two samples per interval and removes members without recent samples.
class ClusterHistory
{
public:
    static constexpr std::chrono::minutes span{10};
    /// If samples are closer together, only the last one is kept.
    static constexpr std::chrono::milliseconds interval{500};

    /// Adds the writes per second of the whole cluster. Nothing: they are not known, and a gap begins.
    void addWrites(std::optional<double> perSecond, qint64 nowMs);
    void addLoad(const QByteArray &member, const NodeLoad &load, qint64 nowMs);
    void clear() { *this = {}; }

    [[nodiscard]] QList<Sample> writes() const { return m_writes; }
    [[nodiscard]] LoadSamples loadOf(const QByteArray &member) const { return m_loads.value(member); }

private:
    void removeOldSamples();

    QHash<QByteArray, LoadSamples> m_loads; ///< Keys are the ids of the members.
    QList<Sample> m_writes;
    qint64 m_newestMs = 0;
};

} // namespace nesoi
