// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/environment.h"
#include "base/output.h"

#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <utility>

namespace nesoi
{

namespace
{

constexpr std::size_t maxSectionPath = 256; ///< Each variable of a section repeats its path, which takes memory.
constexpr std::size_t maxLoggedVariables = 10;
constexpr long bytesPerWord = sizeof(char *) + 1; ///< What execve() needs in addition to the text

std::string variableName(std::string key)
{
    for (char &c : key) {
        if (c >= 'a' && c <= 'z')
            c = static_cast<char>(c - 'a' + 'A');
        else if ((c < 'A' || c > 'Z') && (c < '0' || c > '9'))
            c = '_';
    }
    return key;
}

/// Returns the bytes that execve() has left for additional variables.
long freeEnvironmentBytes(const std::vector<std::string> &command)
{
    constexpr long reserve = 16L << 10; // For the program's path, and for the commands of a start script
    long bytes = std::min(sysconf(_SC_ARG_MAX), 6L << 20) - reserve;
    for (const std::string &word : command)
        bytes -= std::ssize(word) + bytesPerWord;
    for (char **variable = environ; *variable != nullptr; ++variable)
        bytes -= static_cast<long>(std::strlen(*variable)) + bytesPerWord;
    return bytes;
}

} // namespace

Environment::Environment(std::string prefix)
    : m_prefix(std::move(prefix))
{
}

void Environment::add(const std::string &application, const Configuration &configuration)
{
    if (configuration.values.type == ConfigValue::Type::Object)
        addMembers(application, configuration.storedFormat, configuration.values, {});
    else
        log("--env passes no variables for " + application
            + ", because its configuration has no top-level keys: it is plain text, a list, or YAML with several "
              "documents.");
}

void Environment::addMembers(const std::string &application, ConfigFormat format, const ConfigValue &object,
                             const std::string &path)
{
    using Type = ConfigValue::Type;
    for (const ConfigValue &member : object.children) {
        const std::string key = path + member.key;
        if (member.type == Type::Object && format != ConfigFormat::Json && key.size() <= maxSectionPath)
            addMembers(application, format, member, key + '.');
        if (member.type != Type::String && member.type != Type::Number && member.type != Type::Boolean)
            continue;
        const bool keepsName = format == ConfigFormat::Env && m_prefix.empty();
        const std::string name = keepsName ? key : m_prefix + variableName(key);
        if (!name.empty())
            m_variables[name] = {name + '=' + member.text, key, application};
    }
}

std::vector<std::string> Environment::variablesFor(const std::vector<std::string> &command) const
{
    std::multimap<long, const Variable *> bySize; // If not all fit, the largest are left out.
    for (const auto &[name, variable] : m_variables)
        bySize.emplace(std::ssize(variable.text), &variable);

    const long maxSize = 32 * sysconf(_SC_PAGESIZE) - 1;
    long freeBytes = freeEnvironmentBytes(command);
    std::size_t leftOut = 0;
    std::vector<std::string> texts;
    for (const auto &[size, variable] : bySize) {
        std::string cause;
        if (variable->text.find('\0') != std::string::npos)
            cause = "it contains a NUL character";
        else if (size > maxSize)
            cause = "a variable can have at most " + std::to_string(maxSize) + " bytes";
        else if (size + bytesPerWord > freeBytes)
            cause = "the variables together are too large";

        if (cause.empty()) {
            freeBytes -= size + bytesPerWord;
            texts.push_back(variable->text);
        } else if (++leftOut <= maxLoggedVariables) {
            log("--env leaves out \"" + variable->key.substr(0, 200) + "\" of " + variable->application + ": " + cause
                + ". Let the program read it from a file.");
        }
    }
    if (leftOut > maxLoggedVariables)
        log("--env leaves out " + std::to_string(leftOut - maxLoggedVariables) + " more keys.");
    return texts;
}

} // namespace nesoi
