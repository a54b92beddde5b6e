// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "config/format.h"

#include <string_view>

namespace nesoi
{

/// Returns the most likely format of a text without a file name. A text with a syntax error gets the format that it
/// resembles, so that the user sees the error. text: valid UTF-8.
[[nodiscard]] ConfigFormat guessFormat(std::string_view text);

} // namespace nesoi
