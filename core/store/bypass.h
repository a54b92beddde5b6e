// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "store/store.h"

#include <array>
#include <optional>
#include <string_view>

namespace nesoi
{

/// A way around a policy (docs/reference/policies.md#bypasses). The record that it writes has its mark, so the
/// history, the status and the metrics of all nodes agree.
enum class Bypass : quint8 { Emergency, Urgent, Untested, RestartLimit, Floor, WeakerPolicy };
inline constexpr auto bypassNames
    = std::to_array<std::string_view>({"emergency", "urgent", "untested", "restart-limit", "floor", "weaker-policy"});

/// Returns Record::fields() with this mark. The first three kinds have their own functions in recordfields.h.
[[nodiscard]] QByteArray withBypass(const QByteArray &fields, Bypass bypass);
[[nodiscard]] std::optional<Bypass> bypassOf(const Record &record);

/// Returns nothing if a change only continues a bypass, or brings an old one to a node that catches up.
/// now: in microseconds since 1970.
[[nodiscard]] std::optional<Bypass> findNewBypass(const Change &change, qint64 now);

} // namespace nesoi
