// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/handlers/handlers.h"
#include "store/writerequest.h"

#include <optional>

// Makes a write of an HTTP request, and a response of its outcome.

namespace nesoi
{

/// Returns why clients cannot write a path yet: some member does not know its kind.
[[nodiscard]] std::optional<Problem> checkLevelFor(const NodeContext &node, const ResourcePath &path);
/// Returns why this node accepts no keep-alives now.
[[nodiscard]] std::optional<Problem> refuseKeepAlives(const NodeContext &node);
/// Returns Record::fields() for the writes of a request: its Nesoi-Reason, and its claim of an emergency.
[[nodiscard]] Result<QByteArray, Problem> parseRecordFields(const Request &request);
/// Returns WriteRequest::hasHiddenCounterpart for a client's write to any path.
[[nodiscard]] bool hasHiddenCounterpart(const TokenPointer &access, const ResourcePath &path);
/// Returns the schema of an application. Returns null if there is none, or if the client may not read it.
[[nodiscard]] RecordPointer findReadableSchema(const Store &store, const TokenPointer &access,
                                               const ResourcePath &application);
/// Returns the header Nesoi-Warning for a write of any document, or an empty text. It frees Document::parsedFile.
/// newSchema: the text of a schema that is written with the document, and replaces the stored one.
[[nodiscard]] QByteArray takeWarningHeader(const ApiCall &call, Document &document, QByteArrayView newSchema = {});
/// Returns the write of a document with its warnings, and with the conditions, the reason and the copies of the
/// request.
[[nodiscard]] Result<WriteRequest, Problem> prepareWrite(const ApiCall &call, WriteRequest::Operation operation,
                                                         Result<Document, Problem> &&document,
                                                         QByteArrayView newSchema = {});
/// Passes a write to the WriteEntrance. Returns nothing if WorkerContext::writes responds. isAlone: Request::isAlone.
[[nodiscard]] std::optional<Response> submitWrite(const NodeContext &node, Result<WriteRequest, Problem> &&write,
                                                  bool isAlone);
[[nodiscard]] Response responseTo(const WriteOutcome &outcome);

} // namespace nesoi
