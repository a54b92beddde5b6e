// SPDX-FileCopyrightText: 2026 The Nesoi authors
// SPDX-License-Identifier: Apache-2.0

#include "resource/token.h"

#include <QCryptographicHash>
#include <QDateTime>

#include <algorithm>
#include <array>
#include <cstring>

namespace nesoi
{

namespace
{

using Type = JsonMember::Type;

constexpr int maxDepth = 8; ///< For the arrays in the keys of `trust`.
constexpr QByteArrayView hashMember("_sha256");
constexpr QByteArrayView revokedHash("\"0000000000000000000000000000000000000000000000000000000000000000\"");
constexpr std::array<QByteArrayView, 5> clientMembers{"allow", "expires", "name", "quota", "trust"};

/// Parses "YYYY-MM-DD HH:MM:SS", UTC. Returns microseconds since 1970.
std::optional<qint64> parseTime(const QByteArray &text)
{
    if (text.size() != 19 || text[10] != ' ')
        return std::nullopt;
    const QDateTime time = QDateTime::fromString(QString::fromLatin1(text) + u'Z', Qt::ISODate);
    return time.isValid() ? std::optional(time.toMSecsSinceEpoch() * 1000) : std::nullopt;
}

std::optional<Problem> checkPath(const ResourcePath &path)
{
    if (path.name() == "admin" || path.name() == "nesoi")
        return Problem{400, "bad-name", "Use another name for the token: \"admin\" and \"nesoi\" are reserved."};
    return std::nullopt;
}

std::optional<Problem> checkMembers(const CanonicalObject &object)
{
    const auto unknown = std::ranges::find_if(object.members, [](const JsonMember &member) {
        return std::ranges::find(clientMembers, member.key) == clientMembers.end();
    });
    if (unknown != object.members.end())
        return Problem{400, "unknown-member",
                       "A token has only the fields `name`, `allow`, `expires`, `quota` and `trust`: leave out all "
                       "others.",
                       pointerStep(unknown->key)};
    if (!object.find("allow"))
        return missingMember("allow", R"(the permissions of the token, such as {"/app/shop": "read"})");
    const JsonMember *expires = object.find("expires");
    if (expires && !parseTime(expires->string))
        return Problem{400, "bad-time", "`expires` must be a UTC time such as \"2027-01-31 12:00:00\", or be left out.",
                       "/expires"};
    const JsonMember *quota = object.find("quota");
    if (quota && quota->text.toLongLong() <= 0)
        return Problem{400, "bad-quota", "`quota` must be a number of bytes, such as 1000000, or be left out.",
                       "/quota"};
    return std::nullopt;
}

std::optional<Problem> checkTrust(const ResourcePath &path, const JsonMember *member, const AccessRules &rules)
{
    if (!member && rules.usesClaims())
        return Problem{400, "bad-rules", "Only a token with `trust` can use a claim in `allow`.", "/allow"};
    if (!member)
        return std::nullopt;
    if (path.name() == anonymousToken)
        return Problem{400, "bad-trust", "`anonymous` is for requests without a token: use another name.", "/trust"};
    const auto trust = Trust::parse(*member);
    return trust ? std::nullopt : std::optional(trust.error());
}

/// Returns whether a member of a stored or shown token is known. Any other one may be a restriction.
bool isKnownMember(const JsonMember &member)
{
    const auto isIn = [&member](const auto &keys) { return std::ranges::find(keys, member.key) != keys.end(); };
    const bool isOfIndex = member.key == "subject"; // GET / shows it.
    return member.key == hashMember || isOfIndex || isIn(clientMembers)
        || isIn(traitsOf(ResourceKind::Token).addedMembers);
}

} // namespace

bool mayReadAsWriterOf(const Token &token, QByteArrayView host, QByteArrayView application)
{
    if (!token.rules.usesClaims())
        return token.rules.allows(Right::Read, application);
    auto claims = token.rules.inferClaims(Right::Write, host.toByteArray());
    claims.merge(token.rules.inferClaims(Right::Read, application.toByteArray()));
    const auto rules = token.rules.withClaims(
        [&claims](const QByteArray &claim) { return claims.try_emplace(claim, "_").first->second; });
    return rules && rules->allows(Right::Read, application);
}

QByteArray hashOf(QByteArrayView secret)
{
    return QCryptographicHash::hash(secret, QCryptographicHash::Sha256);
}

Result<Document, Problem> parseTokenDocument(const ResourcePath &path, QByteArrayView body,
                                             const DocumentLimits &limits, const DocumentContext &context)
{
    auto object = parseCanonicalObject(body, std::min(limits.maxDepth, maxDepth));
    if (!object)
        return object.error();
    object->remove(hashMember);
    for (const QByteArrayView member : path.traits().addedMembers)
        object->remove(member);
    for (const auto &problem : {checkPath(path), checkName(*object, path), checkMembers(*object)}) {
        if (problem)
            return *problem;
    }
    const auto rules = AccessRules::parse(*object->find("allow"));
    if (!rules)
        return rules.error();
    if (auto problem = checkTrust(path, object->find("trust"), *rules))
        return *std::move(problem);
    const bool showsSecret = !object->find("trust");
    const bool isAnonymous = path.name() == anonymousToken;
    if (isAnonymous && rules->allows(Right::Read, "/tokens"))
        return Problem{400, "bad-rules", "Requests without a token must not read or write tokens: leave /tokens out.",
                       "/allow/~1tokens"};
    if (isAnonymous && rules->namesSecrets())
        return Problem{400, "bad-rules", "Requests without a token must not use secrets: leave /secrets out.",
                       "/allow"};
    if (!isAnonymous) {
        const QByteArray hash = hashOf(context.newSecret).toHex();
        object->set({hashMember.toByteArray(), Type::String, jsonString(hash), hash});
    }
    Document document = printDocument(path, *std::move(object));
    if (!isAnonymous && showsSecret)
        document.newSecret = context.newSecret;
    return document;
}

bool editKeepsSecret(QByteArrayView text, QByteArrayView currentText)
{
    return !isRevokedToken(currentText)
        && topLevelMember(text, "trust").isNull() == topLevelMember(currentText, "trust").isNull();
}

void keepSecret(QByteArray &text, QByteArrayView currentText)
{
    const QByteArrayView hash = topLevelMember(text, hashMember);
    const QByteArrayView current = topLevelMember(currentText, hashMember);
    const qsizetype begin = hash.data() - text.constData();
    if (!hash.isNull() && hash.size() == current.size() && editKeepsSecret(text, currentText))
        std::memcpy(text.data() + begin, current.data(), size_t(current.size()));
}

QByteArrayView secretHashIn(QByteArrayView text)
{
    const QByteArrayView hash = topLevelMember(text, hashMember);
    return hash.size() != revokedHash.size() || hash == revokedHash ? QByteArrayView() : hash.sliced(1).chopped(1);
}

QByteArray withRevokedSecret(QByteArrayView text)
{
    const QByteArrayView hash = topLevelMember(text, hashMember);
    QByteArray revoked = text.toByteArray();
    return hash.isNull() ? revoked : revoked.replace(hash.data() - text.data(), hash.size(), revokedHash);
}

bool isRevokedToken(QByteArrayView text)
{
    return topLevelMember(text, hashMember) == revokedHash;
}

std::optional<Token> parseToken(QByteArrayView text)
{
    const auto object = parseCanonicalObject(text, maxDepth);
    const JsonMember *name = object ? object->find("name") : nullptr;
    const JsonMember *allow = object ? object->find("allow") : nullptr;
    if (!name || !allow || !std::ranges::all_of(object->members, isKnownMember))
        return std::nullopt;
    auto rules = AccessRules::parse(*allow);
    if (!rules)
        return std::nullopt;
    Token token{.name = name->string, .rules = *std::move(rules)};
    if (const JsonMember *expires = object->find("expires")) {
        const auto time = parseTime(expires->string);
        if (!time)
            return std::nullopt;
        token.expires = *time;
    }
    if (const JsonMember *quota = object->find("quota"))
        token.quota = quota->text.toLongLong();
    if (const JsonMember *member = object->find("trust")) {
        auto trust = Trust::parse(*member);
        if (!trust)
            return std::nullopt;
        token.trust = *std::move(trust);
    }
    token.isRevoked = isRevokedToken(text) || object->find("revoked") != nullptr;
    if (!token.isRevoked)
        token.hash = QByteArray::fromHex(secretHashIn(text).toByteArray());
    return token;
}

QByteArray printExpiry(qint64 time)
{
    return QDateTime::fromMSecsSinceEpoch(time / 1000).toUTC().toString(u"yyyy-MM-dd HH:mm:ss").toLatin1();
}

QByteArray shownToken(QByteArrayView text, const QByteArray &newSecret)
{
    auto object = parseCanonicalObject(text, maxDepth);
    if (!object)
        return "{}\n"; // No node stores such a text. Nothing of it may be shown.
    object->remove(hashMember);
    if (isRevokedToken(text))
        object->set({"revoked", Type::Boolean, "true"});
    if (!newSecret.isEmpty())
        object->set({"token", Type::String, jsonString(newSecret), newSecret});
    return object->print();
}

} // namespace nesoi
