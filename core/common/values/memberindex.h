// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/values/value.h"

#include <map>
#include <string_view>

namespace nesoi
{

/// Finds many members of a large object quickly. The object must outlive it, and keep its members.
class MemberIndex
{
public:
    explicit MemberIndex(const ConfigValue &object)
    {
        for (std::size_t i = 0; object.type == ConfigValue::Type::Object && i < object.children.size(); ++i)
            m_members.emplace(object.children[i].key, &object.children[i]);
    }

    // These work like those of ConfigValue.
    [[nodiscard]] const ConfigValue *find(std::string_view name) const
    {
        const auto found = m_members.find(name);
        return found != m_members.end() ? found->second : nullptr;
    }

    [[nodiscard]] const ConfigValue &at(std::string_view name) const
    {
        static const ConfigValue null;
        const ConfigValue *member = find(name);
        return member != nullptr ? *member : null;
    }

private:
    std::map<std::string_view, const ConfigValue *> m_members;
};

} // namespace nesoi
