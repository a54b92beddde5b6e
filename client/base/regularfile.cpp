// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "base/regularfile.h"
#include "base/temporaryfile.h"

#include <fcntl.h>
#include <linux/limits.h>
#include <poll.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <sstream>

namespace nesoi
{

namespace
{

using FileStatus = struct stat;

enum class Ownership { MustStay, MayChange };

/// Copies the access control list, the security label and the attributes of users. Returns false if the list is lost.
bool copyExtendedAttributes(const std::filesystem::path &from, int to)
{
    constexpr const char *accessList = "system.posix_acl_access";
    fremovexattr(to, accessList); // The default of the folder
    std::string buffer(XATTR_SIZE_MAX, '\0');
    const ssize_t listSize = listxattr(from.c_str(), buffer.data(), buffer.size());
    std::istringstream names(buffer.substr(0, static_cast<std::size_t>(std::max<ssize_t>(listSize, 0))));
    for (std::string name; std::getline(names, name, '\0');) {
        if (name == formatAttribute || name == "security.capability" || name == "security.ima"
            || name == "security.evm")
            continue; // These belong to the old content.
        const ssize_t size = getxattr(from.c_str(), name.c_str(), buffer.data(), buffer.size());
        const bool isCopied
            = size >= 0 && fsetxattr(to, name.c_str(), buffer.data(), static_cast<std::size_t>(size), 0) == 0;
        if (!isCopied && name == accessList)
            return false;
    }
    return true;
}

/// Gives a new file the owner and the permissions of an old one, if that exists.
bool copyPermissions(const std::filesystem::path &from, int to, Ownership ownership)
{
    FileStatus old{};
    if (lstat(from.c_str(), &old) != 0 || !S_ISREG(old.st_mode))
        return true;
    // The rights of the old group must not go to another group.
    const bool keepsGroup = fchown(to, static_cast<uid_t>(-1), old.st_gid) == 0 && copyExtendedAttributes(from, to);
    const bool hasMode = fchmod(to, old.st_mode & (keepsGroup ? 0777U : 0700U)) == 0;
    const bool keepsOwner = fchown(to, old.st_uid, static_cast<gid_t>(-1)) == 0;
    return (keepsGroup && hasMode && keepsOwner) || ownership == Ownership::MayChange;
}

/// Returns errno, or 0.
int replaceInOneStep(const std::filesystem::path &path, std::string_view bytes, Ownership ownership)
{
    const auto [temporary, file] = createTemporaryFile(path.parent_path(), TemporaryFile::forReplacing);
    if (file < 0)
        return errno;
    int error = 0;
    if (!copyPermissions(path, file, ownership))
        error = EPERM;
    else if (!writeToDescriptor(file, bytes) || fsync(file) != 0 || rename(temporary.c_str(), path.c_str()) != 0)
        error = errno;
    close(file);
    if (error != 0)
        unlink(temporary.c_str());
    return error;
}

/// Returns errno, or 0.
int overwriteInPlace(const std::filesystem::path &path, std::string_view bytes)
{
    const int file = open(path.c_str(), O_WRONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
    if (file < 0)
        return errno;
    // Space is reserved first, so that a full disk leaves the old content.
    const off_t size = std::ssize(bytes);
    const bool hasSpace = size == 0 || fallocate(file, FALLOC_FL_KEEP_SIZE, 0, size) == 0 || errno == EOPNOTSUPP;
    const bool isWritten = hasSpace && writeToDescriptor(file, bytes) && ftruncate(file, size) == 0 && fsync(file) == 0;
    const int error = isWritten ? 0 : errno;
    close(file);
    return error;
}

/// Explains errors of replaceInOneStep() after which overwriting may work. Returns an empty string for others.
std::string reasonToOverwrite(int error, Overwrite overwrite)
{
    if (isLackOfSpace(error) && overwrite == Overwrite::AlsoIfDiskIsFull)
        return "its disk is full";
    switch (error) {
    case EMLINK:
        return "it has hard links";
    case EBUSY:
        return "it is mounted without its folder";
    case EACCES:
    case EROFS:
        return "its folder cannot be written";
    case EPERM:
        return "a new file cannot have the same owner and group";
    default:
        return {};
    }
}

} // namespace

bool writeToDescriptor(int file, std::string_view bytes)
{
    while (!bytes.empty()) {
        const ssize_t written = write(file, bytes.data(), bytes.size());
        pollfd writable{file, POLLOUT, 0};
        if (written >= 0)
            bytes.remove_prefix(static_cast<std::size_t>(written));
        else if (errno == EAGAIN)
            poll(&writable, 1, -1);
        else if (errno != EINTR)
            return false;
    }
    return true;
}

Error writeProblem(const std::string &path, int error)
{
    return {path + " cannot be written: " + std::strerror(error) + '.'
            + (error == ENOENT ? " Create its folder." : "")};
}

void imitatePermissions(const std::filesystem::path &from, int to)
{
    copyPermissions(from, to, Ownership::MayChange);
}

Result<std::string, Error> writeRegularFile(const std::filesystem::path &path, std::string_view bytes)
{
    const Result<std::string, int> warning = writeRegularFile(path, bytes, Overwrite::IfIrreplaceable);
    if (!warning)
        return writeProblem(path, warning.error());
    return *warning;
}

Result<std::string, int> writeRegularFile(const std::filesystem::path &path, std::string_view bytes,
                                          Overwrite overwrite)
{
    FileStatus old{};
    const bool exists = lstat(path.c_str(), &old) == 0 && S_ISREG(old.st_mode);
    if (exists && old.st_size == std::ssize(bytes)) {
        if (const Result<std::string, Error> content = readFile(path, bytes.size()); content && *content == bytes)
            return std::string();
    }
    int error = exists && old.st_nlink > 1 ? EMLINK : replaceInOneStep(path, bytes, Ownership::MustStay);
    if (error == 0)
        return std::string();
    const std::string reason = reasonToOverwrite(error, overwrite);
    if (!exists || reason.empty())
        return error;

    error = overwriteInPlace(path, bytes);
    if (error == 0)
        return path.string() + " is overwritten in place instead of being replaced atomically, because " + reason + '.';
    if (error != EACCES)
        return error;
    if (const int lastError = replaceInOneStep(path, bytes, Ownership::MayChange); lastError != 0)
        return isLackOfSpace(lastError) ? lastError : error;
    return path.string() + " was not writable, so it is now a new file of this user. Check its group and permissions.";
}

} // namespace nesoi
