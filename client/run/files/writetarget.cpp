// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/files/writetarget.h"
#include "base/regularfile.h"
#include "process/program.h"

#include <linux/magic.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>

namespace nesoi::client
{

namespace
{

namespace fs = std::filesystem;

bool isProcFolder(const fs::path &folder)
{
    using SystemStatus = struct statfs;
    SystemStatus status{};
    return statfs(folder.c_str(), &status) == 0 && status.f_type == PROC_SUPER_MAGIC;
}

std::optional<uid_t> ownerOfPath(const fs::path &path)
{
    using Status = struct stat;
    Status status{};
    return lstat(path.c_str(), &status) == 0 ? std::optional(status.st_uid) : std::nullopt;
}

/// Returns whether the link of a user would let root write a file that is not that user's.
bool isUnsafeForRoot(const WriteTarget &target)
{
    std::optional<uid_t> owner = ownerOfPath(target.path);
    if (!owner)
        owner = ownerOfPath(target.path.parent_path() / ".");
    const std::optional<uid_t> system = ownerOfPath("/"); // In a user namespace, this is not 0.
    return geteuid() == 0 && owner && std::any_of(target.linkOwners.begin(), target.linkOwners.end(), [&](uid_t user) {
               return user != 0 && user != system && user != owner;
           });
}

} // namespace

WriteTarget WriteTarget::of(const std::string &file)
{
    constexpr std::size_t maxLinks = 40; // As in Linux
    std::error_code error;
    WriteTarget target{fs::absolute(file, error)};
    while (target.linkOwners.size() < maxLinks && fs::is_symlink(target.path, error)) {
        target.isDescriptor = isProcFolder(target.path.parent_path());
        if (target.isDescriptor)
            break;
        target.linkOwners.push_back(ownerOfPath(target.path).value_or(0));
        target.path = target.path.parent_path() / fs::read_symlink(target.path, error);
    }
    return target;
}

Result<WriteTarget, Error> WriteTarget::checked(const std::string &file, bool isFolder)
{
    std::error_code error;
    const fs::file_status status = fs::status(file, error);
    if (error && error.value() != ENOENT)
        return writeProblem(file, error.value());
    WriteTarget target = of(file);
    if (isUnsafeForRoot(target))
        return Error{file + " cannot be written: the owner of the link does not own " + target.path.string()
                     + ". Name that file, or give the link to root."};
    if (isFolder) {
        if (target.isDescriptor || (fs::exists(status) && !fs::is_directory(status)))
            return Error{file + " cannot be written: the application is a folder of files. Name a folder."};
    } else if (const std::optional<int> descriptor = target.ownDescriptor()) {
        if (!isInheritedDescriptor(*descriptor))
            return writeProblem(file, EBADF);
    } else if (fs::is_directory(status) || fs::is_socket(status) || fs::is_block_file(status)) {
        const char *special = fs::is_socket(status) ? "socket" : "block device";
        return Error{file + " cannot be written: it is a " + (fs::is_directory(status) ? "folder" : special)
                     + ". Name a file."};
    }
    return target;
}

std::optional<int> WriteTarget::ownDescriptor() const
{
    if (std::error_code error; !isDescriptor || !fs::equivalent(path.parent_path(), "/proc/self/fd", error))
        return std::nullopt;
    return std::atoi(path.filename().c_str());
}

bool namesStream(const std::string &file)
{
    std::error_code error;
    return fs::is_other(file, error) || WriteTarget::of(file).isDescriptor;
}

bool namesFolder(const std::string &path)
{
    std::error_code error;
    return path.ends_with('/') || fs::is_directory(path, error);
}

std::string withoutEndSlash(std::string path)
{
    while (path.size() > 1 && path.ends_with('/'))
        path.pop_back();
    return path;
}

} // namespace nesoi::client
