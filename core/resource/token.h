// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/document.h"
#include "resource/rules.h"

#include <QByteArray>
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

    bool operator==(const Token &) const = default;
};

/// Returns what is stored of a secret: its SHA-256.
[[nodiscard]] QByteArray hashOf(QByteArrayView secret);

/// Checks `allow` and `expires`, and accepts no other members, because a misspelt `expires` would be dangerous.
KindTraits::Parse parseTokenDocument;
/// Gives the text of a Document the secret of the current one. A token keeps its secret when its rules change, unless
/// it is revoked.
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

/// Returns the text that clients see: without the hash of the secret. newSecret: shown in the response that issues
/// it; empty otherwise.
[[nodiscard]] QByteArray shownToken(QByteArrayView text, const QByteArray &newSecret = {});

} // namespace nesoi
