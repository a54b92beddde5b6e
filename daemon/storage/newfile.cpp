// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "storage/newfile.h"

#include "storage/descriptor.h"

#include <QFile>
#include <QFileInfo>

#include <cerrno>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace nesoi
{

namespace
{

/// Syncs a new file and its name. Sets errno if it fails.
bool syncWithFolder(const QFile &file)
{
    if (fsync(file.handle()) != 0)
        return false;
    const Descriptor folder(QFileInfo(file).path(), O_RDONLY);
    if (folder.get() < 0)
        return syncfs(file.handle()) == 0; // The user may write to the folder, but not read it.
    return fsync(folder.get()) == 0 || errno == EINVAL; // Some file systems cannot sync folders.
}

/// Changes only what differs from the default, because some file systems have no owners and modes.
bool applyAccess(const QFile &file, const FileAccess &access)
{
    constexpr FileAccess usual;
    const bool keepsOwner = access.user == usual.user && access.group == usual.group;
    return (keepsOwner || fchown(file.handle(), access.user, access.group) == 0)
        && (access.mode == usual.mode || fchmod(file.handle(), access.mode) == 0);
}

} // namespace

std::optional<QString> writeNewFile(const QString &path, const QByteArray &content, const FileAccess &access)
{
    QFile file(path);
    if (!file.open(QFile::WriteOnly | QFile::NewOnly, QFile::ReadOwner | QFile::WriteOwner))
        return file.errorString();
    const bool isWritten = file.write(content) == content.size() && file.flush();
    if (isWritten && applyAccess(file, access) && syncWithFolder(file))
        return std::nullopt;
    QString reason = isWritten ? qt_error_string(errno) : file.errorString();
    QFile::remove(path); // Otherwise the next attempt would fail because it exists.
    return reason;
}

} // namespace nesoi
