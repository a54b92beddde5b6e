// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "editing/resource/draftstore.h"

#include "editing/resource/drafts.h"
#include "editing/resource/fileexchange.h"

#include <QCryptographicHash>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QUuid>

#include <algorithm>
#include <chrono>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

DraftStore::DraftStore(Drafts &drafts, const QString &folder)
    : m_drafts(drafts)
    , m_folder(folder)
{
    m_timer.setSingleShot(true);
    m_timer.setInterval(std::chrono::milliseconds(500));
    connect(&m_timer, &QTimer::timeout, this, &DraftStore::write);
    connect(&drafts, &Drafts::contentChanged, this, [this] {
        if (!m_timer.isActive()) // Otherwise nothing would be written while the user types.
            m_timer.start();
    });
}

DraftStore::~DraftStore()
{
    blockSignals(true);
    write();
}

bool DraftStore::setCluster(const QString &key, const DraftsByPath &carried)
{
    const QByteArray hash = QCryptographicHash::hash(key.toUtf8(), QCryptographicHash::Sha256);
    const QString prefix = QString::fromLatin1(hash.toHex().first(16)) + u'-';
    const bool isSame = std::exchange(m_prefix, prefix) == prefix;
    if (!isSame) {
        write();
        m_lock.reset();
        m_drafts.clear();
        m_path = m_folder.filePath(prefix + QUuid::createUuid().toString(QUuid::Id128) + u".json"_s);
    }
    for (const auto &[path, draft] : carried)
        m_drafts.put(path, draft);
    if (isSame)
        return false;
    const QStringList names = m_folder.entryList({prefix + u"*.json"_s}, QDir::Files, QDir::Time);
    for (const QString &name : names)
        takeOver(m_folder.filePath(name));
    return m_drafts.paths().size() > std::ssize(carried);
}

/// Leaves the file to a later window if it has a draft for a resource that already has one.
void DraftStore::takeOver(const QString &path)
{
    QLockFile lock(path + u".lock"_s);
    lock.setStaleLockTime(0); // A lock holds as long as its process lives.
    QFile file(path);
    if (!lock.tryLock(0) || !file.open(QIODevice::ReadOnly))
        return;
    const QJsonObject all = QJsonDocument::fromJson(file.readAll()).object();
    const QStringList keys = all.keys();
    const auto pathOf = [](const QString &key) { return ResourcePath::fromKnownRecordText(key.toLatin1()); };
    if (!std::ranges::all_of(keys, [&](const QString &key) { return pathOf(key) && !m_drafts.contains(*pathOf(key)); }))
        return;
    for (const QString &key : keys) {
        const auto member = [&](const char *name) { return all[key][QLatin1StringView(name)].toString().toUtf8(); };
        m_drafts.put(*pathOf(key),
                     {{member("base"), member("etag")},
                      member("text"),
                      QString::fromUtf8(member("reason")),
                      all[key]["left_out"_L1].toVariant().toStringList()});
    }
    if (!keys.isEmpty() && write())
        file.remove();
}

bool DraftStore::write()
{
    m_timer.stop();
    if (m_path.isEmpty())
        return false;
    if (m_drafts.isEmpty()) {
        QFile::remove(m_path);
        m_lock.reset();
        return true;
    }
    QJsonObject all;
    for (const ResourcePath &path : m_drafts.paths()) {
        const Draft &draft = *m_drafts.find(path);
        all[QString::fromLatin1(path.text())] = QJsonObject{{u"base"_s, QString::fromUtf8(draft.base.text)},
                                                            {u"etag"_s, QString::fromUtf8(draft.base.etag)},
                                                            {u"left_out"_s, QJsonArray::fromStringList(draft.leftOut)},
                                                            {u"reason"_s, draft.reason},
                                                            {u"text"_s, QString::fromUtf8(draft.text)}};
    }
    // Drafts can contain secrets.
    constexpr auto onlyOwner = QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner;
    if (!m_lock && m_folder.mkpath(u"."_s) && QFile::setPermissions(m_folder.path(), onlyOwner))
        m_lock.emplace(m_path + u".lock"_s).tryLock(0);
    const std::optional<QString> error = writePrivateFile(m_path, QJsonDocument(all).toJson());
    if (!std::exchange(m_hasFailed, error.has_value()) && error)
        Q_EMIT failed(m_folder.path() + u": "_s + *error);
    return !error;
}

} // namespace nesoi
