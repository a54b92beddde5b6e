// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "keyfile.h"

#include "http/textfile.h"
#include "logging.h"
#include "storage/newfile.h"

#include <QFile>

#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

QString keyKindName(KeyFile::Kind kind)
{
    return kind == KeyFile::Kind::Cluster ? u"cluster"_s : u"secrets"_s;
}

/// Returns the text of a key file without its comments. All lines keep their numbers.
QByteArray withoutKeyComments(const QByteArray &text)
{
    QByteArrayList lines = text.split('\n');
    for (QByteArray &line : lines)
        line = QString::fromUtf8(line).section(u'#', 0, 0).trimmed().toUtf8();
    return lines.join('\n');
}

} // namespace

KeyFile::KeyFile(Kind kind, QString file, ClusterKeys keys, const KeyFile *clusterFile)
    : m_kind(kind)
    , m_file(std::move(file))
    , m_keys(std::move(keys))
    , m_clusterFile(clusterFile)
{
}

Result<ClusterKeys, QString> KeyFile::read(Kind kind, const QString &file, const ClusterKeys &clusterKeys)
{
    const auto text = readTextFile(file);
    if (!text)
        return u"The %3 key file %1 cannot be read (%2): name a file that this user may read, or make one with "
               "--new-%3-key. For a Secret of Kubernetes, set fsGroup in the pod."_s.arg(file, text.error(),
                                                                                         keyKindName(kind));
    if (const auto advice = checkPermissions(file))
        return *advice;
    auto keys = ClusterKeys::parse(withoutKeyComments(*text));
    if (!keys)
        return u"The %1 key file %2 is not valid: %3"_s.arg(keyKindName(kind), file, keys.error());
    if (clusterKeys.find(keys->all().front().name))
        return u"The first key in %1 is a cluster key, so changing that would make secrets and backups unreadable: "
               "make another one with --new-secrets-key."_s.arg(file);
    return keys;
}

std::optional<QString> KeyFile::create(Kind kind, const QString &file)
{
    if (const auto reason = writeNewFile(file, ClusterKeys::newLine()))
        return u"The %1 key file %2 cannot be created: %3."_s.arg(keyKindName(kind), file, *reason);
    return std::nullopt;
}

std::optional<QString> KeyFile::checkPermissions(const QString &file)
{
    const QFile::Permissions permissions = QFile::permissions(file);
    if (!permissions.testAnyFlags(QFile::ReadOther | QFile::WriteOther))
        return std::nullopt;
    return u"All users can %1 the key file %2: run \"chmod o= %2\". For a Secret of Kubernetes, set "
           "\"defaultMode: 0440\" in the volume and fsGroup in the pod."_s.arg(
               permissions.testFlag(QFile::WriteOther) ? "change"_L1 : "read"_L1, file);
}

void KeyFile::readAgain()
{
    if (isReadableOnlyOnce(m_file))
        return;
    const auto keys = read(m_kind, m_file, m_clusterFile ? m_clusterFile->m_keys : ClusterKeys());
    if (!keys) {
        if (std::exchange(m_loggedError, keys.error()) != keys.error())
            qCWarning(lcNode, "%ls The previous keys stay in use.", qUtf16Printable(keys.error()));
        return;
    }
    m_loggedError.clear();
    if (std::exchange(m_keys, *keys).adminTokens() == keys->adminTokens())
        return;
    qCInfo(lcNode, "The %ls key file has changed. Number of keys: %lld.", qUtf16Printable(keyKindName(m_kind)),
           qlonglong(m_keys.all().size()));
    Q_EMIT changed(*keys);
}

} // namespace nesoi
