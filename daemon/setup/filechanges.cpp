// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "setup/filechanges.h"

#include "storage/descriptor.h"

#include <QFile>
#include <QFileInfo>

#include <cerrno>
#include <cstdio>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

QString stagedName(const QString &path)
{
    return path + ".nesoid-new"_L1;
}

} // namespace

FileChanges::~FileChanges()
{
    for (const QString &path : std::as_const(m_created))
        QFile::remove(path);
}

void FileChanges::create(const QString &path, const QByteArray &content, const FileAccess &access)
{
    if (m_error)
        return;
    if (const auto reason = writeNewFile(path, content, access))
        m_error = u"%1 cannot be created: %2."_s.arg(path, *reason);
    else
        m_created << path;
}

void FileChanges::replace(const QString &path, const QByteArray &content, const FileAccess &access)
{
    if (m_error)
        return;
    QFile::remove(stagedName(path)); // A crash may have left it.
    create(stagedName(path), content, access);
    m_replaced << path;
}

std::optional<QString> FileChanges::commit()
{
    if (m_error)
        return m_error;
    for (const QString &path : std::as_const(m_replaced)) {
        if (std::rename(QFile::encodeName(stagedName(path)).constData(), QFile::encodeName(path).constData()) != 0)
            return u"%1 cannot be replaced: %2."_s.arg(path, qt_error_string(errno));
        fsync(Descriptor(QFileInfo(path).path(), O_RDONLY).get());
    }
    m_created.clear();
    return std::nullopt;
}

} // namespace nesoi
