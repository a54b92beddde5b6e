// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "charts/plots/sample.h"
#include "client/transport/clusterstatus.h"
#include "client/transport/nodemetrics.h"

#include <QMap>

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

/// Samples of the last ten minutes for the plots and their tables. It has no clock: times are arguments. Memory is
/// bounded, because it keeps at most two samples per interval and removes members without recent samples.
class ClusterHistory
{
public:
    static constexpr std::chrono::minutes span{10};
    /// If samples are closer together, only the last one is kept.
    static constexpr std::chrono::milliseconds interval{500};

    /// writesPerSecond: of the whole cluster. Nothing: not known.
    void add(const ClusterStatus &cluster, std::optional<double> writesPerSecond, qint64 nowMs);
    /// Adds the load of a member. Does nothing if add() has not seen this member.
    void addLoad(const QByteArray &member, const NodeLoad &load, qint64 nowMs);
    /// Begins a gap in all lines. The next add() ends it.
    void addGap(qint64 nowMs);
    void clear() { *this = {}; }

    [[nodiscard]] bool isEmpty() const { return m_newestMs == 0; }
    /// Returns the time of the newest sample or gap. 0: there is none.
    [[nodiscard]] qint64 newestMs() const { return m_newestMs; }

    /// Returns one series per member, ordered by id.
    [[nodiscard]] QList<TimeSeries> phi() const { return series(&Track::phi); }
    /// Returns the seconds since the last comparison of each member.
    [[nodiscard]] QList<TimeSeries> compared() const { return series(&Track::compared); }
    [[nodiscard]] QList<Sample> writes() const { return m_writes; }
    [[nodiscard]] LoadSamples loadOf(const QByteArray &member) const { return m_tracks.value(member).load; }

private:
    struct Track {
        QString address;
        QList<Sample> phi{};
        QList<Sample> compared{};
        LoadSamples load{};
    };

    [[nodiscard]] QList<TimeSeries> series(QList<Sample> Track::*samples) const;
    void removeOldSamples();

    QMap<QByteArray, Track> m_tracks; ///< Keys are the ids of the members.
    QList<Sample> m_writes;
    qint64 m_newestMs = 0;
};

} // namespace nesoi
