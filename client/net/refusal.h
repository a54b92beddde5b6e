// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "net/eventloop.h"

#include <string_view>

namespace nesoi
{

/// Logs why a request has failed, and then each place that violates a schema on a line of its own. Returns the exit
/// code. advice: a sentence that follows the cause; may be empty.
int logRefusal(const HttpResponse &response, std::string_view advice = {});

/// Like logRefusal(), for a request that older nodes do not know. printsJson: also prints the response.
int reportRefusal(const HttpResponse &response, bool printsJson, std::string_view advice = {});

} // namespace nesoi
