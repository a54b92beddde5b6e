// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/format.h"
#include "net/nodes.h"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace nesoi::client
{

inline constexpr std::size_t defaultMaxBody = 1U << 20U;
inline constexpr ParseLimits defaultFileLimits{.maxDepth = 63, .maxAliasBytes = defaultMaxBody};

/// Returns the refusal of a node if a file exceeds its --max-body or --max-depth, or why no node can be asked. Call it
/// before a user's file is parsed or compared, which takes many times its size in memory.
///
/// Within the defaults of these limits, it sends no request. It also accepts a file that is like the stored one,
/// because an import can store more than the limits allow. format: without it, only the size counts.
[[nodiscard]] std::optional<HttpResponse> checkFileLimits(Nodes &nodes, const std::string &application,
                                                          std::string_view bytes,
                                                          std::optional<ConfigFormat> format = {});

} // namespace nesoi::client
