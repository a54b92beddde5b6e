// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/response.h"
#include "http/target.h"
#include "resource/problem.h"
#include "rest/read.h"

#include <optional>

namespace nesoi
{

struct NodeContext;

/// Sets Read::rolloutHost and Read::rolloutTag. Returns a 400 Problem if the query names no valid host.
[[nodiscard]] std::optional<Problem> parseRolloutQuery(const Target &target, Read &read);

/// Responds to a read with Read::rolloutHost: with the host's part of a rollout, with its place as a latecomer, or with
/// an application and the tag of that part.
[[nodiscard]] Response getForRolloutHost(const NodeContext &node, const Read &read);

/// Returns whether the response announces another part than the client knows.
[[nodiscard]] bool hasOtherRolloutTag(const Read &read, const Response &response);

} // namespace nesoi
