// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/requesthandler.h"
#include "rest/handlers/recordhandler.h"
#include "rest/nodecontext.h"
#include "rest/target.h"
#include "rest/workerinbox.h"
#include "storage/writer.h"

#include <QByteArray>

#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <vector>

namespace nesoi
{

/// Handles POST /import: writes the resources of an exported file that differ from the current ones.
///
/// Threads: the worker's; written() is called on any.
class ImportHandler final : public WriteListener
{
public:
    ImportHandler(const NodeContext &node, HttpWorker &worker, std::shared_ptr<WorkerInbox> inbox);

    /// access: the client's token. client: Record::client.
    [[nodiscard]] std::optional<Response> handle(const Request &request, const Target &target,
                                                 const TokenPointer &access, const QByteArray &client);
    void written(std::vector<WriteOutcome> &&outcomes) override;

private:
    /// A resource that differs.
    struct Difference {
        Document document;
        bool isNew = false;
    };
    struct Import {
        Response response; ///< If everything is written.
        size_t total = 0;
        size_t outstanding = 0;
        size_t failed = 0;
        Problem problem{}; ///< Of the last one that failed.
    };
    [[nodiscard]] Result<std::vector<Difference>, Problem> compare(QByteArrayView file,
                                                                   const TokenPointer &access) const;
    [[nodiscard]] Result<std::optional<Difference>, Problem> compare(const JsonMember &resource,
                                                                     const TokenPointer &access) const;

    const NodeContext &m_node;
    HttpWorker &m_worker;
    std::shared_ptr<WorkerInbox> m_inbox;
    const RecordHandler m_records; ///< Only parses.

    std::mutex m_mutex; ///< Guards m_imports.
    std::map<quint64, Import> m_imports; ///< In progress, by Request::token.
};

} // namespace nesoi
