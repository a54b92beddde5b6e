// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "clusterhistory.h"

namespace nesoi
{

namespace
{

/// Appends a sample. If samples are closer together than ClusterHistory::interval, it replaces the last one.
void append(QList<Sample> &samples, const Sample &sample)
{
    const bool replaces = samples.size() >= 2
        && sample.atMs - samples.at(samples.size() - 2).atMs < ClusterHistory::interval.count()
        && samples.last().isKnown() == sample.isKnown();
    if (replaces)
        samples.last() = sample;
    else
        samples << sample;
}

void appendGap(QList<Sample> &samples, qint64 nowMs)
{
    if (!samples.isEmpty() && samples.last().isKnown())
        samples << Sample{nowMs};
}

/// Removes old samples, except the newest of them, so that the line begins at the edge of the plot.
void dropOlder(QList<Sample> &samples, qint64 thanMs)
{
    while (samples.size() >= 2 && samples.at(1).atMs < thanMs)
        samples.removeFirst();
}

} // namespace

void ClusterHistory::add(const ClusterStatus &cluster, std::optional<double> writesPerSecond, qint64 nowMs)
{
    m_newestMs = std::max(m_newestMs, nowMs);
    for (const MemberStatus &member : cluster.members) {
        Track &track = m_tracks[member.id];
        track.address = member.address;
        append(track.phi, {m_newestMs, member.phi});
        if (member.comparedAgoS && cluster.comparisonOf(member) != Comparison::NotNeeded)
            append(track.compared, {m_newestMs, *member.comparedAgoS});
        else
            appendGap(track.compared, m_newestMs);
    }
    if (writesPerSecond)
        append(m_writes, {m_newestMs, *writesPerSecond});
    else
        appendGap(m_writes, m_newestMs);
    // Lines of former members end here.
    for (Track &track : m_tracks) {
        if (track.phi.last().atMs == m_newestMs)
            continue;
        appendGap(track.phi, m_newestMs);
        appendGap(track.compared, m_newestMs);
    }
    removeOldSamples();
}

void ClusterHistory::addLoad(const QByteArray &member, const NodeLoad &load, qint64 nowMs)
{
    const auto track = m_tracks.find(member);
    if (track == m_tracks.end() || !load.metrics)
        return;
    constexpr double megabyte = 1e6;
    LoadSamples &samples = track->load;
    append(samples.memory, {nowMs, load.metrics->memoryBytes / megabyte});
    append(samples.file, {nowMs, load.metrics->fileBytes / megabyte});
    if (!load.perSecond)
        return;
    append(samples.requests, {nowMs, load.perSecond->requests});
    append(samples.errors, {nowMs, load.perSecond->errors});
    append(samples.replicated, {nowMs, load.perSecond->replicated});
}

void ClusterHistory::addGap(qint64 nowMs)
{
    m_newestMs = std::max(m_newestMs, nowMs);
    for (Track &track : m_tracks) {
        appendGap(track.phi, m_newestMs);
        appendGap(track.compared, m_newestMs);
    }
    appendGap(m_writes, m_newestMs);
    removeOldSamples();
}

void ClusterHistory::removeOldSamples()
{
    const qint64 oldest = m_newestMs - std::chrono::milliseconds(span).count();
    dropOlder(m_writes, oldest);
    for (auto track = m_tracks.begin(); track != m_tracks.end();) {
        dropOlder(track->phi, oldest);
        dropOlder(track->compared, oldest);
        LoadSamples &load = track->load;
        for (QList<Sample> *samples : {&load.memory, &load.file, &load.requests, &load.errors, &load.replicated})
            dropOlder(*samples, oldest);
        track = track->phi.last().atMs < oldest ? m_tracks.erase(track) : std::next(track);
    }
}

QList<TimeSeries> ClusterHistory::series(QList<Sample> Track::*samples) const
{
    QList<TimeSeries> list;
    for (auto track = m_tracks.begin(); track != m_tracks.end(); ++track)
        list << TimeSeries{track.key(), track->address, (*track).*samples};
    return list;
}

} // namespace nesoi
