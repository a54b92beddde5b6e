// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/handlers/handlers.h"

#include <optional>

namespace nesoi
{

// These handlers show an application and its changes as the client does. They are slow reads of LargeRequests, and
// reserve their memory by themselves.

std::optional<Response> getDifferences(const ApiCall &call);
std::optional<Response> postDifferences(const ApiCall &call);
std::optional<Response> getContents(const ApiCall &call);

} // namespace nesoi
