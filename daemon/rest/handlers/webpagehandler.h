// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/handlers/handlers.h"

// Serves the files of the folder `web` below /ui/ (docs/internals/web-page.md).

namespace nesoi
{

std::optional<Response> getWebPage(const ApiCall &call);
std::optional<Response> getWebPageFile(const ApiCall &call);

/// Returns the response to a browser that asks for / or /ui.
[[nodiscard]] Response redirectToWebPage();

} // namespace nesoi
