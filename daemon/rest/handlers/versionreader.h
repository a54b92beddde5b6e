// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/review/differencelines.h"
#include "common/review/earlierchanges.h"
#include "history/historyservice.h"
#include "rest/handlers/handlers.h"

#include <chrono>
#include <optional>
#include <vector>

namespace nesoi
{

/// Reads the versions and the schemas of an application for one request, with the permissions of its client.
///
/// Threads: one of those for slow reads, because it waits for the thread "history".
class VersionReader
{
public:
    /// call: its resource is the application.
    explicit VersionReader(const ApiCall &call);

    /// Returns the 403 Problem unless the client may read this part of the application.
    [[nodiscard]] std::optional<Problem> checkAccess(const ResourcePath &path) const;
    /// Returns a version from the store or from the history. It may be a tombstone.
    [[nodiscard]] Result<RecordPointer, Problem> read(const VersionName &version) const;
    [[nodiscard]] Result<RecordPointer, Problem> read(const ResourcePath &path, const std::string &etag) const;
    /// Reserves more memory until the request ends.
    [[nodiscard]] std::optional<Problem> reserve(qint64 bytes);
    /// Parses a text, and reserves the memory for comparing it. An empty text gives a JSON null.
    [[nodiscard]] Result<ConfigValue, Problem> parse(QByteArrayView text);

    /// Adds the schemas that mark secrets. If it cannot read them, it adds the unknownSchema() and returns why.
    std::optional<Problem> addSchemas(std::vector<ConfigValue> &schemas, bool includesEarlierOnes);
    /// Returns what describeEarlierChanges() needs. This object must outlive it.
    [[nodiscard]] ApplicationPast readPast();

private:
    template <typename Value, typename Start>
    Result<Value, Problem> await(const Start &start) const;
    [[nodiscard]] Result<HistoryPage, Problem> list(const ResourcePath &path, quint64 limit) const;
    [[nodiscard]] ConfigValue parseEarlier(const Record &record);
    [[nodiscard]] std::optional<Problem> readSchemas(std::vector<ConfigValue> &schemas, bool includesEarlierOnes);

    const ApiCall &m_call;
    const std::chrono::steady_clock::time_point m_deadline; ///< For all waits together
    MemoryReservation m_memory;
    qint64 m_reservedBytes = 0;
    MemoryReservation m_memoryOfPast; ///< Only a few of these versions are in memory at once.
};

} // namespace nesoi
