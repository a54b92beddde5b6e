// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/handlers/handlers.h"
#include "rest/read.h"

#include <optional>

namespace nesoi
{

/// Returns the bare file of an application.
[[nodiscard]] Response fileResponse(const Record &application);

/// Returns the response to GET of an application, a host or a token. (Web-hooks: getHooks().)
[[nodiscard]] Response getRecord(const Store &store, const Read &read);

[[nodiscard]] DocumentLimits documentLimits(const NodeContext &node);
/// Parses the body of a PUT.
[[nodiscard]] Result<Document, Problem> parseBody(const NodeContext &node, const ResourcePath &path,
                                                  QByteArrayView body, const DocumentLimits &limits);

/// Returns Record::fields() for the writes of a request: its Nesoi-Reason.
[[nodiscard]] Result<QByteArray, Problem> parseRecordFields(const Request &request);
/// Returns the write of a document with the conditions, the reason and the copies of the request.
[[nodiscard]] Result<WriteRequest, Problem> prepareWrite(const ApiCall &call, WriteRequest::Operation operation,
                                                         Result<Document, Problem> &&document);
/// Submits a write. Returns nothing if WorkerContext::writes responds. isAlone: Request::isAlone.
[[nodiscard]] std::optional<Response> submitWrite(const NodeContext &node, Result<WriteRequest, Problem> &&write,
                                                  bool isAlone);
[[nodiscard]] Response responseTo(const WriteOutcome &outcome);

[[nodiscard]] Response notFound(const ResourcePath &path);

/// Adds the Link to a subject's web-hooks (rel="Subscriptions"), which clients of 2011 use.
void addSubscriptionsLink(Response &response, const ResourcePath &subject, const QByteArray &baseUrl);

} // namespace nesoi
