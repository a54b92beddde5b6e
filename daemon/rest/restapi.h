// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/requesthandler.h"
#include "rest/access/accesscontrol.h"
#include "rest/access/crossorigin.h"
#include "rest/handlers/applicationhandler.h"
#include "rest/handlers/clusterhandler.h"
#include "rest/handlers/collectionhandler.h"
#include "rest/handlers/historyhandler.h"
#include "rest/handlers/hookhandler.h"
#include "rest/handlers/importhandler.h"
#include "rest/handlers/peerhandler.h"
#include "rest/handlers/recordhandler.h"
#include "rest/handlers/searchhandler.h"
#include "rest/handlers/statushandler.h"
#include "rest/nodecontext.h"
#include "rest/streams/eventstreams.h"
#include "rest/streams/longpolls.h"
#include "rest/target.h"
#include "rest/workerinbox.h"
#include "storage/writer.h"

#include <memory>
#include <mutex>
#include <vector>

namespace nesoi
{

/// The REST API (docs/rest-api.md): finds the route of a request and calls the right handler.
///
/// Threads: one instance per HTTP worker, on its thread. Only written() is called on the Writer's thread; it stores the
/// outcomes for woken(). Other threads use the WorkerInbox. The EventBuffer wakes the worker after changes.
class RestApi : public RequestHandler, public WriteListener
{
public:
    RestApi(const NodeContext &node, HttpWorker &worker);
    ~RestApi() override;
    Q_DISABLE_COPY_MOVE(RestApi)

    [[nodiscard]] std::optional<Problem> refuse(const RequestHead &head, const QByteArray &client) override;
    std::optional<Response> handle(const Request &request, Route &route) override;
    void woken() override;
    void clientDisconnected(quint64 token) override;
    void clientHalfClosed(quint64 token) override;
    void writable(quint64 token) override;
    [[nodiscard]] std::optional<Clock::time_point> nextDeadline() const override;
    void deadlineReached(Clock::time_point now) override;
    void drain() override;
    void written(std::vector<WriteOutcome> &&outcomes) override;

private:
    /// A request that the client may send.
    struct Call {
        const Request &request;
        const Target &target;
        const RouteMatch &match;
        const TokenPointer &access;
    };
    [[nodiscard]] std::optional<Response> dispatch(const Call &call, Route &route);
    [[nodiscard]] std::optional<Response> read(const Call &call, Route &route);
    [[nodiscard]] std::optional<Response> readResource(const Call &call, Route &route);
    [[nodiscard]] std::optional<Response> readHistory(const Call &call) const;
    [[nodiscard]] std::optional<Response> write(const Call &call);
    [[nodiscard]] std::optional<Response> evaluate(const Read &read) const;
    [[nodiscard]] Response evaluateWith(const Read &read, const ShownHookStates &states) const;
    [[nodiscard]] Response events(const Call &call);
    [[nodiscard]] Response options(Route route, const Request &request) const;
    [[nodiscard]] LongPolls::Callbacks longPollCallbacks();
    [[nodiscard]] EventStreams::Callbacks streamCallbacks();

    const NodeContext &m_node;
    HttpWorker &m_worker;
    AccessControl m_access;
    Clock::time_point m_nextAccessCheck{}; ///< When to look for clients whose tokens have changed.
    std::shared_ptr<WorkerInbox> m_inbox;
    RecordHandler m_records;
    ApplicationHandler m_applications;
    CollectionHandler m_collections;
    HookHandler m_hooks;
    HistoryHandler m_history;
    ImportHandler m_imports;
    SearchHandler m_searches;
    StatusHandler m_status;
    ClusterHandler m_cluster;
    PeerHandler m_peers;
    CrossOrigin m_crossOrigin;
    LongPolls m_waiting;
    EventStreams m_streams;

    std::mutex m_mutex; ///< Guards m_outcomes.
    std::vector<WriteOutcome> m_outcomes;
};

} // namespace nesoi
