// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/exportdocument.h"
#include "store/record.h"

#include <QByteArray>

#include <array>

namespace nesoi
{

/// Like ExportPrinter, but it prints a large resource in slices. So an export never has a copy of one.
class SlicedExport
{
public:
    SlicedExport(const QByteArray &cluster, const QByteArray &exportedAt);

    /// Begins a resource. Call addSlice() while hasSlices(), before the next one and before finish().
    void add(QByteArray &out, const RecordPointer &record);
    [[nodiscard]] bool hasSlices() const { return !m_rest.front().isEmpty(); }
    void addSlice(QByteArray &out);
    void finish(QByteArray &out) { m_printer.finish(out); }

private:
    ExportPrinter m_printer;
    RecordPointer m_record;
    QByteArray m_shown; ///< Its text, if that is not the stored one.
    std::array<QByteArrayView, 2> m_rest{}; ///< What is left of the text before and after `updated_at`.
};

} // namespace nesoi
