// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

namespace nesoi
{

/// Returns the version and what tells this build from others, such as "0.2.0+1a2b3c4". cmake/BuildVersion.cmake makes
/// the definition. Link nesoi-build-version, which has no Qt.
[[nodiscard]] const char *buildVersion();

} // namespace nesoi
