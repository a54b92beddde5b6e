// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "history/slicedexport.h"

#include "resource/canonicaljson.h"

#include <algorithm>

namespace nesoi
{

namespace
{

constexpr qsizetype exportSliceBytes = 64 * 1024;

/// Returns the parts of a text that withoutUpdatedAt() keeps. time: the value of that member; null if there is none.
std::array<QByteArrayView, 2> partsAround(QByteArrayView text, QByteArrayView time)
{
    if (time.isNull())
        return {text, {}};
    const QByteArrayView before = text.first(text.first(time.data() - text.data()).lastIndexOf('\n'));
    const QByteArrayView after = text.sliced(time.data() + time.size() - text.data());
    if (after.startsWith(','))
        return {before, after.sliced(1)};
    return {before.chopped(1), after};
}

} // namespace

SlicedExport::SlicedExport(const QByteArray &cluster, const QByteArray &exportedAt)
    : m_printer(cluster, exportedAt)
{
}

void SlicedExport::add(QByteArray &out, const RecordPointer &record)
{
    if (record->body().size() <= exportSliceBytes)
        return m_printer.add(out, *record);
    m_printer.add(out, record->pathText(), {});
    m_record = record;
    m_shown = record->traits().show ? record->shownBody() : QByteArray();
    const QByteArrayView text = record->traits().show ? QByteArrayView(m_shown) : record->body();
    const bool hasTime = record->pathKind() != ResourceKind::Schema;
    m_rest = partsAround(text.chopped(1), hasTime ? topLevelMember(text, "updated_at") : QByteArrayView());
}

void SlicedExport::addSlice(QByteArray &out)
{
    QByteArrayView &rest = m_rest.front();
    const QByteArrayView slice = rest.first(std::min(rest.size(), exportSliceBytes));
    out.append(slice.toByteArray().replace('\n', "\n    "));
    rest = rest.sliced(slice.size());
    if (rest.isEmpty())
        m_rest = {m_rest.back(), {}};
}

} // namespace nesoi
