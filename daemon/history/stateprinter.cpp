// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "history/stateprinter.h"

#include "http/bodysource.h"
#include "resource/canonicaljson.h"

#include <utility>

namespace nesoi
{

namespace
{

constexpr QByteArrayView endOfExport("\n}\n");

} // namespace

StatePrinter::StatePrinter(StateQuery query, std::shared_ptr<StatePlan> plan, const QByteArray &cluster,
                           std::shared_ptr<void> reservation)
    : m_query(std::move(query))
    , m_plan(std::move(plan))
    , m_reservation(std::move(reservation))
    , m_printer(cluster, m_query.at.toUpdatedAt())
    , m_rest(m_plan->records)
    , m_texts(m_plan->sources.size())
{
}

void StatePrinter::print(const Done &done)
{
    if (m_isAtGaps)
        printGaps(done);
    else
        printResources(done);
}

void StatePrinter::printResources(const Done &done)
{
    while (m_printer.hasSlices() || m_waiting || !m_rest.isEmpty()) {
        if (m_part.size() >= BodySource::partSize)
            return done(StatePart{.text = std::exchange(m_part, {})});
        if (m_printer.hasSlices()) {
            m_printer.addSlice(m_part);
            continue;
        }
        const RecordPointer current = m_waiting ? std::exchange(m_waiting, {}) : m_query.takeFirst(m_rest);
        if (!current)
            continue;
        if (current->changedAt <= m_query.at) {
            if (!current->isTombstone())
                m_printer.add(m_part, current);
            continue;
        }
        if (const TextPlace place = m_plan->places[m_position]; place.kind >= TextPlace::InRow) {
            std::deque<RecordPointer> &texts = m_texts[place.source];
            if (texts.empty()) {
                m_waiting = current;
                return readAhead(place.source, done);
            }
            const RecordPointer old = texts.front();
            texts.pop_front();
            if (!old || old->pathText() != current->pathText() || old->time > m_query.at || old->isTombstone())
                return done(std::nullopt);
            m_printer.add(m_part, old);
        }
        ++m_position;
    }
    m_printer.finish(m_part);
    if (!m_query.isPartial)
        return done(StatePart{.text = std::exchange(m_part, {}), .isLast = true});
    beginGaps();
    printGaps(done);
}

void StatePrinter::readAhead(size_t source, const Done &done)
{
    std::vector<VersionRow> rows;
    for (size_t i = m_position; i < m_plan->places.size() && rows.size() < HistoryReader::maxRows; ++i) {
        const TextPlace place = m_plan->places[i];
        if (place.kind >= TextPlace::InRow && place.source == source)
            rows.push_back(place.kind == TextPlace::Named ? m_plan->named[place.number]
                                                          : VersionRow{.sequence = place.number});
    }
    m_plan->sources[source].read(rows, [self = shared_from_this(), source, done](std::vector<RecordPointer> &&texts) {
        if (texts.empty())
            return done(std::nullopt);
        self->m_texts[source].assign(texts.begin(), texts.end());
        texts.clear();
        self->printResources(done);
    });
}

/// The gaps follow the resources, in a second pass over the records.
void StatePrinter::beginGaps()
{
    m_isAtGaps = true;
    m_rest = m_plan->records;
    m_position = 0;
    m_part.chop(endOfExport.size());
    m_part.append(",\n  \"gaps\": [");
    for (const GeneralGap &gap : m_plan->gaps)
        printGap(gap.path, gap.reason);
}

void StatePrinter::printGaps(const Done &done)
{
    while (m_position < m_plan->places.size()) {
        if (m_part.size() >= BodySource::partSize)
            return done(StatePart{.text = std::exchange(m_part, {})});
        const RecordPointer current = m_query.takeFirst(m_rest);
        if (current && current->changedAt > m_query.at && m_plan->places[m_position++].kind == TextPlace::Missing)
            printGap(current->pathText(), "version-missing");
    }
    m_part.append(m_hasPrintedGap ? "\n  ]" : "]").append(endOfExport);
    done(StatePart{.text = std::exchange(m_part, {}), .isLast = true});
}

void StatePrinter::printGap(QByteArrayView path, QByteArrayView reason)
{
    if (std::exchange(m_hasPrintedGap, true))
        m_part.append(',');
    m_part.append("\n    {\n      \"path\": " + jsonString(path) + ",\n      \"reason\": " + jsonString(reason)
                  + "\n    }");
}

} // namespace nesoi
