// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "system/comparison.h"

#include <QByteArrayList>

#include <algorithm>
#include <functional>

namespace nesoi::simulation
{

std::optional<QByteArray> ProtectionComparison::add(SystemScenario scenario, const std::vector<Protection> &others)
{
    const SystemVerdict verdict = runSystem(scenario);
    for (const auto &[name, count] : verdict.cases)
        m_cases[name] += count;
    const qint64 margin = verdict.requests * clearPercent / 100;
    for (const Protection protection : others) {
        scenario.without = protection;
        const qint64 failedWithout = runSystem(scenario).failedRequests;
        Total &total = m_totals.at(size_t(protection));
        ++total.seeds;
        total.failedWith += verdict.failedRequests;
        total.failedWithout += failedWithout;
        if (const qint64 harm = verdict.failedRequests - failedWithout; harm > margin)
            total.worse.emplace_back(harm, scenario.seed);
        else if (harm < -margin)
            ++total.better;
    }
    return verdict.violation;
}

QByteArray ProtectionComparison::toMarkdown() const
{
    QByteArray text = "| Protection | Seeds | Failed with it | Failed without it | Better | Worse | Worst seeds |\n"
                      "|---|---:|---:|---:|---:|---:|---|\n";
    for (size_t protection = 0; protection < m_totals.size(); ++protection) {
        Total total = m_totals.at(protection);
        text += QByteArray("| ") + protectionNames.at(protection);
        for (const qint64 number :
             {total.seeds, total.failedWith, total.failedWithout, total.better, qint64(total.worse.size())})
            text += " | " + QByteArray::number(number);
        std::ranges::sort(total.worse, std::greater());
        QByteArrayList seeds;
        for (const auto &[harm, seed] : total.worse)
            seeds.append(QByteArray::number(seed) + " (+" + QByteArray::number(harm) + ')');
        text += " | " + seeds.mid(0, 4).join(", ") + " |\n";
    }
    text += "\n| Case | Count |\n|---|---:|\n";
    for (const auto &[name, count] : m_cases)
        text += "| " + name + " | " + QByteArray::number(count) + " |\n";
    return text;
}

} // namespace nesoi::simulation
