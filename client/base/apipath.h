// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/text/webencoding.h"

#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>

namespace nesoi::client
{

/// Returns whether a path of the REST API matches one of the patterns, in which an asterisk stands for one segment.
/// Ignores the query and a slash at the end.
bool matchesPath(std::string_view path, std::initializer_list<std::string_view> patterns);

/// Returns whether the path names a bare configuration file: the current one, or one of the history.
bool isConfigPath(std::string_view path);

bool isSchemaPath(std::string_view path);

/// Returns whether the path names one resource that a user writes, and that has versions. It has no query.
bool hasOwnHistory(std::string_view path);

/// Returns a path without its query and a slash at its end. A configuration file stands for its application.
std::string resourceOfPath(std::string_view path);

/// Returns NAME of a path that begins with /app/NAME or /srv/NAME.
std::string nameInPath(std::string_view path);

/// Appends a parameter such as "alive=true" to the query.
std::string withParameter(const std::string &path, const std::string &parameter);

/// Returns whether the query has a parameter with this name.
bool hasParameter(std::string_view path, const std::string &name);

/// Returns an entity tag as a segment of a path: without its quotes. Returns nothing if it cannot name a version.
std::optional<std::string> versionName(std::string_view etag);

} // namespace nesoi::client
