// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "environment.h"

#include <cctype>

namespace nesoi
{

std::vector<std::string> environmentVariables(const std::string &prefix, const Json &configuration)
{
    std::vector<std::string> variables;
    if (!configuration.is_object())
        return variables;
    for (const auto &[key, value] : configuration.items()) {
        if (!value.is_string() && !value.is_number() && !value.is_boolean())
            continue;
        std::string variable = prefix;
        for (const char c : key)
            variable += std::isalnum(static_cast<unsigned char>(c)) != 0
                ? (c >= 'a' ? static_cast<char>(c - 'a' + 'A') : c)
                : '_';
        variable += '=' + (value.is_string() ? value.get<std::string>() : value.dump());
        if (variable.find('\0') == std::string::npos)
            variables.push_back(std::move(variable));
    }
    return variables;
}

} // namespace nesoi
