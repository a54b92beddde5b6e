// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/eventloop.h"

#include <string_view>

namespace nesoi::client
{

/// Logs why a request has failed, and then each place that violates a schema on a line of its own. Returns the exit
/// code. advice: a sentence that follows the cause; may be empty.
int logRefusal(const HttpResponse &response, std::string_view advice = {});

/// Like logRefusal(), for a request that older nodes do not know. printsJson: also prints the response.
int reportRefusal(const HttpResponse &response, bool printsJson, std::string_view advice = {});

/// Logs that a response cannot be that of a node, and returns the exit code. fault: such as "has no ETag".
int logUnexpectedResponse(const std::string &fault);

/// Returns whether a policy has refused a write that a rollout could make.
bool needsRollout(const HttpResponse &response);

/// Returns the advice for a command that has --rollout if needsRollout(), and otherwise an empty text.
std::string rolloutAdvice(const HttpResponse &response);

} // namespace nesoi::client
