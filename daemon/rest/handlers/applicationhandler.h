// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/requesthandler.h"
#include "rest/handlers/recordhandler.h"
#include "rest/nodecontext.h"
#include "rest/target.h"
#include "rest/workerinbox.h"

#include <memory>
#include <optional>

namespace nesoi
{

/// Handles PUT of an application and of its bare file, /app/NAME/config.
///
/// Threads: the worker's.
class ApplicationHandler
{
public:
    ApplicationHandler(const NodeContext &node, const RecordHandler &records, HttpWorker &worker,
                       std::shared_ptr<WorkerInbox> inbox);

    // path: of the application. client: Record::client.
    [[nodiscard]] std::optional<Response> put(const ResourcePath &path, const Request &request, const Target &target,
                                              const QByteArray &client) const;
    [[nodiscard]] std::optional<Response> putFile(const ResourcePath &path, const Request &request,
                                                  const Target &target, const QByteArray &client) const;

private:
    void submitIfInHistory(const WriteRequest &write, const Problem &otherwise) const;

    const NodeContext &m_node;
    const RecordHandler &m_records;
    HttpWorker &m_worker;
    std::shared_ptr<WorkerInbox> m_inbox;
};

} // namespace nesoi
