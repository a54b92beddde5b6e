// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "clusterhistory.h"

#include <algorithm>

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

/// Removes old samples, except the newest of them, so that the line begins at the edge of the plot.
void dropOlder(QList<Sample> &samples, qint64 thanMs)
{
    while (samples.size() >= 2 && samples.at(1).atMs < thanMs)
        samples.removeFirst();
}

} // namespace

void ClusterHistory::addWrites(std::optional<double> perSecond, qint64 nowMs)
{
    m_newestMs = std::max(m_newestMs, nowMs);
    if (perSecond)
        append(m_writes, {m_newestMs, *perSecond});
    else if (!m_writes.isEmpty() && m_writes.last().isKnown())
        m_writes << Sample{m_newestMs};
    removeOldSamples();
}

void ClusterHistory::addLoad(const QByteArray &member, const NodeLoad &load, qint64 nowMs)
{
    if (!load.metrics)
        return;
    constexpr double megabyte = 1e6;
    LoadSamples &samples = m_loads[member];
    append(samples.memory, {nowMs, load.metrics->memoryBytes / megabyte});
    append(samples.file, {nowMs, load.metrics->fileBytes / megabyte});
    if (!load.perSecond)
        return;
    append(samples.requests, {nowMs, load.perSecond->requests});
    append(samples.errors, {nowMs, load.perSecond->errors});
    append(samples.replicated, {nowMs, load.perSecond->replicated});
}

void ClusterHistory::removeOldSamples()
{
    const qint64 oldest = m_newestMs - std::chrono::milliseconds(span).count();
    dropOlder(m_writes, oldest);
    for (LoadSamples &load : m_loads) {
        for (QList<Sample> *samples : {&load.memory, &load.file, &load.requests, &load.errors, &load.replicated})
            dropOlder(*samples, oldest);
    }
    m_loads.removeIf([oldest](const auto &member) { return member.value().memory.last().atMs < oldest; });
}

} // namespace nesoi
