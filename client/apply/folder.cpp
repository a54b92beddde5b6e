// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "apply/folder.h"
#include "apply/patchfile.h"
#include "apply/subfolders.h"
#include "base/output.h"
#include "base/parsedfile.h"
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

/// Returns the error for the markers of git, which most formats would take for keys or text.
std::optional<SyntaxError> findMergeConflict(std::string_view bytes)
{
    const std::size_t begin = bytes.starts_with("<<<<<<< ") ? 0 : bytes.find("\n<<<<<<< ");
    if (begin == std::string_view::npos || bytes.find("\n>>>>>>> ", begin) == std::string_view::npos)
        return std::nullopt;
    return SyntaxError::at(bytes, bytes.find('<', begin), "resolve this merge conflict");
}

void addFolderFile(Folder &folder, std::map<std::string, FolderApplication> &applications, const FilePath &path,
                   const EntryName &entry, const FilePath &workingTree, const FolderFileCheck &check)
{
    const bool isSchema = entry.isSchema;
    const ConfigFormat format = entry.format;
    const std::string name = folder.prefix + entry.application;
    const std::string label = entry.label.value_or("");
    const auto refuse = [&](const std::string &why) { folder.unusable.push_back(Finding::about(path.string(), why)); };
    if (!isName(name))
        return refuse(
            "The name of an application must consist of 1 to 128 of the characters 0-9A-Za-z._-. Rename the file.");
    if (isSchema && format != ConfigFormat::Json && format != ConfigFormat::Yaml)
        return refuse("A schema must be JSON or YAML, such as " + entry.application + ".schema.json.");
    if (entry.label && (!isName(label) || isSchema || format == ConfigFormat::Text))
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
        return folder.unusable.push_back(Finding::of(bytes.error()));
    file.bytes = *std::move(bytes);
    parseFolderFile(folder, file, entry.isConfig() ? check(name, file) : std::nullopt);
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
        folder.unusable.push_back(
            Finding::about(path.string() + '/',
                           "The name of an application and a label must each consist of 1 to 128 of the "
                           "characters 0-9A-Za-z._-. Rename the subfolder."));
    else if (std::error_code error; !isInWorkingTree(std::filesystem::canonical(path, error), workingTree))
        folder.unusable.push_back(Finding::of({path.string() + " points outside the files of " + workingTree.string()
                                               + ". Copy its target into the folder."}));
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
        all.unusable.push_back(Finding::of({"The folder " + path + " cannot be read: " + error.message() + '.'}));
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
        const std::optional<EntryName> named = EntryName::of(entry);
        const std::string slash = isFolder ? "/" : "";
        const std::string name = entry.filename().string() + slash;
        if (named && !isFolder)
            addFolderFile(all, applications, entry, *named, workingTree, check);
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

std::optional<EntryName> EntryName::of(const FilePath &path)
{
    static const std::set<std::string> textExtensions{".cfg", ".conf", ".txt", ".xml"};
    static const std::set<std::string> documents{"authors", "changelog", "contributing", "copying",
                                                 "licence", "license",   "notice",       "readme"};
    const FilePath name = path.filename();
    if (name.string().starts_with('.'))
        return std::nullopt;
    const ConfigFormat format = formatOfFileName(name.string());
    const std::string extension = toLowerCase(name.extension().string());
    if (format == ConfigFormat::Text
        && (!textExtensions.contains(extension)
            || (extension == ".txt" && documents.contains(toLowerCase(name.stem().string())))))
        return std::nullopt;
    const bool isSchema = toLowerCase(name.stem().extension().string()) == ".schema";
    const std::string stem = (isSchema ? name.stem().stem() : name.stem()).string();
    const std::size_t at = stem.find('@', 1);
    return EntryName{stem.substr(0, at), at == std::string::npos ? std::nullopt : std::optional(stem.substr(at + 1)),
                     isSchema, format};
}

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

void parseFolderFile(Folder &folder, FolderFile &file, const std::optional<Error> &problem)
{
    const std::optional<SyntaxError> conflict = findMergeConflict(file.bytes);
    if (problem && !conflict)
        return folder.invalid.push_back(Finding::about(file.path, problem->text).movedTo(file.lastPath()));
    Result<ConfigValue, SyntaxError> document = conflict ? *conflict : withParsedFile({}, file.bytes, file.format);
    if (document)
        file.document = *std::move(document);
    else
        folder.invalid.push_back(Finding::of(file.path, document.error()).movedTo(file.lastPath()));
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
    const bool canMerge = file.isValid() && later.isValid();
    Result<std::string, Error> bytes = std::string();
    if (canMerge)
        bytes = isSchema ? mergeSchemas(file, later) : mergeConfigs(file, later);
    if (bytes)
        merged.bytes = *bytes;
    merged.sources = std::exchange(file.sources, {});
    if (merged.sources.empty())
        merged.sources.push_back(std::move(file));
    merged.sources.push_back(std::move(later));
    file = std::move(merged);
    if (canMerge)
        parseFolderFile(folder, file, bytes ? std::nullopt : std::optional(bytes.error()));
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
        folder.unusable.push_back(Finding::of({listOf(paths) + (paths.size() > 1 ? " have" : " has")
                                               + " no file such as shop.yaml or shop.schema.json. If a subfolder is an "
                                                 "application, name it with --folder-apps."}));
    return folder;
}

Folder readOneApplication(FolderFile config, const std::vector<FilePath> &entries, const FolderFileCheck &check)
{
    Folder folder;
    for (const FilePath &entry : entries) {
        if (const std::optional<EntryName> name = EntryName::of(entry))
            addFolderFile(folder, folder.applications, entry, *name, workingTreeOf("." / entry.parent_path()), check);
    }
    FolderApplication &files
        = folder.applications.empty() ? folder.applications[""] : folder.applications.begin()->second;
    if (config.exists()) {
        files.config = std::move(config);
        parseFolderFile(folder, files.config, check("", files.config));
    }
    collectPatches(folder, files);
    return folder;
}

void logIgnoredEntries(const Folder &folder)
{
    std::string ignored;
    for (const IgnoredEntry &entry : folder.ignored)
        ignored.append(ignored.empty() ? "" : ", ").append(entry.shown);
    if (!ignored.empty())
        log("Ignored, because they are hidden, are folders, or are not configuration files: " + ignored);
    if (!folder.skipped.empty())
        log("Skipped: " + listOf(folder.skipped, maxFolderFiles) + '.');
}

} // namespace nesoi::client
