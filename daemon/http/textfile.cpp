// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "http/textfile.h"

#include "common/text/encoding.h"

#include <QFile>
#include <QFileInfo>

namespace nesoi
{

Result<QByteArray, QString> readTextFile(const QString &path)
{
    constexpr qint64 maxMebibytes = 4;
    constexpr qint64 maxBytes = maxMebibytes << 20;
    QFile file(path);
    const QByteArray bytes = file.open(QFile::ReadOnly) ? file.read(maxBytes + 1) : QByteArray();
    if (file.error() != QFile::NoError)
        return file.errorString();
    if (bytes.size() > maxBytes)
        return QStringLiteral("it is larger than %1 MiB").arg(maxMebibytes);
    QByteArray text = QByteArray::fromStdString(normalizeUnicode(bytes.toStdString()));
    text.replace("\r\n", "\n").replace('\r', '\n');
    text.replace("\n\xEF\xBB\xBF", "\n"); // If files were joined, each part can have a mark.
    return text;
}

bool isReadableOnlyOnce(const QString &path)
{
    const QFileInfo file(path);
    return file.exists() && !file.isFile() && !file.isDir();
}

} // namespace nesoi
