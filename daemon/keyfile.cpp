// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "keyfile.h"

#include "http/textfile.h"
#include "logging.h"

#include <QFile>

#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr int readAgainMs = 30'000;

/// Returns the text of a key file without its comments. All lines keep their numbers.
QByteArray withoutKeyComments(const QByteArray &text)
{
    QByteArrayList lines = text.split('\n');
    for (QByteArray &line : lines)
        line = QString::fromUtf8(line).section(u'#', 0, 0).trimmed().toUtf8();
    return lines.join('\n');
}

} // namespace

KeyFile::KeyFile(QString file, const ClusterKeys &keys)
    : m_file(std::move(file))
    , m_tokens(keys.adminTokens())
{
    connect(&m_timer, &QTimer::timeout, this, &KeyFile::readAgain);
    m_timer.start(readAgainMs);
}

Result<ClusterKeys, QString> KeyFile::read(const QString &file)
{
    const auto text = readTextFile(file);
    if (!text)
        return u"The cluster key file %1 cannot be read (%2): name a file that this user may read, or make one with "
               "--new-cluster-key."_s.arg(file, text.error());
    if (QFile::permissions(file).testFlag(QFile::ReadOther))
        return u"All users can read the cluster key file %1: run \"chmod o= %1\"."_s.arg(file);
    auto keys = ClusterKeys::parse(withoutKeyComments(*text));
    if (!keys)
        return u"The cluster key file %1 is faulty: %2"_s.arg(file, keys.error());
    return keys;
}

std::optional<QString> KeyFile::create(const QString &file)
{
    QFile keyFile(file);
    const QByteArray line = ClusterKeys::newLine();
    if (keyFile.open(QFile::WriteOnly | QFile::NewOnly, QFile::ReadOwner | QFile::WriteOwner)
        && keyFile.write(line) == line.size() && keyFile.flush())
        return std::nullopt;
    return u"The cluster key file %1 cannot be made: %2."_s.arg(file, keyFile.errorString());
}

void KeyFile::readAgain()
{
    const auto keys = read(m_file);
    if (!keys) {
        if (std::exchange(m_loggedError, keys.error()) != keys.error())
            qCWarning(lcNode, "%ls The previous keys stay in use.", qUtf16Printable(keys.error()));
        return;
    }
    m_loggedError.clear();
    if (std::exchange(m_tokens, keys->adminTokens()) == keys->adminTokens())
        return;
    qCInfo(lcNode, "The cluster key file has changed. Number of keys: %lld.", qlonglong(m_tokens.size()));
    Q_EMIT changed(*keys);
}

} // namespace nesoi
