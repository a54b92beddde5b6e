// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "http/requesthandler.h"
#include "rest/access/signincache.h"
#include "rest/nodecontext.h"

#include <functional>
#include <memory>
#include <optional>
#include <utility>

namespace nesoi
{

/// Returns the value of Authorization. Consul's clients have two more ways, which take precedence as in Consul.
[[nodiscard]] QByteArray authorizationOf(const Request &request);
[[nodiscard]] Problem missingToken();

/// Finds the token of a request, by its secret or its JWT.
///
/// Threads: each needs its own instance.
class Authenticator
{
public:
    explicit Authenticator(const NodeContext &node);

    /// authorization: from authorizationOf(). If it is empty, the token is `anonymous`.
    [[nodiscard]] Result<TokenPointer, Problem> findToken(const Request &request, const QByteArray &authorization);
    /// Returns the name of the token whose secret this is or has been since the node's start, or an empty text.
    [[nodiscard]] QByteArray findName(const QByteArray &authorization) const;
    /// Returns whether a token is still valid and has the same rules as before.
    [[nodiscard]] bool isCurrent(const TokenPointer &token);

    /// Returns whether a request may need verify(). This is quick.
    [[nodiscard]] bool mayHaveNewJwt(const RequestHead &head);
    /// Has the JwtVerifier check the JWT of a request if it is new, and returns whether it does. Then findToken() knows
    /// the result while resume is called.
    [[nodiscard]] bool verify(const Request &request, std::function<void()> resume);

private:
    [[nodiscard]] const SignInCache::Entry *findSignIn(QByteArrayView authorization);
    [[nodiscard]] Problem whyNotSignedIn(const QByteArray &authorization) const;
    [[nodiscard]] bool isValid(const Token *token) const;
    void update();

    const NodeContext &m_node;
    std::shared_ptr<const TokenIndex::Snapshot> m_tokens;
    quint64 m_revision = 0; ///< TokenIndex::revision() of m_tokens.
    /// The last Authorization with a known secret, and its token. Many clients send the same one again and again, so
    /// this saves most hashes.
    QByteArray m_lastAuthorization;
    TokenPointer m_lastToken;
    SignInCache m_signIns;
    std::optional<std::pair<QByteArray, Problem>>
        m_refusedJwt; ///< The Authorization of the request that is being resumed.
};

} // namespace nesoi
