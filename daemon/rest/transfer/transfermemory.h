// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/workingmemory.h"
#include "resource/resourcepath.h"

#include <optional>

namespace nesoi
{

class Store;

/// Reserves the memory of an import or a restore while its first passes check the file. It then refuses nothing more,
/// so that a lack of memory never ends the work halfway.
///
/// Threads: one.
class TransferMemory
{
public:
    static constexpr qint64 bytesOfPath = 64; ///< Of the hashes that the passes keep for each resource.

    TransferMemory(WorkingMemory &memory, const Store &store);

    /// Adds memory that stays in use until the end.
    [[nodiscard]] std::optional<Problem> keep(qint64 bytes);
    /// Makes room for one step, which frees its memory before the next one.
    [[nodiscard]] std::optional<Problem> prepare(qint64 bytes);
    /// Makes room for parsing and checking a resource. hasSchema: the file may have a schema for it.
    [[nodiscard]] std::optional<Problem> prepare(const ResourcePath &path, QByteArrayView text, bool hasSchema);
    /// Adds the batches of a BulkWriter, and ends the reservations. bytes: of all that will be written.
    [[nodiscard]] std::optional<Problem> beginWriting(qint64 bytes);

private:
    const Store &m_store;
    MemoryReservation m_reservation;
    qint64 m_keptBytes = 1 << 20; ///< At first, the buffers for reading the file.
    qint64 m_stepBytes = 0; ///< Of the largest step.
    bool m_isWriting = false;
};

} // namespace nesoi
