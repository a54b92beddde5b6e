// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/requesthandler.h"
#include "rest/nodecontext.h"
#include "rest/read.h"

#include <optional>

namespace nesoi
{

/// Returns the text of a resource that clients see. newSecret: see shownToken().
[[nodiscard]] QByteArray shownText(const Record &record, const QByteArray &newSecret = {});

/// Returns the bare file of an application.
[[nodiscard]] Response fileResponse(const Record &application);

/// Returns the response to GET of an application, a host or a token. (Web-hooks: HookHandler.)
[[nodiscard]] Response getRecord(const Store &store, const Read &read);

/// Handles PUT and DELETE of applications, hosts, web-hooks and tokens, and POST of web-hooks. Writes are submitted to
/// the Writer. When they are on disk, written() returns the response.
class RecordHandler
{
public:
    /// listener: receives the outcomes of the writes.
    RecordHandler(const NodeContext &node, WriteListener &listener);

    [[nodiscard]] DocumentLimits limits() const;
    /// Parses the body of a PUT.
    [[nodiscard]] Result<Document, Problem> parse(const ResourcePath &path, QByteArrayView body,
                                                  const DocumentLimits &limits) const;

    // client: Record::client.
    [[nodiscard]] std::optional<Response> put(const ResourcePath &path, const Request &request,
                                              const QByteArray &client) const;
    [[nodiscard]] std::optional<Response> remove(const ResourcePath &path, const Request &request,
                                                 const QByteArray &client) const;
    [[nodiscard]] std::optional<Response> post(const ResourcePath &hooks, const Request &request,
                                               const QByteArray &client) const;

    /// Returns the write of a document with the conditions of the request.
    [[nodiscard]] Result<WriteRequest, Problem> prepare(WriteRequest::Operation operation,
                                                        Result<Document, Problem> &&document, const Request &request,
                                                        const QByteArray &client) const;
    /// Returns nothing if the listener receives the outcome. isAlone: Request::isAlone.
    [[nodiscard]] std::optional<Response> submit(Result<WriteRequest, Problem> &&write, bool isAlone) const;

    [[nodiscard]] static Response written(const WriteOutcome &outcome);

private:
    const NodeContext &m_node;
    WriteListener &m_listener;
};

[[nodiscard]] Response notFound(const ResourcePath &path);

/// Adds the Link to a subject's web-hooks (rel="Subscriptions"), which clients of 2011 use.
void addSubscriptionsLink(Response &response, const ResourcePath &subject, const QByteArray &baseUrl);

} // namespace nesoi
