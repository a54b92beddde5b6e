// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/rules.h"
#include "result.h"
#include "storage/database.h"
#include "store/version.h"

#include <QByteArray>
#include <QHash>
#include <QRandomGenerator>
#include <QSet>
#include <QString>

#include <deque>
#include <functional>
#include <optional>
#include <span>
#include <vector>

namespace nesoi
{

namespace schema
{
struct Row;
}

/// Changes which kinds of versions the paths of a HistoryQuery select.
struct HistoryKinds {
    enum class Rollouts : quint8 { No, Also, Only };

    bool hasHosts = true; ///< False: a change of a host counts only if it has a reason.
    Rollouts rollouts = Rollouts::No; ///< The rollouts and proposals of the selected applications.

    /// Returns whether records of this kind are selected because of `rollouts`.
    [[nodiscard]] bool adds(ResourceKind kind) const
    {
        return rollouts != Rollouts::No && (kind == ResourceKind::Rollout || kind == ResourceKind::Proposal);
    }
    bool operator==(const HistoryKinds &) const = default;
};

/// Selects versions from the history.
struct HistoryQuery {
    std::vector<QByteArray> paths{"/"}; ///< Filter paths (pathfilter.h), sorted.
    AccessRules access = AccessRules::everything(); ///< Of the client.
    /// Without `at`: the newest versions, at most this many.
    quint64 limit = 0;
    std::optional<RecordVersion> before{}; ///< Only older versions than this one.
    /// The versions at this time, of resources that have changed since.
    std::optional<HybridTime> at{};
    HistoryKinds kinds{};

    [[nodiscard]] bool selects(const ResourcePath &record) const;
    bool operator==(const HistoryQuery &) const = default;
};

/// Names a version of a resource.
struct VersionName {
    ResourcePath path;
    RecordVersion version;

    auto operator<=>(const VersionName &) const = default;
};

/// A version without its text, and where its text is.
struct VersionRow {
    QByteArray path{};
    RecordVersion version{};
    HybridTime replaces{};
    bool isTombstone = false;
    quint64 sequence = 0; ///< Of its row in the data file. 0: unknown, because the member only finds texts by name.
    quint64 size = 0; ///< Compat(0.1.0): Of the text. Only known without a sequence.

    bool operator==(const VersionRow &) const = default;
};

/// Selects rows for HistoryReader::scan(). It may select more paths than were added.
struct RowFilter {
    HybridTime after{}; ///< Only versions after this time.
    QByteArray firstPath{};
    QByteArray lastPath{"~"}; ///< The default is after all paths.
    QByteArray bits{}; ///< A Bloom filter of paths, with one hash function. Empty: all paths.

    /// Sets the bit of a path. bits must not be empty.
    void add(QByteArrayView path);
    [[nodiscard]] bool selects(QByteArrayView path) const;
    bool operator==(const RowFilter &) const = default;
};

/// What one call of HistoryReader::scan() has found.
struct RowPage {
    std::vector<VersionRow> rows{};
    quint64 reached = 0; ///< The scan continues after this row.
    quint64 last = 0; ///< The last row of the file.
};

/// Gives each path a number. It needs about 30 bytes for one, besides its text.
class NumberedPaths
{
public:
    [[nodiscard]] quint32 add(const ResourcePath &path); ///< Returns the same number for the same path.
    [[nodiscard]] ResourcePath at(quint32 number) const;
    [[nodiscard]] ResourceKind kindAt(quint32 number) const { return m_kinds[number]; }
    [[nodiscard]] size_t size() const { return m_kinds.size(); }

private:
    std::deque<char> m_texts;
    std::deque<qint64> m_ends; ///< Of the paths in m_texts.
    std::vector<ResourceKind> m_kinds;
    QHash<size_t, quint32> m_numbers; ///< By the hashes of the paths.
    size_t m_seed = QRandomGenerator::global()->generate64();
};

/// Reads old versions from the data file, with a connection of its own, so that writes never wait for it.
///
/// The file has no index for this, because each write would have to update it. Instead there is one in memory. It is
/// made when find() or read() needs it, and continued at later calls. dropIndex() frees its memory. scan() and
/// readRows() need no index, and do a bounded amount of work. The index needs 32 bytes for each version in the file,
/// and NumberedPaths. It is made again when half as many more were added.
///
/// It returns nothing from a row whose checksum is wrong. Such a row counts as deleted, so callers ask other members.
///
/// Threads: one at a time.
class HistoryReader
{
public:
    static constexpr size_t maxRows = 4096; ///< That scan() and readRows() return.
    static constexpr quint64 maxTextBytes = 1024 * 1024; ///< readRows() stops when it has this many.

    /// Called whenever a read meets damage, with a phrase that says where.
    using DamageListener = std::function<void(const QString &what)>;

    /// The file must be open in this process: SqliteLog checks it.
    [[nodiscard]] static Result<HistoryReader, StorageError> open(const QString &file, DamageListener foundDamage = {});

    /// Returns the selected versions without their texts, in any order. Further versions of the same resources are
    /// among them if relateVersions() needs them.
    [[nodiscard]] Result<std::vector<Version>, StorageError> find(const HistoryQuery &query);
    /// Returns those of these versions that still exist, with their texts.
    [[nodiscard]] Result<std::vector<RecordPointer>, StorageError> read(std::span<const VersionName> versions);
    /// Returns the latest versions of some schemas as of the last find() or read(), at most max of each.
    [[nodiscard]] QHash<ResourcePath, std::vector<RecordVersion>> schemaVersions(const QSet<ResourcePath> &schemas,
                                                                                 qsizetype max) const;
    void dropIndex();

    /// Returns the next selected versions in the order of the file. after: RowPage::reached, or 0.
    [[nodiscard]] Result<RowPage, StorageError> scan(const RowFilter &filter, quint64 after);
    /// Returns the records of the first of these rows, at least one. Null stands for a deleted row.
    [[nodiscard]] Result<std::vector<RecordPointer>, StorageError> readRows(std::span<const quint64> sequences);

private:
    struct Entry {
        RecordVersion version;
        qint64 sequence; ///< 0: the row was deleted.
        quint32 path; ///< Index in m_paths.
        bool isMadeByHost; ///< It changes a host, and has no reason.
    };

    HistoryReader(Database &&database, DamageListener foundDamage);
    [[nodiscard]] StorageError reportReadError() const;
    [[nodiscard]] std::optional<StorageError> updateIndex();
    void addEntry(const Statement &row);
    [[nodiscard]] std::vector<size_t> choosePage(const HistoryQuery &query, size_t &end) const;
    [[nodiscard]] std::optional<size_t> replacedBy(const Entry &entry, HybridTime replaces) const;
    [[nodiscard]] std::vector<size_t> chooseAt(const HistoryQuery &query) const;
    [[nodiscard]] std::optional<StorageError> visitRow(qint64 sequence,
                                                       const std::function<void(const schema::Row &)> &visit);
    [[nodiscard]] Result<RecordPointer, StorageError> readRecord(qint64 sequence);

    Database m_database;
    Statement m_selectRow;
    DamageListener m_foundDamage;
    std::deque<Entry> m_entries; ///< All versions in the file, the oldest first.
    NumberedPaths m_paths;
    qint64 m_lastSequence = 0; ///< The index contains the rows up to this one.
    size_t m_entriesAtFirst = 0; ///< When the index was made.
};

} // namespace nesoi
