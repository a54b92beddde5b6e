// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "client/transport/nodemetrics.h"

#include "resource/kinds.h"

#include <QByteArray>

namespace nesoi
{

namespace
{

/// Returns the sum of all samples of a metric whose labels contain this text. Nothing: there is no sample.
std::optional<double> sumOf(QByteArrayView page, QByteArrayView name, QByteArrayView label = {})
{
    std::optional<double> sum;
    const QByteArray begin = '\n' + name.toByteArray();
    for (qsizetype at = page.indexOf(begin); at >= 0; at = page.indexOf(begin, at + 1)) {
        const QByteArrayView rest = page.sliced(at + begin.size());
        const qsizetype end = rest.indexOf('\n');
        const QByteArrayView line = end < 0 ? rest : rest.first(end);
        const qsizetype space = line.lastIndexOf(' ');
        if (space < 0 || (!line.startsWith(' ') && !line.startsWith('{')) || !line.first(space).contains(label))
            continue;
        bool isNumber = false;
        const double value = line.sliced(space + 1).toByteArray().toDouble(&isNumber);
        if (isNumber)
            sum = sum.value_or(0) + value;
    }
    return sum;
}

std::optional<qint64> exportedResourcesOf(QByteArrayView page)
{
    std::optional<qint64> sum;
    for (const KindTraits &traits : resourceKinds) {
        if (!traits.isExported)
            continue;
        const QByteArray label = "kind=\"" + traits.label.toByteArray() + '"';
        if (const auto count = sumOf(page, "nesoi_store_resources", label))
            sum = sum.value_or(0) + qRound64(*count);
    }
    return sum;
}

} // namespace

std::optional<NodeMetrics> parseNodeMetrics(QByteArrayView page)
{
    if (!sumOf(page, "nesoi_writes_total"))
        return std::nullopt;
    return NodeMetrics{.memoryBytes = sumOf(page, "process_resident_memory_bytes").value_or(0),
                       .resources = exportedResourcesOf(page)};
}

} // namespace nesoi
