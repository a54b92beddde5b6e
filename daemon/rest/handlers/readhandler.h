// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "hooks/hookservice.h"
#include "rest/nodecontext.h"
#include "rest/read.h"

#include <optional>

namespace nesoi
{

/// Returns the current response to a read. Returns nothing if the delivery states of web-hooks are needed first.
[[nodiscard]] std::optional<Response> evaluateRead(const NodeContext &node, const Read &read);
/// Returns the same for web-hooks with these states. It is in hookhandler.cpp.
[[nodiscard]] Response getHooks(const Store &store, const Read &read, const ShownHookStates &states);
/// Returns the response to GET of any other record.
[[nodiscard]] Response getRecord(const Store &store, const Read &read);
/// Returns the bare file of an application.
[[nodiscard]] Response fileResponse(const Record &application);

[[nodiscard]] Response notFound(const ResourcePath &path);

/// Adds the Link to a subject's web-hooks (rel="Subscriptions"), which clients of 2011 use.
void addSubscriptionsLink(Response &response, const ResourcePath &subject, const QByteArray &baseUrl);

} // namespace nesoi
