// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "base/configuration.h"

#include <cstddef>
#include <map>
#include <string>
#include <vector>

namespace nesoi::client
{

/// The environment variables that the configurations of a program make.
class Environment
{
public:
    explicit Environment(std::string prefix);

    /// Adds the strings, numbers and booleans of a configuration. They replace earlier ones with the same name.
    /// application: its path, for messages.
    void add(const std::string &application, const Configuration &configuration);

    /// Returns the variables: "SHOP_CURRENCY=EUR". Leaves out those that Linux cannot pass to this command.
    [[nodiscard]] std::vector<std::string> variablesFor(const std::vector<std::string> &command) const;
    /// Logs the keys that variablesFor() leaves out, and the values that name other variables.
    void logOmissions(const std::vector<std::string> &command) const;

private:
    struct Variable {
        std::string text; ///< "NAME=VALUE"
        std::string key; ///< "database.port"
        std::string application;
        /// Compat(0.2.0): It is nested in JSON. That release does not pass it, so it replaces no other variable.
        bool yields = false;
    };

    /// The first few keys that are left out.
    struct Omissions {
        std::vector<std::string> messages;
        std::size_t count = 0;

        void add(const Variable &variable, const std::string &cause);
    };

    void addMembers(const std::string &application, ConfigFormat format, const ConfigValue &object,
                    const std::string &path);
    void addVariable(const std::string &name, Variable variable);
    std::vector<std::string> selectVariables(const std::vector<std::string> &command, Omissions &omissions) const;

    std::string m_prefix;
    std::map<std::string, Variable> m_variables; ///< By name
    Omissions m_omissions;
    std::vector<std::string> m_withoutKeys; ///< Applications
    std::vector<std::string> m_folders; ///< The applications that are folders
    std::vector<std::string> m_unexpanded; ///< Keys whose values have a ${NAME}
};

} // namespace nesoi::client
