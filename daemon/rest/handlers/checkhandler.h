// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/handlers/handlers.h"

#include <optional>

namespace nesoi
{

/// Responds to a change of an application or its schema as its write would, but stores nothing.
std::optional<Response> postCheck(const ApiCall &call);

} // namespace nesoi
