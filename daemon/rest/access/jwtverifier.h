// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "rest/access/issuerkeys.h"
#include "rest/access/jwt.h"

#include <QThread>

#include <atomic>
#include <functional>
#include <memory>

namespace nesoi
{

/// What a client with a JWT may do. Each TokenPointer of a request whose token has `trust` points to one.
struct SignIn : Token {
    TokenPointer stored; ///< The token that trusts the JWT.
    SigningKey key; ///< The key that has signed it.
    std::shared_ptr<const TrustedIssuers> issuers; ///< Those among which `stored` was chosen.
};
using SignInResult = Result<std::shared_ptr<const SignIn>, Problem>;

[[nodiscard]] Problem untrustedIssuer();
/// Returns the sign-in of a JWT whose signature was made with this key, if a token trusts both.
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

    /// keyFile: for IssuerKeys. now: returns the cluster's time in microseconds since 1970.
    JwtVerifier(TokenIndex &tokens, const QString &keyFile, std::function<qint64()> now);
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
