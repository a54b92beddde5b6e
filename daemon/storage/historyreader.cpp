// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "storage/historyreader.h"

#include "inmemory.h"
#include "resource/pathfilter.h"
#include "storage/datafile.h"
#include "storage/schema.h"
#include "store/hash128.h"
#include "store/recordfields.h"

#include <QScopeGuard>

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <utility>

namespace nesoi
{

namespace
{

/// The index also contains rows that were deleted in the meantime. It is made again when it has grown by half and
/// by this many more entries.
constexpr size_t minGrowth = 10'000;
/// Limits the versions that a page needs only to find lost updates. Further back, these are not marked any more.
constexpr size_t maxVersionsBesidePage = 10'000;
constexpr int maxScannedRows = 32'768; ///< At once: takes some milliseconds.
constexpr qsizetype maxScannedBytes = qsizetype(8) * 1024 * 1024; ///< The same for the texts that a scan checks.

/// Returns the byte and the mask of a path in RowFilter::bits.
std::pair<qsizetype, char> bitOfPath(QByteArrayView path, qsizetype bytes)
{
    Hash128 hash;
    hash.absorb(path);
    return {qsizetype(hash.low / 8 % quint64(bytes)), char(1 << (hash.low % 8))};
}

/// Knows which paths a query selects, and something about each of them.
class PathStates
{
public:
    enum State : quint8 { Unknown, Ignored, Selected, IsInPage, HasChangedSince, Done };

    PathStates(const HistoryQuery &query, const NumberedPaths &paths)
        : m_query(query)
        , m_paths(paths)
        , m_states(paths.size())
    {
    }

    State &operator[](quint32 path)
    {
        State &state = m_states[path];
        if (state == Unknown)
            state = m_query.selects(m_paths.at(path)) ? Selected : Ignored;
        return state;
    }

private:
    const HistoryQuery &m_query;
    const NumberedPaths &m_paths;
    std::vector<State> m_states;
};

} // namespace

bool HistoryQuery::selects(const ResourcePath &record) const
{
    bool isAtPath = anySelects(paths, record);
    if (kinds.adds(record.kind())) {
        const ResourcePath application = record.subject();
        isAtPath = isAtPath || anySelects(paths, application)
            || std::ranges::binary_search(paths, QByteArray(application.text() + '/'));
    } else if (kinds.rollouts == HistoryKinds::Rollouts::Only) {
        return false;
    }
    return isAtPath && access.allows(Right::Read, record.text());
}

void RowFilter::add(QByteArrayView path)
{
    const auto [byte, mask] = bitOfPath(path, bits.size());
    bits[byte] = char(bits.at(byte) | mask);
}

bool RowFilter::selects(QByteArrayView path) const
{
    if (path < QByteArrayView(firstPath) || path > QByteArrayView(lastPath))
        return false;
    if (bits.isEmpty())
        return true;
    const auto [byte, mask] = bitOfPath(path, bits.size());
    return (bits.at(byte) & mask) != 0;
}

quint32 NumberedPaths::add(const ResourcePath &path)
{
    const size_t hash = qHash(path.text(), m_seed);
    if (const auto known = m_numbers.constFind(hash); known != m_numbers.constEnd())
        return *known;
    m_texts.insert(m_texts.end(), path.text().begin(), path.text().end());
    m_ends.push_back(std::ssize(m_texts));
    m_kinds.push_back(path.kind());
    return *m_numbers.insert(hash, quint32(size() - 1));
}

ResourcePath NumberedPaths::at(quint32 number) const
{
    const qint64 begin = number == 0 ? 0 : m_ends[number - 1];
    QByteArray text(m_ends[number] - begin, Qt::Uninitialized);
    std::copy_n(m_texts.begin() + begin, text.size(), text.begin());
    return ResourcePath::restore(m_kinds[number], std::move(text));
}

HistoryReader::HistoryReader(Database &&database, DamageListener foundDamage)
    : m_database(std::move(database))
    , m_selectRow(m_database.handle(), (schema::selectRows + QByteArray("WHERE seq = ?1")).constData())
    , m_foundDamage(std::move(foundDamage))
{
}

Result<HistoryReader, StorageError> HistoryReader::open(const QString &file, DamageListener foundDamage)
{
    auto database = file == inMemoryFile ? Database::openInMemory(SQLITE_OPEN_READONLY)
                                         : Database::open(resolvedFileName(file), SQLITE_OPEN_READONLY, {});
    if (!database)
        return database.error();
    HistoryReader reader(*std::move(database), std::move(foundDamage));
    // Preparing the statement opens the write-ahead log. If that has failed, the statement would never work.
    if (sqlite3_errcode(reader.m_database.handle()) != SQLITE_OK)
        return reader.reportReadError();
    return reader;
}

Result<std::vector<Version>, StorageError> HistoryReader::find(const HistoryQuery &query)
{
    if (auto error = updateIndex())
        return *std::move(error);
    while (true) {
        std::vector<Version> versions;
        size_t pageEnd = m_entries.size();
        std::vector<size_t> chosen = query.at ? chooseAt(query) : choosePage(query, pageEnd);
        const size_t count = chosen.size();
        std::set<size_t> further; // Replaced versions that concurrent ones have pushed out of the choice.
        for (size_t i = 0; i < chosen.size(); ++i) {
            Entry &entry = m_entries[chosen[i]];
            const auto record = readRecord(entry.sequence);
            if (!record)
                return record.error();
            if (!*record) {
                entry.sequence = 0;
                continue;
            }
            const Record &whole = **record;
            versions.push_back({.record = RecordPointer(whole.copy({})),
                                .size = quint64(whole.body().size()),
                                .textHash = textHashOf(whole.path(), whole.body())});
            const bool isInPage = i < count && chosen[i] >= pageEnd && (!query.before || entry.version < *query.before);
            const auto replaced = isInPage ? replacedBy(entry, whole.replaces) : std::nullopt;
            if (replaced
                && !std::ranges::binary_search(std::span(chosen).first(count), *replaced, std::ranges::greater())
                && further.insert(*replaced).second)
                chosen.push_back(*replaced);
        }
        if (std::erase_if(m_entries, [](const Entry &entry) { return entry.sequence == 0; }) == 0)
            return versions;
    }
}

/// Chooses the versions of a page; those that are newer, so that their order is known; and one older version of each
/// resource, which the last one in the page has replaced. end: set to the oldest entry of the page.
std::vector<size_t> HistoryReader::choosePage(const HistoryQuery &query, size_t &end) const
{
    PathStates states(query, m_paths);
    const auto isBeside = [&query](const Entry &entry) {
        return (query.before && entry.version >= *query.before) || (entry.isMadeByHost && !query.kinds.hasHosts);
    };
    end = m_entries.size();
    for (quint64 taken = 0; end > 0 && taken < query.limit;) {
        const Entry &entry = m_entries[--end];
        if (isBeside(entry) || states[entry.path] == PathStates::Ignored)
            continue;
        states[entry.path] = PathStates::IsInPage;
        // A version has two rows for a while if it has arrived again with its fields.
        if (end == 0 || m_entries[end - 1].version != entry.version || m_entries[end - 1].path != entry.path)
            ++taken;
    }
    std::map<quint32, size_t> beside; // Counts them by their paths.
    size_t allBeside = 0;
    for (size_t i = end; i < m_entries.size(); ++i) {
        if (const Entry &entry = m_entries[i]; isBeside(entry) && states[entry.path] == PathStates::IsInPage) {
            ++beside[entry.path];
            ++allBeside;
        }
    }
    const size_t share = allBeside <= maxVersionsBesidePage ? allBeside : maxVersionsBesidePage / beside.size() + 1;

    std::vector<size_t> chosen;
    for (size_t i = m_entries.size(); i-- > 0;) {
        const Entry &entry = m_entries[i];
        auto &state = states[entry.path];
        if (state != PathStates::IsInPage || (i >= end && isBeside(entry) && beside[entry.path]-- > share))
            continue;
        chosen.push_back(i);
        if (i < end)
            state = PathStates::Done;
    }
    return chosen;
}

std::optional<size_t> HistoryReader::replacedBy(const Entry &entry, HybridTime replaces) const
{
    const auto sameTime
        = std::ranges::equal_range(m_entries, replaces, {}, [](const Entry &other) { return other.version.time; });
    const auto found = std::ranges::find(sameTime, entry.path, &Entry::path);
    return found == sameTime.end() ? std::nullopt : std::optional(size_t(found - m_entries.begin()));
}

std::vector<size_t> HistoryReader::chooseAt(const HistoryQuery &query) const
{
    PathStates states(query, m_paths);
    std::vector<size_t> chosen;
    for (size_t i = m_entries.size(); i-- > 0;) {
        auto &state = states[m_entries[i].path];
        const bool isSelected = state == PathStates::Selected || state == PathStates::HasChangedSince;
        if (isSelected && m_entries[i].version.time > *query.at) {
            state = PathStates::HasChangedSince;
        } else if (isSelected) {
            if (state == PathStates::HasChangedSince)
                chosen.push_back(i);
            state = PathStates::Done;
        }
    }
    return chosen;
}

Result<std::vector<RecordPointer>, StorageError> HistoryReader::read(std::span<const VersionName> versions)
{
    if (auto error = updateIndex())
        return *std::move(error);
    std::vector<RecordPointer> records;
    for (const auto &[path, version] : versions) {
        for (const Entry &entry : std::ranges::equal_range(m_entries, version, {}, &Entry::version)) {
            if (m_paths.at(entry.path) != path)
                continue;
            const auto record = readRecord(entry.sequence);
            if (!record)
                return record.error();
            if (*record)
                records.push_back(*record);
            break;
        }
    }
    return records;
}

QHash<ResourcePath, std::vector<RecordVersion>> HistoryReader::schemaVersions(const QSet<ResourcePath> &schemas,
                                                                              qsizetype max) const
{
    QHash<ResourcePath, std::vector<RecordVersion>> versions;
    for (const Entry &entry : std::views::reverse(m_entries)) {
        if (m_paths.kindAt(entry.path) != ResourceKind::Schema)
            continue;
        if (const ResourcePath path = m_paths.at(entry.path);
            schemas.contains(path) && std::ssize(versions[path]) < max)
            versions[path].push_back(entry.version);
    }
    return versions;
}

Result<RowPage, StorageError> HistoryReader::scan(const RowFilter &filter, quint64 after)
{
    const std::optional<qint64> last = m_database.integer("SELECT max(seq) FROM log");
    if (!last)
        return reportReadError();
    RowPage page{.reached = quint64(*last), .last = quint64(*last)};
    if (filter.firstPath > filter.lastPath)
        return page;
    Statement row(m_database.handle(), "SELECT seq, path, time, changed_at FROM log WHERE seq > ?1 AND seq <= ?2");
    row.bind(1, qint64(after));
    row.bind(2, *last);
    qsizetype bytes = 0;
    const auto add = [&](const schema::Row &whole) {
        bytes += whole.body.size();
        page.rows.push_back({.path = whole.path.toByteArray(),
                             .version = {whole.time, whole.author},
                             .replaces = whole.replaces,
                             .isTombstone = whole.kind != qint64(Record::Kind::Value),
                             .sequence = quint64(whole.sequence)});
    };
    int result = row.step();
    for (int scanned = 1; result == SQLITE_ROW; result = row.step(), ++scanned) {
        const HybridTime time{filter.selects(row.bytes(1)) ? quint64(row.integer(2)) : 0};
        // Refreshes of hosts are no versions.
        const bool isSelected = time > filter.after && time.ticks == quint64(row.integer(3));
        if (auto error = isSelected ? visitRow(row.integer(0), add) : std::nullopt)
            return *std::move(error);
        if (scanned == maxScannedRows || bytes >= maxScannedBytes || page.rows.size() == maxRows) {
            page.reached = quint64(row.integer(0));
            return page;
        }
    }
    if (result != SQLITE_DONE)
        return reportReadError();
    return page;
}

Result<std::vector<RecordPointer>, StorageError> HistoryReader::readRows(std::span<const quint64> sequences)
{
    std::vector<RecordPointer> records;
    quint64 bytes = 0;
    // Otherwise SQLite would lock the file for each row.
    if (!m_database.run("BEGIN"))
        return reportReadError();
    const auto endTransaction = qScopeGuard([this] { m_database.rollBack(); });
    for (const quint64 sequence : sequences) {
        const auto record = readRecord(qint64(sequence));
        if (!record)
            return record.error();
        records.push_back(*record);
        bytes += *record ? quint64((*record)->body().size()) : 0;
        if (bytes >= maxTextBytes || records.size() == maxRows)
            break;
    }
    return records;
}

/// Calls visit unless the row was deleted, is damaged, or is that of a secret.
std::optional<StorageError> HistoryReader::visitRow(qint64 sequence,
                                                    const std::function<void(const schema::Row &)> &visit)
{
    m_selectRow.bind(1, sequence);
    const auto reset = qScopeGuard([this] { m_selectRow.reset(); });
    if (const int result = m_selectRow.step(); result != SQLITE_ROW)
        return result == SQLITE_DONE ? std::nullopt : std::optional(reportReadError());
    const schema::Row row = schema::readRow(m_selectRow);
    const bool isIntact = schema::checksumOf(row) == row.checksum;
    if (isIntact && !isOfSecrets(row.path))
        visit(row);
    if (!isIntact && m_foundDamage)
        m_foundDamage(QStringLiteral("row %1 is corrupt").arg(sequence));
    return std::nullopt;
}

/// Returns null for a row that visitRow() skips.
Result<RecordPointer, StorageError> HistoryReader::readRecord(qint64 sequence)
{
    RecordPointer record;
    if (auto error = visitRow(sequence, [&](const schema::Row &row) { record = RecordPointer(schema::toRecord(row)); }))
        return *std::move(error);
    return record;
}

/// Returns the last error of SQLite, and tells the listener if its cause is damage.
StorageError HistoryReader::reportReadError() const
{
    const int code = sqlite3_errcode(m_database.handle()) & 0xff;
    if (m_foundDamage && (code == SQLITE_CORRUPT || code == SQLITE_NOTADB))
        m_foundDamage(QString::fromUtf8(sqlite3_errstr(code)));
    return m_database.readError();
}

void HistoryReader::dropIndex()
{
    m_entries = std::deque<Entry>();
    m_paths = {};
    m_lastSequence = 0;
}

std::optional<StorageError> HistoryReader::updateIndex()
{
    if (m_entries.size() > m_entriesAtFirst + m_entriesAtFirst / 2 + minGrowth)
        dropIndex();
    const std::optional<qint64> last = m_database.integer("SELECT max(seq) FROM log");
    if (!last)
        return reportReadError();
    if (*last == m_lastSequence)
        return std::nullopt;
    const auto added = std::ssize(m_entries);
    // Refreshes of hosts are no versions.
    Statement row(m_database.handle(),
                  "SELECT seq, time, author, path, fields FROM log WHERE seq > ?1 AND seq <= ?2 AND changed_at = time");
    row.bind(1, m_lastSequence);
    row.bind(2, *last);
    int result = row.step();
    for (; result == SQLITE_ROW; result = row.step())
        addEntry(row);
    if (result != SQLITE_DONE)
        return reportReadError();
    std::ranges::sort(m_entries.begin() + added, m_entries.end(), {}, &Entry::version);
    std::ranges::inplace_merge(m_entries, m_entries.begin() + added, {}, &Entry::version);
    if (m_lastSequence == 0)
        m_entriesAtFirst = m_entries.size();
    m_lastSequence = *last;
    return std::nullopt;
}

void HistoryReader::addEntry(const Statement &row)
{
    const std::optional<ResourcePath> path = ResourcePath::fromKnownRecordText(row.bytes(3));
    if (!path || isOfSecrets(path->text()))
        return;
    m_entries.push_back({.version = {{quint64(row.integer(1))}, {quint64(row.integer(2))}},
                         .sequence = row.integer(0),
                         .path = m_paths.add(*path),
                         .isMadeByHost = path->kind() == ResourceKind::Host && reasonIn(row.bytes(4)).isEmpty()});
}

} // namespace nesoi
