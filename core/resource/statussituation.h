// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/api/status/statustype.h"

#include <QJsonObject>

namespace nesoi
{

/// Returns the situation of a status entry that a node has sent, or nothing for a situation of a later release.
[[nodiscard]] std::optional<StatusSituation> situationOfEntry(const QJsonObject &entry);
/// Returns the situation of `revert-blocked` for its detail `obstacle`.
[[nodiscard]] std::optional<StatusSituation> situationOfObstacle(const std::string &obstacle);

} // namespace nesoi
