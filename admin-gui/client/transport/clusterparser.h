// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "client/transport/clusterstatus.h"

#include <QByteArray>

#include <optional>

namespace nesoi
{

/// Parses the response to GET /cluster. Returns nothing if it is invalid. Ignores members without an id.
[[nodiscard]] std::optional<ClusterStatus> parseClusterStatus(const QByteArray &json);

} // namespace nesoi
