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

/// Returns whether libcurl sends the requests for this URL to a proxy.
bool usesProxy(const std::string &url);

/// Returns "HOST:PORT", also if the URL has the default port of its scheme.
std::string hostAndPortOf(const std::string &url);

/// Returns the host of a URL, or an empty string if it is an address, this machine, or behind a proxy.
std::string nameToLookUp(const std::string &url);

/// Returns a phrase such as " through the proxy http://proxy:3128 (…)" if this URL uses one.
std::string describeProxy(const std::string &url);

} // namespace nesoi::client
