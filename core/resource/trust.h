// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/canonicaljson.h"

#include <QByteArray>
#include <QJsonObject>
#include <QList>
#include <QString>

#include <optional>

namespace nesoi
{

/// A public key of an issuer.
struct SigningKey {
    QString id; ///< May be empty.
    QString algorithm; ///< Empty: any that fits the key.
    QByteArray jwk; ///< JSON (RFC 7517) with only the type and the numbers of the key.

    bool operator==(const SigningKey &) const = default;
};
using SigningKeys = QList<SigningKey>;

/// Returns the first 100 public RSA and EC keys of a JWK set that are meant for signatures.
[[nodiscard]] SigningKeys parseSigningKeys(const QJsonObject &set);

[[nodiscard]] bool isHttpsUrl(const QString &text);

/// Returns a claim by its name or, if that begins with a slash, by its JSON Pointer. A missing one is undefined.
[[nodiscard]] QJsonValue findClaim(const QJsonObject &claims, const QString &name);

/// The field `trust` of a token: which JWTs stand for it.
struct Trust {
    QString issuer;
    QString audience;
    QJsonObject claims; ///< The required value of each claim, or an array of the values that it may have.
    QString subject; ///< The claim that the history shows.
    QByteArray ca; ///< PEM certificates that verify the issuer's HTTPS. Empty: those of the system.
    SigningKeys keys; ///< Empty: the issuer's discovery document leads to them.

    [[nodiscard]] static Result<Trust, Problem> parse(const JsonMember &member);

    /// Returns the name of the first required claim that a JWT lacks or has another value for.
    [[nodiscard]] std::optional<QString> findWrongClaim(const QJsonObject &given) const;
    [[nodiscard]] bool isAudienceOf(const QJsonObject &given) const;
    /// Returns whether one JWT is likely to match both. Only claims for groups and roles are expected to have several
    /// values.
    [[nodiscard]] bool overlaps(const Trust &other) const;
    /// Returns whether this singles out some of the other's users: it has all its claims, and more claims or fewer
    /// values.
    [[nodiscard]] bool narrows(const Trust &other) const;

    bool operator==(const Trust &) const = default;
};

} // namespace nesoi
