// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "backup/backupfolder.h"

#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QRandomGenerator>
#include <QTimeZone>

#include <unistd.h>

#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr qint64 toleratedClockStep = 60; ///< In seconds. A backup up to this far ahead is not from the future.

} // namespace

BackupFolder::BackupFolder(QString folder, const QByteArray &nodeId, QString dataFile)
    : m_folder(std::move(folder))
    , m_nodeId(QString::fromLatin1(nodeId))
    , m_dataFile(std::move(dataFile))
{
}

std::optional<QString> BackupFolder::check(const QString &folder)
{
    QFileInfo nearest(QDir(folder).absolutePath()); // The folder, or the one in which the node would create it.
    while (!nearest.exists() && !nearest.isSymLink() && !nearest.isRoot())
        nearest.setFile(nearest.path());
    if (!nearest.isDir())
        return u"%1 is not a folder. Choose another --backup-dir."_s.arg(nearest.filePath());
    if (access(QFile::encodeName(nearest.filePath()).constData(), R_OK | W_OK | X_OK) != 0)
        return u"This user cannot write to %1. Change its owner, allow it with ReadWritePaths= in a systemd unit, or "
               "choose another --backup-dir."_s.arg(nearest.filePath());
    return std::nullopt;
}

QString BackupFolder::nameAt(qint64 time) const
{
    const QDateTime utc = QDateTime::fromSecsSinceEpoch(time, QTimeZone::utc());
    return u"nesoi-%1-%2.db"_s.arg(utc.toString(u"yyyyMMdd'T'HHmmss'Z'"), m_nodeId);
}

std::vector<BackupFolder::Backup> BackupFolder::list(qint64 now) const
{
    const QString dataFile = QFileInfo(m_dataFile).canonicalFilePath();
    const QFileInfoList files = QDir(m_folder).entryInfoList(
        {u"nesoi-*-%1.db"_s.arg(m_nodeId)}, QDir::Files | QDir::NoSymLinks, QDir::Name | QDir::Reversed);
    std::vector<Backup> backups;
    for (const QFileInfo &file : files) {
        const QString name = file.fileName();
        const QDateTime made(QDate::fromString(name.mid(6, 8), u"yyyyMMdd"),
                             QTime::fromString(name.mid(15, 6), u"HHmmss"), QTimeZone::utc());
        const qint64 time = made.toSecsSinceEpoch();
        if (name == nameAt(time) && time <= now + toleratedClockStep && file.size() > 0
            && file.canonicalFilePath() != dataFile)
            backups.push_back({.file = file.filePath(), .time = time, .bytes = file.size()});
    }
    return backups;
}

QString BackupFolder::newFile(qint64 time) const
{
    const QDir folder(m_folder);
    while (folder.exists(nameAt(time)))
        ++time;
    return folder.filePath(nameAt(time));
}

QString BackupFolder::newPartialFile() const
{
    const QString random = QString::number(QRandomGenerator::system()->generate64(), 36);
    return QDir(m_folder).filePath(u".nesoi-%1-%2.partial"_s.arg(m_nodeId, random));
}

void BackupFolder::removePartialFiles() const
{
    QDir folder(m_folder);
    const QStringList names = folder.entryList({u".nesoi-%1-*.partial*"_s.arg(m_nodeId)}, QDir::Files | QDir::Hidden);
    for (const QString &name : names)
        folder.remove(name);
}

std::optional<QString> BackupFolder::prune(int count, const QString &latest, qint64 now) const
{
    std::optional<QString> left;
    int kept = 1;
    for (const Backup &backup : list(now)) {
        if (backup.file != latest && ++kept > count && !QFile::remove(backup.file))
            left = backup.file;
    }
    return left;
}

} // namespace nesoi
