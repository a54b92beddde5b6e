// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/token.h"

#include <QByteArray>
#include <QJsonObject>

#include <optional>

namespace nesoi
{

/// A signed JSON Web Token (RFC 7519). Its claims prove nothing until findSigningKey() has found a key.
class Jwt
{
public:
    static constexpr qsizetype maxSize = 16 * 1024;

    /// Returns whether a credential is meant as a JWT. No secret of a token begins like a JSON object in Base64.
    [[nodiscard]] static bool isOne(QByteArrayView text) { return text.startsWith('e') && text.contains('.'); }
    /// Refuses all algorithms but the asymmetric ones (RFC 8725). Ignores keys and addresses in the header.
    [[nodiscard]] static Result<Jwt, Problem> parse(const QByteArray &text);

    [[nodiscard]] const QJsonObject &claims() const { return m_claims; }
    [[nodiscard]] QString issuer() const;

    /// Returns the key that has made the signature. This takes up to a millisecond for each key that is tried.
    [[nodiscard]] std::optional<SigningKey> findSigningKey(const SigningKeys &keys) const;
    /// Returns whether the header names one of these keys.
    [[nodiscard]] bool namesKeyIn(const SigningKeys &keys) const;

    /// Returns the token with the subject, the rules and the expiry of this JWT, or why the token does not trust it.
    /// now: in microseconds since 1970.
    [[nodiscard]] Result<Token, Problem> signInAs(Token token, qint64 now) const;

private:
    QByteArrayList m_parts; ///< The header, the payload and the signature, in Base64.
    QString m_algorithm;
    QString m_keyId;
    QJsonObject m_claims;
};

/// Returns the 401 Problem of a JWT.
[[nodiscard]] Problem refusedJwt(const QByteArray &detail);

} // namespace nesoi
