// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/access/jwtverifier.h"

#include <sys/resource.h>

#include <algorithm>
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

Problem refuseIssuer(const TrustedIssuers &issuers, const QString &issuer)
{
    const QString similar = issuer.endsWith(u'/') ? issuer.chopped(1) : QString(issuer + u'/');
    Problem problem = untrustedIssuer();
    if (std::ranges::any_of(issuers.byName,
                            [&](const TokenPointer &one) { return one->trust.value().issuer == similar; }))
        problem.detail += " The issuer of one token differs only in the final slash, which must match, too.";
    return problem;
}

/// tokens: from TrustedIssuers::findTokens(). The first one trusts the key.
SignInResult makeSignIn(const std::shared_ptr<const TrustedIssuers> &issuers, std::vector<TokenPointer> tokens,
                        const Jwt &jwt, const SigningKey &key, qint64 now)
{
    std::erase_if(tokens, [&](const TokenPointer &one) { return !issuers->keysOf(one->trust.value()).contains(key); });
    std::vector<Result<Token, Problem>> results;
    QByteArrayList accepted;
    for (const TokenPointer &stored : tokens) {
        if (results.emplace_back(jwt.signInAs(*stored, now)))
            accepted.append(stored->name);
    }
    if (accepted.isEmpty())
        return results.front().error();

    VerifiedJwt verified{{}, Token().expires, key, issuers};
    for (size_t i = 0; i < tokens.size(); ++i) {
        const TokenPointer &stored = tokens[i];
        Result<Token, Problem> &token = results[i];
        verified.expires = std::min(verified.expires, token ? token->expires : stored->expires);
        if (!token) {
            verified.choices.emplace_back(stored->name,
                                          refusedJwt(token.error().detail + describeOtherTokens(accepted)));
            continue;
        }
        token->otherTokens = accepted;
        token->otherTokens.removeOne(stored->name);
        const TokenPointer signedIn = std::make_shared<const SignIn>(SignIn{*std::move(token), stored, key});
        verified.choices.emplace_back(stored->name, signedIn);
    }
    return std::make_shared<const VerifiedJwt>(std::move(verified));
}

} // namespace

Problem untrustedIssuer()
{
    return refusedJwt("No token trusts the issuer of this JWT: ask an administrator for a token with `trust`.");
}

QByteArray describeOtherTokens(const QByteArrayList &names)
{
    if (names.isEmpty())
        return {};
    return " Your JWT can use the token \"" + names.join("\" or \"")
        + "\" instead: choose it with --token-name, or with the header Nesoi-Token-Name.";
}

Result<TokenPointer, Problem> VerifiedJwt::choose(const QByteArray &name) const
{
    QByteArrayList others;
    for (const auto &[ownName, result] : choices) {
        if (name.isEmpty() || name == ownName)
            return result;
        if (result)
            others.append(ownName);
    }
    return refusedJwt("The JWT cannot use the token that you have chosen." + describeOtherTokens(others));
}

SignInResult signIn(const std::shared_ptr<const TrustedIssuers> &issuers, const Jwt &jwt, const SigningKey &key,
                    qint64 now)
{
    const std::vector<TokenPointer> tokens = issuers->findTokens(jwt, now);
    if (tokens.empty())
        return untrustedIssuer();
    if (!issuers->keysOf(tokens.front()->trust.value()).contains(key))
        return wrongSignature();
    return makeSignIn(issuers, tokens, jwt, key, now);
}

JwtVerifier::JwtVerifier(TokenIndex &tokens, const QString &keyFile, const IssuerKeys::TokenFiles &tokenFiles,
                         std::function<qint64()> now)
    : m_tokens(tokens)
    , m_now(std::move(now))
    , m_keys(std::make_unique<IssuerKeys>(tokens, keyFile, tokenFiles))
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
    const std::vector<TokenPointer> tokens = issuers->findTokens(jwt, m_now());
    if (tokens.empty())
        return done(refuseIssuer(*issuers, jwt.issuer()));
    const Trust &trust = tokens.front()->trust.value();
    const SigningKeys keys = issuers->keysOf(trust);
    if (const auto key = jwt.findSigningKey(keys))
        return done(makeSignIn(issuers, tokens, jwt, *key, m_now()));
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
