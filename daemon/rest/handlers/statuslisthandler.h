// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/handlers/handlers.h"
#include "rest/read.h"
#include "status/statusboard.h"

namespace nesoi
{

/// GET /status (docs/reference/status.md).
std::optional<Response> getStatus(const ApiCall &call);
/// Returns the present response to a read with Read::statusOf.
[[nodiscard]] Response evaluateStatus(const NodeContext &node, const Read &read);

/// Returns the field `incomplete`. silentNodes: as in StatusBoard::State.
[[nodiscard]] QJsonArray describeGaps(const std::set<StatusGap> &reasons, const QStringList &silentNodes = {});
[[nodiscard]] qsizetype statusLimitOf(const Selection &selection);

std::optional<Response> putClusterAcknowledgement(const ApiCall &call);

} // namespace nesoi
