// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/progress.h"
#include "check/foldercheck.h"
#include "commands/common/options.h"
#include "commands/common/projectfile.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

namespace nesoi::client
{

namespace
{

struct CheckArguments {
    ApplyOptions apply; ///< Its folders may be files.
    std::string format;
    bool allowsLargeFiles = false;
};

bool isExistingFolder(const std::string &path)
{
    std::error_code error;
    return std::filesystem::is_directory(path, error);
}

std::optional<Error> checkArgumentsOfCheck(const CheckArguments &options)
{
    const std::vector<std::string> &paths = options.apply.folders;
    const bool namesFolders = paths.empty() || std::ranges::any_of(paths, isExistingFolder);
    if (const auto other = std::ranges::find_if_not(paths, isExistingFolder); namesFolders && other != paths.end())
        return Error{*other + " is not a folder. Name either files, or a folder and its overlays."};
    if (namesFolders && !options.format.empty())
        return Error{"--format is for single files. In a folder, the name of each file gives its format."};
    if (!namesFolders && !options.apply.folderApps.empty())
        return Error{"--folder-apps needs the folder that has those subfolders."};
    if (std::ranges::contains(paths, "-") && options.format.empty())
        return Error{"Name the format of the standard input, as in --format yaml."};
    return std::nullopt;
}

void checkLocalFolders(const FolderCheck &check, const ApplyOptions &options)
{
    const Folder folder = readFolders(options.folders, options.prefix, options.projectFile,
                                      parseFolderApps(options.folderApps), check.sizeCheck());
    logIgnoredEntries(folder);
    check.run(folder);
}

/// Checks the environment that the options name, or else all.
void checkEnvironments(CommonOptions &common, const FolderCheck &check, const ApplyOptions &options)
{
    const auto refuse = [&check](const std::vector<Finding> &problems) {
        for (const Finding &problem : problems)
            check.report.findings.emplace(problem, CheckReport::Severity::Unusable);
    };
    const std::vector<std::string> names
        = options.environment.empty() ? environmentNames() : std::vector{options.environment};
    if (names.empty()) {
        const std::vector<Finding> problems = findProjectErrors();
        const bool hasFile = !problems.empty() && !problems.front().file.empty();
        refuse(hasFile
                   ? problems
                   : std::vector{Finding::of({"Name a file or a folder, or describe environments in nesoi.toml."})});
    }
    for (const std::string &name : names) {
        ApplyOptions environment = options;
        environment.environment = name;
        const std::vector<Finding> problems = readEnvironment(common, environment, environment.rollout.emplace());
        refuse(problems);
        if (problems.empty())
            checkLocalFolders(check, environment);
    }
}

/// Finds the files of an application in a folder. A git hook may name thousands of files, so it lists each folder once.
class FolderListings
{
public:
    [[nodiscard]] std::vector<std::filesystem::path> entriesOf(const std::filesystem::path &folder,
                                                               const std::string &application)
    {
        const auto [listing, isNew] = m_listings.try_emplace(folder);
        std::error_code error;
        std::filesystem::directory_iterator entry;
        if (isNew)
            entry = std::filesystem::directory_iterator("." / folder, error);
        for (; !error && entry != std::filesystem::directory_iterator(); entry.increment(error)) {
            if (const auto name = EntryName::of(entry->path()); name && !isExistingFolder(entry->path()))
                listing->second[name->application].push_back(folder / entry->path().filename());
        }
        std::vector<std::filesystem::path> entries = listing->second[application];
        std::ranges::sort(entries);
        return entries;
    }

private:
    std::map<std::filesystem::path, std::map<std::string, std::vector<std::filesystem::path>>> m_listings;
};

/// Checks each file together with the schema and the patches beside it. A schema or a patch stands for its application.
void checkSingleFiles(const FolderCheck &check, const CheckArguments &options)
{
    const auto isConfig = [](const std::filesystem::path &path) {
        return EntryName::of(path).transform(&EntryName::isConfig).value_or(true);
    };
    FolderListings listings;
    Progress progress;
    for (const std::string &path : options.apply.folders) {
        progress.show("checking " + path);
        const bool isPart = !isConfig(path) && options.format.empty();
        if (isPart && check.report.files.contains(path))
            continue;
        Result<std::string, Error> bytes = readFile(path, maxFileDocumentBytes);
        if (!bytes) {
            check.report.findings.emplace(Finding::of(bytes.error()), CheckReport::Severity::Unusable);
            continue;
        }
        const std::filesystem::path file(path);
        const std::string application = isPart
            ? EntryName::of(file).transform([](const EntryName &name) { return name.application; }).value_or("")
            : file.stem().string();
        std::vector<std::filesystem::path> entries = listings.entriesOf(file.parent_path(), application);
        FolderFile config;
        if (!isPart) {
            std::erase_if(entries, isConfig);
            config = {path, *std::move(bytes), parseFormat(options.format).value_or(formatOfFileName(path))};
        }
        check.run(readOneApplication(std::move(config), entries, check.sizeCheck()));
    }
}

/// Returns whether the arguments stand for the repository. As a folder, it would have only /app/nesoi.
bool namesProject(const std::vector<std::string> &paths)
{
    std::error_code error;
    return paths.size() == 1 && (paths[0] == "." || paths[0] == "./" || paths[0] == "nesoi.toml")
        && std::filesystem::exists("nesoi.toml", error);
}

int runCheck(CommonOptions &common, CheckArguments &options)
{
    if (namesProject(options.apply.folders))
        options.apply.folders.clear();
    CheckReport report;
    const FolderCheck check{report, options.allowsLargeFiles, !options.format.empty()};
    if (options.apply.folders.empty())
        checkEnvironments(common, check, options.apply);
    else if (isExistingFolder(options.apply.folders.front()))
        checkLocalFolders(check, options.apply);
    else
        checkSingleFiles(check, options);
    return report.print(options.apply.isStrict, common.printsJson);
}

} // namespace

Command makeCheckCommand(CommonOptions &common)
{
    const auto options = std::make_shared<CheckArguments>();
    Command command;
    command.name = "check";
    command.synonyms = {"lint", "validate"};
    command.summary = "Checks files and their schemas, without a node";
    command.options = {
        {"[PATH]",
         &options->apply.folders,
         "Files, or a folder and its overlays as for apply.\nDefault: all environments of nesoi.toml",
         {Completion::Kind::Files}},
        {.synopsis = "--environment NAME",
         .target = &options->apply.environment,
         .help = "Checks only this environment of nesoi.toml",
         .completion = {Completion::Kind::Environments},
         .excludes = {"PATH"},
         .refusesEmptyValue = true},
        {"--strict", &options->apply.isStrict, "Fails if there is a warning about a file"},
        formatOption(options->format, "that of each file's name"),
        folderAppsOption(options->apply),
        {"--large-files", &options->allowsLargeFiles,
         "Accepts files beyond the defaults of the nodes'\n--max-body and --max-depth"},
    };
    command.examples = {
        {"Check a file, with the schema and the patches beside it", "nesoi check config/shop.yaml"},
        {"Check a folder", "nesoi check config"},
        {"Check an environment, and fail on warnings", "nesoi check --environment prod --strict"},
    };
    command.usesNodes = false;
    command.check = [options] { return checkArgumentsOfCheck(*options); };
    command.run = [options, &common] { return runCheck(common, *options); };
    return command;
}

} // namespace nesoi::client
