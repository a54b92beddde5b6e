// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/handlers/handlers.h"

namespace nesoi
{

// Handlers of the route table for /app/NAME/rollout (docs/internals/rollouts.md). getResource() reads it.

std::optional<Response> postRollout(const ApiCall &call);
std::optional<Response> postPromotion(const ApiCall &call);
std::optional<Response> postAbort(const ApiCall &call);
std::optional<Response> postApproval(const ApiCall &call);
std::optional<Response> postRejection(const ApiCall &call);

/// Returns why the client could not approve or reject the proposal with this id. It writes nothing.
/// call: its resource is the application.
[[nodiscard]] std::optional<Problem> checkReview(const ApiCall &call, const QByteArray &proposal, bool approves);

} // namespace nesoi
