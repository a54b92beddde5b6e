// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "rest/access/authenticator.h"

#include "rest/consul/consulquery.h"

#include <algorithm>
#include <limits>
#include <utility>

#include <sodium.h>

namespace nesoi
{

namespace
{

Problem unknownToken()
{
    return {401, "unknown-token", "This token is unknown or has expired: ask an administrator for another one."};
}

/// Returns the token in the value of Authorization: "Bearer TOKEN", or "Basic …" with the token as the password.
QByteArray secretOf(QByteArrayView authorization)
{
    const qsizetype space = std::max<qsizetype>(authorization.indexOf(' '), 0);
    const QByteArrayView scheme = authorization.first(space);
    QByteArray credentials = authorization.sliced(space).trimmed().toByteArray();
    if (scheme.compare("Bearer", Qt::CaseInsensitive) == 0)
        return credentials;
    if (scheme.compare("Basic", Qt::CaseInsensitive) != 0)
        return {};
    const QByteArray pair = QByteArray::fromBase64(credentials);
    return pair.sliced(pair.indexOf(':') + 1);
}

} // namespace

QByteArray authorizationOf(const Request &request)
{
    if (isConsulPath(request.target.path)) {
        for (const auto &secret : {request.target.value("token"), request.field("X-Consul-Token")}) {
            if (secret && !secret->isEmpty())
                return "Bearer " + *secret;
        }
    }
    return request.head.authorization.toByteArray();
}

Problem missingToken()
{
    return {401, "no-token", "This request needs a token: send it as \"Authorization: Bearer TOKEN\"."};
}

Authenticator::Authenticator(const NodeContext &node)
    : m_node(node)
    , m_tokens(node.tokens.snapshot())
{
}

Result<TokenPointer, Problem> Authenticator::findToken(const Request &request, const QByteArray &authorization)
{
    update();
    if (authorization.isEmpty()) {
        if (isValid(m_tokens->anonymous.get()))
            return m_tokens->anonymous;
        return missingToken();
    }
    // The time of this comparison does not depend on the content, so a token cannot be guessed byte by byte.
    const bool isSame = authorization.size() == m_lastAuthorization.size()
        && sodium_memcmp(authorization.data(), m_lastAuthorization.constData(),
                         static_cast<size_t>(m_lastAuthorization.size()))
            == 0;
    if (!isSame) {
        if (const SignInCache::Entry *entry = findSignIn(authorization))
            return entry->jwt->choose(request.field("Nesoi-Token-Name").value_or(QByteArray()));
        const QByteArray secret = secretOf(authorization);
        if (Jwt::isOne(secret))
            return whyNotSignedIn(authorization);
        TokenPointer token = m_tokens->byHash.value(hashOf(secret));
        if (!token)
            return unknownToken();
        m_lastAuthorization = authorization;
        m_lastToken = std::move(token);
    }
    if (isValid(m_lastToken.get()))
        return m_lastToken;
    Problem expired = unknownToken();
    expired.subtype = "token-expired";
    return expired;
}

QByteArray Authenticator::findName(const QByteArray &authorization) const
{
    const QByteArray hash = hashOf(secretOf(authorization));
    const TokenPointer token = m_tokens->byHash.value(hash);
    return token ? token->name : m_tokens->formerNames.value(hash);
}

bool Authenticator::isCurrent(const TokenPointer &token)
{
    if (!token)
        return true;
    update();
    if (token->trust) {
        const auto &signIn = static_cast<const SignIn &>(*token); // NOLINT(*-static-cast-downcast): See SignIn.
        const TrustedIssuers &issuers = *m_tokens->issuers;
        return isValid(&signIn) && issuers.byName.value(token->name) == signIn.stored
            && issuers.keysOf(*token->trust).contains(signIn.key);
    }
    const TokenPointer known
        = token->name == anonymousToken ? m_tokens->anonymous : m_tokens->byHash.value(token->hash);
    return isValid(known.get()) && (known == token || known->rules == token->rules);
}

bool Authenticator::mayHaveNewJwt(const RequestHead &head)
{
    update();
    if (m_tokens->issuers->byName.isEmpty())
        return false;
    constexpr qsizetype maxSecretAuthorization = 60; // "Bearer nesoi_…"
    return isConsulPath(head.target)
        || (head.authorization.size() > maxSecretAuthorization && !findSignIn(head.authorization));
}

bool Authenticator::verify(const Request &request, std::function<void()> resume)
{
    const QByteArray authorization = authorizationOf(request);
    const QByteArray secret = secretOf(authorization);
    if (!Jwt::isOne(secret) || findSignIn(authorization))
        return false;
    auto done
        = [this, mailbox = request.mailbox, authorization, resume = std::move(resume)](const SignInResult &result) {
              mailbox->post([this, authorization, resume, result] {
                  if (result)
                      m_signIns.insert({authorization, *result}, m_node.liveness.now(),
                                       m_node.writer.memory().limit / std::ssize(m_node.workers));
                  else
                      m_refusedJwt.emplace(authorization, result.error());
                  resume();
                  m_refusedJwt.reset();
              });
          };
    return m_node.jwts->verify(secret, std::move(done));
}

/// Returns null unless this is a JWT that has been verified and is still valid.
const SignInCache::Entry *Authenticator::findSignIn(QByteArrayView authorization)
{
    SignInCache::Entry *entry = m_signIns.find(authorization);
    if (!entry || (entry->jwt->issuers == m_tokens->issuers && entry->jwt->expires > m_node.liveness.now()))
        return entry;
    const auto result
        = signIn(m_tokens->issuers, *Jwt::parse(secretOf(authorization)), entry->jwt->key, m_node.liveness.now());
    if (!result) {
        m_signIns.remove(authorization);
        return nullptr;
    }
    entry->jwt = *result;
    return entry;
}

Problem Authenticator::whyNotSignedIn(const QByteArray &authorization) const
{
    if (m_refusedJwt && m_refusedJwt->first == authorization)
        return m_refusedJwt->second;
    if (m_tokens->issuers->byName.isEmpty())
        return untrustedIssuer();
    return {503, "overloaded", "This node could not check the JWT in time: try again in a second."};
}

/// Returns whether there is a token and it has not expired.
bool Authenticator::isValid(const Token *token) const
{
    constexpr qint64 never = std::numeric_limits<qint64>::max();
    return token && (token->expires == never || token->expires > m_node.liveness.now());
}

void Authenticator::update()
{
    const quint64 revision = m_node.tokens.revision();
    if (revision == m_revision)
        return;
    m_tokens = m_node.tokens.snapshot();
    m_revision = revision;
    m_lastAuthorization.clear();
    m_lastToken.reset();
}

} // namespace nesoi
