// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "history/slicedexport.h"
#include "history/statesearch.h"
#include "store/exportdocument.h"

#include <QByteArray>

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace nesoi
{

/// A piece of an export file.
struct StatePart {
    QByteArray text{};
    bool isLast = false;
};

/// Prints a state of the past as an export file, part by part. It reads a megabyte of texts ahead from each node.
///
/// Threads: "history"; any thread may destroy it. A shared pointer must own it.
class StatePrinter : public std::enable_shared_from_this<StatePrinter>
{
public:
    /// reservation: destroyed together with this object.
    StatePrinter(StateQuery query, std::shared_ptr<StatePlan> plan, const QByteArray &cluster,
                 std::shared_ptr<void> reservation);

    /// Prints the next part. done: called once, with nothing if a text cannot be read any more. Do not call this
    /// before, or after the last part.
    using Done = std::function<void(std::optional<StatePart> &&)>;
    void print(const Done &done);

private:
    void printResources(const Done &done);
    void readAhead(size_t source, const Done &done);
    void beginGaps();
    void printGaps(const Done &done);
    void printGap(QByteArrayView path, QByteArrayView reason);

    const StateQuery m_query;
    const std::shared_ptr<StatePlan> m_plan;
    const std::shared_ptr<void> m_reservation;
    SlicedExport m_printer;
    ExportRecords m_rest; ///< The records that are not printed yet.
    RecordPointer m_waiting; ///< Taken from these; its old text is being read.
    size_t m_position = 0; ///< In StatePlan::places.
    std::vector<std::deque<RecordPointer>> m_texts; ///< The next ones of each source.
    bool m_isAtGaps = false;
    bool m_hasPrintedGap = false;
    QByteArray m_part;
};

} // namespace nesoi
