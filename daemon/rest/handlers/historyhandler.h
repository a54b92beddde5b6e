// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "history/historyservice.h"
#include "http/requesthandler.h"
#include "rest/nodecontext.h"
#include "rest/target.h"
#include "rest/workerinbox.h"

#include <QByteArray>

#include <functional>
#include <memory>
#include <optional>

namespace nesoi
{

/// Handles GET of the history, and of exports. HistoryService reads the data file on another thread, so most responses
/// are sent later through the inbox.
class HistoryHandler
{
public:
    HistoryHandler(const NodeContext &node, HttpWorker &worker, std::shared_ptr<WorkerInbox> inbox);

    struct Call {
        const Request &request;
        const Target &target;
        const TokenPointer &access; ///< The client's token.
        QByteArray fields; ///< Further header fields for responses that are sent later.
        bool isOfFile = false; ///< The client wants the bare file of an application.
    };
    /// GET …/history
    [[nodiscard]] std::optional<Response> versionsOf(const ResourcePath &path, const Call &call) const;
    /// GET …/history/VERSION
    [[nodiscard]] std::optional<Response> text(const ResourcePath &path, const QByteArray &version,
                                               const Call &call) const;
    /// GET /history
    [[nodiscard]] std::optional<Response> allVersions(const Call &call) const;
    /// GET /export
    [[nodiscard]] Response exportFile(const Target &target) const;

private:
    template <typename Outcome>
    using Receiver = std::function<void(Outcome &&)>;
    using Respond = std::function<void(Response &&)>;

    [[nodiscard]] Respond responder(const Call &call) const;
    template <typename Outcome, typename Continue>
    [[nodiscard]] Receiver<Outcome> receiver(const Respond &respond, Continue next) const;
    [[nodiscard]] std::optional<Response> list(std::vector<QByteArray> &&paths, const Call &call) const;
    [[nodiscard]] std::optional<Response> stateAt(const QByteArray &time, std::vector<QByteArray> &&paths,
                                                  const Call &call) const;
    void readText(const VersionName &version, bool isOfFile, const Respond &respond) const;
    [[nodiscard]] QByteArray restorableText(const Record &record) const;

    const NodeContext &m_node;
    HttpWorker &m_worker;
    std::shared_ptr<WorkerInbox> m_inbox;
};

/// Parses a time of a client: "2026-11-24 21:13:33", UTC, perhaps with a fraction, with "T" instead of the space, and
/// with "Z" at its end. Returns the last moment that this text describes.
[[nodiscard]] std::optional<HybridTime> parseMoment(QByteArrayView text);

} // namespace nesoi
