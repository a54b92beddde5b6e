// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/access/issuerkeys.h"
#include "rest/access/jwt.h"

#include <QThread>

#include <atomic>
#include <functional>
#include <memory>
#include <utility>
#include <vector>

namespace nesoi
{

/// What a client with a JWT may do. Each TokenPointer of a request whose token has `trust` points to one.
struct SignIn : Token {
    TokenPointer stored; ///< The token that trusts the JWT.
    SigningKey key; ///< The key that has signed it.
};

/// A JWT whose signature is right, and that at least one token accepts.
struct VerifiedJwt {
    /// The name of each token that it can choose, with the SignIn or the refusal. The first one is the default.
    std::vector<std::pair<QByteArray, Result<TokenPointer, Problem>>> choices;
    qint64 expires = 0; ///< When the first of the choices ends, in microseconds since 1970.
    SigningKey key;
    std::shared_ptr<const TrustedIssuers> issuers; ///< Those among which the choices were found.

    /// name: empty for the default.
    [[nodiscard]] Result<TokenPointer, Problem> choose(const QByteArray &name) const;
};
using SignInResult = Result<std::shared_ptr<const VerifiedJwt>, Problem>;

[[nodiscard]] Problem untrustedIssuer();
/// Returns a space and a sentence for a refusal, or an empty text if there are no names.
[[nodiscard]] QByteArray describeOtherTokens(const QByteArrayList &names);
/// Returns the choices of a JWT whose signature was made with this key, if a token trusts both.
[[nodiscard]] SignInResult signIn(const std::shared_ptr<const TrustedIssuers> &issuers, const Jwt &jwt,
                                  const SigningKey &key, qint64 now);

/// Checks JWTs that a worker has not seen before. It has a thread with a low priority, so that a flood of them delays
/// no other request.
///
/// Threads: any.
class JwtVerifier
{
public:
    using Done = std::function<void(const SignInResult &)>;

    /// keyFile, tokenFiles: for IssuerKeys. now: returns the cluster's time in microseconds since 1970.
    JwtVerifier(TokenIndex &tokens, const QString &keyFile, const IssuerKeys::TokenFiles &tokenFiles,
                std::function<qint64()> now);
    ~JwtVerifier();
    Q_DISABLE_COPY_MOVE(JwtVerifier)

    /// Calls done on the verifier's thread. Returns false instead if too many JWTs are waiting.
    [[nodiscard]] bool verify(const QByteArray &text, Done done);

private:
    /// mayFetch: an unknown key makes it fetch the issuer's keys, and try again.
    void check(const Jwt &jwt, bool mayFetch, const Done &done);

    TokenIndex &m_tokens;
    const std::function<qint64()> m_now;
    std::atomic<int> m_queued{0};
    int m_waitingForKeys = 0;
    std::unique_ptr<IssuerKeys> m_keys; ///< Lives in m_thread.
    QThread m_thread;
};

} // namespace nesoi
