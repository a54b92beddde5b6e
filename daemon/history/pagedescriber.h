// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"
#include "history/historyservice.h"
#include "http/workingmemory.h"

#include <QHash>
#include <QJsonObject>

#include <map>
#include <optional>
#include <set>
#include <vector>

namespace nesoi
{

class HistoryAccess;
struct ChangedFile;

/// Adds to a page of versions what only their texts tell: the changed keys, and the outcomes of rollouts. Of each
/// rollout, only the last state stays in the page. To bound the work, it ends the page after some megabytes of text.
/// If the values of a version need more memory than is free, its keys are marked as incomplete.
///
/// Threads: "history".
class PageDescriber
{
public:
    PageDescriber(HistoryAccess &access, HistoryQuery query, bool findsKeys, HistoryPage page);

    /// Describes the versions with the texts of this node. Returns the texts that it lacks.
    [[nodiscard]] std::vector<VersionName> begin();
    void addTexts(const std::vector<RecordPointer> &records); ///< Adds texts from another member.
    [[nodiscard]] HistoryPage finish();
    /// Returns the oldest version that begin() has looked at.
    [[nodiscard]] RecordVersion reached() const { return m_page.versions.back().record->version(); }

private:
    using Text = std::optional<ConfigValue>; ///< Nothing if it is unknown; a JSON null if the resource did not exist.

    [[nodiscard]] std::optional<QJsonObject> describe(const Version &version);
    [[nodiscard]] std::optional<QJsonObject> describeRollout(const Version &version);
    [[nodiscard]] QJsonObject describeKeys(const ResourcePath &path, Text before, Text after);
    [[nodiscard]] std::vector<ConfigValue> readSchemas(const ResourcePath &application);
    [[nodiscard]] Text read(const ResourcePath &path, const std::optional<RecordVersion> &version);
    [[nodiscard]] RecordPointer readRecord(const VersionName &name);
    [[nodiscard]] Text parse(QByteArrayView text);
    [[nodiscard]] std::vector<ChangedFile> takeChangedFiles(ConfigValue &before, ConfigValue &after);
    void reserve(qint64 bytes); ///< For the present version. Sets m_lacksMemory if there is no room.

    HistoryAccess &m_access;
    const HistoryQuery m_query;
    const bool m_findsKeys;
    HistoryPage m_page;
    std::vector<std::optional<QJsonObject>> m_details; ///< For each version. Nothing if it is left out.
    std::set<size_t> m_unfinished; ///< The versions for which a text is missing.
    std::vector<VersionName> m_missing;
    std::map<VersionName, RecordPointer> m_received;
    QHash<ResourcePath, std::vector<RecordVersion>> m_schemas; ///< For the applications of the page.
    qsizetype m_bytes = 0; ///< Of the texts that were read, and the keys that were found.
    MemoryReservation m_reservation;
    qint64 m_valueBytes = 0; ///< What the values of the present version need.
    bool m_lacksMemory = false; ///< For the present version.
};

} // namespace nesoi
