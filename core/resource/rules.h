// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/canonicaljson.h"
#include "resource/problem.h"
#include "result.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QByteArrayView>

#include <functional>
#include <map>
#include <optional>
#include <vector>

namespace nesoi
{

/// What a rule allows. Write includes Read and Store. Only a rule for secrets can have Store alone.
enum class Right : quint8 { None = 0, Read = 1, Store = 2, Write = Read | Store };
[[nodiscard]] QByteArrayView toText(Right right); ///< "none", …

/// The rules of a token: what it may do at which paths.
///
/// The path of a rule covers this path and all below it, but "/" covers neither "/tokens" nor "/secrets". With "*"
/// at its end, it covers every path that begins so. Of all rules that cover a path, the longest one decides. Without
/// one, nothing is allowed, except that an administrator may use secrets. A prefix for the hosts of a service can only
/// restrict its web-hooks.
///
/// A name in a path can contain a placeholder for a claim of a JWT: "/srv/shop/{sub}". Such a rule covers nothing until
/// withClaims() has filled it in.
class AccessRules
{
public:
    static constexpr size_t maxRules = 100;

    /// Parses the member `allow` of a token, such as {"/app/shop": "write", "/srv": "read"}.
    [[nodiscard]] static Result<AccessRules, Problem> parse(const JsonMember &allow);
    /// Returns the rules of an administrator, who may do everything.
    [[nodiscard]] static AccessRules everything();

    // path: ResourcePath::text(), "/metrics", or "/" for all resources.

    [[nodiscard]] bool allows(Right right, QByteArrayView path) const;
    /// Returns whether the right holds for everything below a path.
    [[nodiscard]] bool allowsAllBelow(QByteArrayView path, Right right) const;
    /// Returns whether all hosts of a service may be read. Its web-hooks do not matter.
    [[nodiscard]] bool allowsReadingHosts(QByteArrayView service) const;
    /// Returns whether the right could hold for something below a path, whether or not it exists.
    [[nodiscard]] bool allowsSomeBelow(QByteArrayView path, Right right) const;
    /// Returns whether the rules allow writing all tokens. Such a client can give itself every right.
    [[nodiscard]] bool areOfAdministrator() const { return allowsAllBelow("/tokens", Right::Write); }

    /// Returns what these rules allow and the others do not, such as "write on /app".
    [[nodiscard]] QByteArrayList gainsOver(const AccessRules &others) const;

    [[nodiscard]] bool namesSecrets() const;
    [[nodiscard]] bool usesClaims() const;
    /// Returns the rules with the values of the claims, or a claim whose value cannot stand in its place. A value never
    /// lets its rule override a stricter one that singles out this value.
    [[nodiscard]] Result<AccessRules, QByteArray>
    withClaims(const std::function<QByteArray(const QByteArray &claim)> &valueOf) const;
    /// Returns the values that claims must have for the rules with this right to cover a path.
    [[nodiscard]] std::map<QByteArray, QByteArray> inferClaims(Right right, const QByteArray &path) const;

    [[nodiscard]] QByteArray print() const; ///< The inverse of parse().
    bool operator==(const AccessRules &) const = default;

private:
    struct Rule {
        QByteArray path; ///< Without "*". Each placeholder is one "{".
        bool isPrefix = false; ///< It had a "*".
        Right right = Right::None;
        QByteArrayList claims{}; ///< Of the placeholders.
        QByteArray hooks{}; ///< If it is a prefix for hosts: the path of their service's web-hooks.

        bool operator==(const Rule &) const = default;
    };

    [[nodiscard]] static std::optional<Rule> parseRulePath(const QByteArray &text);
    void add(Rule rule);
    [[nodiscard]] Right rightAt(QByteArrayView path) const;

    std::vector<Rule> m_rules; ///< The longest path first, so the first rule that covers a path decides.
};

} // namespace nesoi
