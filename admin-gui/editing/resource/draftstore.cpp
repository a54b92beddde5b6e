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
#include <QRegularExpression>
#include <QUuid>

#include <algorithm>
#include <chrono>
#include <utility>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr QLatin1StringView unconfirmedPrefix{"unconfirmed:"}; // Before a path, in the keys of a file

/// Empties the strings that nodes never show again, even in invalid JSON. Nodes refuse the result, so the editor asks
/// for them.
QString withoutCredentials(QString text)
{
    static const QRegularExpression member(
        uR"re(("(?:secret|(?:nesoi_)?authorization)"\s*:\s*")(?:[^"\\\n]|\\.)*+)re"_s,
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression chatAddress(uR"re(("\s*[a-z]+\+)https?:[/\\]+[^"/\n]*/[^"\n]+)re"_s,
                                                QRegularExpression::CaseInsensitiveOption);
    return text.replace(member, u"\\1"_s).replace(chatAddress, u"\\1"_s);
}

QJsonObject draftToJson(const ResourcePath &path, const Draft &draft)
{
    const bool hasCredentials = isHookKind(path.kind()) || path.kind() == ResourceKind::Token;
    const auto textOf = [hasCredentials](const QByteArray &text) {
        return hasCredentials ? withoutCredentials(QString::fromUtf8(text)) : QString::fromUtf8(text);
    };
    return {{u"base"_s, textOf(draft.base.text)},
            {u"etag"_s, QString::fromUtf8(draft.base.etag)},
            {u"held_for"_s, draft.held.label},
            {u"held_text"_s, QString::fromUtf8(draft.held.text)},
            {u"left_out"_s, QJsonArray::fromStringList(hasCredentials ? QStringList() : draft.leftOut)},
            {u"reason"_s, draft.reason},
            {u"saved_etag"_s, QString::fromUtf8(draft.savedEtag)},
            {u"text"_s, textOf(draft.text)}};
}

Draft draftFromJson(const QJsonValue &object)
{
    const auto bytes = [&object](QLatin1StringView name) { return object[name].toString().toUtf8(); };
    return {.base = {bytes("base"_L1), bytes("etag"_L1)},
            .text = bytes("text"_L1),
            .reason = object["reason"_L1].toString(),
            .leftOut = object["left_out"_L1].toVariant().toStringList(),
            .held = {object["held_for"_L1].toString(), bytes("held_text"_L1)},
            .savedEtag = bytes("saved_etag"_L1)};
}

std::optional<ResourcePath> pathOfDraftKey(const QString &key)
{
    const qsizetype begin = key.startsWith(unconfirmedPrefix) ? unconfirmedPrefix.size() : 0;
    return ResourcePath::fromKnownRecordText(key.sliced(begin).toLatin1());
}

} // namespace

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
        for (const ResourcePath &path : m_drafts.unconfirmed().keys())
            m_drafts.removeUnconfirmed(path);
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
    const auto isFree = [this](const QString &key) {
        const std::optional<ResourcePath> resource = pathOfDraftKey(key);
        return resource
            && !(key.startsWith(unconfirmedPrefix) ? m_drafts.unconfirmed().contains(*resource)
                                                   : m_drafts.contains(*resource));
    };
    if (!std::ranges::all_of(keys, isFree))
        return;
    for (const QString &key : keys) {
        if (key.startsWith(unconfirmedPrefix))
            m_drafts.addUnconfirmed(*pathOfDraftKey(key), draftFromJson(all[key]));
        else
            m_drafts.put(*pathOfDraftKey(key), draftFromJson(all[key]));
    }
    if (!keys.isEmpty() && write())
        file.remove();
}

bool DraftStore::write()
{
    m_timer.stop();
    if (m_path.isEmpty())
        return false;
    if (m_drafts.isEmpty() && m_drafts.unconfirmed().isEmpty()) {
        QFile::remove(m_path);
        m_lock.reset();
        return true;
    }
    QJsonObject all;
    for (const ResourcePath &path : m_drafts.paths())
        all[QString::fromLatin1(path.text())] = draftToJson(path, *m_drafts.find(path));
    for (const auto &[path, save] : m_drafts.unconfirmed().asKeyValueRange())
        all[unconfirmedPrefix + QString::fromLatin1(path.text())] = draftToJson(path, save);
    // A configuration can contain passwords.
    constexpr auto onlyOwner = QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner;
    if (!m_lock && m_folder.mkpath(u"."_s) && QFile::setPermissions(m_folder.path(), onlyOwner))
        m_lock.emplace(m_path + u".lock"_s).tryLock(0);
    const std::optional<QString> error = writePrivateFile(m_path, QJsonDocument(all).toJson());
    if (!std::exchange(m_hasFailed, error.has_value()) && error)
        Q_EMIT failed(m_folder.path() + u": "_s + *error);
    return !error;
}

} // namespace nesoi
