// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/document.h"
#include "resource/person.h"
#include "resource/rules.h"
#include "resource/trust.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QByteArrayView>

#include <limits>
#include <optional>

namespace nesoi
{

/// Name of the token whose rules hold for requests without a token. It has no secret.
inline constexpr QByteArrayView anonymousToken("anonymous");

/// A token as it is stored: /tokens/NAME.
struct Token {
    QByteArray name;
    AccessRules rules;
    qint64 expires = std::numeric_limits<qint64>::max(); ///< In microseconds since 1970.
    QByteArray hash{}; ///< hashOf() its secret; empty for `anonymous`, and if it is revoked.
    bool isRevoked = false; ///< It has no secret any more.
    qint64 quota = 0; ///< In bytes of stored data; 0: no limit.
    std::optional<Trust> trust{}; ///< If it has one, JWTs stand for it, and no client has its secret.
    QByteArray subject{}; ///< Who has signed in with a JWT, in printable ASCII. Empty for a stored token.
    Person person{};
    QByteArrayList otherTokens{}; ///< The names of those that the same JWT can choose instead.

    /// Returns Record::client for its writes: "NAME", or "NAME/SUBJECT".
    [[nodiscard]] QByteArray client() const { return subject.isEmpty() ? name : name + '/' + subject; }

    bool operator==(const Token &) const = default;
};

/// Returns the name of the token in Token::client().
[[nodiscard]] inline QByteArrayView tokenNameOf(QByteArrayView client)
{
    const qsizetype slash = client.indexOf('/');
    return slash < 0 ? client : client.first(slash);
}

/// Returns whether the client that has written a host with a stored token may read an application. The claims of its
/// JWT are not stored, so they count as far as the path of the host shows them.
[[nodiscard]] bool mayReadAsWriterOf(const Token &token, QByteArrayView host, QByteArrayView application);

/// Returns what is stored of a secret: its SHA-256.
[[nodiscard]] QByteArray hashOf(QByteArrayView secret);

/// Accepts no unknown members, because a misspelt `expires` would be dangerous.
KindTraits::Parse parseTokenDocument;
/// Returns whether an edit keeps the secret of a token. It does, unless that is revoked or `trust` comes or goes.
[[nodiscard]] bool editKeepsSecret(QByteArrayView text, QByteArrayView currentText);
/// Gives the text of a Document the secret of the current one, if editKeepsSecret().
void keepSecret(QByteArray &text, QByteArrayView currentText);

/// Returns the hash in a stored text, in hexadecimal. It is empty for `anonymous`, a revoked token and a tombstone.
[[nodiscard]] QByteArrayView secretHashIn(QByteArrayView text);
/// Returns a stored text with a hash that no secret has.
/// Compat(0.1.0): These nodes know no revocations, and refuse the secret only in this way.
[[nodiscard]] QByteArray withRevokedSecret(QByteArrayView text);
/// Returns whether a stored text comes from withRevokedSecret().
[[nodiscard]] bool isRevokedToken(QByteArrayView text);

/// Parses a stored or shown text. Returns nothing if this node does not understand it.
[[nodiscard]] std::optional<Token> parseToken(QByteArrayView text);

/// Returns a time in the format of `expires`. time: in microseconds since 1970.
[[nodiscard]] QByteArray printExpiry(qint64 time);

/// Returns the text that clients see: without the hash of the secret. newSecret: shown in the response that issues
/// it; empty otherwise.
[[nodiscard]] QByteArray shownToken(QByteArrayView text, const QByteArray &newSecret = {});

} // namespace nesoi
