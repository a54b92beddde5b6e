// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/configuration.h"

#include <map>
#include <string>
#include <vector>

namespace nesoi
{

/// The environment variables that the configurations of a program make.
class Environment
{
public:
    explicit Environment(std::string prefix);

    /// Adds the strings, numbers and booleans of a configuration. They replace earlier ones with the same name.
    /// application: its path, for messages.
    void add(const std::string &application, const Configuration &configuration);

    /// Returns the variables: "SHOP_CURRENCY=EUR". Leaves out and logs those that Linux cannot pass to this command.
    [[nodiscard]] std::vector<std::string> variablesFor(const std::vector<std::string> &command) const;

private:
    struct Variable {
        std::string text; ///< "NAME=VALUE"
        std::string key; ///< "database.port"
        std::string application;
    };

    void addMembers(const std::string &application, ConfigFormat format, const ConfigValue &object,
                    const std::string &path);

    std::string m_prefix;
    std::map<std::string, Variable> m_variables; ///< By name
};

} // namespace nesoi
