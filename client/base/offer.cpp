// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/offer.h"

#include <algorithm>
#include <string_view>

namespace nesoi::client
{

std::string variableValue(const ConfigValue &scalar)
{
    std::string_view written = scalar.spelling;
    written.remove_prefix(written.find_last_of(" \t\r\n") + 1); // A tag of YAML
    if (scalar.type != ConfigValue::Type::Number || written.find_first_of("xob") != std::string_view::npos)
        return scalar.text;
    const std::size_t sign = written.starts_with('+') || written.starts_with('-') ? 1 : 0;
    std::size_t end = sign;
    while (end + 1 < written.size() && written[end] == '0' && written[end + 1] >= '0' && written[end + 1] <= '9')
        ++end;
    if (end == 0)
        return scalar.text;
    return std::string(written.substr(0, end)) + scalar.text.substr(scalar.text.starts_with('-') ? 1 : 0);
}

bool areSameForPrograms(const ConfigValue &a, const ConfigValue &b)
{
    return a.type == b.type && a.text == b.text
        && (a.type != ConfigValue::Type::Number || variableValue(a) == variableValue(b))
        && std::ranges::equal(a.children, b.children, [&a](const ConfigValue &x, const ConfigValue &y) {
               return (a.type != ConfigValue::Type::Object || x.key == y.key) && areSameForPrograms(x, y);
           });
}

} // namespace nesoi::client
