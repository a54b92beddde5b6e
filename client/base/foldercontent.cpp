// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/foldercontent.h"

#include "base/document.h"

#include <utility>

namespace nesoi::client
{

namespace
{

constexpr const char *secretFilesMember = ".nesoi-secrets";
constexpr const char *editedFilesMember = ".nesoi-edits";

} // namespace

std::optional<FolderContent> FolderContent::parse(const std::string &bytes)
{
    FolderContent content;
    if (bytes.empty())
        return content;
    ConfigValue entries = parseJsonOrNull(bytes);
    for (const ConfigValue &path : entries.at(secretFilesMember).children)
        content.secrets.insert(path.text);
    for (const ConfigValue &edit : entries.at(editedFilesMember).children)
        content.edits[edit.key] = fileOfEntry(edit);
    entries.remove(secretFilesMember);
    entries.remove(editedFilesMember);
    Result<FolderFiles, FolderError> files = filesOfFolder(entries);
    if (!files)
        return std::nullopt;
    content.files = *std::move(files);
    return content;
}

std::string FolderContent::print() const
{
    ConfigValue entries = entriesOfFiles(files);
    if (!secrets.empty())
        entries.set(secretFilesMember, jsonArray({secrets.begin(), secrets.end()}));
    JsonMembers edited;
    for (const auto &[path, file] : edits)
        edited[path] = file ? entryOfFile(path, *file) : ConfigValue();
    if (!edited.empty())
        entries.set(editedFilesMember, jsonObject(edited));
    return printIndented(entries);
}

bool FolderContent::isPrivate(const std::string &path) const
{
    const auto file = files.find(path);
    return secrets.contains(path) || (file != files.end() && hasPrivateKey(file->second.text));
}

bool FolderContent::hasSubfolder(const std::string &path) const
{
    const auto inner = files.lower_bound(path + '/');
    return inner != files.end() && inner->first.starts_with(path + '/');
}

bool FolderContent::keepFilesOf(const FolderContent &earlier)
{
    const std::size_t before = files.size();
    for (const auto &[path, file] : earlier.files) {
        bool isTaken = files.contains(path) || hasSubfolder(path);
        for (std::size_t end = path.find('/'); end != std::string::npos; end = path.find('/', end + 1))
            isTaken |= files.contains(path.substr(0, end));
        if (isTaken || earlier.edits.contains(path)) // An edited file stays anyway, and a deleted one is gone.
            continue;
        files.emplace(path, file);
        if (earlier.secrets.contains(path))
            secrets.insert(path);
    }
    return files.size() > before;
}

} // namespace nesoi::client
