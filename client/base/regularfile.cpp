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
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <sstream>
#include <thread>

namespace nesoi::client
{

namespace
{

using FileStatus = struct stat;

enum class Ownership { MustStay, MayChange };

/// Returns false if the access control list is lost.
bool setExtendedAttributes(const FilePermissions &from, int to)
{
    fremovexattr(to, accessListAttribute); // The default of the folder
    for (const auto &[name, value] : from.attributes) {
        const bool isCopied = fsetxattr(to, name.c_str(), value.data(), value.size(), 0) == 0;
        if (name == accessListAttribute && (!isCopied || value.empty()))
            return false;
    }
    return true;
}

/// Gives a new file the owner and the permissions of an old one, if that exists.
bool copyPermissions(const std::optional<FilePermissions> &old, int to, Ownership ownership)
{
    if (!old)
        return true;
    // The rights of the old group must not go to another group.
    const bool keepsGroup = fchown(to, static_cast<uid_t>(-1), old->group) == 0 && setExtendedAttributes(*old, to);
    const bool hasMode = fchmod(to, old->mode & (keepsGroup ? 0777U : 0700U)) == 0;
    const bool keepsOwner = fchown(to, old->owner, static_cast<gid_t>(-1)) == 0;
    return (keepsGroup && hasMode && keepsOwner) || ownership == Ownership::MayChange;
}

TemporaryFile createReplacement(int folder, const std::filesystem::path &path)
{
    if (folder == AT_FDCWD)
        return createTemporaryFile(path.parent_path(), TemporaryFile::forReplacing);
    const std::string name = temporaryNameFor(path);
    unlinkat(folder, name.c_str(), 0);
    return {name, openat(folder, name.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600)};
}

/// Returns errno, or 0.
int replaceInOneStep(int folder, const std::filesystem::path &path, std::string_view bytes, Ownership ownership,
                     const std::optional<FilePermissions> &permissions)
{
    const auto [temporary, file] = createReplacement(folder, path);
    if (file < 0)
        return errno;
    int error = 0;
    if (!copyPermissions(permissions ? permissions : FilePermissions::of(path), file, ownership))
        error = EPERM;
    else if (!writeToDescriptor(file, bytes) || fsync(file) != 0
             || renameat(folder, temporary.c_str(), folder, path.c_str()) != 0)
        error = errno;
    close(file);
    if (error != 0)
        unlinkat(folder, temporary.c_str(), 0);
    return error;
}

/// Returns errno, or 0.
int overwriteInPlace(int folder, const std::filesystem::path &path, std::string_view bytes,
                     const std::optional<FilePermissions> &permissions)
{
    const int file = openat(folder, path.c_str(), O_WRONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
    if (file < 0)
        return errno;
    const bool isPublic = permissions && (permissions->mode & S_IROTH) != 0;
    if (!isPublic)
        copyPermissions(permissions, file, Ownership::MayChange);
    // Space is reserved first, so that a full disk leaves the old content.
    const off_t size = std::ssize(bytes);
    const bool hasSpace = size == 0 || fallocate(file, FALLOC_FL_KEEP_SIZE, 0, size) == 0 || errno == EOPNOTSUPP;
    const bool isWritten = hasSpace && writeToDescriptor(file, bytes) && ftruncate(file, size) == 0 && fsync(file) == 0;
    const int error = isWritten ? 0 : errno;
    if (isPublic && isWritten) // The old content may have had a secret.
        copyPermissions(permissions, file, Ownership::MayChange);
    close(file);
    return error;
}

/// Python keeps a module's bytecode if the size and the second of its last change are the same, as after a quick
/// rollback. A time in the future is no way out: health checks compare it with the start of the program.
void awaitSecondAfter(const FileStatus &old)
{
    using namespace std::chrono;
    constexpr milliseconds margin{20}; // File times come from a coarse clock.
    const auto pause = system_clock::from_time_t(old.st_mtime + 1) + margin - system_clock::now();
    if (pause <= seconds(1) + margin)
        std::this_thread::sleep_for(pause);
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

std::optional<FilePermissions> FilePermissions::of(const std::filesystem::path &path)
{
    FileStatus status{};
    if (lstat(path.c_str(), &status) != 0 || !S_ISREG(status.st_mode))
        return std::nullopt;
    FilePermissions permissions{status.st_uid, status.st_gid, status.st_mode & 0777U};
    std::string buffer(XATTR_SIZE_MAX, '\0');
    const auto head
        = [&](ssize_t size) { return buffer.substr(0, static_cast<std::size_t>(std::max<ssize_t>(size, 0))); };
    std::istringstream names(head(llistxattr(path.c_str(), buffer.data(), buffer.size())));
    for (std::string name; std::getline(names, name, '\0');) {
        if (name == formatAttribute || name == "security.capability" || name == "security.ima"
            || name == "security.evm")
            continue; // These belong to the old content.
        const ssize_t size = lgetxattr(path.c_str(), name.c_str(), buffer.data(), buffer.size());
        if (size >= 0 || name == accessListAttribute)
            permissions.attributes[name] = head(size);
    }
    return permissions;
}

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

void imitatePermissions(const std::optional<FilePermissions> &from, int to)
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
                                          Overwrite overwrite, const std::optional<FilePermissions> &permissions,
                                          int folder)
{
    FileStatus old{};
    const bool exists = fstatat(folder, path.c_str(), &old, AT_SYMLINK_NOFOLLOW) == 0 && S_ISREG(old.st_mode);
    if (exists && !permissions && old.st_size == std::ssize(bytes)) {
        if (const Result<std::string, Error> content = readFile(path, bytes.size()); content && *content == bytes)
            return std::string();
    }
    if (exists && path.extension() == ".py")
        awaitSecondAfter(old);
    int error = EMLINK;
    if (!exists)
        error = replaceInOneStep(folder, path, bytes, Ownership::MayChange, permissions);
    else if (overwrite == Overwrite::Always)
        error = overwriteInPlace(folder, path, bytes, permissions);
    else if (old.st_nlink <= 1)
        error = replaceInOneStep(folder, path, bytes, Ownership::MustStay, permissions);
    if (error == 0)
        return std::string();
    const std::string reason = reasonToOverwrite(error, overwrite);
    if (!exists || overwrite == Overwrite::Always || reason.empty())
        return error;

    error = overwriteInPlace(folder, path, bytes, permissions);
    if (error == 0)
        return path.string() + " is overwritten in place instead of being replaced atomically, because " + reason + '.';
    if (error != EACCES)
        return error;
    if (const int lastError = replaceInOneStep(folder, path, bytes, Ownership::MayChange, permissions); lastError != 0)
        return isLackOfSpace(lastError) ? lastError : error;
    return path.string() + " was not writable, so it is now a new file of this user. Check its group and permissions.";
}

} // namespace nesoi::client
