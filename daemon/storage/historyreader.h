// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/rules.h"
#include "result.h"
#include "storage/database.h"
#include "store/version.h"

#include <QByteArray>
#include <QHash>
#include <QString>

#include <optional>
#include <span>
#include <vector>

namespace nesoi
{

/// Selects versions from the history.
struct HistoryQuery {
    std::vector<QByteArray> paths{"/"}; ///< Filter paths (pathfilter.h), sorted.
    AccessRules access = AccessRules::everything(); ///< Of the client.
    /// Without `at`: the newest versions, at most this many.
    quint64 limit = 0;
    std::optional<RecordVersion> before{}; ///< Only older versions than this one.
    /// The versions at this time, of resources that have changed since.
    std::optional<HybridTime> at{};

    [[nodiscard]] bool selects(const ResourcePath &record) const;
    bool operator==(const HistoryQuery &) const = default;
};

/// Names a version of a resource.
struct VersionName {
    ResourcePath path;
    RecordVersion version;

    auto operator<=>(const VersionName &) const = default;
};

/// Reads old versions from the data file, with a connection of its own, so that writes never wait for it.
///
/// The file has no index for this, because each write would have to update it. Instead there is one in memory. It is
/// made when it is needed, and continued at later calls. dropIndex() frees its memory.
///
/// Threads: one at a time.
class HistoryReader
{
public:
    /// The file must be open in this process: SqliteLog checks it.
    [[nodiscard]] static Result<HistoryReader, StorageError> open(const QString &file);

    /// Returns the selected versions without their texts, in any order. Further versions of the same resources are
    /// among them if relateVersions() needs them.
    [[nodiscard]] Result<std::vector<Version>, StorageError> find(const HistoryQuery &query);
    /// Returns those of these versions that still exist, with their texts.
    [[nodiscard]] Result<std::vector<RecordPointer>, StorageError> read(std::span<const VersionName> versions);
    void dropIndex();

private:
    struct Entry {
        RecordVersion version;
        qint64 sequence; ///< 0: the row was deleted.
        quint32 path; ///< Index in m_paths.
    };

    explicit HistoryReader(Database &&database);
    [[nodiscard]] std::optional<StorageError> updateIndex();
    void addEntry(const Statement &row);
    [[nodiscard]] std::vector<size_t> choosePage(const HistoryQuery &query) const;
    [[nodiscard]] std::vector<size_t> chooseAt(const HistoryQuery &query) const;
    [[nodiscard]] Result<RecordPointer, StorageError> readRecord(qint64 sequence);

    Database m_database;
    Statement m_selectRow;
    std::vector<Entry> m_entries; ///< All versions in the file, the oldest first.
    std::vector<ResourcePath> m_paths;
    QHash<ResourcePath, quint32> m_pathIndexes;
    qint64 m_lastSequence = 0; ///< The index contains the rows up to this one.
    size_t m_entriesAtFirst = 0; ///< When the index was made.
};

} // namespace nesoi
