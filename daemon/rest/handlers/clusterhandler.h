// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "gossip/clusterview.h"

#include <QByteArray>

namespace nesoi
{

/// Returns the body of GET /cluster. Numbers are finite and rounded to thousandths; phi is at most 300.
[[nodiscard]] QByteArray toText(const ClusterView &view);

} // namespace nesoi
