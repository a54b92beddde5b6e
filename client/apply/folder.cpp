// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "apply/folder.h"
#include "apply/patchfile.h"
#include "apply/subfolders.h"
#include "base/differences.h"
#include "base/output.h"
#include "base/progress.h"
#include "base/workingtree.h"
#include "common/files/editing/editing.h"
#include "common/files/formats/folder.h"
#include "common/text/names.h"
#include "common/text/spelling.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <system_error>
#include <utility>

namespace nesoi::client
{

namespace
{

using FilePath = std::filesystem::path;

/// Returns nothing if the name is not that of a configuration file.
std::optional<ConfigFormat> formatOfFolderEntry(const FilePath &name)
{
    static const std::set<std::string> textExtensions{".cfg", ".conf", ".txt", ".xml"};
    static const std::set<std::string> documents{"authors", "changelog", "contributing", "copying",
                                                 "licence", "license",   "notice",       "readme"};
    if (name.string().starts_with('.'))
        return std::nullopt;
    const ConfigFormat format = formatOfFileName(name.string());
    const std::string extension = toLowerCase(name.extension().string());
    if (format == ConfigFormat::Text
        && (!textExtensions.contains(extension)
            || (extension == ".txt" && documents.contains(toLowerCase(name.stem().string())))))
        return std::nullopt;
    return format;
}

void addFolderFile(Folder &folder, std::map<std::string, FolderApplication> &applications, const FilePath &path,
                   ConfigFormat format, const FilePath &workingTree, const FolderFileCheck &check)
{
    const bool isSchema = toLowerCase(path.stem().extension().string()) == ".schema";
    const std::string stem = (isSchema ? path.stem().stem() : path.stem()).string();
    const std::size_t at = stem.find('@', 1);
    const std::string name = folder.prefix + stem.substr(0, at);
    const std::string label = at == std::string::npos ? "" : stem.substr(at + 1);
    const auto refuse = [&](const std::string &why) { folder.unusable.push_back({path.string() + ": " + why}); };
    if (!isName(name))
        return refuse(
            "The name of an application must consist of 1 to 128 of the characters 0-9A-Za-z._-. Rename the file.");
    if (isSchema && format != ConfigFormat::Json && format != ConfigFormat::Yaml)
        return refuse("A schema must be JSON or YAML, such as " + name.substr(folder.prefix.size()) + ".schema.json.");
    if (at != std::string::npos && (!isName(label) || isSchema || format == ConfigFormat::Text))
        return refuse("A patch needs one label and the extension of a format with keys, as in shop@eu.yaml.");
    FolderApplication &files = applications[name];
    FolderFile &file = !label.empty() ? files.patchFiles.try_emplace(label, 1).first->second.front()
        : isSchema                    ? files.schema
                                      : files.config;
    if (file.exists())
        return refuse(file.path + " also defines /app/" + name
                      + (isSchema            ? "/schema"
                             : label.empty() ? ""
                                             : " for " + label)
                      + ". Remove or rename one of the two files.");
    file = {.path = path.string(), .format = format};

    Result<std::string, Error> bytes = readInWorkingTree(path, workingTree, maxFileDocumentBytes);
    if (!bytes)
        return folder.unusable.push_back(bytes.error());
    file.bytes = *std::move(bytes);
    std::optional<Error> problem = findMergeConflict(file.bytes);
    if (!problem && &file == &files.config)
        problem = check(name, file);
    parseFolderFile(folder, file, problem);
}

/// Notes a subfolder such as web/ or web@eu/ if it belongs to an application, and returns whether it does.
bool addSubfolder(Folder &folder, const FilePath &path, const FilePath &workingTree)
{
    const std::string stem = path.filename().string();
    const std::size_t at = stem.find('@');
    const std::string name = folder.prefix + stem.substr(0, at);
    const std::string label = at == std::string::npos ? "" : stem.substr(at + 1);
    if (!folder.folderApps.contains(name))
        return false;
    if (!isName(name) || (at != std::string::npos && !isName(label)))
        folder.unusable.push_back({path.string()
                                   + "/: The name of an application and a label must each consist of 1 to 128 of the "
                                     "characters 0-9A-Za-z._-. Rename the subfolder."});
    else if (std::error_code error; !isInWorkingTree(std::filesystem::canonical(path, error), workingTree))
        folder.unusable.push_back({path.string() + " points outside the files of " + workingTree.string()
                                   + ". Copy its target into the folder."});
    else
        folder.applications[name].subfolders[label].push_back(path.string() + '/');
    return true;
}

/// Returns the files of one folder. Adds its subfolders, its other entries and its errors to `all`.
std::map<std::string, FolderApplication> readOneFolder(Folder &all, const std::string &path, bool isOneOfSeveral,
                                                       const std::string &skippedFile, const FolderFileCheck &check)
{
    std::error_code error;
    std::set<FilePath> entries;
    for (std::filesystem::directory_iterator entry(path, error), end; !error && entry != end; entry.increment(error))
        entries.insert(entry->path());
    if (error) {
        all.unusable.push_back({"The folder " + path + " cannot be read: " + error.message() + '.'});
        return {};
    }
    std::map<std::string, FolderApplication> applications;
    const FilePath workingTree = workingTreeOf(path);
    Progress progress;
    for (const FilePath &entry : entries) {
        if (!skippedFile.empty() && std::filesystem::equivalent(entry, skippedFile, error))
            continue;
        progress.show("reading " + entry.string());
        const bool isFolder = std::filesystem::is_directory(entry, error);
        const std::optional<ConfigFormat> format = formatOfFolderEntry(entry.filename());
        const std::string slash = isFolder ? "/" : "";
        const std::string name = entry.filename().string() + slash;
        if (format && !isFolder)
            addFolderFile(all, applications, entry, *format, workingTree, check);
        else if (!isFolder || !addSubfolder(all, entry, workingTree))
            all.ignored.push_back({name, isOneOfSeveral ? entry.string() + slash : name});
    }
    return applications;
}

bool hasFileWithStem(const FilePath &folder, const FilePath &file)
{
    std::error_code error;
    for (std::filesystem::directory_iterator entry(folder, error), end; !error && entry != end;
         entry.increment(error)) {
        if (entry->path().stem() == file.stem())
            return true;
    }
    return false;
}

/// Other pairs, such as shop.yaml and shop.env, are more likely meant for two applications.
bool canPatchFormat(ConfigFormat base, ConfigFormat patch)
{
    const auto isNested = [](ConfigFormat format) {
        return format == ConfigFormat::Json || format == ConfigFormat::Yaml || format == ConfigFormat::Toml;
    };
    return base == patch || (isNested(base) && isNested(patch))
        || (patch == ConfigFormat::Json && base != ConfigFormat::Text);
}

/// Only the values of a schema are stored, so JSON and YAML can be mixed.
std::string mergeSchemas(const FolderFile &base, const FolderFile &patch)
{
    ConfigValue schema = base.document.at("config");
    applyMergePatch(schema, patch.document.at("config"));
    return printIndented(schema);
}

} // namespace

ConfigFile FolderFile::decoded() const
{
    return fileOfBytes(bytes, format);
}

Result<std::string, Error> mergeConfigs(const FolderFile &base, const FolderFile &patch)
{
    if (!canPatchFormat(base.format, patch.format))
        return Error{"The files have different formats, " + std::string(formatName(base.format)) + " and "
                     + std::string(formatName(patch.format))
                     + ". Use one format for both, or rename one of them if it belongs to another application."};
    // In YAML, `port:80` is a string.
    if (!base.document.at("config").children.empty() && !patch.document.at("config").text.empty())
        return Error{patch.path + " has a single value instead of keys, so it would replace the whole configuration."};
    const Result<ConfigFile, EditError> merged = mergeFiles(base.decoded(), patch.decoded());
    if (!merged)
        return Error{merged.error().detail};
    return merged->bytes();
}

std::optional<Error> findMergeConflict(std::string_view bytes)
{
    const std::size_t begin = bytes.starts_with("<<<<<<< ") ? 0 : bytes.find("\n<<<<<<< ");
    if (begin == std::string_view::npos || bytes.find("\n>>>>>>> ", begin) == std::string_view::npos)
        return std::nullopt;
    return Error{SyntaxError::at(bytes, bytes.find('<', begin), "resolve this merge conflict.").message()};
}

void parseFolderFile(Folder &folder, FolderFile &file, const std::optional<Error> &problem)
{
    Result<ConfigValue, Error> document = problem ? *problem : withConfigFile({}, file.bytes, file.format);
    if (document)
        file.document = *std::move(document);
    else
        folder.invalid.push_back({file.path + ": " + document.error().text});
}

void mergeFolderFile(Folder &folder, FolderFile &file, FolderFile later, bool isSchema)
{
    if (!later.exists())
        return;
    if (!file.exists()) {
        file = std::move(later);
        return;
    }
    FolderFile merged{.path = file.path + " + " + later.path, .format = isSchema ? ConfigFormat::Json : file.format};
    if (file.isValid() && later.isValid()) {
        const Result<std::string, Error> bytes = isSchema ? mergeSchemas(file, later) : mergeConfigs(file, later);
        if (bytes)
            merged.bytes = *bytes;
        parseFolderFile(folder, merged, bytes ? std::nullopt : std::optional(bytes.error()));
    }
    merged.sources = std::exchange(file.sources, {});
    if (merged.sources.empty())
        merged.sources.push_back(std::move(file));
    merged.sources.push_back(std::move(later));
    file = std::move(merged);
}

Folder readFolders(const std::vector<std::string> &paths, const std::string &prefix, const std::string &skippedFile,
                   const std::vector<std::string> &folderApps, const FolderFileCheck &check)
{
    Folder folder;
    folder.prefix = prefix;
    for (const std::string &name : folderApps)
        folder.folderApps.insert(prefix + name);
    folder.isEnvironment = paths.size() > 1 || !prefix.empty();
    for (auto path = paths.begin(); path != paths.end(); ++path) {
        const auto checkIfFinal = [&](const std::string &name, const FolderFile &file) -> std::optional<Error> {
            const std::optional<Error> problem = check ? check(name, file) : std::nullopt;
            const auto hasOverlay = [&](const std::string &later) { return hasFileWithStem(later, file.path); };
            return problem && std::none_of(path + 1, paths.end(), hasOverlay) ? problem : std::nullopt;
        };
        for (auto &[name, later] : readOneFolder(folder, *path, paths.size() > 1, skippedFile, checkIfFinal)) {
            FolderApplication &files = folder.applications[name];
            mergeFolderFile(folder, files.config, std::move(later.config), false);
            mergeFolderFile(folder, files.schema, std::move(later.schema), true);
            for (auto &[label, sources] : later.patchFiles)
                files.patchFiles[label].push_back(std::move(sources.front()));
        }
    }
    for (const std::string &name : folder.folderApps)
        readSubfolders(folder, name, check);
    for (auto &[name, files] : folder.applications) {
        if (!folder.folderApps.contains(name))
            collectPatches(folder, files);
    }
    if (folder.applications.empty() && folder.unusable.empty())
        folder.unusable.push_back({listOf(paths) + (paths.size() > 1 ? " have" : " has")
                                   + " no file such as shop.yaml or shop.schema.json. If a subfolder is an "
                                     "application, name it with --folder-apps."});
    return folder;
}

} // namespace nesoi::client
