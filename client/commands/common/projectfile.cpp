// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "commands/common/projectfile.h"
#include "base/output.h"
#include "base/workingtree.h"
#include "commands/common/commandline.h"
#include "commands/common/options.h"
#include "common/api/rollouts/stepsizes.h"
#include "common/files/formats/format.h"
#include "common/text/encoding.h"
#include "common/text/names.h"

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <filesystem>
#include <optional>
#include <system_error>
#include <utility>
#include <variant>

namespace nesoi::client
{

namespace
{

/// Each key but the first sets the option of its name, whose target must be a string. Add none that chooses the cluster
/// or the token, runs a command, shows secrets, deletes, or bypasses a policy.
std::vector<std::string> environmentKeys()
{
    return {"folders", "folder-apps", "prefix", "steps", "bake", "timeout", "waves", "wave-steps", "tolerate-sites"};
}

const Option &optionOfKey(const std::vector<Option> &options, const std::string &key)
{
    return *std::ranges::find(options, "--" + key, &Option::name);
}

bool isOptionText(const ConfigValue &value)
{
    constexpr std::size_t maxBytes = 1000;
    return (value.type == ConfigValue::Type::String || value.type == ConfigValue::Type::Number) && !value.text.empty()
        && value.text.size() <= maxBytes && !hasControlCharacter(value.text);
}

/// Checks a key like its option, and returns the value for the target of that option.
Result<std::string, Error> parseEnvironmentKey(const ConfigValue &key)
{
    CommonOptions common;
    ApplyOptions apply;
    RolloutOptions rollout;
    const std::vector<Option> options
        = joinOptions({folderOptions(apply), {folderAppsOption(apply)}, rolloutOptions(common, rollout, {})});
    const Option &option = optionOfKey(options, key.key);
    std::string &value = *std::get<std::string *>(option.target);
    const bool isList = option.synopsis.ends_with(" LIST") && key.type == ConfigValue::Type::Array;
    for (const ConfigValue &part : isList ? key.children : std::vector{key}) {
        if (!isOptionText(part))
            return Error{key.key + " needs a number or a short text in quotes, as for " + option.synopsis + '.'};
        value.append(value.empty() ? "" : ",").append(part.text);
    }
    if (const std::string problem = convertValue(option, value); !problem.empty())
        return Error{key.key + ": " + problem + '.'};
    if (const std::optional<Error> problem = option.check ? option.check() : std::nullopt)
        return *problem;
    // A node would check these only after the pull request is merged.
    constexpr double week = 7 * 24 * 3600;
    const int minimum = rollout.timeout.empty() ? 0 : 1;
    if (const double seconds = std::strtod(value.c_str(), nullptr);
        option.takesSeconds() && (seconds < minimum || seconds > week))
        return Error{key.key + " must be between " + std::to_string(minimum) + " s and a week."};
    if (key.key.ends_with("steps") && parseStepSizes(value).empty())
        return Error{key.key + R"( needs up to 50 growing counts or percentages, such as [1, "25%", "100%"].)"};
    return value;
}

class ProjectFile
{
public:
    /// Parses the nearest file between the current folder and the top of its working tree.
    [[nodiscard]] std::optional<Finding> read();
    [[nodiscard]] std::vector<std::string> names() const;
    /// Returns the first errors of all environments.
    [[nodiscard]] std::vector<Finding> check();
    /// Sets the folders, and the options that are still empty. Precondition: check() has succeeded.
    [[nodiscard]] std::optional<Finding> fill(ApplyOptions &apply, const std::vector<Option> &options) const;

private:
    [[nodiscard]] const ConfigValue &environments() const { return m_values.at("environments"); }
    [[nodiscard]] Finding findingAt(std::size_t line, const std::string &text) const
    {
        return {m_path.string(), line, 0, text, m_path.string() + ':' + std::to_string(line) + ": " + text};
    }
    void refuse(const ConfigValue &value, const std::string &message);
    void checkEnvironment(const ConfigValue &environment);
    [[nodiscard]] std::optional<Finding> addFolder(const ConfigValue &folder, std::vector<std::string> &folders) const;

    std::filesystem::path m_workingTree = workingTreeOf(".");
    std::filesystem::path m_path = "nesoi.toml"; ///< Relative to the current folder
    ConfigValue m_values;
    std::vector<Finding> m_errors;
};

std::optional<Finding> ProjectFile::read()
{
    constexpr std::size_t maxBytes = 65536;
    std::error_code error;
    std::filesystem::path folder = std::filesystem::canonical(".", error);
    while (!std::filesystem::exists(std::filesystem::symlink_status(m_path, error))) {
        if (folder == m_workingTree || !folder.has_relative_path())
            return Finding::of(
                {"--environment needs the file nesoi.toml, in the current folder or above it in the same git "
                 "working tree. Create it, or change to its folder."});
        folder = folder.parent_path();
        m_path = ".." / m_path;
    }
    const Result<std::string, Error> bytes = readInWorkingTree(m_path, m_workingTree, maxBytes);
    if (!bytes)
        return Finding::of(bytes.error());
    Result<ConfigValue, SyntaxError> values
        = parseConfig(ConfigFormat::Toml, decodeText(*bytes).text, {.maxDepth = 16});
    if (!values)
        return findingAt(values.error().line, values.error().cause + '.');
    m_values = *std::move(values);
    return std::nullopt;
}

std::vector<std::string> ProjectFile::names() const
{
    std::vector<std::string> all;
    for (const ConfigValue &environment : environments().children) {
        if (isName(environment.key))
            all.push_back(environment.key);
    }
    return all;
}

void ProjectFile::refuse(const ConfigValue &value, const std::string &message)
{
    constexpr std::size_t maxErrors = 10;
    if (m_errors.size() < maxErrors)
        m_errors.push_back(findingAt(value.line, message));
}

std::vector<Finding> ProjectFile::check()
{
    for (const ConfigValue &table : m_values.children) {
        if (&table != &environments() || table.type != ConfigValue::Type::Object) {
            refuse(table, "The file can have only tables such as [environments.prod].");
            continue;
        }
        for (const ConfigValue &environment : table.children)
            checkEnvironment(environment);
    }
    return m_errors;
}

void ProjectFile::checkEnvironment(const ConfigValue &environment)
{
    constexpr std::size_t maxFolders = 16;
    if (environment.type != ConfigValue::Type::Object || !isName(environment.key))
        return refuse(environment,
                      "Write a table such as [environments.prod], with a name of letters, digits and \"._-\".");
    const ConfigValue &folders = environment.at("folders");
    if (folders.type != ConfigValue::Type::Array || folders.children.empty() || folders.children.size() > maxFolders
        || !std::ranges::all_of(folders.children, isOptionText))
        refuse(folders.line > 0 ? folders : environment,
               environment.key + R"( needs 1 to 16 folders, as in folders = ["base", "production"].)");
    const std::vector<std::string> keys = environmentKeys();
    for (const ConfigValue &key : environment.children) {
        if (&key == &folders)
            continue;
        if (std::ranges::count(keys, key.key) == 0)
            refuse(key,
                   "An environment cannot have the key \"" + abbreviate(key.key) + "\", only " + listOf(keys)
                       + ". Other options belong on the command line.");
        else if (const Result<std::string, Error> value = parseEnvironmentKey(key); !value)
            refuse(key, value.error().text);
    }
}

std::optional<Finding> ProjectFile::addFolder(const ConfigValue &folder, std::vector<std::string> &folders) const
{
    const std::string subject = '"' + folder.text + '"';
    std::error_code error;
    const std::filesystem::path target = std::filesystem::canonical(m_path.parent_path() / folder.text, error);
    // There is one message for all cases, so that it does not tell what exists outside.
    if (folder.text.starts_with('/') || !std::filesystem::is_directory(target, error)
        || !isInWorkingTree(target, m_workingTree))
        return findingAt(folder.line,
                         subject + " must be an existing folder among the files of " + m_workingTree.string()
                             + ". Write its path relative to nesoi.toml.");
    std::string path = std::filesystem::relative(target, error).string();
    if (std::ranges::count(folders, path) > 0)
        return findingAt(folder.line, subject + " is the same as an earlier folder. Remove one of the two.");
    folders.push_back(std::move(path));
    return std::nullopt;
}

std::optional<Finding> ProjectFile::fill(ApplyOptions &apply, const std::vector<Option> &options) const
{
    const ConfigValue *environment = environments().find(apply.environment);
    if (environment == nullptr)
        return Finding::of({m_path.string() + " has no table [environments." + apply.environment + "]. Add it"
                            + (names().empty() ? "" : ", or choose from: " + listOf(names())) + '.'});
    apply.projectFile = m_path.string();
    for (const ConfigValue &folder : environment->at("folders").children) {
        if (std::optional<Finding> problem = addFolder(folder, apply.folders))
            return problem;
    }
    for (const ConfigValue &key : environment->children) {
        if (key.key == "folders")
            continue;
        if (std::string &target = *std::get<std::string *>(optionOfKey(options, key.key).target); target.empty())
            target = *parseEnvironmentKey(key);
    }
    const std::optional<Error> problem = optionOfKey(options, "prune").check();
    return problem ? std::optional(Finding::of(*problem)) : std::nullopt;
}

} // namespace

Option folderAppsOption(ApplyOptions &apply)
{
    return {.synopsis = "--folder-apps LIST",
            .target = &apply.folderApps,
            .help = "The subfolders that are applications: with\nweb,rules, the files in web/ are /app/web",
            .checkValue = [](const std::string &value) -> std::string {
                const auto isValid = [](const std::string &name) { return isName(name); };
                return std::ranges::all_of(parseFolderApps(value), isValid)
                    ? ""
                    : "Write the names of subfolders without slashes, such as web,rules";
            }};
}

std::vector<Finding> readEnvironment(CommonOptions &common, ApplyOptions &apply, RolloutOptions &rollout)
{
    ProjectFile file;
    if (const std::optional<Finding> problem = file.read())
        return {*problem};
    if (std::vector<Finding> problems = file.check(); !problems.empty())
        return problems;
    const std::optional<Finding> problem = file.fill(
        apply, joinOptions({folderOptions(apply), {folderAppsOption(apply)}, rolloutOptions(common, rollout, {})}));
    return problem ? std::vector{*problem} : std::vector<Finding>();
}

bool loadEnvironment(CommonOptions &common, ApplyOptions &apply, RolloutOptions &rollout)
{
    if (apply.environment.empty())
        return true;
    const std::vector<Finding> problems = readEnvironment(common, apply, rollout);
    for (const Finding &problem : problems)
        log(problem.message);
    return problems.empty();
}

std::vector<Finding> findProjectErrors()
{
    ProjectFile file;
    const std::optional<Finding> problem = file.read();
    return problem ? std::vector{*problem} : file.check();
}

std::vector<std::string> environmentNames()
{
    ProjectFile file;
    return file.read() ? std::vector<std::string>() : file.names();
}

} // namespace nesoi::client
