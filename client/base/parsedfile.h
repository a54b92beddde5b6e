// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/document.h"
#include "common/files/formats/format.h"
#include "common/values/value.h"
#include "result.h"

#include <string_view>

namespace nesoi::client
{

/// Returns the document of an application after a write of this file. document: null for a new application.
/// A problem is "line 3, column 7: a colon is missing." It quotes nothing of the file, which may have secrets.
Result<ConfigValue, Error> withConfigFile(ConfigValue document, std::string_view bytes, ConfigFormat format);
/// Does the same, but keeps the place of a problem apart.
Result<ConfigValue, SyntaxError> withParsedFile(ConfigValue document, std::string_view bytes, ConfigFormat format);

} // namespace nesoi::client
