// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "common/schema/place.h"

#include "common/text/encoding.h"
#include "common/values/jsonsyntax.h"

namespace nesoi::json_schema
{

std::string Place::pointer() const
{
    if (!parent)
        return {};
    std::string text = parent->pointer();
    text += '/';
    if (parent->value->type == ConfigValue::Type::Array) {
        text += std::to_string(value - parent->value->children.data());
        return text;
    }
    for (const char character : value->key) {
        if (character == '~' || character == '/')
            text += character == '~' ? "~0" : "~1";
        else
            text += character;
    }
    return text;
}

std::string quote(std::string_view text)
{
    std::string json;
    appendJsonString(json, abbreviate(text));
    return json;
}

} // namespace nesoi::json_schema
