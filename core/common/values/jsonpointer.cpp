// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/values/jsonpointer.h"

#include <charconv>

namespace nesoi
{

std::string takePointerStep(std::string_view &pointer)
{
    std::string key;
    for (pointer.remove_prefix(1); !pointer.empty() && pointer[0] != '/'; pointer.remove_prefix(1)) {
        const bool isEscape = pointer.starts_with("~0") || pointer.starts_with("~1");
        key += isEscape && pointer[1] == '1' ? '/' : pointer[0];
        pointer.remove_prefix(isEscape ? 1 : 0);
    }
    return key;
}

const ConfigValue *followPointerStep(const ConfigValue &parent, const std::string &key)
{
    std::size_t index = parent.children.size();
    if (parent.type == ConfigValue::Type::Array)
        std::from_chars(key.data(), key.data() + key.size(), index);
    return index < parent.children.size() ? &parent.children[index] : parent.find(key);
}

} // namespace nesoi
