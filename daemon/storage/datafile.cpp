// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "storage/datafile.h"

#include "logging.h"
#include "storage/schema.h"

#include <QFile>
#include <QFileInfo>
#include <QtEndian>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <utility>
#include <vector>

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

namespace nesoi
{

namespace
{

using namespace Qt::StringLiterals;

// Positions in SQLite's file format (https://www.sqlite.org/fileformat2.html, 1.3).
constexpr QByteArrayView sqliteMagic("SQLite format 3\0", 16);
constexpr qsizetype headerSize = 100;
constexpr qsizetype userVersionOffset = 60;
constexpr qsizetype applicationIdOffset = 68;

std::optional<StorageError> sync(const QString &fileOrFolder)
{
    const Descriptor descriptor(fileOrFolder, O_RDONLY);
    if (descriptor.get() < 0 || fsync(descriptor.get()) != 0)
        return systemError(errno, fileOrFolder);
    return std::nullopt;
}

void removeUnfinished(const QString &file)
{
    for (const QString &suffix : {u""_s, u"-journal"_s, u"-wal"_s, u"-shm"_s})
        QFile::remove(file + suffix);
}

/// Unlike rename(), these calls never replace a file. Some file systems lack the first one, and others the second.
std::optional<StorageError> giveName(const QString &unfinished, const QString &file)
{
    const QByteArray from = QFile::encodeName(unfinished);
    const QByteArray to = QFile::encodeName(file);
    if (renameat2(AT_FDCWD, from.constData(), AT_FDCWD, to.constData(), RENAME_NOREPLACE) == 0
        || link(from.constData(), to.constData()) == 0)
        return std::nullopt;
    return systemError(errno, file);
}

StorageError foreign(const QString &file, const QString &what)
{
    return {u"%1 is %2, not a data file of nesoid: name another one."_s.arg(file, what)};
}

// ---- The lock

StorageError inUse(const QString &dataFile, int descriptor)
{
    char text[24] = {};
    const ssize_t size = pread(descriptor, text, sizeof(text) - 1, 0);
    const qlonglong pid = QByteArray(text, size > 0 ? qsizetype(size) : 0).trimmed().toLongLong();
    const QString who = pid > 0 ? u"another nesoid (pid %1)"_s.arg(pid) : u"another nesoid"_s;
    return {.sentence = u"%1 is in use by %2: stop that one first, or name another data file."_s.arg(dataFile, who),
            .isInUse = true};
}

/// Only for error messages of other processes. On a full disk it stays empty, and the lock works nevertheless.
void writeProcessId(int descriptor)
{
    const QByteArray text = QByteArray::number(qlonglong(getpid())) + '\n';
    if (ftruncate(descriptor, 0) == 0) [[maybe_unused]]
        const ssize_t written = pwrite(descriptor, text.constData(), size_t(text.size()), 0);
}

// ---- The write-ahead log

// https://www.sqlite.org/fileformat2.html, 4.1: all numbers are big-endian, except for the words of the checksums,
// whose byte order is in the last bit of the magic number.
constexpr quint32 magic = 0x377f0682;
constexpr qsizetype walHeaderSize = 32;
constexpr qsizetype frameHeaderSize = 24;
constexpr quint32 maxPageSize = 65536;

struct Checksum {
    quint32 first = 0;
    quint32 second = 0;

    bool operator==(const Checksum &) const = default;

    /// Continues the checksum over more bytes, a multiple of 8.
    [[nodiscard]] Checksum over(const char *bytes, qsizetype size, bool bigEndian) const
    {
        Checksum sum = *this;
        for (const char *end = bytes + size; bytes != end; bytes += 8) {
            sum.first += word(bytes, bigEndian) + sum.second;
            sum.second += word(bytes + 4, bigEndian) + sum.first;
        }
        return sum;
    }

private:
    static quint32 word(const char *bytes, bool bigEndian)
    {
        return bigEndian ? qFromBigEndian<quint32>(bytes) : qFromLittleEndian<quint32>(bytes);
    }
};

Checksum checksumAt(const char *bytes)
{
    return {qFromBigEndian<quint32>(bytes), qFromBigEndian<quint32>(bytes + 4)};
}

struct WalHeader {
    bool isSound = false;
    bool bigEndian = false;
    qsizetype pageSize = 0;
    quint64 salt = 0;
    Checksum checksum;
};

WalHeader parseHeader(const char *bytes)
{
    WalHeader header{.bigEndian = (qFromBigEndian<quint32>(bytes) & 1) != 0,
                     .pageSize = qsizetype(qFromBigEndian<quint32>(bytes + 8)),
                     .salt = qFromBigEndian<quint64>(bytes + 16),
                     .checksum = checksumAt(bytes + 24)};
    header.isSound = (qFromBigEndian<quint32>(bytes) & ~1U) == magic && header.pageSize >= 512
        && header.pageSize <= maxPageSize
        && Checksum().over(bytes, walHeaderSize - 8, header.bigEndian) == header.checksum;
    return header;
}

/// Checks the frames from the first to the last of the file.
class FrameScan
{
public:
    explicit FrameScan(const WalHeader &header)
        : m_header(header)
        , m_expected(header.checksum)
    {
    }

    /// Adds the next frame. Returns whether it proves that an earlier transaction was damaged.
    bool provesDamage(const char *frame)
    {
        // Otherwise it is older than the last checkpoint.
        const bool isOurs = qFromBigEndian<quint64>(frame + 8) == m_header.salt;
        const Checksum stored = checksumAt(frame + 16);
        const bool follows = isOurs && stored == after(m_expected, frame);
        if (!m_broken) {
            m_broken = !follows;
            m_storedBefore = stored;
            // The checksum of a frame after a damaged one may be based on the original checksum of that one.
            m_expected = follows ? stored : after(m_expected, frame);
        } else {
            const bool followsStored = isOurs && stored == after(m_storedBefore, frame);
            if (m_commitBefore && (follows || followsStored))
                return true;
            m_storedBefore = stored;
            m_expected = stored;
        }
        m_commitBefore = qFromBigEndian<quint32>(frame + 4) != 0;
        return false;
    }

private:
    [[nodiscard]] Checksum after(const Checksum &before, const char *frame) const
    {
        return before.over(frame, 8, m_header.bigEndian)
            .over(frame + frameHeaderSize, m_header.pageSize, m_header.bigEndian);
    }

    const WalHeader &m_header;
    Checksum m_expected; ///< Checksum that the previous frame should have.
    Checksum m_storedBefore; ///< Checksum that it has.
    bool m_commitBefore = false; ///< The previous frame ends a transaction.
    bool m_broken = false; ///< An earlier frame was invalid: SQLite stops there.
};

} // namespace

QString resolvedFileName(const QString &name)
{
    const QFileInfo info(name);
    if (info.exists())
        return info.canonicalFilePath();
    const QString folder = QFileInfo(info.absolutePath()).canonicalFilePath();
    return folder.isEmpty() ? info.absoluteFilePath()
                            : folder + (folder.endsWith(u'/') ? u""_s : u"/"_s) + info.fileName();
}

Result<Descriptor, StorageError> lockDataFile(const QString &dataFile, MissingLock missing)
{
    const QString file = dataFile + u".lock"_s;
    const int flags = missing == MissingLock::Create ? O_RDWR | O_CREAT : O_RDONLY;
    Descriptor lock(::open(QFile::encodeName(file).constData(), flags | O_CLOEXEC, 0644));
    if (lock.get() < 0) {
        if (errno == ENOENT && missing == MissingLock::Ignore)
            return lock;
        return systemError(errno, file);
    }
    if (flock(lock.get(), LOCK_EX | LOCK_NB) != 0)
        return errno == EWOULDBLOCK ? inUse(dataFile, lock.get()) : systemError(errno, file);
    if (missing == MissingLock::Create)
        writeProcessId(lock.get());
    return lock;
}

std::optional<StorageError> inspectHeader(const QString &file)
{
    const Descriptor descriptor(file, O_RDONLY | O_NONBLOCK);
    struct stat status = {};
    if (descriptor.get() < 0 || fstat(descriptor.get(), &status) != 0)
        return systemError(errno, file);
    if (!S_ISREG(status.st_mode))
        return foreign(file, S_ISDIR(status.st_mode) ? u"a folder"_s : u"a special file"_s);
    if (status.st_size == 0)
        return StorageError{
            u"%1 is empty, so it is not a valid data file: restore it from a backup, or delete it to start again."_s
                .arg(file)};

    char header[headerSize] = {};
    const ssize_t size = pread(descriptor.get(), header, sizeof(header), 0);
    if (size < 0)
        return systemError(errno, file);
    if (!QByteArrayView(header, headerSize).startsWith(sqliteMagic))
        return foreign(file, u"a file of another program"_s);
    if (size < headerSize)
        return damaged(file, u"it is truncated"_s);
    if (qFromBigEndian<qint32>(header + applicationIdOffset) != schema::applicationId)
        return foreign(file, u"a SQLite database of another program"_s);
    return schema::refuseVersion(file, qFromBigEndian<qint32>(header + userVersionOffset));
}

std::optional<StorageError> inspectWriteAheadLog(const QString &file)
{
    QFile log(file + u"-wal"_s);
    if (!log.exists())
        return std::nullopt;
    if (!log.open(QIODevice::ReadOnly))
        return systemError(EACCES, log.fileName());
    const QByteArray headerBytes = log.read(walHeaderSize);
    // All zero: the power failed while it was being created.
    if (headerBytes.size() < walHeaderSize || std::ranges::all_of(headerBytes, [](char byte) { return byte == 0; }))
        return std::nullopt;
    const WalHeader header = parseHeader(headerBytes.constData());
    if (!header.isSound)
        return log.atEnd()
            ? std::nullopt
            : std::optional(damaged(file, u"its write-ahead log %1 has an invalid header"_s.arg(log.fileName())));

    std::vector<char> frame(size_t(frameHeaderSize + header.pageSize));
    FrameScan scan(header);
    for (qint64 number = 1; log.read(frame.data(), qint64(frame.size())) == qint64(frame.size()); ++number) {
        if (scan.provesDamage(frame.data()))
            return damaged(file,
                           u"its write-ahead log %1 is corrupt before frame %2"_s.arg(log.fileName()).arg(number));
    }
    return std::nullopt;
}

std::optional<StorageError> refuseLostFile(const QString &file)
{
    if (const QFileInfo info(file); info.isSymLink() && !info.exists())
        return StorageError{
            u"%1 is a symbolic link to %2, which is missing: mount its disk or put it back. To start "
            "with a new data file there, name it instead of the link."_s.arg(file, info.symLinkTarget())};
    for (const QString &suffix : {u"-wal"_s, u"-journal"_s}) {
        if (!QFileInfo::exists(file) && QFileInfo(file + suffix).size() > 0)
            return StorageError{u"%1 is missing, but %1%2 is there and may have its last writes: put the data file "
                                "back, or delete %1%2 to start with a new one."_s.arg(file, suffix)};
    }
    return std::nullopt;
}

void hideFromOtherUsers(const QString &file)
{
    for (const QString &suffix : {u""_s, u"-wal"_s, u"-shm"_s}) {
        const QByteArray name = QFile::encodeName(file + suffix);
        struct stat status = {};
        if (stat(name.constData(), &status) != 0 || (status.st_mode & S_IRWXO) == 0)
            continue;
        const bool isHidden = chmod(name.constData(), S_IRUSR | S_IWUSR) == 0;
        if (!isHidden)
            qCWarning(lcStorage, "All users have access to %s, which contains secrets: run chmod 600.",
                      name.constData());
        else if (suffix.isEmpty())
            qCWarning(lcStorage, "All users had access to %s, which contains secrets. Now only its owner has.",
                      name.constData());
    }
}

std::optional<StorageError> createFile(const QString &file,
                                       const std::function<std::optional<StorageError>(const QString &)> &fill)
{
    const QString unfinished = file + u".new"_s;
    removeUnfinished(unfinished);
    std::optional<StorageError> error = fill(unfinished);
    if (!error)
        error = sync(unfinished);
    if (!error)
        error = giveName(unfinished, file);
    removeUnfinished(unfinished);
    return error ? error : sync(QFileInfo(file).absolutePath());
}

StorageError systemError(int errorNumber, const QString &file)
{
    const QString folder = QFileInfo(file).absolutePath();
    switch (errorNumber) {
    case ENOENT:
    case ENOTDIR:
        return {u"The folder %1 does not exist: create it, or name another data file."_s.arg(folder)};
    case EACCES:
    case EPERM:
        return {u"%1 may not be opened: give the user that runs nesoid permission to read and write it and the folder "
                "%2."_s.arg(file, folder)};
    case EROFS:
        return {u"%1 is on a disk that accepts no writes: mount it writable, or name another data file."_s.arg(file)};
    case ENOSPC:
    case EDQUOT:
        return {u"No space is left for %1: free some on its disk, and start again."_s.arg(file)};
    default:
        return {u"%1 cannot be used (%2): check its disk, or name another data file."_s.arg(
            file, qt_error_string(errorNumber))};
    }
}

StorageError damaged(const QString &file, const QString &what)
{
    return {
        u"%1 is damaged (%2): restore a backup. In a cluster, you can instead move the file and its -wal away and let "
        "the other nodes fill a new one. To inspect the file, use sqlite3."_s.arg(file, what)};
}

} // namespace nesoi
