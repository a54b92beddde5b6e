// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <string>

namespace nesoi::client
{

/// Returns whether the host of a URL is this machine. A proxy cannot reach it, and must not get its token.
bool isLocalUrl(const std::string &url);

/// Returns a URL for a message: without its user and password.
std::string withoutPassword(const std::string &url);

/// Returns a phrase such as " through the proxy http://proxy:3128 (…)" if the environment names one for this URL.
std::string describeProxy(const std::string &url);

} // namespace nesoi::client
