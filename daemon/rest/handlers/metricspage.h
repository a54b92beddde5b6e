// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/changecounter.h"
#include "gossip/clusterview.h"

#include <QByteArray>

#include <limits>
#include <span>
#include <utility>

namespace nesoi
{

/// Writes Prometheus' text format, one metric family after another.
class MetricsText
{
public:
    /// Begins a metric family. name, type, help: literals. help ends with a full stop.
    void family(const char *name, const char *type, const char *help)
    {
        m_name = name;
        m_text.append("# HELP ").append(name).append(' ').append(help);
        m_text.append("\n# TYPE ").append(name).append(' ').append(type).append('\n');
    }
    /// Adds a sample to the current family. labels: name="value",… The values must not need escaping.
    void sample(double value, const QByteArray &labels = {}, const char *suffix = "")
    {
        m_text.append(m_name).append(suffix);
        if (!labels.isEmpty())
            m_text.append('{').append(labels).append('}');
        m_text.append(' ').append(printed(value)).append('\n');
    }
    void single(const char *name, const char *type, const char *help, double value)
    {
        family(name, type, help);
        sample(value);
    }
    /// Adds a histogram to the current family. counts: one per bucket, not cumulative; one more than there are bounds.
    void histogram(std::span<const double> bounds, std::span<const quint64> counts, double sum,
                   const QByteArray &labels = {})
    {
        const QByteArray comma = labels.isEmpty() ? QByteArray() : labels + ',';
        quint64 total = 0;
        for (size_t i = 0; i < counts.size(); ++i) {
            total += counts[i];
            const QByteArray bound = i < bounds.size() ? QByteArray::number(bounds[i]) : QByteArray("+Inf");
            sample(double(total), comma + "le=\"" + bound + '"', "_bucket");
        }
        sample(sum, labels, "_sum");
        sample(double(total), labels, "_count");
    }
    [[nodiscard]] QByteArray take() { return std::move(m_text); }

private:
    static QByteArray printed(double value)
    {
        return value > std::numeric_limits<double>::max() ? QByteArray("+Inf") : QByteArray::number(value, 'g', 15);
    }

    const char *m_name = "";
    QByteArray m_text;
};

/// Maximum number of members with time series of their own. Those with the smallest ids are chosen: they are the same
/// on every node, and a scrape stays small in any cluster.
inline constexpr size_t maxMeasuredMembers = 200;

/// Adds the metrics of the cluster: gossip traffic, members, leadership, comparisons.
void addCluster(const ClusterView &view, MetricsText &text);
/// Compat(preview): Adds the metrics of replication that this release had, with their nearest meaning today.
void addDeprecated(const ClusterView &view, const ChangeCounter &changes, MetricsText &text);

} // namespace nesoi
