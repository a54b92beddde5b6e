// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"

#include <functional>
#include <string>
#include <string_view>

namespace nesoi
{

/// Calls `visit` with each key that Consul's API shows for a value, and with its text. The key of a child is that of
/// its parent, a slash, and its name or index. An empty object or array is a key that ends with a slash.
///
/// key: that of the value. isWanted: optional; a value is skipped with all its children if this refuses its key.
void visitConsulKeys(std::string key, const ConfigValue &value,
                     const std::function<void(const std::string &key, const std::string &text)> &visit,
                     const std::function<bool(std::string_view key)> &isWanted = {});

} // namespace nesoi
