// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "common/files/formats/format.h"
#include "common/text/encoding.h"
#include "common/values/value.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <random>
#include <string>
#include <vector>

namespace nesoi
{

/// Makes seeded changes that a format can have.
class RandomEdits
{
    using Type = ConfigValue::Type;

public:
    RandomEdits(ConfigFormat format, Encoding encoding, std::uint32_t seed)
        : m_format(format)
        , m_isFlat(hasOnlyStringValues(format))
        , m_hasEscapes(format != ConfigFormat::Env && format != ConfigFormat::Ini)
        , m_isLatin1(encoding == Encoding::Latin1)
        , m_random(seed)
    {
    }

    enum class Kind : std::uint8_t { Add, Remove, SetScalar, Other };

    Kind change(ConfigValue &parent, int depth = 0)
    {
        std::vector<ConfigValue> &children = parent.children;
        const auto place = children.begin() + below(int(children.size()) + 1);
        if (place != children.end() && place->type >= Type::Array && below(4) > 0)
            return change(*place, depth + 1);
        if (place == children.end() || below(3) == 0) {
            // TOML's array of tables must be written again, in brackets, if it gets any other value.
            const bool hasTables = m_format == ConfigFormat::Toml && parent.type == Type::Array
                && std::ranges::count(children, Type::Object, &ConfigValue::type) > 0;
            const bool isTable = children.insert(place, member(parent, depth))->type == Type::Object;
            return children.size() == 1 || (hasTables && !isTable) ? Kind::Other : Kind::Add;
        }
        if (below(2) == 0) {
            children.erase(place);
            return children.empty() ? Kind::Other : Kind::Remove;
        }
        ConfigValue next = value(depth + 1);
        const bool isScalar = place->type < Type::Array && next.type < Type::Array;
        next.key = place->key;
        *place = std::move(next);
        return isScalar ? Kind::SetScalar : Kind::Other;
    }

    int below(int limit) { return int(m_random() % unsigned(limit)); }

private:
    std::string text()
    {
        // INI has no way to write some mixtures of the last five, and Latin-1 needs escapes for the last two.
        constexpr std::array parts{"a", "x y", "é", "0", "10", ".",  "-",  ":",  "=", "NO", "null",
                                   "$", "\\",  ",", "{", "]",  "%",  "&",  "*",  "!", "|",  "@",
                                   "'", " ",   "#", ";", "\t", "\"", "\n", "\r", "€", "😀"};
        const int count = int(parts.size()) - (m_format == ConfigFormat::Ini ? 5 : !m_hasEscapes && m_isLatin1 ? 2 : 0);
        std::string text;
        for (int i = below(4); i > 0; --i)
            text += parts.at(size_t(below(count)));
        return text;
    }

    ConfigValue member(const ConfigValue &parent, int depth)
    {
        ConfigValue child = value(depth + 1);
        if (parent.type == Type::Object)
            child.key = (m_hasEscapes && below(3) == 0 ? text() : "") + 'k' + std::to_string(++m_keys);
        return child;
    }

    ConfigValue value(int depth)
    {
        const int kind = m_format == ConfigFormat::Ini && depth == 1 ? below(2) * 6
            : m_isFlat                                               ? 0
                                                                     : below(depth > 3 ? 5 : 7);
        if (kind <= 1)
            return ConfigValue::string(text());
        if (kind == 2)
            return {Type::Number, std::array{"0", "-17", "2.5"}.at(size_t(below(3)))};
        if (kind <= 4)
            return kind == 3 || m_format == ConfigFormat::Toml ? ConfigValue{Type::Boolean, "true"} : ConfigValue();
        ConfigValue collection{kind == 5 ? Type::Array : Type::Object};
        for (int i = below(3); i > 0; --i)
            collection.children.push_back(member(collection, depth));
        return collection;
    }

    ConfigFormat m_format;
    bool m_isFlat;
    bool m_hasEscapes;
    bool m_isLatin1;
    std::mt19937 m_random;
    int m_keys = 0;
};

} // namespace nesoi
