// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/handlers/handlers.h"
#include "rest/transfer/pass.h"

#include <QThreadPool>

#include <map>
#include <memory>
#include <optional>

namespace nesoi
{

struct Transfer;

/// Returns the limit for the file of an import or a restore. It admits all that the node can store.
[[nodiscard]] qint64 maxTransferBytes(const NodeContext &node);

/// Runs the imports and restores of a worker's clients on threads of their own, and responds to them.
///
/// Threads: the worker's.
class Transfers
{
public:
    explicit Transfers(const NodeContext &node);
    ~Transfers(); ///< Stops the work and waits for that.
    Q_DISABLE_COPY_MOVE(Transfers)

    /// Begins to read the body of a request, with regard to ?dry_run. Returns the result of the handler.
    [[nodiscard]] std::optional<Response> begin(const ApiCall &call, PendingWrite::Way way, Pass::Read read);
    void clientDisconnected(quint64 token);

private:
    const NodeContext &m_node;
    std::multimap<quint64, std::weak_ptr<Transfer>> m_transfers; ///< By the tokens of their requests.
    QThreadPool m_pool;
};

} // namespace nesoi
