// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/handlers/handlers.h"
#include "rest/writes/pendingwrite.h"

#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <vector>

namespace nesoi
{

class HttpWorker;

/// Runs the batches of a worker's clients (docs/reference/rest-api.md#batches). Each write of a batch takes the same
/// way as a single one: through the WriteEntrance and, if it has a condition, the leader.
///
/// Threads: any. The outcomes of writes are handled on the worker's.
class RequestBatches final : private WriteListener
{
public:
    RequestBatches(const NodeContext &node, HttpWorker &worker);

    /// Returns the result of the handler.
    [[nodiscard]] std::optional<Response> begin(const ApiCall &call);

private:
    using Done = std::function<void(const WriteOutcome &outcome)>;
    struct Write {
        PendingWrite pending;
        Done done;
    };

    void submitAll(std::map<ResourcePath, Write> &&writes);
    void submitPair(Write &&application, Write &&schema);
    void submitInOrder(Write first, Write second);
    void submit(Write write);
    void written(std::vector<WriteOutcome> &&outcomes) override;

    const NodeContext &m_node;
    HttpWorker &m_worker;
    std::mutex m_mutex; ///< Guards what follows.
    std::map<quint64, Done> m_inFlight; ///< By WriteRequest::token.
    quint64 m_lastToken = 0;
};

std::optional<Response> postBatch(const ApiCall &call);

} // namespace nesoi
