// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "run/files/folderentry.h"
#include "base/temporaryfile.h"

#include <fcntl.h>
#include <linux/limits.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <cstdio>
#include <tuple>

namespace nesoi::client
{

namespace
{

std::shared_ptr<const int> openShared(int folder, const char *name, int flags)
{
    const int descriptor = openat(folder, name, flags | O_CLOEXEC, 0600);
    if (descriptor < 0)
        return nullptr;
    return {new int(descriptor), [](const int *last) {
                close(*last);
                delete last;
            }};
}

} // namespace

FolderEntry::FolderEntry(const std::filesystem::path &path)
    : m_folder(openShared(AT_FDCWD, path.parent_path().c_str(), O_PATH | O_DIRECTORY))
    , m_openError(m_folder ? 0 : errno)
    , m_path(path)
    , m_name(path.has_filename() ? path.filename() : ".")
{
}

FolderEntry FolderEntry::at(const std::filesystem::path &relative) const
{
    FolderEntry entry = *this;
    for (const std::filesystem::path &name : relative) {
        entry.m_folder = entry.open(O_PATH | O_DIRECTORY);
        entry.m_openError = entry.m_folder ? 0 : entry.error();
        entry.m_path /= name;
        entry.m_name = name;
    }
    return entry;
}

FolderEntry::Status FolderEntry::status() const
{
    Status status{};
    fstatat(folder(), m_name.c_str(), &status, AT_SYMLINK_NOFOLLOW);
    return status;
}

FolderEntry::Status FolderEntry::folderStatus() const
{
    Status status{};
    fstat(folder(), &status);
    return status;
}

bool FolderEntry::isOverwritable() const
{
    const Status now = status();
    return S_ISREG(now.st_mode) && now.st_nlink == 1 && faccessat(folder(), m_name.c_str(), W_OK, AT_EACCESS) == 0;
}

std::shared_ptr<const int> FolderEntry::open(int flags) const
{
    return openShared(folder(), m_name.c_str(), flags | O_NOFOLLOW | O_NONBLOCK | O_NOCTTY);
}

std::optional<std::string> FolderEntry::read(std::size_t maxBytes) const
{
    const std::shared_ptr<const int> file = S_ISREG(status().st_mode) ? open(O_RDONLY) : nullptr;
    Status opened{};
    if (!file || fstat(*file, &opened) != 0 || static_cast<std::size_t>(opened.st_size) > maxBytes)
        return std::nullopt;
    std::string bytes(static_cast<std::size_t>(opened.st_size), '\0');
    return ::read(*file, bytes.data(), bytes.size()) == opened.st_size ? std::optional(std::move(bytes)) : std::nullopt;
}

FilePermissions FolderEntry::inheritedPermissions() const
{
    const Status parent = folderStatus();
    FilePermissions permissions{parent.st_uid, parent.st_gid, 0600U | (parent.st_mode & 044U)};
    std::string list(XATTR_SIZE_MAX, '\0');
    const ssize_t size = lgetxattr(m_path.parent_path().c_str(), "system.posix_acl_default", list.data(), list.size());
    if (size > 0)
        permissions.attributes[accessListAttribute] = list.substr(0, static_cast<std::size_t>(size));
    return permissions;
}

FilePermissions FolderEntry::attainable(FilePermissions permissions, bool hasSecret) const
{
    constexpr std::size_t othersFromEnd = 6; // The last entry of an access control list is that of the others.
    const auto list = permissions.attributes.find(accessListAttribute);
    if (hasSecret && list != permissions.attributes.end() && list->second.size() > othersFromEnd)
        list->second[list->second.size() - othersFromEnd] = 0;
    if (hasSecret)
        permissions.mode &= 0770U;
    if (geteuid() == 0 || isOverwritable())
        return permissions;
    permissions.owner = geteuid();
    const Status parent = folderStatus();
    const bool isInherited = (parent.st_mode & S_ISGID) != 0 && parent.st_gid == permissions.group;
    if (isInherited || permissions.group == getegid() || group_member(permissions.group) != 0)
        return permissions;
    // The rights of the group must not go to another one, so that gets those of the others.
    return {geteuid(), getegid(), (permissions.mode & 0707U) | (permissions.mode & 07U) << 3U};
}

bool FolderEntry::write(const std::string &bytes, const FilePermissions &permissions, Overwrite overwrite) const
{
    const Result<std::string, int> warning = writeRegularFile(m_name, bytes, overwrite, permissions, folder());
    errno = warning ? 0 : warning.error();
    return warning.ok();
}

/// The folder gets its name last, so that a kill cannot leave it with the wrong owner.
bool FolderEntry::makeFolder() const
{
    const Status parent = folderStatus();
    const FilePermissions permissions
        = attainable({parent.st_uid, parent.st_gid, 0700U | (parent.st_mode & 055U)}, false);
    const FolderEntry next = temporary();
    std::ignore = next.remove();
    const std::shared_ptr<const int> created = next.makePrivateFolder() ? next.open(O_RDONLY | O_DIRECTORY) : nullptr;
    if (!created)
        return false;
    std::ignore = fchown(*created, permissions.owner, permissions.group);
    fchmod(*created, permissions.mode | (parent.st_mode & S_ISGID));
    return next.moveTo(*this);
}

bool FolderEntry::makePrivateFolder() const
{
    return mkdirat(folder(), m_name.c_str(), 0700) == 0;
}

bool FolderEntry::makeLink(const std::string &target) const
{
    return symlinkat(target.c_str(), folder(), m_name.c_str()) == 0;
}

bool FolderEntry::moveTo(const FolderEntry &other) const
{
    return renameat(folder(), m_name.c_str(), other.folder(), other.m_name.c_str()) == 0;
}

bool FolderEntry::remove() const
{
    return !exists() || unlinkat(folder(), m_name.c_str(), isFolder() ? AT_REMOVEDIR : 0) == 0;
}

FolderEntry FolderEntry::temporary() const
{
    FolderEntry entry = *this;
    entry.m_name = temporaryNameFor(m_name);
    entry.m_path.replace_filename(entry.m_name);
    return entry;
}

std::vector<std::string> subfoldersOf(const std::string &path)
{
    std::vector<std::string> subfolders;
    for (std::size_t end = path.find('/'); end != std::string::npos; end = path.find('/', end + 1))
        subfolders.push_back(path.substr(0, end));
    return subfolders;
}

} // namespace nesoi::client
