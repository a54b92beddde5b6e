// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "setup/installation.h"

#include <QDir>
#include <QFileInfo>
#include <QProcess>

#include <cerrno>

#include <grp.h>
#include <pwd.h>
#include <unistd.h>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

/// The user who has called sudo must be able to copy a file to other machines.
FileAccess accessOfCaller()
{
    bool hasUser = false;
    bool hasGroup = false;
    const FileAccess access{qgetenv("SUDO_UID").toUInt(&hasUser), qgetenv("SUDO_GID").toUInt(&hasGroup)};
    return hasUser && hasGroup ? access : FileAccess();
}

} // namespace

Result<Installation, QString> Installation::open(const QString &folder)
{
    if (!folder.isEmpty()) {
        const QDir root(QDir(folder).absolutePath());
        if (!root.mkpath(u"backups"_s))
            return u"The folder %1 cannot be created: %2."_s.arg(root.filePath(u"backups"_s), qt_error_string(errno));
        return Installation{root.path(), root.path(), root.filePath(u"nesoi.db"_s), root.filePath(u"backups"_s),
                            root.filePath(u"audit.log"_s)};
    }
    const passwd *user = getpwnam("nesoi");
    if (user == nullptr || !QFileInfo(u"/etc/nesoi"_s).isDir())
        return u"The package nesoid is not installed. Install it, or name a folder for all files with --dir."_s;
    if (geteuid() != 0)
        return u"Only root can set up the node of the package. Use sudo, or name a folder for all files with --dir."_s;
    return Installation{.settingsFolder = u"/etc/nesoi"_s,
                        .outputFolder = QDir::currentPath(),
                        .dataFile = u"/var/lib/nesoi/nesoi.db"_s,
                        .backupFolder = u"/var/backups/nesoi"_s,
                        .auditLog = u"/var/log/nesoi/audit.log"_s,
                        .ofNode = {user->pw_uid, user->pw_gid},
                        .ofKeys = {0, user->pw_gid, 0640},
                        .ofOutput = accessOfCaller(),
                        .isPackage = true,
                        .hasService = QFileInfo(u"/run/systemd/system"_s).isDir()};
}

std::optional<QString> Installation::asNode(const std::function<std::optional<QString>()> &function) const
{
    if (!isPackage)
        return function();
    const gid_t group = getegid();
    std::optional<QString> error = setgroups(0, nullptr) == 0 && setegid(ofNode.group) == 0 && seteuid(ofNode.user) == 0
        ? function()
        : u"Cannot act as the user nesoi: %1."_s.arg(qt_error_string(errno));
    if (seteuid(0) != 0 || setegid(group) != 0)
        return u"Cannot act as root again: %1."_s.arg(qt_error_string(errno));
    return error;
}

bool Installation::controlService(const QString &verb) const
{
    if (!hasService)
        return true;
    QProcess systemctl;
    systemctl.setProcessChannelMode(QProcess::ForwardedChannels);
    systemctl.start(u"systemctl"_s, {u"--quiet"_s, verb, u"nesoid.service"_s});
    if (systemctl.waitForFinished(40'000))
        return systemctl.exitStatus() == QProcess::NormalExit && systemctl.exitCode() == 0;
    systemctl.kill(); // Its job goes on.
    systemctl.waitForFinished();
    return false;
}

} // namespace nesoi
