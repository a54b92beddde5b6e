// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/files/environment.h"
#include "base/output.h"
#include "common/text/encoding.h"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <cstring>
#include <utility>

namespace nesoi::client
{

namespace
{

constexpr std::size_t maxSectionPath = 256; ///< Each variable of a section repeats its path, which takes memory.
constexpr std::size_t maxLoggedVariables = 10;
constexpr long bytesPerWord = sizeof(char *) + 1; ///< What execve() needs in addition to the text
constexpr const char *fileAdvice = ". Let the program read it from a file.";

/// Returns whether a shell would expand a ${NAME} in the text of a value.
bool hasReference(std::string_view written)
{
    const std::size_t dollar = written.find("${");
    return dollar != std::string_view::npos && !written.substr(0, dollar).ends_with('\\');
}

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
    if (configuration.format == ConfigFormat::Folder)
        m_folders.push_back(application);
    else if (configuration.values.type == ConfigValue::Type::Object)
        addMembers(application, configuration.storedFormat, configuration.values, {});
    else
        m_withoutKeys.push_back(application);
}

void Environment::addMembers(const std::string &application, ConfigFormat format, const ConfigValue &object,
                             const std::string &path)
{
    using Type = ConfigValue::Type;
    for (const ConfigValue &member : object.children) {
        Variable variable{{}, path + member.key, application, format == ConfigFormat::Json && !path.empty()};
        const bool keepsName = format == ConfigFormat::Env && m_prefix.empty();
        const std::string name = keepsName ? variable.key : m_prefix + variableName(variable.key);
        if (member.type == Type::Object && variable.key.size() <= maxSectionPath) {
            addMembers(application, format, member, variable.key + '.');
        } else if (member.type == Type::Object || member.type == Type::Array) {
            m_omissions.add(variable,
                            (member.type == Type::Array ? "it is a list" : "its name is too long")
                                + std::string(fileAdvice));
        } else if (member.type == Type::Null || name.empty()) {
            m_omissions.add(variable, name.empty() ? "it has no name." : "it has no value.");
        } else {
            if (format == ConfigFormat::Env && !member.spelling.starts_with('\'') && hasReference(member.spelling))
                m_unexpanded.push_back(abbreviate(variable.key));
            variable.text = name + '=' + variableValue(member);
            addVariable(name, std::move(variable));
        }
    }
}

void Environment::addVariable(const std::string &name, Variable variable)
{
    if (variable.yields && std::getenv(name.c_str()) != nullptr)
        return m_omissions.add(variable, "a nested key of JSON does not replace the inherited variable.");
    Variable &kept = m_variables.try_emplace(name, variable).first->second;
    const bool keepsEarlier = variable.yields && !kept.yields;
    if (!keepsEarlier)
        std::swap(kept, variable);
    // A later application is meant to replace the values of earlier ones.
    if (kept.text != variable.text && (keepsEarlier || kept.application == variable.application))
        m_omissions.add(variable, '"' + abbreviate(kept.key) + "\" makes a variable with the same name.");
}

void Environment::Omissions::add(const Variable &variable, const std::string &cause)
{
    if (++count <= maxLoggedVariables)
        messages.push_back("--env leaves out \"" + abbreviate(variable.key) + "\" of " + variable.application + ": "
                           + cause);
}

std::vector<std::string> Environment::variablesFor(const std::vector<std::string> &command) const
{
    Omissions omissions;
    return selectVariables(command, omissions);
}

void Environment::logOmissions(const std::vector<std::string> &command) const
{
    for (const std::string &application : m_withoutKeys)
        log("--env passes no variables for " + application
            + ", because its configuration has no top-level keys: it is plain text, a list, or YAML with several "
              "documents.");
    for (const std::string &application : m_folders)
        log("--env passes no variables for " + application + ", because it is a folder.");
    Omissions omissions;
    selectVariables(command, omissions);
    omissions.messages.insert(omissions.messages.end(), m_omissions.messages.begin(), m_omissions.messages.end());
    omissions.messages.resize(std::min(omissions.messages.size(), maxLoggedVariables));
    std::ranges::for_each(omissions.messages, [](const std::string &message) { log(message); });
    if (const std::size_t more = omissions.count + m_omissions.count - omissions.messages.size(); more > 0)
        log("--env leaves out " + std::to_string(more) + " more keys.");
    if (!m_unexpanded.empty())
        log("--env does not expand ${NAME} in " + listOf(m_unexpanded)
            + ". Write out the whole value, or put it in single quotes if it is meant literally.");
}

std::vector<std::string> Environment::selectVariables(const std::vector<std::string> &command,
                                                      Omissions &omissions) const
{
    // If not all fit, those that yield are left out, and then the largest.
    std::multimap<std::pair<bool, long>, const Variable *> ordered;
    for (const auto &[name, variable] : m_variables)
        ordered.emplace(std::pair(variable.yields, std::ssize(variable.text)), &variable);

    const long maxSize = 32 * sysconf(_SC_PAGESIZE) - 1;
    long freeBytes = freeEnvironmentBytes(command);
    std::vector<std::string> texts;
    for (const auto &[rank, variable] : ordered) {
        const long size = rank.second;
        std::string cause;
        if (variable->text.contains('\0'))
            cause = "it contains a NUL character";
        else if (size > maxSize)
            cause = "a variable can have at most " + std::to_string(maxSize) + " bytes";
        else if (size + bytesPerWord > freeBytes)
            cause = "the variables together are too large";

        if (cause.empty()) {
            freeBytes -= size + bytesPerWord;
            texts.push_back(variable->text);
        } else {
            omissions.add(*variable, cause + fileAdvice);
        }
    }
    return texts;
}

} // namespace nesoi::client
