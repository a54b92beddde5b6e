// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "backup/backupjob.h"

#include "backup/backupfolder.h"
#include "storage/backupfile.h"
#include "storage/descriptor.h"

#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>
#include <QJsonObject>

#include <fcntl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdio>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr unsigned maxSecondsWithoutProgress = 600;
constexpr int backupNiceness = 10;

/// The names that the backup has before its final one. Global, because a signal handler has no argument for them.
std::array<std::atomic<const char *>, 2> partialBackups{};

void removePartialBackupAndExit(int signal)
{
    for (const char *file : partialBackups) {
        if (file)
            unlink(file);
    }
    _exit(128 + signal);
}

/// Postpones SIGALRM. It has no handler, so it also ends a process that waits for a network file system.
void noteBackupProgress()
{
    alarm(maxSecondsWithoutProgress);
}

QString failedBackupStep(const QString &step, const QString &file)
{
    return u"Cannot %1 %2: %3. Check its disk."_s.arg(step, file, qt_error_string(errno));
}

/// Writes a file or a folder to its disk. Then drops it from the cache, so that the next reader sees what the disk has.
bool syncAndUncache(const QString &path)
{
    const Descriptor file(path, O_RDONLY);
    if (file.get() < 0 || (fsync(file.get()) != 0 && errno != EINVAL)) // Some file systems cannot sync a folder.
        return false;
    posix_fadvise(file.get(), 0, 0, POSIX_FADV_DONTNEED);
    return true;
}

struct DiskOfPath {
    explicit DiskOfPath(const QString &path)
    {
        const QByteArray name = QFile::encodeName(path);
        if (struct stat file = {}; stat(name.constData(), &file) == 0)
            device = file.st_dev;
        if (struct statvfs disk = {}; statvfs(name.constData(), &disk) == 0 && disk.f_blocks > 0)
            freeBytes = static_cast<qint64>(disk.f_bavail * disk.f_frsize);
    }

    [[nodiscard]] bool hasLessThan(qint64 bytes) const { return freeBytes && *freeBytes < bytes; }

    dev_t device = 0;
    std::optional<qint64> freeBytes; ///< Nothing if the file system does not tell.
};

/// Copies the data file unless that would take the reserve of its disk. Returns why it has failed.
std::optional<QString> copyWithinReserve(const BackupJob &job, const QString &partial)
{
    const qint64 size = QFileInfo(job.dataFile).size();
    const qint64 reserve = std::max(minBackupReserve, size);
    const DiskOfPath dataDisk(job.dataFile);
    const DiskOfPath backupDisk(job.folder);
    const bool isSameDisk = dataDisk.device == backupDisk.device;
    if (const qint64 needed = size + (isSameDisk ? reserve : 0); backupDisk.hasLessThan(needed))
        return u"The disk of %1 has less than %2 MiB free%3. Free some space, or choose another --backup-dir."_s.arg(
            job.folder, QString::number((needed >> 20) + 1),
            isSameDisk ? u", which the backup and a reserve for the data file need"_s : QString());

    // Two devices may share their space, as in Btrfs and ZFS. But a data disk that is nearly full for another reason
    // must not prevent backups.
    const qint64 minFree = isSameDisk ? reserve : std::min(reserve, dataDisk.freeBytes.value_or(0) / 2);
    bool isShort = false;
    const auto error = writeBackup(job.dataFile, partial, [&] {
        noteBackupProgress();
        isShort = DiskOfPath(job.dataFile).hasLessThan(minFree);
        return !isShort;
    });
    if (isShort)
        return u"The disk of the data file is nearly full. Free some space, or choose another --backup-dir."_s;
    return error ? std::optional(error->sentence) : std::nullopt;
}

/// Returns what is wrong with a copy, unless it is on the disk, private and undamaged.
std::optional<QString> checkCopy(const QString &partial)
{
    if (!syncAndUncache(partial))
        return failedBackupStep(u"sync"_s, partial);
    if (QFile::permissions(partial) & (QFile::ReadGroup | QFile::ReadOther))
        return u"Other users could read the secrets in %1. Mount its file system so that files have the mode 0600."_s
            .arg(partial);
    noteBackupProgress();
    if (const auto error = readBackup(partial, {}))
        return u"The copy has failed its integrity check. Check both disks, and run nesoid --check. "_s
            + error->sentence;
    return std::nullopt;
}

BackupReport makeBackup(const BackupJob &job, const BackupFolder &folder, const QString &partial)
{
    const qint64 began = QDateTime::currentSecsSinceEpoch();
    if (const auto error = BackupFolder::check(job.folder))
        return {.error = *error};
    if (!QDir().mkpath(job.folder))
        return {.error = failedBackupStep(u"create"_s, job.folder)};
    if (const auto error = copyWithinReserve(job, partial))
        return {.error = *error};
    if (const auto error = checkCopy(partial))
        return {.error = *error};

    noteBackupProgress();
    const QString file = folder.newFile(began);
    if (std::rename(QFile::encodeName(partial).constData(), QFile::encodeName(file).constData()) != 0)
        return {.error = failedBackupStep(u"create"_s, file)};
    if (!syncAndUncache(job.folder)) {
        const QString error = failedBackupStep(u"sync"_s, job.folder);
        QFile::remove(file);
        return {.error = error};
    }
    BackupReport report{.file = file, .bytes = QFileInfo(file).size()};
    if (const auto left = folder.prune(job.keep, file, began))
        report.error = u"Cannot remove the old backup %1. Remove it yourself."_s.arg(*left);
    return report;
}

} // namespace

BackupReport runBackupJob(const BackupJob &job)
{
    umask(077);
    setpriority(PRIO_PROCESS, 0, backupNiceness);
    std::signal(SIGALRM, SIG_DFL);
    noteBackupProgress();

    const BackupFolder folder(job.folder, job.nodeId, job.dataFile);
    folder.removePartialFiles();
    if (job.keep == 0) {
        const qint64 now = QDateTime::currentSecsSinceEpoch();
        const std::vector<BackupFolder::Backup> backups = folder.list(now);
        if (backups.empty())
            return {};
        const BackupFolder::Backup &newest = backups.front();
        return {.file = newest.file, .ageSeconds = std::max<qint64>(now - newest.time, 0), .bytes = newest.bytes};
    }

    const QString partial = folder.newPartialFile();
    const QByteArray written = QFile::encodeName(partial);
    const QByteArray beingWritten = written + ".new"; // By writeBackup().
    partialBackups[0] = beingWritten.constData();
    partialBackups[1] = written.constData();
    std::signal(SIGTERM, removePartialBackupAndExit);
    std::signal(SIGINT, removePartialBackupAndExit);
    BackupReport report = makeBackup(job, folder, partial);
    folder.removePartialFiles();
    std::ranges::fill(partialBackups, nullptr);
    return report;
}

QByteArray BackupJob::print() const
{
    const QJsonObject object{
        {u"data_file"_s, dataFile}, {u"folder"_s, folder}, {u"node"_s, QString::fromLatin1(nodeId)}, {u"keep"_s, keep}};
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

BackupJob BackupJob::parse(const QByteArray &text)
{
    const QJsonObject object = QJsonDocument::fromJson(text).object();
    return {.dataFile = object[u"data_file"].toString(),
            .folder = object[u"folder"].toString(),
            .nodeId = object[u"node"].toString().toLatin1(),
            .keep = object[u"keep"].toInt()};
}

QByteArray BackupReport::print() const
{
    const QJsonObject object{{u"file"_s, file}, {u"age"_s, ageSeconds}, {u"bytes"_s, bytes}, {u"error"_s, error}};
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

std::optional<BackupReport> BackupReport::parse(const QByteArray &text)
{
    const QJsonObject object = QJsonDocument::fromJson(text).object();
    if (object.isEmpty())
        return std::nullopt;
    return BackupReport{.file = object[u"file"].toString(),
                        .ageSeconds = object[u"age"].toInteger(),
                        .bytes = object[u"bytes"].toInteger(),
                        .error = object[u"error"].toString()};
}

} // namespace nesoi
