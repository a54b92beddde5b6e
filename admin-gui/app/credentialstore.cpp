// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "app/credentialstore.h"

#include <QFile>
#include <QFileInfo>
#include <QSettings>

#include <qt6keychain/keychain.h>

#include <algorithm>

namespace nesoi
{

using namespace Qt::StringLiterals;

namespace
{

constexpr QLatin1StringView certificatesKey{"certificates"};
constexpr QLatin1StringView providersKey{"providers/"};
constexpr QLatin1StringView withTokenKey{"withToken"}; ///< Connections for which a token is saved.

QString keyOf(const Connection &connection)
{
    return connection.addresses.join(u' ');
}

/// Creates the file if it is missing, so that only the user can read it. Returns whether it has the token now.
bool saveInPrivateFile(const QString &path, const QString &key, const QByteArray &token)
{
    if (QFile file(path); !file.open(QFile::Append) || !file.setPermissions(QFile::ReadOwner | QFile::WriteOwner))
        return false;
    QSettings file(path, QSettings::IniFormat);
    file.setValue(key, token);
    file.sync();
    return file.status() == QSettings::NoError;
}

/// Starts a job of the keyring. It deletes itself, and continues if its window is closed. Jobs run in their order.
void start(QKeychain::Job &job, const QString &key)
{
    job.setKey(key);
    job.start();
}

} // namespace

CredentialStore::CredentialStore(QSettings &settings, QObject *parent)
    : QObject(parent)
    , m_settings(settings)
{
}

CredentialStore &CredentialStore::of(QSettings &settings)
{
    auto *store = settings.findChild<CredentialStore *>();
    return store ? *store : *new CredentialStore(settings, &settings);
}

QString CredentialStore::fileName() const
{
    return QFileInfo(m_settings.fileName()).path() + u"/tokens.ini"_s;
}

QStringList CredentialStore::keys() const
{
    return m_settings.value(withTokenKey).toStringList();
}

bool CredentialStore::hasToken(const Connection &connection) const
{
    return m_inMemory.contains(keyOf(connection)) || keys().contains(keyOf(connection));
}

void CredentialStore::read(const Connection &connection, const std::function<void(const Credentials &)> &callback)
{
    const QString key = keyOf(connection);
    Credentials credentials = m_inMemory.value(key);
    credentials.ca = connection.ca;
    for (const QString &fingerprint : m_settings.value(certificatesKey).toStringList())
        credentials.certificates.insert(QByteArray::fromHex(fingerprint.toLatin1()));
    if (m_inMemory.contains(key) || !keys().contains(key)) {
        callback(credentials);
        return;
    }
    auto *job = new QKeychain::ReadPasswordJob(u"nesoi"_s);
    connect(job, &QKeychain::Job::finished, this, [=, this]() mutable {
        credentials.token = job->error() == QKeychain::NoError
            ? job->textData().toUtf8()
            : QSettings(fileName(), QSettings::IniFormat).value(key).toByteArray();
        if (m_inMemory.contains(key) || !keys().contains(key)) // Another window was faster.
            return read(connection, callback);
        if (const auto login = OpenIdLogin::restore(credentials.token)) {
            saveRenewals(key, login);
            return read(connection, callback);
        }
        callback(credentials);
    });
    start(*job, key);
}

void CredentialStore::setToken(const Connection &connection, const Credentials &credentials, bool isRemembered)
{
    const QString key = keyOf(connection);
    remove(key); // The previous token may be in another place.
    if (credentials.login)
        setProvider(connection, credentials.login->provider());
    if (!isRemembered) {
        m_inMemory.insert(key, credentials);
        return;
    }
    m_settings.setValue(withTokenKey, keys() << key);
    save(key, credentials.login ? credentials.login->save() : credentials.token);
    if (credentials.login)
        saveRenewals(key, credentials.login);
}

OpenIdProvider CredentialStore::lastProvider(const Connection &connection) const
{
    return OpenIdProvider::fromList(m_settings.value(providersKey + keyOf(connection)).toStringList());
}

void CredentialStore::setProvider(const Connection &connection, const OpenIdProvider &provider)
{
    m_settings.setValue(providersKey + keyOf(connection), provider.toList());
}

void CredentialStore::saveRenewals(const QString &key, const std::shared_ptr<OpenIdLogin> &login)
{
    m_inMemory.insert(key, {.login = login});
    connect(login.get(), &OpenIdLogin::tokenReceived, this, [this, key, renewed = login.get()] {
        if (m_inMemory.value(key).login.get() == renewed && keys().contains(key))
            save(key, renewed->save());
    });
}

void CredentialStore::save(const QString &key, const QByteArray &token)
{
    // The user knows already that there is no keyring.
    if (QSettings(fileName(), QSettings::IniFormat).contains(key) && saveInPrivateFile(fileName(), key, token))
        return;
    auto *job = new QKeychain::WritePasswordJob(u"nesoi"_s);
    job->setTextData(QString::fromUtf8(token));
    connect(job, &QKeychain::Job::finished, this, [=, this] {
        if (job->error() == QKeychain::NoError || !keys().contains(key)) // The user may have signed out meanwhile.
            return;
        //: %1 is the name of a file.
        Q_EMIT warned((saveInPrivateFile(fileName(), key, token)
                           ? tr("No keyring is available, so the token was saved as plain text in %1.")
                           : tr("The token was not saved: no keyring is available, and %1 can’t be written."))
                          .arg(fileName()));
    });
    start(*job, key);
}

void CredentialStore::removeToken(const Connection &connection)
{
    remove(keyOf(connection));
}

void CredentialStore::removeTokensExcept(const QList<Connection> &kept)
{
    for (const QString &key : keys() + m_inMemory.keys()) {
        if (std::ranges::find(kept, key, keyOf) == kept.end())
            remove(key);
    }
}

void CredentialStore::remove(const QString &key)
{
    m_inMemory.remove(key);
    QStringList others = keys();
    if (others.removeAll(key) == 0)
        return;
    m_settings.setValue(withTokenKey, others);
    QSettings file(fileName(), QSettings::IniFormat);
    const bool isInFile = file.contains(key);
    if (isInFile)
        file.remove(key);
    file.sync();
    if (isInFile && file.status() != QSettings::NoError)
        Q_EMIT warned(tr("The token could not be deleted from %1. Delete it there.").arg(fileName()));
    auto *job = new QKeychain::DeletePasswordJob(u"nesoi"_s);
    connect(job, &QKeychain::Job::finished, this, [=, this] {
        if (!isInFile && job->error() != QKeychain::NoError && job->error() != QKeychain::EntryNotFound)
            //: %1: the name of an entry in the keyring.
            Q_EMIT warned(tr("The keyring did not delete the token. Delete the entry “%1” there.").arg(key));
    });
    start(*job, key);
}

void CredentialStore::acceptCertificate(const QByteArray &fingerprint)
{
    QStringList known = m_settings.value(certificatesKey).toStringList();
    m_settings.setValue(certificatesKey, known << QString::fromLatin1(fingerprint.toHex()));
}

} // namespace nesoi
