// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/writes/bulkwriter.h"

#include <utility>

namespace nesoi
{

namespace
{

constexpr size_t bulkBatchWrites = 1000;
constexpr qint64 bulkBatchBytes = 2 * 1024 * 1024;

} // namespace

BulkWriter::BulkWriter(WriteEntrance &entrance, const Writer &writer)
    : m_entrance(entrance)
    , m_writer(writer)
{
}

std::optional<Problem> BulkWriter::write(PendingWrite &&write)
{
    write.request.listener = this;
    std::vector<PendingWrite> &waiting = write.restored ? m_merges : m_requests;
    return added(waiting.emplace_back(std::move(write)).request.document.text.size());
}

std::optional<Problem> BulkWriter::addHistory(const RecordPointer &record)
{
    return added(m_history.emplace_back(record)->body().size());
}

std::optional<Problem> BulkWriter::mergeBounds(const HistoryBounds &bounds)
{
    m_entrance.restoreHistoryBounds(bounds, begin());
    return wait();
}

std::optional<Problem> BulkWriter::added(qint64 bytes)
{
    m_bytes += bytes;
    const size_t count = m_requests.size() + m_merges.size() + m_history.size();
    return count >= bulkBatchWrites || m_bytes >= bulkBatchBytes ? flush() : std::nullopt;
}

std::optional<Problem> BulkWriter::flush()
{
    m_bytes = 0;
    if (m_writer.isStopping()) // The Writer would still accept merges, but no other node would get them.
        return Problem{503, "stopping", "This node is stopping: ask another one, or try again when it is back."};
    {
        const std::lock_guard lock(m_mutex);
        m_outstanding = m_requests.size();
    }
    for (PendingWrite &request : std::exchange(m_requests, {})) {
        if (auto refusal = m_entrance.submit(std::move(request)))
            end(1, std::move(refusal->problem));
    }
    if (auto refusal
        = m_merges.empty() ? std::nullopt : m_entrance.restoreRecords(std::exchange(m_merges, {}), begin()))
        end(1, std::move(refusal));
    if (auto problem = wait(); problem || m_history.empty())
        return problem;
    m_entrance.restoreHistory(std::exchange(m_history, {}), begin());
    return wait();
}

void BulkWriter::written(std::vector<WriteOutcome> &&outcomes)
{
    std::optional<Problem> problem;
    for (WriteOutcome &outcome : outcomes) {
        if (outcome.problem && outcome.problem->status != 404) // What should be deleted is already gone.
            problem = std::move(outcome.problem);
    }
    end(outcomes.size(), std::move(problem));
}

/// Returns the callback for an operation of the Writer.
std::function<void(bool isOnDisk)> BulkWriter::begin()
{
    const std::lock_guard lock(m_mutex);
    ++m_outstanding;
    return [this](bool isOnDisk) { end(1, isOnDisk ? std::nullopt : std::optional(m_writer.notStored())); };
}

void BulkWriter::end(size_t count, std::optional<Problem> problem)
{
    const std::lock_guard lock(m_mutex); // Locked also while notifying, because this may be destroyed soon.
    m_outstanding -= count;
    if (problem)
        m_problem = std::move(problem);
    m_done.notify_one();
}

std::optional<Problem> BulkWriter::wait()
{
    std::unique_lock lock(m_mutex);
    m_done.wait(lock, [this] { return m_outstanding == 0; });
    return m_problem;
}

} // namespace nesoi
