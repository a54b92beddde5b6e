// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/verify/filetoverify.h"
#include "base/foldercontent.h"
#include "base/regularfile.h"
#include "base/temporaryfile.h"
#include "run/files/folderentry.h"
#include "run/files/writetarget.h"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <utility>
#include <vector>

namespace nesoi::client
{

namespace
{

/// Returns the folders in the order in which they are tried. The last one is $TMPDIR.
std::vector<std::filesystem::path> foldersToVerify(const std::string &original)
{
    namespace fs = std::filesystem;
    std::error_code error;
    const char *variable = std::getenv("TMPDIR");
    const fs::path temporary = variable != nullptr && *variable == '/' ? variable : "/tmp";
    const fs::path folder = fs::absolute(original, error).parent_path();
    if (fs::equivalent(folder, "/dev", error))
        return {temporary};
    return {folder, temporary};
}

} // namespace

FileToVerify::FileToVerify(std::string original)
    : m_original(withoutEndSlash(std::move(original)))
{
    std::ranges::for_each(foldersToVerify(m_original), removeAbandonedFiles);
}

std::optional<Error> FileToVerify::create(const std::string &bytes, bool isFolder)
{
    remove();
    const std::string name = std::filesystem::path(m_original).filename();
    const std::string extension = name.substr(std::min(name.find('.'), name.size()));
    const std::vector<std::filesystem::path> folders = foldersToVerify(m_original);
    int error = 0;
    for (const std::filesystem::path &folder : folders) {
        TemporaryFile file = isFolder ? createTemporaryFolder(folder)
                                      : createTemporaryFile(folder, TemporaryFile::forVerifying, extension);
        m_descriptor = file.descriptor;
        if (m_descriptor >= 0) {
            m_path = std::move(file.path);
            const bool isBeside = &folder != &folders.back(); // Elsewhere, no folder of the original would protect it.
            if (isFolder ? fillFolder(bytes, isBeside) : fillFile(bytes, isBeside))
                return std::nullopt;
        }
        error = errno;
        remove();
    }
    return writeProblem("A file for --verify in " + folders.back().string(), error);
}

bool FileToVerify::fillFile(const std::string &bytes, bool isBeside) const
{
    if (isBeside)
        imitatePermissions(FilePermissions::of(m_original), m_descriptor);
    return writeToDescriptor(m_descriptor, bytes);
}

bool FileToVerify::fillFolder(const std::string &bytes, bool isBeside) const
{
    const FolderEntry root(m_path);
    if (FolderEntry::Status original{}; isBeside && stat(m_original.c_str(), &original) == 0)
        imitatePermissions(
            root.attainable({original.st_uid, original.st_gid, 0700U | (original.st_mode & 055U)}, false),
            m_descriptor);
    const FolderContent content = FolderContent::parse(bytes).value_or(FolderContent());
    const auto provide
        = [&root](const std::string &path) { return root.at(path).exists() || root.at(path).makeFolder(); };
    for (const auto &[path, file] : content.files) {
        if (!std::ranges::all_of(subfoldersOf(path), provide))
            return false;
        const FolderEntry entry = root.at(path);
        const FilePermissions permissions
            = FilePermissions::of(m_original + '/' + path).value_or(entry.inheritedPermissions());
        const FilePermissions attainable = entry.attainable(permissions, content.isPrivate(path));
        const std::shared_ptr<const int> created = entry.open(O_WRONLY | O_CREAT | O_EXCL);
        if (!created)
            return false;
        imitatePermissions(attainable, *created);
        if (!writeToDescriptor(*created, file.bytes()))
            return false;
    }
    return true;
}

void FileToVerify::remove()
{
    if (m_descriptor < 0)
        return;
    std::error_code error;
    std::filesystem::remove_all(std::exchange(m_path, {}), error);
    close(std::exchange(m_descriptor, -1));
}

} // namespace nesoi::client
