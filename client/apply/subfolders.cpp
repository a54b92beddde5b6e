// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "apply/subfolders.h"

#include "base/localfolder.h"
#include "common/text/encoding.h"

#include <string_view>
#include <utility>

namespace nesoi::client
{

namespace
{

constexpr std::string_view removalSuffix = ".remove";

/// By their paths in the application. A file that was removed stays, but does not exist().
using SubfolderFiles = std::map<std::string, FolderFile>;

struct SubfolderReader {
    Folder &folder;
    const std::string &name;
    const FolderFileCheck &check;

    /// Lays a subfolder over the earlier ones. isPatch: it may remove files that only other subfolders have.
    void add(SubfolderFiles &files, const std::string &subfolder, bool isPatch) const
    {
        const Result<LocalFolder, Error> local = readLocalFolder(subfolder);
        if (!local)
            return folder.unusable.push_back(Finding::of(local.error()));
        for (const std::string &path : local->skipped)
            folder.skipped.push_back(subfolder + path);
        // Removals come first, so that a file with one beside it replaces the earlier file instead of being merged.
        for (const auto &[path, file] : local->files) {
            if (!path.ends_with(removalSuffix))
                continue;
            const std::string removed = path.substr(0, path.size() - removalSuffix.size());
            if (!isPatch && !files.contains(removed))
                folder.unusable.push_back(
                    Finding::about(subfolder + path,
                                   "No earlier folder has the file to remove. Correct this name, or delete "
                                   "it. To remove a subfolder, name each of its files."));
            files[removed] = {};
        }
        for (const auto &[path, file] : local->files) {
            if (path.ends_with(removalSuffix))
                continue;
            FolderFile later{subfolder + path, file.bytes(), file.format};
            parseFolderFile(folder, later, check ? check(name, later) : std::nullopt);
            mergeFolderFile(folder, files[path], std::move(later), false);
        }
    }

    /// Returns the entries of the application, or of its patch for a label.
    [[nodiscard]] ConfigValue entriesFor(const std::string &label) const
    {
        FolderApplication &application = folder.applications.at(name);
        SubfolderFiles files;
        for (const std::string &subfolder : application.subfolders.at(label))
            add(files, subfolder, !label.empty());
        ConfigValue entries{.type = ConfigValue::Type::Object, .key = label};
        for (auto &[path, file] : files) {
            if (file.exists()) {
                entries.children.push_back(entryOfFile(path, file.decoded()));
                application.parts[label.empty() ? path : abbreviate(path) + " for " + abbreviate(label)]
                    = std::move(file);
            } else if (!label.empty()) {
                entries.children.push_back({.key = path});
            }
        }
        return entries;
    }
};

std::string sumOfPaths(const std::vector<std::string> &paths)
{
    std::string sum;
    for (const std::string &path : paths)
        sum.append(sum.empty() ? "" : " + ").append(path);
    return sum;
}

} // namespace

void readSubfolders(Folder &folder, const std::string &name, const FolderFileCheck &check)
{
    FolderApplication &files = folder.applications[name];
    const std::string stem = name.substr(folder.prefix.size());
    if (!files.subfolders.contains(""))
        return folder.unusable.push_back(Finding::of({"folder-apps names " + stem + ", but there is no subfolder "
                                                      + stem + "/. Add it with its files, or correct that name."}));
    const std::string path = sumOfPaths(files.subfolders.at(""));
    if (files.config.exists())
        return folder.unusable.push_back(Finding::of(
            {path + " and " + files.config.path + " both define /app/" + name + ". Remove or rename one of the two."}));
    if (!files.patchFiles.empty())
        return folder.unusable.push_back(
            Finding::about(files.patchFiles.begin()->second.front().path,
                           "The patch of a folder must be a subfolder with whole files, such as " + stem + "@eu/."));
    const std::size_t earlierErrors = folder.unusable.size() + folder.invalid.size();
    const SubfolderReader reader{folder, name, check};
    const Result<FolderFiles, FolderError> merged = filesOfFolder(reader.entriesFor(""));
    for (const auto &[label, subfolders] : files.subfolders) {
        if (label.empty())
            continue;
        files.patches[label] = reader.entriesFor(label);
        files.patchFiles[label] = {FolderFile{sumOfPaths(subfolders)}};
    }
    files.config = {.path = path, .format = ConfigFormat::Folder};
    if (folder.unusable.size() + folder.invalid.size() > earlierErrors)
        return;
    if (merged)
        files.config.bytes = folderOfFiles(*merged).bytes();
    parseFolderFile(folder, files.config, merged ? std::nullopt : std::optional(Error{merged.error().detail}));
}

} // namespace nesoi::client
