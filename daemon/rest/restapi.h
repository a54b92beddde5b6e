// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/requesthandler.h"
#include "rest/access/accesscontrol.h"
#include "rest/access/crossorigin.h"
#include "rest/datagate.h"
#include "rest/handlers/batchhandler.h"
#include "rest/handlers/searchhandler.h"
#include "rest/nodecontext.h"
#include "rest/routes.h"
#include "rest/streams/eventstreams.h"
#include "rest/streams/longpolls.h"
#include "rest/transfer/transfers.h"
#include "storage/writer.h"

#include <vector>

namespace nesoi
{

/// The REST API (docs/reference/rest-api.md): checks the access to the route that QHttpServer has picked, and calls its
/// handler.
///
/// Threads: one instance per HTTP worker, on its thread. Only written() is called on others. The EventBuffer wakes the
/// worker after changes.
class RestApi : public RequestHandler, public WriteListener
{
public:
    RestApi(const NodeContext &node, HttpWorker &worker);

    [[nodiscard]] std::vector<RouteRule> rules() const override { return routeRules(); }
    [[nodiscard]] bool isStarting() override { return m_gate.isStarting(); }
    [[nodiscard]] std::optional<Clock::time_point> postpone(const Request &request) override;
    [[nodiscard]] bool mayPrepare(const RequestHead &head) override { return m_authenticator.mayHaveNewJwt(head); }
    [[nodiscard]] bool prepare(const Request &request) override;
    [[nodiscard]] Allowance allowance(const Request &request) const override;
    [[nodiscard]] std::optional<Response> refuse(const Request &request) override;
    void noteUnhandled(const Request &request, const Response &response) override;
    std::optional<Response> handle(const Request &request, Handling &handling) override;
    void woken() override;
    void clientDisconnected(quint64 token) override;
    void clientHalfClosed(quint64 token) override;
    void writable(quint64 token) override;
    [[nodiscard]] std::optional<Clock::time_point> nextDeadline() const override;
    void deadlineReached(Clock::time_point now) override;
    void drain() override;
    void written(std::vector<WriteOutcome> &&outcomes) override;

private:
    [[nodiscard]] Result<TokenPointer, Problem> checkAccess(const Request &request, const RouteMatch &match);
    [[nodiscard]] Response responseToRefusal(const Request &request, const Problem &problem) const;
    void review(const ApiCall &call, const RouteMatch &match, const std::optional<Response> &response, bool isLarge);
    void respondToWrites(const std::vector<WriteOutcome> &outcomes);
    [[nodiscard]] bool lacksDataFor(const Request &request, const RouteMatch &match);
    [[nodiscard]] Response respondWithoutRoute(const Request &request, const RouteMatch &match) const;
    [[nodiscard]] LongPolls::Callbacks longPollCallbacks();
    [[nodiscard]] EventStreams::Callbacks streamCallbacks();

    const NodeContext &m_node;
    HttpWorker &m_worker;
    DataGate m_gate{m_node};
    Authenticator m_authenticator{m_node};
    AccessControl m_access{m_node, m_authenticator};
    Clock::time_point m_nextAccessCheck{}; ///< When to look for clients whose tokens have changed.
    bool m_wasStale = false; ///< HttpBudget::isStale at the last woken().
    bool m_areStreamsFirst = false; ///< At the last deadlineReached().
    std::string *m_auditLines = nullptr; ///< Not null while respondToWrites() collects the lines of a commit.
    CrossOrigin m_crossOrigin;
    Transfers m_transfers;
    RequestBatches m_batches{m_node, m_worker};
    Searches m_searches;
    LongPolls m_waiting;
    EventStreams m_streams;
    const WorkerContext m_context{*this, m_transfers, m_batches, m_searches, m_waiting, m_streams};
};

} // namespace nesoi
