// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/localfolder.h"

#include "base/foldercontent.h"
#include "base/output.h"
#include "base/regularfile.h"
#include "base/workingtree.h"

#include <fcntl.h>
#include <fnmatch.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <filesystem>
#include <map>
#include <set>
#include <system_error>
#include <utility>

namespace nesoi::client
{

namespace
{

/// Skipped entries and subfolders count too, because links can repeat a subfolder very often.
constexpr std::size_t maxVisitedEntries = 20 * maxFolderFiles;

bool isSkippedName(const std::string &name)
{
    static constexpr std::array patterns{
        // Version control
        ".git", ".gitattributes", ".gitignore", ".gitkeep", ".gitmodules", ".hg", ".hgignore", ".svn",
        // Editors and package managers
        "*~", ".*.sw[a-p]", "#*#", ".#*", "*.bak", "*.orig", "*.rej", "*.dpkg-*", "*.ucf-*", "*.rpmnew", "*.rpmorig",
        "*.rpmsave", "*.pacnew", "*.pacsave", "*.apk-new",
        // Operating systems, and the versions of a mounted ConfigMap
        ".DS_Store", "._*", "Thumbs.db", "desktop.ini", "*:Zone.Identifier", "lost+found", "..data", "..data_tmp",
        "..20[0-9][0-9]_*"};
    return isNameOfHiddenFile(name) || std::ranges::any_of(patterns, [&name](const char *pattern) {
               return fnmatch(pattern, name.c_str(), FNM_CASEFOLD) == 0;
           });
}

/// Finds the files of a folder without reading them.
struct FolderWalk {
    std::filesystem::path top;
    std::filesystem::path workingTree = workingTreeOf(top);
    std::vector<std::string> files{};
    std::vector<std::string> skipped{};
    std::vector<std::string> links{};
    std::map<std::string, std::vector<std::string>> faults{}; ///< The entries that the user must change, by the cause
    std::set<std::filesystem::path> openFolders{}; ///< Canonical
    std::size_t entries = 0;
    std::uintmax_t bytes = 0;

    /// These two return an error that ends the walk. prefix: empty, or a path inside `top` with a slash at its end.
    std::optional<Error> addFolder(const std::string &prefix, const std::filesystem::path &target);
    std::optional<Error> addEntry(const std::string &path);
    void refuseDeliveredSecrets(const std::string &prefix);

    std::optional<Error> addFault(const std::string &path, const std::string &fault)
    {
        faults[fault].push_back((top / path).string());
        return std::nullopt;
    }

    [[nodiscard]] Error excess(const std::string &limit) const
    {
        return {top.string() + " has more than " + limit + ". Name a smaller folder, or split it into several."};
    }
};

std::optional<Error> FolderWalk::addFolder(const std::string &prefix, const std::filesystem::path &target)
{
    std::error_code error;
    std::set<std::string> names;
    for (std::filesystem::directory_iterator entry(target, error), end; !error && entry != end;
         entry.increment(error)) {
        if (++entries > maxVisitedEntries)
            return excess(std::to_string(maxVisitedEntries) + " entries");
        names.insert(entry->path().filename().string());
    }
    if (error)
        return addFault(prefix, error.message() + '.');
    if (names.contains(folderStoreName))
        refuseDeliveredSecrets(prefix);
    const std::size_t earlierFiles = files.size();
    openFolders.insert(target);
    for (const std::string &name : names) {
        if (isSkippedName(name))
            skipped.push_back(prefix + name + (std::filesystem::is_directory(target / name, error) ? "/" : ""));
        else if (std::optional<Error> problem = addEntry(prefix + name))
            return problem;
    }
    openFolders.erase(target);
    if (files.size() == earlierFiles && !prefix.empty())
        skipped.push_back(prefix);
    return std::nullopt;
}

std::optional<Error> FolderWalk::addEntry(const std::string &path)
{
    std::error_code error;
    const std::filesystem::path target = std::filesystem::canonical(top / path, error);
    if (std::error_code ignored; error && std::filesystem::is_symlink(top / path, ignored))
        return addFault(path, "This link has no usable target (" + error.message() + "). Repair or remove it.");
    if (error)
        return addFault(path, error.message() + '.');
    if (!isInWorkingTree(target, workingTree))
        return addFault(path,
                        "This link points outside the files of " + workingTree.string()
                            + ". Replace it by its target, or store a copy of the folder that `cp -rL` has made.");
    if (openFolders.contains(target))
        return addFault(path, "A link leads back to a folder that contains it. Remove that link.");
    if (std::filesystem::is_symlink(top / path, error))
        links.push_back(path);
    if (std::filesystem::is_directory(target, error))
        return addFolder(path + '/', target);
    const std::uintmax_t size = std::filesystem::file_size(target, error);
    if (error) { // A socket, a pipe or a device
        skipped.push_back(path);
        return std::nullopt;
    }
    if (const std::optional<FolderError> problem = checkFolderPath(path))
        return problem->isOverLimit ? Error{problem->detail} : addFault(path, problem->detail);
    files.push_back(path);
    bytes += size;
    if (files.size() > maxFolderFiles)
        return excess(std::to_string(maxFolderFiles) + " files");
    if (bytes > maxFileDocumentBytes)
        return excess(std::to_string(maxFileDocumentBytes >> 20U) + " MiB, of which " + path + " has "
                      + std::to_string(size) + " bytes");
    return std::nullopt;
}

/// In a folder of `nesoi run`, values have replaced the references to secrets. They must be neither stored nor shown.
void FolderWalk::refuseDeliveredSecrets(const std::string &prefix)
{
    const std::string store = prefix + folderStoreName;
    const std::string unreadable = "This cannot be read, so it is not known which files have the value of a secret. "
                                   "Run the command as the user of nesoi run.";
    std::error_code error;
    for (std::filesystem::directory_iterator entry(top / store, error), end; !error && entry != end;
         entry.increment(error)) {
        if (entry->path().extension() != ".files" && entry->path().extension() != ".next")
            continue;
        const auto version = readInWorkingTree(entry->path(), workingTree, maxBodyBytes);
        if (!version) {
            addFault(store, unreadable);
            return;
        }
        const FolderContent content = FolderContent::parse(*version).value_or(FolderContent());
        for (const std::string &path : content.secrets)
            addFault(prefix + path,
                     "nesoi run has put the value of a secret here. Change a copy from `nesoi get /app/NAME/config "
                     "--into FOLDER` instead, or store single files without secrets.");
    }
    if (error)
        addFault(store, unreadable);
}

/// Returns errno, or 0.
int createLocalFile(const std::filesystem::path &path, std::string_view bytes, mode_t mode)
{
    std::error_code error;
    std::filesystem::create_directories(path.parent_path(), error);
    if (error)
        return error.value();
    const int file = open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
    if (file < 0)
        return errno;
    const int writeError = writeToDescriptor(file, bytes) ? 0 : errno;
    return close(file) == 0 ? writeError : errno;
}

} // namespace

Result<LocalFolder, Error> readLocalFolder(const std::string &path, std::optional<ConfigFormat> format)
{
    std::error_code error;
    const std::filesystem::path target = std::filesystem::canonical(path, error);
    if (error)
        return Error{path + " cannot be read: " + error.message() + '.'};
    FolderWalk walk{path};
    if (std::optional<Error> problem = walk.addFolder("", target))
        return *std::move(problem);
    std::string faults;
    for (const auto &[fault, paths] : walk.faults)
        faults += (faults.empty() ? "" : " ") + listOf(paths, maxFolderFiles) + ": " + fault;
    if (!faults.empty())
        return Error{faults};
    LocalFolder folder{{}, std::move(walk.skipped), std::move(walk.links)};
    const bool hasFormat = format && format != ConfigFormat::Folder;
    std::vector<std::string> scripts;
    for (const std::string &file : walk.files) {
        const auto bytes = readInWorkingTree(walk.top / file, walk.workingTree, maxFileDocumentBytes);
        if (!bytes)
            return bytes.error();
        folder.files.emplace(file, fileOfBytes(*bytes, hasFormat ? *format : formatOfFileName(file)));
        if (bytes->starts_with("#!") && access((walk.top / file).c_str(), X_OK) == 0)
            scripts.push_back(file);
    }
    if (!scripts.empty())
        log("Note: Nesoi stores no permissions, so a host that lacks " + listOf(scripts)
            + " gets no execute permission with it. Start such a script through its interpreter.");
    return folder;
}

Result<FileOrFolder, Error> readFileOrFolder(const std::string &path, std::optional<ConfigFormat> format)
{
    if (std::error_code error; path == "-" || !std::filesystem::is_directory(path, error)) {
        Result<std::string, Error> bytes = readFile(path, maxBodyBytes);
        if (!bytes)
            return bytes.error();
        return FileOrFolder{*std::move(bytes), format};
    }
    const Result<LocalFolder, Error> folder = readLocalFolder(path, format);
    if (!folder)
        return folder.error();
    if (!folder->skipped.empty())
        log("Skipped in " + path + ": " + listOf(folder->skipped, maxFolderFiles) + '.');
    if (!folder->links.empty())
        log("These links count as copies, so a change of a target in Nesoi does not reach them: "
            + listOf(folder->links) + '.');
    if (folder->files.empty())
        return Error{"The folder " + path + " has no file to store. An application needs at least one."};
    return FileOrFolder{folderOfFiles(folder->files).text, ConfigFormat::Folder};
}

std::optional<Error> writeLocalFolder(const std::string &path, const FolderFiles &files)
{
    const std::filesystem::path top(path);
    std::error_code error;
    const bool isNew = std::filesystem::create_directory(top, error);
    const bool isEmpty = !error && std::filesystem::is_empty(top, error);
    if (error)
        return writeProblem(path, error.value());
    if (!isEmpty)
        return Error{path + " is not empty, and --into overwrites nothing. Name a new or empty folder."};
    std::signal(SIGXFSZ, SIG_IGN); // It would end the process before the removal.
    for (const auto &[name, file] : files) {
        const mode_t mode = hasPrivateKey(file.text) ? 0600 : 0666;
        if (const int cause = createLocalFile(top / name, file.bytes(), mode); cause != 0) {
            for (const auto &written : files)
                std::filesystem::remove_all(top / written.first.substr(0, written.first.find('/')), error);
            if (isNew)
                std::filesystem::remove(top, error);
            return writeProblem(top / name, cause);
        }
    }
    return std::nullopt;
}

} // namespace nesoi::client
