// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "document.h"

namespace nesoi
{

/// Replaces a file in one step, so that readers see either the old text or the new one. It keeps its owner and its
/// permissions. Only this user can read a new file. Returns why this failed.
std::optional<Problem> replaceFile(const std::string &path, std::string_view text);

} // namespace nesoi
