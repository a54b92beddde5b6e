// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/writes/writeentrance.h"
#include "storage/writer.h"

#include <condition_variable>
#include <mutex>
#include <optional>
#include <vector>

namespace nesoi
{

/// Passes any number of writes to the WriteEntrance, one batch at a time. It blocks while a batch is written, so it
/// needs little memory, and other clients' writes come in between.
///
/// Threads: one that may block.
class BulkWriter final : private WriteListener
{
public:
    BulkWriter(WriteEntrance &entrance, const Writer &writer);

    // These return the Problem of a write that has failed. Then nothing more should be added.
    [[nodiscard]] std::optional<Problem> write(PendingWrite &&write);
    /// Stores an old version, after all that was added before.
    [[nodiscard]] std::optional<Problem> addHistory(const RecordPointer &record);
    /// Stores these bounds at once, before all that is added later.
    [[nodiscard]] std::optional<Problem> mergeBounds(const HistoryBounds &bounds);
    /// Writes the rest.
    [[nodiscard]] std::optional<Problem> flush();

private:
    void written(std::vector<WriteOutcome> &&outcomes) override;
    [[nodiscard]] std::optional<Problem> added(qint64 bytes);
    [[nodiscard]] std::function<void(bool isOnDisk)> begin();
    void end(size_t count, std::optional<Problem> problem);
    [[nodiscard]] std::optional<Problem> wait();

    WriteEntrance &m_entrance;
    const Writer &m_writer;
    std::vector<PendingWrite> m_requests;
    std::vector<PendingWrite> m_merges; ///< Those that keep their versions.
    std::vector<RecordPointer> m_history;
    qint64 m_bytes = 0; ///< Of these three.

    std::mutex m_mutex; ///< Guards what follows.
    std::condition_variable m_done;
    size_t m_outstanding = 0;
    std::optional<Problem> m_problem;
};

} // namespace nesoi
