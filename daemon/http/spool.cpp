// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/spool.h"

#include "inmemory.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>

namespace nesoi
{

namespace
{

constexpr QLatin1StringView spoolSuffix(".spool-XXXXXX");
constexpr qint64 spoolReadBytes = 128 * 1024;
constexpr qint64 maxDiskReserve = 256 * 1024 * 1024;

Problem noSpoolSpace()
{
    return {507, "storage-full",
            "The disk of the data file has no space for a temporary copy of this request: free some space, or use "
            "another node."};
}

Problem noSpoolMemory()
{
    return {507, "storage-full", "This request is too large for a development node: use a node with a data file."};
}

Problem spoolFailure(int error)
{
    if (error == ENOSPC || error == EDQUOT)
        return noSpoolSpace();
    return {503, "storage",
            "A temporary file beside the data file cannot be used: " + qt_error_string(error).toUtf8()
                + ". Check the disk, or use another node."};
}

} // namespace

Spool::Spool(const QString &beside)
    : m_isInMemory(beside == inMemoryFile)
    , m_name(m_isInMemory ? QByteArray() : QFile::encodeName(QFileInfo(beside).absoluteFilePath() + spoolSuffix))
{
}

Spool::~Spool()
{
    if (m_file < 0)
        return;
    if (!m_isInMemory)
        ::unlink(m_name.constData());
    ::close(m_file);
}

void Spool::removeLeftovers(const QString &beside)
{
    if (beside == inMemoryFile)
        return;
    const QFileInfo file(beside);
    const QString pattern = file.fileName() + spoolSuffix;
    QDir folder = file.dir();
    for (const QString &name : folder.entryList(QDir::Files | QDir::Hidden)) {
        if (name.size() == pattern.size() && name.startsWith(pattern.chopped(6)))
            folder.remove(name);
    }
}

std::optional<Problem> Spool::checkSpace(qint64 bytes) const
{
    if (m_isInMemory)
        return m_inFile + bytes > maxInMemoryBytes ? std::optional(noSpoolMemory()) : std::nullopt;
    struct statvfs disk = {};
    if (statvfs(m_name.first(m_name.lastIndexOf('/') + 1).constData(), &disk) != 0)
        return spoolFailure(errno);
    const auto unit = qint64(disk.f_frsize);
    const qint64 reserve = std::min(maxDiskReserve, qint64(disk.f_blocks) * unit / 10);
    const bool hasLimit = disk.f_blocks > 0; // A tmpfs may have none.
    return hasLimit && qint64(disk.f_bavail) * unit - reserve < bytes ? std::optional(noSpoolSpace()) : std::nullopt;
}

std::optional<Problem> Spool::append(QByteArrayView bytes)
{
    m_buffer.append(bytes);
    return m_buffer.size() > memoryBytes ? flush() : std::nullopt;
}

Result<QByteArray, Problem> Spool::read(qint64 position) const
{
    if (position >= m_inFile)
        return m_buffer.mid(position - m_inFile, spoolReadBytes);
    QByteArray bytes(std::min(spoolReadBytes, m_inFile - position), Qt::Uninitialized);
    const ssize_t count = ::pread(m_file, bytes.data(), size_t(bytes.size()), position);
    if (count <= 0)
        return spoolFailure(count < 0 ? errno : EIO);
    bytes.truncate(count);
    return bytes;
}

Result<QString, Problem> Spool::fileName()
{
    if (auto problem = flush())
        return *std::move(problem);
    return QFile::decodeName(m_name);
}

void Spool::createFile()
{
    m_file = m_isInMemory ? memfd_create("spool", MFD_CLOEXEC) : mkostemp(m_name.data(), O_CLOEXEC);
    if (m_isInMemory && m_file >= 0)
        m_name = "/proc/self/fd/" + QByteArray::number(m_file);
}

std::optional<Problem> Spool::flush()
{
    if (auto problem = checkSpace(m_buffer.size()))
        return problem;
    if (m_file < 0)
        createFile();
    if (m_file < 0)
        return spoolFailure(errno);
    while (!m_buffer.isEmpty()) {
        const ssize_t count = ::write(m_file, m_buffer.constData(), size_t(m_buffer.size()));
        if (count < 0)
            return spoolFailure(errno);
        m_inFile += count;
        m_buffer.remove(0, count);
    }
    return std::nullopt;
}

} // namespace nesoi
