// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/requesthandler.h"
#include "rest/nodecontext.h"
#include "rest/workerinbox.h"

#include <memory>
#include <optional>

namespace nesoi
{

/// Handles the requests of other members: comparisons (POST /cluster/compare), and requests about web-hooks (POST
/// /cluster/hooks) and the history (POST /cluster/history), which are answered on other threads.
class PeerHandler
{
public:
    PeerHandler(const NodeContext &node, HttpWorker &worker, std::shared_ptr<WorkerInbox> inbox);

    /// route: Compare, HookPeers or HistoryPeers.
    [[nodiscard]] std::optional<Response> handle(const Request &request, Route route) const;

private:
    const NodeContext &m_node;
    HttpWorker &m_worker;
    std::shared_ptr<WorkerInbox> m_inbox;
};

} // namespace nesoi
