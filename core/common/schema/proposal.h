// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"

namespace nesoi
{

/// Returns a first JSON Schema for the document of an application. It accepts `config`, also with any patches of `for`.
///
/// It has the types and the names of the members, and `writeOnly` for secrets. It requires nothing and has no value of
/// the configuration. Of very large or deep objects, it has only the type.
[[nodiscard]] ConfigValue proposeSchema(const ConfigValue &document);

} // namespace nesoi
