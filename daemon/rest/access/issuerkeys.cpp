// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/access/issuerkeys.h"

#include "access/trustanchors.h"
#include "common/api/signin/loginflow.h"
#include "http/boundedrequest.h"
#include "http/textfile.h"
#include "logging.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QNetworkAccessManager>
#include <QNetworkProxy>
#include <QNetworkReply>
#include <QSaveFile>
#include <QSslConfiguration>
#include <QTimer>

#include <algorithm>
#include <chrono>
#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr auto keyRefreshInterval = std::chrono::minutes(5);
constexpr auto keyFetchPause = std::chrono::seconds(10);
constexpr auto issuerTimeout = std::chrono::seconds(5); ///< For each of the two documents.
constexpr qint64 maxIssuerDocumentBytes = 256 * 1024;

bool wantsBearerToken(const QNetworkReply &reply)
{
    const int status = reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    return status == 401 || status == 403;
}

Result<QByteArray, QString> readBearerToken(const QString &file)
{
    const QString place = u"the --issuer-token-file "_s + file;
    if (isReadableOnlyOnce(file))
        return QString(place + u" must be a regular file"_s);
    const auto text = readTextFile(file);
    if (!text)
        return QString(place + u" cannot be read: "_s + text.error());
    QByteArray token = text->trimmed();
    const bool isWord = std::ranges::all_of(token, [](char c) { return c > ' ' && c <= '~'; });
    if (token.isEmpty() || !isWord || size_t(token.size()) > maxTokenBytes)
        return QString(place + u" must contain only a token of at most 16 KiB"_s);
    return token;
}

QString describeIssuerProxy(const QUrl &url)
{
    const QNetworkProxy proxy = QNetworkProxyFactory::proxyForQuery(QNetworkProxyQuery(url)).value(0);
    return proxy.hostName().isEmpty() ? QString() : u" (through the proxy %1; see no_proxy)"_s.arg(proxy.hostName());
}

/// Returns why a reply has no document, or an empty text.
QString failureOfIssuer(const QNetworkReply &reply)
{
    const int status = reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    if (isOutOfBounds(reply))
        return u"it took more than 5 s, or has more than 256 KiB"_s;
    if (wantsBearerToken(reply))
        return u"the status is %1, so the node needs a valid --issuer-token-file for this issuer"_s.arg(status);
    if (status != 0 && status != 200)
        return u"the status is %1"_s.arg(status);
    return reply.error() == QNetworkReply::NoError ? QString() : reply.errorString();
}

QJsonArray printSigningKeys(const SigningKeys &keys)
{
    QJsonArray array;
    for (const SigningKey &key : keys) {
        QJsonObject jwk = QJsonDocument::fromJson(key.jwk).object();
        jwk["kid"_L1] = key.id;
        jwk["alg"_L1] = key.algorithm;
        array.append(jwk);
    }
    return array;
}

} // namespace

IssuerKeys::IssuerKeys(TokenIndex &tokens, QString file, TokenFiles tokenFiles)
    : m_tokens(tokens)
    , m_file(std::move(file))
    , m_tokenFiles(std::move(tokenFiles))
    , m_timer(new QTimer(this))
{
    m_timer->setInterval(keyFetchPause);
    connect(m_timer, &QTimer::timeout, this, &IssuerKeys::update);
    QFile stored(m_file);
    const QJsonArray sets
        = stored.open(QFile::ReadOnly) ? QJsonDocument::fromJson(stored.readAll()).array() : QJsonArray();
    for (const QJsonValue set : sets)
        m_keys[{set["issuer"_L1].toString(), set["ca"_L1].toString().toUtf8()}] = parseSigningKeys(set.toObject());
    m_tokens.setFetchedKeys(m_keys);
}

void IssuerKeys::update()
{
    const std::set<KeySource> sources = m_tokens.snapshot()->issuers->sources();
    std::erase_if(m_attempts, [&](const auto &one) { return !sources.contains(one.first) && !one.second.isRunning; });
    // An issuer that is trusted again later may have withdrawn its keys.
    if (std::erase_if(m_keys, [&](const auto &one) { return !sources.contains(one.first); }) > 0)
        store();
    for (const KeySource &source : sources) {
        if (const Attempt &attempt = m_attempts[source]; !attempt.isRunning && attempt.next.hasExpired())
            fetch(source);
    }
    if (sources.empty())
        m_timer->stop();
    else
        m_timer->start();
}

void IssuerKeys::refresh(const KeySource &source, std::function<void()> done)
{
    Attempt &attempt = m_attempts[source];
    if (!attempt.isRunning && !attempt.pause.hasExpired())
        return done();
    attempt.waiting.push_back(std::move(done));
    if (!attempt.isRunning)
        fetch(source);
}

void IssuerKeys::fetch(const KeySource &source)
{
    m_attempts[source].isRunning = true;
    const QString &issuer = source.first;
    const QString discovery = issuer.chopped(issuer.endsWith(u'/') ? 1 : 0) + u"/.well-known/openid-configuration"_s;
    get(source, discovery, [this, source](const QJsonObject &document) {
        const QString url = document["jwks_uri"_L1].toString();
        if (const QString name = document["issuer"_L1].toString(); name != source.first)
            return finish(source,
                          u"its discovery document names another issuer, \"%1\""_s.arg(
                              QString::fromLatin1(QUrl::toPercentEncoding(name.left(200), ":/{}"))));
        if (!isHttpsUrl(url))
            return finish(source, u"its discovery document has no `jwks_uri` with https"_s);
        get(source, url, [this, source](const QJsonObject &set) {
            if (!set["keys"_L1].isArray())
                return finish(source, u"its `jwks_uri` does not lead to a JWK set"_s);
            finish(source, parseSigningKeys(set));
        });
    });
}

void IssuerKeys::get(const KeySource &source, const QString &url, std::function<void(const QJsonObject &)> then,
                     const QByteArray &bearer)
{
    auto *network = new QNetworkAccessManager(this); // Its own, because a connection depends on the trusted CA.
    QNetworkRequest request = plainRequest(QUrl(url), source.second);
    if (!bearer.isEmpty())
        request.setRawHeader("Authorization", "Bearer " + bearer);
    QNetworkReply *reply = network->get(request);
    boundReply(reply, issuerTimeout, maxIssuerDocumentBytes);
    connect(reply, &QNetworkReply::sslErrors, reply, [reply, ca = source.second](const QList<QSslError> &errors) {
        reply->ignoreSslErrors(
            excusedSslErrors(errors, reply->sslConfiguration().peerCertificate(), parseTrustAnchors(ca)));
    });
    connect(reply, &QNetworkReply::finished, this, [this, source, url, bearer, network, reply, then = std::move(then)] {
        network->deleteLater();
        // Only a server that asks gets the token. The keys may be in a public store, which should not see it.
        if (wantsBearerToken(*reply) && bearer.isEmpty() && m_tokenFiles.contains(source.first)) {
            const auto token = readBearerToken(m_tokenFiles[source.first]);
            return token ? get(source, url, then, *token) : finish(source, token.error());
        }
        if (const QString failure = failureOfIssuer(*reply); !failure.isEmpty())
            return finish(source, url.left(200) + describeIssuerProxy(reply->url()) + u": "_s + failure);
        then(QJsonDocument::fromJson(reply->readAll()).object());
    });
}

void IssuerKeys::finish(const KeySource &source, const Result<SigningKeys, QString> &keys)
{
    const Attempt ended
        = std::exchange(m_attempts[source],
                        {.hasFailed = !keys,
                         .pause = QDeadlineTimer(keyFetchPause),
                         .next = keys ? QDeadlineTimer(keyRefreshInterval) : QDeadlineTimer(keyFetchPause)});
    if (!keys && !ended.hasFailed)
        qCWarning(lcAccess,
                  "Cannot fetch the keys of the issuer %ls: %ls. Known keys stay valid. Check the issuer, or give the "
                  "token's `trust` the right `ca` or the `keys`.",
                  qUtf16Printable(source.first), qUtf16Printable(keys.error()));
    const bool isFirst = m_keys.try_emplace(source).second;
    if (!keys && isFirst)
        m_tokens.setFetchedKeys(m_keys);
    if (keys && (std::exchange(m_keys[source], *keys) != *keys || ended.hasFailed || isFirst)) {
        qCInfo(lcAccess, "The issuer %ls has %d RSA or EC keys.", qUtf16Printable(source.first), int(keys->size()));
        store();
    }
    for (const auto &done : ended.waiting)
        done();
}

void IssuerKeys::store()
{
    m_tokens.setFetchedKeys(m_keys);
    QJsonArray sets;
    for (const auto &[source, keys] : m_keys) {
        sets.append(QJsonObject{{u"issuer"_s, source.first},
                                {u"ca"_s, QString::fromUtf8(source.second)},
                                {u"keys"_s, printSigningKeys(keys)}});
    }
    QSaveFile file(m_file);
    if (file.open(QFile::WriteOnly) && file.write(QJsonDocument(sets).toJson()) >= 0 && file.commit())
        return;
    qCWarning(lcAccess, "Cannot write %ls: %ls. After a restart, JWTs work only once their issuer responds.",
              qUtf16Printable(m_file), qUtf16Printable(file.errorString()));
    QFile::remove(m_file); // It may have keys that were withdrawn.
}

} // namespace nesoi
