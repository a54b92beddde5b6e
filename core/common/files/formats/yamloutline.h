// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/outline.h"

#include <cstddef>
#include <string>
#include <string_view>

struct yaml_event_s;

// Makes an outline from the events of libyaml, which has no places for dashes, and none between a tag and its value.

namespace nesoi
{

/// What stands before a value in YAML. Both have their marks, and are empty if they are missing.
struct YamlProperties {
    std::string_view anchor{};
    std::string_view tag{};
    std::size_t end = 0; ///< After the last of them.
};
[[nodiscard]] YamlProperties yamlPropertiesIn(std::string_view text, std::size_t begin, std::size_t end);

/// Fills a new entry from the first event of its node, which has these places. Returns the tag as it is written.
[[nodiscard]] std::string_view beginYamlEntry(SourceEntry &entry, const yaml_event_s &event, std::string_view text,
                                              std::size_t begin, std::size_t end);
/// Completes the last entry of a collection, whose value was parsed. key: that of a mapping's entry.
void finishYamlEntry(SourceEntry &collection, const SourceEntry &key, std::string_view text);
/// Makes the outline of a file from an entry whose children are its documents.
void finishYamlOutline(SourceEntry &outline, std::string_view text);

} // namespace nesoi
