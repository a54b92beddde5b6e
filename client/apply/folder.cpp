// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "apply/folder.h"
#include "base/differences.h"
#include "base/progress.h"
#include "config/names.h"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <set>
#include <string_view>
#include <system_error>

namespace nesoi
{

namespace
{

using FilePath = std::filesystem::path;

std::string lowerCaseName(const FilePath &name)
{
    std::string lower = name.string();
    for (char &c : lower)
        c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    return lower;
}

/// Returns nothing if the name is not that of a configuration file.
std::optional<ConfigFormat> formatOfFolderEntry(const FilePath &name)
{
    static const std::set<std::string> textExtensions{".cfg", ".conf", ".txt", ".xml"};
    static const std::set<std::string> documents{"authors", "changelog", "contributing", "copying",
                                                 "licence", "license",   "notice",       "readme"};
    if (name.string().starts_with('.'))
        return std::nullopt;
    const ConfigFormat format = formatOfFileName(name.string());
    const std::string extension = lowerCaseName(name.extension());
    if (format == ConfigFormat::Text
        && (!textExtensions.contains(extension)
            || (extension == ".txt" && documents.contains(lowerCaseName(name.stem())))))
        return std::nullopt;
    return format;
}

/// Returns the top of the git working tree that has this folder, or else the folder.
FilePath workingTreeOf(const FilePath &folder)
{
    std::error_code error;
    FilePath start = std::filesystem::canonical(folder, error);
    for (FilePath top = start; top.has_relative_path(); top = top.parent_path()) {
        if (std::filesystem::exists(top / ".git", error))
            return top;
    }
    return start;
}

/// Refuses links out of the working tree. In a pull request, one could make a CI job upload or print its own secrets.
Result<std::string, Error> readFolderEntry(const FilePath &path, const FilePath &workingTree)
{
    std::error_code error;
    const FilePath target = std::filesystem::canonical(path, error);
    if (error)
        return Error{path.string() + " cannot be read: " + error.message() + '.'};
    const FilePath relative = target.lexically_relative(workingTree);
    if (std::ranges::any_of(relative, [](const FilePath &part) { return part == ".." || part == ".git"; }))
        return Error{path.string() + " is a link that points outside the files of " + workingTree.string()
                     + ". Copy its target into the folder."};
    if (!std::filesystem::is_regular_file(target, error))
        return Error{path.string() + " is not a regular file. Remove or rename it."};
    return readFile(path.string(), maxFileDocumentBytes);
}

/// Most formats would take the markers of git for keys or text.
std::optional<Error> findMergeConflict(std::string_view bytes)
{
    const std::size_t begin = bytes.starts_with("<<<<<<< ") ? 0 : bytes.find("\n<<<<<<< ");
    if (begin == std::string_view::npos || bytes.find("\n>>>>>>> ", begin) == std::string_view::npos)
        return std::nullopt;
    return Error{SyntaxError::at(bytes, bytes.find('<', begin), "resolve this merge conflict.").message()};
}

void addFolderFile(Folder &folder, const FilePath &path, ConfigFormat format, const FilePath &workingTree)
{
    const bool isSchema = lowerCaseName(path.stem().extension()) == ".schema";
    const std::string name = (isSchema ? path.stem().stem() : path.stem()).string();
    const auto refuse = [&](const std::string &why) { folder.unusable.push_back({path.string() + ": " + why}); };
    if (!isName(name))
        return refuse(
            "The name of an application must consist of 1 to 128 of the characters 0-9A-Za-z._-. Rename the file.");
    if (isSchema && format != ConfigFormat::Json && format != ConfigFormat::Yaml)
        return refuse("A schema must be JSON or YAML, such as " + name + ".schema.json.");
    FolderFile &file = isSchema ? folder.applications[name].schema : folder.applications[name].config;
    if (file.exists())
        return refuse(file.path + " also defines /app/" + name + (isSchema ? "/schema" : "")
                      + ". Remove or rename one of the two files.");
    file = {.path = path.string(), .format = format};

    Result<std::string, Error> bytes = readFolderEntry(path, workingTree);
    if (!bytes)
        return folder.unusable.push_back(bytes.error());
    file.bytes = *std::move(bytes);
    const std::optional<Error> conflict = findMergeConflict(file.bytes);
    Result<ConfigValue, Error> document = conflict ? *conflict : withConfigFile({}, file.bytes, format);
    if (document)
        file.document = *std::move(document);
    else
        folder.invalid.push_back({file.path + ": " + document.error().text});
}

} // namespace

Folder readFolder(const std::string &path)
{
    Folder folder;
    std::error_code error;
    std::set<FilePath> entries;
    for (std::filesystem::directory_iterator entry(path, error), end; !error && entry != end; entry.increment(error))
        entries.insert(entry->path());
    if (error) {
        folder.unusable.push_back({"The folder " + path + " cannot be read: " + error.message() + '.'});
        return folder;
    }
    const FilePath workingTree = workingTreeOf(path);
    Progress progress;
    for (const FilePath &entry : entries) {
        progress.show("reading " + entry.string());
        const bool isFolder = std::filesystem::is_directory(entry, error);
        const std::optional<ConfigFormat> format = formatOfFolderEntry(entry.filename());
        if (format && !isFolder)
            addFolderFile(folder, entry, *format, workingTree);
        else
            folder.ignored.push_back(entry.filename().string() + (isFolder ? "/" : ""));
    }
    if (folder.applications.empty() && folder.unusable.empty())
        folder.unusable.push_back({path + " has no file such as shop.yaml or shop.schema.json."});
    return folder;
}

} // namespace nesoi
