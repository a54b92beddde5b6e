// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/response.h"
#include "rest/access/tokenindex.h"
#include "rest/nodecontext.h"
#include "rest/target.h"

namespace nesoi
{

/// Returns the hosts of one or all services in the format of Prometheus' http_sd_config, as far as the client may read
/// them. Dead hosts stay in the list: otherwise an alert for them would end.
[[nodiscard]] Response prometheusTargets(const NodeContext &node, const Target &target, const TokenPointer &access);

} // namespace nesoi
