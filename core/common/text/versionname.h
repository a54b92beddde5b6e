// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <cstdint>
#include <string>
#include <string_view>

// The short name of a version, such as "3f9c2ab", which people see and type.
//
// It follows from the version's `updated_at` alone, because instances report nothing else. So every program can compute
// it for the data of every release. It is a hash, so that the names of quick writes look different.

namespace nesoi
{

/// microseconds: the timestamp of the version, since 1970.
[[nodiscard]] std::string shortVersionName(std::int64_t microseconds);

[[nodiscard]] bool isShortVersionName(std::string_view text);

} // namespace nesoi
