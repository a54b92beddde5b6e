// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "history/versionsource.h"

#include "history/historyaccess.h"
#include "storage/writer.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

namespace nesoi
{

namespace
{

constexpr int textTimeoutMs = 30'000;
constexpr quint64 versionsPerPage = 10'000; ///< Compat(0.1.0): The most that a member accepts.

} // namespace

VersionSource::VersionSource(HistoryAccess &access, std::optional<Member> member)
    : m_access(access)
    , m_member(std::move(member))
    , m_knowsRows(!m_member || m_member->level > 0)
{
}

void VersionSource::beginScan(const RowFilter &filter, std::vector<QByteArray> paths)
{
    m_scan = {.filter = filter};
    m_query = {.paths = std::move(paths), .limit = versionsPerPage};
    m_lastRow.reset();
    m_isAtEnd = false;
}

void VersionSource::scan(int timeoutMs, const std::function<void(Rows &&)> &done)
{
    if (!m_member)
        return m_access.post([this, done] { done(advance(scanOwnFile())); });
    const auto received = [this, done](std::optional<QByteArray> &&response) {
        if (!response)
            return done(std::nullopt);
        // Compat(0.1.0): A member of level 0 is asked for pages of versions instead of rows.
        done(m_knowsRows ? advance(decodeScanResponse(*response)) : advance(decodeVersions(*response)));
    };
    m_access.ask(*m_member, m_knowsRows ? HistoryRequest(m_scan) : HistoryRequest(m_query), timeoutMs, received);
}

std::optional<ScanResponse> VersionSource::scanOwnFile()
{
    const auto reader = m_access.reader();
    auto page = reader ? (*reader)->scan(m_scan.filter, m_scan.after) : reader.error();
    if (!page)
        return std::nullopt;
    return ScanResponse{*std::move(page), m_access.writer.historyBounds()};
}

VersionSource::Rows VersionSource::advance(std::optional<ScanResponse> &&response)
{
    if (!response)
        return std::nullopt;
    RowPage &page = response->page;
    m_lastRow = std::min(m_lastRow.value_or(page.last), page.last);
    m_isAtEnd = page.reached >= m_lastRow;
    if (!m_isAtEnd && page.reached <= m_scan.after)
        return std::nullopt;
    m_scan.after = page.reached;
    m_bounds = response->bounds;
    return std::move(page.rows);
}

/// Compat(0.1.0): Turns a page of versions from a member of level 0 into rows.
VersionSource::Rows VersionSource::advance(std::optional<std::vector<Version>> &&versions)
{
    if (!versions)
        return std::nullopt;
    std::vector<VersionRow> rows;
    for (const Version &version : *versions) {
        const Record &record = *version.record;
        if (!m_query.before || record.version() < *m_query.before)
            rows.push_back({.path = record.pathText().toByteArray(),
                            .version = record.version(),
                            .replaces = record.replaces,
                            .isTombstone = record.isTombstone(),
                            .size = version.size});
    }
    // The response also has some versions that are newer or older than the page.
    std::ranges::sort(rows, std::ranges::greater(), &VersionRow::version);
    rows.resize(std::min<size_t>(rows.size(), versionsPerPage));
    m_isAtEnd = rows.size() < versionsPerPage || rows.back().version.time <= m_scan.filter.after;
    if (!m_isAtEnd)
        m_query.before = rows.back().version;
    std::erase_if(rows, [this](const VersionRow &row) {
        return row.version.time <= m_scan.filter.after || !m_scan.filter.selects(row.path);
    });
    return rows;
}

void VersionSource::read(const std::vector<VersionRow> &rows,
                         const std::function<void(std::vector<RecordPointer> &&)> &done)
{
    if (!m_knowsRows) // Compat(0.1.0): A member of level 0 knows no rows.
        return readByName(rows, done);
    std::vector<quint64> sequences;
    std::ranges::transform(rows, std::back_inserter(sequences), &VersionRow::sequence);
    if (m_member) {
        const auto received = [done, count = rows.size()](std::optional<QByteArray> &&response) {
            auto records = response ? decodeRows(*response) : std::nullopt;
            done(records && records->size() <= count ? *std::move(records) : std::vector<RecordPointer>());
        };
        return m_access.ask(*m_member, sequences, textTimeoutMs, received);
    }
    m_access.post([this, sequences, done] {
        const auto reader = m_access.reader();
        auto records = reader ? (*reader)->readRows(sequences) : reader.error();
        done(records ? *std::move(records) : std::vector<RecordPointer>());
    });
}

/// Compat(0.1.0): A member of level 0 finds texts only by name.
void VersionSource::readByName(const std::vector<VersionRow> &rows,
                               const std::function<void(std::vector<RecordPointer> &&)> &done)
{
    std::vector<VersionName> names;
    quint64 bytes = 0;
    for (auto row = rows.begin(); row != rows.end() && bytes < HistoryReader::maxTextBytes; ++row) {
        // The decoder has checked the path.
        names.push_back({ResourcePath::fromRecordText(row->path).value_or(ResourcePath::applications()), row->version});
        bytes += std::min(row->size, HistoryReader::maxTextBytes);
    }
    const auto received = [done, names](std::optional<QByteArray> &&response) {
        const auto found = response ? decodeRecords(*response) : std::nullopt;
        if (!found)
            return done({});
        std::map<VersionName, RecordPointer> byName;
        for (const RecordPointer &record : *found)
            byName[{record->path(), record->version()}] = record;
        std::vector<RecordPointer> records;
        std::ranges::transform(names, std::back_inserter(records),
                               [&byName](const VersionName &name) { return byName[name]; });
        done(std::move(records));
    };
    m_access.ask(*m_member, names, textTimeoutMs, received);
}

} // namespace nesoi
