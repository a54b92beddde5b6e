// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#pragma once

#include "resource/kinds.h"
#include "resource/problem.h"
#include "result.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QHashFunctions>

#include <compare>
#include <optional>
#include <utility>
#include <vector>

namespace nesoi
{

/// The address of a resource or a collection below the API's root. All programs parse and build such paths with this
/// class: the daemon, the console, the data file and the wire format.
///
///     /app                      Applications (collection)
///     /app/NAME                 Application
///     /app/NAME/schema          Schema
///     /app/NAME/acknowledgement  Acknowledgement
///     /app/NAME/rollout         Rollout
///     /app/NAME/rollout/turns   Turns
///     /app/NAME/rollout/readings  Readings
///     /app/NAME/rollout/proposal  Proposal
///     /app/NAME/rollout/reviews   Reviews (collection)
///     /app/NAME/rollout/reviews/NAME  Review
///     /app/NAME/web-hooks       Hooks (collection)
///     /app/NAME/web-hooks/HOOK  Hook
///     /srv                      Services (collection of collections)
///     /srv/NAME                 Service (collection)
///     /srv/NAME/HOST            Host
///     /srv/NAME/HOST/maintenance  Maintenance
///     /srv/NAME/HOST/report     Report
///     /srv/NAME/HOST/health     Health
///     /maintenance              AllMaintenance (collection: those of all hosts)
///     /srv/NAME/web-hooks       Hooks (collection)
///     /srv/NAME/web-hooks/HOOK  Hook
///     /web-hooks                AllHooks (collection: the hooks of all subjects, which stand in their own Hooks, too)
///     /prefix-hooks             AllPrefixHooks (collection: those of all prefixes)
///     /prefix-hooks/app.PREFIX  PrefixHooks (collection)
///     /prefix-hooks/app.PREFIX/HOOK  PrefixHook
///     /policies                 Policies (collection)
///     /policies/NAME            Policy
///     /secrets                  Secrets (collection of collections)
///     /secrets/NAME             Secret (collection)
///     /secrets/NAME/ID          SecretVersion
///     /tokens                   Tokens (collection)
///     /tokens/NAME              Token
///     /tokens/_revoked.HASH     Revocation (not from parse()). Version 0.1.0 takes it for a deleted token.
///     /holds/SERVICE            Hold (not from parse())
///     /tokens/NAME/…            UnknownBelowTokens (only from fromRecordText())
///     /NAME/…                   Unknown (the same): any other path of 2 to 8 names
///
/// Invariant: every name matches [0-9A-Za-z._-]{1,128} and is neither "." nor ".."; no host is called "web-hooks". So
/// the text needs no escaping in a URL, in JSON or in a log, and is at most 300 bytes long.
class ResourcePath
{
public:
    using Kind = ResourceKind;

    static constexpr qsizetype maxSize = 300; ///< Of text(), in bytes.

    /// Parses the path of a request, which must already be percent-decoded. Ignores one trailing slash. An invalid name
    /// is a 400 Problem, an unknown path a 404 Problem.
    [[nodiscard]] static Result<ResourcePath, Problem> parse(QByteArrayView decodedPath);

    /// Parses text() as it is stored in the data file and in datagrams. Returns nothing if it is not the path of a
    /// Record (isRecord()). It also accepts the paths of later versions (not isKnown()).
    [[nodiscard]] static std::optional<ResourcePath> fromRecordText(QByteArrayView text);
    /// The same, but only for the kinds that this version knows. Use it for all that clients send or see.
    [[nodiscard]] static std::optional<ResourcePath> fromKnownRecordText(QByteArrayView text);
    /// Returns the path that has this kind() and this text(), without checking them.
    [[nodiscard]] static ResourcePath restore(Kind kind, QByteArray text) { return {kind, std::move(text)}; }

    [[nodiscard]] static bool isName(QByteArrayView name);

    [[nodiscard]] static ResourcePath applications() { return ResourcePath(Kind::Applications); }
    [[nodiscard]] static ResourcePath services() { return ResourcePath(Kind::Services); }
    [[nodiscard]] static ResourcePath allHooks() { return ResourcePath(Kind::AllHooks); }
    [[nodiscard]] static ResourcePath allPrefixHooks() { return ResourcePath(Kind::AllPrefixHooks); }
    [[nodiscard]] static ResourcePath allMaintenance() { return ResourcePath(Kind::AllMaintenance); }
    [[nodiscard]] static ResourcePath policies() { return ResourcePath(Kind::Policies); }
    [[nodiscard]] static ResourcePath secrets() { return ResourcePath(Kind::Secrets); }
    [[nodiscard]] static ResourcePath tokens() { return ResourcePath(Kind::Tokens); }
    /// Returns the path of a Revocation, or nothing if the hash is not 64 lower-case hexadecimal digits.
    [[nodiscard]] static std::optional<ResourcePath> revocation(QByteArrayView hash);
    [[nodiscard]] static ResourcePath holdOf(const ResourcePath &service);

    /// Returns the path of a member of this collection: an application of Applications, a service of Services, a host
    /// of a Service, a hook of Hooks, a token of Tokens. An invalid name, or a call on a path that is no collection, is
    /// a 400 Problem.
    [[nodiscard]] Result<ResourcePath, Problem> member(QByteArrayView name) const;
    /// Returns the key of a member in this collection: its name, or if it listsPaths() the text of its path. member:
    /// the text of its path. The result points into it.
    [[nodiscard]] QByteArrayView keyOf(QByteArrayView member) const;

    [[nodiscard]] Kind kind() const { return m_kind; }
    [[nodiscard]] const KindTraits &traits() const { return traitsOf(m_kind); }
    [[nodiscard]] const QByteArray &text() const { return m_text; } ///< Canonical: no trailing slash.
    [[nodiscard]] bool isKnown() const { return traits().isKnown; } ///< False for records that clients never see.
    /// Returns whether it is stored as a record of its own.
    [[nodiscard]] bool isRecord() const { return traits().parse != nullptr || !isKnown(); }
    [[nodiscard]] bool listsPaths() const { return traits().listed.has_value(); } ///< Such as AllHooks.
    [[nodiscard]] bool isOfHooks() const; ///< A web-hook or a list of them: shown with delivery states.
    /// Returns the beginning of the names of the applications that a PrefixHook covers. Returns nothing for other
    /// paths.
    [[nodiscard]] std::optional<QByteArray> coveredPrefix() const;

    /// Returns the name of the application, the service, the host, the hook, the secret or the token. Empty for the
    /// other collections.
    [[nodiscard]] QByteArrayView name() const { return QByteArrayView(m_text).sliced(m_nameAt); }

    /// Returns the collection that contains this path: /app, /srv, /srv/NAME, …/web-hooks or /tokens. Returns the path
    /// itself for those at the top and unknown paths, the subject for Hooks, and the owner for a part().
    [[nodiscard]] ResourcePath collection() const;

    /// Returns the paths at which this record is visible: its own, and those of the collections whose text contains it.
    [[nodiscard]] std::vector<ResourcePath> shownAt() const;

    /// Returns the subject that web-hooks watch: the Application or Service itself, the Service of a Host, or the
    /// Application or Service above Hooks, Hook and a part(). Returns the path itself for all others.
    [[nodiscard]] ResourcePath subject() const;

    /// Returns …/web-hooks of subject().
    [[nodiscard]] ResourcePath hooks() const;
    /// Returns a part of a Host, or of subject(), which must then be an Application, or of its Rollout.
    [[nodiscard]] ResourcePath part(Kind kind) const;
    [[nodiscard]] bool isPart() const { return !traits().part.isEmpty(); } ///< Such as Schema or Maintenance.

    bool operator==(const ResourcePath &other) const { return m_text == other.m_text; }
    /// Compares the texts by bytes, with "/" before every other character. So members of a collection stay together,
    /// ordered by name.
    std::strong_ordering operator<=>(const ResourcePath &other) const;

    friend size_t qHash(const ResourcePath &path, size_t seed = 0)
    {
        return ::qHash(QByteArrayView(path.m_text), seed);
    }

private:
    explicit ResourcePath(Kind root);
    ResourcePath(Kind kind, QByteArray text);

    QByteArray m_text;
    quint16 m_nameAt; ///< Where name() begins. It is stored because every step of a search needs it.
    Kind m_kind;
};

/// Returns whether a path is "/secrets" or below it. The records there are never history.
[[nodiscard]] inline bool isOfSecrets(QByteArrayView path)
{
    return path == "/secrets" || path.startsWith("/secrets/");
}

} // namespace nesoi
