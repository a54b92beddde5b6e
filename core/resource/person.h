// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include <QByteArray>

namespace nesoi
{

/// What a JWT says about its holder, beyond the subject in Record::client. Other clients have the default values.
struct Person {
    QByteArray id{}; ///< A hash of the issuer and the `sub`; empty if there is no `sub`.
    /// The JWT lacks its token's subject claim, or that is an unverified `email`. The subject may be another person's.
    bool hasUnprovenName = false;

    bool operator==(const Person &) const = default;
};

/// The characters of a subject that are not percent-encoded, besides letters, digits and "-._~".
inline constexpr char plainSubjectCharacters[] = "/:@|+=,";

} // namespace nesoi
