// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/access/jwtverifier.h"

#include <sys/resource.h>

#include <utility>

using namespace Qt::StringLiterals;

namespace nesoi
{

namespace
{

constexpr int maxQueuedJwts = 2000;
constexpr int maxJwtsWaitingForKeys = 2000;
constexpr int verifierPriority = 5; ///< A nice value.

Problem wrongSignature()
{
    return refusedJwt("The signature of the JWT fits no key of its issuer: get a new JWT.");
}

Problem missingIssuerKeys()
{
    return {503, "issuer-keys",
            "This node has no keys of the JWT's issuer: try again or ask another node. If this lasts, the node's log "
            "says why."};
}

SignInResult makeSignIn(const std::shared_ptr<const TrustedIssuers> &issuers, const TokenPointer &stored,
                        const Jwt &jwt, const SigningKey &key, qint64 now)
{
    auto token = jwt.signInAs(*stored, now);
    if (!token)
        return token.error();
    return std::make_shared<const SignIn>(SignIn{*std::move(token), stored, key, issuers});
}

} // namespace

Problem untrustedIssuer()
{
    return refusedJwt("No token trusts the issuer of this JWT: ask an administrator for a token with `trust`.");
}

SignInResult signIn(const std::shared_ptr<const TrustedIssuers> &issuers, const Jwt &jwt, const SigningKey &key,
                    qint64 now)
{
    const TokenPointer stored = issuers->findToken(jwt, now);
    if (!stored)
        return untrustedIssuer();
    if (!issuers->keysOf(stored->trust.value()).contains(key))
        return wrongSignature();
    return makeSignIn(issuers, stored, jwt, key, now);
}

JwtVerifier::JwtVerifier(TokenIndex &tokens, const QString &keyFile, std::function<qint64()> now)
    : m_tokens(tokens)
    , m_now(std::move(now))
    , m_keys(std::make_unique<IssuerKeys>(tokens, keyFile))
{
    IssuerKeys *keys = m_keys.get();
    m_thread.setObjectName(u"jwt"_s);
    keys->moveToThread(&m_thread);
    QObject::connect(&m_thread, &QThread::started, keys, [keys] {
        setpriority(PRIO_PROCESS, 0, verifierPriority);
        keys->update();
    });
    QObject::connect(
        &m_thread, &QThread::finished, &m_thread, [this] { m_keys.reset(); }, Qt::DirectConnection);
    tokens.setTrustListener([keys] { QMetaObject::invokeMethod(keys, &IssuerKeys::update, Qt::QueuedConnection); });
    m_thread.start();
}

JwtVerifier::~JwtVerifier()
{
    m_tokens.setTrustListener({});
    m_thread.quit();
    m_thread.wait();
}

bool JwtVerifier::verify(const QByteArray &text, Done done)
{
    if (m_queued >= maxQueuedJwts)
        return false;
    ++m_queued;
    const auto task = [this, text, done = std::move(done)] {
        --m_queued;
        if (const auto jwt = Jwt::parse(text))
            check(*jwt, true, done);
        else
            done(jwt.error());
    };
    return QMetaObject::invokeMethod(m_keys.get(), task, Qt::QueuedConnection);
}

void JwtVerifier::check(const Jwt &jwt, bool mayFetch, const Done &done)
{
    const auto issuers = m_tokens.snapshot()->issuers;
    const TokenPointer token = issuers->findToken(jwt, m_now());
    if (!token)
        return done(untrustedIssuer());
    const Trust &trust = token->trust.value();
    const SigningKeys keys = issuers->keysOf(trust);
    if (const auto key = jwt.findSigningKey(keys))
        return done(makeSignIn(issuers, token, jwt, *key, m_now()));
    if (!trust.keys.isEmpty() || jwt.namesKeyIn(keys))
        return done(wrongSignature());
    if (!mayFetch)
        return done(keys.isEmpty() ? missingIssuerKeys() : wrongSignature());
    if (m_waitingForKeys >= maxJwtsWaitingForKeys)
        return done(missingIssuerKeys());
    ++m_waitingForKeys;
    m_keys->refresh({trust.issuer, trust.ca}, [this, jwt, done] {
        --m_waitingForKeys;
        check(jwt, false, done);
    });
}

} // namespace nesoi
