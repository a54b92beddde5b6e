// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/handlers/handlers.h"
#include "rest/writes/pendingwrite.h"

#include <optional>

// Makes a write of an HTTP request, and a response of its outcome.

namespace nesoi
{

/// Returns why this node accepts no keep-alives now.
[[nodiscard]] std::optional<Problem> refuseKeepAlives(const NodeContext &node);
/// Returns Record::fields() for the writes of a request: its Nesoi-Reason, and its claim of an emergency.
[[nodiscard]] Result<QByteArray, Problem> parseRecordFields(const Request &request);
/// Returns the schema of an application. Returns null if there is none, or if the client may not read it.
[[nodiscard]] RecordPointer findReadableSchema(const Store &store, const TokenPointer &access,
                                               const ResourcePath &application);
/// Returns the warnings for a write of any document. It frees Document::parsedFile.
/// newSchema: the text of a schema that is written with the document, and replaces the stored one.
[[nodiscard]] ApiWarnings takeWriteWarnings(const ApiCall &call, Document &document, QByteArrayView newSchema = {});
/// Returns a write of the request's client, with its choice of pins and its claim of an emergency.
[[nodiscard]] PendingWrite beginWrite(const ApiCall &call, PendingWrite::Way way, const ResourcePath &path,
                                      WriteRequest::Operation operation = WriteRequest::Operation::Put);
/// Gives a write its document and warnings, and the conditions, the reason and the copies of the request.
[[nodiscard]] std::optional<Problem> completeWrite(const ApiCall &call, PendingWrite &write,
                                                   Result<Document, Problem> &&document, QByteArrayView newSchema = {});
/// Does both for a request that has one write.
[[nodiscard]] Result<PendingWrite, Problem> prepareWrite(const ApiCall &call, WriteRequest::Operation operation,
                                                         Result<Document, Problem> &&document);
/// Passes a write to the WriteEntrance. Returns nothing if WorkerContext::writes responds. isAlone: Request::isAlone.
[[nodiscard]] std::optional<Response> submitWrite(Result<PendingWrite, Problem> &&write, bool isAlone);
/// Submits a change of a part of the request's resource. It builds on the latest version in the cluster.
[[nodiscard]] std::optional<Response> submitChange(const ApiCall &call, WriteRequest::Derivation derivation);
[[nodiscard]] Response responseTo(const WriteOutcome &outcome);

} // namespace nesoi
