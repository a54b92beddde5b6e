// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/format.h"
#include "store/record.h"

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

// Reads the objects and arrays in a host or in one of its reports. Any client may write them, and a parsed document can
// need a hundred times its size. So these functions parse one entry at a time.

namespace nesoi
{

/// key: as it is written, and empty in an array. value: a text for parseAttributeEntry().
using VisitAttributeEntry = std::function<void(std::string_view key, std::string_view value)>;

void forEachEntryOf(const Record &host, const char *attribute, const VisitAttributeEntry &visit);
/// Returns null for an entry with more than a thousand values.
[[nodiscard]] ConfigValue parseAttributeEntry(std::string_view value);

[[nodiscard]] std::optional<ConfigValue> entryOf(const Record &host, const char *attribute, std::string_view key);
/// Returns the entries in the first few thousand lines of an attribute. It is for those that are meant to be short.
[[nodiscard]] std::vector<ConfigValue> entriesOf(const Record &host, const char *attribute);
/// Leaves out all that is no string.
[[nodiscard]] std::vector<std::string> labelsOfInstance(const Record &host);

} // namespace nesoi
